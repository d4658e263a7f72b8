// Splits the browser tests in two suites: "smoke" has those in smoke.txt, and "remaining" the others.
// Tests outside the suite are not registered, so that "skipped" keeps its meaning.
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { test as register } from "node:test";

// A file that is run by itself registers all of its tests.
let declare = register;
export const test = (...args) => declare(...args);

// Passes the arguments of the tests that `declareTests` declares through `change`.
export function decorated(change, declareTests) {
  const plain = declare;
  declare = (...args) => plain(...change(...args));
  declareTests();
  declare = plain;
}

// Imports test files, and returns the arguments of the tests of a suite, or of "all".
export async function collect(suite, files) {
  const unmatched = readFileSync(new URL("smoke.txt", import.meta.url), "utf8")
    .split("\n")
    .filter((line) => /^\w.*:/.test(line))
    .map((line) => line.replace(/:\s*/, ": ").trim());
  const tests = [];
  for (const file of files) {
    declare = (claim, ...rest) => {
      const name = `${basename(file, ".test.mjs")}: ${claim}`;
      const index = unmatched.findIndex((start) => name.startsWith(start));
      if (index >= 0) unmatched.splice(index, 1);
      if (suite !== (index >= 0 ? "remaining" : "smoke")) tests.push([name, ...rest]);
    };
    // The other files may read the release build when they are imported.
    const isListed = unmatched.some((start) => start.startsWith(`${basename(file, ".test.mjs")}:`));
    if (isListed || suite !== "smoke") await import(`./${file}`);
  }
  // Otherwise a renamed test would silently drop out of the default run.
  const missing = unmatched.map((start) => [start, () => {
    throw new Error("smoke.txt selects this, but no test name starts with it.");
  }]);
  return suite === "smoke" ? [...tests, ...missing] : tests;
}
