// The logic of the page benchmark. Nothing here is timed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { alternate, compare } from "./bench/rounds.mjs";

test("the builds take turns going first and keep their own samples", async () => {
  let turn = 0;
  const samples = await alternate(["a", "b"], 3, (build) => `${build}${turn += 1}`);
  assert.deepEqual(samples, [["a1", "a4", "a5"], ["b2", "b3", "b6"]]);
});

test("a median above 1.2 times the baseline fails, and so does a missing figure", () => {
  const passes = (figures) => compare(...[[100, 9, 900], figures].map((side) => side.map((ms) => ({ ms }))))[0].passes;
  assert.equal(passes([5_000, 120, 90]), true);
  assert.equal(passes([1, 121, 122]), false);
  assert.throws(() => passes([100, 100, NaN]), /measured nothing/);
});
