// A journey: a claim about the release page, tried in a real Chromium.
import assert from "node:assert/strict";
import { after } from "node:test";
import { FAST, fixFrames } from "./frame-clock.mjs";
import { test } from "./suite.mjs";
import { launch, opened, openTab, serve } from "./support.mjs";

// The first test starts the server and the browser. Node skips `after` in a file whose tests are all
// in another suite, so anything that `before` started would keep that process alive.
let started;

after(async () => {
  // A failed start has already failed the tests.
  const [site, browser] = await Promise.allSettled(started ?? []);
  await browser?.value?.close();
  site?.value?.stop();
});

// One test: a claim, and a body that receives the opened page. The claim also includes that
// nothing went wrong on the way: no error or warning in the console, no failed request, no
// request to elsewhere; a body that provokes trouble takes it out of `problems`. `hash` is what
// the address ends with, # included, and a famous run if nothing else is said; `timeout` limits the
// test, and `frame` is the step of `fixFrames`, both in milliseconds; `frame: 0` plays in real time.
// The other options go to `openTab`.
export function journey(claim, optionsOrBody, maybeBody) {
  const body = maybeBody ?? optionsOrBody;
  const { hash = "#open=the-write-that-survives", timeout, frame = FAST, ...options } = maybeBody ? optionsOrBody : {};
  test(claim, { timeout }, async () => {
    const [site, browser] = await Promise.all(started ??= [serve(), launch()]);
    const tab = await openTab(browser, site.origin, options);
    const url = site.url + hash;
    try {
      if (frame) await fixFrames(tab.context, frame);
      await opened(tab.page, url);
      await body({ ...tab, url, origin: site.origin, browser });
      assert.deepEqual(tab.problems, []);
    } finally {
      await tab.context.close();
    }
  });
}
