// Random sequences of answering, leaving, resuming, second tabs, previews and new attempts against
// `scorm-again`.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { hostJourney } from "../helpers/journey.mjs";
import { button, readAndGoOn, settled, step, useSecondFallback } from "../helpers/page.mjs";
import { solveClocks, statement } from "../helpers/problems.mjs";
import { platform, responded } from "../helpers/scorm.mjs";
import { eachSeed, randomIntegers } from "../helpers/seeds.mjs";
import { DIST, openTab, serveText } from "../helpers/support.mjs";

/**
 * @typedef {import("playwright-core").Frame} Frame
 * @typedef {{ id: string, isRight: boolean, shown?: string }} Answer
 * @typedef {{ fragment: string, tasks: number, answer: (frame: Frame, isRight: boolean) => Promise<Answer | undefined> }} Activity
 */

const LESSON = "the-hint-that-comes-home";
const { files } = platform(readFileSync(join(DIST, "scorm", `${LESSON}.zip`)));
const has = async (/** @type {import("playwright-core").Locator} */ it) => await it.count() > 0;

// Each tab is a frame with its own runtime and its own copy of the record. A commit replaces the
// whole record, which is the worst case for an older tab.
const HOST = `<script>var record = {}, commits = [];</script>`;
const TAB = `<!doctype html><script src="runtime.js"></script><script>
  var API = new Scorm12API({ logLevel: 4 }), mode = location.hash.slice(1);
  const { lesson_status, lesson_location, score } = parent.record.core ?? {};
  const { suspend_data, interactions } = parent.record;
  const core = { student_id: "anna", lesson_mode: mode, lesson_status, lesson_location, score };
  API.loadFromJSON(JSON.parse(JSON.stringify({ cmi: { core, suspend_data, interactions } })));
  for (const call of ["LMSCommit", "LMSFinish"]) {
    API.on(call, () => parent.commits.push(parent.record = API.renderCMIToJSONObject().cmi));
  }
</script><iframe src="index.html" width="1000" height="500"></iframe>`;

/** @type {Record<string, Activity>} Each `answer` goes on to the next open task, if there is one. */
const ACTIVITIES = {
  "a practice set": {
    fragment: "#practice=clocks:3&salt=1",
    tasks: 3,
    async answer(frame, isRight) {
      while (await has(button(frame, "Next"))) await next(frame);
      if (!await has(button(frame, "Submit"))) return undefined;
      const [number] = (await frame.locator(".lesson-place").innerText()).match(/\d/) ?? [];
      return { id: `problem-${number}-clocks`, isRight, shown: await solveClocks(frame, Number(!isRight)) };
    },
  },
  "a lesson": {
    fragment: `#lesson=${LESSON}&step=4`,
    tasks: 2,
    async answer(frame, isRight) {
      if (await has(frame.getByText(" · 4 of 6"))) await step(frame);
      await settled(frame);
      if (await has(button(frame, "Next"))) {
        await next(frame);
      } else if (await has(button(frame, "Put"))) {
        await useSecondFallback(frame);
        return { id: "exercise-5", isRight: true };
      }
      if (!await has(frame.locator(".lesson-answer input:enabled"))) return undefined;
      for (const index of isRight ? [1, 3] : [1]) await frame.getByRole("checkbox").nth(index).check();
      await button(frame, "Submit").click();
      return { id: "question-1", isRight };
    },
  },
};

/** @param {Frame} frame */
async function next(frame) {
  await readAndGoOn(frame);
  await settled(frame);
}

/**
 * @param {import("playwright-core").Page} page the platform
 * @param {Activity} activity
 * @param {number} seed
 * @param {string[]} log
 */
async function attend(page, activity, seed, log) {
  const below = randomIntegers(seed);
  /** @type {Frame[]} */
  const tabs = [];
  /** @type {Answer[]} The answers of this attempt. */
  let answers = [];
  const revealed = new Set();
  const asked = async (/** @type {Frame} */ frame) => (await has(frame.locator(".problem")) ? statement(frame) : undefined);
  /** @type {string | undefined} The open problem of the last tab, if the attempt never had two. */
  let left;
  let hadTwo = false;

  const open = async (mode = "normal") => {
    const tab = await page.evaluateHandle((src) => document.body.appendChild(Object.assign(document.createElement("iframe"), { src, width: 1030, height: 530 })), `tab.html#${mode}`);
    let frame = /** @type {Frame} */ (await tab.contentFrame());
    for (let depth = 0; depth < 2; depth += 1) frame = /** @type {Frame} */ (await (await frame.waitForSelector("iframe")).contentFrame());
    await responded(frame);
    return frame;
  };
  const leave = async (/** @type {Frame} */ frame) => {
    const tab = /** @type {Frame} */ (frame.parentFrame()?.parentFrame());
    await tab.evaluate(() => document.querySelector("iframe")?.setAttribute("src", "about:blank"));
    await tab.waitForFunction("API.isTerminated()", null, { polling: 50 });
    await (await tab.frameElement()).evaluate((it) => /** @type {Element} */ (it).remove());
  };
  const answer = async (/** @type {Frame} */ frame) => {
    const given = await activity.answer(frame, below(3) > 0);
    assert.ok(!given?.shown || !revealed.has(given.shown), "a problem is asked again after its key was shown");
    revealed.add(given?.shown);
    return given;
  };

  const actions = {
    async open() {
      const frame = await open();
      const now = await asked(frame);
      if (tabs.length === 0 && left && !hadTwo) assert.equal(now, left, "a resumed attempt keeps its problems");
      for (const other of now ? tabs : []) assert.notEqual(await asked(other), now, "a second tab gets other problems");
      if (tabs.push(frame) > 1) hadTwo = true;
    },
    async answer() {
      const given = await answer(tabs[below(tabs.length)]);
      assert.equal(given === undefined, answers.length === activity.tasks, "each task is asked once");
      if (given) answers.push(given);
    },
    async leave() {
      const [frame] = tabs.splice(below(tabs.length), 1);
      left = await asked(frame);
      await leave(frame);
    },
    async preview() {
      const frame = await open("browse");
      await frame.getByText(/^Preview\.|^The preview ends here\./).first().waitFor();
      assert.ok(!await has(button(frame, "Submit")), "a preview takes no answer");
      await leave(frame);
    },
    async restart() {
      for (const frame of tabs.splice(0)) await leave(frame);
      await page.evaluate("record = {}; commits = []");
      [answers, left, hadTwo] = [[], undefined, false];
    },
  };

  for (let count = 0; count < 14; count += 1) {
    /** @type {(keyof actions)[]} */
    const choices = tabs.length === 0 ? ["open", "open", "open", "preview"] : ["answer", "answer", "leave", tabs.length < 2 ? "open" : "answer"];
    const name = answers.length === activity.tasks && below(2) === 0 ? "restart" : choices[below(choices.length)];
    log.push(name);
    await actions[name]();

    const score = Math.round(100 * answers.filter((it) => it.isRight).length / activity.tasks);
    const expected = JSON.stringify([score, answers.length === activity.tasks, answers.map((it) => [it.id, it.isRight])]);
    const stored = `JSON.stringify([Number(record.core?.score.raw ?? 0), record.core?.lesson_status === "completed",
      Object.values(record.interactions ?? {}).map((it) => [it.id, it.result === "correct"])])`;
    await page.waitForFunction(`${stored} === ${JSON.stringify(expected)}`).catch(async () => assert.equal(await page.evaluate(stored), expected));
    for (const frame of tabs) await responded(frame);
    /** @type {number[]} */
    const grades = await page.evaluate('commits.map(({ core }) => Number(core.score.raw) + 1000 * (core.lesson_status === "completed"))');
    assert.deepEqual(grades, grades.toSorted((one, other) => one - other), "no commit lowers the score or the status");
  }
}

for (const [name, activity] of Object.entries(ACTIVITIES)) {
  eachSeed(import.meta, 1, (seed) => {
    hostJourney(`SCORM records every answer to ${name} once`, async ({ browser }) => {
      const launcher = Buffer.from(files["index.html"]).toString().replace(`#lesson=${LESSON}`, activity.fragment);
      const host = await serveText(`<!doctype html><title>Host</title><body>${HOST}`, { ...files, "index.html": launcher, "tab.html": TAB });
      const { context, page, problems } = await openTab(browser, host.origin, { viewport: { width: 1100, height: 1200 }, reducedMotion: "reduce" });
      /** @type {string[]} */
      const log = [];
      try {
        await page.goto(host.origin);
        await attend(page, activity, seed, log);
        assert.deepEqual(problems, []);
      } catch (cause) {
        throw new Error(`After ${log.join(", ")}: ${cause.stack}`, { cause });
      } finally {
        if (process.env.LOG) console.log(log.join(" "));
        await context.close();
        host.stop();
      }
    });
  });
}
