// Makes what `trunk build` has left in dist/ ready to be published.
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { compress } from "./brotli.mjs";
import { DIST } from "./browser.mjs";
import { bundle } from "./bundle.mjs";
import { executable } from "./chrome.mjs";
import { draw } from "./drawings.mjs";
import { HEAD_SCRIPT } from "./head.mjs";
import { release } from "./release.mjs";
import { packLessons } from "./scorm.mjs";

const index = join(DIST, "index.html");
const insert = (mark, text) => {
  const page = readFileSync(index, "utf8");
  if (page.match(new RegExp(mark, "g"))?.length !== 1) throw new Error(`index.html must have exactly one ${mark}.`);
  writeFileSync(index, page.replace(new RegExp(mark), text));
};

// One file is there sooner than many, and smaller.
function joinStyles() {
  const page = readFileSync(index, "utf8");
  const links = page.match(/<link[^>]*stylesheet[^>]*>/g);
  const names = links.map((link) => link.match(/href="?\.\/([^" >]+)/)[1]);
  const styles = names.map((name) => readFileSync(join(DIST, name), "utf8")).join("\n");
  const name = `style-${createHash("sha256").update(styles).digest("hex").slice(0, 16)}.css`;
  writeFileSync(join(DIST, name), styles);
  for (const old of names) rmSync(join(DIST, old));
  const bare = links.reduce((page, link) => page.replace(link, ""), page);
  // Behind the script that asks for the program: a script waits for the style sheets before it.
  writeFileSync(index, bare.replace("</head>", `<link rel="stylesheet" href="./${name}" /></head>`));
}

for (const name of readdirSync(DIST).filter((name) => name.endsWith(".wasm"))) {
  // For the progress bar in start.js.
  insert("</title>", `$&<meta name="program-size" content="${statSync(join(DIST, name)).size}" />`);
}
// The module takes seconds, so it is compressed while the pictures are drawn.
const compressed = compress(DIST, /\.wasm$/);
joinStyles();
insert('<meta charset="?utf-8"?( /)?>', `$&<script id="policy">${HEAD_SCRIPT}</script>`);
if (executable()) {
  const drawn = await draw();
  insert("</body>", () => `${drawn}</body>`);
} else {
  console.log("Chromium was not found, so the page and its embeds have no static preview while the Wasm module loads.");
}
// Pages of others download this one: it goes without comments and indentation.
const embed = join(DIST, "embed.js");
writeFileSync(embed, readFileSync(embed, "utf8").replace(/^ *(\/\/.*\n)?/gm, ""));
bundle();
await packLessons();
await Promise.all([compressed, compress(DIST, /^index\.html$|\.css$|(?<!\.wasm)\.js$/)]);
release();
