// A browser may cache a hashed file forever, so its name must change with its contents.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { DIST } from "../../../web/publish/browser.mjs";
import { test } from "../suite.mjs";

test("the module, the scripts and the style sheet are named after their published bytes", () => {
  const names = [...readFileSync(join(DIST, "index.html"), "utf8").matchAll(/\w+-([0-9a-f]{8,16})(?:_bg\.wasm|\.js|\.css)/g)];
  assert.ok(names.length >= 5);
  for (const [name, hash] of names) {
    assert.equal(hash, createHash("sha256").update(readFileSync(join(DIST, name))).digest("hex").slice(0, 16), name);
  }
});
