// A journey: a claim about the release page, tried in a real Chromium.
//
// Use the retrying assertions of `expect.mjs`, which wait 30 s, or `PATIENCE` milliseconds. To save
// time, each animation frame advances playback by one second, unless you pass `{ frame: 0 }`. A
// long action ends before the next line of the test, unless you call `holdSlices`. Tests run side
// by side, so they must share no variables. Take seeds from `eachSeed`.
//
// The tests of `smoke.txt` run on the development build, where Yew detects list items with the same
// `key`. To run any test on that build, run `cargo xtask test dev` and set `PAGE=target/dev-page`.
import assert from "node:assert/strict";
import { after } from "node:test";
import { FAST, fixFrames } from "./frame-clock.mjs";
import { test } from "../suite.mjs";
import { keepHumanPace, skipReactionTime } from "./human-pace.mjs";
import { launch, opened, openTab, serve } from "./support.mjs";
import { finishActionsAtOnce } from "./waiting.mjs";
import { FONTS } from "./windows.mjs";

// A page lives for seconds here, so only its hottest WebAssembly functions are worth optimizing, and
// only those that it calls are worth validating. Building the page has validated all.
const FLAGS = ["--js-flags=--wasm-tiering-budget=300000000 --wasm-lazy-validation"];

// Tests start the server and the browsers. Node skips `after` in a process without tests, so anything
// that `before` started would keep it alive.
let server;
// Tests that run side by side have a browser each, because its tabs share the clipboard.
const browsers = new Set();
const idle = [];

after(async () => {
  await Promise.all([...browsers].map((it) => it.close()));
  // A failed start has already failed the tests.
  await server?.then((site) => site.stop(), () => {});
});

// One test: a claim, and a body that receives the opened page. The claim also includes that
// nothing went wrong on the way: no error or warning in the console, no failed request, no
// request to elsewhere; a body that provokes trouble takes it out of `problems`. `hash` is what
// the address ends with, # included, and a famous run if nothing else is said; `timeout` limits the
// test, and `frame` is the step of `fixFrames`, both in milliseconds; `frame: 0` plays in real time.
// `blank: true` leaves it to the body to open `url`. The other options go to `openTab`.
export function journey(claim, optionsOrBody, maybeBody) {
  const body = maybeBody ?? optionsOrBody;
  const { hash = "#open=the-write-that-survives", timeout, frame = FAST, blank = false, ...options } = maybeBody ? optionsOrBody : {};
  hostJourney(claim, async ({ browser, origin, url }) => {
    const tab = await openTab(browser, origin, options);
    if (frame) await fixFrames(tab.context, frame);
    if (!blank) await opened(tab.page, url + hash);
    await body({ ...tab, url: url + hash, origin, browser });
    assert.deepEqual(tab.problems, []);
  }, timeout);
}

// `evaluate` has no timeout, and the runner's does not say where a test was. Closing the tabs
// fails the call that hangs, with its stack.
async function interrupt(browser) {
  await Promise.allSettled(browser.contexts().flatMap((it) => it.pages()).map(async (page) => {
    const state = await page.locator("html").waitFor({ state: "attached", timeout: 5000 }).then(() => "responsive", () => "frozen");
    await page.close({ reason: `The test ran out of time, and its tab was ${state}.` });
  }));
}

// The page prefers narrower fonts, but its layout has to hold in the widest that a system may choose.
function withWideFont(browser) {
  const newContext = browser.newContext.bind(browser);
  browser.newContext = async (options) => {
    const context = await newContext(options);
    context.on("page", keepHumanPace);
    await context.addInitScript(finishActionsAtOnce);
    await context.addInitScript(skipReactionTime);
    await context.addInitScript((font) => {
      const sheet = new CSSStyleSheet();
      sheet.replaceSync(`html:root { --font: ${font}; }`);
      document.adoptedStyleSheets.push(sheet);
    }, FONTS.wide);
    return context;
  };
  return browser;
}

// A test that opens its own tabs, usually on a site that embeds the page.
export function hostJourney(claim, body, timeout = 600_000) {
  test(claim, { timeout: timeout + 15_000 }, async () => {
    const { origin, url } = await (server ??= serve());
    const browser = idle.pop() ?? withWideFont(await launch(FLAGS));
    browsers.add(browser);
    const watchdog = setTimeout(() => interrupt(browser), timeout).unref();
    try {
      await body({ browser, origin, url });
    } finally {
      clearTimeout(watchdog);
      await Promise.all(browser.contexts().map((it) => it.close()));
      if (browser.isConnected()) idle.push(browser);
    }
  });
}
