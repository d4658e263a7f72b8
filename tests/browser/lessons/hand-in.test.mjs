// Homework on a static course page outlasts interruptions, and a student hands it in.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { expect } from "../helpers/expect.mjs";
import { checkHomework, doHomework, handInText, makeHomework } from "../helpers/hand-in.mjs";
import { hosted, scormHost } from "../helpers/hosted.mjs";
import { inside } from "../helpers/hosts.mjs";
import { hostJourney, journey } from "../helpers/journey.mjs";
import { button, clean, rested, text, tool, useSecondFallback } from "../helpers/page.mjs";
import { begun } from "../helpers/support.mjs";

const LESSON = "the-hint-that-comes-home";
const iframe = (url, fragment, more = "") => `<iframe src="${url}?embed#${fragment}" width="900" height="700" ${more}></iframe>`;

async function reloaded(page, depth = 1) {
  await page.reload();
  const outer = depth === 1 ? page : page.frameLocator("iframe");
  return inside(outer.locator("iframe"));
}

async function submitClocks(frame) {
  await frame.getByRole("radio").first().check();
  await frame.getByRole("textbox").fill("n1:9");
  await button(frame, "Submit").click();
  await frame.getByText("You earned 0 of 1 point.").waitFor();
}

async function crash(frame, node) {
  await frame.getByLabel("Node", { exact: true }).selectOption(node);
  await button(frame, "Crash").click();
  await rested(frame);
}

journey("the guide's homework is interrupted and handed in, and its link has the student's moves", { blank: true }, async (visit) => {
  const { html, code } = await makeHomework(visit.page, visit.url.split("#")[0], "notes.html");
  let handedIn;
  await hosted(visit, { html, files: { "notes.html": "<title>Notes</title>" } }, async (page) => {
    handedIn = await doHomework(page);
    // Another tab may be the next student's.
    const other = await page.context().newPage();
    await other.goto(page.url());
    const frame = await inside(other.locator("iframe"));
    await frame.getByText("Attempt 1, handed in as Ada Lovelace").waitFor();
    await expect(frame.getByText(/^2 of 2 tasks done · today, \d+:\d\d$/)).toBeVisible();
    await button(frame, "Start as another student").click();
    await frame.getByText("1 of 4").waitFor();
    await (await reloaded(other)).getByText("1 of 4").waitFor();
  });
  await checkHomework(visit.page, handedIn, code);
});

hostJourney("an embedded practice set keeps its problems and answers, and is copied without a permission", async (visit) => {
  const html = `${iframe(visit.url, "practice=clocks:2")}<textarea aria-label="Mail"></textarea>`;
  await hosted(visit, { html }, async (page, frame) => {
    const lesson = () => frame.locator(".lesson").innerText();
    await submitClocks(frame);
    const answered = await lesson();
    frame = await reloaded(page);
    await expect.poll(lesson).toBe(answered);
    await button(frame, "Next").click();
    await frame.getByRole("textbox").fill("1 2");
    frame = await reloaded(page);
    await expect(frame.getByRole("textbox")).toHaveValue("1 2");
    await submitClocks(frame);
    await button(frame, "Next").click();

    await button(frame, "Hand in").click();
    await button(frame, "Copy").click();
    await expect(frame.getByRole("alert")).toContainText("Enter your name");
    await page.keyboard.type("Bo");
    await button(frame, "Copy").click();
    await frame.getByText("Copied.").waitFor();
    const handedIn = await handInText(frame).inputValue();
    assert.match(handedIn, /^Name: Bo\n.*Problems: http\S+seed=\d+\n.*\[n1:9\]/s);
    const [download] = await Promise.all([page.waitForEvent("download"), button(frame, "Save as a file").click()]);
    assert.equal(readFileSync(await download.path(), "utf8"), handedIn);
    await page.getByLabel("Mail").press("ControlOrMeta+v");
    await expect(page.getByLabel("Mail")).toHaveValue(handedIn);
  });
});

hostJourney("an embed that may not store says so on every page", async (visit) => {
  const warning = (frame) => frame.getByText("This browser does not save your answers here.");
  await hosted(visit, { html: iframe(visit.url, "practice=clocks:1") }, async (page, frame) => {
    await button(frame, "Submit").waitFor();
    await expect(warning(frame)).toHaveCount(0);
    const refuse = (area) => page.addInitScript((name) => Object.defineProperty(window, name, { get() { throw new DOMException("", "SecurityError"); } }), area);
    await refuse("localStorage");
    frame = await reloaded(page);
    await frame.getByText("This browser saves your answers only in this tab.").waitFor();
    await refuse("sessionStorage");
    frame = await reloaded(page);
    await expect(warning(frame)).toBeVisible();
    await submitClocks(frame);
    await expect(warning(frame)).toHaveCount(1);
    await button(frame, "Next").click();
    await expect(button(frame, "Hand in")).toBeVisible();
    await expect(warning(frame)).toHaveCount(1);
  });
});

hostJourney("one answer serves two embeds of a lesson, and a host's late response withdraws the question", async (visit) => {
  const embed = iframe(visit.url, `lesson=${LESSON}&step=5`).replace("700", "400");
  const html = `<script>
    var subjects = [];
    addEventListener("message", ({ data }) => subjects.push(data.subject));
  </script>${embed}${embed}`;
  const question = (frame) => frame.getByRole("heading", { name: "Continue earlier work?" });
  await hosted(visit, { html }, async (page, frame) => {
    await crash(frame, "n5");
    const newTab = async () => {
      const tab = await page.context().newPage();
      await tab.goto(page.url());
      const frames = [await inside(tab.locator("iframe").first()), await inside(tab.locator("iframe").last())];
      for (const each of frames) await question(each).waitFor();
      return { tab, frames };
    };

    const chosen = await newTab();
    assert.deepEqual(await chosen.tab.evaluate(() => window.subjects.filter((it) => /^SPLICE.(send|report)/.test(it))), []);
    await button(chosen.frames[0], "Continue: Attempt 1").click();
    for (const each of chosen.frames) await expect.poll(() => text(each)).toContain("crash n5");

    const { tab, frames: [late] } = await newTab();
    await tab.evaluate(() => window.frames[0].postMessage({ subject: "SPLICE.getState.response", user_id: "bob" }, "*"));
    await expect(question(late)).toHaveCount(0);
    assert.ok(!(await text(late)).includes("crash n5"));
  });
});

hostJourney("a host gets no restored answer, and only the same student gets their moves back", async (visit) => {
  const html = `<script>
    var reports = [];
    addEventListener("message", ({ data }) => data.subject === "SPLICE.reportScoreAndState" && reports.push(data));
    var respond = (fields) => frames[0].postMessage({ subject: "SPLICE.getState.response", ...fields }, "*");
  </script>${iframe(visit.url, `lesson=${LESSON}&step=5`)}`;
  await hosted(visit, { html }, async (page, frame) => {
    const respond = async (student) => {
      await page.evaluate((id) => window.respond({ user_id: id, state: { step: 5 } }), student);
      await expect(frame.getByRole("link", { name: /^Open/ })).toHaveCount(0);
    };
    await useSecondFallback(frame);
    await button(frame, "Next").click();
    for (const name of [/^The hint records/, /^The hint is kept/]) await frame.getByRole("checkbox", { name }).check();
    await button(frame, "Submit").click();
    frame = await reloaded(page);
    await frame.getByRole("heading", { name: "Your score: 100%" }).waitFor();
    await respond("ada");
    await frame.getByText("Worth 1 of 1 point.").waitFor();
    await crash(frame, "n5");
    assert.deepEqual(await page.evaluate(() => window.reports.filter(({ score }) => score > 0)), []);

    for (const [student, hasMove] of [["bob", false], ["ada", true]]) {
      frame = await reloaded(page);
      await respond(student);
      assert.equal((await text(frame)).includes("crash n5"), hasMove, student);
    }

    // The host names another student while the embed stays open.
    await frame.evaluate(() => { window.isAdas = true; });
    await page.evaluate(() => window.respond({ user_id: "bob", state: { step: 5 } }));
    await frame.waitForFunction(() => window.dynamo && !window.isAdas, null, { polling: 50 });
    await respond("bob");
    assert.ok(!(await text(frame)).includes("crash n5"));
  });
});

hostJourney("SCORM: a reload keeps the moves of an exercise, and there is nothing to hand in", async (visit) => {
  const stored = { "cmi.core.student_id": "ada", "cmi.core.lesson_status": "incomplete", "cmi.suspend_data": '{"step":5}' };
  await hosted(visit, scormHost(LESSON, stored), async (page, frame) => {
    await crash(frame, "n5");
    frame = await reloaded(page, 2);
    await expect.poll(() => text(frame)).toContain("crash n5");
    await frame.evaluate(() => parent.eval('frames[0].postMessage({ subject: "dynamo.set", step: 6 }, "*")'));
    await button(frame, "Submit").waitFor();
    await expect(button(frame, "Hand in")).toHaveCount(0);
  });
});

hostJourney("behind a host, what a student has entered survives a reload, and no other student sees it", async (visit) => {
  const cases = [
    [`lesson=${LESSON}&step=6`, (frame) => frame.getByRole("checkbox").first(), (box) => box.check(), (box) => box.isChecked()],
    ["lesson=two-writers-two-values&step=5", (frame) => frame.locator(".exercise textarea"), (field) => field.fill("figs"), async (field) => await field.inputValue() === "figs"],
    ["practice=clocks:1&seed=7", (frame) => frame.locator(".problem input.input").first(), (field) => field.fill("[n1:9]"), async (field) => await field.inputValue() === "[n1:9]"],
  ];
  for (const [fragment, control, enter, isEntered] of cases) {
    await hosted(visit, { html: iframe(visit.url, fragment) }, async (page, frame) => {
      const respond = async (student) => {
        await control(frame).waitFor();
        await page.evaluate((id) => frames[0].postMessage({ subject: "SPLICE.getState.response", user_id: id, state: {} }, "*"), student);
        await expect(frame.getByRole("link", { name: /^Open/ })).toHaveCount(0);
      };
      await respond("ada");
      await enter(control(frame));
      for (const [student, isKept] of [["bob", false], ["ada", true]]) {
        frame = await reloaded(page);
        await respond(student);
        await expect.poll(() => isEntered(control(frame)), { message: `${student}, ${fragment}` }).toBe(isKept);
      }
    });
  }
});

journey("the page hands in moves from before a reload, and Share has its code and stores nothing", { hash: `#lesson=${LESSON}&step=5` }, async ({ page }) => {
  await useSecondFallback(page);
  await button(page, "Next").click();
  await page.reload();
  await begun(page);
  await button(page, "Hand in").click();
  await page.getByText("1 task is not answered yet").waitFor();
  await clean(page, "Hand in", { part: "dialog" });
  const handedIn = await handInText(page).inputValue();
  assert.match(handedIn, /1\. crash n3\n {2}2\. crash n4\n/);
  await button(page, "Close").click();

  await tool(page, "Share");
  assert.ok(handedIn.includes(`Code: ${await page.locator(".hand-in-code").innerText()}\n`));
  const preview = await inside(page.getByTitle("Preview of the embed"));
  await page.evaluate(() => frames[0].postMessage({ subject: "dynamo.set", step: 2 }, "*"));
  await preview.getByText("2 of 6").waitFor();
  assert.deepEqual(await page.evaluate(() => Object.keys(sessionStorage).filter((key) => key.includes("embedded"))), []);
});
