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
import { test } from "../suite.mjs";

const read = (name) => readFileSync(new URL(`../../../${name}`, import.meta.url), "utf8");
const QUERY = JSON.parse(read("package.json")).browserslist;
const YEAR = Number(QUERY.match(/^baseline (\d+)$/)[1]);

// A browser that ignores these shows the same content, less polished. Anything else that is newer
// belongs in an `@supports` block, beside its fallback.
const OPTIONAL = {
  ignoreAtRules: ["page"],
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

function newerScript(code) {
  const config = {
    plugins: { compat },
    languageOptions: { ecmaVersion: YEAR, globals: globals.browser },
    // Its two callers fall back to `getClientRects`.
    settings: { browsers: [QUERY], lintAllEsApis: true, polyfills: ["Element.checkVisibility"] },
    rules: { "compat/compat": "error" },
  };
  return new Linter().verify(code, config).map(({ message }) => message);
}

const published = (extension) => readdirSync(DIST)
  .filter((name) => name.endsWith(extension))
  .map((name) => [name, readFileSync(join(DIST, name), "utf8")]);

test("the page and the manual name the oldest browsers of the list", () => {
  const oldest = (name) => Math.min(...browserslist(QUERY).filter((it) => it.startsWith(`${name} `)).map((it) => parseFloat(it.split(" ")[1])));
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
  for (const code of ["requestIdleCallback(f)", "/[a--b]/v"]) assert.equal(newerScript(code).length, 1, code);
  const scripts = published(".js");
  assert.ok(scripts.length > 0);
  assert.deepEqual(scripts.flatMap(([name, code]) => newerScript(code).map((it) => `${name}: ${it}`)), []);
});
