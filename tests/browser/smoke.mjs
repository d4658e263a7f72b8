// Runs the tests in smoke.txt side by side in one process. A process and a browser for each file would
// take as long to start as most of these tests take to run.
import { availableParallelism } from "node:os";
import { describe, test } from "node:test";
import { smokeTests } from "./suite.mjs";

const tests = await smokeTests();

// The tests spend part of their time waiting for animations.
describe("smoke", { concurrency: availableParallelism() + 1 }, () => {
  for (const args of tests) test(...args);
});
