// Brotli copies of what a visit downloads, for hosts that serve precompressed files.
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress } from "node:zlib";

/**
 * Writes NAME.br beside each matching file. The work runs on other threads.
 * @param {string} folder
 * @param {RegExp} pattern
 */
export async function compress(folder, pattern) {
  const paths = (await readdir(folder)).filter((name) => pattern.test(name)).map((name) => join(folder, name));
  await Promise.all(paths.map(async (path) => writeFile(`${path}.br`, await promisify(brotliCompress)(await readFile(path)))));
}
