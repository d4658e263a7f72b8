import { readFileSync } from "node:fs";
import js from "@eslint/js";
import globals from "globals";

const exempt = readFileSync(new URL(".ci/unchecked-js.txt", import.meta.url), "utf8")
  .split(/\r?\n/)
  .filter((line) => line && !line.startsWith("#"));

/** @type {import("eslint").Linter.Config[]} */
export default [
  { ignores: ["**/target/", "dist/", "tests/released/", ...exempt] },
  js.configs.recommended,
  { files: ["**/*.mjs"], languageOptions: { globals: globals.nodeBuiltin } },
  {
    // Node scripts that drive Chromium also contain functions that run in the page.
    files: ["web/**/*.{js,mjs}", "tests/browser/**/*.mjs"],
    languageOptions: { globals: { ...globals.browser, dynamo: "readonly" } },
  },
];
