// The buttons that replay an example with one decision changed.
import assert from "node:assert/strict";
import { journey } from "../helpers/journey.mjs";
import { button, facts, moment, seek, text, trace } from "../helpers/page.mjs";

// Presses a button by keyboard, and waits until the run with this title plays.
async function replay(page, label, title) {
  await button(page, label).press("Enter");
  await page.getByRole("heading", { name: title, exact: true }).last().waitFor();
  await page.waitForFunction(() => dynamo.moment().micros > 0);
}

const failures = async (page) => (await trace(page)).filter(({ event }) => event.OperationEnded?.ended.Failed).length;

journey("advice is a button that replays the example with other settings", { hash: "#open=two-data-centres&t=3s" }, async ({ page }) => {
  assert.equal(await failures(page), 0);
  await replay(page, "Try a strict quorum with R = W = 4", "Two data centres, strict quorum");
  assert.ok((await moment(page)).micros < 3_000_000);
  assert.match(await text(page), / r=4 w=4 mode=strict /);
  await seek(page, 3_000_000);
  assert.equal(await failures(page), 1);

  assert.equal(await page.evaluate(() => document.activeElement.textContent), "Replay the original");
  await replay(page, "Replay the original", "Two data centres, 80 ms apart");
  assert.match(await text(page), / mode=local-quorum /);
});

journey("one variation leads to another, and Undo leads back", { hash: "#open=hint-window" }, async ({ page }) => {
  for (const [label, title, hints] of [
    ["Try an unlimited hint window", "An unlimited hint window", 2],
    ["Try without hinted handoff", "An outage without hinted handoff", 0],
  ]) {
    await replay(page, label, title);
    await seek(page, 12_000_000);
    assert.equal((await facts(page, "HintKept")).length, hints, label);
  }
  await page.keyboard.press("Control+z");
  await page.waitForFunction(() => dynamo.text().includes("# An unlimited hint window"));
});
