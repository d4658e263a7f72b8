// Prints the bytes that the page downloads before it is interactive, compressed with gzip because
// GitHub Pages serves no brotli.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { DIST } from "./browser.mjs";

const page = readFileSync(join(DIST, "index.html"), "utf8");
const named = [...page.matchAll(/=\"?\.\/([^"/ >]+\.(?:css|js|svg|wasm))/g)].map(([, name]) => name);
const size = (name) => gzipSync(readFileSync(join(DIST, name)), { level: 9 }).length;
console.log(["index.html", ...new Set(named)].reduce((sum, name) => sum + size(name), 0));
