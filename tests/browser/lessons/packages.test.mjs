// What a SCORM package does when a teacher has replaced it.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { deflateRawSync } from "node:zlib";
import { zipSync } from "fflate";
import { expect } from "../helpers/expect.mjs";
import { hosted } from "../helpers/hosted.mjs";
import { hostJourney } from "../helpers/journey.mjs";
import { button } from "../helpers/page.mjs";
import { platform, recorded, responded } from "../helpers/scorm.mjs";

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
