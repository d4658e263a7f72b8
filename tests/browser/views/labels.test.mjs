// Values such as D3 name their versions in every part of the page.
import assert from "node:assert/strict";
import { journey } from "../helpers/journey.mjs";
import { button, seek } from "../helpers/page.mjs";
import { rendered } from "../helpers/views.mjs";

// The texts and tooltips that name a version of Figure 3 by a letter, or by its label twice.
const misnamed = (page) => page.evaluate(() => {
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const texts = [...document.querySelectorAll(".version, .merge-base")].map((chip) => chip.textContent);
  while (walker.nextNode()) {
    if (!walker.currentNode.parentElement.closest("script, style, noscript, kbd")) texts.push(walker.currentNode.data);
  }
  texts.push(...[...document.querySelectorAll("[title], [aria-label]")].map((part) => part.title || part.ariaLabel || ""));
  return texts.filter((text) => /\b[B-F]\b|(D\d)[ :,“]*\1/.test(text));
});

journey("Figure 3 has only the paper's names for its versions", { hash: "#open=figure-3&t=2.1s", viewport: { width: 1440, height: 790 } }, async ({ page }) => {
  const check = async (where) => assert.deepEqual(await misnamed(await rendered(page)), [], where);
  for (const micros of [8_000_000, 2_100_000]) {
    await seek(page, micros);
    for (const name of ["Messages", "Replicas", "Versions"]) {
      await page.getByRole("tab", { name }).click();
      await check(`${name} at ${micros}`);
    }
  }
  assert.deepEqual(await page.locator(".graph-node .version").allTextContents(), ["D1", "D2", "D3", "D4"]);
  await button(page, "Merge siblings").click();
  await check("the merge");
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: /^Why/ }).first().click();
  await check("Why?");
});
