// Lessons on the page: left and resumed, explained, printed, and opened from a file.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { listen } from "../helpers/access.mjs";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { markdown, NAMES } from "../helpers/lessons.mjs";
import { answer, ask, button, card, END, onRing, tool } from "../helpers/page.mjs";

const { version } = JSON.parse(readFileSync(new URL("../../../package.json", import.meta.url), "utf8"));
const lesson = (page) => page.getByRole("article");

journey("a reader of the first lesson can go on to free play", { hash: "#lesson=a-write-while-a-node-is-dead" }, async ({ page, url }) => {
  await page.getByRole("heading", { name: "A store that stays writeable when servers fail" }).waitFor();
  await button(page, "Play").click();
  await page.getByText(/each store a replica/).waitFor();
  // Time stands still where the step is over.
  await button(page, "Play").waitFor();
  await button(page, "Next").click();
  // A reload, even without the #, knows that somebody was here before.
  await page.goto(`${url.split("#")[0]}#free`);
  await page.reload();
  await ask(page, "Put");
  await answer(page).getByText(/^Put succeeded in/).waitFor();
  await tool(page, "Lessons");
  await page.getByRole("link", { name: /^1\. / }).getByText("step 2").waitFor();
});

journey("a reader tries something in between, and comes back to the step", { hash: "#lesson=a-write-while-a-node-is-dead&step=2" }, async ({ page }) => {
  await page.getByRole("heading", { name: "A node crashes" }).waitFor();
  await button(page, "Leave for free play").click();
  await ask(page, "Put", { value: "tea" });
  await answer(page).getByText(/^Put succeeded in/).waitFor();
  await button(page, "Back to the lesson, step 2").click();
  await page.getByRole("heading", { name: "A node crashes" }).waitFor();
  assert.ok(!(await page.evaluate(() => dynamo.text())).includes("tea"));
  assert.equal((await page.evaluate(() => dynamo.branches())).length, 1, "what was done is a branch");
});

journey("what a text speaks of is lit on the ring, and a term explains itself", { hash: "#lesson=the-hint-that-comes-home" }, async ({ page }) => {
  await lesson(page).getByText("n3", { exact: true }).first().hover();
  await page.locator(".stage .node.picked").waitFor();
  assert.equal(await page.locator(".stage .node.picked").count(), 1);
  await lesson(page).getByText("n3", { exact: true }).first().click();
  await card(page).getByRole("heading", { name: "Node n3" }).waitFor();
  await page.goto(page.url().replace(/#.*/, "#lesson=when-the-keeper-dies-too"));
  await button(page, "See what happens").click();
  await page.evaluate((end) => dynamo.seek(end), END);
  await button(page, "hint").click();
  const note = page.getByRole("note");
  const [run] = await Promise.all([page.waitForEvent("popup"), note.getByRole("link", { name: "See an example" }).click()]);
  await run.getByRole("heading", { name: "hint" }).waitFor();
  await run.close();
});

journey("a lesson from a file is played, and markup in it stays text", { hash: "#free" }, async ({ page }) => {
  const text = markdown("gossip").replace("# Gossip", "# My own <img src=x onerror=alert(1)>");
  await tool(page, "Script");
  await page.getByLabel("Script of this run").fill(text);
  await button(page, "Apply").click();
  await lesson(page).getByText(/^My own <img/).waitFor();
  // It is still there after a reload, and to be written on.
  await page.reload();
  await lesson(page).getByText(/^My own <img/).waitFor();
  await tool(page, "Script");
  assert.equal(await page.getByLabel("Lesson in Markdown").inputValue(), text);
  for (const [event, wrong] of [
    ["change-herd by=n1", /^line \d+: change-herd is not an event; did you mean `change-received`\?/],
    ["hint-kept", /^line \d+: this step's event never occurs in this run/],
  ]) {
    await page.getByLabel("Lesson in Markdown").fill(text.replace("until change-received by=n1\n", `until ${event}\n`));
    await button(page, "Apply").click();
    await page.getByRole("alert").getByText(wrong).waitFor();
  }
});

journey("on a phone the next thing to read is in sight", { hash: "#lesson=a-write-while-a-node-is-dead", viewport: { width: 390, height: 700 }, hasTouch: true, isMobile: true }, async ({ page }) => {
  const inSight = (thing) => thing.evaluate((it) => {
    const { x, y, width, height } = it.getBoundingClientRect();
    const seen = document.elementFromPoint(x + width / 2, y + height / 2);
    return it.contains(seen);
  });
  await button(page, "See what happens").tap();
  for (const heading of ["A node crashes", "When does the next write succeed?"]) {
    await button(page, "Next").waitFor();
    assert.ok(await inSight(button(page, "Next")), `Next, before ${heading}`);
    await button(page, "Next").tap();
    assert.ok(await inSight(page.getByRole("heading", { name: heading })), heading);
    if (heading === "A node crashes") await button(page, "See what happens").tap();
  }
});

journey("a link to a lesson leads to its step", { hash: "#lesson=gossip&step=2" }, async ({ page, url }) => {
  await button(page, "Share").click();
  // The link of a graded lesson is final only once the server has confirmed the version's directory.
  await expect(page.getByLabel("Link to this run")).toHaveValue(url.replace("#", `${version}/#`));
  await expect(page.getByLabel("Embed code")).toHaveValue(/embed#lesson=gossip&amp;step=2" title="Gossip"/);
});

journey("a handout shows the values of its versions, and keeps the answers for its last page", { hash: "?print#lesson=a-write-while-a-node-is-dead" }, async ({ page }) => {
  const text = await page.getByRole("article").innerText();
  const [questions, answers] = text.split(/^Answers$/m);
  for (const answer of ["after 20 ms", "Four of five", "Waiting for a timeout", "Nothing at all"]) {
    assert.ok(!questions.includes(answer) && answers.includes(answer), answer);
  }
  assert.ok((await page.locator("figure").first().locator("text.value").allTextContents()).includes("milk"));
});

journey("the list of lessons leads to the page for teachers", { hash: "#free" }, async ({ page, context }) => {
  await tool(page, "Lessons");
  const opening = context.waitForEvent("page");
  await page.getByRole("link", { name: "For teachers: handouts, SCORM packages, embeds" }).click();
  await (await opening).getByRole("heading", { name: /for teachers$/ }).waitFor();
});

journey("a lesson prints as a handout with pictures, and teachers have a page", { hash: "?print#lesson=gossip" }, async ({ page, url }) => {
  await page.getByRole("heading", { name: "Gossip", level: 1 }).waitFor();
  assert.ok(await page.locator("figure svg .node").count() > 10);
  await page.goto(url.replace(/\?.*/, "?print"));
  await page.getByRole("heading", { name: /for teachers$/ }).waitFor();
  assert.equal(await page.getByRole("link", { name: "Handout" }).count(), NAMES.length);
});

journey("a frame shows a lesson with its ring", { hash: "?embed#lesson=gossip", viewport: { width: 720, height: 560 } }, async ({ page }) => {
  await page.getByRole("heading", { name: "One node knows" }).waitFor();
  assert.ok(await onRing(page, "n1").isVisible());
});

journey("an exercise names a slow coordinator, and hides its requirements", { hash: "#lesson=one-request-in-a-thousand&step=5" }, async ({ page }) => {
  await lesson(page).getByLabel("R", { exact: true }).selectOption("2");
  await lesson(page).getByLabel("Send to").selectOption("n3");
  await ask(page, "Get");
  await page.getByText(/^The slow n3 coordinated the get/).waitFor();
  assert.equal(await page.getByText("Goal reached.").count(), 0);
  await lesson(page).getByLabel("Send to").selectOption("n1");
  await ask(page, "Get");
  await page.getByText("Goal reached.").waitFor();
  assert.equal(await lesson(page).locator("pre").count(), 0);
});

async function readFromN3(page) {
  await lesson(page).getByLabel("Send to").selectOption("n3");
  await lesson(page).getByLabel("R", { exact: true }).selectOption("1");
  await ask(page, "Get");
  await page.getByText("Goal reached.").waitFor();
}

journey("a wrong attempt is explained, and Start over keeps the hints", { hash: "#lesson=n-r-and-w&step=5" }, async ({ page }) => {
  const heard = await listen(page);
  await button(page, "Give me a tip").click();
  assert.equal(await button(page, "Start over").count(), 0);
  await ask(page, "Get");
  await page.getByText(/^The get did not return the old value/).waitFor();
  await expect.poll(async () => String(await heard())).toContain("The get did not return the old value");
  await page.reload();
  await button(page, "Start over").click();
  await button(page, "Start over").waitFor({ state: "detached" });
  await lesson(page).getByText("Which replica has not received the last write?").waitFor();
  await readFromN3(page);
});

journey("the tokens that a lesson speaks of are on the ring", { hash: "#lesson=three-ways-to-cut-a-ring" }, async ({ page }) => {
  const ticks = page.locator(".stage .pointer");
  await page.getByRole("list", { name: "What do you think?" }).getByRole("button").first().click();
  await button(page, "Next").waitFor();
  assert.deepEqual([await ticks.count(), await ticks.and(page.locator(".joining")).count()], [15, 3]);
  await page.evaluate(() => { location.hash = "lesson=a-node-joins"; });
  await button(page, "See what happens").click();
  await button(page, "Next").waitFor();
  await lesson(page).getByText("n5", { exact: true }).first().hover();
  await page.locator(".stage").getByText("n5 will have 1 token").waitFor();
});

journey("a lesson links to the paper's figure", { hash: "#lesson=the-ring-and-its-walk&step=4" }, async ({ page }) => {
  const [figure] = await Promise.all([page.waitForEvent("popup"), page.getByRole("link", { name: "Figure 2" }).click()]);
  await onRing(figure, "G").waitFor();
  await figure.close();
});

journey("an exercise can be solved after playing past its start", { hash: "#lesson=n-r-and-w&step=5" }, async ({ page }) => {
  await page.evaluate((end) => dynamo.seek(end), END);
  await readFromN3(page);
});

journey("on a phone the feedback is in sight, and outside the sheet with the controls", { hash: "#lesson=n-r-and-w&step=5", viewport: { width: 360, height: 780 } }, async ({ page }) => {
  await ask(page, "Get");
  await button(page, "Start over").waitFor();
  const [feedback, sheet] = await Promise.all([".lesson-feedback", ".desk"].map((it) => page.locator(it).boundingBox()));
  assert.ok(feedback.y >= 0 && feedback.y + feedback.height <= sheet.y);
  await button(page, "Start over").click();
  await button(page, "Start over").waitFor({ state: "detached" });
});

journey("the first lesson shows points only where a platform grades it", { hash: "#lesson=a-write-while-a-node-is-dead&step=5" }, async ({ page, url }) => {
  const grading = /\bpoints?\b|score|graded/;
  await button(page, "Give me a tip").waitFor();
  assert.doesNotMatch(await lesson(page).innerText(), grading);
  await page.goto(url.replace("step=5", "step=99"));
  await button(page, "Submit").first().waitFor();
  assert.doesNotMatch(await lesson(page).innerText(), grading);

  await page.goto(url.replace("#", "?embed#"));
  await button(page, "Give me a tip").waitFor();
  assert.doesNotMatch(await lesson(page).innerText(), grading);
  await page.evaluate(() => postMessage({ subject: "SPLICE.getState.response" }, "*"));
  await page.getByText(/^Worth 1 of 1 point/).waitFor();
});
