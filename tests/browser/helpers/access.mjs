// What a screen reader is told, and where the keyboard focus is.
import { expect } from "./expect.mjs";
import { begun } from "./support.mjs";

/** Reloads the page and records its announcements. Returns a function that waits for the new ones. */
export async function listen(page) {
  await page.addInitScript(() => {
    const attach = Element.prototype.attachShadow;
    globalThis.announced = [];
    Element.prototype.attachShadow = function (options) {
      const root = attach.call(this, options);
      const record = () => root.textContent && globalThis.announced.push(root.querySelector("[aria-live]").textContent);
      if (this.matches(".announcer")) new MutationObserver(record).observe(root, { childList: true, subtree: true });
      return root;
    };
  });
  await page.reload();
  await begun(page);
  return async () => {
    await page.waitForFunction(() => globalThis.announced.length > 0, null, { polling: 20 });
    return page.evaluate(() => globalThis.announced.splice(0));
  };
}

function focusProblem(mayBeScrolledAway) {
  const it = document.activeElement;
  if (it === document.body) return "the focus is on the body";
  const name = it.outerHTML.slice(0, 160);
  if (it.matches(":disabled") || !it.checkVisibility({ visibilityProperty: true })) return `unusable: ${name}`;
  if (mayBeScrolledAway) return "";
  // A label draws its hidden input, and the stage draws its tab stops in other layers.
  const drawn = it.closest("label") ?? it;
  const owner = it.matches(".ring-summary, .stage-field *") ? it.closest(".stage-room").querySelector(".twin-rings, .stage-frame, .traffic-stage") : drawn;
  const shares = [0.03, 0.25, 0.5, 0.75, 0.97];
  const isSeen = [...drawn.getClientRects()].some(({ x, y, width, height }) => shares.some((across) => shares.some((down) =>
    owner.contains(document.elementFromPoint(x + across * width, y + down * height)))));
  const { x, y } = drawn.getBoundingClientRect();
  return isSeen ? "" : `${name} at ${x}, ${y} is behind ${document.elementFromPoint(x + 5, y + 5)?.outerHTML.slice(0, 100) ?? "the window's edge"}`;
}

/** The focus is on a control of which some part can be seen (WCAG 2.4.11). */
export const focusIsVisible = (page, after, mayBeScrolledAway = false) =>
  expect.poll(() => page.evaluate(focusProblem, mayBeScrolledAway), { message: `after ${after}`, intervals: [20, 100] }).toBe("");
