// Back closes the top layer, and a reload or a link keeps what is on screen.
import assert from "node:assert/strict";
import { journey } from "../helpers/journey.mjs";
import { button, settled, text, tool } from "../helpers/page.mjs";

const FREE = { hash: "#free", reducedMotion: "reduce" };
const TABLET = { ...FREE, viewport: { width: 1180, height: 820 }, hasTouch: true };

const dialog = (page) => page.locator("dialog");

async function back(page) {
  await settled(page);
  await page.goBack();
  await settled(page);
}

journey("Conflict keeps its text when the device turns, and after Back has closed it", TABLET, async ({ page }) => {
  const first = page.getByLabel("One client puts");
  await tool(page, "Lessons");
  await button(page, "Close").click();
  await button(page, "Create a conflict").click();
  await first.fill("two tickets");
  await page.setViewportSize({ width: 820, height: 1180 });
  await button(page, "Menu").waitFor();
  assert.equal(await first.inputValue(), "two tickets");

  await back(page);
  assert.equal(await dialog(page).count(), 0);
  await tool(page, "Free play");
  await button(page, "Create a conflict").click();
  assert.equal(await first.inputValue(), "two tickets");
  await button(page, "Put both").click();
  assert.match(await text(page), /two tickets/);
});
