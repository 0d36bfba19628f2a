/** The environment that makes Node.js run a script before the program. */
export const preload = (script) => ({
  NODE_OPTIONS: `--import "data:text/javascript,${encodeURIComponent(script)}"`,
})
