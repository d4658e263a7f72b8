// A run is the same in Chromium as natively: the hash of its trace is the committed one, which `cargo
// test` compares with the native one.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { journey } from "../helpers/journey.mjs";

const read = (name) => readFileSync(new URL(`../../${name}`, import.meta.url), "utf8");
const play = (page, text) => page.evaluate((text) => window.dynamo.play(text), text);

journey("every transcript leaves the same bytes in Chromium as natively", async ({ page }) => {
  const committed = read("trace-hashes.txt").trim().split("\n");
  assert.ok(committed.length >= 11);
  for (const [name, hash] of committed.map((line) => line.split(" "))) {
    assert.equal(await play(page, read(`transcripts/${name}.txt`)), hash, name);
  }
});

journey("the first random worlds leave the same bytes in Chromium as natively", async ({ page }) => {
  const worlds = read("random-worlds.txt").split(/^seed /m).slice(1);
  assert.equal(worlds.length, 50);
  for (const world of worlds) {
    const end = world.indexOf("\n");
    const [seed, hash] = world.slice(0, end).split(" ");
    assert.equal(await play(page, world.slice(end + 1)), hash, `seed ${seed}`);
  }
});
