// The tour, the lessons and the drills as one course.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, clean, END, go, rested, seek, settled, text, tool, useSecondFallback } from "../helpers/page.mjs";
import { opened } from "../helpers/support.mjs";

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
const WHOLE = { ratio: 0.99 };

async function finishFirstChapter(page) {
  for (const name of ["Crash n2 and n3", "It succeeds", "Put with a strict quorum", "Restart n2 and n3"]) {
    await button(page, name).click();
    await rested(page);
  }
}

journey("the contents remember chapters and scores, and lead to drills", { hash: "", viewport: { width: 1366, height: 641 } }, async ({ page, url }) => {
  await rested(page);
  assert.equal(await page.evaluate(() => localStorage.getItem("dynamo.chapters")), null);
  await finishFirstChapter(page);
  await opened(page, url);
  await expect(page.locator(".tour-chapters [aria-current]")).toContainText("N, R and W");
  await expect(page.getByText("Nobody is in charge")).toBeInViewport(WHOLE);
  await tool(page, "Lessons");
  await expect(page.locator(".topic-link:not(.article-link)").first()).toContainText("done");
  await expect(page.getByRole("link", { name: "The paper (PDF)" })).toHaveAttribute("href", /\.pdf$/);
  await expect(page.getByRole("link", { name: /^8\. / })).toBeInViewport(WHOLE);
  await button(page, "Continue: Chapter 2, N, R and W").click();
  await rested(page);
  await page.locator(".next").click();
  await rested(page);
  const halfWay = await text(page);

  await go(page, "lesson=the-hint-that-comes-home&step=5");
  await page.reload();
  await useSecondFallback(page);
  await page.getByText("Your score is 100% so far, with 1 graded task left.").waitFor();
  await button(page, "Next").click();
  await tool(page, "Lessons");
  await expect(page.getByRole("link", { name: /^2\. / })).toContainText("score 100% so far");
  await button(page, "Continue: Hinted handoff").waitFor();
  await clean(page, "the contents", { part: ".gallery-head, .topic-link" });
  await page.getByRole("link", { name: /Chapter 2.* continue at “/ }).click();
  assert.equal(await text(page), halfWay);
  await tool(page, "Lessons");
  await page.getByRole("link", { name: "Practice Keys that move" }).click();
  await expect(page.locator(".problem-ring")).toBeInViewport(WHOLE);
  await go(page, "lesson=strong-and-weak-machines&step=6");
  await button(page, "Practise this").click();
  await page.getByRole("heading", { name: "Preference list" }).waitFor();
  await expect(page.locator(".problem-ring")).toBeInViewport(WHOLE);
});

journey("no answer comes before its run or its prediction, and an embed stores only its lessons", { hash: "?embed#chapter=handoff" }, async ({ page }) => {
  await finishFirstChapter(page);
  await go(page, "lesson=n-r-and-w&step=5");
  await button(page, "Get").click();
  await button(page, "Start over").waitFor();
  await go(page, "lesson=what-a-vector-clock-knows&step=4");
  await expect(page.getByLabel("Clock P")).toHaveValue("[n1:2, n3:1]");
  await expect(page.locator(".clock-comparison")).toHaveCount(0);
  await button(page, "It is an ancestor").click();
  await expect(page.locator(".clock-comparison")).toContainText("P and Q are concurrent");

  await go(page, "lesson=the-hint-that-comes-home&step=3");
  await button(page, "c1 repeats its put").evaluate((option) => {
    globalThis.heldFrames = [];
    option.click();
  });
  await button(page, "Pause").waitFor();
  await expect(page.locator(".lesson-answer b")).toHaveCount(0);
  await seek(page, END);
  await expect(page.locator(".lesson-answer b")).toHaveText(["Incorrect", "Correct"]);
  assert.deepEqual(await page.evaluate(() => Object.keys(localStorage).filter((key) => !key.startsWith("dynamo.homework."))), []);
  assert.deepEqual(await page.evaluate(() => Object.keys(sessionStorage).filter((key) => !key.startsWith("dynamo.embedded."))), []);
});

journey("a phone shows a task with its controls, both counts of a chart, and the review alone", { hash: "#free", ...PHONE }, async ({ page }) => {
  for (const step of ["a-node-joins&step=6", "one-coordinator-two-clients&step=5", "when-the-last-write-wins&step=5", "a-busy-friday&step=4"]) {
    await go(page, `lesson=${step}`);
    await rested(page);
    for (const part of [".lesson-body > h2", ".exercise", ".stage-field"]) await expect(page.locator(part), step).toBeInViewport(WHOLE);
  }
  const cost = (name) => button(page, name).evaluate((it) => getComputedStyle(it, "::after").content);
  assert.match(await cost("Give me a tip"), /−0\.25 points/);
  // Two taps in a row would be a double tap, which buys one tip.
  for (let tip = 0; tip < 2; tip += 1) await button(page, "Give me a tip").click();
  assert.match(await cost("Show me"), /−0\.5 points/);
  await go(page, "lesson=the-hint-that-comes-home&step=3");
  await button(page, "c1 repeats its put").tap();
  for (const verdict of [".is-wrong", ".is-right"]) await expect(page.locator(`.lesson-answers > li:has(${verdict})`)).toBeInViewport(WHOLE);
  await go(page, "lesson=one-difference-among-many-keys&step=5");
  await expect(page.locator(".figure").getByText("B: milk, bread").first()).toBeInViewport(WHOLE);
  await go(page, "lesson=one-difference-among-many-keys&step=6");
  await expect(page.locator(".stage-field")).toContainText(/key\s*basket/);
  await go(page, "lesson=one-request-in-a-thousand&step=4");
  await expect(page.locator(".histogram")).toBeInViewport(WHOLE);
  await go(page, "lesson=r-plus-w-and-still-stale&step=6");
  await expect(page.locator(".health").getByText(/^[1-9]\d+ (stale|failed)$/)).toHaveText([/stale/, /failed/]);
  await button(page, "Next").click();
  await page.getByText(" · 7 of 7").waitFor();
  await expect(page.locator(".stage, .timebar")).toHaveCount(0);
  await expect(button(page, "Submit")).toBeInViewport(WHOLE);
});

journey("an attempt survives a reload with its merge and its fields, and Next skips no conclusion", { hash: "#lesson=the-item-that-comes-back&step=5", ...PHONE }, async ({ page }) => {
  const value = page.getByLabel("Value", { exact: true });
  await button(page, "Get").tap();
  await page.reload();
  await expect(page.locator(".has-siblings").getByText("milk, eggs, jam")).toBeInViewport(WHOLE);
  await value.fill("eggs");
  await button(page, "Merge siblings").tap();
  await expect(page.locator(".merge").getByText(/have both changed “milk, eggs, bread”/)).toBeInViewport(WHOLE);
  await expect(page.locator(".merge-brief blockquote")).toHaveCount(0);
  await button(page, "Edit as text").tap();
  await page.locator("#merge-text").fill("eggs, jam");
  await page.reload();
  await expect(page.locator("#merge-text")).toHaveValue("eggs, jam");
  await expect(value).toHaveValue("eggs");
  await button(page, "Put merged value").tap();
  await page.getByText(/^You earned 1 of 1/).waitFor();

  await page.setViewportSize({ width: 640, height: 300 });
  await go(page, "lesson=the-item-that-comes-back&step=3");
  await button(page, "Bread, but no eggs").tap();
  const conclusion = page.getByText(/The eggs have reappeared/);
  await conclusion.waitFor();
  await expect(conclusion).not.toBeInViewport(WHOLE);
  await button(page, "More below").tap();
  await expect(conclusion).toBeInViewport(WHOLE);
  await expect(button(page, "More below")).toHaveCount(0);
  await button(page, "Next").tap();
  await page.getByRole("heading", { name: "Semantic reconciliation" }).waitFor();
});

journey("Next, Play and Space leave a text that is cut off, and PageDown scrolls first", { hash: "#lesson=what-a-vector-clock-knows&step=3", viewport: { width: 640, height: 300 } }, async ({ page }) => {
  const end = page.locator(".lesson-body > .text-blocks > *").last();
  const place = page.locator(".lesson-place");
  for (const press of [() => page.keyboard.press("Space"), () => button(page, "Next").click(), () => button(page, "Play").click()]) {
    await expect(button(page, "More below")).toBeVisible();
    await press();
    await expect(place).toContainText("· 4 of");
    await go(page, "lesson=what-a-vector-clock-knows&step=3");
  }
  await expect(end).not.toBeInViewport(WHOLE);
  await page.keyboard.press("PageDown");
  await expect(end).toBeInViewport(WHOLE);
  await expect(place).toContainText("· 3 of");
});

journey("More goes again if the text has become shorter in the frame in which it came", { hash: "#lesson=a-node-leaves&step=3", ...PHONE }, async ({ page }) => {
  await page.locator(".lesson-answer").first().tap();
  await button(page, "Next").waitFor();
  await rested(page);
  await expect(page.locator(".more-below")).toHaveCount(0);
  await page.locator(".lesson-end").evaluate((end) => new Promise((resolve) => {
    const room = end.closest(".pane-body").getBoundingClientRect().bottom - end.getBoundingClientRect().bottom;
    end.style.translate = `0 ${room + 15}px`;
    new MutationObserver(() => {
      if (!document.querySelector(".more-below")) return;
      end.style.translate = `0 ${room - 10}px`;
      resolve();
    }).observe(document.body, { childList: true, subtree: true });
  }));
  await expect(page.locator(".more-below")).toHaveCount(0);
});

journey("on a phone a definition opens in view", { hash: "#chapter=handoff", ...PHONE }, async ({ page }) => {
  await button(page, "replicas").tap();
  await expect(page.getByRole("note")).toBeInViewport(WHOLE);
});

journey("a definition follows its paragraph, and names its term", { hash: "#chapter=handoff", ...PHONE }, async ({ page }) => {
  await go(page, "lesson=a-node-leaves&step=4");
  const paragraph = page.locator(".lesson-body p", { has: button(page, "hinted handoff") });
  const sentences = await paragraph.textContent();
  await button(page, "hinted handoff").tap();
  const note = page.getByRole("note");
  await expect(note).toContainText(/^Hinted handoff: /);
  await expect(note).toBeInViewport(WHOLE);
  assert.equal(await paragraph.textContent(), sentences + await note.textContent());
  await button(page, "hinted handoff").tap();
  await expect(paragraph).toHaveText(sentences);
});

journey("the tour's merge has the text that it covers, and only then", { hash: "#chapter=conflicts", ...PHONE }, async ({ page }) => {
  for (await rested(page); await page.locator(".merge").count() === 0;) {
    await page.locator(".next").tap();
    await settled(page);
    await button(page, "Pause").waitFor({ state: "detached" });
  }
  const brief = page.locator(".merge-brief");
  await expect(brief).toHaveText(await page.locator(".tour-text").textContent());
  await expect(brief).toBeInViewport(WHOLE);
  await page.setViewportSize({ width: 1280, height: 585 });
  await expect(brief).toHaveCount(0);
});
