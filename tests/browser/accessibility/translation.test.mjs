// The page under a browser's translator.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { FAST, fixFrames } from "../helpers/frame-clock.mjs";
import { journey } from "../helpers/journey.mjs";
import { ask, button, rested, settled } from "../helpers/page.mjs";
import { eachSeed, randomIntegers } from "../helpers/seeds.mjs";
import { opened, openTab } from "../helpers/support.mjs";
import { translate, translated } from "../helpers/translator.mjs";

// Presses the first of `wanted` that exists, or else a control by its number.
function press([number, wanted]) {
  const usable = (selector) => [...(document.querySelector("dialog[open]") ?? document).querySelectorAll(selector)]
    .filter((it) => it.checkVisibility({ visibilityProperty: true }) && !it.disabled);
  const [control] = wanted.flatMap(usable);
  // These depend on real time or on chance, or leave the page.
  const all = usable(":is(main, .is-embed, dialog) :is(button, summary, [type=radio])")
    .filter((it) => !it.closest(".timebar, .notice") && !/traffic|requests|save|copy|new|practi|full/i.test(it.textContent + it.ariaLabel + it.labels?.[0]?.textContent));
  (control ?? all[number % all.length])?.click();
}

const WALKS = [
  ["the tour", "#chapter=conflicts", 8, [".merge .is-main", ".next"]],
  ["free play", "#free", 15, []],
  ["a lesson in an embed", "?embed#lesson=the-hint-that-comes-home", 12, [".lesson .is-main", "button.lesson-answer:enabled"]],
  ["a practice set", "#practice=preference-list:2&seed=7", 7, [".problem fieldset:not(:has(:checked)) input", ".lesson .is-main"]],
];
for (const [index, [name, hash, presses, wanted]] of WALKS.entries()) {
  eachSeed(import.meta, 1, (seed) => journey(`in translation, ${name} has the text of an untranslated page`, { hash }, async ({ page, browser, origin, url }) => {
    const [reorders, random] = [(index + seed) % 2 === 1, randomIntegers(seed, name)];
    const plain = await openTab(browser, origin);
    await fixFrames(plain.context, FAST);
    await opened(plain.page, url);
    // A press during the opening would only skip it, and the two tabs would be a step apart.
    for (const tab of [page, plain.page]) {
      await settled(tab);
      await tab.locator(".is-play", { hasText: "Pause" }).waitFor({ state: "detached" });
    }
    await translate(page, { reorders });
    const read = async (it) => {
      const text = (await translated(it.locator(".page").first())).toUpperCase();
      return reorders ? [...text].sort().join("") : text;
    };
    const seen = new Set();
    // Random presses may go back and forth for a while.
    for (let count = 0; count < presses * (seen.size < presses / 2 ? 5 : 1); count += 1) {
      const number = random(2 ** 31);
      await Promise.all([page, plain.page].map(async (it) => {
        await it.evaluate(press, [number, wanted]);
        await settled(it);
        await it.locator(".is-play", { hasText: "Pause" }).waitFor({ state: "detached" });
      }));
      await expect(async () => assert.equal(await read(page), await read(plain.page))).toPass({ timeout: 15_000 });
      seen.add(await read(page));
    }
    assert.ok(seen.size >= presses / 2, `Only ${seen.size} presses changed the page.`);
    assert.ok(await page.locator("font").count() > 10);
    await plain.context.close();
  }));
}

journey("keys, values, node names and clocks stay untranslated", { hash: "#free" }, async ({ page }) => {
  await ask(page, "Put", { key: "pantry", value: '{"flavour":"lemon"}' });
  await rested(page);
  await ask(page, "Put", { client: "c2", value: '{"flavour":"ginger"}' });
  await rested(page);
  await translate(page);
  for (const name of [/^get$/i, /^merge siblings$/i]) {
    await button(page, name).click();
    await page.getByText("MERGE SIBLINGS").first().waitFor({ state: "attached" });
    await settled(page);
    const text = await translated(page.locator("main"));
    assert.match(text, /ginger.*\[n\d:1/s);
    assert.doesNotMatch(text, /PANTRY|FLAVOUR|LEMON|GINGER|\b[NC]\d\b/);
  }
});

journey("with Firefox's rules, sentences that name a node are translated, and pictures are not", { hash: "#free" }, async ({ page }) => {
  await ask(page, "Put", { key: "pantry", value: "lemon" });
  await rested(page);
  await translate(page, { isFirefox: true });
  await button(page, /^crash a replica$/i).click();
  await expect.poll(() => translated(page.locator(".caption"))).toMatch(/^n\d CRASHES\.$/);
  assert.match(await translated(page.locator(".stage-field")), /pantry.*lemon|lemon.*pantry/s);
  await expect(page.locator("svg font")).toHaveCount(0);
});
