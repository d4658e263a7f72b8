// The element as a figure in a text: its size, its pictures, and how a page directs it.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { expect } from "../helpers/expect.mjs";
import { FAST, fixFrames, holdFrames } from "../helpers/frame-clock.mjs";
import { hosted } from "../helpers/hosted.mjs";
import { inside, POLL } from "../helpers/hosts.mjs";
import { hostJourney } from "../helpers/journey.mjs";
import { button, text } from "../helpers/page.mjs";
import { openTab, serveText } from "../helpers/support.mjs";

const DOCS = readFileSync(new URL("../../../docs/embedding.md", import.meta.url), "utf8");
const snippet = (word) => DOCS.split("```html\n").map((rest) => rest.split("```")[0]).slice(1).find((code) => code.includes(word));
const HANDOFF = "setup textbook\ncrash n3\nput basket milk\nrestart n3\nget basket";
const SVG = '<svg xmlns="http://www.w3.org/2000/svg" width="900" height="900"><circle r="9"/></svg>';

const head = ({ url }) => `<script src="${url}embed.js"></script><script>
  var heard = [];
  for (const type of ["result", "error"]) {
    addEventListener("dynamo-" + type, (event) => { heard.push(event.detail); event.preventDefault(); });
  }
</script>`;
const heard = (page) => page.evaluate(() => window.heard.splice(0));
const micros = (frame) => frame.evaluate(() => dynamo.moment().micros);
const painted = (frame) => frame.evaluate(() => new Promise((done) => new IntersectionObserver(() => setTimeout(done)).observe(document.body)));

// Unlike `hosted`, it does not wait for an embed.
async function opened({ browser, origin }, html, files, body) {
  const host = await serveText(`<!doctype html><title>Host</title><body>${html}`, files);
  const { context, page, problems } = await openTab(browser, [origin, host.origin]);
  try {
    await fixFrames(context, FAST);
    await page.goto(host.origin);
    await body(page);
    assert.deepEqual(problems, []);
  } finally {
    await context.close();
    host.stop();
  }
}

hostJourney("the manual's figure shows its picture, then its poster, and never moves the text", async (visit) => {
  const html = `${head(visit)}<p style="height: 9000px"></p>${snippet("handoff.svg").replace("https://HOST/", visit.url)}<h2>Next</h2>`;
  await opened(visit, html, { "handoff.svg": SVG }, async (page) => {
    const [figure, picture] = [page.locator("dynamo-playground"), page.locator("img")];
    const top = () => page.locator("h2").evaluate((heading) => heading.offsetTop);
    const before = await top();
    await painted(page);
    assert.equal(await page.locator("iframe").count(), 0);
    await page.emulateMedia({ media: "print" });
    assert.deepEqual(await picture.boundingBox(), await figure.boundingBox());
    await page.emulateMedia({ media: "screen" });

    await figure.scrollIntoViewIfNeeded();
    const frame = await inside(page.locator("iframe"));
    await expect(picture).toBeHidden();
    await expect(frame.locator(".stage-field")).toContainText("hint");
    assert.deepEqual(await page.locator("iframe").boundingBox(), await figure.boundingBox());
    assert.deepEqual([await top(), await micros(frame), await heard(page), await frame.locator(".title").count()], [before, 0, [], 0]);

    await figure.evaluate((element) => { element.t = "end"; });
    await page.waitForFunction(() => window.heard.length === 2, null, POLL);
    await figure.evaluate((element) => { element.t = "0s"; });
    await frame.waitForFunction(() => dynamo.moment().micros === 0 && !document.querySelector(".hint-chip"), null, POLL);
    await figure.evaluate((element) => { element.hidden = true; });
    await expect(page.locator("iframe")).toBeHidden();
  });
});

hostJourney("the manual's buttons take turns, and a reset or an error rejects what waits", async (visit) => {
  const early = '<script>for (const it of [...document.querySelectorAll("button")].slice(0, 2)) it.click();</script>';
  await hosted(visit, { html: head(visit) + snippet("figure.queue") + early }, async (page, frame) => {
    await expect(page.locator("output")).toHaveText("ok: milk");
    assert.match(await text(frame), /put basket[^]*crash n3[^]*get basket/);
    await button(page, "Reset").click();
    await frame.waitForFunction(() => !dynamo.text().includes("crash"), null, POLL);
    await heard(page);

    const outcomes = await page.locator("dynamo-playground").evaluate(async (figure) => {
      const outcome = (lines) => figure.queue(lines).then((results) => results.flatMap(({ values }) => values), ({ name }) => name);
      const discarded = outcome("crash n1\ncrash n2\ncrash n4");
      await outcome("crahs n1");
      figure.queue("crash n5");
      figure.reset();
      return Promise.all([discarded, outcome("crash n9"), outcome(["put basket tea", "get basket"])]);
    });
    assert.deepEqual(outcomes, ["AbortError", "Error", ["tea", "tea"]]);
    assert.doesNotMatch(await text(frame), /crash/);
    assert.deepEqual((await heard(page)).map(({ line, operation }) => line ?? operation), ["crahs n1", "crash n9", "put", "get"]);

    await page.evaluate(`var frame = document.querySelector("iframe"), done;
      addEventListener("message", ({ data }) => { if (data.subject === "dynamo.done") done = data; });
      ${DOCS.match(/.*postMessage\(\{ subject: "dynamo.queue".*/)[0]}`);
    await page.waitForFunction(() => window.done?.id === "first" && window.done.results[0].outcome === "ok", null, POLL);
  });
});

hostJourney("autoplay waits to be seen and for motion to be allowed, and can be paused without controls", async (visit) => {
  const html = `${head(visit)}<p style="height: 9000px"></p><dynamo-playground autoplay controls="none" script="${HANDOFF}"></dynamo-playground>`;
  await hosted(visit, { html }, async (page, frame) => {
    const figure = page.locator("dynamo-playground");
    await expect(button(frame, "Play")).toHaveCount(1);
    await page.emulateMedia({ reducedMotion: "reduce" });
    await figure.scrollIntoViewIfNeeded();
    await painted(frame);
    assert.deepEqual([await button(frame, "Pause").count(), await micros(frame)], [0, 0]);
    await holdFrames(frame);
    await page.emulateMedia({ reducedMotion: "no-preference" });
    await button(frame, "Pause").press("Enter");
    await expect(button(frame, "Play")).toBeFocused();
    for (const [method, offered] of [["play", "Pause"], ["pause", "Play"]]) {
      await figure.evaluate((element, method) => element[method](), method);
      await expect(button(frame, offered)).toBeVisible();
    }
  });
});

hostJourney("an element in a shadow root follows early properties, and recovers from a wrong script", async (visit) => {
  const html = `<div id="root"></div><script>
    root.attachShadow({ mode: "open" }).innerHTML = '<p data-dynamo-focus-key="cart"><dynamo-playground>Fallback</dynamo-playground></p>';
    var figure = root.shadowRoot.querySelector("dynamo-playground");
    figure.addEventListener("dynamo-error", (event) => event.preventDefault());
    figure.script = 'putt cart "<b>milk</b>"';
  </script>${head(visit)}`;
  await hosted(visit, { html }, async (page, broken) => {
    await expect(broken.locator("main")).toContainText(/putt cart "<b>milk<\/b>".*line 1.*mean put/s);
    assert.equal(await broken.locator(".stage").count(), 0);
    const results = await page.evaluate(() => {
      window.figure.script = "# My cart\nsetup textbook\nput cart milk";
      return window.figure.queue("get cart");
    });
    assert.deepEqual(results[0].values, ["milk"]);
    const frame = await inside(page.locator("iframe[src*='key=cart']"));
    await page.evaluate(() => { window.figure.theme = "dark"; });
    await expect(frame.locator("html[data-theme=dark] .title")).toHaveText("My cart");
    assert.match(await text(frame), /get cart/);
    assert.equal(await page.evaluate(() => window.figure.firstChild.assignedSlot), null);
  });
});

hostJourney("with an older page, the element drops its picture and rejects a queue", async (visit) => {
  const sample = new URL("../../released/0.2.0/browser/messages.json", import.meta.url);
  const resize = JSON.stringify(JSON.parse(readFileSync(sample, "utf8"))["lti.frameResize"]);
  const files = { "old/index.html": `<meta name="program"><script>parent.postMessage(${resize}, "*")</script>` };
  await opened(visit, `${head(visit)}<dynamo-playground id="figure" home="old/index.html">${SVG}</dynamo-playground>`, files, async (page) => {
    assert.match(await page.evaluate(() => window.figure.queue("heal").catch(String)), /needs version 0\.2\.2/);
    assert.match(await page.evaluate(() => window.figure.link().catch(String)), /needs version 0\.2\.3/);
    await expect(page.locator("svg")).toBeHidden();
  });
});

hostJourney("the first call of a distant lazy element survives a move, and ends with its removal", async (visit) => {
  const element = '<dynamo-playground loading="lazy" open="the-write-that-survives"></dynamo-playground>';
  await opened(visit, `${head(visit)}<p style="height: 9000px"></p>${element}${element}`, {}, async (page) => {
    const outcomes = await page.locator("dynamo-playground").evaluateAll(async ([moved, removed]) => {
      const calls = [moved, removed].map((figure) => figure.queue("get basket").then(([{ outcome }]) => outcome, ({ name }) => name));
      moved.remove();
      removed.remove();
      await Promise.resolve();
      document.body.append(moved);
      return Promise.all(calls);
    });
    assert.deepEqual(outcomes, ["ok", "AbortError"]);
  });
});
