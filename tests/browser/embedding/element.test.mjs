// The custom element of embed.js, and the types of its attributes and of the messages.
import assert from "node:assert/strict";
import { execFile, execFileSync } from "node:child_process";
import { copyFileSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect } from "../helpers/expect.mjs";
import { inside, isDrawnUnseen, POLL } from "../helpers/hosts.mjs";
import { hostJourney } from "../helpers/journey.mjs";
import { step, text } from "../helpers/page.mjs";
import { statement } from "../helpers/problems.mjs";
import { hosted } from "../helpers/hosted.mjs";
import { responded } from "../helpers/scorm.mjs";
import { test } from "../suite.mjs";
import { BASE, DIST, openTab, serveText } from "../helpers/support.mjs";

const ROOT = join(import.meta.dirname, "..", "..", "..");
const DOCS = readFileSync(join(ROOT, "docs", "embedding.md"), "utf8");
const OPTIONS = [...DOCS.match(/^\| Option \|[^]*?\n\n/m)[0].replace(/(?<=^\|.*?\|).*/gm, "").matchAll(/`[?#]?(\w+)`/g)]
  .map(([, name]) => name).filter((name) => name !== "embed");
const FLAGS = ["autoplay", "merge", "power", "quorums"];

const script = ({ origin }) => `<script src="${origin}${BASE}embed.js"></script>`;
const change = (page, attributes) => page.locator("dynamo-playground").evaluate((it, attributes) => { Object.assign(it, attributes); }, attributes);
// A SPLICE host with one student and no stored work.
const SPLICE = `<script>
  var messages = [];
  addEventListener("message", ({ source, data }) => {
    messages.push(data);
    if (data.subject === "SPLICE.getState") source.postMessage({ subject: "SPLICE.getState.response", user_id: "anna" }, "*");
  });
</script>`;

test("embed.js can be imported without a browser", () => {
  const source = readFileSync(join(DIST, "embed.js"));
  for (const type of ["module", "commonjs"]) execFileSync(process.execPath, [`--input-type=${type}`], { input: source });
});

hostJourney("the element passes on every documented option, and its salt selects the problems", async (visit) => {
  assert.ok(OPTIONS.length >= 16, String(OPTIONS));
  const html = `${SPLICE}${script(visit)}${script(visit)}<dynamo-playground practice="clocks:1" salt="1"></dynamo-playground>`;
  await hosted(visit, { html }, async (page) => {
    const problem = async (salt) => {
      await change(page, { salt });
      const frame = await inside(page.locator("iframe"));
      await responded(frame);
      return statement(frame);
    };
    const first = await problem(1);
    assert.notEqual(await problem(2), first);
    assert.equal(await problem(1), first);
    const src = await page.evaluate((names) => {
      const element = document.createElement("dynamo-playground");
      for (const name of names) element.setAttribute(name, `${name}-value`);
      document.body.append(element);
      element.remove();
      return element.querySelector("iframe").src;
    }, OPTIONS);
    assert.deepEqual(OPTIONS.filter((name) => !src.split(/[?#&]/).includes(FLAGS.includes(name) ? name : `${name}=${name}-value`)), []);
  });
});

hostJourney("the element follows its attributes, keeps the reader's work where it can, and adds no history", async (visit) => {
  const html = `${script(visit)}<dynamo-playground open="the-write-that-survives" controls="all"></dynamo-playground>`;
  await hosted(visit, { html }, async (page, frame) => {
    const entries = await page.evaluate(() => history.length);
    await page.waitForFunction(() => document.querySelector("iframe").style.height !== "560px", null, POLL);
    await frame.evaluate(() => dynamo.act("crash n5"));
    await change(page, { theme: "dark", t: "2s", mode: "keys", view: "replicas", title: "Figure 1" });
    await frame.locator("html[data-theme=dark] #tab-replicas[aria-selected=true]").waitFor();
    await frame.waitForFunction(() => dynamo.moment().micros === 2_000_000, null, POLL);
    await frame.getByRole("radio", { name: "All keys", checked: true, includeHidden: true }).waitFor({ state: "attached" });
    assert.match(await text(frame), /crash n5/);
    assert.equal(await page.locator("iframe").getAttribute("title"), "Figure 1");

    const heading = "Q&A #1: <b>100%</b>";
    await change(page, { open: "figure-3", controls: null, heading, key: "my key & ü", sandbox: "allow-scripts" });
    const next = await inside(page.locator("iframe"));
    await next.getByRole("heading", { name: heading }).waitFor();
    assert.match(await next.evaluate(() => dynamo.file()), /Figure 3[^]*key="my key & ü"/);
    assert.deepEqual([await next.locator("#put-value").count(), await next.evaluate(() => origin)], [0, "null"]);
    await change(page, { open: null, heading: null, key: null, t: null, mode: null, view: null, chapter: "scaling" });
    await (await inside(page.locator("iframe"))).getByRole("heading", { name: "The cluster grows", level: 1 }).waitFor();
    // A copy of the element has one iframe, too.
    await page.locator("dynamo-playground").evaluate((it) => it.replaceWith(it.cloneNode(true)));
    assert.deepEqual(await page.evaluate(() => [history.length, document.querySelectorAll("iframe").length]), [entries, 1]);
  });
});

hostJourney("the types cover the documented options and the messages that an embed really sends", async (visit) => {
  let messages;
  await hosted(visit, { html: `${SPLICE}${script(visit)}<dynamo-playground lesson="the-hint-that-comes-home" step="5"></dynamo-playground>` }, async (page, frame) => {
    await responded(frame);
    await step(frame);
    await page.waitForFunction(() => window.messages.some((it) => it.interactions?.length), null, POLL);
    // `responded` sends a request of its own.
    messages = (await page.evaluate(() => window.messages)).filter((it) => Object.keys(it).length > 1 || it.subject === "dynamo.ready");
  });
  assert.equal(new Set(messages.map((it) => it.subject)).size, 5);
  const source = `import type * as Dynamo from "./embed.js";
    export const names: (keyof Dynamo.DynamoPlaygroundAttributes)[] = ${JSON.stringify(OPTIONS)};
    export const sent: Dynamo.DynamoEmbedMessage[] = ${JSON.stringify(messages)};
    export const command: Dynamo.DynamoHostMessage = ${DOCS.match(/postMessage\((\{.*\})/)[1]};
    const element = document.createElement("dynamo-playground");
    element.salt = 2;
    element.controls = "put,get,crash";
    element.act("crash n3");
    element.queue(["crash n3"]).then(([result]) => [result.values, element.play(), element.pause(), element.reset()]);
    export const queued: Dynamo.DynamoFigureCommand = ${DOCS.match(/postMessage\((\{ subject: "dynamo.queue".*\})/)[1]};
    element.addEventListener("dynamo-result", ({ detail }) => detail.values.join());
    // @ts-expect-error There is no such mode.
    element.mode = "ring";
    // @ts-expect-error A step is a number.
    export const wrong: Dynamo.DynamoHostMessage = { subject: "dynamo.set", step: "2" };`;
  using folder = mkdtempDisposableSync(join(tmpdir(), "dynamo-"));
  copyFileSync(join(ROOT, "web", "publish", "embed.d.ts"), join(folder.path, "embed.d.ts"));
  writeFileSync(join(folder.path, "example.ts"), source);
  const tsc = [join(ROOT, "node_modules", "typescript", "bin", "tsc"), "--noEmit", "--strict", "--skipDefaultLibCheck", "--lib", "es5,dom", "example.ts"];
  await promisify(execFile)(process.execPath, tsc, { cwd: folder.path }).catch((error) => assert.fail(error.stdout || error));
});

hostJourney("an imported embed.js keeps a code block without a home, and draws one with a home before it is seen", async ({ browser, origin }) => {
  const block = '<pre class="dynamo">dynamo 1\nat 1s crash n3\n</pre>';
  const host = await serveText(`<!doctype html><script type="module" src="embed.js"></script>${block}
    <div data-dynamo-home="${origin}${BASE}" data-dynamo-theme="dark" data-dynamo-clicker style="margin-top: 9000px">${block}</div>`,
  { "embed.js": readFileSync(join(DIST, "embed.js")) });
  const { context, page, problems } = await openTab(browser, [origin, host.origin]);
  try {
    await page.goto(host.origin);
    await isDrawnUnseen(page.locator("iframe[src*='?embed&clicker&theme=dark#']"));
    await expect(page.locator("pre").first()).toBeVisible();
    await expect(page.locator("pre").last()).toBeHidden();
    assert.match(problems.join("\n"), /^page error: .*add data-dynamo-home.*$/);
  } finally {
    await context.close();
    host.stop();
  }
});

hostJourney("a code block that reveal.js has copied for its highlights becomes one embed, without an error", async (visit) => {
  const copies = ["", "fragment", "fragment"].map((kind) => `<code class="dynamo ${kind}">crash n3</code>`);
  await hosted(visit, { html: `${script(visit)}<pre>${copies.join("")}</pre>` }, async (page) => {
    await expect(page.locator("iframe")).toHaveCount(1);
    await expect(page.locator(".fragment")).toHaveCount(0);
  });
});

test("the recipe for MkDocs is the configuration that is built", () => {
  const [, recipe] = DOCS.match(/^\| MkDocs \| \[.*?\]\((.*?)\)/m);
  assert.equal(join(ROOT, "docs", recipe), join(ROOT, "tests", "hosts", "mkdocs", "mkdocs.yml"));
});
