// Merging siblings never corrupts a value.
import assert from "node:assert/strict";
import { journey } from "./journey.mjs";
import { answer, button, clean, seek, trace } from "./page.mjs";
import { openAt, rendered, view } from "./views.mjs";

// Opens the merge form for two siblings; null is a tombstone.
async function merge(page, values, ancestor = "old") {
  const write = (value) => (value === null ? "delete cart" : `put cart ${JSON.stringify(value)}`);
  await openAt(page, `setup nodes=3\nat 0s c1 ${write(ancestor)}\nat 100ms c2 get cart\n`
    + `at 200ms c1 ${write(values[0])}\nat 300ms c2 ${write(values[1])}\nat 400ms c3 get cart`, 500_000);
  await button(page, "Merge siblings").click();
}

// Submits the form and returns the value that the engine received.
async function submit(page) {
  await button(page, "Put merged value").click();
  const { value, replaces } = (await trace(page)).findLast(({ event }) => event.OperationStarted).event.OperationStarted.access.Put;
  assert.equal(replaces.length, 2);
  return value;
}

const option = (within, name) => within.getByRole("radio", { name });

journey("JSON objects are merged by field, and the user chooses where they conflict", async ({ page }) => {
  await merge(page, ['{"a":1,"b":[1,2]}', '{"a":2,"b":[1,3]}']);
  assert.equal(await option(page, /^Union$/).count(), 0);
  await button(page, "Put merged value").click();
  await page.getByRole("alert").getByText("The siblings disagree on a.").waitFor();
  await clean(page);
  await option(page.getByRole("group", { name: "Field a" }), "2").check();
  await option(page.getByRole("group", { name: "Field b" }), "union").check();
  assert.equal(await submit(page), '{"a":2,"b":[1,2,3]}');
});

journey("a merge of lists says which items it loses or brings back", async ({ page }) => {
  await merge(page, ["milk", "milk, eggs, bread"], "milk, eggs");
  assert.ok(await option(page, "Union").isChecked(), "lists with a common item");
  await page.getByText("This merge brings back eggs").waitFor();
  await page.getByLabel("Merged value").fill("bread");
  await page.getByText("This merge loses milk.").waitFor();
  assert.equal(await submit(page), "bread");
});

journey("on a phone, single items are united into the version that the form showed", { viewport: { width: 360, height: 740 }, hasTouch: true }, async ({ page }) => {
  await merge(page, ["tea", "coffee"]);
  assert.equal(await page.locator(".merge").getByRole("radio", { checked: true }).count(), 0);
  await option(page, "Union").tap();
  const promised = page.locator(".merge-result p").last();
  await promised.getByText("tea, coffee").waitFor();
  const text = await promised.textContent();
  assert.match(text, /^D tea, coffee .*n\d:\d/);
  await clean(page, "the merge form", { part: ".merge" });
  assert.equal(await submit(page), "tea, coffee");
  await seek(page, 900_000);
  await view(page, "Replicas");
  await rendered(page);
  assert.deepEqual(await page.locator(".replicas .stored").allTextContents(), [text, text, text]);
});

journey("other values are picked or edited, and picking a tombstone deletes", async ({ page }) => {
  await merge(page, ["1,000", " 2,500 "]);
  assert.equal(await page.locator(".merge").getByRole("radio").count(), 2);
  await page.getByLabel("Merged value").fill("x".repeat(4097));
  await button(page, "Put merged value").click();
  await page.getByRole("alert").getByText(/4,?096/).waitFor();
  await option(page, "Keep C").check();
  assert.equal(await submit(page), " 2,500 ");
  const long = `${"a long sentence. ".repeat(5)}The end.`;
  await merge(page, [null, long]);
  await page.locator(".merge .versions").getByText(long).waitFor();
  await option(page, "Keep B").check();
  assert.equal(await submit(page), undefined);
});

journey("a value of the maximum size can be read and copied", { permissions: ["clipboard-read", "clipboard-write"] }, async ({ page }) => {
  const value = `<b>  ${"x".repeat(4088)}end`;
  await openAt(page, `setup nodes=3\nat 0s c1 put cart "${value}"\nat 100ms c1 get cart`, 500_000);
  await view(page, "Replicas");
  for (const place of [answer(page), page.getByRole("tabpanel")]) {
    await button(place, "Show all").first().click();
    const dialog = page.getByRole("dialog", { name: "Full value" });
    assert.equal(await dialog.getByRole("textbox").inputValue(), value);
    await button(dialog, "Copy").click();
    await dialog.getByText(/^Copied/).waitFor();
    assert.equal(await page.evaluate(() => navigator.clipboard.readText()), value);
    await button(dialog, "Close").click();
  }
});
