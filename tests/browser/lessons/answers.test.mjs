// A student's answers can be deleted and are not lost to a full storage, and a printout gives none away.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { deflateRawSync } from "node:zlib";
import { expect } from "../helpers/expect.mjs";
import { hosted } from "../helpers/hosted.mjs";
import { inside } from "../helpers/hosts.mjs";
import { hostJourney, journey } from "../helpers/journey.mjs";
import { ask, button, cleanInBothThemes, notice, rested, tool } from "../helpers/page.mjs";
import { opened } from "../helpers/support.mjs";

const HOMEWORK = readFileSync(new URL("../../../crates/dynamo-session/tests/steps/homework.md", import.meta.url), "utf8");
const link = (markdown) => `#md=1.${deflateRawSync(markdown).toString("base64url")}`;
const REVIEW = `${link(HOMEWORK)}&step=10`;

async function answerQuestion(page) {
  await page.getByRole("checkbox").first().check();
  await button(page, "Submit").click();
  await page.getByRole("heading", { name: /^Your score/ }).waitFor();
}

async function handIn(frame, name) {
  await button(frame, "Hand in").click();
  await frame.getByLabel("Your name").fill(name);
  await button(frame, "Copy").click();
  return frame.getByLabel("Text to hand in").inputValue();
}

hostJourney("an embed on another site promises only this visit, and its attempt can be deleted there", (visit) =>
  hosted(visit, { html: `<iframe src="${visit.url}?embed${REVIEW}" width="900" height="700"></iframe>` }, async (page, first) => {
    await answerQuestion(first);
    await expect(first.locator(".lesson-score")).toContainText("It may last only for this visit, so hand it in");
    await handIn(first, "Ada Lovelace");

    const tab = await page.context().newPage();
    await tab.goto(page.url());
    await page.close();
    const frame = await inside(tab.locator("iframe"));
    await button(frame, "Delete: Attempt 1, handed in as Ada Lovelace").click();
    await button(frame, "Delete for good").click();
    await expect(frame.locator(".earlier-work")).toHaveCount(0);
    assert.doesNotMatch(await frame.evaluate(() => JSON.stringify(localStorage)), /Ada|responses/);
    await answerQuestion(frame);
    assert.match(await handIn(frame, "Grace Hopper"), /^Attempt: 2 on this device$/m);
  }));

journey("an answer that a full storage has refused is stored when another tab makes room", { hash: "#free" }, async ({ page, context, url }) => {
  await ask(page, "Put", { value: "x".repeat(4000) });
  await rested(page);
  await page.evaluate(() => {
    for (let size = 1 << 22, index = 0; size >= 1; index += 1) {
      try {
        localStorage.setItem(`filler ${index}`, "x".repeat(size));
      } catch {
        size >>= 1;
      }
    }
  });
  const [plain] = url.split("#");
  const student = await context.newPage();
  await opened(student, plain + REVIEW);
  await answerQuestion(student);
  await expect(notice(student)).toContainText("Your progress is not saved");

  await tool(page, "Your work");
  await button(page, "Delete").click();
  await expect(notice(student)).toHaveCount(0);
  const later = await context.newPage();
  await opened(later, plain + REVIEW);
  await later.getByText(/^1 of 2 tasks done/).waitFor();
});

journey("the printout of a lesson from a link has the answers only after Show answers", { hash: `?print${link(HOMEWORK)}` }, async ({ page }) => {
  const handout = page.getByRole("article");
  const secrets = /via n3|☒ 2|Release write/;
  await expect(handout).toContainText("Make a client read an old basket");
  assert.doesNotMatch(await handout.innerText(), secrets);
  await cleanInBothThemes(page, "the withheld handout", { part: ".paper-withheld" });
  await button(page, "Show answers").click();
  await expect(handout).toContainText("☒ 2");
  await expect(handout).toContainText("Release write");
});

journey("the sheet of a practice set has its key only after Show answers", { hash: "?print#practice=clocks:2&seed=7" }, async ({ page }) => {
  for (let version = 0; version < 2; version += 1) {
    await expect(page.getByRole("switch")).toHaveCount(0);
    await button(page, "Show answers").click();
    await expect(page.getByRole("switch")).toBeVisible();
    await button(page, "Another version").click();
  }
});

journey("Share says that a lesson without graded tasks gives everyone 100%", { hash: link(HOMEWORK.split("## Exercise 1")[0]) }, async ({ page }) => {
  await button(page, "Share").click();
  await expect(page.locator("#share")).toContainText("gives 100% to everyone who reads it");
  await expect(page.locator("#share")).not.toContainText("reports a grade");
});
