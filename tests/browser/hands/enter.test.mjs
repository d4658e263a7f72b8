// What Enter does in a value, on a keyboard and with an input method.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { rested, text } from "../helpers/page.mjs";

const values = async (page) => [...(await text(page)).matchAll(/ put \S+ (".*")/g)].map((match) => JSON.parse(match[1]));

async function emptyField(page) {
  const field = page.locator("#put-value");
  await field.fill("");
  return field;
}

journey("Enter inside an open bracket starts a line, and puts the complete value", { hash: "#free" }, async ({ page }) => {
  const field = await emptyField(page);
  await page.keyboard.type('{\n"a": "}",\n"b": 1\n}');
  assert.deepEqual(await values(page), []);
  await page.keyboard.press("Enter");
  await rested(page);
  assert.deepEqual(await values(page), ['{\n"a": "}",\n"b": 1\n}']);

  await field.fill("milk");
  await page.keyboard.press("Shift+Enter");
  await page.keyboard.type("tea\n");
  await rested(page);
  assert.deepEqual((await values(page)).slice(1), ["milk\ntea"]);
});

journey("a phone's Enter puts the word that is being composed, and confirming Japanese input puts nothing", { hash: "#free" }, async ({ page, context }) => {
  const protocol = await context.newCDPSession(page);
  const compose = async (word, commits) => {
    const field = await emptyField(page);
    await protocol.send("Input.imeSetComposition", { text: word, selectionStart: word.length, selectionEnd: word.length });
    await protocol.send("Input.dispatchKeyEvent", { type: "rawKeyDown", key: "Enter", windowsVirtualKeyCode: 229 });
    for (const text of commits) await protocol.send("Input.insertText", { text });
    await expect(field).toHaveValue(word);
  };
  const expectPuts = async (expected) => {
    await page.waitForFunction((count) => dynamo.text().split(" put ").length > count, expected.length);
    await rested(page);
    assert.deepEqual(await values(page), expected);
  };
  await compose("牛乳", ["牛乳"]);
  // Keyboards commit the line break with the word, or after it.
  await compose("milk", ["milk\n"]);
  await expectPuts(["milk"]);
  await compose("tea", ["tea", "\n"]);
  await expectPuts(["milk", "tea"]);
});
