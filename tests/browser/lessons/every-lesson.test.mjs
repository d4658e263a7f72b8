// One walk through each built-in lesson on a phone: forward to its questions, solving its exercises, and back to its
// first step. `embedding/embed-fit.test.mjs` takes the other path, with tips and "Show me".
import assert from "node:assert/strict";
import { checking } from "../helpers/checking.mjs";
import { controlNames, follow, row } from "../helpers/exercises.mjs";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { markdown, NAMES } from "../helpers/lessons.mjs";
import { button, END, go, seek } from "../helpers/page.mjs";

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
const VERDICT = ".lesson-answers > li";
const CONCLUSION = ":is(.lesson-options, .lesson-reached) ~ .text-blocks > *";

const sections = (name) => markdown(name).split("\n## ");
const isExercise = (section) => /^goal /m.test(section);

// The texts of those parts that are cut off or covered.
const outOfView = (page, selector) => page.locator(selector).evaluateAll((all) => all.filter((part) => {
  const { x, width, top, bottom } = part.getBoundingClientRect();
  return part.checkVisibility() && ![top + 3, bottom - 3].every((y) => part.contains(document.elementFromPoint(x + width / 2, y)));
}).map((part) => part.textContent));

const inView = (page, selector) => expect.poll(() => outOfView(page, selector)).toEqual([]);

async function predictWrongly(page, section) {
  const wrong = section.match(/^- \[.\]/gm).indexOf("- [ ]");
  await page.locator(".lesson-answer").nth(wrong).click();
  await seek(page, END);
  await page.getByText("Incorrect", { exact: true }).waitFor();
  await inView(page, `${VERDICT}, ${CONCLUSION}`);
  await button(page, "Next").click();
}

async function readExplanation(page, section) {
  const text = ".lesson-body > h2, .lesson-body > .text-blocks > *";
  if (/^until /m.test(section)) {
    await inView(page, text);
    await button(page, "See what happens").click();
    await seek(page, END);
  }
  await inView(page, text);
  await button(page, "Next").click();
}

async function checkMove(page) {
  await page.locator(".lesson-feedback:not(.is-waiting, .is-dead-end), .lesson-reached").waitFor();
  await inView(page, `.exercise > *, .has-siblings, .lesson-feedback, .caption, .is-play, .lesson-reached, ${CONCLUSION}`);
}

// An exercise has only the controls that it needs, and the clicks of its last tip solve it at the first attempt.
async function solve(page, section) {
  await page.getByRole("heading", { name: section.split("\n")[0].replaceAll("`", "") }).waitFor();
  const controls = await controlNames(page);
  assert.ok(controls.length <= 6, `too many controls: ${controls}`);
  const fields = await page.getByRole("article").locator(":is(input, select, textarea):not(.views *)").count();
  assert.equal(fields, await row(page).locator("select, textarea").count(), "a field is outside the row of controls");
  await inView(page, ".lesson-body > h2, .exercise > *, .is-play");
  await checking(`the last tip, with ${controls}`, async () => {
    await follow(page, section.match(/^> .*/gm).at(-1), () => checkMove(page));
    await page.getByText("Goal reached.").waitFor();
  });
  await button(page, "Next").click();
}

async function walk(page, name) {
  const place = page.locator(".lesson-place");
  const pages = Number((await place.innerText()).match(/of (\d+)$/)[1]);
  const isAt = (number) => place.getByText(` · ${number} of ${pages}`).waitFor();
  for (let number = 1; number < pages; number += 1) {
    const section = sections(name)[number];
    await checking(`step ${number}`, async () => {
      await isAt(number);
      if (isExercise(section)) await solve(page, section);
      else if (section.includes("\n- [x]")) await predictWrongly(page, section);
      else await readExplanation(page, section);
    });
  }
  await page.getByRole("heading", { name: "Review questions" }).waitFor();
  await page.locator("summary", { hasText: /^Answer/ }).first().click();
  for (let number = pages - 1; number > 0; number -= 1) {
    await checking(`back to step ${number}`, async () => {
      await button(page, "Back").click();
      await isAt(number);
    });
  }
  await button(page, "Back").waitFor({ state: "detached" });
}

// This one has its own test, so that basics.txt can select it.
journey("“gossip” is played, solved and turned back", { hash: "#lesson=gossip", ...PHONE }, ({ page }) => walk(page, "gossip"));

journey("every other lesson is played, solved and turned back", { hash: "#free", timeout: 1_200_000, ...PHONE }, async ({ page }) => {
  assert.ok(NAMES.length >= 24, "lessons are missing");
  assert.ok(NAMES.flatMap(sections).filter(isExercise).length >= 29, "exercises are missing");
  for (const name of NAMES.filter((name) => name !== "gossip")) {
    await checking(name, async () => {
      await go(page, `lesson=${name}`);
      await page.getByRole("heading", { name: sections(name)[1].split("\n")[0].replaceAll("`", "") }).first().waitFor();
      await walk(page, name);
    });
  }
});
