// Makes what `trunk build` has left in dist/ ready to be published.
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { illustrateArticle } from "./article.mjs";
import { compress } from "./brotli.mjs";
import { DIST } from "./browser.mjs";
import { bundle, packModule } from "./bundle.mjs";
import { executable } from "./chrome.mjs";
import { draw } from "./drawings.mjs";
import { rehash } from "./hash-names.mjs";
import { HEAD_SCRIPT } from "./head.mjs";
import { buildManual } from "./manual.mjs";
import { minifyScripts } from "./minify.mjs";
import { writePreview } from "./preview.mjs";
import { release } from "./release.mjs";
import { reorderFunctions } from "./reorder.mjs";
import { packageSize, packLessons } from "./scorm.mjs";

const index = join(DIST, "index.html");
const insert = (mark, text) => {
  const page = readFileSync(index, "utf8");
  if (page.match(new RegExp(mark, "g"))?.length !== 1) throw new Error(`index.html must have exactly one ${mark}.`);
  writeFileSync(index, page.replace(new RegExp(mark), text));
};

/**
 * Joins the files that some tags name, because one file arrives sooner than many. Its tag follows the
 * script that requests the module: a script waits for the style sheets before it.
 * @param {RegExp} pattern
 * @param {string} file with `*` in place of its hash
 * @param {(name: string) => string} tag
 */
function joinFiles(pattern, file, tag) {
  const page = readFileSync(index, "utf8");
  const names = page.match(pattern).map((it) => it.match(/(?:href|src)="?\.\/([^" >]+)/)[1]);
  const text = names.map((name) => readFileSync(join(DIST, name), "utf8")).join("\n");
  const name = file.replace("*", createHash("sha256").update(text).digest("hex").slice(0, 16));
  writeFileSync(join(DIST, name), text);
  for (const old of names) rmSync(join(DIST, old));
  writeFileSync(index, page.replace(pattern, "").replace("</head>", `${tag(name)}</head>`));
}

for (const name of readdirSync(DIST).filter((name) => name.endsWith(".wasm"))) {
  reorderFunctions(join(DIST, name));
  // For the progress bar in start.js. It also tells package.js that this is a release build.
  insert("</title>", `$&<meta name="program-size" content="${statSync(join(DIST, name)).size}" />`);
}
rehash(DIST, /\.wasm$/);
// The module takes seconds, so it is compressed while the pictures are drawn.
const compressed = compress(DIST, /\.wasm$/);
packModule();
joinFiles(/<link[^>]*stylesheet[^>]*>/g, "style-*.css", (name) => `<link rel="stylesheet" href="./${name}" />`);
joinFiles(/<script[^>]* defer[^>]*><\/script>/g, "page-*.js", (name) => `<script defer src="./${name}"></script>`);
await minifyScripts(DIST);
rehash(DIST, /(?<!\.wasm)\.js$/);
insert('<meta charset="?utf-8"?( /)?>', `$&<script id="policy">${HEAD_SCRIPT}</script>`);
if (executable()) {
  const drawn = await draw();
  insert("</body>", () => `${drawn}</body>`);
  insert("data-js=", `data-preview="${writePreview(DIST, drawn)}" $&`);
  await illustrateArticle();
} else {
  console.log("Chromium was not found, so the page, its embeds and the article have no static preview while the Wasm module loads.");
}
bundle();
// Share states this size, also in the single file, which is therefore written again.
insert("</title>", `$&<meta name="package-size" content="${await packageSize()}" />`);
bundle();
// After the single file, which has no manual beside it. web/src/platform/manual.rs reads the link.
buildManual(join(DIST, "manual"));
insert('<link [^>]*rel="?license', '<link rel="help" href="manual/" />$&');
await packLessons();
await Promise.all([compressed, compress(DIST, /^index\.html$|\.css$|(?<!\.wasm)\.js$/)]);
release();
