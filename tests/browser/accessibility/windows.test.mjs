// The layout and the type scale hold in any window.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { layoutFaults } from "../helpers/geometry.mjs";
import { journey } from "../helpers/journey.mjs";
import { settled } from "../helpers/page.mjs";
import { eachSeed } from "../helpers/seeds.mjs";
import { SCENES } from "../helpers/window-scenes.mjs";
import { typeFaults } from "../helpers/window-type.mjs";
import { resizer, windows } from "../helpers/windows.mjs";

const COUNT = 3;
const LAPTOP = { width: 1440, height: 790 };
const hasRoom = ({ width, height, size }) => size === 16 && (width >= 360 && height >= 550 || width >= 640 && height >= 330);

for (const [name, hash, scene] of SCENES) {
  eachSeed(import.meta, 1, (seed) => journey(`${name} holds in any window`, { hash, viewport: LAPTOP }, async ({ page }) => {
    const [resize, faults] = [await resizer(page), []];
    await scene(page, async (state, action) => {
      await settled(page);
      for (const window of windows(seed, name + state, COUNT, name === "the tour" && state === "first screen")) {
        await resize(window);
        const found = await page.evaluate(layoutFaults, action && hasRoom(window) ? [".stage-field, .traffic-stage", action] : []);
        found.push(...await page.evaluate(typeFaults));
        const { width, height, font, size, touch } = window;
        faults.push(...found.map((it) => `${state}, ${width}×${height} ${font} ${size} px${touch ? " touch" : ""}: ${it}`));
      }
      await resize(LAPTOP);
    });
    assert.ok(faults.length === 0, faults.join("\n"));
  }));
}

journey("the layout follows a new default font size in the same window", { hash: "#free" }, async ({ page }) => {
  const resize = await resizer(page);
  for (const [width, size] of [[1100, 16], [1100, 20], [1400, 20], [1100, 20], [1100, 16], [900, 16]]) {
    await resize({ width, height: 600, size });
    await expect(page.locator("[data-region=side]")).toHaveCount(width / size >= 64 ? 1 : 0);
  }
});
