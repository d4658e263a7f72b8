// Trunk names its files before they are optimized, so two different files could share a name, and a
// browser would keep using the one in its cache.
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const HASH = /(?<=-)[0-9a-f]{8,16}(?=[._])/;

/**
 * Renames the hashed files of one type after their current contents, also in index.html.
 * @param {string} folder
 * @param {RegExp} type
 */
export function rehash(folder, type) {
  const index = join(folder, "index.html");
  for (const name of readdirSync(folder).filter((name) => type.test(name) && HASH.test(name))) {
    const hash = createHash("sha256").update(readFileSync(join(folder, name))).digest("hex");
    const renamed = name.replace(HASH, hash.slice(0, 16));
    renameSync(join(folder, name), join(folder, renamed));
    writeFileSync(index, readFileSync(index, "utf8").replaceAll(name, renamed));
  }
}
