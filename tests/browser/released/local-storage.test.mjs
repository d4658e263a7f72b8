// A new tab finds the progress, grades and runs that released versions left in local storage, and an
// embed finds what they left in its tab.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { handInText } from "../helpers/hand-in.mjs";
import { hosted } from "../helpers/hosted.mjs";
import { inside } from "../helpers/hosts.mjs";
import { hostJourney } from "../helpers/journey.mjs";
import { button, text, tool } from "../helpers/page.mjs";
import { CAPTIONED, hasFile, json, samples } from "../helpers/released.mjs";
import { opened, openTab } from "../helpers/support.mjs";
import { continueAttempt, openLatest } from "../helpers/work.mjs";

// What a visitor finds besides the theme and the last run, starting on the page without a fragment.
const PROGRESS = {
  "0.2.0": async ({ page, stored }) => {
    await page.waitForURL(/#lesson=n-r-and-w&step=3/);
    assert.equal(await page.evaluate(() => localStorage.getItem("dynamo.lessons")), stored["dynamo.lessons"]);
  },
  "c7d3a3f": async ({ page, visit }) => {
    await visit("#practice=clocks:2&seed=7&step=1");
    await continueAttempt(page);
    // Only a problem that has been answered shows a verdict.
    await page.locator(".lesson-verdict").waitFor();
  },
  "43bc9ec": async ({ page, visit }) => {
    await page.waitForURL(/#lesson=gossip&step=2/);
    await visit("#lesson=the-hint-that-comes-home&step=6");
    await page.getByRole("heading", { name: /88%/ }).waitFor();
    await visit("#practice=clocks:2&seed=7&step=1");
    await continueAttempt(page);
    await page.locator(".lesson-verdict").waitFor();
    await page.locator(".lesson").getByText("[n1:3, n2:2, n3:2]").waitFor();
    await visit("#free");
  },
  "55bf979": async ({ page }) => {
    await expect(page.locator(".tour-chapters [aria-current]")).toHaveAttribute("data-link", "#chapter=conflicts");
    await tool(page, "Lessons");
    for (const index of [0, 1]) await expect(page.locator(".topic-link").filter({ hasText: `Chapter ${index + 1}` })).toContainText("done");
  },
  "83d39627": async ({ page, visit }) => {
    await page.waitForURL(/#lesson=the-hint-that-comes-home&step=5/);
    await page.getByText("You earned 1 of 1 point.").waitFor();
    // A lesson that a teacher has clicked, and whose exercise the student has solved with its tip.
    await visit(json("83d39627/browser/clicked-attempt.json").hash);
    await continueAttempt(page);
    await page.getByText("You earned 0.75 of 1 point. Your score is 75%.").waitFor();
  },
};

function withStorage(claim, stored, check) {
  hostJourney(claim, async ({ browser, origin, url }) => {
    const { page, problems } = await openTab(browser, origin);
    await page.goto(`${url}licenses.txt`);
    await page.evaluate((stored) => { Object.assign(localStorage, stored); }, stored);
    const visit = async (fragment) => {
      await page.goto("about:blank");
      await opened(page, url + fragment);
    };
    await check({ page, visit, stored });
    assert.deepEqual(problems, []);
  });
}

for (const { path, release } of samples("browser/local-storage.json")) {
  withStorage(`the theme, progress and last run of ${release} are restored`, json(path), async ({ page, visit, stored }) => {
    await visit("");
    await page.locator(`html[data-theme=${stored["dynamo.theme"]}]`).waitFor();
    await PROGRESS[release]?.({ page, visit, stored });
    if (!stored["dynamo.last-run"]) return;
    await openLatest(page);
    await hasFile(page, stored["dynamo.last-run"]);
  });
}

withStorage("a captioned run is listed after its tab went on to an example", json("045fec5/browser/changed-example.json").local, async ({ page, visit }) => {
  await visit("#free");
  await openLatest(page);
  await hasFile(page, CAPTIONED.file);
});

for (const { path, release } of samples("browser/attempt.json")) {
  // The student has done all but the last put.
  withStorage(`an unfinished exercise of ${release} continues`, json(path).local, async ({ page, visit }) => {
    await visit(json(path).hash);
    await button(page, "Put").click();
    await page.getByText("Goal reached.").waitFor();
  });
}

for (const { path, release } of samples("browser/clicked-lesson.json")) {
  // The student has solved the exercise with its tip.
  withStorage(`a lesson that was clicked in ${release} keeps its score`, json(path).local, async ({ page, visit }) => {
    await visit(json(path).hash);
    await continueAttempt(page);
    await page.getByText("You earned 0.75 of 1 point. Your score is 75%.").waitFor();
  });
}

for (const { path, release } of samples("browser/clicked-attempt.json")) {
  // The student has opened the tip, and has read through a replica that is not stale.
  withStorage(`an unfinished exercise of a lesson that was clicked in ${release} continues`, json(path).local, async ({ page, visit }) => {
    await visit(json(path).hash);
    await continueAttempt(page);
    await page.getByText("Which replica does not have B yet?").waitFor();
    assert.match(await text(page), /c1\.3 get basket via n1/);
    await page.getByLabel("Client", { exact: true }).selectOption("c1");
    await page.getByLabel("Send to", { exact: true }).selectOption("n3");
    await button(page, "Get").click();
    await page.getByText("You earned 0.75 of 1 point.").waitFor();
  });
}

const MOVES = /1\. set r=1\n {2}2\. c1\.3 get basket via n3\n/;

for (const { path, release } of samples("browser/moves.json")) {
  // The student has solved the exercise with its tip, and has answered the question.
  withStorage(`homework of ${release} is handed in with its moves`, json(path).local, async ({ page, visit }) => {
    await visit(json(path).hash);
    await continueAttempt(page);
    await page.getByRole("heading", { name: "Your score: 88%" }).waitFor();
    await button(page, "Hand in").click();
    await expect(handInText(page)).toHaveValue(MOVES);
    await expect(handInText(page)).toHaveValue(/Solved after 1 tip.*Answer: \(b\) R = 2\n/s);
  });
}

for (const { path, release } of samples("browser/two-students.json")) {
  // Both have solved the exercise. Only the first has used its tip, and has answered the question correctly.
  withStorage(`two students' attempts of ${release} keep their names, answers and moves`, json(path).local, async ({ page, visit }) => {
    for (const [attempt, work] of [
      [1, /^Name: Ada Lovelace\n.*Score: 88%.*Solved after 1 tip.*Answer: \(b\) R = 2\n/s],
      [2, /^Name: Grace Hopper\n.*Score: 50%.*Solved, with.*Answer: \(c\) R = 3\n/s],
    ]) {
      // A tab remembers whose attempt it has.
      await page.goto(new URL("licenses.txt", page.url()).href);
      await page.evaluate(() => sessionStorage.clear());
      await visit(json(path).hash.replace("&step=1", "&step=8"));
      await button(page, `Continue: Attempt ${attempt}`).click();
      await button(page, "Hand in").click();
      await expect(handInText(page)).toHaveValue(work);
      await expect(handInText(page)).toHaveValue(MOVES);
    }
  });
}

for (const { path, release } of samples("browser/embedded-lesson.json")) {
  // The student has solved the exercise, has answered the question wrongly, and has typed their name.
  hostJourney(`an embedded lesson of ${release} keeps its page, answers, moves and name`, async (visit) => {
    const { hash, frame: stored } = json(path);
    const html = `<iframe src="${visit.url}?embed${hash}" width="900" height="700"></iframe>`;
    await hosted(visit, { html }, async (page) => {
      await page.addInitScript(({ local, session }) => {
        if (window === top) return;
        sessionStorage.clear();
        localStorage.clear();
        Object.assign(sessionStorage, session);
        Object.assign(localStorage, local);
      }, stored);
      await page.reload();
      const frame = await inside(page.locator("iframe"));
      await frame.getByRole("heading", { name: "Your score: 50%" }).waitFor();
      await button(frame, "Hand in").click();
      await expect(handInText(frame)).toHaveValue(MOVES);
      await expect(handInText(frame)).toHaveValue(/^Name: Grace Hopper\n.*Answer: \(c\) R = 3\n/s);
    });
  });
}
