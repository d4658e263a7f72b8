// What axe can find, in every tool, in both themes, on both sizes of screen; and no page is wider
// than its screen.
import assert from "node:assert/strict";
import { FAST } from "../helpers/frame-clock.mjs";
import { journey } from "../helpers/journey.mjs";
import { answer, ask, back, clean, cleanInBothThemes, conflict, fits, menu, notice, onRing, tool, trafficMode } from "../helpers/page.mjs";
import { mode } from "../helpers/views.mjs";

const TOOLS = ["Faults and partitions", "Settings", "Log",
  "Checks", "Step and run until", "Find a counterexample",
  "Your work", "Lessons", "Practice", "Glossary"];
const DIALOGS = ["Share", "Script", "Help and shortcuts"];
const PHONE = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true };

// `look` gets the name of what is open, and the part of the page that is new.
async function everywhere(page, look) {
  await look("the first screen");
  await conflict(page);
  await ask(page, "Get", { client: "c3", key: "basket" });
  await answer(page).getByText(/^Get returned 2 siblings/).waitFor();
  await look("an answer", ".desk");
  await page.getByRole("tab", { name: "Messages" }).click();
  await look("the message diagram", ".views");
  await trafficMode(page);
  await look("traffic", ".desk");
  await mode(page, "One key");
  for (const name of TOOLS) {
    await tool(page, name);
    await look(name, ".tool");
  }
  await tool(page, "Lessons");
  await page.getByRole("searchbox").fill("seed");
  await look("the search", ".tool");
  await menu(page).click();
  await look("Tools", ".tool");
  await page.getByRole("region", { name: "Tools" }).getByRole("button", { name: "Close" }).click();
  await onRing(page, "n1").click();
  await look("a node", ".card-room");
  await back(page).click();
  await answer(page).getByRole("button", { name: /^Why\?/ }).click();
  await look("an explanation", ".card-room");
  await back(page).click();
  await ask(page, "Put", { key: "" });
  await page.getByRole("alert").waitFor();
  await look("an error", ".desk");
  for (const name of DIALOGS) {
    await tool(page, name);
    await look(name, "dialog");
    await page.keyboard.press("Escape");
    await page.getByRole("dialog").waitFor({ state: "detached" });
  }
  await page.evaluate(() => {
    dynamo.seek(5_100_000);
    dynamo.act("crash n5");
    dynamo.seek(6_000_000);
  });
  await tool(page, "Branches");
  await look("Branches", ".tool");
}

journey("axe finds nothing anywhere, in both themes", ({ page }) =>
  everywhere(page, (where, part) => cleanInBothThemes(page, where, { part })));

journey("on a phone nothing hangs over the side", { ...PHONE, frame: FAST }, ({ page }) => everywhere(page, (where) => fits(page, where)));

journey("axe finds nothing on a phone, until a button has no name or a text is too pale", PHONE, async ({ page }) => {
  await clean(page);
  await page.locator(".desk").evaluate((it) => it.prepend(document.createElement("button")));
  await assert.rejects(clean(page, "the desk", { part: ".desk" }), /button-name/);
  await menu(page).evaluate((it) => { it.style.color = "#eee"; });
  await assert.rejects(clean(page, "the page", { rules: ["color-contrast"] }), /color-contrast/);
});

journey("axe finds nothing in a lesson and in a notice", { hash: "#lesson=a-write-while-a-node-is-dead" }, async ({ page }) => {
  await clean(page, "a lesson");
  await page.keyboard.press("Control+z");
  await notice(page).waitFor();
  await clean(page, "a notice");
});

journey("on a phone every button and field is at least 44 px high", { ...PHONE, hash: "#lesson=a-write-while-a-node-is-dead" }, async ({ page }) => {
  // What stands within a sentence is as high as its line.
  const low = () => page.locator("button:not(.link, .term-name), .lesson-free, select, input, summary").filter({ visible: true })
    .evaluateAll((controls) => controls
      .filter((it) => (it.closest("label") ?? it).getBoundingClientRect().height < 43.5)
      .map((it) => it.outerHTML.slice(0, 100)));
  assert.deepEqual(await low(), [], "a lesson");
  await page.getByRole("button", { name: "Skip to free play" }).tap();
  assert.deepEqual(await low(), [], "free play");
  await tool(page, "Faults and partitions");
  assert.deepEqual(await low(), [], "faults");
});

journey("no sideways scrolling at 4K", { viewport: { width: 3840, height: 2160 } }, ({ page }) => fits(page));
