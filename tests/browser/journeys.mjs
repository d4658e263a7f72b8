// Runs the tests of the files in FILES side by side in one process. A process and a browser for each
// file would take as long to start as most tests take to run.
import { availableParallelism } from "node:os";
import { describe, test } from "node:test";
import { collect } from "./suite.mjs";

const { SUITE, FILES } = process.env;
const tests = await collect(SUITE, FILES.split(" "));

// The tests spend part of their time waiting for animations. One process keeps about eight busy.
describe(SUITE, { concurrency: Math.min(availableParallelism() + 2, 8) }, () => {
  for (const args of tests) test(...args);
});
