// The boxes of data centres can be pressed, also with the keyboard, and offer what their surface allows.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, card, cleanInBothThemes, rested, seek, text, trafficMode } from "../helpers/page.mjs";
import { THREE_DATA_CENTRES } from "../helpers/data-centres.mjs";
import { FREE, perform } from "../helpers/views.mjs";

const PHONE = { ...FREE, viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };

const box = (page, name) => page.getByRole("button", { name: new RegExp(`^Data centre ${name} `) });
const open = (page) => page.evaluate((script) => dynamo.open(script), THREE_DATA_CENTRES);

journey("the keyboard cuts off a data centre and heals it, and its inspector has its clients' results", FREE, async ({ page }) => {
  await open(page);
  await box(page, "east").press("Enter");
  await button(page, "Cut off east").press("Enter");
  await expect(box(page, "east")).toHaveAccessibleName("Data centre east is cut off, and has 3 nodes up");
  await expect(button(page, "Heal east")).toBeFocused();
  assert.match(await text(page), /cut zone east from zone west zone south\n/);
  await cleanInBothThemes(page);
  await page.keyboard.press("Enter");
  await rested(page);
  await expect(page.locator(".stage .site.cut-off")).toHaveCount(0);
  await perform(page, "Put");
  await expect(card(page)).toContainText(/Put basket by c1.*Succeeded in/s);
});

journey("a box of Traffic crashes its nodes, and shows the figures of its own clients", FREE, async ({ page }) => {
  await open(page);
  await page.evaluate(() => dynamo.act("workload clients=3 rate=30 length=2s"));
  await seek(page, 2_000_000);
  await trafficMode(page);
  await box(page, "west").click();
  await expect(card(page)).toContainText("The load balancer sends c2 to west.");
  await expect(card(page).getByRole("row", { name: /^Latency/ })).toContainText("ms");
  await expect(card(page).locator("caption")).toHaveText(/^What clients saw/);
  await button(page, "Crash all nodes of west").click();
  await expect(page.locator(".strip-tile.down")).toHaveCount(3);
  await expect(card(page)).toContainText("The load balancer sends c2 to east or south.");
  await button(page, "Restart all nodes of west").click();
  await expect(page.locator(".strip-tile.down")).toHaveCount(0);
});

journey("on a phone, traffic can be started from the picture of three data centres", PHONE, async ({ page }) => {
  await open(page);
  await page.locator("#mode-menu").selectOption("Traffic");
  await expect(button(page, "Switch it on")).toBeInViewport({ ratio: 1 });
  await button(page, "Switch it on").tap();
  await expect(page.getByRole("region", { name: "Health" })).toBeVisible();
});
