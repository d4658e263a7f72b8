// The windows in which the layout is tested: seeded random ones, and Playwright's phones and tablets.
import { devices } from "playwright-core";
import { randomNumbers } from "./seeds.mjs";

export const FONTS = { narrow: '"Liberation Sans", Arial', wide: '"DejaVu Sans", Verdana' };
const DEVICES = [...new Map(Object.values(devices).filter((it) => it.isMobile).map(({ viewport }) => [JSON.stringify(viewport), viewport])).values()];

// `count` random windows, and as many devices or all of them. Each scene has its own.
export function windows(seed, scene, count, hasAllDevices) {
  const random = randomNumbers(seed, scene);
  const pick = (list) => list[Math.floor(random() * list.length)];
  // Uniform in the logarithm, because layouts break in small windows.
  const between = (least, most) => Math.round(least * (most / least) ** random());
  const some = (make) => Array.from({ length: count }, make);
  return [
    ...(hasAllDevices ? DEVICES : some(() => pick(DEVICES))).map((it) => ({ ...it, touch: true })),
    ...some(() => ({ width: between(320, 2560), height: between(256, 1300), touch: random() < 0.25 })),
    ...[16, 20].map((size) => ({ width: 320, height: 256, font: "wide", size })),
    ...[[360, 550], [640, 330], [1280, 585]].map(([width, height]) => ({ width, height, touch: width < 1000, size: 16 })),
  ].map((it) => ({ font: pick(Object.keys(FONTS)), size: pick([16, 16, 20]), touch: false, ...it }));
}

// Returns a function that gives the page another window, without reloading it.
export async function resizer(page) {
  const browser = await page.context().newCDPSession(page);
  return async ({ width, height, font = "narrow", size = 16, touch = false }) => {
    await Promise.all([
      browser.send("Page.setFontSizes", { fontSizes: { standard: size } }),
      browser.send("Emulation.setTouchEmulationEnabled", { enabled: touch }),
      page.setViewportSize({ width, height }),
    ]);
    await page.evaluate(async (font) => {
      document.documentElement.style.setProperty("--font", font);
      // Pictures are drawn again after their new size has been reported.
      let quiet = 0;
      const observer = new MutationObserver(() => { quiet = 0; });
      observer.observe(document.body, { subtree: true, childList: true, attributes: true });
      for (let frame = 0; quiet < 2 && frame < 30; frame += 1, quiet += 1) await new Promise((next) => requestAnimationFrame(() => setTimeout(next)));
      observer.disconnect();
    }, FONTS[font]);
  };
}
