// The marks of pictures can be seen, and each view can be heard.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { FREE, mode, openAt, rendered, view } from "../helpers/views.mjs";

// Backgrounds, click targets, the plain ring, and plates whose text carries the meaning.
const EXEMPT = `.field, .stop, .power, .reach, .conflict-target, .spoke, .way-target, .region, .risk-shade, [class="risk-arc"], .vnode.single,
  .node, .client, .tint, .slot, .chip, .plate, .key-plate, .conflict-plate, .gather.target, .arrow-plate, .carrier, .face, .sign.request`;

// The classes of marks of which neither fill nor outline has a contrast of 3 on both papers.
const faint = (page) => page.locator(".stage :is(path, line, rect, circle)").evaluateAll((marks, exempt) => {
  const pen = new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true });
  const luminance = (colour, globalAlpha) => {
    Object.assign(pen, { fillStyle: colour, globalAlpha }).fillRect(0, 0, 1, 1);
    const [r, g, b] = [...pen.getImageData(0, 0, 1, 1).data].map((it) => (it <= 10 ? it / 3294.6 : ((it / 255 + 0.055) / 1.055) ** 2.4));
    return 0.2126 * r + 0.7152 * g + 0.0722 * b + 0.05;
  };
  const isClear = (style) => ["fill", "stroke"].some((part) => style[part] !== "none" && ["--paper", "--paper-raised"].every((paper) => {
    const ratio = luminance(style.getPropertyValue(paper), 1) / luminance(style[part], style[`${part}Opacity`] * style.opacity);
    return Math.max(ratio, 1 / ratio) >= 3;
  }));
  return [...new Set(marks.filter((it) => !it.matches(exempt) && !isClear(getComputedStyle(it))).map((it) => it.classList.value))];
}, EXEMPT);

const SETUP = "setup positions=even latency=constant-4ms anti-entropy=off";
const keys = (count) => [...Array(count).keys()].map((it) => `at ${it}ms c1 put k${it} v`).join("\n");
const REPAIR = `${SETUP}\nat 0s c1 put basket milk\nat 100ms crash n3\nat 200ms c1 put basket tea\nat 500ms crash n4
at 600ms restart n3\nat 700ms repair n3\nat 900ms c2 get basket`;

journey("marks have a contrast of 3 in both themes, and each view has a summary", FREE, async ({ page }) => {
  for (const [script, name, tab, mark, summary] of [
    [`${SETUP} nodes=12\n${keys(40)}`, "All keys", "Load", ".bead.h11", /^Of 40 keys, a node stores at least \d+/],
    [`${SETUP} n=1 r=1 w=1\n${keys(300)}`, "All keys", "Replicas", ".lane", /^300 keys\. Replicas: 0 stale/],
    [`${SETUP}\n${keys(20)}\nat 1s crash n1\nat 1s crash n2\nat 1s crash n3`, "All keys", "Load", ".risk-one", /a put works for 20/],
    [REPAIR, "One key", "Messages", ".stores", /^\d+ messages\. .*get/],
    [null, "One key", "Merkle", ".branch", /^1 stale key/],
    [null, "One key", "Versions", ".way", /^2 versions written\. Current: B\.$/],
    [null, "One key", "Replicas", ".hint-chip", /3/],
    [null, "Gossip", "Gossip", ".card", /^Nodes that suspect it: \d of 4/],
  ]) {
    if (script) await openAt(page, `${script}\nuntil 1100ms`, 1_100_000);
    await mode(page, name);
    await expect(await view(page, tab)).toHaveAccessibleDescription(summary);
    await page.locator(`.stage ${mark}`).first().waitFor({ state: "attached" });
    for (const colorScheme of ["dark", "light"]) {
      await page.emulateMedia({ colorScheme });
      assert.deepEqual(await faint(await rendered(page)), [], `${tab}, ${colorScheme}`);
    }
  }
});
