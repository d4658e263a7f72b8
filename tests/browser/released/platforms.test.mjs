// The attempts that released versions stored in a learning platform continue in today's page.
import assert from "node:assert/strict";
import { checking } from "../helpers/checking.mjs";
import { hosted, scormHost, spliceHost } from "../helpers/hosted.mjs";
import { hostJourney } from "../helpers/journey.mjs";
import { eachSample, fields, json, missing } from "../helpers/released.mjs";
import { responded, withoutTasks } from "../helpers/scorm.mjs";

const LESSON = "the-hint-that-comes-home";

hostJourney("an embed restores SPLICE state and sends the same messages", (visit) => eachSample("browser/messages.json", async (path) => {
  const sent = json(path);
  const { subject, state, score } = sent["SPLICE.reportScoreAndState"];
  await hosted(visit, spliceHost(`${visit.url}?embed#lesson=${LESSON}`, state), async (page) => {
    const reported = (step) => page.waitForFunction((step) => window.messages.some((it) => it.state?.step === step), step);
    await reported(state.step);
    await page.waitForFunction(() => window.messages.some((it) => it.height));
    const now = Object.fromEntries((await page.evaluate(() => window.messages)).map((it) => [it.subject, it]));
    assert.deepEqual(missing(fields(sent), fields(now)), []);
    assert.deepEqual([withoutTasks(now[subject].state), now[subject].score], [{ ...state, best: score }, score]);
    await page.evaluate(() => frames[0].postMessage({ subject: "dynamo.set", step: 2 }, "*"));
    await reported(2);
  });
}));

// Launches a package that opens `fragment`, on a platform that has stored an attempt.
function resume(visit, { fragment = `#lesson=${LESSON}`, ...stored }, check) {
  const host = scormHost(LESSON, stored);
  host.files["index.html"] = Buffer.from(host.files["index.html"]).toString().replace(/#lesson=[\w-]+/, fragment);
  return checking(fragment, () => hosted(visit, host, async (page, frame) => {
    await responded(frame);
    await check(page, frame);
  }));
}

const turnTo = (frame, step) => frame.parentFrame().evaluate((step) => frames[0].postMessage({ subject: "dynamo.set", step }, "*"), step);

// The state that the package writes once it is at this step. It has `tasks` only if the released state had them.
async function stateAt(page, step, released) {
  await page.waitForFunction((step) => JSON.parse(window.written["cmi.suspend_data"] ?? "{}").step === step, step);
  const state = JSON.parse(await page.evaluate(() => window.written["cmi.suspend_data"]));
  return released.tasks ? state : withoutTasks(state);
}

hostJourney("SCORM attempts keep their grade, their answers and their problems", (visit) => eachSample("browser/scorm.json", async (path) => {
  for (const attempt of [json(path)].flat()) {
    await resume(visit, attempt, async (page, frame) => {
      const { "cmi.suspend_data": stored, clocks, ...grade } = attempt;
      // An attempt without answers has only its ID to go by.
      if (clocks) return frame.locator(".problem-statement").getByText(clocks[1]).first().waitFor();
      const state = JSON.parse(stored);
      if (state.best === undefined) {
        // The package adds the best score at once.
        assert.deepEqual(await stateAt(page, state.step, state), { ...state, best: grade["cmi.core.score.raw"] / 100 });
      } else {
        await turnTo(frame, 1);
        assert.deepEqual(await stateAt(page, 1, state), { ...state, step: 1 });
      }
      const now = await page.evaluate(() => ({ ...window.stored, ...window.written }));
      for (const name of Object.keys(grade).filter((name) => /^cmi\.(?!.*_time$)/.test(name))) assert.equal(now[name], grade[name], name);
    });
  }
}));

hostJourney("a SCORM attempt without answers and without an ID keeps its problems", async (visit) => {
  const { fragment, "cmi.core.student_id": student, "cmi.suspend_data": stored } = json("c7d3a3f/browser/scorm.json")[1];
  const begun = { fragment, "cmi.core.student_id": student, "cmi.core.lesson_status": "incomplete", "cmi.core.entry": "resume" };
  await resume(visit, begun, async (page, frame) => {
    await turnTo(frame, 2);
    await page.waitForFunction(() => window.written["cmi.suspend_data"]);
    const now = JSON.parse(await page.evaluate(() => window.written["cmi.suspend_data"]));
    assert.deepEqual([now.seed, now.seeds], [JSON.parse(stored).seed, undefined]);
  });
});
