// Runs stay until the user deletes them, and a reload or a later visit returns to what was open.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { ask, button, newCluster, notice, text, tool } from "../helpers/page.mjs";
import { json } from "../helpers/released.mjs";
import { field } from "../helpers/step-list.mjs";
import { begun, opened } from "../helpers/support.mjs";
import { documents, yourWork } from "../helpers/work.mjs";

const FREE = { hash: "#free", reducedMotion: "reduce" };

async function reload(page) {
  await page.reload();
  await begun(page);
}

journey("a full storage leads to Your work, which deletes all untitled runs and restores them", FREE, async ({ page }) => {
  await page.evaluate(() => {
    window.requests = 0;
    navigator.storage.persist = async () => ++window.requests;
    for (let run = 0; run < 25; run += 1) {
      dynamo.open(`dynamo 1\nsetup nodes=5\nat 0ms c1 put k${run} milk\n`);
      dynamo.act("crash n1");
    }
    for (let size = 2 ** 22; size >= 1; size /= 2) {
      try { localStorage.filler = (localStorage.filler ?? "") + "x".repeat(size); } catch { /* try less */ }
    }
  });
  await ask(page, "Put", { value: "paint" });
  assert.equal(await page.evaluate(() => window.requests), 1, "persistent storage is requested once");
  await button(notice(page), "Your work").click();
  await expect(documents(page)).toHaveCount(20);
  await button(page, "Show older (5 more)").click();
  await expect(documents(page)).toHaveCount(25);
  await button(page, "Delete the stored ones").press("Enter");
  await expect(documents(page)).toHaveText([/^24 untitled runsDeleted/, /paint/]);
  await expect(page.getByText(/Not stored|is not saved/)).toHaveCount(0);
  await page.evaluate(() => localStorage.removeItem("filler"));
  await button(documents(page).first(), "Undo").click();
  await expect(documents(page)).toHaveCount(25);
});

journey("Free play keeps a new cluster that was made from a link", FREE, async ({ page }) => {
  await ask(page, "Put", { value: "older" });
  await page.evaluate(() => { location.hash = "open=the-write-that-survives"; });
  await newCluster(page);
  await ask(page, "Put", { value: "newer" });
  await button(page, "Free play").click();
  assert.match(await text(page), /newer/);
});

journey("the documents of an earlier release outlast its keys", FREE, async ({ page }) => {
  const { local } = json("d9ca3ba/browser/documents.json");
  await page.evaluate((keys) => { Object.assign(localStorage, keys); }, local);
  await reload(page);
  await page.waitForFunction(() => Object.keys(localStorage).filter((key) => key.startsWith("dynamo.work.")).length === 3);
  await page.evaluate((keys) => keys.forEach((key) => localStorage.removeItem(key)), Object.keys(local));
  await yourWork(page);
  await expect(documents(page)).toHaveCount(3);
});

journey("a trial survives a reload, and a draft in Markdown the browser", FREE, async ({ page, context, url }) => {
  await ask(page, "Put", { value: "milk" });
  await tool(page, "Edit steps");
  await field(page, "Title").fill("Week 1");
  await button(page, "Try as a student").click();
  await reload(page);
  await button(page, "Back to the steps").click();
  await button(page, "Edit as Markdown").click();
  const editor = (tab) => tab.getByLabel("Lesson in Markdown");
  await editor(page).fill((await editor(page).inputValue()).replace("Week 1", "Week 2"));
  await page.close();

  const later = await context.newPage();
  await opened(later, url);
  await yourWork(later);
  await button(documents(later).filter({ hasText: "Draft, not applied" }), "Open").click();
  await expect(editor(later)).toHaveValue(/^# Week 2/);
  await button(later.getByRole("dialog"), "Apply").click();
  await expect(field(later, "Title")).toHaveValue("Week 2");
  await yourWork(later);
  await expect(documents(later)).toHaveText([/^Week 2Run/]);
});
