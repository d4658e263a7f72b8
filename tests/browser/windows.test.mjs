// The layout holds in any window. `SEED` and `WINDOWS` choose other and more random windows.
import assert from "node:assert/strict";
import { layoutFaults } from "./geometry.mjs";
import { journey } from "./journey.mjs";
import { settled } from "./page.mjs";
import { SCENES } from "./window-scenes.mjs";
import { resizer, SEED, windows } from "./windows.mjs";

const COUNT = Number(process.env.WINDOWS ?? 3);
const LAPTOP = { width: 1440, height: 790 };
const hasRoom = ({ width, height, size }) => size === 16 && (width >= 360 && height >= 550 || width >= 640 && height >= 330);

for (const [name, hash, scene] of SCENES) {
  journey(`${name} holds in any window`, { hash, viewport: LAPTOP }, async ({ page }) => {
    const [resize, faults] = [await resizer(page), []];
    await scene(page, async (state, action) => {
      await settled(page);
      for (const window of windows(name + state, COUNT, name === "the tour" && state === "first screen")) {
        await resize(window);
        const found = await page.evaluate(layoutFaults, action && hasRoom(window) ? [".stage-field", action] : []);
        const { width, height, font, size, touch } = window;
        faults.push(...found.map((it) => `${state}, ${width}×${height} ${font} ${size} px${touch ? " touch" : ""}: ${it}`));
      }
      await resize(LAPTOP);
    });
    assert.ok(faults.length === 0, `SEED=${SEED} WINDOWS=${COUNT} node --test windows.test.mjs\n${faults.join("\n")}`);
  });
}
