// What commit 43bc9ec stored and produced opens whole in today's page.
import assert from "node:assert/strict";
import { hostJourney, journey } from "../helpers/journey.mjs";
import { branches, moment, text, tool } from "../helpers/page.mjs";
import { statement } from "../helpers/problems.mjs";
import { hosted, json, lines, sample, scormHost } from "../helpers/released.mjs";
import { responded } from "../helpers/scorm.mjs";
import { BASE, begun, opened } from "../helpers/support.mjs";
import { openLatest } from "../helpers/work.mjs";

const LESSON = "the-hint-that-comes-home";
const FREE = { hash: "#free" };
// A saved file without the line that names the version that wrote it.
const content = (file) => file.split("----")[0];
const file = async (page) => content(await page.evaluate(() => dynamo.file()));
const hasValue = (page, selector, value) => page.waitForFunction(
  ([selector, value]) => [...document.querySelectorAll(selector)].some((it) => it.value === value), [selector, value]);

journey("the last run, lesson progress and grades stored by 43bc9ec are restored", FREE, async ({ context, origin }) => {
  const stored = json("43bc9ec/browser/local-storage.json");
  const page = await context.newPage();
  await page.goto(`${origin}${BASE}licenses.txt`);
  await page.evaluate((stored) => { Object.assign(localStorage, stored); }, stored);
  const visit = async (fragment) => {
    await page.goto("about:blank");
    await opened(page, origin + BASE + fragment);
  };
  await visit("");
  await page.waitForURL(/#lesson=gossip&step=2/);
  await visit(`#lesson=${LESSON}&step=6`);
  await page.getByRole("heading", { name: /88%/ }).waitFor();
  await visit("#practice=clocks:2&seed=7&step=1");
  await page.locator(".lesson-verdict").waitFor();
  await page.locator(".lesson").getByText("[n1:3, n2:2, n3:2]").waitFor();
  await visit("#free");
  await openLatest(page);
  assert.equal(await file(page), content(stored["dynamo.last-run"]));
});

journey("a tab of 43bc9ec keeps its branch, typed text and draft when it reloads into this version", FREE, async ({ page }) => {
  const stored = json("43bc9ec/browser/session-storage.json");
  await page.addInitScript((stored) => {
    sessionStorage.clear();
    Object.assign(sessionStorage, stored);
  }, stored);
  await page.reload();
  await begun(page);
  assert.equal(await file(page), content(stored["dynamo.run"].replace(/^.*\n/, "")));
  assert.deepEqual(await branches(page), ["join n6"]);
  await hasValue(page, "#put-value", "half typed");
  await tool(page, "Script");
  await hasValue(page, "dialog textarea", stored["dynamo.draft"]);
});

hostJourney("the iframe lines that Share of 43bc9ec produced show their run, time, view and controls", async (visit) => {
  const checks = {
    "free-play": async (frame) => {
      assert.match(await text(frame), /put list "nails & <glue>"/);
      assert.deepEqual(await moment(frame), { micros: 24_942, after: 1 });
      await frame.locator("#put-value").waitFor();
    },
    example: async (frame) => {
      assert.equal((await moment(frame)).micros, 1_000_000);
      await frame.getByRole("heading", { name: "Two halves of a cluster" }).waitFor();
      await frame.locator("#tab-replicas[aria-selected=true]").waitFor();
    },
    comparison: (frame) => frame.locator(".twin-side").nth(1).waitFor(),
    lesson: (frame) => frame.locator(".lesson-place").getByText(/\b3 of 6/).waitFor(),
    practice: async (frame) => assert.match(await statement(frame), /\[n\d:\d/),
  };
  const samples = lines("43bc9ec/browser/iframes.txt").map((line) => line.split(/ (.*)/));
  assert.deepEqual(samples.map(([name]) => name), Object.keys(checks));
  for (const [name, line] of samples) {
    await hosted(visit, { html: line.replace("https://HOST/", visit.origin + BASE) }, async (_, frame) => {
      await checks[name](frame);
      assert.equal(await frame.locator(".notice.is-error").count(), 0, name);
    });
  }
});

hostJourney("a site that bundled embed.js of 43bc9ec shows and resizes its element", async (visit) => {
  const html = `<script src="embed.js"></script>
    <dynamo-playground home="${visit.origin}${BASE}" open="merkle-repair" t="3s" controls="all"></dynamo-playground>`;
  await hosted(visit, { html, files: { "embed.js": sample("43bc9ec/browser/embed.js") } }, async (page, frame) => {
    assert.equal((await moment(frame)).micros, 3_000_000);
    await frame.locator("#put-value").waitFor();
    await page.waitForFunction(() => document.querySelector("iframe").style.height !== "560px");
  });
});

hostJourney("SCORM attempts of 43bc9ec keep their grade, their answers and their problems", async (visit) => {
  for (const { fragment, clocks, ...stored } of json("43bc9ec/browser/scorm.json")) {
    const host = scormHost(LESSON, stored);
    host.files["index.html"] = Buffer.from(host.files["index.html"]).toString().replace(/#lesson=[\w-]+/, fragment);
    await hosted(visit, host, async (page, frame) => {
      await responded(frame);
      // An attempt without answers has only its ID to go by.
      if (clocks) return frame.locator(".problem-statement").getByText(clocks[1]).first().waitFor();
      await frame.parentFrame().evaluate(() => frames[0].postMessage({ subject: "dynamo.set", step: 1 }, "*"));
      await page.waitForFunction(() => JSON.parse(window.written["cmi.suspend_data"] ?? "{}").step === 1);
      const now = await page.evaluate(() => ({ ...window.stored, ...window.written }));
      const { "cmi.suspend_data": state, ...grade } = stored;
      assert.deepEqual(JSON.parse(now["cmi.suspend_data"]), { ...JSON.parse(state), step: 1 });
      for (const name of Object.keys(grade).filter((name) => !name.endsWith("_time"))) assert.equal(now[name], grade[name], name);
    });
  }
});

journey("a tune link of 43bc9ec opens with its requirements and measurements", { hash: lines("43bc9ec/tune-links.txt").at(-1) }, async ({ page, url }) => {
  await page.getByRole("button", { name: "Copy link" }).click();
  const link = await page.getByLabel("Link with these inputs").inputValue();
  for (const part of url.split("&").slice(1)) assert.ok(link.split("&").includes(part), `${part} is not in ${link}`);
});
