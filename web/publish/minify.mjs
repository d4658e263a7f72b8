// Makes the files that the page waits for smaller.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { minify } from "terser";

/**
 * Trunk's minifier does not understand the syntax of the page's scripts.
 * @param {string} folder
 */
export async function minifyScripts(folder) {
  for (const name of readdirSync(folder).filter((it) => /^((start|page|playground)-[0-9a-f]+|embed)\.js$/.test(it))) {
    const { code } = await minify(readFileSync(join(folder, name), "utf8"));
    if (!code) throw new Error(`Minifying ${name} left nothing.`);
    writeFileSync(join(folder, name), code);
  }
}
