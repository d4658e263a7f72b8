// A teacher's controls under Share.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, text, tool } from "../helpers/page.mjs";
import { field, teach } from "../helpers/step-list.mjs";

const WITH_CLIPBOARD = { hash: "#free", permissions: ["clipboard-read", "clipboard-write"] };
const clipboard = (page) => page.evaluate(() => navigator.clipboard.readText());
const sharedLinks = (page) => page.evaluate(() => Object.keys(localStorage).filter((name) => name.includes("links.")).length);

journey("Present and Edit steps lead Share, and share nothing", WITH_CLIPBOARD, async ({ page }) => {
  const dialog = page.getByRole("dialog");
  await expect(page.locator(".timebar").getByRole("button", { name: /^(Present|Edit steps)$/ })).toHaveCount(0);
  await page.evaluate(() => navigator.clipboard.writeText("my notes"));
  await teach(page);
  await expect(page.locator(".timebar").getByRole("button", { name: /^(Present|Edit steps)$/ })).toHaveCount(2);

  await tool(page, "Present");
  await page.locator("[data-presenting]").waitFor();
  await button(page, "Exit").click();
  await tool(page, "Edit steps");
  await expect(page.getByText("Presentation paused.")).toHaveCount(0);
  await field(page, "Title").fill("Week 8");
  await button(page.getByRole("banner"), "Share").click();
  assert.deepEqual((await dialog.locator(".share button:not(.is-local *)").allTextContents()).slice(0, 3), ["Present", "Edit steps", "Copy"]);
  await expect(dialog.getByText("Your edits have made a new link")).toHaveCount(0);
  assert.deepEqual([await clipboard(page), await sharedLinks(page)], ["my notes", 0]);

  await button(dialog, "Copy").first().click();
  await dialog.getByText("Copied.").waitFor();
  assert.match(await clipboard(page), /#md=/);
  assert.equal(await sharedLinks(page), 1);
});

journey("Edit steps takes a chapter out of the tour, so that steps can be added", { hash: "" }, async ({ page }) => {
  await button(page, "Crash n2 and n3").click();
  await tool(page, "Edit steps");
  await button(page, "Add steps").click();
  await button(page, "Get").click();
  await button(page, "Done").click();
  assert.match(await text(page), /crash n3\n.* get basket/s);
});

journey("Tools repeats no entry of the header, and has those that it leaves out", { hash: "#free" }, async ({ page }) => {
  await button(page.getByRole("banner"), "Tools").click();
  for (const [width, height] of [[980, 700], [1000, 700], [1280, 420], [1280, 700]]) {
    await page.setViewportSize({ width, height });
    await expect(page.getByRole("button", { name: "Share", exact: true }), `${width}×${height}`).toHaveCount(1);
  }
});
