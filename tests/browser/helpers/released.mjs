// Helpers for the samples in tests/released. None depends on the wording of the page.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { unzipSync } from "fflate";
import { FAST, fixFrames } from "./frame-clock.mjs";
import { BASE, DIST, begun, openTab, serveText } from "./support.mjs";

export const sample = (path) => readFileSync(new URL(`../../released/${path}`, import.meta.url), "utf8");
export const lines = (path) => sample(path).trimEnd().split("\n");
export const json = (path) => JSON.parse(sample(path));

// Continues a tab that a release has left in this state, and returns that tab's session storage.
export async function reloadInto(page, origin, path) {
  const { hash, local, session } = json(path);
  // Only a page that is visited again restores its tab, so the storage is replaced between two visits.
  await page.goto(`${origin}${BASE}${hash}`);
  await begun(page);
  await page.goto(`${origin}${BASE}licenses.txt`);
  await page.evaluate(([local, session]) => {
    sessionStorage.clear();
    Object.assign(sessionStorage, session);
    Object.assign(localStorage, local);
  }, [local, session]);
  await page.goBack();
  await begun(page);
  return session;
}

// Every field of a value with its type, such as `.open[]: string`.
export function fields(value, path = "") {
  if (value === null || value === undefined) return [];
  if (typeof value !== "object") return [`${path}: ${typeof value}`];
  const inner = ([name, item]) => fields(item, Array.isArray(value) ? `${path}[]` : `${path}.${name}`);
  return [...new Set(Object.entries(value).flatMap(inner))];
}

// The results of the `window.dynamo` functions that return something.
const results = (saved) => {
  dynamo.open(saved);
  const names = ["text", "file", "link", "branches", "moment", "picture", "names", "trace", "transcript", "traceHash"];
  return { ...Object.fromEntries(names.map((name) => [name, dynamo[name]()])), play: dynamo.play(dynamo.text()) };
};

// Their fields are listed in the page, because Playwright takes seconds to copy a long trace.
export const resultFields = async (page, saved) => (await page.evaluateHandle(results, saved)).evaluate(fields);

// Serves `html` from another origin, and calls `body` with that page and its innermost iframe.
export async function hosted({ browser, origin }, { html, files, depth = 1 }, body) {
  const host = await serveText(`<!doctype html><title>Host</title><body>${html}`, files);
  const { context, page, problems } = await openTab(browser, [origin, host.origin]);
  try {
    await fixFrames(context, FAST);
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
