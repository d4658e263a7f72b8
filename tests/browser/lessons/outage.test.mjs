// A grade survives a failed save: the server ends with it, or the student is warned.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { unzipSync } from "fflate";
import { hostJourney } from "../helpers/journey.mjs";
import { moodle } from "../helpers/moodle.mjs";
import { button, until } from "../helpers/page.mjs";
import { responded, withoutTasks } from "../helpers/scorm.mjs";
import { eachSeed, randomIntegers } from "../helpers/seeds.mjs";
import { DIST, openTab } from "../helpers/support.mjs";

const FILES = unzipSync(readFileSync(join(DIST, "scorm", "the-hint-that-comes-home.zip")));
const OUTAGES = ["errors", "offline", "silence"];

// Opens the package. `retry` is the time between retries, and `record` what the server has.
async function attend({ browser }, { files = FILES, record, retry = 10, outage, flag }, body) {
  const site = await moodle(files, record, flag);
  const { context, page, problems } = await openTab(browser, site.origin);
  await context.addInitScript((retry) => {
    const { setTimeout } = window;
    window.setTimeout = (then, delay, ...rest) => setTimeout(then, delay === 5_000 ? retry : delay, ...rest);
  }, retry);
  const fail = async (kind) => {
    site.outage = kind === "offline" ? "silence" : kind;
    await context.setOffline(kind === "offline");
  };
  try {
    await fail(outage);
    await page.goto(site.origin);
    const launcher = await (await page.waitForSelector("iframe")).contentFrame();
    const lesson = await (await launcher.waitForSelector("iframe")).contentFrame();
    await body({ site, page, launcher, lesson, fail, warning: launcher.getByRole("alert") });
    assert.deepEqual(problems.filter((it) => it.startsWith("page error")), []);
  } finally {
    await context.close();
    site.stop();
  }
}

for (const outage of OUTAGES) {
  hostJourney(`the last answer reaches Moodle after an outage: ${outage}`, async (visit) => {
    const state = { step: 6, is_done: true, right: [5], wrong: [], best: 0.5 };
    const record = { "cmi.core.lesson_status": "incomplete", "cmi.core.score.raw": "50", "cmi.suspend_data": JSON.stringify(state) };
    await attend(visit, { record }, async ({ lesson, fail, warning }) => {
      await responded(lesson);
      for (const name of [/^The hint records/, /^The hint is kept/]) await lesson.getByRole("checkbox", { name }).check();
      await fail(outage);
      await button(lesson, "Submit").click();
      await warning.getByText(/not saved.*Keep this tab open.*reopen the activity/).waitFor();
      await fail();
      await warning.waitFor({ state: "detached" });
      const { "cmi.suspend_data": work, ...grade } = record;
      assert.deepEqual(withoutTasks(work), { step: 6, is_done: true, right: [5, 101], wrong: [], responses: { 101: "b,d" }, best: 1 });
      assert.deepEqual(grade, {
        "cmi.core.lesson_status": "completed",
        "cmi.core.score.min": "0",
        "cmi.core.score.max": "100",
        "cmi.core.score.raw": "100",
        "cmi.core.exit": "suspend",
        "cmi.interactions.0.id": "question-1",
        "cmi.interactions.0.type": "choice",
        "cmi.interactions.0.weighting": "1",
        "cmi.interactions.0.student_response": "{b,d}",
        "cmi.interactions.0.result": "correct",
        "cmi.interactions.0.correct_responses.0.pattern": "{b,d}",
      });
    });
  });
}

// The remaining tests send the lesson's reports themselves.
const files = { ...FILES, "playground.html": "<!doctype html>" };
const report = (lesson, step) => lesson.evaluate((step) => parent.postMessage({
  subject: "SPLICE.reportScoreAndState",
  score: step / 10,
  completed: step === 10,
  state: { step },
  interactions: [{ id: `problem-${step}`, type: "fill-in", response: "x", solution: "x", points: 1 }],
}, "*"), step);
const grade = ({ record }) => ["core.score.raw", "core.lesson_status", "suspend_data", "core.exit"].map((name) => record[`cmi.${name}`]);
const expected = (step) => [String(step * 10), step === 10 ? "completed" : "incomplete", `{"step":${step}}`, "suspend"];
const hide = (page, isHidden) => page.evaluate((hidden) => {
  for (const it of [document, frames[0].document]) {
    Object.defineProperty(it, "hidden", { value: hidden, configurable: true });
    it.dispatchEvent(new Event("visibilitychange"));
  }
}, isHidden);

eachSeed(import.meta, 2, (seed) => {
  hostJourney("in any order of answers and outages, the warning goes only when Moodle has everything", async (visit) => {
    const below = randomIntegers(seed);
    // Even the commit that begins the attempt fails.
    await attend(visit, { files, outage: "errors" }, async ({ site, launcher, lesson, fail, warning }) => {
      await warning.waitFor();
      await launcher.waitForFunction(() => performance.getEntriesByType("resource").some((it) => it.initiatorType === "fetch"), null, { polling: 20 });
      for (let step = 1; step <= 10; step += 1) {
        await fail(OUTAGES[below(3)]);
        await report(lesson, step);
        await launcher.waitForFunction((step) => parent.API.LMSGetValue("cmi.suspend_data") === `{"step":${step}}`, step, { polling: 20 });
        // The outage lasts for at least one retry.
        const commits = await launcher.evaluate(() => parent.commits);
        await launcher.waitForFunction((commits) => parent.commits >= commits + 4, commits, { polling: 20 });
        await warning.waitFor();
        if (step < 10 && below(2) === 0) continue;
        await fail();
        await warning.waitFor({ state: "detached" });
        assert.deepEqual(grade(site), expected(step), `step ${step}`);
        for (let at = 0; at < step; at += 1) {
          const task = ["id", "type", "result"].map((name) => site.record[`cmi.interactions.${at}.${name}`]);
          assert.deepEqual(task, [`problem-${at + 1}`, "fill-in", "correct"]);
        }
        assert.equal(site.record["cmi.core.lesson_location"], await launcher.evaluate(() => parent.API.LMSGetValue("cmi.core.lesson_location")));
      }
    });
  });
});

hostJourney("a student who leaves before the next retry is asked first, and the grade is sent on leaving", async (visit) => {
  await attend(visit, { files, retry: 1e9 }, async ({ site, page, lesson, fail, warning }) => {
    await until(() => site.record["cmi.core.exit"]);
    await fail("errors");
    await report(lesson, 10);
    await warning.click();
    await fail();
    const asked = page.waitForEvent("dialog").then((dialog) => dialog.accept().then(() => dialog.type()));
    await page.goto("about:blank");
    assert.equal(await asked, "beforeunload");
    await until(() => String(grade(site)) === String(expected(10)));
  });
});

hostJourney("a retry from a hidden tab, which Moodle always calls a success, does not end the warning", async (visit) => {
  await attend(visit, { files }, async ({ site, page, launcher, lesson, fail, warning }) => {
    await until(() => site.record["cmi.core.exit"]);
    await fail("errors");
    await report(lesson, 10);
    await warning.waitFor();
    await hide(page, true);
    // The retries end with the first beacon, whose check passes.
    await launcher.waitForFunction(() => parent.beacons > 0, null, { polling: 20 });
    await launcher.evaluate(() => fetch("scorm.js").then(() => fetch("scorm.js")).then(() => {}));
    assert.equal(await warning.count(), 1);
    await fail();
    await hide(page, false);
    await warning.waitFor({ state: "detached" });
    assert.deepEqual(grade(site), expected(10));
  });
});

// Answers during an outage, tries to leave, stays, and waits for some retries.
async function stay({ site, page, lesson, fail, warning }, outage) {
  // Playwright's interception never completes a beacon that is redirected.
  await page.context().unrouteAll();
  await report(lesson, 5);
  await until(() => String(grade(site)) === String(expected(5)));
  await fail(outage);
  await report(lesson, 10);
  await warning.click();
  await Promise.all([page.waitForEvent("dialog").then((dialog) => dialog.dismiss()), page.evaluate(() => { location.href = "login"; })]);
  await retried(page);
  assert.deepEqual([await warning.count(), grade(site)], [1, expected(5)], outage);
}
const retried = async (page) => page.waitForFunction((before) => window.commits >= before + 6, await page.evaluate(() => window.commits), { polling: 20 });

hostJourney("after Stay, the warning remains until Moodle has the grade", async (visit) => {
  for (const outage of ["errors", "login", "dropped"]) {
    await attend(visit, { files }, async (course) => {
      await stay(course, outage);
      await course.fail();
      await course.warning.waitFor({ state: "detached" });
      assert.deepEqual(grade(course.site), expected(10), outage);
    });
  }
});

hostJourney("a player that sends only beacons after Stay gets the grade again, and the warning remains", async (visit) => {
  for (const outage of ["errors", "login"]) {
    await attend(visit, { files, flag: "isClosing", retry: 50 }, async (course) => {
      await stay(course, outage);
      await course.fail();
      await until(() => String(grade(course.site)) === String(expected(10)));
      await retried(course.page);
      assert.equal(await course.warning.count(), 1);
    });
  }
});

hostJourney("an answer that a hidden tab sent during an outage is sent again when the tab is shown", async (visit) => {
  await attend(visit, { files }, async ({ site, page, lesson, fail }) => {
    await until(() => site.record["cmi.core.exit"]);
    await fail("errors");
    await hide(page, true);
    await Promise.all([page.waitForResponse((it) => it.status() === 503), report(lesson, 10)]);
    await fail();
    await hide(page, false);
    await until(() => String(grade(site)) === String(expected(10)));
  });
});

hostJourney("after the closing date, work is saved without a warning, and an outage still gets one", async (visit) => {
  await attend(visit, { files }, async ({ site, page, launcher, lesson, fail, warning }) => {
    await page.context().unrouteAll();
    await launcher.waitForFunction(() => performance.getEntriesByType("resource").some((it) => it.initiatorType === "fetch"), null, { polling: 20 });
    site.isClosed = true;
    await Promise.all([page.waitForResponse((it) => it.status() === 404), report(lesson, 6)]);
    await launcher.evaluate(() => fetch("scorm.js").then(() => {}));
    assert.deepEqual([await warning.count(), grade(site)], [0, expected(6)]);
    for (const [index, outage] of ["errors", "login", "dropped", "silence"].entries()) {
      await fail(outage);
      await report(lesson, 7 + index);
      await warning.waitFor();
      await fail();
      await warning.waitFor({ state: "detached" });
      assert.deepEqual(grade(site), expected(7 + index), outage);
    }
  });
});
