// The homework of the teacher's guide, from the teacher's clicks to a student's moves on the teacher's screen.
import assert from "node:assert/strict";
import { expect } from "./expect.mjs";
import { inside } from "./hosts.mjs";
import { button, rested, text } from "./page.mjs";
import { answer, list, QUESTION, reachExercise, reachQuestion, TASK, teach } from "./step-list.mjs";
import { opened } from "./support.mjs";

export const handInText = (page) => page.getByLabel("Text to hand in");

// Returns what Share gives the teacher: a part of a course page, and the lesson's code.
// `link` is the address of another page of that course.
export async function makeHomework(page, url, link) {
  await page.goto("about:blank");
  await opened(page, `${url}#page=work`);
  await button(page, "Create a lesson").click();
  await button(page, "Add steps").click();
  await teach(page);
  await button(list(page), "Share").click();
  const embed = await page.getByLabel("Embed code", { exact: true }).inputValue();
  return { html: `<p><a href="${link}">Lecture notes</a></p>\n\n${embed}`, code: await page.locator(".hand-in-code").innerText() };
}

async function reloaded(page) {
  await page.reload();
  return inside(page.locator("iframe"));
}

async function afterLinkAndBack(page) {
  const course = page.url();
  await page.getByRole("link", { name: "Lecture notes" }).click();
  await page.waitForURL((url) => url.href !== course);
  await page.goBack();
  return inside(page.locator("iframe"));
}

// A student on a phone is interrupted after each part of the work, and hands it in. Returns the text.
export async function doHomework(page) {
  await page.setViewportSize({ width: 390, height: 664 });
  let frame = await inside(page.locator("iframe"));
  await reachExercise(frame);
  await frame.getByLabel("R", { exact: true }).selectOption("1");
  await rested(frame);
  // This get is not stale, and the teacher's solution has none like it.
  await frame.getByLabel("Send to", { exact: true }).selectOption("n1");
  await button(frame, "Get").click();
  await rested(frame);
  const attempt = await text(frame);

  frame = await reloaded(page);
  await frame.getByText(TASK).waitFor();
  assert.equal(await text(frame), attempt);
  frame = await afterLinkAndBack(page);
  assert.equal(await text(frame), attempt);
  await frame.getByLabel("Client", { exact: true }).selectOption("c1");
  await frame.getByLabel("Send to", { exact: true }).selectOption("n3");
  await button(frame, "Get").click();
  await frame.getByText("Goal reached.").waitFor();
  await reachQuestion(frame);
  await answer(frame, "R = 3");

  for (const interrupted of [reloaded, afterLinkAndBack]) {
    frame = await interrupted(page);
    await frame.getByRole("heading", { name: "Your score: 50%" }).waitFor();
    await expect(frame.getByRole("radio", { name: "R = 2" })).toBeDisabled();
  }
  await expect(frame.getByRole("link", { name: /^Open/ })).toContainText("without score");
  await button(frame, "Hand in").click();
  await frame.getByLabel("Your name").pressSequentially("Ada Lovelace");
  await button(frame, "Copy").click();
  await frame.getByText("Copied.").waitFor();
  return handInText(frame).inputValue();
}

// The teacher reads the text, and follows its link to the student's moves.
export async function checkHomework(page, handedIn, code) {
  assert.ok(handedIn.startsWith(`Name: Ada Lovelace\nTitle: Week 7: when is a read stale?\nCode: ${code}\nScore: 50% (1 of 2 points)\nAttempt: 1 on this device\n`), handedIn);
  assert.ok(handedIn.includes(`${QUESTION} Choose one.\nAnswer: (c) R = 3\nPoints: 0 of 1\n`), handedIn);
  assert.match(handedIn, /1\. set r=1\n {2}2\. c\d\.\d get basket via n1\n {2}3\. c1\.\d get basket via n3\n.*self-reported/s);
  await page.goto("about:blank");
  await page.setViewportSize({ width: 1440, height: 900 });
  await opened(page, handedIn.match(/^Watch.*: (\S+#run=\S+)$/m)[1]);
  assert.match(await text(page), /set r=1\n.* get basket via n1\n.* get basket via n3\n/);
  await button(page, "Play").click();
  // A caption passes, but the client keeps its result.
  await expect(page.locator(".stage-field")).toContainText("stale");
  await expect(page.locator(".lesson")).toHaveCount(0);
}
