// What is published works in the oldest browsers that package.json lists.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import browserslist from "browserslist";
import { Linter } from "eslint";
import compat from "eslint-plugin-compat";
import globals from "globals";
import stylelint from "stylelint";
import baseline from "stylelint-plugin-use-baseline";
import { DIST } from "../../../web/publish/browser.mjs";
import { newerApiRules } from "../helpers/newer-apis.mjs";
import { test } from "../suite.mjs";

const read = (name) => readFileSync(new URL(`../../../${name}`, import.meta.url), "utf8");
const QUERY = JSON.parse(read("package.json")).browserslist;
const YEAR = Number(QUERY.match(/^baseline (\d+)$/)[1]);
const oldest = (name) => Math.min(...browserslist(QUERY).filter((it) => it.startsWith(`${name} `)).map((it) => parseFloat(it.split(" ")[1])));

// A browser that ignores these shows the same content, less polished. Anything else that is newer
// belongs in an `@supports` block, beside its fallback.
const OPTIONAL = {
  ignoreAtRules: ["page", "property"],
  ignoreSelectors: ["active-view-transition", "view-transition"],
  ignoreProperties: Object.fromEntries([
    "accent-color", "break-after", "forced-color-adjust", "paint-order", "print-color-adjust", "resize",
    "text-wrap", "user-select", "view-transition-name",
  ].map((name) => [name, ["/.*/"]])),
};

async function newerStyles(code) {
  const rules = {
    "plugin/use-baseline": [true, { available: YEAR, ...OPTIONAL }],
    // The plugin has no data on these values. main.css has `--alt` and `--centre` in their place.
    "declaration-property-value-disallowed-list": { content: [/\/ *"[^"]*"$/], "/^(align|justify|place)-/": [/safe /] },
  };
  const { results: [{ warnings }] } = await stylelint.lint({ code, config: { plugins: [baseline], rules } });
  // For the same reason, it takes their `@supports` for unnecessary.
  return warnings.map(({ text }) => text).filter((text) => !text.includes("is unnecessary"));
}

// The page has a fallback for each of these.
const DETECTED = ["ClipboardItem", "checkVisibility", "startViewTransition"];

// Returns a function that lists what is too new in a script.
function scriptLinter() {
  const versions = Object.fromEntries(["chrome", "firefox", "safari"].map((name) => [name, oldest(name)]));
  const config = {
    plugins: { compat },
    languageOptions: { ecmaVersion: YEAR, globals: globals.browser },
    // The callers of `checkVisibility` fall back to `getClientRects`, and Copy points to the file in Share.
    settings: { browsers: [QUERY], lintAllEsApis: true, polyfills: ["Element.checkVisibility", "ClipboardItem"] },
    rules: { "compat/compat": "error", ...newerApiRules(versions, DETECTED) },
  };
  return (code) => new Linter().verify(code, config).map(({ message, line, column }) => `${message} ${code.split("\n")[line - 1].slice(column - 1, column + 40)}`);
}

const published = (extension) => [".", "article"]
  .flatMap((folder) => readdirSync(join(DIST, folder)).map((name) => join(folder, name)))
  .filter((name) => name.endsWith(extension))
  .map((name) => [name, readFileSync(join(DIST, name), "utf8")]);

test("the page and the manual name the oldest browsers of the list", () => {
  assert.equal(oldest("edge"), oldest("chrome"));
  const sentence = `Chrome or Edge ${oldest("chrome")}, Firefox ${oldest("firefox")} or Safari ${oldest("safari")}, or a later version`;
  for (const name of ["README.md", "docs/accessibility.md", "index.html"]) assert.ok(read(name).includes(sentence), `${name} should say: ${sentence}`);
});

test("the published style sheet has a fallback for each newer feature", async () => {
  for (const rule of ["zoom:2", "field-sizing:content", 'content:"a"/""', "align-content:safe center"]) {
    assert.equal((await newerStyles(`a{${rule}}`)).length, 1, rule);
  }
  const sheets = published(".css");
  assert.ok(sheets.length > 0);
  for (const [name, code] of sheets) assert.deepEqual(await newerStyles(code), [], name);
});

test("the published scripts use no newer syntax or API", () => {
  const newerScript = scriptLinter();
  assert.equal(newerScript("/[a--b]/v").length, 1);
  const newer = [
    "requestIdleCallback(f)", "Object.groupBy(a, f)", "Map.groupBy(a, f)", "Promise.withResolvers()", "Promise.try(f)",
    "Array.fromAsync(a)", "RegExp.escape(s)", "URL.parse(s)", "AbortSignal.any(a)", "Uint8Array.fromBase64(s)", "new Float16Array()",
    "new Intl.Segmenter()", "new URLPattern()", "a.union(b)", "a.values().toArray()", "a.showPopover()", "a.setHTMLUnsafe(s)", "a.bytes()",
  ];
  const found = newerScript(newer.join(";\n")).join("\n");
  for (const code of newer) assert.ok(found.includes(code.match(/(\w+)\([^(]*$/)[1]), code);
  assert.deepEqual(newerScript("JSON.parse(s).toSorted().findLast(f); Promise.any(a); structuredClone(a)"), []);
  const scripts = published(".js");
  assert.ok(scripts.length > 0);
  assert.deepEqual(scripts.flatMap(([name, code]) => newerScript(code).map((it) => `${name}: ${it}`)), []);
});
