// A learning platform with a real SCORM 1.2 runtime, for `hosted`.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { unzipSync } from "fflate";
import { settled } from "./page.mjs";

const runtime = readFileSync(new URL("../../../node_modules/scorm-again/dist/scorm12.min.js", import.meta.url));

// `stored` is the data of an earlier visit, and `setup` a script that runs before the launch.
export const platform = (zip, stored = {}, setup = "") => ({
  html: `<meta charset="utf-8"><script src="runtime.js"></script><script>
    var API = new Scorm12API({ logLevel: 4 });
    API.loadFromJSON({ cmi: ${JSON.stringify(stored)} });
    var scores = [];
    API.on("LMSSetValue.cmi.core.score.raw", (_, value) => scores.push(value));
    ${setup}
  </script><iframe src="index.html" width="1000" height="700"></iframe>`,
  files: { ...unzipSync(zip), "runtime.js": runtime },
  depth: 2,
});

// What the platform has recorded.
export const recorded = (page) => page.evaluate(() => window.API.renderCMIToJSONObject().cmi);

// A stored state without the hashes of its tasks, which the native tests check.
export function withoutTasks(state) {
  const { tasks, ...rest } = typeof state === "string" ? JSON.parse(state) : state;
  assert.ok(tasks.hashes);
  return rest;
}

// Until the platform has responded. Before that, a lesson is at its start with provisional problems.
export async function responded(frame) {
  await frame.waitForFunction(() => globalThis.dynamo, null, { polling: 50 });
  await frame.evaluate(() => new Promise((resolve) => {
    addEventListener("message", () => resolve(null), { once: true });
    parent.postMessage({ subject: "SPLICE.getState" }, "*");
  }));
  await settled(frame);
}
