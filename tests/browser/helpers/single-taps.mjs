// The page takes two taps on one spot within half a second for a double tap, and Playwright taps
// far faster than that. Its taps therefore keep that distance. `hands.mjs` has real double taps.
import { setTimeout } from "node:timers/promises";

const DOUBLE_TAP = 520;
const lastTaps = new WeakMap();
let isInstalled = false;

// `screenOf` returns the touch screen that an object of this prototype taps on.
function slowDown(prototype, screenOf) {
  const { tap } = prototype;
  prototype.tap = async function (...args) {
    const screen = screenOf(this);
    const remaining = (lastTaps.get(screen) ?? 0) + DOUBLE_TAP - Date.now();
    if (remaining > 0) await setTimeout(remaining);
    await tap.apply(this, args);
    lastTaps.set(screen, Date.now());
  };
}

export function keepTapsSingle(page) {
  if (isInstalled) return;
  isInstalled = true;
  slowDown(Object.getPrototypeOf(page.locator("html")), (locator) => locator.page().touchscreen);
  slowDown(Object.getPrototypeOf(page.touchscreen), (screen) => screen);
}
