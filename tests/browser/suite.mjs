// Splits the browser tests into suites: basics.txt and smoke.txt each list one, and "remaining" has all
// tests but the basics.
// Tests outside the suite are not registered, so that "skipped" keeps its meaning.
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { test as register } from "node:test";

const LISTED = ["basics", "smoke"];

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

// The lines of a suite's list. Each is the start of a test's name.
const listOf = (suite) => readFileSync(new URL(`${suite}.txt`, import.meta.url), "utf8")
  .split("\n")
  .filter((line) => /^\w.*:/.test(line))
  .map((line) => ({ suite, start: line.replace(/:\s*/, ": ").trim() }));

// Imports test files, and returns the arguments of the tests of a suite, or of "all".
export async function collect(suite, files) {
  let unmatched = LISTED.flatMap(listOf);
  const awaited = () => unmatched.filter((line) => line.suite === suite);
  const tests = [];
  for (const file of files) {
    const prefix = `${basename(file, ".test.mjs")}:`;
    declare = (claim, ...rest) => {
      const name = `${prefix} ${claim}`;
      const match = unmatched.find(({ start }) => name.startsWith(start));
      unmatched = unmatched.filter((line) => line !== match);
      const isRemaining = suite === "remaining" && match?.suite !== "basics";
      if (suite === "all" || suite === match?.suite || isRemaining) tests.push([name, ...rest]);
    };
    // The other files may read the release build when they are imported.
    const isListed = awaited().some(({ start }) => start.startsWith(prefix));
    if (isListed || !LISTED.includes(suite)) await import(`./${file}`);
  }
  // Otherwise a renamed test would silently stop running on the development build.
  const missing = (LISTED.includes(suite) ? awaited() : unmatched).map((line) => [line.start, () => {
    throw new Error(`${line.suite}.txt selects this, but no test name starts with it.`);
  }]);
  return [...tests, ...missing];
}
