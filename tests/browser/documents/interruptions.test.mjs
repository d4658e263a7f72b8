// What is on screen outlasts a reload or a closed tab, and a value stays with its key.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { ask, button, rested, text, tool } from "../helpers/page.mjs";
import { begun, opened } from "../helpers/support.mjs";

async function reload(page) {
  await page.reload();
  await begun(page);
}

async function press(page, key) {
  await page.keyboard.press(key);
  await rested(page);
}

async function takeSteps(page, count) {
  for (let step = 0; step < count; step += 1) {
    await rested(page);
    await page.locator(".next").click();
  }
  await rested(page);
}

journey("a value that was put is not offered for another key, but unsent text stays", { hash: "#free" }, async ({ page }) => {
  const [key, value] = ["Key", "Value"].map((name) => page.getByLabel(name, { exact: true }));
  for (const name of ["user", "order"]) {
    await ask(page, "Put", { key: name, value: `the ${name}` });
    await rested(page);
  }
  await key.fill("user");
  await expect(value).toHaveValue("the user");
  await value.fill("not sent");
  await key.fill("order");
  await expect(value).toHaveValue("not sent");

  // The page proposes a longer list, so a reload has to restore this one.
  await ask(page, "Put", { key: "cart", value: "tea" });
  await rested(page);
  await reload(page);
  await expect(value).toHaveValue("tea");
  await key.fill("user");
  await expect(value).toHaveValue("the user");
});

journey("a crash after Esc in a presentation is not in the run without a title", { hash: "#free" }, async ({ page }) => {
  await ask(page, "Put");
  await rested(page);
  const run = await text(page);
  await press(page, "p");
  await press(page, "Escape");
  await page.getByRole("button", { name: /^Crash/ }).first().click();
  await rested(page);
  assert.match(await text(page), /crash/);
  await press(page, "p");
  await button(page, "Exit").click();
  await expect.poll(() => text(page)).toBe(run);
});

journey("a reload returns to the slide of a document from Your work", { hash: "#free" }, async ({ page }) => {
  for (const verb of ["Put", "Get", "Put", "Get"]) {
    await ask(page, verb);
    await rested(page);
  }
  await tool(page, "Share");
  await page.locator("#embed-title").fill("Week 2");
  await page.keyboard.press("Escape");
  await tool(page, "Your work");
  await button(page.locator(".work-list"), "Present").click();
  await press(page, "PageDown");
  await press(page, "PageDown");
  const place = await page.locator(".present-place").innerText();
  await reload(page);
  await expect(page.locator(".present-place")).toHaveText(place);
  await button(page, "Exit").click();
  await button(page, "Create a lesson").waitFor();
});

journey("the plain address continues a chapter, also after a look at its start", { hash: "#chapter=conflicts" }, async ({ page, context, url }) => {
  await takeSteps(page, 4);
  const left = await text(page);
  const [plain] = url.split("#");
  for (const address of [plain, url, plain]) {
    const tab = await context.newPage();
    await opened(tab, address);
    await tab.locator(".next").waitFor();
    assert.equal(await text(tab) === left, address === plain);
    await tab.close();
  }
});

journey("the verdict on a prediction stays after a reload", { hash: "#chapter=handoff" }, async ({ page }) => {
  await takeSteps(page, 1);
  await button(page, "It fails").click();
  const verdict = page.locator(".tour-verdict");
  await expect(verdict).toContainText("The run says otherwise");
  await reload(page);
  await expect(verdict).toContainText("The run says otherwise");
});

journey("Share says that a local link works only here, and that a link has one branch", {}, async ({ page }) => {
  await page.evaluate(() => dynamo.act("crash n5"));
  await tool(page, "Share");
  const dialog = page.locator("#share");
  await expect(dialog.locator(".is-local")).toContainText("work only on this computer");
  await expect(dialog.locator(".is-local")).toContainText("Hosting");
  await expect(button(dialog, "Save a file to send")).toBeVisible();
  await expect(dialog).toContainText("only the branch that is shown");
});
