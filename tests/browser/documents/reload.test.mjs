// A run survives a reload of the page; a link wins over it; without storage all else works.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { allSettings, answer, ask, branches, conflict, moment, notice, seek, text, tool } from "../helpers/page.mjs";
import { BASE, begun, opened } from "../helpers/support.mjs";
import { openLatest } from "../helpers/work.mjs";

const value = (page) => page.getByLabel("Value", { exact: true });
const reload = async (page) => {
  await page.reload();
  await begun(page);
};

async function change(page) {
  await page.evaluate(() => {
    dynamo.seek(500_000);
    dynamo.act("crash n2");
  });
  await seek(page, 650_000);
  return run(page);
}

const run = async (page) => [await text(page), await moment(page), await branches(page)];

journey("run, branches, moment and what was typed are there again after a reload", async ({ page, url }) => {
  const opened = await text(page);
  const left = await change(page);
  await value(page).fill("half typed");
  await page.getByText("More options").click();
  await page.getByLabel("Send to", { exact: true }).selectOption("n4");
  await allSettings(page);
  await page.getByLabel("Seed", { exact: true }).fill("4711");
  await tool(page, "Script");
  await page.getByLabel("Script of this run").fill("dynamo 1\nhalf");
  await page.keyboard.press("Escape");
  for (const again of ["once", "twice"]) {
    await reload(page);
    await notice(page).getByText("Your last run was restored.").waitFor();
    assert.deepEqual(await run(page), left, again);
    await page.waitForFunction((value) => value.value === "half typed", await value(page).elementHandle());
  }
  // The form has heard of it, too.
  await ask(page, "Put");
  assert.match(await text(page), /put \S+ "half typed" via n4/);
  await tool(page, "Script");
  assert.equal(await page.getByLabel("Script of this run").inputValue(), "dynamo 1\nhalf");
  await page.keyboard.press("Escape");
  await allSettings(page);
  assert.equal(await page.getByLabel("Seed", { exact: true }).inputValue(), "4711");
  await page.getByRole("button", { name: "Undo" }).click();
  await page.getByRole("button", { name: "Undo" }).click();
  assert.equal(await text(page), opened);

  // Whoever visits anew begins anew.
  await page.goto("about:blank");
  await page.goto(url);
  await begun(page);
  assert.equal(await text(page), opened);
  assert.notEqual(await value(page).inputValue(), "half typed");
});

journey("a merge that was being typed is there again after a reload", { hash: "#free" }, async ({ page }) => {
  await conflict(page);
  const merge = page.locator("#merge-text");
  await page.getByRole("button", { name: "Merge siblings" }).click();
  await page.getByRole("button", { name: "Edit as text" }).click();
  await expect(merge).toBeFocused();
  await merge.fill("milk, eggs,\nbread = 2 %");
  await reload(page);
  await page.waitForFunction((merge) => merge.value === "milk, eggs,\nbread = 2 %", await merge.elementHandle());
});

// A discarded tab gets no event after it was hidden, and only its navigation entry tells its return from a visit.
async function discard(page) {
  const stored = await page.evaluate(() => {
    Object.defineProperty(document, "hidden", { value: true });
    document.dispatchEvent(new Event("visibilitychange", { bubbles: true }));
    return { ...sessionStorage };
  });
  const [address, again] = [page.url(), await page.context().newPage()];
  await page.close();
  await again.addInitScript((stored) => {
    Object.assign(sessionStorage, stored);
    Object.defineProperty(PerformanceNavigationTiming.prototype, "type", { value: "back_forward" });
  }, stored);
  await opened(again, address);
  return again;
}

journey("a discarded tab keeps its place in a chapter, and the text of a merge", { hash: "#chapter=handoff" }, async ({ page }) => {
  await page.getByRole("button", { name: "Crash n2 and n3" }).click();
  const tab = await discard(page);
  await expect(tab.locator(".next")).toHaveText("It succeeds");
  await tab.getByRole("button", { name: "Free play" }).click();
  await conflict(tab);
  await tab.getByRole("button", { name: "Merge siblings" }).click();
  await tab.getByRole("button", { name: "Edit as text" }).click();
  await tab.locator("#merge-text").fill("half typed");
  await expect((await discard(tab)).locator("#merge-text")).toHaveValue("half typed");
});

journey("a discarded tab keeps an edited document open", { hash: "#free" }, async ({ page }) => {
  await tool(page, "Script");
  await page.getByLabel("Script of this run").fill("dynamo 1\n# Week 3\nat 0s c1 put basket milk\n");
  await page.getByRole("button", { name: "Apply" }).click();
  await expect(page.locator(".editing")).toContainText("Week 3");
  await expect((await discard(page)).locator(".editing")).toContainText("Week 3");
});

journey("a reader is at the same step of a lesson after a reload", { hash: "#lesson=a-write-while-a-node-is-dead" }, async ({ page }) => {
  await page.getByRole("button", { name: "See what happens" }).click();
  await page.getByRole("button", { name: "Next", exact: true }).click();
  await page.getByText(/ · 2 of \d$/).waitFor();
  await reload(page);
  await page.getByText(/ · 2 of \d$/).waitFor();
});

journey("a reload keeps what was done to the run of a link, and another link wins", { hash: "" }, async ({ page, url }) => {
  await page.evaluate(() => { location.hash = "open=two-carts-merged-by-hand"; });
  await page.getByRole("heading", { name: "Two carts, merged by hand" }).waitFor();
  const [script] = await change(page);
  await reload(page);
  assert.equal(await text(page), script);
  await page.goto("about:blank");
  await page.goto(`${url}#open=the-read-that-missed`);
  await begun(page);
  const missed = await text(page);
  assert.doesNotMatch(missed, /crash n2/);
  assert.equal(await notice(page).count(), 0);
  await seek(page, 900_000);
  await reload(page);
  assert.equal(await text(page), missed, "and stays after a reload");
  assert.equal((await moment(page)).micros, 900_000);
  assert.equal(await notice(page).count(), 0, "nothing was done to it");
});

journey("where storage is blocked a reload begins anew and nothing goes wrong", async ({ page, context }) => {
  const opened = await text(page);
  await context.addInitScript(() => {
    const blocked = { get() { throw new DOMException("blocked", "SecurityError"); } };
    for (const name of ["localStorage", "sessionStorage"]) Object.defineProperty(window, name, blocked);
  });
  await reload(page);
  await change(page);
  await reload(page);
  assert.equal(await text(page), opened);
});

journey("a run is there again after the program has stopped, unless it stops it each time", async ({ page, problems }) => {
  const opened = await text(page);
  const [script, , names] = await change(page);
  for (const then of [[script, names], [opened, []]]) {
    await page.evaluate(() => { try { dynamo.trap(); } catch { /* it has to */ } });
    await page.getByRole("alertdialog").waitFor();
    await reload(page);
    assert.deepEqual([await text(page), await branches(page)], then);
  }
  await openLatest(page);
  assert.equal(await text(page), script);
  assert.ok(problems.every((problem) => /trapped on purpose|unreachable/.test(problem)), problems.join());
  problems.length = 0;
});

journey("who comes back another day finds their run, and the example that they edited", { hash: "#free" }, async ({ page, url, context }) => {
  await ask(page, "Put", { key: "list", value: "nails" });
  const own = await text(page);
  await page.evaluate(() => { location.hash = "open=two-carts-merged-by-hand"; });
  await page.getByRole("heading", { name: "Two carts, merged by hand" }).waitFor();
  const [edited] = await change(page);
  const later = await context.newPage();
  await later.goto(url);
  await begun(later);
  assert.equal(await text(later), own);
  await answer(later).getByText(/^Put succeeded in/).waitFor();
  await openLatest(later);
  assert.equal(await text(later), edited);
});

journey("Back shows the run's settings, not those that the browser remembers for the fields", { hash: "#free" }, async ({ page, context, origin, url }) => {
  const r = (tab) => tab.getByLabel(/^R: /);
  await r(page).selectOption("1");
  await page.goto(`${origin}${BASE}licenses.txt`);
  const other = await context.newPage();
  await opened(other, url);
  await r(other).selectOption("3");
  await expect(r(other)).toHaveValue("3");
  await other.close();

  // Chromium restores fields just after parsing, and a cached module can be ready before that.
  await page.route("**/page-*.js", async (route) => {
    await page.waitForTimeout(1_500);
    await route.continue();
  });
  await page.goBack();
  await begun(page);
  assert.equal((await text(page)).match(/\br=\d/g).at(-1), "r=3");
  assert.equal(await r(page).inputValue(), "3");
});
