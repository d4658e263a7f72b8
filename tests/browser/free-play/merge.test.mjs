// Merging siblings never corrupts a value.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { FAST } from "../helpers/frame-clock.mjs";
import { journey } from "../helpers/journey.mjs";
import { answer, ask, button, clean, fits, notice, rested, seek, trace } from "../helpers/page.mjs";
import { openAt, perform, rendered, view } from "../helpers/views.mjs";

// Opens the merge table for two siblings; null is a tombstone.
async function merge(page, values, ancestor = "old") {
  const write = (value) => (value === null ? "delete cart" : `put cart ${JSON.stringify(value)}`);
  await openAt(page, `setup nodes=3\nat 0s c1 ${write(ancestor)}\nat 100ms c2 get cart\n`
    + `at 200ms c1 ${write(values[0])}\nat 300ms c2 ${write(values[1])}\nat 400ms c3 get cart`, 500_000);
  await button(page, "Merge siblings").click();
}

// Submits the form and returns the value that the engine received.
async function submit(page, siblings = 2) {
  await button(page, "Put merged value").click();
  const { value, replaces } = (await trace(page)).findLast(({ event }) => event.OperationStarted).event.OperationStarted.access.Put;
  assert.equal(replaces.length, siblings);
  return value;
}

const row = (page, name) => page.locator(".merge").getByRole("group", { name, exact: true });
const checked = (page) => page.locator(".merge").getByRole("radio", { checked: true });
const warnings = (page) => page.locator(".merge-warning");
const result = (page, name) => page.getByLabel(`Result for ${name}`);
const PHONE = { viewport: { width: 360, height: 740 }, hasTouch: true };
const user = (changes) => JSON.stringify({ name: "Ada", email: "ada@old.example", plan: "free", visits: 10, cart: ["lamp", "rug"], ...changes });

journey("JSON objects are merged row by row, and the table says what each choice loses", { hash: "#free", frame: FAST }, async ({ page }) => {
  await ask(page, "Put", { key: "user:1042:profile", value: user() });
  await rested(page);
  await button(page, "Create a conflict").click();
  await expect(page.getByLabel("The other puts")).toHaveValue(user({ cart: ["lamp", "rug (edit 2)"] }));
  await page.getByLabel("One client puts").fill(user({ email: "ada@new.example", visits: 11, cart: ["rug"] }));
  await page.getByLabel("The other puts").fill(user({ plan: "pro", visits: 11, cart: ["lamp", "rug", "mug"] }));
  await perform(page, "Put both");
  await button(page, "Merge siblings").click();
  await expect(checked(page)).toHaveCount(0);
  await button(page, "Put merged value").click();
  await page.getByRole("alert").getByText("Choose what to keep for email.").waitFor();
  await button(page, /^Union/).click();
  await row(page, "email").getByRole("radio", { name: "ada@new" }).check();
  await row(page, "plan").getByRole("radio", { name: "plan: free" }).check();
  await expect(warnings(page)).toHaveText([/c2’s change of plan to “pro” is lost/, /counter/, /lamp comes back, although c1 removed it/]);
  for (const name of ["plan", "visits", "cart: lamp"]) {
    await button(page, "3 warnings").press("Enter");
    await expect(warnings(row(page, name))).toBeFocused();
  }
  await page.locator(".merge-base summary").click();
  await expect(page.locator(".merge-base .merge-text")).toHaveText(user(), { useInnerText: true });
  await clean(page);
  await page.reload();
  const ancestor = page.getByRole("switch", { name: "Show the common ancestor" });
  await ancestor.click();
  await expect(page.locator(".merge")).not.toContainText(/added|removed|was |Three-way|Add up/);
  await ancestor.click();
  for (const remedy of ["Use c2’s", "Leave it out"]) await button(page, remedy).click();
  await expect(warnings(page)).toHaveText("If visits is a counter, an increment is lost: it should be 12. Add up the changes");
  await button(page, /^Three-way/).click();
  await button(page, "One row is open: visits (changed by both sides).").press("Enter");
  await expect(row(page, "visits").getByRole("radio", { name: "visits: 11 +1" }).first()).toBeFocused();
  await expect(page.locator(".merge")).not.toContainText("12");
  // A row is one radio group: an arrow chooses within it, and Tab leaves it.
  for (const key of ["ArrowRight", "Tab"]) await page.keyboard.press(key);
  await expect(row(page, "visits").getByRole("radio", { name: "visits: 11 +1" }).last()).toBeChecked();
  await expect(result(page, "visits")).toBeFocused();
  await result(page, "visits").fill("13");
  await expect(row(page, "visits")).toContainText("your own value");
  await button(page, "Add up the changes").press("Enter");
  await expect(result(page, "visits")).toBeFocused();
  await expect(warnings(page)).toHaveCount(0);
  const merged = user({ email: "ada@new.example", plan: "pro", visits: 12, cart: ["rug", "mug"] });
  await page.locator(".merge-value summary").click();
  await expect(page.locator(".merge-value .merge-text")).toHaveText(merged, { useInnerText: true });
  assert.equal(await submit(page), merged);
  await expect(button(page, "Put")).toBeFocused();
  await perform(page, "Get");
  await button(page, "Copy to form").click();
  await expect(page.locator("#put-value")).toHaveValue(merged);
});

journey("the paper's cart needs no scrolling, and no control moves while it is pressed", { hasTouch: true }, async ({ page }) => {
  await merge(page, ["milk, tea, jam", "milk"], "milk, tea");
  for (const [width, height, layout] of [[1280, 585, /is-beside/], [390, 664, /is-below/]]) {
    await page.setViewportSize({ width, height });
    await expect(page.locator(".merge")).toHaveClass(layout);
    for (const name of ["Keep C", /^Union/, "Leave it out", /^Three-way/]) {
      const box = await button(page, name).boundingBox();
      await button(page, name).hover();
      await page.mouse.down();
      await rendered(page);
      assert.deepEqual(await button(page, name).boundingBox(), box);
      await page.mouse.up();
      await rendered(page);
      assert.equal(await page.locator(".merge > .pane-body").evaluate((it) => it.scrollHeight - it.clientHeight), 0, `${name} at ${width} px`);
    }
    await expect(page.locator(".merge-value")).toHaveText("D milk, jam");
  }
});

journey("on a phone, single items are united into the version that the table showed", PHONE, async ({ page }) => {
  await merge(page, ["tea", "coffee"]);
  await button(page, /^Union/).tap();
  await expect(checked(page)).toHaveCount(2);
  const text = `D coffee, tea ${(await page.locator(".merge-result .dot").textContent()).replace(/ replaces.*/, "")}`;
  await clean(page, "the merge table");
  assert.equal(await submit(page), "coffee, tea");
  await seek(page, 900_000);
  await view(page, "Replicas");
  await rendered(page);
  assert.deepEqual(await page.locator(".replicas .stored").allTextContents(), [text, text, text]);
});

journey("records are matched as the user says, and a low window shows three rows", { viewport: { width: 750, height: 342 }, hasTouch: true }, async ({ page }) => {
  const entries = [["open", 100], ["withdraw", 20], ["withdraw", 30]].map(([type, amount]) => ({ type, amount }));
  const account = (balance, ...more) => JSON.stringify({ balance, log: [entries[0], ...more] });
  await merge(page, [account(80, entries[1]), account(70, entries[2])], account(100));
  const matching = page.getByLabel("Match records by");
  await expect(matching.getByRole("option")).toHaveText(["“type”", "“amount”", "the whole record", "position"]);
  await expect(page.locator(".merge-status")).toHaveText("2 rows are open: balance, log: withdraw.amount.");
  await expect(page.locator(".merge-request")).toContainText("only you can decide");
  await expect(button(page, /^(Union|Three-way)/)).toHaveCount(0);
  await matching.selectOption("the whole record");
  await button(page, /^Three-way/).tap();
  await expect(page.locator(".is-choice")).toHaveCount(3);
  await page.locator(".is-choice").last().evaluate((it) => it.scrollIntoView({ block: "end" }));
  for (const it of await page.locator(".is-choice").all()) await expect(it).toBeInViewport({ ratio: 0.99 });
  await clean(page, "the matching of records", { part: ".merge" });
  await button(page, "Edit as text").tap();
  await expect(page.getByLabel("Merged value")).toHaveValue(`{"balance":,"log":${JSON.stringify([entries[0], entries[2], entries[1]])}}`);
  await button(page, "Show the table").tap();
  await button(page, "Add up the changes").tap();
  const { balance, log } = JSON.parse(await submit(page));
  assert.deepEqual([balance, log.toSorted((a, b) => a.amount - b.amount)], [50, [entries[1], entries[2], entries[0]]]);
});

journey("comma-separated fields keep their columns, also in the text", async ({ page }) => {
  await merge(page, ["Ada,Paris,guest", "Ada,Rome,admin"], "Ada,London,admin");
  await expect(page.getByLabel("Compare as").getByRole("option", { selected: true })).toHaveText("fields");
  await button(page, /^Three-way/).click();
  await button(page, "Edit as text").click();
  await expect(page.locator("#merge-text")).toHaveValue("Ada,,guest");
  await button(page, "Show the table").click();
  await row(page, "field 2").getByRole("radio", { name: "Paris" }).check();
  assert.equal(await submit(page), "Ada,Paris,guest");
});

journey("an open row offers the result of each reading", async ({ page }) => {
  await merge(page, ["tea,eggs", "milk,tea"], "milk,eggs");
  await expect(row(page, "field 1").getByRole("button")).toHaveText(["As items: tea", "As fields: tea,tea"]);
  await clean(page, "the readings of a merge", { part: ".merge" });
  await button(page, "As fields: tea,tea").press("Enter");
  await expect(button(page, "Put merged value")).toBeFocused();
  assert.equal(await submit(page), "tea,tea");
});

journey("a long result is whole without field-sizing, and dots are explained", async ({ page }) => {
  const address = (number) => JSON.stringify(JSON.stringify({ to: `${number} Long Meadow Lane, Apartment 12, Springfield, Illinois 62704, United States` }));
  const puts = [1, 2].map((client) => `at ${client}00ms c${client} put home ${address(client)} via n1`);
  await openAt(page, ["setup nodes=3", ...puts, "at 300ms c3 get home"].join("\n"), 500_000);
  await button(page, "Merge siblings").click();
  await button(page, /^Keep A/).click();
  const field = row(page, "to").getByRole("textbox");
  await expect(field).toHaveValue(/^1 Long/);
  await row(page, "to").locator(".merge-outcome").click({ position: { x: 4, y: 12 } });
  await expect(field).toBeFocused();
  assert.ok(await field.evaluate((it) => {
    it.style.fieldSizing = "fixed";
    return it.clientHeight > 40 && it.scrollHeight <= it.clientHeight + 1;
  }));
  await expect(page.locator(".merge")).toContainText("A dot names one write");
});

journey("six siblings of 4,096 bytes with a tombstone leave Put on a phone's screen", PHONE, async ({ page }) => {
  const value = (client) => `<b>${client} ${"a word. ".repeat(511)}`.padEnd(4096, `${client}`);
  const puts = [1, 2, 3, 4, 5].map((client) => `at ${client}00ms c${client} put cart "${value(client)}"`);
  await openAt(page, ["setup nodes=3", "at 0s c6 put cart old", ...puts, "at 600ms c6 delete cart", "at 700ms c1 get cart"].join("\n"), 900_000);
  await button(page, "Merge siblings").tap();
  await button(page, /^Keep B/).tap();
  await expect(page.locator(".merge-value")).toContainText(value(1));
  const sibling = page.locator(".is-head > .merge-side").nth(1);
  await sibling.locator("summary").tap();
  await expect(sibling.getByText(value(2))).toBeVisible();
  for (const name of ["Union", "Put merged value"]) await expect(button(page, name)).toBeInViewport({ ratio: 1 });
  await fits(page);
  await button(page, "Edit as text").tap();
  await page.getByLabel("Merged value").fill("x".repeat(4097));
  await button(page, "Put merged value").tap();
  await page.getByRole("alert").getByText(/4,?096/).waitFor();
  await button(page, /^Keep G/).tap();
  assert.equal(await submit(page, 6), undefined);
});

journey("a long merge has pages, and its footer leads to the rows on any of them", async ({ page }) => {
  const fields = (value) => JSON.stringify(Object.fromEntries(Array.from({ length: 70 }, (_, at) => [`f${at}`, value(at)])));
  await merge(page, [fields(() => "left"), fields((at) => (at === 69 ? "right" : "old"))], fields(() => "old"));
  const pages = page.getByRole("group", { name: "Pages" });
  await expect(pages).toContainText("Rows 1–32 of 70");
  await expect(page.locator(".merge .is-choice")).toHaveCount(32);
  await button(page, /^Three-way/).click();
  await button(page, "Put merged value").click();
  await expect(pages).toContainText("Rows 65–70 of 70");
  await expect(row(page, "f69").getByRole("radio").first()).toBeFocused();
  await row(page, "f69").getByRole("radio").first().check();
  await button(pages, "Previous").click();
  await expect(warnings(page)).toHaveCount(0);
  await button(page, /1 warning$/).click();
  await expect(warnings(page)).toBeFocused();
  assert.equal(await submit(page), fields(() => "left"));
});

journey("in an exercise, the table does not give the answer away", { hash: "#lesson=a-busy-friday&step=4", frame: FAST }, async ({ page }) => {
  await page.evaluate(() => ["c1 get family", "c2 get family", 'c1 put family "milk, eggs, tea"', 'c2 put family "milk, eggs, jam"'].forEach((line, index) => {
    dynamo.act(line);
    dynamo.seek(9_200_000 + index * 200_000);
  }));
  await perform(page, "Get");
  await button(page, "Merge siblings").click();
  await expect(page.locator(".merge .is-open")).toHaveCount(2);
  await page.getByRole("button", { name: /^Keep/ }).first().click();
  await expect(page.locator(".merge")).not.toContainText(/Union|Three-way|ancestor|added|removed|was |lost|dropped/);
  await perform(page, "Put merged value");
  await expect(answer(page)).toContainText("Put succeeded");
  await expect(page.locator(".dropped")).toHaveCount(0);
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

journey("a plain put says which siblings it replaces, and then what it dropped", { hash: "#free" }, async ({ page }) => {
  await ask(page, "Put", { value: user() });
  await rested(page);
  await button(page, "Create a conflict").click();
  await page.getByLabel("One client puts").fill(user({ cart: ["lamp", "rug", "nuts"] }));
  await page.getByLabel("The other puts").fill(user({ cart: ["lamp", "rug", "honey"] }));
  await perform(page, "Put both");
  await expect(page.locator(".write .is-main")).toHaveText(["Merge siblings"]);
  await expect(page.getByPlaceholder("Put replaces B and C")).toHaveValue("");
  for (const item of ["nuts", "honey"]) await expect(answer(page).getByText(item)).toBeInViewport({ ratio: 1 });
  await ask(page, "Put");
  await expect(notice(page)).toContainText("Enter a value to replace B and C, or merge them.");
  await ask(page, "Put", { value: user({ cart: ["lamp", "rug", "nuts"] }) });
  await expect(answer(page).locator(".dropped")).toHaveText("honey is lost, although c2 added it.");
});
