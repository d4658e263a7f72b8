// The logic of the page benchmark. Nothing here is timed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { judge } from "./actions/table.mjs";
import { alternate, compare } from "./rounds.mjs";

test("the builds take turns going first and keep their own samples", async () => {
  let turn = 0;
  const samples = await alternate(["a", "b"], 3, (build) => `${build}${turn += 1}`);
  assert.deepEqual(samples, [["a1", "a4", "a5"], ["b2", "b3", "b6"]]);
});

const passes = (label, figures) => compare(...[[100, 9, 900], figures].map((side) => side.map((it) => ({ [label]: it }))))[0].passes;

test("a median above the budget of its measure fails", () => {
  for (const [label, limit] of [
    ["slow first visit, until it responds, ms", 108],
    ["repeat visit, until it responds, ms", 110],
    ["fast first visit, until it responds, ms", 110],
    ["first press, until its result, ms", 110],
    ["frame, usual load, p95, ms", 110],
    ["frame, crowd, p95, ms", 110],
    ["traffic frame, at 10 s, p95, ms", 110],
    ["all keys frame, p95, ms", 110],
    ["seek, p95, ms", 110],
    ["first paint, ms", 110],
    ["click to first feedback, ms", 110],
    ["memory, MB", 110],
  ]) {
    assert.equal(passes(label, [5_000, limit, 90]), true, label);
    assert.equal(passes(label, [1, limit + 1, limit + 2]), false, label);
  }
});

test("a missing figure fails, and so does a measure that has no entry in the budgets", () => {
  assert.throws(() => passes("memory, MB", [100, 100, NaN]), /measured nothing/);
  assert.equal(passes("scroll, ms", [1, 1, 1]), false);
});

test("a figure with a budget of its own is judged without the baseline, but the candidate must have it", () => {
  const label = "risks, opening, in clicks";
  assert.deepEqual([2, 2.1].map((figure) => compare([{ [label]: 9 }], [{ [label]: figure }])[0].passes), [true, false]);
  assert.throws(() => compare([{ [label]: 1 }], [{}]), /measured nothing/);
  assert.throws(() => compare([{}], [{ "memory, MB": 1 }]), /measured nothing/);
});

test("actions are sorted by their greatest share of a budget, with failures first", () => {
  const action = (name, ...sizes) => sizes.map((figures) => ({ dimension: "steps", action: name, ...figures }));
  const rows = judge([
    ...action("a large result", { size: 1, cpu: 1, bytes: 1 }, { size: 10, cpu: 75, bytes: 100 }),
    ...action("a long task", { size: 1, task: 10, cpu: 10 }, { size: 10, task: 80, cpu: 80 }),
    ...action("quadratic up to a limit", { size: 10, cpu: 1 }, { size: 20, cpu: 4 }),
    ...action("frozen", { size: 1, task: 1, cpu: 1 }, { size: 10, failure: "not finished" }),
  ], 10);
  assert.deepEqual(rows.map(({ action, worst }) => `${action}: ${worst.toFixed(1)}`), [
    "frozen: Infinity", "quadratic up to a limit: 6.7", "a long task: 2.0", "a large result: 0.5",
  ]);
});
