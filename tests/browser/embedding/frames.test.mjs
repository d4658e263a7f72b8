// What a frame must never do to the page around it, and what it does wherever it stands.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { frames } from "../helpers/frame-clock.mjs";
import { hostJourney, journey } from "../helpers/journey.mjs";
import { answer, ask, menu, notice, step, text } from "../helpers/page.mjs";
import { begun, DIST, openTab, serveText } from "../helpers/support.mjs";

const SANDBOX = "allow-scripts allow-popups allow-popups-to-escape-sandbox allow-downloads";
const POLL = { polling: 50 };

const line = (url, address, more = "") =>
  `<iframe src="${url}${address}" width="700" height="560" loading="lazy" ${more}></iframe>`;

// A page of another site with this in it. `look` gets the page, and a way to what is in a frame.
async function around({ browser, origin }, html, look, { files, ...options } = {}) {
  const host = await serveText(`<!doctype html><title>A chapter</title><body>${html}`, files);
  const tab = await openTab(browser, [origin, host.origin], { viewport: { width: 800, height: 700 }, ...options });
  const inside = async (index = 0) => {
    const element = tab.page.locator("iframe").nth(index);
    await element.scrollIntoViewIfNeeded();
    const frame = await (await element.elementHandle()).contentFrame();
    await frame.waitForFunction(() => globalThis.dynamo, null, POLL);
    return frame;
  };
  const requests = [];
  tab.page.on("request", (request) => requests.push(request));
  try {
    await tab.page.goto(host.origin);
    await look({ ...tab, host, inside, requests });
    assert.deepEqual(tab.problems, []);
  } finally {
    await tab.context.close();
    host.stop();
  }
}

const RUN = "?embed#open=the-write-that-survives";

hostJourney("a frame works in a sandbox, from a server that sends no header for it", async (visit) => {
  await around(visit, line(visit.url, RUN, `sandbox="${SANDBOX}"`), async ({ inside }) => {
    const frame = await inside();
    assert.equal(await frame.evaluate(() => origin), "null");
    await frame.getByRole("button", { name: "Play" }).click();
    await frame.waitForFunction(() => dynamo.moment().micros > 0, null, POLL);
  });
});

journey("a frame leaves the storage of the site alone, except for a lesson's step and its own identity in the tab's", { hash: RUN }, async ({ page, url }) => {
  const kept = () => [localStorage, sessionStorage].map((area) => Object.entries(area).sort().filter(([key]) =>
    area === localStorage || !/^dynamo\.embedded\.(steps\.the-hint-that-comes-home$|handover\.)/.test(key)));
  await page.evaluate(() => localStorage.setItem("theme", "the site's own"));
  const before = await page.evaluate(kept);
  for (const address of [`${RUN}&t=1s`, "?embed#lesson=the-hint-that-comes-home", "?embed&controls=all#free"]) {
    await page.goto(url.split("?")[0] + address);
    await page.waitForFunction(() => globalThis.dynamo);
    await page.keyboard.press("ArrowRight");
  }
  await page.goto("about:blank");
  await page.goto(url);
  assert.deepEqual(await page.evaluate(kept), before);
});

hostJourney("a drag or a swipe over the ring cuts nothing, and a swipe scrolls the page around", async (visit) => {
  const tall = `${line(visit.url, "?embed&controls=all#open=the-write-that-survives")}<p style="height: 200vh">`;
  await around(visit, tall, async ({ page, context, inside }) => {
    const frame = await inside();
    const before = await text(frame);
    const { x, y, width, height } = await page.locator("iframe").boundingBox();
    const middle = y + height / 2.5;
    await page.mouse.move(x + 60, middle);
    await page.mouse.down();
    await page.mouse.move(x + width - 60, middle, { steps: 8 });
    await page.mouse.up();
    const devtools = await context.newCDPSession(page);
    const swipe = async (right, down) => {
      const touch = (type, points) => devtools.send("Input.dispatchTouchEvent", { type, touchPoints: points });
      await touch("touchStart", [{ x: x + 400, y: middle }]);
      for (let step = 1; step <= 12; step += 1) {
        await touch("touchMove", [{ x: x + 400 + right * step, y: middle + down * step }]);
        await frames(page, 1);
      }
      await touch("touchEnd", []);
    };
    await swipe(20, 0);
    assert.equal(await text(frame), before);
    await swipe(0, -18);
    await page.waitForFunction(() => scrollY > 50, null, POLL);
    assert.equal(await text(frame), before);
  }, { hasTouch: true, isMobile: true });
});

journey("every act in a frame can be undone there", { hash: "?embed&controls=all#free" }, async ({ page }) => {
  const before = await text(page);
  assert.equal(await page.getByRole("button", { name: "Undo" }).count(), 0);
  await ask(page, "Put", { key: "cart", value: "tea" });
  await page.getByRole("group", { name: /^The ring/ }).getByRole("button", { name: /^n3\b/ }).first().click();
  await page.getByRole("button", { name: "Crash n3", exact: true }).click();
  assert.match(await text(page), /put cart "tea"[^]*crash n3/);
  for (let acts = 2; acts > 0; acts -= 1) await page.getByRole("button", { name: "Undo" }).click();
  assert.equal(await text(page), before);
});

journey("a file that is dropped on a frame opens nothing", { hash: RUN }, async ({ page }) => {
  const before = await text(page);
  const taken = await page.evaluate(() => {
    const held = new DataTransfer();
    held.items.add(new File(["dynamo 1\nat 1s c1 put other run\n"], "other.txt"));
    return ["dragover", "drop"].map((kind) =>
      !document.body.dispatchEvent(new DragEvent(kind, { bubbles: true, cancelable: true, dataTransfer: held })));
  });
  // A browser would show the file in place of the frame's page.
  assert.deepEqual(taken, [true, true]);
  assert.equal(await text(page), before);
});

hostJourney("a frame shows its run before the program is there, and where scripts are off", async (visit) => {
  const isDrawn = (image) => image.complete && image.naturalWidth > 100 && image.checkVisibility();
  await around(visit, line(visit.url, RUN), async ({ page, context }) => {
    await context.route(/\.wasm$/, () => {});
    await page.reload();
    const frame = await (await page.locator("iframe").elementHandle()).contentFrame();
    await frame.locator(".poster img").waitFor();
    assert.ok(await frame.locator(".poster img").evaluate(isDrawn));
  });
  const context = await visit.browser.newContext({ javaScriptEnabled: false });
  const still = await context.newPage();
  await still.goto(visit.url + RUN);
  await still.locator(".stills img:target").waitFor();
  assert.ok(await still.locator(".stills img:target").evaluate(isDrawn));
  await context.close();
});

hostJourney("a press on the picture of a frame plays it once the program is there", async (visit) => {
  await around(visit, line(visit.url, RUN), async ({ page, context, inside }) => {
    let arrive;
    const arrives = new Promise((resolve) => { arrive = resolve; });
    await context.route(/\.wasm$/, (route) => arrives.then(() => route.continue()));
    await page.reload();
    const frame = await (await page.locator("iframe").elementHandle()).contentFrame();
    await frame.locator(".poster").click();
    arrive();
    await inside();
    await frame.waitForFunction(() => dynamo.moment().micros > 0, null, POLL);
  });
});

hostJourney("of ten frames only those that somebody looks at load the program", async (visit) => {
  const ten = Array(10).fill(line(visit.url, RUN)).join('<div style="height: 60vh"></div>');
  await around(visit, ten, async ({ inside, requests }) => {
    const seen = [await inside(0), await inside(9)];
    const loaders = requests.filter((it) => it.url().endsWith(".wasm")).map((it) => seen.indexOf(it.frame()));
    assert.deepEqual(loaders, [0, 1], "-1 is a frame that was only scrolled past");
  });
});

journey("what is no option of a frame is named in the console, and an unknown run by what there is", { hash: RUN, blank: true }, async ({ page, url, problems }) => {
  await page.goto(`${url.split("?")[0]}?embed&colour=red&controls=some#open=the-write-that-survivse`);
  await notice(page).getByText(/There is no example “the-write-that-survivse”. Available examples: .*the-write-that-survives, /).waitFor();
  const said = problems.splice(0);
  assert.equal(said.length, 2, said.join());
  assert.match(said.join(), /“colour=red” is not an embed option[^]*“some” in controls was ignored. A list can have put, get/);
});

journey("a frame with controls=none is the picture alone", { hash: "?embed&controls=none#open=the-write-that-survives" }, async ({ page }) => {
  await page.getByRole("group", { name: /^The ring/ }).waitFor();
  for (const name of ["Play", "Open in the playground"]) {
    assert.equal(await page.getByText(name, { exact: true }).count(), 0, name);
  }
});

// Writes down what a frame tells its page, and answers as a learning platform does.
const LISTENS = `<script>
  const told = [];
  let kept = null;
  addEventListener("message", ({ data, source }) => {
    told.push(data);
    if (data.subject === "SPLICE.getState") source.postMessage({ subject: "SPLICE.getState.response", message_id: data.message_id, state: kept }, "*");
    if (data.subject === "SPLICE.reportScoreAndState") kept = data.state;
  });
  const say = (message) => document.querySelector("iframe").contentWindow.postMessage(message, "*");
</script>`;

hostJourney("the page around a frame hears its height, plays it, pauses it and goes to a moment", async (visit) => {
  await around(visit, LISTENS + line(visit.url, RUN), async ({ page, inside, problems }) => {
    const frame = await inside();
    await page.waitForFunction(() => told.some(({ subject, height }) => subject === "lti.frameResize" && height > 300), null, POLL);
    await page.evaluate(() => say({ subject: "dynamo.set", t: "2s" }));
    await frame.waitForFunction(() => dynamo.moment().micros === 2_000_000, null, POLL);
    await page.evaluate(() => say("slide:start"));
    await frame.waitForFunction(() => dynamo.moment().micros > 2_000_000, null, POLL);
    await page.evaluate(() => say("slide:stop"));
    await frame.getByRole("button", { name: "Play", exact: true }).waitFor();
    const before = await text(frame);
    const junk = [null, 7, "x".repeat(1e6), { subject: "dynamo.set", t: "<b>", play: "yes", theme: "sepia" }, { subject: "dynamo.set", t: "9".repeat(1e6) }];
    for (const message of junk) await page.evaluate((message) => say(message), message);
    await page.evaluate(() => say({ subject: "dynamo.set", play: true, t: "1s" }));
    await frame.getByRole("button", { name: "Pause", exact: true }).waitFor();
    assert.equal(await text(frame), before);
    assert.deepEqual(problems.splice(0).map((warning) => warning.match(/dynamo.set: `(\w+)` was ignored/)?.[1]), ["theme", "t", "play", "t"]);
  });
});

journey("in a wide frame the ring stands in the middle", { hash: RUN, viewport: { width: 1280, height: 720 } }, async ({ page }) => {
  const { x, width } = await page.locator(".stage-field").boundingBox();
  assert.equal(x + width / 2, 640);
});

journey("a busy browser that tells late what can be seen has its frame start, too", { hash: RUN }, async ({ page }) => {
  await page.addInitScript(() => {
    const Observer = IntersectionObserver;
    globalThis.IntersectionObserver = class extends Observer {
      constructor(hear) {
        super((changes) => hear([{ isIntersecting: false }, ...changes]));
      }
    };
  });
  await page.reload();
  await begun(page);
});

hostJourney("a slide that comes before the program is there plays its run", async (visit) => {
  const slide = line(visit.url, RUN, `onload="this.contentWindow.postMessage('slide:start', '*')"`);
  await around(visit, slide, async ({ inside }) => {
    const frame = await inside();
    await frame.waitForFunction(() => dynamo.moment().micros > 0, null, POLL);
  });
});

// Goes through a lesson to its questions.
async function study(frame) {
  const steps = Number((await frame.locator(".lesson-place").innerText()).match(/of (\d+)$/)[1]) - 1;
  for (let count = 0; count < steps; count += 1) await step(frame);
  await frame.getByRole("heading", { name: "Review questions" }).waitFor();
}

hostJourney("a lesson in a frame reports its score, and goes on where its reader was", async (visit) => {
  const lesson = "?embed#lesson=the-hint-that-comes-home";
  await around(visit, LISTENS + line(visit.url, lesson), async ({ page, inside }) => {
    await study(await inside());
    const scores = () => told.filter(({ subject }) => subject === "SPLICE.reportScoreAndState");
    const last = await page.evaluate(`(${scores})().at(-1)`);
    assert.ok(last.state.is_done && last.score >= 0 && last.score <= 1, JSON.stringify(last));
    assert.ok(last.message_id && last.state.right.length + last.state.wrong.length > 0);
    // The reader returns.
    await page.evaluate(() => { const frame = document.querySelector("iframe"); frame.replaceWith(frame.cloneNode()); });
    const again = await inside();
    await again.getByRole("heading", { name: "Review questions" }).waitFor();
  });
});

const PACKAGE = "the-hint-that-comes-home";

hostJourney("a lesson's SCORM package gives a learning platform score and completion", async (visit) => {
  const { unzipSync } = await import("fflate");
  const files = unzipSync(readFileSync(join(DIST, "scorm", `${PACKAGE}.zip`)));
  const manifest = Buffer.from(files["imsmanifest.xml"]).toString();
  const [, launch] = manifest.match(/adlcp:scormtype="sco" href="([^"]+)"/);
  for (const [, name] of manifest.matchAll(/<file href="([^"]+)"/g)) assert.ok(files[name], name);
  const served = Object.fromEntries(Object.entries(files).map(([name, bytes]) => [name, Buffer.from(bytes)]));
  const platform = `<script>
    const values = {};
    window.API = {
      LMSInitialize: () => "true", LMSFinish: () => "true", LMSCommit: () => "true", LMSGetLastError: () => "0",
      LMSGetValue: (name) => values[name] ?? "", LMSSetValue: (name, value) => { values[name] = value; return "true"; },
    };
  </script><iframe src="${launch}" width="780" height="640"></iframe>`;
  await around(visit, platform, async ({ page }) => {
    const outer = await (await page.locator("iframe").elementHandle()).contentFrame();
    const lesson = await (await outer.waitForSelector("iframe")).contentFrame();
    await lesson.waitForFunction(() => globalThis.dynamo, null, POLL);
    await study(lesson);
    await lesson.getByRole("checkbox").first().check();
    await lesson.getByRole("button", { name: "Submit" }).click();
    await page.waitForFunction(() => values["cmi.core.lesson_status"] === "completed", null, POLL);
    const values = await page.evaluate(() => values);
    assert.match(values["cmi.core.score.raw"], /^\d{1,3}$/);
    assert.ok(JSON.parse(values["cmi.suspend_data"]).is_done);
  }, { files: served });
});

hostJourney("embed.js makes frames of its element and of code blocks, as high as they want", async (visit) => {
  const block = "dynamo 1\n# A code block\nsetup nodes=5\nat 0s crash n3\nat 1s c1 put basket \"milk & <b>\"\nuntil 5s\n";
  const escaped = block.replace(/&/g, "&amp;").replace(/</g, "&lt;");
  const html = `<script src="${visit.url}embed.js"></script>
    <dynamo-playground open="the-write-that-survives" theme="dark" t="1s">Without scripts</dynamo-playground>
    <pre><code class="language-dynamo">${escaped}</code></pre>`;
  await around(visit, html, async ({ page, inside }) => {
    const element = await inside(0);
    assert.equal((await element.evaluate(() => dynamo.moment())).micros, 1_000_000);
    assert.equal(await element.evaluate(() => document.documentElement.dataset.theme), "dark");
    const code = await inside(1);
    assert.match(await text(code), /crash n3[^]*put basket "milk & <b>"/);
    await page.waitForFunction(() =>
      [...document.querySelectorAll("iframe")].every((it) => parseInt(it.style.height) !== 560), null, POLL);
    assert.equal(await page.evaluate(() => document.body.innerText.trim()), "");
    for (const frame of await page.locator("iframe").all()) assert.ok((await frame.boundingBox()).height < 700, "Play is within the viewport");
    // Pages of others wait for it.
    assert.ok(readFileSync(join(DIST, "embed.js")).length <= 12 * 1024);
  });
});

hostJourney("embed.js works as a module, which has no address, if its element says where the page is", async (visit) => {
  const html = `<script type="module">${readFileSync(join(DIST, "embed.js"), "utf8")}</script>
    <dynamo-playground home="${visit.url}" open="the-write-that-survives"></dynamo-playground>`;
  await around(visit, html, async ({ inside }) => {
    assert.equal(await (await inside()).locator("h1").textContent(), "The write that survives");
  });
});

hostJourney("the whole page is one file that opens from a disk", async ({ browser }) => {
  const context = await browser.newContext({ offline: true });
  const page = await context.newPage();
  const wrong = [];
  page.on("console", (message) => wrong.push(message.text()));
  page.on("pageerror", (error) => wrong.push(error.message));
  await page.goto(`file://${join(DIST, "playground.html")}#free`);
  await page.waitForFunction(() => globalThis.dynamo);
  await ask(page, "Put", { key: "cart", value: "tea" });
  await answer(page).getByText(/^Put succeeded/).waitFor();
  assert.deepEqual(wrong, []);
  await context.close();
});

hostJourney("where a browser may keep no files, Save says so", async (visit) => {
  // Without `allow-popups-to-escape-sandbox`, as pages of release 0.1.0 have it.
  await around(visit, line(visit.url, RUN, 'sandbox="allow-scripts allow-popups"'), async ({ context, inside }) => {
    const opening = context.waitForEvent("page");
    await (await inside()).getByRole("link", { name: "Open in the playground" }).click();
    const page = await opening;
    await page.waitForFunction(() => globalThis.dynamo);
    await menu(page).click();
    await page.getByRole("button", { name: "Script and files" }).click();
    await page.getByRole("button", { name: "Save", exact: false }).first().click();
    await notice(page).getByText(/may be blocked/).waitFor();
  });
});

hostJourney("a tab that was opened from a sandboxed frame can save files", async (visit) => {
  await around(visit, line(visit.url, RUN, `sandbox="${SANDBOX}"`), async ({ context, inside }) => {
    const opening = context.waitForEvent("page");
    await (await inside()).getByRole("link", { name: "Open in the playground" }).click();
    const page = await opening;
    await page.waitForFunction(() => globalThis.dynamo);
    await menu(page).click();
    await page.getByRole("button", { name: "Script and files" }).click();
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save", exact: false }).first().click();
    assert.match((await download).suggestedFilename(), /\.txt$/);
  });
});
