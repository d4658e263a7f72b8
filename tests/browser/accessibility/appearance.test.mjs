// What axe does not check: the contrast of marks, forced colours and right-to-left values.
import assert from "node:assert/strict";
import { journey } from "../helpers/journey.mjs";
import { openAt } from "../helpers/views.mjs";

const SCRIPT = 'setup nodes=5 positions=even\nat 0s crash n1\nat 100ms c1 put cart "שלום!"';
const FREE = { hash: "#free" };
const style = (page, selector, property, pseudo) => page.locator(selector).first()
  .evaluate((it, [property, pseudo]) => getComputedStyle(it, pseudo)[property], [property, pseudo]);

function contrast(...colours) {
  const linear = (it) => (it <= 0.04045 ? it / 12.92 : ((it + 0.055) / 1.055) ** 2.4);
  const levels = colours.map((colour) => colour.match(/^rgb\((\d+), (\d+), (\d+)\)$/).slice(1)
    .reduce((sum, it, index) => sum + linear(it / 255) * [0.2126, 0.7152, 0.0722][index], 0.05));
  return Math.max(...levels) / Math.min(...levels);
}

journey("the marks of controls have a contrast of 3, and remain in forced colours", FREE, async ({ page }) => {
  await openAt(page, SCRIPT, 500_000);
  for (const colorScheme of ["light", "dark"]) {
    await page.emulateMedia({ colorScheme });
    for (const mark of [
      ["#put-value", "borderTopColor"],
      [".switch[aria-checked=false]", "borderTopColor", "::after"],
      [".segments label:has(:checked)", "outlineColor"],
      [".tab[aria-selected=true]", "borderBottomColor"],
      [".time-track line", "stroke"],
      [".time-step.is-current > rect", "stroke"],
      [".fault-band rect", "stroke"],
    ]) {
      for (const ground of [".desk", ".segments"]) {
        assert.ok(contrast(await style(page, ...mark), await style(page, ground, "backgroundColor")) >= 3, `${colorScheme}: ${mark}`);
      }
    }
  }
  const chip = await style(page, ".answer .version", "backgroundColor");
  await page.emulateMedia({ forcedColors: "active" });
  const underline = (isSelected) => style(page, `.tab[aria-selected=${isSelected}]`, "borderBottomStyle");
  assert.deepEqual([await underline(true), await underline(false)], ["solid", "none"]);
  assert.equal(await style(page, ".answer .version", "backgroundColor"), chip);
  assert.equal(await page.locator("meta[name=darkreader-lock]").count(), 1);
});

journey("a right-to-left value ends on the left, in results and on the ring", FREE, async ({ page }) => {
  await openAt(page, SCRIPT, 500_000);
  for (const part of [".answer .value", ".stage-field text"]) {
    const [first, last] = await page.locator(part, { hasText: "שלום!" }).first().evaluate((it) => {
      const texts = document.createTreeWalker(it, NodeFilter.SHOW_TEXT);
      while (!texts.nextNode().data.includes("!"));
      return ["ש", "!"].map((it) => texts.currentNode.data.indexOf(it)).map((index) => {
        const letter = new Range();
        letter.setStart(texts.currentNode, index);
        letter.setEnd(texts.currentNode, index + 1);
        return letter.getBoundingClientRect().x;
      });
    });
    assert.ok(last < first, part);
  }
});

// A phone keeps `:hover` on the place of the last tap, also for the control that appears there next.
journey("no style on a phone depends on hovering", { ...FREE, hasTouch: true, isMobile: true }, async ({ page, url }) => {
  const hoverRules = () => page.evaluate(() => {
    const applies = (rule) => !rule.media || matchMedia(rule.media.mediaText).matches;
    const within = (parent) => [...parent.cssRules ?? []].filter(applies).flatMap((rule) => [rule, ...within(rule)]);
    return [...document.styleSheets].flatMap(within).map((rule) => rule.selectorText ?? "").filter((it) => it.includes(":hover"));
  });
  assert.deepEqual(await hoverRules(), []);
  await page.goto(new URL("chapter.html", url).href, { waitUntil: "networkidle" });
  assert.deepEqual(await hoverRules(), []);
});
