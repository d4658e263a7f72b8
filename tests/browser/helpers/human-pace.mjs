// Playwright acts faster than any person. These are the places where the page can tell.
import { setTimeout } from "node:timers/promises";

const DOUBLE_TAP = 520;
const lastTaps = new WeakMap();
let isInstalled = false;

// Two taps on one spot within half a second are a double tap, which only `hands.mjs` makes.
// `screenOf` returns the touch screen that an object of this prototype taps on.
function keepTapsSingle(prototype, screenOf) {
  const { tap } = prototype;
  prototype.tap = async function (...args) {
    const screen = screenOf(this);
    const remaining = (lastTaps.get(screen) ?? 0) + DOUBLE_TAP - Date.now();
    if (remaining > 0) await setTimeout(remaining);
    await tap.apply(this, args);
    lastTaps.set(screen, Date.now());
  };
}

// Once a layer has closed, the page goes back in the history. That would abort a navigation.
export const CLOSING = "html[data-late], dialog.dialog:not([open])";

function navigateAfterClosing(prototype, method) {
  const navigate = prototype[method];
  prototype[method] = async function (...args) {
    const closing = this.locator(CLOSING).first();
    // A test may have frozen or broken its page on purpose.
    await closing.waitFor({ state: "detached", timeout: 5_000 }).catch(() => {});
    return navigate.apply(this, args);
  };
}

// Runs in the page. After a motion, the tour's button takes no press for a reaction time. Tests have
// none, unless they give the root this class.
export function skipReactionTime() {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync("html:not(.has-reaction-time) .tour-answers::after { transition: none; }");
  document.adoptedStyleSheets.push(sheet);
}

export function keepHumanPace(page) {
  if (isInstalled) return;
  isInstalled = true;
  keepTapsSingle(Object.getPrototypeOf(page.locator("html")), (locator) => locator.page().touchscreen);
  keepTapsSingle(Object.getPrototypeOf(page.touchscreen), (screen) => screen);
  for (const method of ["goto", "reload", "goBack", "goForward"]) navigateAfterClosing(Object.getPrototypeOf(page), method);
}
