// Generated problems: solving them, assigning them and printing them.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { expect } from "../helpers/expect.mjs";
import { hostJourney, journey } from "../helpers/journey.mjs";
import { button, clean, fits, notice, onRing, readAndGoOn, text, tool } from "../helpers/page.mjs";
import { solveClocks, statement } from "../helpers/problems.mjs";
import { hosted, spliceHost } from "../helpers/hosted.mjs";
import { platform, recorded, responded } from "../helpers/scorm.mjs";
import { BASE, opened } from "../helpers/support.mjs";

journey("a problem shows nothing of its run until it is answered, and keeps its result", { frame: 0, hash: "#practice=preference-list:1&seed=7" }, async ({ page }) => {
  const [order, stored] = await page.getByRole("article").getByRole("group").all();
  await page.keyboard.press("Space");
  assert.equal(await page.locator(".stage, .views, .timebar, .caption, .card-room").count(), 0);
  assert.doesNotMatch(await text(page), /cart|crash/);
  assert.doesNotMatch(await page.locator("body").ariaSnapshot(), /replica|(?<!any )fallback|hint for/);
  await button(page, "Submit").click();
  await order.getByRole("alert").waitFor();
  await order.locator("input:focus").waitFor();
  await clean(page, "a problem");
  // The key is at 77, and the tokens after it belong to n1, n2, n1, n2, n4, n6 (down), n6 and n5.
  for (const node of ["n1", "n4", "n2", "n4", "n4", "n6"]) await order.getByLabel(node).press("Space");
  await page.getByText("Your order: n1, n2, n4, n6").waitFor();
  for (const node of ["n5", "n4", "n2", "n1"]) await stored.getByLabel(node).check();
  await button(page, "Submit").press("Enter");
  await page.locator(".lesson-verdict:focus").getByText("Correct", { exact: true }).waitFor();
  await button(page, "Pause").waitFor();
  await page.reload();
  await page.getByText("You earned 1 of 1 point.").waitFor();
  await onRing(page, "n5").waitFor();
  assert.match(await page.locator(".views").innerText(), /hint for n6/);
  await clean(page, "an answered problem");
  await readAndGoOn(page);
  await page.getByRole("heading", { name: "Your score: 100%" }).waitFor();
  await button(page, "New problems").click();
  await button(page, "Submit").waitFor();
});

journey("every kind fits a phone, and a bad clock or link says what to enter", { hash: "#practice=all&seed=7", viewport: { width: 360, height: 780 } }, async ({ page, url }) => {
  for (const step of [1, 2, 4, 5, 3]) {
    await page.goto(`${url}&step=${step}`);
    await page.getByText(`${step} of 5`).waitFor();
    await fits(page);
    assert.ok(await page.locator(".desk").evaluate((it) => it.scrollWidth <= it.clientWidth), `problem ${step}`);
  }
  await page.getByLabel("they are concurrent").check();
  await page.getByRole("textbox").fill("n9:1");
  await button(page, "Submit").click();
  await page.getByRole("alert").getByText("“n9” is not a node.").waitFor();
  await solveClocks(page);
  await page.goto(url.replace("all", "rings:2"));
  await notice(page).getByText(/“rings” is not a kind of problem; use preference-list/).waitFor();
});

journey("on a phone the ring stays beside the answers, which survive a reload", { hash: "#practice=all&seed=7&step=2", viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true }, async ({ page }) => {
  const ring = page.locator(".problem-ring");
  const answers = page.getByRole("radio", { name: "n2" });
  await button(page, "More below").tap();
  for (const answer of await answers.all()) {
    await expect(answer).toBeInViewport({ ratio: 1 });
    await answer.tap();
  }
  await expect(ring).toBeInViewport({ ratio: 1 });
  await expect(ring).toContainText("N = 1");
  await expect(ring.locator(".is-answer")).toHaveCount(0);
  await page.reload();
  await expect(page.getByRole("radio", { name: "n2", checked: true })).toHaveCount(5);
  await button(page, "Submit").tap();
  await button(page, "Next").tap();

  await page.getByRole("textbox").fill("n1:2, n");
  await page.reload();
  await expect(page.getByRole("textbox")).toHaveValue("n1:2, n");
  await expect(page.getByRole("radio", { checked: true })).toHaveCount(0);
});

journey("on a phone, Pause shows the run that plays behind the answer's ring", { frame: 0, hash: "#practice=all&seed=7&step=2", viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true }, async ({ page }) => {
  for (const answer of await page.getByRole("radio", { name: "n2" }).all()) await answer.check();
  await button(page, "Submit").tap();
  await expect(page.locator(".problem-answered")).toBeVisible();
  await button(page, "Pause").tap();
  await expect(page.locator(".problem-answered")).toHaveCount(0);
  await expect(page.locator(".stage-frame")).toBeVisible();
});

journey("a set with a mistake leads to the lesson on it", { hash: "#practice=clocks:1&seed=7" }, async ({ page }) => {
  await solveClocks(page, 1);
  await readAndGoOn(page);
  await button(page, "Review: Vector clocks").click();
  await expect(page.locator(".lesson-place")).toContainText("Vector clocks · 1 of");
});

/** @param {import("playwright-core").Page} page */
async function assign(page) {
  await tool(page, "Practice");
  assert.equal(await page.locator(".practice-form :is(button, select)").first().textContent(), "Start");
  for (const [index, count] of ["0", "0", "2", "0", "0"].entries()) await page.locator(".practice-form select").nth(index).selectOption(count);
  await button(page, "Assign to a class").click();
}

journey("a teacher gets a link, an iframe and a sheet with a separate key", { hash: "#free" }, async (visit) => {
  const { page } = visit;
  await assign(page);
  await clean(page, "the dialog", { part: "dialog" });
  const [link, line] = await Promise.all(["#share-link", "#share-embed"].map((id) => page.locator(id).inputValue()));
  const [x] = (await statement(page)).match(/\[.*?\]/);
  const printable = page.getByRole("link", { name: "Printable sheet and key" });
  assert.equal(await printable.count(), 0);
  await button(page, "Show answers").click();
  const sheet = await printable.getAttribute("href");
  await page.getByRole("switch", { name: "Same problems for everyone" }).click();
  await page.getByText("Everyone gets").waitFor();
  const same = await page.locator("#share-link").inputValue();

  const seed = async (address) => {
    // A tab keeps the problems that it has drawn.
    const tab = await page.context().newPage();
    await opened(tab, address);
    await tab.waitForURL(/practice=clocks:2&seed=\d+&step=1/);
    return tab.url();
  };
  assert.notEqual(await seed(link), await seed(link));
  assert.equal(await seed(same), `${same}&step=1`);
  await hosted(visit, { html: line }, (_, frame) => solveClocks(frame));

  await opened(page, sheet);
  const paper = page.getByRole("article");
  assert.ok((await paper.innerText()).includes(x));
  assert.doesNotMatch(await paper.innerText(), /is ahead in/);
  await page.getByRole("switch").click();
  await page.getByRole("heading", { name: "Answer key" }).waitFor();
  assert.equal((await paper.innerText()).match(/X is ahead in/g).length, 2);
  const footer = await page.evaluate(() => {
    const rules = [...document.styleSheets].flatMap((it) => [...it.cssRules]).map((it) => it.cssText).join("");
    return [getComputedStyle(document.documentElement).getPropertyValue("--footer"), rules.match(/@page.*var\(--footer.*counter\(page\)/s) !== null];
  });
  assert.ok(footer[0].includes(`Version ${sheet.match(/seed=(\d+)/)[1]} `) && footer[1], String(footer));
});

journey("the HTML file poses its problems offline, and embed.js takes a set and a seed", { hash: "#free" }, async (visit) => {
  await assign(visit.page);
  const [download] = await Promise.all([visit.page.waitForEvent("download"), button(visit.page, "HTML file").click()]);
  // Without the extension, a browser would not open it as a page.
  const file = `${await download.path()}.html`;
  await download.saveAs(file);
  const offline = await (await visit.browser.newContext({ offline: true })).newPage();
  await opened(offline, `file://${file}`);
  await offline.getByText("1 of 2").waitFor();
  await solveClocks(offline);
  await offline.context().close();

  await visit.page.goto("about:blank");
  await opened(visit.page, `${visit.origin}${BASE}#practice=clocks:2&seed=7`);
  const html = `<script src="${visit.origin}${BASE}embed.js"></script><dynamo-playground practice="clocks:2" seed="7"></dynamo-playground>`;
  await hosted(visit, { html }, async (_, frame) => assert.equal(await solveClocks(frame), await statement(visit.page)));
});

journey("a SCORM package gives each attempt its own problems, and reports each answer once", { hash: "#free" }, async (visit) => {
  await assign(visit.page);
  const [file] = await Promise.all([visit.page.waitForEvent("download"), button(visit.page, "SCORM package").click()]);
  const zip = readFileSync(await file.path());
  const attend = async (stored, body) => {
    let cmi;
    await hosted(visit, platform(zip, stored), async (page, frame) => {
      await responded(frame);
      await body(frame);
      await page.waitForFunction((before) => window.API.cmi.suspend_data !== before, stored.suspend_data ?? "");
      cmi = await recorded(page);
    });
    return cmi;
  };
  const [anna, again] = [
    await attend({ core: { student_id: "anna" } }, solveClocks),
    await attend({ core: { student_id: "anna" } }, solveClocks),
  ];
  const seed = (cmi) => JSON.parse(cmi.suspend_data).seed;
  assert.notEqual(seed(anna), seed(again));
  assert.equal(anna.core.score.raw, "50");

  const { suspend_data, interactions } = anna;
  const later = await attend({ core: { student_id: "anna", score: { raw: "50" } }, suspend_data, interactions }, async (frame) => {
    await frame.getByText("You earned 1 of 1 point.").waitFor();
    await readAndGoOn(frame);
    await solveClocks(frame, 1);
    await readAndGoOn(frame);
    await frame.getByRole("heading", { name: "Your score: 50%" }).waitFor();
  });
  const reported = Object.values(later.interactions);
  assert.deepEqual(reported.map(({ id, result }) => [id, result]), [["problem-1-clocks", "correct"], ["problem-2-clocks", "wrong"]]);
  assert.equal(reported[0].student_response, reported[0].correct_responses[0].pattern);
});

hostJourney("a SPLICE host without student IDs restores the same problems from its state", async (visit) => {
  const src = `${visit.origin}${BASE}?embed#practice=clocks:2`;
  let [state, shown] = [null, ""];
  await hosted(visit, spliceHost(src), async (page, frame) => {
    shown = await solveClocks(frame);
    state = await (await page.waitForFunction(() => window.messages.findLast((it) => it.score === 0.5)?.state)).jsonValue();
  });
  await hosted(visit, spliceHost(src, state), async (_, frame) => {
    await frame.getByText("The problem", { exact: true }).click();
    assert.equal(await frame.locator(".problem-statement").innerText(), shown);
  });
});

journey("Lessons leads back to a set that was left half done, also after a reload", { hash: "#page=lessons" }, async ({ page }) => {
  const practice = page.getByRole("link", { name: /^Practice Comparing vector clocks/ });
  await practice.click();
  await solveClocks(page);
  await readAndGoOn(page);
  await page.getByText(/· 2 of \d/).waitFor();
  const problem = await statement(page);
  await button(page, "Lessons").click();
  await page.reload();
  await practice.click();
  await page.getByText(/· 2 of \d/).waitFor();
  assert.equal(await statement(page), problem);
  await button(page, "Lessons").click();
  await page.getByRole("tab", { name: "Practice" }).click();
  await page.getByRole("button", { name: /^Continue: problem 2 of/ }).click();
  assert.equal(await statement(page), problem);
});
