// Writing and reading: what a client asks for, what it is told, and what it does about a conflict.
import assert from "node:assert/strict";
import { FAST } from "../helpers/frame-clock.mjs";
import { journey } from "../helpers/journey.mjs";
import { answer, ask, card, onRing, rested, seek, text, trace } from "../helpers/page.mjs";

const ends = async (page) => (await trace(page)).map(({ event }) => event.OperationEnded).filter(Boolean);

journey("a first visitor writes, reads and deletes, and is told where it went", { hash: "", frame: FAST }, async ({ page }) => {
  await page.getByRole("button", { name: "Open free play" }).click();
  await ask(page, "Put");
  await answer(page).getByText(/^Put succeeded in \d+ ms\./).waitFor();
  await answer(page).getByText(/Acknowledged by n[123] and n[123], later by n[123]\./).waitFor();
  await rested(page);
  await ask(page, "Get", { client: "c2" });
  await answer(page).getByText(/^Get succeeded in \d+ ms\./).waitFor();
  await answer(page).getByText("milk", { exact: true }).waitFor();
  await rested(page);
  await ask(page, "Delete", { client: "c2" });
  await answer(page).getByText(/^Delete succeeded in \d+ ms\./).waitFor();
  await rested(page);
  await ask(page, "Get", { client: "c1" });
  await answer(page).getByText(/^Get returned a tombstone in \d+ ms:/).waitFor();
  // The mark of the deletion goes, too, once nobody needs it any more.
  await seek(page, 60_000_000);
  const reaped = (await trace(page)).filter(({ event }) => event.Noted?.fact.TombstoneCollected);
  assert.equal(reaped.length, 3);
});

journey("what a client has seen is kept for its next write, and each request is an act of the run", { frame: 0 }, async ({ page }) => {
  await seek(page, 5_000_000);
  await ask(page, "Put", { key: "basket", value: "milk, eggs" });
  await answer(page).getByText("Waiting for a response").waitFor();
  await answer(page).getByText(/^Put succeeded in/).waitFor();
  await rested(page);
  await ask(page, "Get", { client: "c2" });
  await answer(page).getByText("milk, eggs", { exact: true }).waitFor();
  await onRing(page, "c2").click();
  await card(page).getByRole("heading", { name: "Client c2" }).waitFor();
  await card(page).locator("section", { hasText: "Context for its next put" }).getByTitle("Version B").waitFor();
  assert.deepEqual((await ends(page)).map(({ request }) => `c${request.client}.${request.operation}`),
    ["c1.1", "c2.1", "c1.2", "c2.2"]);
  assert.match(await text(page), /at 5s c1\.2 put basket "milk, eggs"/);
});

journey("of two impatient presses the second follows the response to the first", { frame: 0, hash: "#free" }, async ({ page }) => {
  // With the animation clock slowed, the first put is still in flight at the second press.
  await page.evaluate(() => {
    const request = requestAnimationFrame;
    window.requestAnimationFrame = (callback) => request((now) => callback(now / 1_000));
    window.resume = () => (window.requestAnimationFrame = request);
  });
  await ask(page, "Put", { value: "milk" });
  await ask(page, "Put", { value: "milk, eggs" });
  await page.waitForFunction(() => /c1\.2 put basket "milk, eggs"/.test(dynamo.text()));
  await page.evaluate(() => window.resume());
  await rested(page);
  await ask(page, "Get", { client: "c2" });
  await answer(page).getByText(/^Get succeeded in/).waitFor();
  assert.equal((await ends(page)).at(-1).ended.Found.siblings.length, 1);
});

journey("a client that has seen nothing of a key is offered a get in place of its delete", { hash: "#free" }, async ({ page }) => {
  await ask(page, "Put");
  await rested(page);
  await ask(page, "Delete", { client: "c2" });
  await page.getByRole("alert").getByText("c2 has seen no version").waitFor();
  await page.getByRole("button", { name: "Get it first" }).click();
  // The delete follows the get, even while that is in flight.
  await ask(page, "Delete");
  await answer(page).getByText(/^Delete succeeded/).waitFor();
});

journey("the ring shows the versions of one key, and another key can be chosen", async ({ page }) => {
  const shows = (value) => page.locator(".stage-field text.value", { hasText: new RegExp(`^${value}$`) }).first();
  await seek(page, 3_000_000);
  await shows("milk").waitFor();
  await page.evaluate(() => dynamo.act('c2 put "<i>" "x"'));
  await seek(page, 3_500_000);
  await shows("x").waitFor();
  await shows("milk").waitFor({ state: "detached" });
  await page.getByRole("region", { name: "Cluster" }).getByRole("button", { name: /^Key basket/ }).press("Enter");
  await shows("milk").waitFor();
});

journey("an answer with many values shows them all, and the list of what a client did some", async ({ page }) => {
  await page.evaluate(() => {
    for (let number = 0; number < 10; number += 1) {
      dynamo.seek(5_000_000 + number * 200_000);
      dynamo.act(`c1 put cart "${number}" context none`);
    }
    dynamo.seek(7_500_000);
    dynamo.act("c1 get cart");
  });
  await seek(page, 8_000_000);
  await answer(page).getByText(/^Get returned 10 siblings in/).waitFor();
  assert.equal(await answer(page).locator(".version").count(), 10);
  await onRing(page, "c1").click();
  await card(page).getByText("and 2 more", { exact: true }).waitFor();
  await card(page).getByRole("button", { name: "Get cart", exact: true }).first().click();
  await card(page).getByRole("heading", { name: "Get of cart by c1" }).waitFor();
  await card(page).getByText("Timing and events").click();
  for (const value of "0123456789") await card(page).locator(".facts").getByText(value, { exact: true }).first().waitFor();
});

journey("Merge stays whole below the open options", { hash: "#free" }, async ({ page }) => {
  await page.getByRole("button", { name: "Create a conflict" }).click();
  await page.getByRole("button", { name: "Put both" }).click();
  await page.locator("#merge-open").waitFor();
  for (const [width, height] of [[1366, 641], [1280, 585], [390, 664]]) {
    await page.setViewportSize({ width, height });
    await page.locator(width < 800 ? ".is-compact .more" : ".is-column .more").evaluate((it) => { it.open = true; });
    const clipped = await page.locator("#merge-open").evaluate((it) => it.getBoundingClientRect().bottom - it.closest(".pane").getBoundingClientRect().bottom);
    assert.ok(clipped <= 0, `${clipped} px at ${width}×${height}`);
  }
});
