// Races that a visitor makes by hand, with visible controls only.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { choose, push, reach } from "../helpers/keys.mjs";
import { answer, button, card, clean, onRing, pointOn, rested, text } from "../helpers/page.mjs";
import { FREE, rendered } from "../helpers/views.mjs";

const caption = (page) => page.locator(".caption");
const done = async (page) => rested(await rendered(page));

journey("by touch: hold a write, read through its replica, and release it", { ...FREE, viewport: { width: 360, height: 740 }, hasTouch: true }, async ({ page }) => {
  for (const name of ["R", "W"]) await page.getByRole("combobox", { name: new RegExp(`^${name}\\b`) }).selectOption("1");
  for (let puts = 0; puts < 2; puts += 1) {
    await button(page, "Put").tap();
    await done(page);
  }
  const arrow = page.locator(".way-target").filter({ hasText: /^write basket.*to n3/ });
  await page.locator(".stage-field").scrollIntoViewIfNeeded();
  await page.touchscreen.tap(...await pointOn(arrow));
  assert.equal(await button(page, "Delay 50 ms").count(), 0);
  await button(card(page), "Hold").tap();
  await done(page);
  for (const name of ["Release", "Get through n3"]) {
    const { width, height } = await onRing(page, name).boundingBox();
    assert.ok(Math.min(width, height) >= 44, name);
  }
  await onRing(page, "Get through n3").tap();
  await done(page);
  await expect(caption(page)).toHaveText("Stale read: c2 gets A and misses B.");
  await expect(onRing(page, "n3")).toHaveAccessibleName(/stores version A/);
  await clean(page);
  await onRing(page, "Release").tap();
  await done(page);
  await expect(onRing(page, "n3")).toHaveAccessibleName(/stores version B/);
  await expect(onRing(page, "Release")).toHaveCount(0);
});

journey("by keyboard: the same stale read", FREE, async ({ page }) => {
  for (const name of ["R", "W"]) await choose(page, new RegExp(`^${name}\\b`), "1");
  for (let puts = 0; puts < 2; puts += 1) {
    await push(page, "button", "Put");
    await done(page);
  }
  await reach(page, page.getByRole("tab", { selected: true }));
  await page.keyboard.press("ArrowRight");
  await reach(page, page.getByRole("tabpanel").locator("[tabindex='0']:has(.rung)").last());
  for (let presses = 0; !/→ n3: write/.test(await page.locator(".selection-bar").allInnerTexts()); presses += 1) {
    assert.ok(presses < 10, "no write to n3");
    await page.keyboard.press("ArrowUp");
    await rendered(page);
  }
  await push(page, "button", "Hold");
  await done(page);
  await push(page, "button", "Get through n3");
  await done(page);
  await expect(answer(page)).toContainText("Stale read");
  await push(page, "button", /^Release/);
  await done(page);
  assert.match(await text(page), /delay write c1\.2 n\d n3 by 3600s\n[^]*c2\.1 get basket via n3\n[^]*deliver write c1\.2/);
});

journey("a coordinator that is crashed while its put is on screen crashes during it", { ...FREE, frame: 0 }, async ({ page }) => {
  // The click is in the frame that shows the caption, so that a slow machine cannot miss the put.
  await page.evaluate(() => new MutationObserver((_, observer) => {
    if (!document.querySelector(".caption").textContent.startsWith("n1 sends")) return;
    observer.disconnect();
    document.querySelector("[data-id='power.n1']").dispatchEvent(new MouseEvent("click", { bubbles: true }));
  }).observe(document.querySelector(".stage-room"), { subtree: true, characterData: true, childList: true }));
  await button(page, "Put").click();
  await expect(page.locator(".timebar")).toContainText("crash n1 during put");
  await expect(caption(page)).toHaveText(/^c1’s put times out/);
});
