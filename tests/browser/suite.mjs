// Splits the browser tests in two: SUITE=smoke runs those in smoke.txt, SUITE=remaining the others.
// Tests outside the suite are not registered, so that "skipped" keeps its meaning.
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { test as register } from "node:test";

const file = `${basename(process.argv[1] ?? "", ".test.mjs")}:`;
const unmatched = readFileSync(new URL("smoke.txt", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => line.startsWith(file))
  .map((line) => line.slice(file.length).trim());

export function test(name, ...rest) {
  const index = unmatched.findIndex((start) => name.startsWith(start));
  if (index >= 0) unmatched.splice(index, 1);
  if (process.env.SUITE !== (index >= 0 ? "remaining" : "smoke")) register(name, ...rest);
}

// Otherwise a renamed test would silently drop out of the default run.
process.on("exit", () => {
  for (const start of unmatched) {
    console.error(`smoke.txt selects "${file} ${start}", but no test name starts with that.`);
    process.exitCode = 1;
  }
});
