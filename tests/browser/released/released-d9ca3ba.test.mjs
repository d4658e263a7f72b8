// What commit d9ca3ba stored in a browser works with today's page.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button } from "../helpers/page.mjs";
import { json, reloadInto } from "../helpers/released.mjs";
import { documents, yourWork } from "../helpers/work.mjs";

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

journey("a merge of d9ca3ba keeps the choices whose rows are the same, and all typed text", { hash: "#free" }, async ({ page, origin }) => {
  await reloadInto(page, origin, "d9ca3ba/browser/merge.json");
  const row = (name) => page.locator(".merge").getByRole("group", { name, exact: true });
  await expect(row("plan").getByRole("radio", { name: "team" })).toBeChecked();
  await expect(row("note").getByRole("textbox")).toHaveValue("called and wrote");
  await expect(row("tags: old").getByRole("radio", { name: "absent" })).toBeChecked();
  await expect(row("cart: lamp.qty").getByRole("textbox")).toHaveValue("4");
  // That release had a row for each version of this record.
  await expect(row("team: b@example.org.role").getByRole("radio", { checked: true })).toHaveCount(0);
  await expect(page.locator(".merge-warnings")).toContainText("“Zürich”");
});
