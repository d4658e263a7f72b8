// A lesson on a projector and on paper. `crates/dynamo-session/tests/steps/lecture.rs` has the order of all slides.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, clean, fits, moment, notice, rested, text, tool } from "../helpers/page.mjs";
import { hosted, spliceHost } from "../helpers/hosted.mjs";
import { platform, recorded, responded } from "../helpers/scorm.mjs";
import { field, list, row, teach } from "../helpers/step-list.mjs";
import { opened } from "../helpers/support.mjs";
import { FREE, openAt } from "../helpers/views.mjs";
import { documents, yourWork } from "../helpers/work.mjs";

const slide = (page) => page.locator(".slide");

async function press(page) {
  await button(page, "Next step").press("PageDown");
  await rested(page);
}

async function pressUntil(page, wanted, check = async () => {}) {
  for (let presses = 0; !wanted.test(await slide(page).textContent()); presses += 1) {
    assert.ok(presses < 20, `no slide has ${wanted}`);
    await press(page);
    await check();
  }
}

journey("nothing answers a prediction about siblings, and the preview starts with its nodes up", FREE, async ({ page }) => {
  await openAt(page, "setup positions=even\nat 0s c1 put basket milk\nat 1s c2 put basket tea\nat 2s c1 get basket", 2_500_000);
  await tool(page, "Edit steps");
  for (const step of [1, 3]) {
    await row(page, step).click();
    await list(page).getByRole("radio", { name: "Predict" }).check();
    await field(page, "Question").fill("How many versions?");
    await field(page, "Option 1").fill("One");
    await field(page, "Option 2").fill("Two");
    await field(page, "Option 2 is correct").check();
  }
  await button(page, "Edit as Markdown").click();
  const starts = page.locator(".preview figure").filter({ hasText: "The starting state." });
  await expect(starts).toHaveCount(2);
  await expect(starts.filter({ hasText: /down|Conflict/ })).toHaveCount(0);
  await page.keyboard.press("Escape");

  await button(page, "Present").click();
  await expect(slide(page)).toContainText("Question 2");
  await expect(page.locator(".stage-room")).not.toContainText(/conflict|sibling/i);
  await press(page);
  await expect(page.locator(".stage-room")).toContainText("Conflict");
});

journey("a lesson made by clicking is presented and printed", FREE, async ({ page }) => {
  await teach(page);
  await button(page, "Present").press("Home");
  await button(page, "Present").click();
  await expect(slide(page)).toContainText("Three replicas store the basket.");
  await pressUntil(page, /Question 1/);
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("The write to n3 is held. Does the put wait for it?");
  await expect(slide(page).getByRole("listitem")).toHaveText(["1 No, two replicas are enough.", "2 Yes, until n3 has it."]);
  await press(page);
  await expect(slide(page).locator(".is-right")).toContainText("No, two replicas");
  await clean(page, "an answer");
  await pressUntil(page, /Exercise 1/);
  await expect(slide(page)).not.toContainText("through n3");
  await press(page);
  await expect(slide(page).locator(".solution")).toHaveText(/R is set to 1\.$/);
  await pressUntil(page, /c2 gets basket through n3\./);
  await button(page, "Exit").click();
  await expect(page.getByText("Presentation paused.")).toHaveCount(0);

  await button(page.getByRole("banner"), "Share").click();
  // The click tells the printout that its reader is the author, who gets the answers.
  const [printout] = await Promise.all([page.context().waitForEvent("page"), page.getByRole("link", { name: "Print all steps" }).click()]);
  await printout.waitForURL(/\?print/);
  const address = printout.url();
  await printout.close();
  await opened(page, address);
  await page.emulateMedia({ media: "print" });
  await expect(page.getByText("Three replicas store the basket.")).toHaveCount(1);
  await expect(page.getByText("The write of basket from n1 to n3 is held.")).toHaveCount(1);
  await expect(page.locator(".paper-answers")).toContainText("c2 gets basket through n3.");
  await expect(page.locator(".paper-part > :last-child figcaption")).toHaveText(["The starting state.", "The starting state."]);
  await expect(page.locator(".paper-part").last()).toHaveCSS("break-before", "page");
  for (const step of await page.locator("section:has(> figure)").all()) await expect(step).toHaveCSS("break-inside", "avoid");
  const pages = (await page.pdf({ format: "A4" })).toString("latin1").match(/\/Type \/Page\b/g).length;
  assert.ok(pages <= await page.locator("figure").count() / 2 + 2, `${pages} pages`);
});

for (const [width, height] of [[1024, 768], [1920, 1080]]) {
  journey(`every slide of a lesson fits ${width}×${height}`, { hash: "#lesson=two-writers-two-values", viewport: { width, height } }, async ({ page }) => {
    await page.keyboard.press("p");
    await pressUntil(page, /still be concurrent/, async () => {
      await expect.poll(() => slide(page).evaluate((it) => it.scrollHeight - it.clientHeight)).toBe(0);
      const size = await slide(page).evaluate((it) => parseFloat(getComputedStyle(it).fontSize));
      assert.ok(size >= height / 48, `the text has ${size} px`);
      await fits(page);
    });
  });
}

journey("presenting shows no graded answer in SCORM, and all of them with `clicker`", { hash: "#lesson=two-writers-two-values&step=5" }, async (visit) => {
  await button(visit.page, "Share").click();
  const [file] = await Promise.all([visit.page.waitForEvent("download"), button(visit.page, "SCORM package").click()]);
  await hosted(visit, platform(readFileSync(await file.path())), async (host, frame) => {
    await responded(frame);
    const before = await recorded(host);
    await button(frame, "Present").click();
    await pressUntil(frame, /This task is graded/);
    await press(frame);
    await expect(slide(frame)).toContainText("create a third sibling");
    await expect(frame.locator(".solution")).toHaveCount(0);
    await button(frame, "Exit").click();
    // Outside the presentation, the same key does not skip the exercise either.
    await button(frame, "Present").press("PageDown");
    await rested(frame);
    await expect(frame.locator(".lesson-place")).toHaveText(/\b5 of 6/);
    assert.deepEqual(await recorded(host), before);
    await expect(frame.getByRole("link", { name: "Open in the playground" })).toHaveCount(0);
    await button(frame, "Give me a tip").click();
    await expect.poll(async () => (await recorded(host)).suspend_data).toContain('"step":5');
  });
  await opened(visit.page, visit.url.replace("#", "?embed&clicker#"));
  await pressUntil(visit.page, /as a blind write/);
  await pressUntil(visit.page, /✓/);
});

journey("a step about the health chart has it on its slide", { hash: "#lesson=a-busy-friday&step=9" }, async ({ page }) => {
  await page.keyboard.press("p");
  await expect(slide(page)).toContainText("The day in one chart");
  await expect(page.locator(".health-chart text").first()).toBeInViewport();
});

const WORK = { hash: "#page=work" };
const WEEK = "dynamo-session/tests/driver/week-5.txt";

async function openFile(page, path) {
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button(page, "Open a file").click()]);
  await chooser.setFiles(fileURLToPath(new URL(`../../../crates/${path}`, import.meta.url)));
}

async function sharedLink(page) {
  await button(page.getByRole("banner"), "Share").click();
  const link = await page.locator(".share[aria-busy=false] #share-link").inputValue();
  await page.keyboard.press("Escape");
  return link;
}

journey("a question from the hall and a branch leave the students' link as it is", WORK, async ({ page }) => {
  await openFile(page, WEEK);
  await row(page, 1).waitFor();
  const link = await sharedLink(page);
  await yourWork(page);
  await button(documents(page), "Present").click();
  for (let presses = 0; presses < 3; presses += 1) await press(page);
  const [shown, now] = [await slide(page).textContent(), await moment(page)];
  await page.keyboard.press("Escape");
  await expect(button(page, "Resume slide 3")).toBeVisible();
  assert.deepEqual(await moment(page), now);
  assert.doesNotMatch(await text(page), /heal/);
  await clean(page, "the bar", { part: ".interruption" });
  await button(page, "Crash a replica").click();
  await page.getByRole("textbox", { name: "Value" }).press("Enter");
  await page.keyboard.press("PageDown");
  await expect(slide(page)).toContainText("3 of 7");
  await expect(slide(page)).toHaveText(shown);
  assert.deepEqual(await moment(page), now);
  await button(page, "Exit").click();

  await button(documents(page).first(), "Open").click();
  await row(page, 2).click();
  await button(page, "Close").click();
  await button(page, "Crash a replica").click();
  await button(page, "Edit steps").click();
  await page.getByText("Check answer").click();
  await button(page, "I have checked it").click();
  await expect(button(page, "I have checked it")).toHaveCount(0);
  await button(page, "Back to the original").click();
  assert.equal(await sharedLink(page), link);

  await row(page, 2).click();
  await button(page, "Add steps after step 2").click();
  await expect(page.locator(".time-step").getByText("heal").first()).toBeVisible();
  await page.reload();
  await page.getByText("Adding after step 2").waitFor();
  await clean(page, "adding steps", { part: ".adding" });
  await button(page, "Crash a replica").click();
  await button(page, "Done").click();
  await page.reload();
  await page.getByText("Check answer").waitFor();
  await expect(button(page, "Back to the original")).toHaveCount(0);
  await button(page, "Delete").click();
  await page.getByLabel("Caption", { exact: true }).fill("The line is cut.");
  await button(page.getByRole("banner"), "Share").click();
  await expect(page.getByRole("list", { name: "Warnings" })).toContainText("a new link");
});

journey("Share on a slide's copy offers the document, and Esc leaves that copy last", WORK, async ({ page }) => {
  await openFile(page, WEEK);
  await row(page, 1).waitFor();
  const link = await sharedLink(page);
  await yourWork(page);
  await button(documents(page), "Present").click();
  await press(page);
  await page.keyboard.press("Escape");
  await button(page.getByRole("banner"), "Share").click();
  await expect(page.locator("#share")).toContainText("only your copy of slide 1");
  await expect(page.locator("#share")).not.toContainText("whole run");
  await button(page, "Exit and share the document").click();
  await expect(page.locator("#share-link")).toHaveValue(link);

  await button(page.locator("#share"), "Present").click();
  await slide(page).waitFor();
  await page.keyboard.press("Escape");
  await button(page, "Crash a replica").click();
  await tool(page, "Log");
  await page.keyboard.press("Escape");
  await expect(page.getByText("Presentation paused.")).toBeVisible();
  await page.getByRole("textbox", { name: "Value" }).press("Escape");
  await expect(notice(page)).toContainText("Your work");
  await expect(list(page)).toBeVisible();
  await yourWork(page);
  await expect(documents(page)).toHaveCount(2);
});

journey("a student's link presents its answers only after Show answers, which is stored", WORK, async ({ page }) => {
  await openFile(page, WEEK);
  await row(page, 1).waitFor();
  const link = await sharedLink(page);
  await page.goto("about:blank");
  await opened(page, link.replace(/step=1$/, "step=7"));
  await page.keyboard.press("PageDown");
  await button(page, "Present").click();
  await press(page);
  await expect(slide(page)).toContainText("the open task gets 0 points");
  await expect(page.locator(".solution")).toHaveCount(0);
  await clean(page, "a withheld answer");
  await button(page, "Show answers").click();
  await pressUntil(page, /rent, books, fuel/);
  await button(page, "Exit").click();
  await page.reload();
  await expect(page.locator(".lesson")).toContainText("You earned 0 of 1 point");
});

journey("a student's link opens its source only after Show answers", WORK, async ({ page }) => {
  await openFile(page, WEEK);
  await row(page, 1).waitFor();
  const link = await sharedLink(page);
  await page.goto("about:blank");
  await opened(page, link);
  const dialog = page.getByRole("dialog");
  await tool(page, "Script and files");
  await expect(dialog).toContainText("the open task gets 0 points");
  await expect(dialog.getByRole("textbox")).toHaveCount(0);
  await page.keyboard.press("Escape");
  await button(page.getByRole("banner"), "Share").click();
  await expect(dialog).toContainText("the open task gets 0 points");
  await expect(dialog.getByText(/^(Markdown file|Save as a file|Print all steps)$/)).toHaveCount(0);
  await button(dialog, "Edit lesson").click();
  await page.getByRole("heading", { name: "Edit lesson" }).waitFor();
  await clean(page, "a withheld source", { part: "dialog" });
  await button(dialog, "Show answers").click();
  await expect(list(page)).toBeVisible();
  await page.goto("about:blank");
  await opened(page, link.replace(/step=1$/, "step=7"));
  await expect(page.locator(".lesson")).toContainText("You earned 0 of 1 point");
});

journey("Share exports the picture on screen, and a link to the first step", WORK, async ({ page }) => {
  await openFile(page, WEEK);
  await row(page, 6).click();
  await button(page.getByRole("banner"), "Share").click();
  const [file] = await Promise.all([page.waitForEvent("download"), button(page, "Image (SVG)").click()]);
  const picture = readFileSync(await file.path(), "utf8");
  assert.ok(picture.includes("books") && !picture.includes("Heal"));
  await expect(page.getByRole("button", { name: /Transcript|ShiViz/ })).toHaveCount(0);
  await expect(page.locator("#share-link")).toHaveValue(/&step=1$/);
  await page.getByLabel("Start at").selectOption("This step");
  await expect(page.locator("#share-embed")).toHaveValue(/step=6/);
  // The document remembers this choice.
  await page.getByLabel("Start at").selectOption("First step");
  await page.keyboard.press("Escape");
  await button(page, "Try as a student").click();
  await button(page, "See what happens").click();
  await button(page, "Next").click();
  await button(page.getByRole("banner"), "Share").click();
  await expect(page.locator("#share-link")).toHaveValue(/&step=1$/);
  await expect(page.locator("#share-embed")).not.toHaveValue(/step=2/);
  await page.getByRole("switch", { name: "Open at the current step" }).check();
  await expect(page.locator("#share-link")).toHaveValue(/&step=2$/);
});

journey("an author is warned of an unused block, and a student of a full storage", WORK, async ({ page }) => {
  await openFile(page, "dynamo-lessons/tests/cases/slips/require-typo.md");
  await expect(notice(page)).toContainText("Line 22");
  await button(page, "Share").click();
  await expect(page.getByRole("list", { name: "Warnings" })).toContainText("Mark it “dynamo-require”");
  await page.keyboard.press("Escape");
  await page.evaluate(() => {
    Storage.prototype.setItem = () => { throw new DOMException("", "QuotaExceededError"); };
  });
  await button(page, "Get").click();
  await expect(notice(page)).toContainText("Your progress is not saved");
});

journey("an exercise in a deck is solved on its slide and reported, without a score on screen", WORK, async (visit) => {
  await openFile(visit.page, "dynamo-lessons/tests/cases/slips/until-first.md");
  await button(visit.page, "Get").waitFor();
  await hosted(visit, spliceHost((await sharedLink(visit.page)).replace("#", "?embed&clicker#")), async (host, frame) => {
    await expect(slide(frame)).toContainText("Read it.");
    await button(frame, "Get").press("Space");
    await host.waitForFunction(() => globalThis.messages.some(({ score, completed }) => score === 1 && completed));
    await host.evaluate(() => frames[0].postMessage({ subject: "dynamo.step" }, "*"));
    await host.waitForFunction(() => globalThis.messages.some(({ subject }) => subject === "dynamo.end"));
    await expect(slide(frame)).toBeVisible();
    await button(frame, "Exit").click();
    await button(frame, "Next").click();
    await expect(frame.locator(".lesson")).not.toContainText(/score|point/);
  });
});
