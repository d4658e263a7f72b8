// Times the laboratory's first question in Chromium and with `dynamo sweep`, and native sweeps against
// a baseline, in alternating rounds. Exits with 1 if a ratio is over budget.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { launch, opened, serve } from "../support.mjs";
import { tool } from "../page.mjs";
import { quantile, ROUNDS } from "./rounds.mjs";

const { positionals: [cli, baseline], values: { rounds = ROUNDS } } = parseArgs({
  allowPositionals: true,
  options: { rounds: { type: "string" } },
});
if (!baseline || !/^[1-9]\d*$/.test(rounds)) {
  console.error("Usage: node lab.mjs DYNAMO BASELINE_DYNAMO [--rounds N], where N is a positive integer");
  process.exit(2);
}

const QUESTIONS = join(import.meta.dirname, "../../../crates/dynamo-lab/questions");
// As in crates/dynamo-lab/src/questions.rs: `inChromium` checks the number of runs.
const FIRST = ["freshness.txt", "--vary=r=1..2", "--vary=w=1..2", "--seeds=0..5000"];
const WORKLOAD = ["read-latency.txt", "--vary=r=1..3", "--seeds=0..512"];

function native(program, question) {
  const begin = performance.now();
  execFileSync(program, ["sweep", ...question], { cwd: QUESTIONS });
  return (performance.now() - begin) / 1000;
}

// From the click that opens the laboratory until its last run is shown, in a new browser.
async function inChromium(site) {
  const browser = await launch();
  try {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    await opened(page, `${site.url}#free`);
    await page.evaluate(() => {
      let begin;
      addEventListener("click", () => (begin = performance.now()), true);
      window.finished = new Promise((resolve) => new MutationObserver(() => {
        const status = document.querySelector(".laboratory [role=status]")?.textContent;
        if (status) resolve({ status, seconds: (performance.now() - begin) / 1000 });
      }).observe(document.body, { childList: true, characterData: true, subtree: true }));
    });
    await tool(page, "Laboratory");
    const { status, seconds } = await page.evaluate(() => window.finished);
    assert.match(status, /^Based on 20\D?000 runs\.$/);
    return seconds;
  } finally {
    await browser.close();
  }
}

const site = await serve();
const cases = Object.entries({
  "first question, Chromium": () => inChromium(site),
  "first question, CLI": () => native(cli, FIRST),
  "first question, baseline CLI": () => native(baseline, FIRST),
  "workload, CLI": () => native(cli, WORKLOAD),
  "workload, baseline CLI": () => native(baseline, WORKLOAD),
}).map(([name, measure]) => ({ name, measure, samples: [] }));
try {
  for (let round = 0; round < Number(rounds); round += 1) {
    for (const { measure, samples } of round % 2 === 0 ? cases : cases.toReversed()) samples.push(await measure());
  }
} finally {
  site.stop();
}

console.log(`  seconds on ${availableParallelism()} cores, median of ${rounds} (min to max)`);
for (const { name, samples } of cases) {
  const [median, min, max] = [0.5, 0, 1].map((share) => quantile(samples, share).toFixed(2));
  console.log(`  ${name.padEnd(34)}${median} (${min} to ${max})`);
}
const [chromium, first, firstBefore, workload, workloadBefore] = cases.map(({ samples }) => quantile(samples, 0.5));
for (const [name, ratio, budget] of [
  ["Chromium / CLI", chromium / first, 2.5],
  ["CLI / baseline, first question", first / firstBefore, 1.1],
  ["CLI / baseline, workload", workload / workloadBefore, 1.1],
]) {
  console.log(`  ${name.padEnd(34)}${ratio.toFixed(2)}, at most ${budget}: ${ratio <= budget ? "ok" : "OVER BUDGET"}`);
  if (ratio > budget) process.exitCode = 1;
}
