// Starts npm on every platform. On Windows it is a batch file, which Node starts only through a
// shell, and a shell would split and expand the arguments. So Node runs npm's script there.
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";

/** @returns {string | undefined} The script of the first npm on PATH, in the layout of Windows. */
function findScript() {
  const folders = (process.env.PATH ?? "").split(delimiter);
  return folders.map((folder) => join(folder, "node_modules", "npm", "bin", "npm-cli.js")).find(existsSync);
}

/**
 * @param {...string} args
 * @returns {[string, string[]]} The program and its arguments, for `execFile` or `spawn`.
 */
export function npm(...args) {
  const script = process.platform === "win32" && findScript();
  // A version manager may have an npm.exe instead, which needs no shell.
  return script ? [process.execPath, [script, ...args]] : ["npm", args];
}
