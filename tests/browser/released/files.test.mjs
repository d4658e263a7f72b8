// The scripts, saved runs and document files of released versions open whole in today's page.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { branches, button, moment, text, tool } from "../helpers/page.mjs";
import { eachSample, hasCaptions, hasFile, hasNoError, namedLines, sample, samples } from "../helpers/released.mjs";
import { field, list } from "../helpers/step-list.mjs";
import { FREE } from "../helpers/views.mjs";

journey("scripts keep their printed form and their trace hash", FREE, ({ page }) => eachSample("trace-hashes.txt", async (path, release) => {
  for (const [name, hash] of namedLines(path)) {
    const script = sample(`${release}/runs/${name}.txt`);
    assert.equal(await page.evaluate((script) => dynamo.play(script), script), hash, name);
    await page.evaluate((script) => dynamo.open(script), script);
    assert.equal(await text(page), sample(`${release}/runs/${name}-as-printed.txt`), name);
  }
}));

async function hasNestedBranches(page) {
  assert.deepEqual(await branches(page), ["n2 dies, \"too\"", "cut n1 n2 from n3 n4 n5", "wipe n4", "pause n5"]);
  assert.deepEqual(await moment(page), { micros: 965_224, after: 1 });
}

// What some files have to show besides their text.
const SAVED = {
  "0.1.0/saved/nested-branches.txt": async (page) => {
    await hasNestedBranches(page);
    // Only a file with a recording may be reported to run differently today.
    assert.equal(await page.locator(".notice").count(), 0);
  },
  "0.2.0/saved/nested-branches.txt": hasNestedBranches,
  "045fec5/saved/captions.txt": hasCaptions,
};

journey("saved runs keep their text, branches and captions", FREE, ({ page }) => eachSample("saved/*.txt", async (path) => {
  const saved = sample(path);
  // The page did not write these, so it prints them differently. The native tests open them.
  if (!saved.includes("\nshow at ")) return;
  await page.evaluate((saved) => dynamo.open(saved), saved);
  await hasFile(page, saved);
  await hasNoError(page);
  await SAVED[path]?.(page);
}));

for (const { path, release } of samples("documents/*.txt")) {
  journey(`${path} opens whole for editing, and exports the same lesson`, FREE, async ({ page }) => {
    const saved = sample(path);
    const lesson = sample(`${release}/lessons/${basename(path, ".txt")}.md`);
    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), tool(page, "Open a file")]);
    await chooser.setFiles({ name: basename(path), mimeType: "text/plain", buffer: Buffer.from(saved) });
    await expect(field(page, "Title")).toHaveValue(lesson.match(/^# (.*)/)[1]);
    assert.deepEqual(await branches(page), saved.match(/(?<=^branch ")[^"]*/gm) ?? []);
    const file = await page.evaluate(() => dynamo.file());
    assert.equal(file.split("\nshow ")[0], saved.split("\nshow ")[0]);
    // Students' results are stored under a hash of this text.
    await button(list(page), "Share").click();
    const [download] = await Promise.all([page.waitForEvent("download"), button(page.getByRole("dialog"), /Markdown/).click()]);
    assert.equal(readFileSync(await download.path(), "utf8"), lesson);
  });
}
