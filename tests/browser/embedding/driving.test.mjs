// A page on another origin drives its embed: scripts, commands and results.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { inside, POLL } from "../helpers/hosts.mjs";
import { hostJourney } from "../helpers/journey.mjs";
import { text } from "../helpers/page.mjs";
import { hosted } from "../helpers/hosted.mjs";

const head = ({ url }) => `<script src="${url}embed.js"></script><script>
  var heard = [];
  for (const type of ["ready", "result", "error"]) {
    addEventListener("dynamo-" + type, (event) => { heard.push({ type, ...event.detail }); event.preventDefault(); });
  }
</script>`;

async function next(page, count) {
  await page.waitForFunction((count) => window.heard.length >= count, count, POLL);
  return page.evaluate(() => window.heard.splice(0));
}

const MILK = { client: "c1", operation: "get", key: "basket", outcome: "ok", values: ["milk"] };

hostJourney("an element plays its script, and commands that were given before it had loaded", async (visit) => {
  const html = `${head(visit)}<dynamo-playground id="figure" t="1s" focus-key="basket" script="put basket milk"></dynamo-playground>
    <script>figure.act("crash n3 n4"); figure.act("crash n1 n9"); figure.act("get basket");</script>`;
  await hosted(visit, { html }, async (page, frame) => {
    const [ready, error, ...results] = await next(page, 3);
    assert.deepEqual([ready, error.line, results], [{ type: "ready" }, "crash n1 n9", [{ type: "result", ...MILK }]]);
    assert.deepEqual((await text(frame)).match(/crash n\d/g), ["crash n3", "crash n4"]);
    assert.match(await page.locator("iframe").getAttribute("src"), /&key=basket/);

    await page.evaluate(() => {
      window.figure.script = "put basket tea";
      window.figure.act("get basket");
    });
    assert.deepEqual((await next(page, 2))[1].values, ["tea"]);
    await page.evaluate(() => { window.figure.script = "crahs n3"; });
    assert.match((await next(page, 1))[0].message, /line 1.*Example: `crash/);
  });
});

hostJourney("an example out of sight loads for a command, and reports its result", async (visit) => {
  const html = `${head(visit)}<p style="height: 9000px"></p>
    <dynamo-playground id="figure" open="the-write-that-survives" t="5s"></dynamo-playground><script>figure.act("get basket")</script>`;
  await hosted(visit, { html }, async (page) => assert.deepEqual((await next(page, 2))[1], { type: "result", ...MILK }));
});

hostJourney("a plain iframe obeys only its parent, and printing reports no result", async (visit) => {
  const html = `<script>
    var heard = [];
    addEventListener("message", ({ data }) => data.subject.startsWith("dynamo.") && heard.push(data));
  </script><iframe src="${visit.url}?embed#open=the-write-that-survives" width="800" height="560"></iframe>`;
  await hosted(visit, { html }, async (page, frame) => {
    assert.deepEqual(await next(page, 1), [{ subject: "dynamo.ready" }]);
    await frame.evaluate(() => {
      postMessage({ subject: "dynamo.act", line: "crash n5" }, "*");
      for (const type of ["beforeprint", "afterprint"]) dispatchEvent(new Event(type));
    });
    const post = (message) => page.evaluate((message) => frames[0].postMessage(message, "*"), message);
    await post({ subject: "dynamo.act", line: "explode" });
    assert.deepEqual((await next(page, 1)).map(({ subject }) => subject), ["dynamo.error"]);
    await post({ subject: "dynamo.set", t: "5s" });
    await post({ subject: "dynamo.act", line: "get basket" });
    assert.deepEqual((await next(page, 3))[2], { subject: "dynamo.result", ...MILK });
    assert.doesNotMatch(await text(frame), /crash n5/);
  });
});

hostJourney("an embed follows its code block, and keeps its height on a slide of Marp", async (visit) => {
  const html = `${head(visit)}<div data-marpit-svg><pre><code class="language-dynamo">crash n3\nput basket milk\nrestart n3\nget basket</code></pre></div>`;
  await hosted(visit, { html }, async (page, frame) => {
    await next(page, 1);
    assert.match(await text(frame), /at 9s c1\.2 get basket/);
    await page.locator("code").evaluate((code) => { code.firstChild.data = "crash n2"; });
    await next(page, 1);
    assert.match(await text(await inside(page.locator("iframe"))), /at 0s crash n2\n$/);
    assert.equal((await page.locator("iframe").boundingBox()).height, 560);
    for (const [language, embeds] of [["rust", 0], ["dynamo", 1]]) {
      await page.locator("code").evaluate((code, language) => { code.className = `language-${language}`; }, language);
      await expect(page.locator("iframe")).toHaveCount(embeds);
      assert.equal(await page.locator("code").isVisible(), embeds === 0);
    }
    await next(page, 1);
    await page.locator("pre").evaluate((block) => block.remove());
    await expect(page.locator("iframe")).toHaveCount(0);
  });
});
