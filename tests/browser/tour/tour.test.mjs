// The tour with a clicker, after a reload and in an embed.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { FAST } from "../helpers/frame-clock.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, rested, text, tool } from "../helpers/page.mjs";
import { begun } from "../helpers/support.mjs";

journey("a chapter continues after a reload at its last step, and after a lesson", { hash: "#chapter=repair", frame: FAST }, async ({ page }) => {
  for (const label of ["Wipe", "Nobody", "Find"]) {
    await expect(page.locator(".next")).toContainText(label);
    await page.keyboard.press("PageDown");
  }
  await rested(page);
  const script = await text(page);
  await page.reload();
  await begun(page);
  await page.getByRole("link", { name: "Read repair" }).click();
  await page.locator(".lesson").waitFor();
  await button(page, "Tour").click();
  assert.equal(await text(page), script);
  await button(page, "Chapter 5: The cluster grows").click();
  await expect(page).toHaveURL(/#chapter=scaling$/);
});

journey("a clicker takes the steps of an embedded chapter, also in Present", { hash: "?embed#chapter=handoff", frame: FAST }, async ({ page }) => {
  await page.keyboard.press("PageDown");
  await expect(page.locator(".caption")).toContainText("n2 and n3 crash");
  await button(page, "Present").click();
  await page.keyboard.press("PageDown");
  await page.getByRole("button", { name: "Put with a strict quorum" }).waitFor();
});

journey("answers replace the button and play the step, and presenting skips them", { hash: "#chapter=handoff" }, async ({ page }) => {
  for (const [node, left] of [["n2", 1], ["n3", 0]]) {
    await page.locator(`.power.marked[data-id="power.${node}"]`).click();
    await expect(page.locator(".power.marked")).toHaveCount(left);
  }
  const buttons = page.locator(".tour-answers button");
  await expect(buttons).toHaveText(["It succeeds", "It fails"]);
  await page.keyboard.press("p");
  await expect(buttons).toHaveText(["Put as c1"]);
  await page.keyboard.press("p");
  await button(page, "It fails").press("Enter");
  await expect(page.locator(".tour-verdict")).toHaveText("The run says otherwise: it succeeds.");
  await expect(button(page, "Put with a strict quorum")).toBeFocused();
});

journey("the advice keeps its inputs while a practice set is open", { hash: "#free" }, async ({ page }) => {
  await tool(page, "Choose N, R and W");
  const inputs = () => page.locator(".tune input").evaluateAll((all) => all.map((it) => it.value));
  await page.locator(".tune").waitFor();
  const before = await inputs();
  await page.evaluate(() => { location.hash = "practice=clocks:1&seed=7"; });
  await page.locator(".lesson").waitFor();
  await tool(page, "Choose N, R and W");
  assert.deepEqual(await inputs(), before);
});

journey("a reload keeps the chosen view", { hash: "#open=the-write-that-survives" }, async ({ page }) => {
  const tab = page.getByRole("tab", { name: "Messages" });
  await tab.click();
  await page.reload();
  await expect(tab).toHaveAttribute("aria-selected", "true");
});
