/** Wraps each line at spaces, with a hanging indent for list items. Never splits a word or URL. */
export const wrap = (text: string, width: number): string =>
  text.replace(
    /^( *(?:\d+\. |- )?)(.+)$/gm,
    (_line, marker: string, content: string) =>
      marker +
      fill(content.split(' '), width - marker.length).join(`\n${' '.repeat(marker.length)}`),
  )

function fill([first = '', ...words]: string[], width: number): string[] {
  const lines: string[] = []
  let line = first
  for (const word of words) {
    if (line.length + 1 + word.length <= width) line += ` ${word}`
    else {
      lines.push(line)
      line = word
    }
  }
  return [...lines, line]
}
