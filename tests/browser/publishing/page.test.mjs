// The published page as a folder of files: where it may live and what it may do.
//
// THIS NEEDS THE RELEASE PAGE of `cargo xtask dist`: no other has a policy and a first picture, for which
// these journeys wait.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { eventually, expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button } from "../helpers/page.mjs";
import { BASE, begun, DIST, serveText } from "../helpers/support.mjs";

const FIRST_VISIT = { hash: "" };
const UNVISITED = { hash: "", blank: true };

journey("the page starts under any path and asks nobody else for anything", async ({ page }) => {
  assert.equal(new URL(page.url()).pathname, BASE);
  const asked = await page.evaluate(() => performance.getEntriesByType("resource").map((r) => r.name));
  const ours = asked.filter((url) => new URL(url).pathname.startsWith(BASE));
  assert.deepEqual(asked, ours);
  assert.ok(ours.some((url) => url.endsWith(".wasm")));
});

// Visits an address while the program is withheld; gives what lets it come.
async function visitBefore(context, page, address) {
  let comes;
  const held = new Promise((come) => (comes = come));
  await context.route("**/*_bg.wasm", async (route) => {
    await held;
    await route.continue();
  });
  await page.goto("about:blank");
  await page.goto(address, { waitUntil: "commit" });
  await page.getByText("Loading the simulator …").waitFor();
  return comes;
}

// The text beside the ring: nothing while there is none.
const words = async (page) => (await page.locator(".desk").isVisible()) && page.locator(".desk").innerText();

for (const [screen, options] of [["", {}], [" on a phone", { viewport: { width: 360, height: 740 } }]]) {
  const claim = `a visitor${screen} sees the page before its program is here, and nothing moves when it is`;
  journey(claim, { ...UNVISITED, ...options }, async ({ context, page, url }) => {
    const comes = await visitBefore(context, page, url);
    await page.locator(".is-drawn").waitFor();
    const rooms = [".header", ".desk", ".stage-field", ".timebar"];
    const seen = async () => [await Promise.all(rooms.map((room) => page.locator(room).first().boundingBox())), await words(page)];
    const before = await seen();
    assert.equal(await page.evaluate(() => typeof dynamo), "undefined");
    assert.match(before[1], /Read how Dynamo works/);
    comes();
    await begun(page);
    assert.equal(await page.locator(".is-drawn, .loading").count(), 0);
    assert.deepEqual(await seen(), before);
  });
}

journey("the first screen and the course lead to the article, except in a single file", UNVISITED, async ({ context, page, url }) => {
  const link = page.getByRole("link", { name: "Read how Dynamo works" });
  const comes = await visitBefore(context, page, url);
  await link.click();
  await page.getByRole("heading", { name: "How Dynamo works" }).waitFor();
  comes();
  for (const [address, links] of [["#page=lessons", 1], ["playground.html#page=lessons", 0], ["playground.html#chapter=handoff", 0]]) {
    await page.goto("about:blank");
    await page.goto(new URL(address, url).href);
    await begun(page);
    await page.getByText(/DynamoDB|meant to break/).filter({ visible: true }).first().waitFor();
    assert.equal(await link.count(), links, address);
  }
  assert.doesNotMatch(await (await page.request.get(new URL("playground.html", url).href)).text(), /href="chapter\.html/);
});

journey("before the module runs, the caption says that the put has succeeded only once the picture does", UNVISITED, async ({ context, page, url }) => {
  // Holds the animation at its beginning.
  await page.addInitScript(() => new MutationObserver(() => {
    for (const film of document.querySelectorAll(".is-drawn .stage")) film.pauseAnimations();
  }).observe(document, { childList: true, subtree: true }));
  await visitBefore(context, page, url);
  const [caption, films] = [page.locator(".is-drawn .caption"), page.locator(".is-drawn .stage")];
  const result = films.getByText("wrote ✓").filter({ visible: true });
  await expect(caption).toHaveText("c1 writes basket.");
  await expect(result).toHaveCount(0);
  await films.evaluateAll((all, at) => all.forEach((it) => it.setCurrentTime(at + 0.01)), Number(await caption.getAttribute("data-at")));
  await expect(result).toHaveCount(1);
  await expect(caption).toHaveText(/^Put succeeded/);
});

for (const [keys, verdict] of [[["Enter"], "As you predicted"], [["Tab", "Enter"], "The run says otherwise"]]) {
  journey(`while the module loads, the first chapter answers “${verdict}”, and the module continues there`, UNVISITED, async ({ context, page, url }) => {
    const comes = await visitBefore(context, page, url);
    // A later press of the tour's button replaces this choice.
    await button(page, "Lessons").press("Enter");
    await button(page, "Crash n2 and n3").press("Enter");
    await page.locator(".caption").getByText("n2 and n3 crash").waitFor();
    for (const key of keys) await page.keyboard.press(key);
    await button(page, "Put with a strict quorum").waitFor();
    await expect(page.locator(".tour-verdict")).toHaveText([`${verdict}: it succeeds.`]);
    const labels = async () => (await page.locator(".stage-room").locator(".stage:not(.for-phone, .for-wide) text, .caption").allTextContents()).sort();
    const before = [await labels(), await words(page)];
    assert.ok(before[0].includes("hint for n3"));
    comes();
    await begun(page);
    await eventually(async () => assert.deepEqual([await labels(), await words(page)], before));
    assert.equal(await page.evaluate(() => document.activeElement.textContent), "Put with a strict quorum");
  });
}

journey("the ring takes clicks while the static picture dissolves", UNVISITED, async ({ context, page, url }) => {
  await page.addInitScript(() => {
    const start = document.startViewTransition.bind(document);
    document.startViewTransition = (update) => {
      const transition = start(update);
      window.held = transition.ready.then(() => document.getAnimations().map((it) => it.pause()).length);
      return transition;
    };
  });
  const comes = await visitBefore(context, page, url);
  await button(page, "Crash n2 and n3").click();
  comes();
  await begun(page);
  assert.ok(await page.evaluate(() => window.held) > 0);
  await page.locator(".stage-field [role=button][aria-label^=n1]").first().click();
  await expect(button(page, "Back")).toBeVisible();
});

const status = (page) => page.locator(".loading").getByRole("status");

journey("while the module loads, each control answers, and the last link is followed", UNVISITED, async ({ context, page, url }) => {
  const comes = await visitBefore(context, page, url);
  const note = page.locator(".loading-note");
  const node = await page.locator(".stage:visible text").getByText("n4", { exact: true }).first().boundingBox();
  await page.mouse.click(node.x, node.y);
  await expect(status(page)).toHaveText("Still loading the simulator …");
  await expect(note).toHaveText(/still loading/);
  await button(page, "Lessons").click();
  await expect(status(page)).toHaveText("Loading “Lessons” …");
  await button(page, "Controls of the ring").press("Enter");
  await expect(status(page)).toHaveText("Still loading “Lessons” …");
  const chapter = page.locator(".tour-chapters:visible button").last();
  const title = await chapter.locator("b").textContent();
  await chapter.press("Enter");
  await expect(note).toHaveText(`“${title}” opens when the simulator has loaded.`);
  await button(page, "Play").press("Space");
  await expect(status(page)).toHaveText(`Still loading “${title}” …`);
  comes();
  await begun(page);
  await expect(page.locator(".tour-chapters:visible [aria-current] b")).toHaveText(title);
});

const PHONE = { ...UNVISITED, viewport: { width: 360, height: 740 }, hasTouch: true };

journey("a section tapped while the module loads opens, and Back returns to the tour's step", PHONE, async ({ context, page, url }) => {
  const comes = await visitBefore(context, page, url);
  const first = await page.locator(".next").textContent();
  await page.locator(".next").tap();
  await expect(page.locator(".next")).not.toHaveText(first);
  const second = await page.locator(".next").textContent();
  await button(page, "Lessons").tap();
  await expect(page.locator(".loading-note")).toHaveText(/“Lessons” opens/);
  comes();
  await expect(page).toHaveURL(/#page=lessons$/);
  await page.goBack();
  await expect(page.locator(".next")).toHaveText(second);
});

journey("while the module loads, an address shows what it opens", { ...FIRST_VISIT, colorScheme: "dark" }, async ({ context, page, url }) => {
  const chapter = page.locator(".tour-chapters:visible button").last();
  const [link, title] = [await chapter.getAttribute("data-link"), await chapter.locator("b").textContent()];
  const comes = await visitBefore(context, page, url + link);
  const [heading, picture] = [page.locator(".loading-preview h1"), page.locator(".loading-preview img")];
  await expect(heading).toHaveText(title);
  for (const [hash, titles, file] of [
    ["#lesson=the-hint-that-comes-home&step=2", ["Hinted handoff"], "lesson-the-hint-that-comes-home-dark.svg"],
    ["#chapter=handoff&run=1.x", ["A shared run"]],
    ["#md=1.x", ["A shared lesson"]],
    ["#tune&n=3", ["Choose N, R and W"]],
    ["#practice", ["A set of practice problems"]],
    ["#lesson=no-such-lesson", []],
    ["#open=two-carts-merged-by-hand", ["Two carts, merged by hand"], "open-two-carts-merged-by-hand-dark.svg"],
  ]) {
    await page.evaluate((next) => { location.hash = next; }, hash);
    await expect(heading).toHaveText(titles);
    const drawn = await picture.evaluateAll((all) => Promise.all(all.map((it) => it.decode().then(() => it.src))));
    assert.deepEqual(drawn, file ? [`${url}pictures/${file}`] : []);
  }
  assert.equal(await words(page), false);
  comes();
  await begun(page);
  await page.locator(".page").getByRole("heading", { name: "Two carts, merged by hand" }).waitFor();
  assert.equal(await heading.count(), 0);
});

journey("the document and what it loads have Brotli copies", FIRST_VISIT, async ({ page, url }) => {
  const loaded = await page.evaluate(() => performance.getEntriesByType("resource").map((it) => it.name));
  for (const file of [`${url}index.html`, ...loaded.filter((it) => !it.endsWith(".svg"))]) {
    const path = join(DIST, basename(file));
    assert.ok(brotliDecompressSync(readFileSync(`${path}.br`)).equals(readFileSync(path)), file);
  }
});

journey("a progress bar follows the download of the module", FIRST_VISIT, async ({ page }) => {
  await page.addInitScript(() => {
    globalThis.shares = [];
    new MutationObserver((changes) => {
      for (const { target } of changes) if (target.matches(".loading progress")) globalThis.shares.push(target.position);
    }).observe(document, { subtree: true, attributeFilter: ["value"] });
  });
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Network.emulateNetworkConditions", { offline: false, latency: 0, downloadThroughput: 4e6, uploadThroughput: -1 });
  await page.reload();
  await begun(page);
  const shares = await page.evaluate(() => globalThis.shares);
  assert.ok(shares.some((share) => share > 0 && share < 0.9), `${shares}`);
  assert.deepEqual(shares, shares.toSorted((a, b) => a - b));
  assert.ok(shares.at(-1) > 0.9, `${shares}`);
});

journey("who comes back never sees another text first", FIRST_VISIT, async ({ context, page, url }) => {
  const comes = await visitBefore(context, page, url);
  const before = await words(page);
  comes();
  await begun(page);
  if (before) assert.equal(await words(page), before);
});

journey("the only inline script is the first one, which sets the policy", FIRST_VISIT, async ({ page, url }) => {
  const html = await (await page.request.get(url)).text();
  const [first, ...others] = html.match(/<script[^>]*>/g);
  assert.equal(first, '<script id="policy">');
  for (const tag of others) assert.match(tag, /\ssrc=| type="text\/html"/);
  assert.doesNotMatch(html, /\son[a-z]+=/);
});

journey("the policy stops a script that was smuggled in", async ({ page, problems }) => {
  await page.evaluate(() => {
    document.addEventListener("securitypolicyviolation", (event) => { window.refused = event.violatedDirective; });
    const script = document.createElement("script");
    script.textContent = "window.smuggled = true";
    document.body.append(script);
  });
  await page.waitForFunction(() => window.refused === "script-src-elem");
  assert.equal(await page.evaluate(() => "smuggled" in window), false);
  // The refusal is the one thing that the console may say here.
  assert.equal(problems.length, 1);
  assert.match(problems.pop(), /Content Security Policy/);
});

journey("the policy stops a request to another server", async ({ page, problems }) => {
  const other = await serveText("Nobody should read this.");
  const answer = await page.evaluate((url) => fetch(url).then(() => "answered", () => "refused"), other.origin);
  other.stop();
  assert.equal(answer, "refused");
  assert.ok(problems.every((problem) => /Content Security Policy|localhost/.test(problem)), problems.join());
  assert.ok(!problems.some((problem) => problem.startsWith("request to elsewhere")));
  problems.length = 0;
});

journey("a page whose engine does not arrive says so", async ({ context, page, problems }) => {
  await context.route("**/*.wasm", (route) => route.abort());
  await page.reload();
  await page.getByRole("alert").getByText("could not start").waitFor();
  assert.ok(problems.length > 0);
  problems.length = 0;
});
