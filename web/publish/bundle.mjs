// The program in the other forms that it is needed in: as a script, for pages that may load nothing
// else, and with the whole page in one file.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import "../assets/package.js";
import { DIST } from "./browser.mjs";

const read = (name) => readFileSync(join(DIST, name), "utf8");
const inline = (text) => `<script>${text.replaceAll("</script", "<\\/script")}</script>`;
const icon = (name) => `data:image/svg+xml;base64,${Buffer.from(read(name)).toString("base64")}`;

/** @returns {Record<string, string>} The files that every package contains, by name. */
export const attachments = () => Object.fromEntries(dynamoPackage.ATTACHMENTS.map((name) => [name, read(name)]));

/** Writes the module as a script, which `bundle` needs. */
export function packModule() {
  const wasm = readdirSync(DIST).find((name) => name.endsWith(".wasm"));
  const data = gzipSync(readFileSync(join(DIST, wasm)), { level: 9 }).toString("base64");
  writeFileSync(join(DIST, `${wasm}.js`), dynamoPackage.packedScript(data));
}

/** Writes playground.html, the page as one file. */
export function bundle() {
  const page = read("index.html");
  const [names, js, wasm] = page.match(/data-js="?\.\/([^" ]+)"? data-wasm="?\.\/([^" ]+)"?/);
  const program = read(`${wasm}.js`);
  const one = page
    .replace(/<script id="policy">.*?<\/script>/s, `<meta http-equiv="Content-Security-Policy" content="${dynamoPackage.POLICY}" />`)
    // Before scripts are inlined: they may contain these tags as text.
    .replace("</head>", `<script src="./${js}"></script></head>`)
    .replace("</body>", () => `${inline(program)}\n</body>`)
    .replace(/<link [^>]*rel="?license[^>]*>/, () => dynamoPackage.attachmentTags(attachments()))
    .replace(names, 'data-js="" data-wasm=""')
    .replaceAll(/<a [^>]*article-link.*?<\/a>/g, "")
    .replace(/<noscript class="stills">.*?<\/noscript>/, "")
    .replaceAll(/<link rel="stylesheet" href="\.\/([^"]+)"[^>]*>/g, (_, name) => `<style>${read(name)}</style>`)
    .replace(/href="?\.\/(icon[^" >]+)"?/, (_, name) => `href="${icon(name)}"`)
    .replaceAll(/<script (?:defer )?src="?\.\/([^" >]+)"?[^>]*><\/script>/g, (_, name) => inline(read(name)));
  const missed = one.match(/(src|href)="?\.\/[^" >]+\.(css|js|svg)/);
  if (missed) throw new Error(`playground.html would ask for another file: ${missed[0]}`);
  writeFileSync(join(DIST, "playground.html"), one);
}
