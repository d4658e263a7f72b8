// Splits the browser tests in two: smoke.mjs runs those in smoke.txt, SUITE=remaining the others.
// Tests outside the suite are not registered, so that "skipped" keeps its meaning.
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { test as register } from "node:test";

// The lines of smoke.txt that no test has matched yet.
const unmatched = readFileSync(new URL("smoke.txt", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => /^\w.*:/.test(line))
  .map((line) => ({ file: line.split(":")[0], start: line.slice(line.indexOf(":") + 1).trim() }));

let file = basename(process.argv[1] ?? "", ".test.mjs");
let collected;

export function test(name, ...rest) {
  const index = unmatched.findIndex((line) => line.file === file && name.startsWith(line.start));
  if (index >= 0) unmatched.splice(index, 1);
  if (!collected) {
    if (index < 0 || process.env.SUITE !== "remaining") register(name, ...rest);
  } else if (index >= 0) {
    collected.push([`${file}: ${name}`, ...rest]);
  }
}

// Imports the files that smoke.txt names, and returns the arguments of the tests that it selects.
export async function smokeTests() {
  collected = [];
  for (file of new Set(unmatched.map((line) => line.file))) await import(`./${file}.test.mjs`);
  // Otherwise a renamed test would silently drop out of the default run.
  const missing = unmatched.map((line) => [`${line.file}: ${line.start}`, () => {
    throw new Error("smoke.txt selects this, but no test name starts with it.");
  }]);
  return [...collected, ...missing];
}
