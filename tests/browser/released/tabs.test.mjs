// A tab of a released version continues when it reloads into today's page.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { branches, button, text, tool } from "../helpers/page.mjs";
import { CAPTIONED, comparesOutage, continuesChapter, fileOfTab, hasFile, hasMode, hasView, json, reloadInto, sample, samples } from "../helpers/released.mjs";
import { field, row } from "../helpers/step-list.mjs";
import { shareField } from "../helpers/widgets.mjs";
import { documents, yourWork } from "../helpers/work.mjs";

const withoutMoment = (file) => file.split("show at")[0];

// What some tabs have to show besides their run and their documents.
const TABS = {
  "0.2.0/browser/session-storage.json": (page) => expect(page.locator("#put-value")).toHaveValue("half typed"),
  "43bc9ec/browser/session-storage.json": async (page, session) => {
    assert.deepEqual(await branches(page), ["join n6"]);
    await expect(page.locator("#put-value")).toHaveValue("half typed");
    await tool(page, "Script");
    await page.waitForFunction((draft) => [...document.querySelectorAll("dialog textarea")].some((it) => it.value === draft), session["dynamo.draft"]);
  },
  "045fec5/browser/own-run.json": async (page) => {
    await hasMode(page, "keys");
    await expect(page.locator("#put-value")).toHaveValue('{"name":"Zoë","plan":"pro"}');
  },
  "045fec5/browser/changed-example.json": async (page) => {
    await button(page.getByRole("banner"), "Free play").click();
    await hasFile(page, CAPTIONED.file);
  },
  "045fec5/browser/chapter.json": async (page) => {
    await hasFile(page, sample("045fec5/saved/chapter.txt"));
    await continuesChapter(page, /c2\.1 get basket/);
  },
  "fc42db3/browser/chapter.json": (page) => continuesChapter(page, /wipe n3\nat /),
  "fc42db3/browser/comparison.json": (page) => expect(page.getByLabel("Same run with…")).toHaveValue(/R = 1.*W = 1/),
  "2c5835c/browser/lesson.json": async (page, session) => {
    await expect(field(page, "Title")).toHaveValue("Week 7: when is a read stale?");
    await button(page, "Edit as Markdown").click();
    await expect(page.locator("dialog textarea")).toHaveValue(session["dynamo.draft"]);
  },
  "2c5835c/browser/changed-example.json": async (page) => {
    await button(page, "Free play").click();
    assert.equal(await text(page), withoutMoment(fileOfTab(json("2c5835c/browser/lesson.json").session)));
  },
  "d9ca3ba/browser/documents.json": async (page) => {
    await yourWork(page);
    await expect(documents(page)).toHaveCount(3);
  },
  "55bf979/browser/clicked-branch.json": async (page) => assert.deepEqual(await branches(page), ["crash n2"]),
  "a14a735/browser/reminders.json": (page) => hasReminders(page, 1),
  // Undo has restored the result for which the answer was written.
  "a14a735/browser/withdrawn-reminders.json": (page) => hasReminders(page, 0),
  "73df82c/browser/reminders.json": (page) => hasReminders(page, json("73df82c/browser/reminders.json").unchecked.length),
  "73df82c/browser/withdrawn-reminders.json": (page) => hasReminders(page, 0),
  "73df82c/browser/comparison.json": (page) => expect(page.getByLabel("Same run with…")).toHaveValue(/R = 1.*W = 3/),
  "83d39627/browser/adopted-replay.json": async (page) => {
    await hasFile(page, sample("83d39627/saved/adopted-replay.txt"));
    await expect(page.getByRole("switch", { name: "Sloppy quorum" })).not.toBeChecked();
  },
  "62102dd7/browser/free-play.json": async (page) => {
    await hasMode(page, "gossip");
    await expect(page.locator("#put-key")).toHaveValue("session");
    await expect(page.locator("#put-value")).toHaveValue("half typed");
  },
  "b9b7628e/browser/unapplied-edit.json": async (page) => {
    await hasUnappliedEdit(page);
    await button(page.getByRole("banner"), "Share").click();
    await expect(shareField(page, "Embed code")).toHaveValue(/controls=add-node#.*mode=gossip/);
    await page.keyboard.press("Escape");
  },
  "39655e11/browser/unapplied-edit.json": hasUnappliedEdit,
  "39655e11/browser/comparison.json": comparesOutage,
  "39655e11/browser/chapter.json": (page) => continuesChapter(page, /put basket .* w=3 mode=strict/),
  "39655e11/browser/lesson.json": async (page) => {
    await expect(field(page, "Title")).toHaveValue("Week 9: losing a data centre");
    await expect(field(page, "Question")).toHaveValue(/^All of dc3 goes down/);
    await hasView(page, "traffic");
  },
  // The student has solved the first problem, and has begun the second.
  "39655e11/browser/practice.json": async (page) => {
    await expect(page.locator(".problem-statement")).toContainText("[n1:1, n2:2, n3:1, n4:1]");
    await expect(page.getByLabel("they are concurrent")).toBeChecked();
    await expect(page.getByRole("textbox")).toHaveValue("n1:2, n");
    await button(page, "Back").click();
    await page.getByText("You earned 1 of 1 point.").waitFor();
  },
};

// The second and the fourth step have the same command.
async function hasUnappliedEdit(page) {
  await expect(row(page, 4)).toContainText("Edit not applied");
  await expect(row(page, 2)).not.toContainText("Edit not applied");
  await row(page, 4).click();
  await expect(field(page, "Commands")).toHaveValue("crash n9");
}

async function hasReminders(page, count) {
  await field(page, "Title").waitFor();
  await expect(page.getByText("Check answer")).toHaveCount(count);
  await button(page.getByRole("banner"), "Share").click();
  await page.locator("#share-link").waitFor();
  await expect(page.getByRole("list", { name: "Warnings" }).getByText("a new link")).toHaveCount(Math.min(count, 1));
  await page.keyboard.press("Escape");
}

async function opensDocuments(page, local) {
  for (const [, entry] of Object.entries(local).filter(([name]) => /^dynamo\.(document|work)\./.test(name))) {
    const title = entry.split("\t")[5];
    await yourWork(page);
    await button(documents(page).filter({ hasText: title }), "Open").click();
    assert.equal(withoutMoment(await page.evaluate(() => dynamo.file())), withoutMoment(entry.replace(/^.*\n/, "")), title);
  }
}

// The early samples hold only the session storage.
function tabOf(path) {
  const stored = json(path);
  return path.endsWith("/session-storage.json") ? { hash: stored["dynamo.run"].split("\n")[0], local: {}, session: stored } : stored;
}

for (const { path } of samples("browser/*.json")) {
  const tab = tabOf(path);
  // Merge drafts have their own test.
  if (!tab.session || path.endsWith("merge.json")) continue;
  journey(`${path} keeps its run, typed text and documents`, { hash: tab.hash }, async ({ page }) => {
    await reloadInto(page, tab);
    await hasFile(page, fileOfTab(tab.session));
    await TABS[path]?.(page, tab.session);
    await opensDocuments(page, tab.local);
  });
}
