// Back closes the top layer, and a reload or a link keeps what is on screen.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { answer, ask, button, card, conflict, fits, go, menu, notice, rested, settled, text, tool } from "../helpers/page.mjs";
import { begun, opened } from "../helpers/support.mjs";

const FREE = { hash: "#free", reducedMotion: "reduce" };
const TABLET = { ...FREE, viewport: { width: 1180, height: 820 }, hasTouch: true };
const PHONE = { ...FREE, viewport: { width: 360, height: 664 }, hasTouch: true, isMobile: true };

const replay = (page) => page.getByRole("region", { name: "Replay" });
const findings = (page) => replay(page).locator("h2, .replay-name, .replay-foot");
const hash = (page) => new URL(page.url()).hash;
const dialog = (page) => page.locator("dialog");

async function back(page) {
  await settled(page);
  await page.goBack();
  await settled(page);
}

async function reload(page) {
  await page.reload();
  await begun(page);
}

// A replay of a put with W = 3, over the second step of its explanation.
async function openReplay(page) {
  await ask(page, "Put");
  await rested(page);
  await answer(page).getByRole("button", { name: "Why?" }).click();
  for (const key of ["ArrowRight", "ArrowRight"]) await page.keyboard.press(key);
  const step = await card(page).locator("[aria-current=step]").innerText();
  await button(card(page), /^(What if|Another setting)/).click();
  await button(page, /W had been 3/).click();
  await button(page, "Previous").waitFor();
  return { step, comparison: await findings(page).allInnerTexts() };
}

journey("Back closes a dialog, a replay and its explanation in turn, also after a reload, and Forward opens them", FREE, async ({ page }) => {
  const { step, comparison } = await openReplay(page);
  await tool(page, "Share");
  await back(page);
  await expect(dialog(page)).toHaveCount(0);
  await page.goForward();
  await expect(dialog(page)).toHaveCount(1);

  // A dialog is not restored, so its entry goes.
  await reload(page);
  await expect(findings(page)).toHaveText(comparison, { useInnerText: true });
  await back(page);
  await expect(replay(page)).toHaveCount(0);
  assert.equal(await card(page).locator("[aria-current=step]").innerText(), step);
  await back(page);
  await expect(card(page)).toHaveCount(0);
  assert.match(await text(page), /put basket/);
  await page.goForward();
  await expect(card(page).locator("[aria-current=step]")).toHaveText(step, { useInnerText: true });
  await page.goForward();
  await expect(findings(page)).toHaveText(comparison, { useInnerText: true });

  await button(page, "Back to your run").click();
  await page.keyboard.press("Escape");
  await settled(page);
  await page.goBack();
  assert.equal(page.url(), "about:blank");
});

journey("a phone shares its replay, whose link survives a chat", PHONE, async ({ page, context }) => {
  const { comparison } = await openReplay(page);
  await fits(page);
  await button(page.getByRole("banner"), "Share").click();
  const link = await page.locator("#share-link").inputValue();
  const reader = await context.newPage();
  await opened(reader, `${link.replace(/(&by=[^&]*)\w/, "$1").replaceAll("&", "&amp;")}).`);
  await expect(findings(reader)).toHaveText(comparison, { useInnerText: true });
  await expect(notice(reader)).toContainText("“by”");
  await go(reader, "page=lessons");
  await back(reader);
  await expect(findings(reader)).toHaveText(comparison, { useInnerText: true });
});

journey("Lessons takes the entry of Menu, and a reload keeps the mode that was chosen last", PHONE, async ({ page }) => {
  await go(page, "free&mode=gossip");
  await page.getByRole("banner").getByRole("combobox").selectOption({ label: "All keys" });
  await menu(page).click();
  await tool(page, "Lessons");
  await back(page);
  assert.equal(hash(page), "#free&mode=gossip");
  await expect(page.locator(".tool-list")).toHaveCount(0);
  await reload(page);
  await expect(page.getByRole("banner").getByRole("combobox").locator(":checked")).toHaveText("All keys");
});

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
  assert.equal(hash(page), "#free");
  await button(page, "Create a conflict").click();
  assert.equal(await first.inputValue(), "two tickets");
  await button(page, "Put both").click();
  assert.match(await text(page), /two tickets/);
});

journey("Share keeps a typed title after Back, and says what its link leaves out", { ...FREE, hash: "#lesson=gossip" }, async ({ page }) => {
  const title = dialog(page).getByLabel("Title", { exact: true });
  await tool(page, "Share");
  await title.fill("Week 4");
  await back(page);
  await tool(page, "Share");
  await expect(title).toHaveValue("Week 4");

  await go(page, "free");
  await conflict(page);
  await button(page, "Merge siblings").click();
  await tool(page, "Share");
  await expect(dialog(page)).toContainText("This link opens without the merge.");
});

journey("a link that is pasted into the tab does not open inside the tool of the run before", FREE, async ({ page, url }) => {
  await ask(page, "Put");
  await tool(page, "Edit steps");
  await expect(page.locator(".steps")).toBeVisible();
  await page.goto(url.replace("#free", "#open=the-write-that-survives&t=end"));
  await expect(button(page, "Put")).toBeVisible();
  await expect(page.locator(".steps")).toBeHidden();
});

const LESSON = "#lesson=a-write-while-a-node-is-dead&step=2";

journey("Back leads from Leave for free play to the lesson, and Forward to what was done there", { ...FREE, hash: LESSON }, async ({ page }) => {
  await button(page, "Leave for free play").click();
  await ask(page, "Put", { value: "tea" });
  await back(page);
  await expect(page.getByRole("heading", { name: "A node crashes" })).toBeVisible();
  await page.goForward();
  await expect(button(page, "Back to the lesson, step 2")).toBeVisible();
  assert.match(await text(page), /tea/);
});

journey("Back and Forward between two pages of a tab return to what each had open", FREE, async ({ page, url }) => {
  await ask(page, "Put");
  await tool(page, "Edit steps");
  await page.getByLabel("Title", { exact: true }).fill("Week 3");
  await settled(page);
  const own = await text(page);

  // Another path loads another page, as the link to a release's directory does. Both end at #free.
  await opened(page, url.replace("#free", `index.html${LESSON}`));
  await button(page, "Leave for free play").click();
  await ask(page, "Put", { value: "tea" });
  await settled(page);
  await page.evaluate(() => history.go(-2));
  await page.waitForURL(url);
  await begun(page);
  await expect(page.locator(".editing")).toContainText("Week 3");
  await expect(page.locator(".steps")).toBeVisible();
  assert.equal(await text(page), own);

  await page.evaluate(() => history.go(2));
  await page.waitForURL(/index\.html#free/);
  await begun(page);
  assert.match(await text(page), /tea/);
});

journey("a tab that was only hidden leaves no backup, which its duplicate would take for the newer state", FREE, async ({ page }) => {
  const backups = () => page.evaluate(() => Object.keys(sessionStorage).filter((name) => name.includes("left.")));
  await ask(page, "Put");
  await page.evaluate(() => {
    Object.defineProperty(document, "hidden", { value: true, configurable: true });
    document.dispatchEvent(new Event("visibilitychange", { bubbles: true }));
  });
  assert.deepEqual(await backups(), []);
  await page.reload();
  await begun(page);
  assert.deepEqual(await backups(), []);
});
