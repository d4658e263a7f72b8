// Clicks during the motion, on the real controls. `turns.rs` in the session's tests has the rules.
import assert from "node:assert/strict";
import { listen } from "../helpers/access.mjs";
import { expect } from "../helpers/expect.mjs";
import { holdFrames, playFor } from "../helpers/frame-clock.mjs";
import { journey } from "../helpers/journey.mjs";
import { answer, button, chooseClient, newCluster, text } from "../helpers/page.mjs";
import { FREE } from "../helpers/views.mjs";

const UNTIL_REST = 60_000;
const caption = (page) => page.locator(".caption");

async function press(page, names, millis) {
  for (const name of names) {
    await (/^c\d$/.test(name) ? chooseClient(page, name) : button(page, name).click());
    await playFor(page, millis);
  }
}

journey("the main job at two seconds a click has the script of a patient user", { ...FREE, frame: 500 }, async ({ page }) => {
  await holdFrames(page);
  const scripts = [];
  for (const millis of [2_000, UNTIL_REST]) {
    await press(page, ["Put", "Crash a replica", "Put", "Restart n3", "Get", "Partition", "Put", "c2", "Put", "Heal", "c1", "Get"], millis);
    while (await button(page, "Merge siblings").count() === 0) await playFor(page, 500);
    await button(page, "Merge siblings").click();
    await page.getByRole("button", { name: /^Union/ }).click();
    await press(page, ["Put merged value", "Create a conflict", "Put both", "Get"], millis);
    scripts.push(await text(page));
    await newCluster(page);
  }
  assert.equal(scripts[0], scripts[1]);
});

journey("an early click is on the time bar at once, and each result is heard once", { ...FREE, frame: 500 }, async ({ page }) => {
  const heard = await listen(page);
  await holdFrames(page);
  await press(page, ["Put", "Crash a replica"], 0);
  await expect(page.locator(".timebar")).toContainText("crash n3");
  await expect(caption(page)).not.toContainText(/succeeded|crash/);
  await expect(page.locator(".status-text")).not.toContainText("down");
  await expect(button(page, "Restart n3")).toBeVisible();
  await expect(answer(page)).not.toContainText("succeeded");
  assert.deepEqual(await heard(), ["To interrupt an action, pause it first."]);
  await press(page, ["Get"], 0);
  assert.deepEqual(await heard(), ["Put succeeded: write quorum reached."]);
  await playFor(page, UNTIL_REST);
  const last = (await heard()).join(" ");
  assert.ok(last.includes("milk") && !last.includes("Put succeeded"), last);
});

journey("in the tour, the button finishes a step before it names the next", { hash: "#free", frame: 500 }, async ({ page }) => {
  await holdFrames(page);
  await press(page, ["Tour", "Crash n2 and n3", "It succeeds", "Skip to the result"], 500);
  await expect(page.locator(".tour-verdict")).toBeVisible();
  await expect(page.locator(".next")).toHaveText("Put with a strict quorum");
  assert.match(await text(page), / seed=1 /);
});

journey("an embed without a script keeps seed 1, and with reduced motion an early click jumps", { hash: "?embed", reducedMotion: "reduce" }, async ({ page }) => {
  assert.match(await text(page), / seed=1 /);
  // Without stills, only the jump can move the picture.
  await page.evaluate(() => { globalThis.setInterval = () => 0; });
  for (const name of ["Put", "Crash a replica"]) await button(page, name).click();
  await expect(caption(page)).toContainText("n3 crashes.");
});
