// Sites that copied an iframe line, a script or a page from a released version work with today's page.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { checking } from "../helpers/checking.mjs";
import { eventually, expect } from "../helpers/expect.mjs";
import { releaseFrames } from "../helpers/frame-clock.mjs";
import { hosted } from "../helpers/hosted.mjs";
import { inside, POLL } from "../helpers/hosts.mjs";
import { hostJourney } from "../helpers/journey.mjs";
import { button, moment, rested, text } from "../helpers/page.mjs";
import { statement } from "../helpers/problems.mjs";
import { CAPTIONED, commands, eachSample, hasMode, hasNoError, hasView, json, lines, namedLines, sample } from "../helpers/released.mjs";
import { DIST, opened } from "../helpers/support.mjs";
import { rowButtons } from "../helpers/widgets.mjs";

const post = (page, message) => page.evaluate((message) => frames[0].postMessage(message, "*"), message);
const isResized = (page) => page.waitForFunction(() => document.querySelector("iframe").style.height !== "560px");

// What each line has to show, by its name.
const IFRAMES = {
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
  comparison: (frame) => expect(frame.locator(".totals-table:visible").first().getByRole("columnheader")).toHaveCount(2),
  lesson: (frame) => frame.locator(".lesson-place").getByText(/\b3 of 6/).waitFor(),
  practice: async (frame) => assert.match(await statement(frame), /\[n\d:\d/),
  captions: async (frame) => {
    await frame.getByRole("heading", { name: "Week 3: hints & more" }).waitFor();
    await frame.getByText("Größe 100%").waitFor();
    await hasMode(frame, "keys");
    assert.equal((await moment(frame)).micros, CAPTIONED.end);
  },
  narrated: async (frame) => {
    await hasView(frame, "messages");
    assert.deepEqual(commands(await text(frame)), commands(sample("fc42db3/saved/narrated.txt")));
  },
};

// What tells the modes apart, in an embed that has no switch for them too.
const MODE_MARKS = {
  key: { ".stage .key-name": true, ".headline": false, ".trees": false },
  keys: { ".headline": true, ".trees": false },
  merkle: { ".trees": true },
  gossip: { ".stage .key-name": false, ".trees": false },
};

// The lines `all-key` to `none-gossip` have one run with each value of `controls` and `mode`.
for (const controls of ["all", "time", "none"]) {
  for (const [mode, marks] of Object.entries(MODE_MARKS)) {
    IFRAMES[`${controls}-${mode}`] = async (frame) => {
      await frame.locator(".stage").first().waitFor();
      assert.equal(await text(frame), sample("83d39627/runs/adopted-replay.txt"));
      assert.equal((await moment(frame)).micros, 150_058);
      const parts = { ...marks, ".timebar": controls !== "none", ".actions": controls === "all", ".modes": controls === "all" };
      for (const [part, isShown] of Object.entries(parts)) await expect(frame.locator(part).first(), part).toBeAttached({ attached: isShown });
    };
  }
}

// Widgets, with the buttons of their row and the view that they show.
for (const [name, buttons, view] of [
  ["hinted-handoff", ["Put", "Get", "Crash", "Restart"]],
  ["vector-clocks", ["Put", "Get"], "[Sx:3, Sy:1, Sz:1]"],
  ["without-view", ["Put", "Get"]],
  ["merge-by-hand", ["Conflict"]],
  ["virtual-nodes", ["1", "8", "32", "128"], "1 hashed token"],
]) {
  IFRAMES[name] = async (frame) => {
    await expect.poll(() => rowButtons(frame)).toEqual(buttons);
    await (view ? expect(frame.locator(".views")).toContainText(view) : expect(frame.locator(".views")).toBeHidden());
  };
}

hostJourney("the iframe lines of Share show their run, time, view and controls", (visit) => eachSample("browser/iframes.txt", async (path) => {
  for (const [name, line] of namedLines(path)) {
    await checking(name, () => hosted(visit, { html: line.replace("https://HOST/", visit.url) }, async (_, frame) => {
      await IFRAMES[name](frame);
      await hasNoError(frame);
    }));
  }
}));

// Every version of the element has these attributes.
const BASIC_ELEMENT = {
  attributes: 'open="the-write-that-survives" t="1s" theme="dark"',
  async check(page, frame) {
    assert.equal((await moment(frame)).micros, 1_000_000);
    await frame.locator("html[data-theme=dark]").waitFor();
    await isResized(page);
    for (const play of [{ subject: "dynamo.set", play: true }, "slide:start"]) {
      await post(page, { subject: "dynamo.set", t: "2s", play: false });
      await frame.waitForFunction(() => dynamo.moment().micros === 2_000_000, null, POLL);
      await post(page, play);
      await frame.waitForFunction(() => dynamo.moment().micros > 2_000_000, null, POLL);
    }
  },
};

// The attributes that a release added.
const ELEMENTS = {
  "678c2f7": {
    attributes: `md="${new URLSearchParams(lines("678c2f7/lesson-link.txt")[0].slice(1)).get("md")}" step="4" view="merkle"`,
    async check(page, frame) {
      await frame.locator(".lesson").getByText("11:00, concurrent updates").first().waitFor();
      await hasView(frame, "merkle");
      await post(page, { subject: "dynamo.set", view: "gossip" });
      await hasView(frame, "gossip");
    },
  },
  "c7d3a3f": {
    attributes: 'practice="clocks:1" seed="7"',
    async check(_, frame) {
      const [clock] = sample("c7d3a3f/practice/seed-7.txt").match(/\[n\d:\d.*?\]/);
      await frame.locator(".problem-statement").getByText(clock).first().waitFor();
    },
  },
  "43bc9ec": {
    attributes: 'open="merkle-repair" t="3s" controls="all"',
    async check(page, frame) {
      assert.equal((await moment(frame)).micros, 3_000_000);
      await isResized(page);
      await frame.getByRole("button", { name: "More", exact: true }).click();
      await frame.locator("#put-value").waitFor();
    },
  },
  "045fec5": {
    attributes: 'open="the-write-that-survives" controls="all" mode="keys"',
    async check(page, frame) {
      await hasMode(frame, "keys");
      await isResized(page);
      await page.locator("dynamo-playground").evaluate((it) => { it.mode = "gossip"; });
      await hasMode(frame, "gossip");
    },
  },
};

hostJourney("a bundled embed.js shows, resizes and controls its element", (visit) => eachSample("browser/embed.js", async (path, release) => {
  const { attributes, check } = ELEMENTS[release] ?? BASIC_ELEMENT;
  const html = `<script src="embed.js"></script><dynamo-playground home="${visit.url}" ${attributes}></dynamo-playground>`;
  await hosted(visit, { html, files: { "embed.js": sample(path) } }, check);
}));

hostJourney("a bundled slides.js shows the captions of a script step by step", (visit) => eachSample("browser/slides.js", async (path, release) => {
  const script = sample(`${release}/saved/narrated.txt`).split("show at")[0].replaceAll("<", "&lt;");
  const html = `<meta charset="utf-8"><script src="embed.js"></script><script src="slides.js"></script>
    <section data-dynamo-clicker data-dynamo-home="${visit.url}"><pre><code class="dynamo">${script}</code></pre></section>
    <script>
      var turns = [];
      DynamoSlides.init({
        getCurrentSlide: () => document.querySelector("section"), isOverview: () => false, isPaused: () => false,
        on() {}, next: () => turns.push("next"), prev: () => turns.push("prev"),
      });
    </script>`;
  const files = { "embed.js": sample(`${release}/browser/embed.js`), "slides.js": sample(path) };
  await hosted(visit, { html, files }, async (page, frame) => {
    await isResized(page);
    await page.keyboard.press("PageUp");
    await page.waitForFunction(() => globalThis.turns.join() === "prev");
    for (const { caption } of json(`${release}/narrated-steps.json`).slice(0, 2)) {
      await page.keyboard.press("PageDown");
      await expect(frame.locator(".caption")).toHaveText(caption);
    }
  });
}));

// A site either bundled the embed.js of its release, or links to the current one.
async function withEitherScript(visit, release, source, check, options = {}) {
  const html = source.replaceAll('src="./?', `src="${visit.url}?`).replace("<body>", `<body data-dynamo-home="${visit.url}">`);
  const scripts = { bundled: sample(`${release}/browser/embed.js`), current: readFileSync(join(DIST, "embed.js")) };
  for (const [name, script] of Object.entries(scripts)) {
    await checking(`${name} embed.js`, () => hosted(visit, { html, files: { "embed.js": script }, ...options }, check));
  }
}

hostJourney("the buttons of the example chapter drive its figure", (visit) => eachSample("browser/chapter.html", async (path, release) => {
  await withEitherScript(visit, release, sample(path), async (page) => {
    const figure = await inside(page.locator("#quorum iframe"));
    for (const result of ["c1 found milk in the basket.", "c1 could not read the basket."]) {
      await page.locator("#crash").click();
      await page.locator("#read").click();
      await expect(page.locator("#result")).toHaveText(result);
      await rested(figure);
    }
  });
}));

hostJourney("two calls of act still race", (visit) => eachSample("browser/race.html", async (path, release) => {
  const { script, results } = json(`${release}/browser/race.json`);
  await withEitherScript(visit, release, sample(path), async (page, frame) => {
    // Each call is a message of its own, and a single fixed frame between the two would play for a second.
    await eventually(async () => assert.equal(await text(frame), script));
    await releaseFrames(frame);
    await expect(page.locator("#results > li")).toHaveText(results);
    assert.equal(await text(frame), script);
  }, { isHeld: true });
}));

hostJourney("the buttons of a copied article apply once and in order, with its scripts or today's", (visit) => eachSample("browser/article.html", async (path, release) => {
  const html = sample(path).replaceAll('href="./article/', `href="${visit.url}article/`).replace("<body>", `<body data-dynamo-home="${visit.url}">`);
  const bundled = (name) => sample(`${release}/browser/${basename(name)}`);
  const current = (name) => readFileSync(join(DIST, name));
  for (const [embed, article] of [[bundled, bundled], [current, bundled], [current, current]]) {
    const files = { "embed.js": embed("embed.js"), "article/article.js": article("article/article.js") };
    await checking(`${embed.name} embed.js, ${article.name} article.js`, () => hosted(visit, { html, files }, async (page, frame) => {
      const [crash, put] = await page.locator("#outage [data-queue]").all();
      for (const step of [put, crash, crash, put, put]) await step.dispatchEvent("click");
      await expect(put).toHaveAttribute("data-state", "done");
      assert.deepEqual((await text(frame)).match(/\b(put|crash)\b/g), ["put", "crash", "crash", "crash", "put"]);
    }));
  }
}));

// How long a figure waits between commands may change.
const untimed = (script) => commands(script).map((line) => line.replace(/^at \S+ /, ""));

async function playsFigure(page, release) {
  const [element, embed] = [page.locator("dynamo-playground"), page.frameLocator("iframe")];
  const shown = async () => untimed(await text(await inside(page.locator("iframe"))));
  const [start, end] = [await shown(), untimed(sample(`${release}/runs/figure.txt`))];
  await page.locator("select").selectOption("3");
  for (const step of await page.locator("[data-queue]").all()) {
    await step.click();
    await expect(step).toHaveAttribute("data-state", "done");
  }
  await button(embed, "Restart n3").click();
  const results = await element.evaluate((it) => it.queue(["put basket jam", "get basket"]));
  expect(results).toMatchObject(json(`${release}/browser/figure.json`).results);
  await expect(embed.locator(".quorums")).toContainText(/W\s=\s3/);

  const link = await element.evaluate((it) => it.link());
  await page.evaluate(() => { window.open = (url) => { window.openedUrl = url; }; });
  await page.locator("[data-open]").click();
  await page.waitForFunction((link) => window.openedUrl === link, link);
  await page.locator("[type=reset]").click();
  await eventually(async () => assert.deepEqual(await shown(), start));
  await opened(page, link);
  assert.deepEqual(untimed(await text(page)), end);
}

hostJourney("the manual's figure keeps its controls, `power`, `quorums` and `link()`, with its scripts or today's", (visit) => eachSample("browser/figure.html", async (path, release) => {
  const names = ["embed.js", "article/article.js", "article/figure.css"];
  const files = Object.fromEntries(names.map((name) => [name, sample(`${release}/browser/${basename(name)}`)]));
  const pages = {
    bundled: `<div data-dynamo-home="${visit.url}">${sample(path).replaceAll("https://HOST/", "")}</div>`,
    current: sample(path).replaceAll("https://HOST/", visit.url),
  };
  for (const [name, html] of Object.entries(pages)) {
    await checking(`${name} scripts`, () => hosted(visit, { html, files }, (page) => playsFigure(page, release)));
  }
}));
