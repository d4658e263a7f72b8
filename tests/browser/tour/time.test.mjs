// Time: a story waits for its reader, and whoever has seen it goes on from there, or goes back.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { animated } from "../helpers/frame-clock.mjs";
import { journey } from "../helpers/journey.mjs";
import { card, onRing, rested, seek, text, tool, trace } from "../helpers/page.mjs";

// How long the playback took on the page's clock, in milliseconds.
const playToEnd = (page) => animated(page, async () => {
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await expect.poll(() => page.evaluate(() => dynamo.moment().micros), { timeout: 120_000 }).toBe(8_000_000);
  await rested(page);
});

journey("a story plays to its end at a pace that can be read, and goes on when asked", { frame: 50 }, async ({ page }) => {
  await page.getByRole("heading", { name: "The write that survives" }).waitFor();
  await page.getByRole("tab", { name: "Replicas" }).click();
  assert.match(await page.getByRole("row", { name: /^n3/ }).textContent(), /down/);
  const took = await playToEnd(page);
  assert.ok(took > 5_000, `nobody reads it in ${took} ms`);
  const facts = (await trace(page)).flatMap(({ event }) => Object.keys(event.Noted?.fact ?? {}));
  assert.ok(facts.includes("HintKept") && facts.includes("HintDelivered"), "the hint is home");

  await page.getByRole("button", { name: "Play", exact: true }).click();
  await page.waitForFunction(() => dynamo.moment().micros > 9_000_000);
  await page.getByRole("button", { name: "Pause", exact: true }).click();
  await onRing(page, "n2").click();
  await card(page).getByRole("button", { name: "Crash n2" }).click();
  await card(page).getByRole("button", { name: "Restart n2" }).waitFor();
  assert.doesNotMatch(await text(page), /until/, "the text covers the act");
});

journey("whoever wants another pace chooses one", { frame: 100 }, async ({ page }) => {
  await page.getByRole("combobox", { name: "Speed" }).selectOption("10:1");
  const took = await playToEnd(page);
  assert.ok(took < 2_000, `8 s at 10:1 took ${took} ms`);
  await tool(page, "Step and run until");
  await page.getByText("8000.000 ms after the start").waitFor();
});

journey("an act in the past keeps the later acts", async ({ page }) => {
  await seek(page, 50_000);
  await onRing(page, "n2").click();
  await card(page).getByRole("button", { name: "Crash n2" }).click();
  assert.match(await text(page), /at 0s crash n3\nat 50ms crash n2\nat 100ms c1\.1 put basket "milk" via n1\nat 1s/);
});

journey("captions go on when the computer's clock is set back", { frame: 0 }, async ({ page }) => {
  await page.keyboard.press("ArrowRight");
  await page.evaluate(() => {
    const now = Date.now;
    Date.now = () => now() - 3_600_000;
  });
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await page.locator(".caption").getByText("n4 stores A as a hint").waitFor();
  assert.ok(await page.getByRole("button", { name: "Pause", exact: true }).isVisible(), "only after the run had ended");
});
