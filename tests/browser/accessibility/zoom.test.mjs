// A laptop's window at 400% zoom: each task can be completed in one scrolling column.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { answer, ask, button, more, rested, settled, step, useSecondFallback } from "../helpers/page.mjs";
import { solveClocks } from "../helpers/problems.mjs";
import { perform } from "../helpers/views.mjs";

const zoomed = (hash, width = 320, height = 256) => ({ hash, viewport: { width, height } });

// Scrolling only the column, as a wheel does, brings each text and control into view, uncovered.
async function reflows(page) {
  await settled(page);
  const faults = await page.evaluate(() => {
    const column = ["dialog[open]", ".is-embed", "html"].map((it) => document.querySelector(it)).find(Boolean);
    const faults = column.scrollWidth > column.clientWidth ? ["it scrolls sideways"] : [];
    if (getComputedStyle(column.localName === "html" ? document.body : column).overflowY === "hidden") faults.push("it cannot scroll");
    const start = column.scrollTop;
    for (const it of column.querySelectorAll("h2, p, .button, .input, .lesson-answer, .choice, .merge-choice, .caption, .stage-field")) {
      if (!it.checkVisibility({ visibilityProperty: true }) || it.offsetHeight < 2 || it.closest(".hidden")) continue;
      column.scrollTop += it.getBoundingClientRect().top + it.offsetHeight / 2 - innerHeight / 2;
      const { left, right, top, bottom } = it.getBoundingClientRect();
      // The status has a transparent button over its text.
      const isOnTop = (it.closest(".status") ?? it.parentElement).contains(document.elementFromPoint((left + right) / 2, (top + bottom) / 2));
      if (left < -1 || right > innerWidth + 1 || !isOnTop) faults.push(it.outerHTML.slice(0, 100));
    }
    column.scrollTop = start;
    return faults;
  });
  assert.deepEqual(faults, []);
}

journey("at 400% zoom the tour leads through all chapters", zoomed("#chapter=handoff"), async ({ page }) => {
  for (let presses = 0; !page.url().includes("gossip") || await page.locator(".tour-lessons").count() === 0; presses += 1) {
    assert.ok(presses < 50);
    await page.locator(".next:visible").or(button(page, "Put merged value")).click();
    await settled(page);
    await button(page, "Pause").waitFor({ state: "hidden" });
    await reflows(page);
  }
});

for (const [name, query] of [["the page", ""], ["an embed", "?embed&controls=all"]]) {
  journey(`at 400% zoom siblings are merged, and a lesson and a practice set are completed, in ${name}`, zoomed(`${query}#free`), async ({ page, url }) => {
    await ask(page, "Put", { value: '{"name":"Ada Lovelace","plan":"free"}' });
    await rested(page);
    await more(page);
    await reflows(page);
    await button(page, "Create a conflict").click();
    await reflows(page);
    await page.getByLabel("One client puts").fill('{"name":"Ada Lovelace","plan":"pro"}');
    await page.getByLabel("The other puts").fill('{"name":"Ada Lovelace","plan":"team"}');
    await perform(page, "Put both");
    await reflows(page);
    await button(page, "Merge siblings").click();
    await page.locator(".merge").getByRole("radio", { name: "team" }).check();
    await reflows(page);
    await perform(page, "Put merged value");
    await expect(answer(page)).toContainText("Put succeeded");

    await page.goto(url.replace("#free", "#lesson=the-hint-that-comes-home"));
    await page.locator(".lesson").waitFor();
    for (let done = 0; done < 4; done += 1) {
      await reflows(page);
      await step(page);
    }
    await useSecondFallback(page);
    await reflows(page);
    await button(page, "Next").click();
    for (const name of [/^The hint records/, /^The hint is kept/]) await page.getByRole("checkbox", { name }).check();
    await button(page, "Submit").click();
    await page.getByRole("heading", { name: "Your score: 100%" }).waitFor();
    await reflows(page);

    await page.goto(url.replace("#free", "#practice=clocks:1&seed=7"));
    await page.locator(".problem").waitFor();
    await reflows(page);
    await solveClocks(page);
    await reflows(page);
    await button(page, "Next").click();
    await page.getByRole("heading", { name: "Your score: 100%" }).waitFor();
  });
}
