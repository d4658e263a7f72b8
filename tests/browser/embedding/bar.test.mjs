// An embed with all controls has the first experiment of its mode in its bar.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, chooseClient, more, text } from "../helpers/page.mjs";
import { perform } from "../helpers/views.mjs";

const EXPERIMENTS = {
  key: [["Put", "Crash a replica", "Put", "Restart a node"], /hint/],
  keys: [["Add keys", "Add node"], /n6 got/],
  merkle: [["Add keys", "Miss a write", "Compare trees"], /repaired 1 key/],
  gossip: [["Add node", "Crash a replica", "Put"], /suspect/],
};
const WINDOWS = [{ viewport: { width: 580, height: 400 } }, { viewport: { width: 360, height: 560 }, hasTouch: true, isMobile: true }];

for (const [mode, [clicks, result]] of Object.entries(EXPERIMENTS)) {
  for (const window of WINDOWS) {
    journey(`mode=${mode} needs neither More nor scrolling at ${window.viewport.width} px`, { hash: `?embed&controls=all#free&mode=${mode}`, ...window }, async ({ page }) => {
      for (const name of clicks) {
        await expect(button(page.locator(".action-row"), name)).toBeInViewport({ ratio: 1 });
        await perform(page, name);
      }
      await expect(button(page, "More")).toBeInViewport({ ratio: 1 });
      await expect(page.locator(".caption")).toContainText(result);
    });
  }
}

journey("a wide bar has Conflict and the key, and Put works under More", { hash: "?embed&controls=all#free", viewport: { width: 900, height: 560 } }, async ({ page }) => {
  const bar = page.locator(".action-row");
  await expect(button(bar, "Create a conflict")).toBeInViewport({ ratio: 1 });
  await bar.getByLabel("Key", { exact: true }).fill("pet");
  await more(page);
  await page.getByRole("radio", { name: "Merkle" }).check();
  await perform(page, "Put");
  assert.match(await text(page), /put pet/);
});

journey("a host enters and leaves Merkle with `mode`", { hash: "?embed#open=the-write-that-survives&mode=merkle" }, async ({ page }) => {
  await expect(page.locator(".trees")).toBeVisible();
  await page.evaluate(() => postMessage({ subject: "dynamo.set", mode: "key" }, "*"));
  await expect(page.locator(".trees")).toHaveCount(0);
});

journey("no button moves when Merge appears", { hash: "?embed#free" }, async ({ page }) => {
  const places = async () => {
    const all = [];
    for (const width of [580, 700, 900]) {
      await page.setViewportSize({ width, height: 480 });
      await expect(button(page.locator(".action-row"), "Create a conflict")).toHaveCount(width === 900 ? 1 : 0);
      await expect(button(page, "More")).toBeInViewport({ ratio: 1 });
      all.push(Math.round((await button(page, "Get").boundingBox()).x));
    }
    return all;
  };
  await perform(page, "Put");
  await chooseClient(page, "c2");
  await perform(page, "Put");
  const before = await places();
  await perform(page, "Get");
  await expect(button(page, "Merge siblings")).toBeVisible();
  assert.deepEqual(await places(), before);
});
