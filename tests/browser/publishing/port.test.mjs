// Browsers store work by origin, so the npm package's server must come back on the same port.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { test } from "node:test";

const COMMAND = [join(import.meta.dirname, "..", "..", "..", "web", "publish", "open.mjs"), "--no-open"];

/**
 * Starts the server, which runs until the test ends.
 * @param {import("node:test").TestContext} context
 * @param {string[]} options
 * @returns {Promise<string>} The address that it prints, or its error.
 */
async function serve(context, ...options) {
  const server = spawn(process.execPath, [...COMMAND, ...options]);
  context.after(() => server.kill());
  const [output] = await Promise.race([once(server.stdout, "data"), once(server.stderr, "data")]);
  return String(output).split("\n")[0];
}

test("the default port is fixed, and a second server says why it does not take another", async (context) => {
  assert.equal(await serve(context), "http://127.0.0.1:3962/");

  const second = spawnSync(process.execPath, COMMAND, { encoding: "utf8" });
  assert.equal(second.status, 2);
  assert.match(second.stderr, /Port 3962 is taken[^]*--port N[^]*separate work for each port/);
});

test("--port 0 takes any free port", async (context) => {
  const addresses = [await serve(context, "--port", "0"), await serve(context, "--port", "0")];
  for (const address of addresses) assert.match(address, /^http:\/\/127\.0\.0\.1:[1-9]\d*\/$/);
  assert.notEqual(addresses[0], addresses[1]);
});
