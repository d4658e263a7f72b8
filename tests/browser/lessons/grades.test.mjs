// What is graded and reported, and that navigation, reloads and slow or failed reads never lower a grade.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { hostJourney, journey } from "../helpers/journey.mjs";
import { button, clean, END, readAndGoOn, seek, step, tool, useSecondFallback } from "../helpers/page.mjs";
import { hosted } from "../helpers/hosted.mjs";
import { markdown } from "../helpers/lessons.mjs";
import { platform, recorded, withoutTasks } from "../helpers/scorm.mjs";
import { BASE, begun, DIST } from "../helpers/support.mjs";

const LESSON = "the-hint-that-comes-home";
const ZIP = readFileSync(join(DIST, "scorm", `${LESSON}.zip`));
const FINISHED = { step: 6, is_done: true, right: [3, 5], wrong: [] };
const STORED = { core: { lesson_status: "completed", score: { raw: "100" } }, suspend_data: JSON.stringify(FINISHED) };

// Goes through steps with wrong answers.
async function fail(frame, steps) {
  for (let count = 0; count < steps; count += 1) await step(frame);
}

async function isStillPerfect(page) {
  const { core } = await recorded(page);
  assert.deepEqual([core.score.raw, core.lesson_status], ["100", "completed"]);
  assert.deepEqual(await page.evaluate(() => window.scores.filter((it) => it !== "100")), []);
}

hostJourney("SCORM: reopening and the next lesson keep the score, and leaving records exit and time", async (visit) => {
  await hosted(visit, platform(ZIP, STORED), async (page, frame) => {
    await frame.getByRole("button", { name: /^Next: / }).click();
    await fail(frame, 3);
    await page.evaluate(() => { document.querySelector("iframe").src = "about:blank"; });
    await page.waitForFunction(() => window.API.isTerminated());
    await isStillPerfect(page);
    const { core, suspend_data: state } = await recorded(page);
    assert.deepEqual([core.exit, withoutTasks(state)], ["suspend", { ...FINISHED, best: 1 }]);
    assert.ok(core.session_time > "00:00:00", core.session_time);
  });
});

hostJourney("SCORM: damaged or unreadable progress does not lower the score", async (visit) => {
  const failing = 'API.LMSGetValue = () => ""; API.LMSGetLastError = () => "101";';
  for (const host of [platform(ZIP, { ...STORED, suspend_data: "{broken" }), platform(ZIP, STORED, failing)]) {
    await hosted(visit, host, async (page, frame) => {
      await fail(frame, 5);
      await frame.getByRole("heading", { name: "Review questions" }).waitFor();
      await isStillPerfect(page);
    });
  }
});

hostJourney("SCORM: leaving before the lesson has loaded records it as incomplete, and keeps a completion", async (visit) => {
  for (const [stored, status] of [[{}, "incomplete"], [STORED, "completed"]]) {
    const { html, files } = platform(ZIP, stored, 'API.on("LMSSetValue.cmi.core.lesson_status", (_, value) => { window.sent = value; });');
    // The page never starts, as on a slow connection. The host's own frame lets `hosted` return.
    const other = `<iframe src="${visit.origin}${BASE}?embed"></iframe>`;
    const [scripts, frame] = html.split(/(?=<iframe)/);
    await hosted(visit, { html: scripts + other + frame, files: { ...files, "playground.html": "Loading" } }, async (page) => {
      await page.waitForFunction(() => window.API.isInitialized());
      await page.evaluate(() => { document.querySelectorAll("iframe")[1].src = "about:blank"; });
      await page.waitForFunction(() => window.API.isTerminated());
      assert.equal((await recorded(page)).core.lesson_status, status);
      assert.equal(await page.evaluate(() => window.sent), stored === STORED ? undefined : status);
    });
  }
});

hostJourney("SCORM: a package in an iframe of a popup finds the API", async (visit) => {
  const { html, files } = platform(ZIP);
  const [scripts, frame] = html.split(/(?=<iframe)/);
  const other = `<iframe src="${visit.origin}${BASE}?embed"></iframe>`;
  await hosted(visit, { html: scripts + other, files: { ...files, "popup.html": frame } }, async (page) => {
    await page.evaluate(() => { open("popup.html"); });
    await page.waitForFunction(() => window.API.cmi.core.lesson_status === "incomplete", null, { polling: 50 });
  });
});

/** @param {import("playwright-core").Page | import("playwright-core").Frame} page */
async function isUngraded(page) {
  await page.getByText("Not graded.").waitFor();
  assert.doesNotMatch(await page.locator(".lesson").innerText(), /\bpoints?\b|score/);
}

hostJourney("SCORM: a copy in the playground and the next lesson say that they are not graded", async (visit) => {
  await hosted(visit, platform(ZIP, STORED), async (page, frame) => {
    await frame.getByRole("heading", { name: "Your score: 100%" }).waitFor();
    const [copy] = await Promise.all([page.context().waitForEvent("page"), frame.getByRole("link", { name: "Open in the playground" }).click()]);
    await begun(copy);
    await isUngraded(copy);
    await copy.reload();
    await isUngraded(copy);
    await frame.getByRole("button", { name: /^Next: / }).click();
    await isUngraded(frame);
  });
});

hostJourney("SCORM: a student who returns to a solved exercise can go on", async (visit) => {
  await hosted(visit, platform(ZIP, { suspend_data: JSON.stringify({ step: 5, right: [5], best: 0.5 }) }), async (_, frame) => {
    await frame.getByText("You have already solved this exercise.").waitFor();
    await readAndGoOn(frame);
    await frame.getByRole("heading", { name: "Your score: 100% so far" }).waitFor();
  });
});

hostJourney("SCORM: after an edit has moved a solved exercise, the ending leads to it", async (visit) => {
  const state = { step: 6, is_done: true, right: [4, 101], responses: { 101: "b,d" }, best: 0.5 };
  await hosted(visit, platform(ZIP, { suspend_data: JSON.stringify(state) }), async (page, frame) => {
    await frame.getByText("so it has 50% for now").waitFor();
    await button(frame, "Go to the open task").click();
    await useSecondFallback(frame);
    await page.waitForFunction(() => window.API.cmi.core.lesson_status === "completed");
    assert.equal((await recorded(page)).core.score.raw, "100");
  });
});

hostJourney("SCORM: a package without a platform, or without credit, says that it is not graded", async (visit) => {
  const stored = { core: { credit: "no-credit" }, suspend_data: JSON.stringify({ step: 5 }) };
  for (const host of [platform(ZIP, {}, "API = undefined;"), platform(ZIP, stored)]) {
    await hosted(visit, host, (_, frame) => isUngraded(frame));
  }
});

hostJourney("SCORM: a tab that earns nothing writes no score or status, and a failed commit is shown and repeated", async (visit) => {
  const setup = `var names = [], isOffline = false, commit = API.LMSCommit.bind(API);
    API.on("LMSSetValue", (name) => names.push(name));
    API.LMSCommit = () => (isOffline ? "false" : commit(""));`;
  await hosted(visit, platform(ZIP, { core: { lesson_status: "incomplete" } }, setup), async (page, frame) => {
    const warning = page.frameLocator("iframe").getByRole("alert");
    await page.evaluate(() => { window.isOffline = true; });
    await fail(frame, 1);
    await warning.waitFor();
    await page.evaluate(() => { window.isOffline = false; });
    await warning.waitFor({ state: "detached" });
    const names = await page.evaluate(() => window.names);
    assert.ok(names.includes("cmi.suspend_data") && !names.some((it) => /score|status/.test(it)), String(names));
  });
});

journey("in a frame of 1000 × 500, the rule and the buttons are in view together", { hash: "?embed#practice=all&seed=7", viewport: { width: 1000, height: 500 } }, async ({ page, url }) => {
  /** @param {import("playwright-core").Locator[]} things */
  const inView = async (...things) => {
    for (const thing of things) {
      assert.ok(await thing.evaluate((it) => {
        const { x, top, bottom, width } = it.getBoundingClientRect();
        return [top + 2, bottom - 2].every((y) => it.contains(document.elementFromPoint(x + width / 2, y)));
      }), `${page.url()}: ${thing}`);
    }
  };
  for (const step of [1, 2, 3, 4, 5]) {
    await page.goto(`${url}&step=${step}`);
    await page.getByText(`${step} of 5`).waitFor();
    await inView(page.getByText(/^Worth 1 point/), button(page, "Submit"));
  }
  await page.getByLabel("tea").check();
  await button(page, "Submit").click();
  await inView(page.getByText(/^You earned/), button(page, "Next"));
  const { lesson: names } = await page.evaluate(() => dynamo.names());
  await page.goto("about:blank");
  await page.goto(url.replace(/#.*/, `#lesson=${names[1]}&step=99`));
  for (const name of names.slice(1)) {
    await page.evaluate((hash) => { location.hash = hash; }, `lesson=${name}&step=99`);
    await page.waitForURL((it) => it.hash.includes(name) && !it.hash.endsWith("99"));
    await inView(page.getByText(/Worth 1 point if all/), button(page, "Submit"), page.locator(".lesson-actions > button").last());
  }
});

// A SPLICE host that responds only when the test says so.
const slowHost = ({ origin }) => ({
  html: `<script>
    var reports = [];
    addEventListener("message", ({ data }) => data.subject === "SPLICE.reportScoreAndState" && reports.push(data));
    var respond = (fields) => frames[0].postMessage({ subject: "SPLICE.getState.response", ...fields }, "*");
  </script><iframe src="${origin}${BASE}?embed#lesson=${LESSON}" width="1000" height="700"></iframe>`,
});

hostJourney("SPLICE: nothing is reported until the stored state has arrived, and both visits count", async (visit) => {
  await hosted(visit, slowHost(visit), async (page, frame) => {
    await page.evaluate(() => window.respond({ error: { message: "unavailable" } }));
    await fail(frame, 3);
    await page.evaluate((state) => window.respond({ state }), FINISHED);
    await page.waitForFunction(() => window.reports.length > 0);
    const reports = await page.evaluate(() => window.reports);
    assert.deepEqual(reports.map(({ score, state }) => [score, withoutTasks(state)]), [[1, { ...FINISHED, step: 4, best: 1 }]]);
  });
});

hostJourney("SPLICE: on returning to a tab, what another tab has stored is read and not overwritten", async (visit) => {
  await hosted(visit, slowHost(visit), async (page, frame) => {
    await page.evaluate(() => window.respond({ state: { step: 6 } }));
    await button(frame, "Submit").waitFor();
    await page.evaluate((state) => addEventListener("message", ({ data }) => data.subject === "SPLICE.getState" && window.respond({ state })), FINISHED);
    await frame.evaluate(() => document.dispatchEvent(new Event("visibilitychange", { bubbles: true })));
    await frame.getByRole("heading", { name: "Your score: 100%" }).waitFor();
    await button(frame, "Back").click();
    await page.waitForFunction(() => window.reports.at(-1).state.step === 5 && window.reports.at(-1).score === 1);
  });
});

hostJourney("SPLICE: a host that stores no state gets the final score", async (visit) => {
  await hosted(visit, slowHost(visit), async (page) => {
    // The retries run a hundred times faster.
    await page.addInitScript(() => {
      const { setInterval } = window;
      window.setInterval = (then, delay) => setInterval(then, delay / 100);
    });
    await page.reload();
    const frame = await (await page.waitForSelector("iframe")).contentFrame();
    await button(frame, "See what happens").waitFor();
    await fail(frame, 5);
    await page.waitForFunction(() => window.reports.length > 0);
    assert.deepEqual(await page.evaluate(() => window.reports.map(({ state }) => state.is_done)), [true]);
  });
});

hostJourney("SCORM: hints and the question count, a prediction does not, and each task is an interaction", async (visit) => {
  await hosted(visit, platform(ZIP), async (page, frame) => {
    await fail(frame, 4);
    await button(frame, "Give me a tip").click();
    await frame.getByText("Worth 0.75 of 1 point.").waitFor();
    await useSecondFallback(frame);
    await readAndGoOn(frame);
    await page.waitForFunction(() => JSON.parse(window.API.cmi.suspend_data).is_done);
    assert.equal((await recorded(page)).core.lesson_status, "incomplete");
    for (const name of [/^The hint records/, /^The hint is kept/]) await frame.getByRole("checkbox", { name }).check();
    await button(frame, "Submit").click();
    await frame.getByRole("heading", { name: "Your score: 88%" }).waitFor();
    await page.waitForFunction(() => window.API.cmi.core.score.raw === "88");
    const interactions = Object.values((await recorded(page)).interactions);
    assert.deepEqual(interactions.map((it) => [it.id, it.type, it.student_response, it.result]), [
      ["exercise-5", "performance", "solved, hints: 1", "0.75"],
      ["question-1", "choice", "{b,d}", "correct"],
    ]);
    assert.equal(interactions[1].correct_responses[0].pattern, "{b,d}");
  });
});

journey("one of two right options is not enough, and the score survives a reload until it is reset", { hash: `#lesson=${LESSON}&step=6` }, async ({ page }) => {
  await page.getByRole("checkbox", { name: /^The hint records/ }).press("Space");
  await button(page, "Submit").press("Enter");
  await page.getByText(/^Incorrect: you need all/).waitFor();
  await clean(page, "a graded question");
  await page.reload();
  await page.getByText("Missed").waitFor();
  await page.getByRole("row", { name: "Question 1 0 of 1" }).waitFor();
  await tool(page, "Lessons");
  await button(page, "Reset lesson progress").press("Enter");
  await button(page.getByRole("dialog"), "Close").press("Enter");
  await page.getByRole("link", { name: /^2\. .*score/ }).waitFor();
  await button(page, "Reset lesson progress").click();
  await button(page, "Erase all progress").click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await button(page, "Close").click();
  await page.getByRole("row", { name: "Question 1 not answered" }).waitFor();
});

journey("a prediction closes when Play has shown the answer", { hash: `#lesson=${LESSON}&step=3` }, async ({ page }) => {
  await button(page, "Play").click();
  await seek(page, END);
  const options = page.getByRole("list", { name: "What do you think?" });
  await options.getByText("The answer", { exact: true }).waitFor();
  assert.equal(await options.locator("button:enabled").count(), 0);
});

journey("a lesson without questions is not called complete while an exercise is open", { hash: "#free" }, async ({ page }) => {
  await tool(page, "Script");
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button(page, "Open a file").click()]);
  await chooser.setFiles({ name: "lesson.md", mimeType: "text/markdown", buffer: Buffer.from(markdown(LESSON).split("## Questions")[0]) });
  await page.locator(".lesson").waitFor();
  while (await page.locator(".lesson-score").count() === 0) await page.keyboard.press("PageDown");
  await page.getByRole("heading", { name: "Not finished yet" }).waitFor();
  await button(page, "Go to the open task").click();
  await useSecondFallback(page);
  await readAndGoOn(page);
  await page.getByRole("heading", { name: "Lesson complete." }).waitFor();
  await button(page, "Share").click();
  await page.getByText(/set “Number of attempts” to 1/).waitFor();
});
