// Times the laboratory in alternating rounds: its recommendation and its whole answer against
// those of the baseline's page, its first question in Chromium against `dynamo sweep`, and native
// sweeps against a baseline. These times have no budget: that of a sweep counts instructions.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { availableParallelism } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { launch, opened, serve } from "../helpers/support.mjs";
import { quantile, ROUNDS } from "./rounds.mjs";

const { positionals: [cli, baseline, baselineDist], values: { rounds = ROUNDS } } = parseArgs({
  allowPositionals: true,
  options: { rounds: { type: "string" } },
});
if (!baselineDist || !/^[1-9]\d*$/.test(rounds)) {
  console.error("Usage: node lab.mjs DYNAMO BASELINE_DYNAMO BASELINE_DIST [--rounds N], where N is a positive integer");
  process.exit(2);
}

const QUESTIONS = join(import.meta.dirname, "../../../crates/dynamo-lab/questions");
// As in crates/dynamo-lab/src/questions.rs: `inChromium` checks the number of runs.
const FIRST = ["freshness.txt", "--vary=r=1..2", "--vary=w=1..2", "--seeds=0..5000"];
const WORKLOAD = ["read-latency.txt", "--vary=r=1..3", "--seeds=0..512"];
const STATUS = ".laboratory [role=status]";
const RECOMMENDATION = [".advice-reason", /^Choose N=3 R=2 W=2 strict/];
const ANSWER = [STATUS, /^Based on [\d,]+ runs/];

function native(program, question) {
  const begin = performance.now();
  execFileSync(program, ["sweep", ...question], { cwd: QUESTIONS });
  return (performance.now() - begin) / 1000;
}

// A baseline up to 0.3.0 has the advice as the first question of the laboratory.
async function openAdvice(page) {
  await page.getByRole("button", { name: "Tools", exact: true }).click();
  await page.locator(".tool-name").getByText(/^(Choose N, R and W|Laboratory)$/).first().click();
}

// From the click that opens the advice, or the choice of a question, until the element with this
// selector has a text that matches, in a new browser.
async function inChromium(site, selector, expected, question) {
  const browser = await launch();
  try {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    // A link opens the laboratory in both builds, whatever their navigation looks like.
    await opened(page, `${site.url}#${question ? "page=laboratory" : "free"}`);
    if (question) {
      await page.getByLabel("Question").selectOption({ label: "Experiment on the current run" });
    }
    await page.evaluate((selector) => {
      let begin;
      for (const kind of ["click", "change"]) addEventListener(kind, () => (begin = performance.now()), true);
      window.finished = new Promise((resolve) => new MutationObserver(() => {
        const status = document.querySelector(selector)?.textContent;
        // A text with an ellipsis only reports progress.
        if (status && !status.endsWith("…")) resolve({ status, seconds: (performance.now() - begin) / 1000 });
      }).observe(document.body, { childList: true, characterData: true, subtree: true }));
    }, selector);
    await (question ? page.getByLabel("Question").selectOption(question) : openAdvice(page));
    const { status, seconds } = await page.evaluate(() => window.finished);
    assert.match(status, expected);
    return seconds;
  } finally {
    await browser.close();
  }
}

const [site, baselineSite] = [await serve(), await serve({ folder: resolve(baselineDist) })];
const cases = Object.entries({
  "recommendation, Chromium": () => inChromium(site, ...RECOMMENDATION),
  "recommendation, baseline Chromium": () => inChromium(baselineSite, ...RECOMMENDATION),
  "whole answer, Chromium": () => inChromium(site, ...ANSWER),
  "whole answer, baseline Chromium": () => inChromium(baselineSite, ...ANSWER),
  "first question, Chromium": () => inChromium(site, STATUS, /^Based on 20,000 runs/, "freshness"),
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
  baselineSite.stop();
}

console.log(`  seconds on ${availableParallelism()} cores, median of ${rounds} (min to max)`);
for (const { name, samples } of cases) {
  const [median, min, max] = [0.5, 0, 1].map((share) => quantile(samples, share).toFixed(2));
  console.log(`  ${name.padEnd(36)}${median} (${min} to ${max})`);
}
const [recommendation, recommendationBefore, answer, answerBefore, chromium, first, firstBefore, workload, workloadBefore] = cases.map(({ samples }) => quantile(samples, 0.5));
for (const [name, ratio] of [
  ["recommendation / baseline", recommendation / recommendationBefore],
  ["whole answer / baseline", answer / answerBefore],
  ["Chromium / CLI", chromium / first],
  ["CLI / baseline, first question", first / firstBefore],
  ["CLI / baseline, workload", workload / workloadBefore],
]) {
  console.log(`  ${name.padEnd(36)}${ratio.toFixed(2)}`);
}
