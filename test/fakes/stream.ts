/** An output stream that records what is written to it. */
export const createStream = (changes = {}) => ({
  text: '',
  write(text) {
    this.text += text
  },
  ...changes,
})
