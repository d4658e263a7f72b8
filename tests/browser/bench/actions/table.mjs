// The verdict on each action, and the table of all.
import { quantile } from "../rounds.mjs";

// The longest task, in those of a Put.
const TASK_BUDGET = 4;
// The growth of the CPU time for ten times the input.
const GROWTH_BUDGET = 15;

function groups(items, keyOf) {
  const keys = new Set(items.map(keyOf));
  return [...keys].map((key) => items.filter((item) => keyOf(item) === key));
}

// The medians of an action's rounds at one size. A figure that it does not have is NaN.
function summarize(rounds) {
  const median = (figure) => quantile(rounds.flatMap((round) => round[figure] ?? []), 0.5);
  return { size: rounds[0].size, task: median("task"), cpu: median("cpu"), memory: median("memory"), bytes: median("bytes") };
}

// How much a figure grows for ten times the input. Limits make some sizes less than ten times the last.
const growthOf = (figure, small, large) => (large[figure] / small[figure]) ** (1 / Math.log10(large.size / small.size));

const greatest = (numbers) => Math.max(0, ...numbers.filter(Number.isFinite));

function judgeAction(samples, put) {
  const sizes = groups(samples, (sample) => sample.size).map(summarize);
  const growths = sizes.slice(1).map((large, index) => {
    const small = sizes[index];
    // A result that grows faster than its input raises the budget in proportion.
    const budget = GROWTH_BUDGET * greatest([1, growthOf("bytes", small, large) / 10]);
    return { factor: growthOf("cpu", small, large), budget };
  });
  const ratios = sizes.map(({ task }) => task / put);
  const shares = [...ratios.map((ratio) => ratio / TASK_BUDGET), ...growths.map(({ factor, budget }) => factor / budget)];
  const remarks = samples.filter((sample) => sample.failure ?? sample.notice).map(({ size, failure, notice }) => `at ${size}: ${(failure ?? notice).split("\n")[0]}`);
  const worst = samples.some((sample) => sample.failure) ? Infinity : greatest(shares);
  return { dimension: samples[0].dimension, action: samples[0].action, sizes, ratios, growths, worst, remarks: [...new Set(remarks)] };
}

// One row for each action and dimension, sorted by `worst`: its greatest figure as a share of that
// figure's budget. `put` is the longest task of a Put.
export function judge(samples, put) {
  const actions = groups(samples, ({ dimension, action }) => `${dimension}: ${action}`);
  return actions.map((action) => judgeAction(action, put)).sort((a, b) => b.worst - a.worst);
}

const figures = (numbers, digits) => numbers.map((number) => (Number.isFinite(number) ? number.toFixed(digits) : "-")).join(" / ");

export function format(rows) {
  const head = ["of budget", "dimension: action", "sizes", `longest task in Puts (${TASK_BUDGET})`, "CPU, ms", `growth (${GROWTH_BUDGET})`, "Wasm, MB", ""];
  const lines = [head, ...rows.map(({ dimension, action, sizes, ratios, growths, worst, remarks }) => [
    worst === Infinity ? "FAILED" : `${worst.toFixed(2)}${worst > 1 ? " OVER" : ""}`,
    `${dimension}: ${action}`,
    sizes.map(({ size }) => size).join(" / "),
    figures(ratios, 1),
    figures(sizes.map(({ cpu }) => cpu), 0),
    figures(growths.map(({ factor }) => factor), 1),
    figures(sizes.map(({ memory }) => memory / 1e6), 0),
    remarks.join("; "),
  ])];
  const widths = head.map((_, column) => Math.max(...lines.map((cells) => cells[column].length)));
  return lines.map((cells) => `  ${cells.map((cell, column) => cell.padEnd(widths[column])).join("  ")}`.trimEnd()).join("\n");
}
