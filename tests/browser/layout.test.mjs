// Nothing covers a control, at any cluster size and screen width.
import assert from "node:assert/strict";
import { journey } from "./journey.mjs";
import { button, card, fits, notice, onRing, tool } from "./page.mjs";
import { FREE, openAt } from "./views.mjs";

// The controls that a click would miss, and the parts of the page that overlap the ring.
const covered = (page, { scroll = true } = {}) => page.evaluate((scroll) => {
  const controls = [...document.querySelectorAll("button, input, select, summary")].filter((it) => it.checkVisibility());
  const missed = controls.filter((control) => {
    if (scroll) control.scrollIntoView({ block: "nearest", inline: "nearest" });
    const { x, y, width, height } = control.getBoundingClientRect();
    return !control.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });
  const ring = document.querySelector(".stage-field").getBoundingClientRect();
  const overlapping = [...document.querySelectorAll(".desk, .rooms > .views, .tool, .card-room, .legend, .notice")].filter((part) => {
    const { left, right, top, bottom } = part.getBoundingClientRect();
    return left < ring.right - 1 && right > ring.left + 1 && top < ring.bottom - 1 && bottom > ring.top + 1;
  });
  return [...missed, ...overlapping].map((it) => it.outerHTML.slice(0, 120));
}, scroll);

for (const [width, height] of [[360, 740], [1024, 768], [1280, 720], [1920, 1080]]) {
  journey(`at ${width} px, views, tools, cards and notices cover nothing`, { ...FREE, viewport: { width, height } }, async ({ page }) => {
    const isWide = width >= 1024;
    if (isWide) assert.deepEqual(await covered(page, { scroll: false }), [], "free play needs no scrolling");
    for (const nodes of [3, 12, 64]) {
      await openAt(page, `setup nodes=${nodes} positions=even\nat 0s c1 put "🛒购物车" "牛奶和鸡蛋"\nat 0s c2 put other x\nat 2s heal\nuntil 1s`, 500_000);
      await notice(page).waitFor();
      assert.deepEqual(await covered(page), []);
      await tool(page, "Message diagram");
      await onRing(page, "n2").press("Enter");
      await card(page).waitFor();
      assert.deepEqual(await covered(page), []);
      if (isWide) assert.ok(await button(page, "Put").isVisible());
      await fits(page);
      await page.keyboard.press("Escape");
      await page.keyboard.press("Escape");
    }
  });
}
