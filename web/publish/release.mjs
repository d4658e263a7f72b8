// Copies the build into a directory named after its version. When that version is tagged, pack.mjs
// archives the directory, and site.mjs publishes the archive from then on.
import { cpSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { DIST } from "./browser.mjs";

const { version } = JSON.parse(readFileSync(join(import.meta.dirname, "..", "..", "package.json"), "utf8"));

export function release() {
  // SCORM packages are downloaded once, so they need no permanent URL.
  for (const name of readdirSync(DIST).filter((name) => name !== "scorm")) {
    cpSync(join(DIST, name), join(DIST, version, name), { recursive: true });
  }
}
