// What commit d9ca3ba stored in a browser works with today's page.
import assert from "node:assert/strict";
import { expect } from "./expect.mjs";
import { journey } from "./journey.mjs";
import { button } from "./page.mjs";
import { json, reloadInto } from "./released.mjs";
import { documents, yourWork } from "./work.mjs";

journey("the documents of d9ca3ba open with their questions and branches", { hash: "#free" }, async ({ page, origin }) => {
  const path = "d9ca3ba/browser/documents.json";
  await reloadInto(page, origin, path);
  const stored = Object.entries(json(path).local).filter(([name]) => name.startsWith("dynamo.document."));
  assert.equal(stored.length, 3);
  for (const [, entry] of stored) {
    await yourWork(page);
    await button(documents(page).filter({ hasText: entry.split("\t")[5] }), "Open").click();
    const file = await page.evaluate(() => dynamo.file());
    assert.equal(file.split("show at")[0], entry.slice(entry.indexOf("\n") + 1).split("show at")[0]);
  }
});
