// A test process that does not end blocks the whole run without a message.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { test } from "node:test";

function node(source) {
  const env = { ...process.env, NODE_TEST_CONTEXT: undefined };
  const options = { cwd: import.meta.dirname, env, timeout: 90_000, killSignal: "SIGKILL" };
  return spawn(process.execPath, ["--input-type=module", "--eval", source], options);
}

test("a file ends when the suite selects none of its tests", async () => {
  assert.deepEqual(await once(node('import "./helpers/journey.mjs";'), "exit"), [0, null]);
});

test("a file with an open browser and server ends when the runner stops it", async () => {
  const child = node('import { launch, serve } from "./helpers/support.mjs"; await serve(); await launch(); console.log("up");');
  const exit = once(child, "exit");
  await Promise.race([once(child.stdout, "data"), exit]);
  child.kill("SIGTERM");
  assert.deepEqual(await exit, [null, "SIGTERM"]);
});
