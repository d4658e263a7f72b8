// Builds the manual with mdBook. Its pages are written to be read in the repository too, so this
// first copies them into one folder and adapts their links and examples.
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join, relative, resolve } from "node:path";
import { deflateRawSync } from "node:zlib";

const ROOT = join(import.meta.dirname, "..", "..");
const SUMMARY = join(ROOT, "docs", "SUMMARY.md");
// How the pages link to the playground: the address of `cargo xtask serve`.
const PLAYGROUND = "http://127.0.0.1:8080/";
// What mdBook writes for its own theme, which ours replaces.
const UNUSED = /^(css|fonts|toc\.html|(book|clipboard|highlight|ayu-highlight|tomorrow-night)-.*)$/;

const FENCE = /^(`{3,})(\w*)\r?\n(.*?)^\1\r?$/gms;
const TARGET = /(?<=\]\(|\bsrc="|\bsrcset=")[^)"]+/g;

/** @param {string} page */
const stagedName = (page) => basename(page).toLowerCase().replace("readme", "index");

/**
 * A `dynamo` block becomes its text, which the reader can copy, and an embed that plays it.
 * @param {string} script
 */
function example(script) {
  const title = (script.match(/^# *(.+)/m)?.[1] ?? "Example").replace(/[&<"]/g, (it) => `&#${it.charCodeAt(0)};`);
  const embed = `<dynamo-playground run="1.${deflateRawSync(script).toString("base64url")}" title="${title}"></dynamo-playground>`;
  return `\`\`\`text\n${script}\`\`\`\n\n<div class="example">${embed}</div>`;
}

/**
 * An iframe of a built-in example is followed by what it shows.
 * @param {string} block
 */
function withResult(block) {
  const [, name, title] = block.match(/^<iframe src="[^"]*#open=([\w-]+)" title="([^"]+)"/m) ?? [];
  return name ? `${block}\n\n<div class="example"><dynamo-playground open="${name}" title="${title}"></dynamo-playground></div>` : block;
}

/**
 * Copies the pages that SUMMARY.md lists, and the files that they link to.
 * @param {string} folder
 */
function stage(folder) {
  const pages = (readFileSync(SUMMARY, "utf8").match(TARGET) ?? []).map((target) => resolve(dirname(SUMMARY), target));

  /** @type {(page: string, target: string) => string} */
  const relink = (page, target) => {
    if (target.startsWith(PLAYGROUND)) return target.replace(PLAYGROUND, "../");
    if (/^(#|https?:)/.test(target)) return target;
    const [name] = target.split("#");
    const file = resolve(dirname(page), name);
    if (pages.includes(file)) return target.replace(name, stagedName(file));
    // Every server sends a .txt file as text, so the browser shows it.
    const copy = /\.(png|svg)$/.test(file) ? `images/${basename(file)}` : `source/${relative(ROOT, file).replaceAll("\\", "/")}.txt`;
    cpSync(file, join(folder, copy));
    return copy;
  };

  mkdirSync(folder);
  const outsideOfCode = new RegExp(`${FENCE.source}|${TARGET.source}`, FENCE.flags);
  for (const page of [SUMMARY, ...pages]) {
    const text = readFileSync(page, "utf8").replace(outsideOfCode, (match, fence, language, script) => {
      if (!fence) return relink(page, match);
      return language === "dynamo" ? example(script) : withResult(match);
    });
    writeFileSync(join(folder, page === SUMMARY ? basename(page) : stagedName(page)), text);
  }
}

/** @param {string} output a folder directly inside that of the page */
export function buildManual(output) {
  const book = mkdtempSync(join(tmpdir(), "dynamo-manual-"));
  try {
    cpSync(join(ROOT, "web", "manual"), book, { recursive: true });
    cpSync(join(ROOT, "crates", "dynamo-scene", "styles", "tokens.css"), join(book, "tokens.css"));
    cpSync(join(ROOT, "web", "assets", "icon.svg"), join(book, "theme", "favicon.svg"));
    stage(join(book, "src"));
    execFileSync("mdbook", ["build", book, "--dest-dir", resolve(output)], { stdio: "inherit", env: { ...process.env, MDBOOK_LOG: "warn" } });
    for (const name of readdirSync(output).filter((name) => UNUSED.test(name))) rmSync(join(output, name), { recursive: true });
  } finally {
    rmSync(book, { recursive: true });
  }
}
