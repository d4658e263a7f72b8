// The status on the real page. `status.rs` in the session's tests has its texts and rules.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { holdFrames, playFor } from "../helpers/frame-clock.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, cleanInBothThemes, notice, onRing, seek, text } from "../helpers/page.mjs";
import { FREE, mode, perform } from "../helpers/views.mjs";

const PHONE = { ...FREE, viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
const LAPTOP = { ...FREE, viewport: { width: 1366, height: 641 } };
const status = (page) => page.getByRole("group", { name: "Status" });

for (const [name, screen] of [["a laptop", LAPTOP], ["a phone", PHONE]]) {
  journey(`on ${name} the status keeps its place, lists every problem, and leads back`, screen, async ({ page }) => {
    const place = await status(page).boundingBox();
    for (const action of ["Put", "Crash a replica", "Put"]) await perform(page, action);
    await expect(status(page)).toContainText("n3 is down. A hint for n3 waits on n4.");
    await page.evaluate(() => ["pause n2", "fill n5"].forEach((line) => dynamo.act(line)));
    // Each of the four problems has its whole sentence, or is counted.
    const toggle = status(page).getByRole("button", { name: /^Status details/ });
    await expect(status(page).locator(".status-text")).toContainText("n2 is paused.");
    await expect.poll(async () => await status(page).locator(".status-text > p").count() + Number(await toggle.textContent())).toBe(4);
    await toggle.press("Enter");
    await expect(status(page).getByRole("listitem")).toHaveText([/Restart n3/, /Resume n2/, /Free up n5/, /A hint/]);
    assert.deepEqual(await status(page).boundingBox(), place);
    await cleanInBothThemes(page, "the open status", { part: ".status" });
    await page.keyboard.press("Escape");
    await expect(status(page).getByRole("list")).toHaveCount(0);
    for (const name of ["All keys", "Merkle", "Gossip"]) {
      await mode(page, name);
      // A phone has them in the opened status.
      if (screen === PHONE && await toggle.getAttribute("aria-expanded") === "false") await toggle.click();
      for (const remedy of ["Restart n3", "Recover all"]) await expect(button(status(page), remedy)).toBeInViewport({ ratio: 1 });
    }
    await perform(page, "Recover all");
    await expect(status(page)).toHaveText("All nodes are up, and replicas agree.");
  });
}

journey("an accidental race is one click from what was meant, and Undo covers no caption", { ...LAPTOP, frame: 100 }, async ({ page }) => {
  await holdFrames(page);
  await button(page, "Put").click();
  await playFor(page, 300);
  await page.locator('[data-id="power.n3"]').click();
  await button(page, "Crash it after the put instead").click();
  await playFor(page, 4_000);
  assert.equal((await text(page)).match(/crash n3/g).length, 1);
  await expect(page.locator(".ring-summary")).toHaveAccessibleName(/n3 down.*n3 has A/);
  await button(page, "Undo").click();
  await expect(notice(page)).toHaveText("Undone: crash n3.");
  assert.ok(await page.locator(".caption").isVisible());
});

journey("stopped traffic and a departed node give their room back", LAPTOP, async ({ page }) => {
  await page.evaluate(() => dynamo.act("leave n5"));
  await seek(page, 5_000_000);
  await expect(onRing(page, "n5")).toHaveCount(0);
  await page.getByRole("switch", { name: "Traffic" }).click();
  await seek(page, 7_000_000);
  await mode(page, "All keys");
  await page.getByRole("switch", { name: "Traffic" }).click();
  await expect(page.locator(".health")).toHaveCount(0);
  await seek(page, 6_000_000);
  await expect(page.locator(".health")).toBeVisible();
  await seek(page, 1_000);
  await expect(onRing(page, "n5")).toBeVisible();
});

journey("both tables mark the replica that lacks a sibling, as the status does", LAPTOP, async ({ page }) => {
  for (const name of ["Put", "Partition", "Put"]) await perform(page, name);
  await page.getByRole("combobox", { name: "Client" }).selectOption({ label: "c2" });
  await perform(page, "Put");
  await button(status(page), "Heal the network").click();
  await expect(status(page)).toContainText("n2 missed C");
  await page.getByRole("tab", { name: "Replicas" }).click();
  await expect(page.locator(".replicas tr", { hasText: "lacks C" })).toContainText("2nd replica");
  await mode(page, "All keys");
  await page.getByRole("tab", { name: "Replicas" }).click();
  await expect(page.locator(".all-keys tbody .state")).toHaveText(["≠", "!", "≠"]);
});
