// Pages on another origin that embed the playground.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { unzipSync } from "fflate";
import { FAST, fixFrames } from "./frame-clock.mjs";
import { DIST, openTab, serveText } from "./support.mjs";

// Serves `html` from another origin, and calls `body` with that page and its innermost iframe.
// With `isHeld`, nothing plays before `releaseFrames`.
export async function hosted({ browser, origin }, { html, files, depth = 1, isHeld = false }, body) {
  const host = await serveText(`<!doctype html><title>Host</title><body>${html}`, files);
  const { context, page, problems } = await openTab(browser, [origin, host.origin]);
  try {
    await fixFrames(context, FAST);
    if (isHeld) await context.addInitScript(() => { if (globalThis !== top) globalThis.heldFrames = []; });
    await page.goto(host.origin);
    let frame = page;
    for (let level = 0; level < depth; level += 1) frame = await (await frame.waitForSelector("iframe")).contentFrame();
    await frame.waitForFunction(() => globalThis.dynamo, null, { polling: 50 });
    await body(page, frame);
    assert.deepEqual(problems, []);
  } finally {
    await context.close();
    host.stop();
  }
}

// A SPLICE host that has `state` stored and collects what it receives in `messages`.
export const spliceHost = (src, state = null) => ({
  html: `<script>
    var messages = [];
    addEventListener("message", ({ source, data }) => {
      messages.push(data);
      const response = { subject: "SPLICE.getState.response", message_id: data.message_id, state: ${JSON.stringify(state)} };
      if (data.subject === "SPLICE.getState") source.postMessage(response, "*");
    });
  </script><iframe src="${src}" width="900" height="700"></iframe>`,
});

// A SCORM platform that launches a lesson's package with `stored` values and collects updates in `written`.
export const scormHost = (lesson, stored = {}) => ({
  html: `<script>
    var stored = ${JSON.stringify(stored)}, written = {};
    var API = {
      LMSInitialize: () => "true", LMSFinish: () => "true", LMSCommit: () => "true",
      LMSGetValue: (name) => written[name] ?? stored[name] ?? "",
      LMSSetValue: (name, value) => { written[name] = value; return "true"; },
    };
  </script><iframe src="index.html" width="900" height="700"></iframe>`,
  files: unzipSync(readFileSync(join(DIST, "scorm", `${lesson}.zip`))),
  depth: 2,
});
