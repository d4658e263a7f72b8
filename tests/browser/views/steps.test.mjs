// A run as steps that one can present.
import assert from "node:assert/strict";
import { eventually, expect } from "../helpers/expect.mjs";
import { FAST } from "../helpers/frame-clock.mjs";
import { journey } from "../helpers/journey.mjs";
import { answer, button, card, clean, facts, fits, moment, rested, seek, tool } from "../helpers/page.mjs";

const caption = (page) => page.locator(".caption");
const bar = (page) => page.locator(".timebar .range");
const isAt = (page, step) => expect(bar(page)).toHaveAttribute("aria-valuetext", step);

journey("a clicker presents an example in full screen, forward and back", { frame: FAST }, async ({ page }) => {
  await tool(page, "Present");
  await expect(page.getByRole("banner")).toBeHidden();
  await expect(page.getByRole("tablist")).toBeHidden();
  const size = await caption(page).evaluate((it) => parseFloat(getComputedStyle(it).fontSize));
  assert.ok(size >= page.viewportSize().height / 20, `the caption has ${size} px`);
  await fits(page);
  await clean(page, "the presentation", { part: ".page" });

  const told = [];
  while (!/step (\d+) of \1/.test(await bar(page).getAttribute("aria-valuetext"))) {
    await page.keyboard.press(["Space", "ArrowRight", "PageDown"][told.length % 3]);
    await rested(page);
    assert.ok(told.push(await caption(page).textContent()) <= 10, told.join("\n"));
  }
  assert.equal(new Set(told).size, told.length, told.join("\n"));
  assert.equal((await facts(page, "HintDelivered")).length, 1);
  await page.keyboard.press("PageUp");
  await expect(caption(page)).toHaveText(told.at(-2));

  await page.keyboard.press("Escape");
  await expect(page.getByRole("banner")).toBeVisible();
  await expect(button(page, "Next step")).toBeFocused();
});

journey("a click on the time bar goes to the end of a step, and a drag to any time", async ({ page }) => {
  const label = await page.locator(".incidents").getByText("handoff").boundingBox();
  const { y, height } = await bar(page).boundingBox();
  const [x, middle] = [label.x + label.width / 2, y + height / 2];
  await page.mouse.click(x, middle);
  await isAt(page, /: handoff$/);
  await expect(caption(page)).toHaveText(/^Handoff complete/);
  const end = await moment(page);
  await page.mouse.move(x - 40, middle);
  await page.mouse.down();
  await page.mouse.move(x, middle, { steps: 4 });
  await page.mouse.up();
  await eventually(async () => assert.ok((await moment(page)).micros < end.micros));
  await isAt(page, /: handoff$/);
  await expect(page.getByRole("img", { name: /^n3 down from/ })).toBeVisible();
});

journey("PageDown leads through a lesson, also from one of its buttons", { hash: "#lesson=gossip", frame: FAST }, async ({ page }) => {
  await button(page, "Play").focus();
  await eventually(async () => {
    await page.keyboard.press("PageDown");
    assert.match(await page.locator(".lesson-place").textContent(), /\b3 of/);
  });
  await page.keyboard.press("PageUp");
  await expect(page.locator(".lesson-place")).toHaveText(/\b2 of/);
});

journey("Why? draws its steps one by one, and replays with the setting that helps",
  { hash: "#open=the-read-that-missed", frame: FAST }, async ({ page }) => {
    await seek(page, 1_030_000);
    await answer(page).getByRole("button", { name: "Why?" }).click();
    const reasons = card(page).locator(".reason");
    await expect(reasons.first()).toContainText("partition");
    const [count, pictures] = [await reasons.count(), new Set()];
    assert.ok(count <= 4);
    await reasons.first().click();
    for (let index = 0; index < count; index += 1) {
      await expect(reasons.nth(index)).toHaveAttribute("aria-current", "step");
      pictures.add(await page.locator(".stage-frame").innerHTML());
      if (index + 1 < count) await page.keyboard.press("PageDown");
    }
    assert.equal(pictures.size, count);
    await expect(caption(page)).toHaveText(/no node|overlap/i);
    await expect(card(page).locator(".chain-row").first()).toBeHidden();
    await card(page).getByRole("button", { name: "the quorum had been strict" }).click();
    await expect(page.locator(".replay-name")).toContainText(["Your run: sloppy", "Replay: strict"]);
  });
