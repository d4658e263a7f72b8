import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

const root = join(import.meta.dirname, "..", "..", "..");

test("the page, the npm package and the changelog have one version", () => {
  const read = (name) => readFileSync(join(root, name), "utf8");
  const [, version] = read("Cargo.toml").match(/^version = "(.+)"$/m);
  assert.equal(JSON.parse(read("package.json")).version, version);
  assert.ok(read("CHANGELOG.md").includes(`\n## ${version}`));
});
