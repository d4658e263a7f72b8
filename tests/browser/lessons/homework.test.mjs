// A lesson made by clicking has a page for each thing that its author wrote, and gives nothing away.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, clean, go, readAndGoOn, rested, tool } from "../helpers/page.mjs";
import { opened } from "../helpers/support.mjs";
import { FREE, rendered } from "../helpers/views.mjs";

const HOMEWORK = readFileSync(new URL("../../../crates/dynamo-session/tests/steps/homework.md", import.meta.url), "utf8");
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
const place = (page) => page.locator(".lesson-place");
const captions = (page) => page.locator(".lesson-captions span").filter({ visible: true });

async function edit(page) {
  await tool(page, "Edit lesson");
  await page.getByLabel("Lesson in Markdown").fill(HOMEWORK.replace("\n\n", "\n\nAnswer by Friday.\n\n"));
}

journey("a homework with two questions and an exercise has three pages", FREE, async ({ page }) => {
  await edit(page);
  await expect(page.getByRole("region", { name: "Preview" })).toContainText(/Line \d+: A student who presses “Get” and changes nothing/);
  await button(page, "Apply").click();
  await expect(place(page)).toHaveText(/1 of 3$/);
  await expect(page.locator(".lesson").getByText("Answer by Friday.")).toBeVisible();
  // A caption tells the result, so it waits for the run.
  await expect(captions(page)).toHaveCount(0);
  await clean(page, "the introduction");
  await button(page, "See what happens").click();
  await page.getByRole("heading", { name: /Does the put still succeed/ }).waitFor();
  await expect(place(page)).toHaveText(/1 of 3$/);
  await expect(captions(page)).toHaveText([/^Put succeeded/, /R = 1/, /held/]);
  await clean(page, "the question");
  await button(page, "Yes").click();
  await readAndGoOn(page);
  await expect(place(page)).toHaveText(/2 of 3$/);
  await page.getByLabel("Send to", { exact: true }).selectOption("n3");
  await button(page, "Get").click();
  await readAndGoOn(page);
  await expect(captions(page)).toHaveCount(4);
  await expect(captions(page).nth(1)).toHaveText("The write to n3 was held, so n4 is its fallback.");
  await expect(place(page)).toHaveText(/2 of 3$/);
  await readAndGoOn(page);
  await expect(place(page)).toHaveText(/3 of 3$/);
  await button(page, "Back").click();
  await page.getByText("You have already solved this exercise.").waitFor();

  const lesson = page.url().split("#")[1].replace(/&step=\d+/, "");
  for (const [step, expected, played] of [[2, /1 of 3$/, 1], [8, /2 of 3$/, 2], [4, /1 of 3$/, 3]]) {
    await go(page, `${lesson}&step=${step}`);
    await expect(captions(page)).toHaveCount(played);
    await expect(place(page)).toHaveText(expected);
  }
});

// Whether two boxes have a point in common.
const overlap = (a, b) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

journey("on a phone, nothing that costs points appears under the finger", { hash: "#lesson=three-ways-to-cut-a-ring", ...PHONE }, async ({ page }) => {
  const paid = page.locator("[data-cost]");
  const points = page.locator(".lesson-points");
  const lesson = readFileSync(new URL("../../../crates/dynamo-lessons/lessons/three-ways-to-cut-a-ring.md", import.meta.url), "utf8");
  const exercise = lesson.split(/^## /m).findIndex((section) => /^goal /m.test(section));
  await go(page, `lesson=three-ways-to-cut-a-ring&step=${exercise - 1}`);
  await page.evaluate(() => dynamo.seek(600_000_000));
  const next = await button(page, "Next").boundingBox();
  await readAndGoOn(page);
  await expect(points).toContainText("Worth 1 of 1");
  for (const x of [0.05, 0.5, 0.95]) {
    const hit = await page.evaluate((at) => document.elementFromPoint(...at).closest("[data-cost]"), [next.x + x * next.width, next.y + next.height / 2]);
    assert.equal(hit, null);
  }
  await button(page, "Need help?").tap();
  await expect(paid).toBeInViewport({ ratio: 0.99 });
  await expect(paid).toHaveCSS("outline-style", "solid");
  await expect(points).toContainText("Worth 1 of 1");

  let tip;
  while (await button(page, "Give me a tip").count() > 0) {
    tip = await paid.boundingBox();
    await paid.tap();
    await rested(await rendered(page));
  }
  assert.ok(!overlap({ ...tip, y: 0, height: 664 }, await button(page, "Show me").boundingBox()));
});

journey("a term in the option of a prediction does not look like a button of its own", FREE, async ({ page }) => {
  await tool(page, "Edit lesson");
  await page.getByLabel("Lesson in Markdown").fill(HOMEWORK.replace("- [x] Yes\n- [ ] No", "- [x] Yes, without a **fallback**\n- [ ] *Only with a **fallback***"));
  await button(page, "Apply").click();
  await button(page, "See what happens").click();
  await expect(page.locator(".lesson-answer strong")).toHaveText(["fallback", "fallback"]);
  await expect(page.locator(".lesson-answer button")).toHaveCount(0);
});

journey("the ticks of a graded question survive a reload", { hash: "#lesson=a-node-joins&step=7" }, async ({ page }) => {
  const option = page.getByRole("checkbox").first();
  await option.check();
  await page.reload();
  await expect(option).toBeChecked();
});

journey("homework from a link asks a new tab whose it is, and a reload asks nothing", FREE, async ({ page }) => {
  await edit(page);
  await button(page, "Apply").click();
  await expect(place(page)).toHaveText(/1 of 3$/);
  await expect(page).toHaveURL(/#md=/);
  const link = page.url();
  const newTab = async (step) => {
    const tab = await page.context().newPage();
    await opened(tab, link.replace("step=1", `step=${step}`));
    return tab;
  };
  const ada = await newTab(4);
  await button(ada, "Yes").click();
  await ada.reload();
  await expect(ada.locator(".lesson-answer.is-chosen")).toContainText(/Yes\s*(Right|Correct)/);
  await readAndGoOn(ada);
  await ada.getByLabel("Send to", { exact: true }).selectOption("n3");
  await button(ada, "Get").click();
  await ada.getByText("Goal reached.").waitFor();

  const next = await newTab(1);
  await next.getByRole("heading", { name: "Continue earlier work?" }).waitFor();
  await clean(next, "the question about earlier work");
  await next.keyboard.press("Tab");
  await next.keyboard.press("Enter");
  await next.getByText("You have already solved this exercise.").waitFor();
  await next.reload();
  await next.getByText("You have already solved this exercise.").waitFor();
});

journey("a part of a practice problem is continued from Practice, also in a new tab", { hash: "#page=practice" }, async ({ page, url }) => {
  await button(page, "Start").click();
  const problem = await page.locator(".problem-statement").innerText();
  await page.locator(".problem input").first().check();
  const tab = await page.context().newPage();
  await opened(tab, url);
  await tab.getByRole("button", { name: /^Continue: problem 1 of/ }).click();
  await expect(tab.locator(".problem input").first()).toBeChecked();
  assert.equal(await tab.locator(".problem-statement").innerText(), problem);
});
