// The list of steps: captions, changes, and the way from clicks to a graded exercise.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { back, button, card, clean, fits, onRing, rested, seek, text, tool } from "../helpers/page.mjs";
import { hosted } from "../helpers/hosted.mjs";
import { answer, field, list, QUESTION, reachExercise, reachQuestion, row, solve, TASK, teach } from "../helpers/step-list.mjs";
import { opened } from "../helpers/support.mjs";
import { FREE, openAt, perform } from "../helpers/views.mjs";

const caption = (page) => page.locator(".caption");
const labels = (page) => list(page).locator(".step-label");

journey("clicks become a lesson that a student solves in an iframe", FREE, async (visit) => {
  const { page } = visit;
  await teach(page);
  await clean(page, "a graded question", { part: ".tool" });
  await list(page).getByRole("button", { name: /stale get/ }).click();
  await expect(list(page).locator(".loopholes")).toHaveText("");
  const verdicts = list(page).getByRole("table", { name: "Trial attempts" }).getByRole("row");
  await expect(field(page, "A client gets a stale read")).toBeChecked();
  for (const [who, verdict] of [["only c2", "does not"], ["any client", "solves it"]]) {
    await list(page).getByRole("combobox", { name: /stale read/ }).selectOption(who);
    await expect(verdicts).toHaveText([/Your clicks.*solves it/, /Only waiting.*does not/, /Without “set r=1”.*does not/, /Without “c2 get”.*does not/, new RegExp(`By c1.*${verdict}`)]);
  }
  await clean(page, "the list", { part: ".tool" });

  await button(page, "Try as a student").click();
  await reachExercise(page);
  await onRing(page, "Held").press("Enter");
  await expect(button(card(page), "Release")).toBeVisible();
  await expect(page.getByRole("button", { name: /^Get through/ })).toHaveCount(0);
  await back(page).click();
  await expect(page.locator(".lesson-place")).toHaveText(/3 of 4$/);
  const buttons = page.getByRole("region", { name: "Exercise" }).getByRole("button");
  await expect(buttons).toHaveText(["Get"]);
  for (let press = 0; press < 10; press += 1) {
    await perform(page, "Get");
    await expect(page.locator(".lesson-feedback:not(.is-waiting)")).toBeVisible();
  }
  await button(page, "Start over").click();
  await page.getByLabel("R", { exact: true }).selectOption("1");
  for (const [node, verdict] of [["n1", /^The goal is/], ["n1", /^The goal is/], ["n2", "After these steps, the intended solution no longer works."]]) {
    await page.getByLabel("Send to", { exact: true }).selectOption(node);
    await perform(page, "Get");
    await expect(page.locator(".lesson-feedback")).toContainText(verdict);
  }
  await button(page, "Start over").click();
  await solve(page);
  await button(page, "Back to the steps").click();
  await page.reload();
  await expect(field(page, "Task")).toHaveValue(TASK);
  await expect(list(page).getByRole("list", { name: "Graded questions" })).toContainText(QUESTION);

  await button(list(page), "Share").click();
  await expect(page.getByRole("dialog").getByRole("button", { name: /SCORM/ })).toBeEnabled();
  await hosted(visit, { html: await page.getByLabel("Embed code", { exact: true }).inputValue() }, async (_, frame) => {
    await solve(frame);
    await reachQuestion(frame);
    await expect(frame.getByText("Select all that apply")).toHaveCount(0);
    await frame.getByRole("radio", { name: "R = 3" }).check();
    await answer(frame, "R = 2");
    await frame.getByText(/^Your score: .*100%/).waitFor();
  });
});

journey("a button that passes is named beside the task, and the lesson can still be shared", FREE, async ({ page }) => {
  await openAt(page, "setup positions=even\nat 0s c1 put basket milk\nat 1s set r=1\nat 2s c1 get basket via n2", 2_500_000);
  await tool(page, "Edit steps");
  await list(page).getByRole("button", { name: /^\d c1 get/ }).click();
  await list(page).getByRole("radio", { name: "Do it themselves" }).check();
  await field(page, "Task").fill("Read through n2.");
  const warning = list(page).getByText("A student who presses “Get” and changes nothing gets the point.");
  await expect(warning).toBeVisible();
  await button(list(page), "Share").click();
  await expect(page.getByRole("dialog").getByRole("button", { name: /SCORM/ })).toBeEnabled();
  await page.keyboard.press("Escape");
  const first = field(page, "Students take over at");
  await first.selectOption(await first.getByRole("option", { name: /set R/ }).getAttribute("value"));
  await expect(field(page, "R is set to 1")).toBeChecked();
  await expect(list(page).locator(".loopholes[aria-busy=false]")).toHaveText("");
});

journey("one key requires the action at which students take over", FREE, async ({ page }) => {
  await openAt(page, "setup mode=strict positions=even\nat 0s crash n2\nat 0s crash n3\nat 1s set r=1\nat 2s c1 get basket via n1", 2_500_000);
  await tool(page, "Edit steps");
  await list(page).getByRole("button", { name: /^\d c1 get/ }).click();
  await list(page).getByRole("radio", { name: "Do it themselves" }).check();
  const first = field(page, "Students take over at");
  await first.selectOption(await first.getByRole("option", { name: /set R/ }).getAttribute("value"));
  await expect(list(page).getByText("The goal does not require that R is set to 1")).toBeVisible();
  await button(page, "Require it").press("Enter");
  await expect(field(page, "R is set to 1")).toBeChecked();
  await expect(button(page, "Require it")).toHaveCount(0);
  await expect(field(page, "R is set to 1")).toBeFocused();
});

journey("Markdown returns to the list if that can show it, and an unfinished lesson is not shared", FREE, async ({ page }) => {
  await perform(page, "Put");
  await button(page.getByRole("banner"), "Share").click();
  await button(page.getByRole("dialog"), "Edit steps").click();
  await list(page).getByRole("radio", { name: "Do it themselves" }).check();
  await button(list(page), "Share").click();
  await page.getByRole("dialog").getByText("Step 1: Enter the task.").first().waitFor();
  await page.keyboard.press("Escape");
  const long = "Why? ".repeat(69) + "Tell!";
  await field(page, "Task").fill(long);
  await list(page).getByRole("radio", { name: "Do it themselves" }).focus();
  for (const key of ["Left", "Left", "Right", "Right"]) await page.keyboard.press(`Arrow${key}`);
  await expect(field(page, "Task")).toHaveValue(long);
  await expect(field(page, "Task")).toHaveAccessibleDescription("350 of 1000 characters");
  await field(page, "Task").fill("Write.");

  const source = page.locator("#run-text-area");
  const edit = async (from, to) => {
    await button(page, "Edit as Markdown").click();
    await source.fill((await source.inputValue()).replace(from, to));
    await button(page.getByRole("dialog"), "Apply").click();
  };
  await edit("Write.", "Write a value.");
  await expect(field(page, "Task")).toHaveValue("Write a value.");
  await edit("a value", "a *value*");
  await page.getByText("so it stays Markdown").first().waitFor();
  await tool(page, "Edit lesson");
  await expect(source).toHaveValue(/Write a \*value\*/);
});

journey("a title and a caption stay text, and reach a link, a reload, Present and print", FREE, async ({ page, url }) => {
  const typed = "<b>n3</b> is “größer” # 1";
  await perform(page, "Put");
  await button(page, "Share").click();
  await page.getByLabel("Title", { exact: true }).fill("Week 7");
  await page.keyboard.press("Escape");
  await button(page, "Edit steps").click();
  await expect(field(page, "Title")).toHaveValue("Week 7");
  await field(page, "Caption").pressSequentially(typed);
  await expect(caption(page)).toHaveText(typed);
  await button(page, "Undo").click();
  await expect(field(page, "Caption")).toHaveValue("");
  await button(page, "Redo").click();
  await page.reload();
  await expect(caption(page)).toHaveText(typed);
  await button(page, "Present").click();
  await expect(page.getByRole("heading", { name: "Week 7" })).toBeVisible();

  const link = await page.evaluate(() => dynamo.link());
  await opened(page, `${url.split("#")[0]}?print#${link}`);
  await expect(page.getByRole("heading", { name: "Week 7" })).toBeVisible();
  await expect(page.locator("figcaption")).toHaveText(typed);
});

journey("steps are changed, moved and deleted, and an impossible one says why", FREE, async ({ page }) => {
  await openAt(page, "setup nodes=5\nat 1s c1 put basket milk\nat 2s crash n3\nat 3s restart n3", 1_900_000);
  await tool(page, "Edit steps");
  await list(page).getByText("Change this step").click();
  await field(page, "Value").fill("tea");
  await button(page, "Change the client, key or options").click();
  await field(page, "Commands").fill((await field(page, "Commands").inputValue()).replace("basket", "cart"));
  await button(page, "Apply").click();
  assert.match(await text(page), /put cart "tea"/);
  await field(page, "View").selectOption("Replicas");
  await expect(page.getByRole("tabpanel", { name: "Replicas" })).toBeVisible();

  await row(page, 2).click();
  await list(page).getByText("Change this step").click();
  await field(page, "Commands").fill("crash n9");
  await button(page, "Apply").click();
  await expect(list(page).getByRole("alert")).toContainText("no n9");
  await button(page, "Move down").press("Enter");
  await expect(list(page).getByText("“restart n3” is impossible here: n3 is up.")).toBeVisible();
  await expect(row(page, 3)).toBeFocused();
  await button(page, "Move up").press("Enter");
  await expect(button(page, "Move up")).toBeFocused();
  await expect(labels(page)).toHaveText([/^put/, "crash n3", "restart n3"]);
  await button(list(page), "Delete").press("Enter");
  await expect(labels(page)).toHaveCount(2);
  await page.keyboard.press("Control+z");
  await expect(labels(page)).toHaveCount(3);
});

journey("leaving a step's field applies it, and a wrong text is kept with its error", { ...FREE, viewport: { width: 1280, height: 585 } }, async ({ page }) => {
  await openAt(page, "setup nodes=5\nat 1s crash n3\nat 2s c1 put basket milk", 2_900_000);
  await tool(page, "Edit steps");
  await row(page, 2).click();
  await list(page).getByText("Change this step").click();
  await expect(button(page, "Apply")).toBeInViewport({ ratio: 1 });
  await field(page, "Value").fill("jam");
  await page.keyboard.press("Tab");
  await expect(button(page, "Apply")).toBeFocused();
  assert.match(await text(page), /put basket "jam"/);
  await field(page, "Value").fill("eggs");
  await page.reload();
  await row(page, 2).click();
  await expect(list(page).getByRole("alert")).toContainText("not in the run");
  await field(page, "Value").fill("tea");
  await page.locator(".scrubber").click({ position: { x: 30, y: 20 } });
  await expect(field(page, "Value")).toHaveCount(0);
  assert.match(await text(page), /put basket "tea"/);

  await list(page).getByText("Change this step").click();
  await field(page, "Commands").fill("crsh n2");
  await button(page, "Apply").click();
  await expect(field(page, "Commands")).toBeFocused();
  await button(page, "Discard edits").click();
  await expect(field(page, "Commands")).toHaveValue("crash n3");
  await field(page, "Commands").fill("at 5s crash n2");
  await button(page, "Apply").click();
  await expect(list(page).getByRole("alert")).toContainText("remove “at” and the time");
  await expect(button(page, "Apply")).toBeInViewport({ ratio: 1 });
  await button(page, "Move down").click();
  await expect(labels(page)).toHaveText([/^put/, "crash n3"]);
  await page.reload();
  await row(page, 2).click();
  await expect(field(page, "Commands")).toHaveValue("at 5s crash n2");
  await expect(list(page).getByRole("alert")).toBeVisible();

  await field(page, "Commands").fill("crash n9");
  await page.locator(".scrubber").click({ position: { x: 30, y: 20 } });
  await expect(row(page, 2)).toContainText("Edit not applied");
  await row(page, 2).click();
  await expect(field(page, "Commands")).toHaveValue("crash n9");

  await field(page, "Commands").fill("crash n1 n2");
  await button(page, "Apply").click();
  await expect(labels(page)).toHaveText([/^put/, "crash n1, n2"]);
  await button(page, "Undo").click();
  await expect(labels(page)).toHaveText([/^put/, "crash n3"]);
  await row(page, 2).click();
  await expect(page.locator("#step-text")).toHaveValue("crash n3");
});

journey("equal steps do not share an edit, and a field stays when the number of steps changes", FREE, async ({ page }) => {
  await openAt(page, "setup nodes=5\nat 1s crash n3\nat 2s restart n3\nat 3s crash n3\nat 4s c1 put basket milk", 4_900_000);
  await tool(page, "Edit steps");
  await row(page, 1).click();
  await list(page).getByText("Change this step").click();
  await field(page, "Commands").fill("crash n9");
  await button(page, "Apply").click();
  await row(page, 2).click();
  await expect(row(page, 1)).toContainText("Edit not applied");
  await expect(row(page, 3)).not.toContainText("Edit not applied");
  await row(page, 3).click();
  await list(page).getByText("Change this step").click();
  await expect(field(page, "Commands")).toHaveValue("crash n3");

  const steps = await labels(page).count();
  await field(page, "Commands").fill("crash n1 n2 n3");
  await button(page, "Apply").click();
  await expect(labels(page)).not.toHaveCount(steps);
  await expect(field(page, "Commands")).toBeFocused();
});

journey("Enter applies a step's value, and an emptied field deletes nothing", FREE, async ({ page }) => {
  await openAt(page, "setup nodes=5\nat 1s crash n3\nat 2s c1 put basket milk", 2_900_000);
  await tool(page, "Edit steps");
  await row(page, 2).click();
  await list(page).getByText("Change this step").click();
  await field(page, "Value").fill("jam");
  await page.keyboard.press("Shift+Enter");
  await page.keyboard.type("tea");
  await page.keyboard.press("Enter");
  await expect(field(page, "Value")).toHaveValue("jam\ntea");
  assert.match(await text(page), /put basket "jam\\ntea"/);

  await row(page, 1).click();
  await list(page).getByText("Change this step").click();
  await field(page, "Commands").fill("");
  await page.keyboard.press("Tab");
  await expect(list(page).getByRole("alert")).toContainText("choose Delete");
  await expect(row(page, 1)).toContainText("crash n3");
});

journey("a restored edit can still be discarded after it is shown as commands", FREE, async ({ page }) => {
  await openAt(page, "setup nodes=5\nat 1s c1 put basket milk", 1_900_000);
  await tool(page, "Edit steps");
  await list(page).getByText("Change this step").click();
  await field(page, "Value").fill("eggs");
  await page.reload();
  await button(page, "Change the client, key or options").click();
  await expect(field(page, "Commands")).toHaveValue(/eggs/);
  await expect(list(page).getByRole("alert")).toContainText("not in the run");
  await button(page, "Discard edits").click();
  await expect(field(page, "Value")).toHaveValue("milk");
});

journey("the header shows the document's name only where it can be read", FREE, async ({ page }) => {
  await openAt(page, "setup nodes=5\nat 1s crash n3", 1_900_000);
  await tool(page, "Edit steps");
  await field(page, "Caption").fill("Down.");
  const name = page.locator(".editing > b");
  await expect(name).toBeVisible();
  await page.setViewportSize({ width: 390, height: 664 });
  await expect(name).toBeHidden();
});

journey("a deleted step does not pass its edit on to an equal one", FREE, async ({ page }) => {
  await openAt(page, "setup nodes=5\nat 1s crash n3\nat 2s restart n3\nat 3s crash n3", 3_900_000);
  await tool(page, "Edit steps");
  await row(page, 1).click();
  await list(page).getByText("Change this step").click();
  await field(page, "Commands").fill("crash n9");
  await button(page, "Apply").click();
  await button(list(page), "Delete").click();
  await expect(labels(page)).toHaveText(["rejected", "crash n3"]);
  await row(page, 2).click();
  await expect(page.locator("#step-text")).toHaveValue("crash n3");
  await button(page, "Undo").click();
  await row(page, 1).click();
  await expect(page.locator("#step-text")).toHaveValue("crash n9");
});

journey("an edit that is not applied outlasts the first change of an example", { hash: "#open=the-read-that-missed" }, async ({ page }) => {
  await tool(page, "Edit steps");
  await row(page, 1).click();
  await list(page).getByText("Change this step").click();
  await page.locator("#step-text").fill("crsh n2");
  await row(page, 2).focus();
  await page.keyboard.press("Enter");
  await expect(row(page, 1)).toContainText("Edit not applied");
  await field(page, "Caption").fill("Mine");
  await expect(caption(page)).toHaveText("Mine");
  await expect(row(page, 1)).toContainText("Edit not applied");
  await button(page, "Undo").click();
  await expect(caption(page)).not.toHaveText("Mine");
  await expect(row(page, 1)).toContainText("Edit not applied");
});

journey("an unapplied edit of an example is kept in a copy, and Share names it", { hash: "#open=the-read-that-missed" }, async ({ page }) => {
  await tool(page, "Edit steps");
  await row(page, 1).click();
  await list(page).getByText("Change this step").click();
  await page.locator("#step-text").fill("");
  await page.keyboard.type("crsh n2");
  await expect(page.locator("#step-text")).toBeFocused();
  await button(list(page), "Share").click();
  await expect(page.getByRole("list", { name: "Warnings" })).toContainText("Your edit of step 1");

  const later = await page.context().newPage();
  await later.goto(page.url().replace(/#.*/, "#free"));
  await tool(later, "Your work");
  await button(later.getByRole("listitem").filter({ hasText: "your copy" }), "Open").click();
  await tool(later, "Edit steps");
  await row(later, 1).click();
  await expect(later.locator("#step-text")).toHaveValue("crsh n2");
});

journey("Share names an exercise whose step an edit has removed", FREE, async ({ page }) => {
  await openAt(page, "setup nodes=5 seed=2424\nat 1s crash n3\nat 2s c1 put basket milk\n# [handoff part=task] Bring it home.\nat 4s restart n3", 3_900_000);
  await tool(page, "Edit steps");
  await list(page).getByRole("button", { name: /restart n3/ }).click();
  await button(list(page), "Delete").click();
  await button(list(page), "Share").click();
  await expect(page.getByRole("list", { name: "Warnings" })).toContainText("The exercise “Bring it home.” is not in the lesson");
});

journey("a pasted text that is too long stays whole, and is marked", FREE, async ({ page }) => {
  await openAt(page, "setup nodes=5\nat 1s crash n3", 1_900_000);
  await tool(page, "Edit steps");
  const long = "Down. ".repeat(49) + "Really";
  await field(page, "Caption").focus();
  await page.keyboard.insertText(long);
  await expect(field(page, "Caption")).toHaveValue(long);
  await expect(field(page, "Caption")).toHaveAccessibleDescription("Too long: 300 of 240 characters");
  await page.keyboard.insertText("x".repeat(20_000));
  await page.getByText("This text is not saved, because it has 20300 characters.").first().waitFor();
  assert.ok((await text(page)).includes(`${long}\n`));
});

journey("an embed with all controls captions a step, also under traffic on a phone", { hash: "?embed&controls=all#free", viewport: { width: 360, height: 740 } }, async ({ page }) => {
  await openAt(page, "setup nodes=5\nat 0s workload clients=2 rate=20 length=5s\nat 1s crash n3", 1_000_001);
  await button(page, "Edit steps").click();
  await field(page, "Caption").fill("Watch the hints.");
  await fits(page);
  await seek(page, 1_000_001);
  await rested(page);
  await expect(caption(page)).toHaveText("Watch the hints.");
});

journey("a press on the time bar leaves a graded question for that step", FREE, async ({ page }) => {
  for (const name of ["Put", "Crash a replica", "Get"]) await perform(page, name);
  await tool(page, "Edit steps");
  await button(list(page), "Add a graded question").click();
  await field(page, "Question").click();
  await page.keyboard.type("Who merges?");
  const { x, y, width, height } = await page.locator(".scrubber").getByText(/^crash/).first().boundingBox();
  await page.mouse.click(x + width / 2, y + height / 2, { delay: 150 });
  await expect(row(page, 2)).toHaveAttribute("aria-expanded", "true");
  assert.match(await text(page), /Who merges\?/);
});

journey("a long list has pages, and turns to the current step", async ({ page }) => {
  const puts = Array.from({ length: 120 }, (_, at) => `at ${at * 100}ms c1 put cart item${at}`);
  await openAt(page, ["setup nodes=3", ...puts].join("\n"), 11_090_000);
  await tool(page, "Edit steps");
  const pages = list(page).getByRole("group", { name: "Pages" });
  await expect(pages).toContainText("Steps 101–");
  await expect(list(page).locator(".step.is-open")).toHaveCount(1);
  await button(pages, "Previous").click();
  await expect(labels(page)).toHaveCount(100);
  await button(list(page), "Next page").click();
  await expect(pages.getByText("Steps 101–")).toBeFocused();
  await seek(page, 90_000);
  await expect(pages).toContainText("Steps 1–100");
});
