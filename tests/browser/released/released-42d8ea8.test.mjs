// What commit 42d8ea8 stored and saved works with today's page.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, tool } from "../helpers/page.mjs";
import { reloadInto, sample } from "../helpers/released.mjs";
import { field, list } from "../helpers/step-list.mjs";

journey("a document file of 42d8ea8 opens whole for editing, and exports the same lesson", { hash: "#free" }, async ({ page }) => {
  const saved = sample("42d8ea8/documents/stale-read.txt");
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), tool(page, "Open a file")]);
  await chooser.setFiles({ name: "stale-read.txt", mimeType: "text/plain", buffer: Buffer.from(saved) });
  await expect(field(page, "Title")).toHaveValue("Week 7: when is a read stale?");
  assert.deepEqual(await page.evaluate(() => dynamo.branches()), ["crash n2"]);
  const file = await page.evaluate(() => dynamo.file());
  assert.equal(file.split("\nshow ")[0], saved.split("\nshow ")[0]);
  // Students' results are stored under a hash of this text.
  await button(list(page), "Share").click();
  const [download] = await Promise.all([page.waitForEvent("download"), button(page.getByRole("dialog"), /Markdown/).click()]);
  assert.equal(readFileSync(await download.path(), "utf8"), sample("42d8ea8/lessons/stale-read.md"));
});

journey("a merge draft of 42d8ea8 keeps its choices and its typed text", { hash: "#free" }, async ({ page, origin }) => {
  await reloadInto(page, origin, "42d8ea8/browser/merge.json");
  const row = (name) => page.locator(".merge").getByRole("group", { name, exact: true });
  await expect(row("plan").getByRole("radio", { name: "team" })).toBeChecked();
  await expect(row("note").getByRole("textbox")).toHaveValue("called from Zürich");
  await expect(row("visits").getByRole("textbox")).toHaveValue("43");
  await expect(row("address").getByRole("radio", { name: "Oak" })).toBeChecked();
  await expect(row("tags: old").getByRole("radio", { name: "absent" })).toBeChecked();
  await expect(row("tags: blue").getByRole("radio").first()).toBeVisible();
  await expect(row("tags: blue").getByRole("radio", { checked: true })).toHaveCount(0);
  await expect(row("cart: lamp.qty").getByRole("textbox")).toHaveValue("4");
});
