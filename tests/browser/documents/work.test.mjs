// Nobody loses their work. `crates/dynamo-session/tests/work.rs` tries many more sequences against a fake storage.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { ask, branches, button, clean, newCluster, notice, settled, text, tool } from "../helpers/page.mjs";
import { eachSeed, randomIntegers } from "../helpers/seeds.mjs";
import { field, list, row } from "../helpers/step-list.mjs";
import { begun, opened } from "../helpers/support.mjs";
import { perform } from "../helpers/views.mjs";
import { documents, openLatest, yourWork } from "../helpers/work.mjs";

const FREE = { hash: "#free", reducedMotion: "reduce" };

async function reload(page) {
  await page.reload();
  await begun(page);
}

async function saved(page, within) {
  const [file] = await Promise.all([page.waitForEvent("download"), button(within, "Save as a file").click()]);
  return readFileSync(await file.path(), "utf8");
}

async function showSteps(page, isShown) {
  if (await list(page).isVisible() === isShown) return;
  await (isShown ? tool(page, "Edit steps") : button(page, "Edit steps").click());
}

journey("a second lesson leaves the first in Your work, which opens, saves and deletes it", FREE, async ({ page }) => {
  await perform(page, "Put");
  await showSteps(page, true);
  await field(page, "Title").fill("Week <b>7");
  const first = await text(page);
  await yourWork(page);
  await button(page, "Create a lesson").click();
  await field(page, "Title").fill("Week 8");
  await yourWork(page);
  await reload(page);
  await expect(documents(page)).toHaveText([/^Week 8Run · today/, /^Week <b>7Run · 1 step · today/]);
  const older = documents(page).last();
  assert.ok((await saved(page, older)).startsWith(first));
  await button(older, "Delete").press("Enter");
  await expect(button(older, "Undo")).toBeFocused();
  await clean(page);
  await page.keyboard.press("Enter");
  await button(older, "Open").click();
  assert.equal(await text(page), first);
});

journey("a lesson survives a later visit, a demonstration and its file", FREE, async ({ page, context, url }) => {
  const editing = (tab) => tab.getByRole("banner").locator(".editing");
  await perform(page, "Put");
  await perform(page, "Get");
  await page.evaluate(() => { dynamo.seek(0); dynamo.act("crash n5"); });
  await expect(editing(page)).toHaveCount(0);
  await showSteps(page, true);
  await field(page, "Title").fill("Week 1");
  await row(page, 2).click();
  await list(page).getByRole("radio", { name: "Predict" }).check();
  for (const name of ["Question", "Option 1", "Option 2"]) await field(page, name).fill(name);
  await field(page, "Option 1 is correct").check();
  const share = page.getByRole("dialog", { name: "Share" });
  await button(list(page), "Share").click();
  await share.getByLabel("Description").fill("Read it twice.");
  await reload(page);
  await expect(editing(page)).toHaveText("Editing Week 1");
  const lesson = await text(page);

  const later = await context.newPage();
  await opened(later, url);
  await notice(later).getByText("“Week 1” is under Tools, Your work.").waitFor();
  await openLatest(later);
  await showSteps(later, false);
  await button(later, "What can go wrong?").click();
  await later.getByRole("button", { name: /^Show me/ }).first().click();
  await expect(editing(later)).toHaveCount(0);
  await openLatest(later);
  assert.equal(await text(later), lesson);
  await later.close();

  await button(list(page), "Share").click();
  await expect(share.getByLabel("Description")).toHaveValue("Read it twice.");
  const file = await saved(page, share);
  await expect(share.getByText("links, embed code and files contain its answers")).toBeVisible();
  await expect(share.getByRole("heading", { name: /students/ })).toHaveCount(0);
  const [markdown] = await Promise.all([page.waitForEvent("download"), button(share, "Markdown file").click()]);
  assert.equal(markdown.suggestedFilename(), "week-1.md");
  await page.keyboard.press("Escape");
  await yourWork(page);
  await button(documents(page), "Delete").click();
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button(page, "Open a file").click()]);
  await chooser.setFiles({ name: "week-1.txt", mimeType: "text/plain", buffer: Buffer.from(file) });
  await expect(field(page, "Title")).toHaveValue("Week 1");
  await expect(editing(page)).toHaveText("Editing Week 1");
  assert.deepEqual([await text(page), await branches(page)], [lesson, ["crash n5"]]);
});

journey("a full storage is reported with a file, and two tabs keep both versions", FREE, async ({ page, context, url }) => {
  await perform(page, "Put");
  const other = await context.newPage();
  await opened(other, url);
  await ask(other, "Put", { value: "nails" });
  await yourWork(other);
  await ask(page, "Put", { value: "glue" });
  await notice(page).getByText(/Both versions/).waitFor();
  await expect(documents(other)).toHaveCount(2);
  await page.evaluate(() => {
    for (let size = 2 ** 22; size >= 1; size /= 2) {
      try { localStorage.filler = (localStorage.filler ?? "") + "x".repeat(size); } catch { /* try less */ }
    }
  });
  await ask(page, "Put", { value: "paint" });
  assert.match(await saved(page, notice(page)), /"glue".*"paint"/s);
  await reload(page);
  await yourWork(page);
  await expect(documents(page).first()).toContainText("Not stored");
});

journey("Markdown keeps the other branches, and an old draft overwrites nothing", FREE, async ({ page }) => {
  await perform(page, "Put");
  await perform(page, "Get");
  await page.evaluate(() => { dynamo.seek(0); dynamo.act("crash n5"); });
  await showSteps(page, true);
  const editor = page.getByLabel("Lesson in Markdown");
  const retitle = async (title) => editor.fill((await editor.inputValue()).replace(/.*/, `# ${title}`));
  await button(page, "Edit as Markdown").click();
  await retitle("Old draft");
  await page.keyboard.press("Escape");
  await row(page, 3).click();
  await field(page, "Caption").fill("A later caption");
  await button(page, "Edit as Markdown").click();
  await button(page, "Show the current text").click();
  await retitle("Current");
  await button(page, "Apply").click();
  assert.match(await text(page), /# Current.*A later caption/s);
  assert.deepEqual(await branches(page), ["crash n5"]);
  await yourWork(page);
  await button(documents(page).filter({ hasText: "Draft, not applied" }), "Open").click();
  await button(page, "Apply as a new document").click();
  await yourWork(page);
  await expect(documents(page)).toHaveText([/^Old draftRun/, /^Current.*1 branch/]);
});

journey("after New cluster, a put is not sent to a node that is gone", FREE, async ({ page }) => {
  await perform(page, "Add node");
  await page.getByText("More options").click();
  await page.getByLabel("Send to", { exact: true }).selectOption("n6");
  await newCluster(page);
  await perform(page, "Put");
  assert.match(await text(page), /put basket/);
});

eachSeed(import.meta, 2, (seed) => {
  journey("random edits and detours in two tabs lose no text", FREE, async ({ page, context, url, problems }) => {
    const random = randomIntegers(seed);
    let other;
    const detours = {
      reset: () => newCluster(page),
      free: () => button(page, "Free play").click(),
      example: () => page.evaluate(() => { location.hash = "open=the-write-that-survives"; }),
      link: () => page.evaluate(() => { location.hash = dynamo.link(); }),
      back: () => page.evaluate(() => navigation.canGoBack && navigation.back().finished.then(() => {})),
      reload: () => reload(page),
      trial: async () => {
        await showSteps(page, true);
        await button(page, "Try as a student").click();
        await detours.free();
      },
      panic: async () => {
        await page.evaluate(() => { try { dynamo.trap(); } catch { /* it has to */ } });
        await reload(page);
      },
      tab: async () => {
        if (!other) await opened(other = await context.newPage(), url);
        [page, other] = [other, page];
      },
    };
    const [path, left] = [[], Object.keys(detours)];
    for (let round = 0; left.length > 0; round += 1) {
      await ask(page, "Put", { value: `value${round}` });
      await showSteps(page, true);
      await row(page, 1).click();
      await field(page, "Caption").fill(`${await field(page, "Caption").inputValue()} text${round}`);
      await showSteps(page, false);
      path.push(...left.splice(random(left.length), 1));
      await detours[path.at(-1)]();
      await settled(page);
      if (await button(page, "Back to the steps").isVisible()) await button(page, "Back to the steps").click();
      // After a reload, the history's entry for a trial is an ordinary link to a lesson.
      else if (page.url().includes("#md=")) await detours.free();
      await showSteps(page, false);
    }
    // Only local storage is left next week.
    const stored = await page.evaluate(() => Object.values(localStorage));
    const lost = [...path.keys()].filter((round) => !stored.some((it) => it.includes(`text${round}`) && it.includes(`value${round}`)));
    assert.deepEqual(lost, [], path.join(" > "));
    assert.deepEqual(problems.splice(0).filter((it) => !/trapped on purpose|unreachable/.test(it)), []);
  });
});

journey("Undo of the only run's first step empties the open list", FREE, async ({ page }) => {
  await perform(page, "Put");
  await yourWork(page);
  await expect(documents(page)).toHaveCount(1);
  await button(page.getByRole("banner"), "Undo").click();
  await expect(page.getByText("Nothing here yet.")).toBeVisible();
  await clean(page);
});
