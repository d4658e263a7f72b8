// What a SCORM package does when a teacher has replaced it, and in a platform's preview.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { deflateRawSync } from "node:zlib";
import { zipSync } from "fflate";
import { expect } from "../helpers/expect.mjs";
import { hosted } from "../helpers/hosted.mjs";
import { hostJourney } from "../helpers/journey.mjs";
import { button, END, settled, text } from "../helpers/page.mjs";
import { sample } from "../helpers/released.mjs";
import { platform, recorded, responded } from "../helpers/scorm.mjs";
import { reachExercise, TASK } from "../helpers/step-list.mjs";

// A package around the served page, which need not be the release build.
function packaged({ url }, markdown) {
  const lesson = `${url}?embed#md=1.${deflateRawSync(markdown).toString("base64url")}`;
  return zipSync({
    "index.html": Buffer.from(`<script src="scorm.js"></script><iframe src="${lesson}" width="960" height="660"></iframe>`),
    "scorm.js": readFileSync(new URL("../../../web/assets/scorm.js", import.meta.url)),
  });
}

const quiz = (prompts) => "# Quiz\n\n```dynamo\nsetup nodes=5\n```\n\n## Read\n\nText.\n\n## Questions\n\n"
  + prompts.map((prompt) => `- ${prompt}\n  - [x] Yes\n  - [ ] No\n`).join("");
const question = (frame, prompt) => frame.getByRole("group", { name: prompt });

async function answer(frame, prompt, option) {
  await question(frame, prompt).getByLabel(option).check();
  await button(question(frame, prompt), "Submit").click();
}

// Opens a quiz, and returns what the platform has stored once it has so many answers.
async function attend(visit, prompts, stored, answers, work) {
  let record;
  await hosted(visit, platform(packaged(visit, quiz(prompts)), stored), async (page, frame) => {
    await responded(frame);
    await work(frame);
    await expect.poll(async () => Object.keys((await recorded(page)).interactions).length).toBe(answers);
    const { core: { lesson_status, lesson_location, score }, suspend_data, interactions } = await recorded(page);
    record = { core: { lesson_status, lesson_location, score }, suspend_data, interactions };
  });
  return record;
}

hostJourney("a replaced package keeps the results of unchanged tasks, the score and the completion", async (visit) => {
  const first = await attend(visit, ["Kept?", "Removed?"], {}, 2, async (frame) => {
    await button(frame, "Next").click();
    await answer(frame, "Kept?", "Yes");
    await answer(frame, "Removed?", "Yes");
  });
  const { core, interactions } = await attend(visit, ["New?", "Kept?", "Left open?"], first, 3, async (frame) => {
    await expect(question(frame, "Kept?")).toContainText("Correct.");
    await answer(frame, "New?", "No");
  });
  assert.deepEqual([core.score.raw, core.lesson_status], ["100", "completed"]);
  const results = Object.values(interactions).map(({ id, result }) => `${id} ${result}`);
  assert.deepEqual(results, ["question-1 correct", "question-2 correct", "question-1-v2 wrong"]);
});

hostJourney("a preview stops at the first exercise and says why, and a review keeps its verdicts", async (visit) => {
  const zip = packaged(visit, sample("b9b7628e/lessons/stale-read.md"));
  await hosted(visit, platform(zip, { core: { lesson_mode: "browse" } }), async (page, frame) => {
    const isAtEnd = async () => {
      await settled(frame);
      await expect(frame.getByText(/The preview ends here\. This exercise is graded/)).toBeVisible();
      await expect(frame.getByText(TASK)).toBeVisible();
      assert.doesNotMatch(await text(frame), /set r=1/);
    };
    await frame.getByText("It ends at the first graded task.").waitFor();
    await reachExercise(frame);
    await isAtEnd();
    await expect(frame.getByRole("button", { name: /^(Next|Get|Give me a tip|Show me)$/ })).toHaveCount(0);
    await expect(frame.getByRole("link", { name: /^Open/ })).toHaveCount(0);

    await frame.parentFrame().evaluate(() => frames[0].postMessage({ subject: "dynamo.set", step: 8 }, "*"));
    await frame.evaluate((end) => dynamo.seek(end), END);
    await frame.getByText(TASK).click();
    await page.keyboard.press("PageDown");
    await isAtEnd();
    await button(frame, "Present").click();
    await frame.locator("[data-presenting]").waitFor();
    for (const key of ["PageDown", "ArrowRight"]) await page.keyboard.press(key);
    await isAtEnd();
    const { core, suspend_data } = await recorded(page);
    assert.deepEqual([core.lesson_status, core.score.raw, suspend_data], ["browsed", "", ""]);
  });

  const state = { step: 8, is_done: true, right: [4], wrong: [101], responses: { 101: "c" }, best: 0.5 };
  await hosted(visit, platform(zip, { core: { lesson_mode: "review" }, suspend_data: JSON.stringify(state) }), async (_, frame) => {
    await frame.getByRole("heading", { name: "Your score: 50%" }).waitFor();
    await frame.getByText("Incorrect.").waitFor();
  });
});
