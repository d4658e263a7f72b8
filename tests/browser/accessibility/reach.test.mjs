// The main actions are within reach on a phone and from the keyboard.
import assert from "node:assert/strict";
import { eventually } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { answer, button, END, onRing, rested, seek, text, tool } from "../helpers/page.mjs";
import { FREE } from "../helpers/views.mjs";

/**
 * Whether a tap on the top and on the bottom of an element would hit it, without scrolling.
 * @param {import("playwright-core").Locator} element
 * @param {number} [height] how much of it must be visible, in pixels
 */
const isInView = (element, height = Infinity) => element.evaluate((it, most) => {
  const { x, y, width, height } = it.getBoundingClientRect();
  return [y + 2, y + Math.min(height, most) - 2].every((at) => it.contains(document.elementFromPoint(x + width / 2, at)));
}, height);

for (const [width, height] of [[390, 844], [360, 740]]) {
  const phone = { viewport: { width, height }, hasTouch: true, isMobile: true };

  journey(`at ${width} px requests, faults and the result need no scrolling`, { ...FREE, ...phone }, async ({ page }) => {
    for (const action of ["Put", "Crash a replica", "Put", "Partition", "Put", "Get", "Heal"]) {
      const network = page.getByRole("group", { name: "Faults" }).getByRole("button", { name: /^(Partition|Heal)$/ });
      const control = action === "Heal" ? network : button(page, action);
      for (const it of [control, network, button(page, "Put"), button(page, "Get")]) {
        assert.ok(await isInView(it), `${it} before ${action}`);
      }
      if (action === "Heal") break;
      await control.tap();
      await rested(page);
      assert.ok(await isInView(answer(page), 60), `the result after ${action}`);
    }
    const ring = await page.locator(".stage-field").boundingBox();
    assert.ok(ring.width === width && ring.height >= 0.9 * width, JSON.stringify(ring));
  });

  journey(`at ${width} px an example's story does not push the controls out of view`, phone, async ({ page }) => {
    for (const name of ["Put", "Get", "Crash a replica", "Partition"]) assert.ok(await isInView(button(page, name)), name);
  });
}

/** @param {import("playwright-core").Page} page */
const focused = (page) => page.evaluate(() => document.activeElement.closest(".lesson, .lesson-back") && document.activeElement.textContent);

journey("a whole lesson is played without the focus leaving it", { hash: "#lesson=a-write-while-a-node-is-dead" }, async ({ page }) => {
  const pressed = new Set();
  const press = async (control) => {
    const name = await control.innerText();
    pressed.add(name);
    await control.press("Enter");
    // Browsers drop the focus of a disabled control in the next frame.
    await page.evaluate(async () => { for (let frame = 0; frame < 3; frame += 1) await new Promise(requestAnimationFrame); });
    await eventually(async () => assert.ok(await focused(page), `after “${name}”`));
  };
  while (await page.getByRole("heading", { name: "Review questions" }).count() === 0) {
    const prediction = page.getByRole("list", { name: "What do you think?" }).getByRole("button").first();
    if (await prediction.count() > 0) {
      await press(prediction);
      assert.match(await focused(page), /^(See what happens|Next)$/);
      await seek(page, END);
    }
    while (await button(page, "Give me a tip").count() > 0) await press(button(page, "Give me a tip"));
    const play = page.getByRole("button", { name: /^(See what happens|Show me)$/ });
    if (await play.count() > 0) {
      await press(play);
      await seek(page, END);
      assert.equal(await focused(page), "Next");
    }
    await press(button(page, "Next"));
  }
  await press(button(page, "Back"));
  await press(button(page, "Leave for free play"));
  await press(page.getByRole("button", { name: /^Back to the lesson/ }));
  for (const name of ["See what happens", "Give me a tip", "Show me"]) assert.ok(pressed.has(name), name);
});

journey("Tab and Enter crash the selected node, and so does K from anywhere", FREE, async ({ page }) => {
  for (const node of ["n1", "n4"]) {
    await onRing(page, node).press("Enter");
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    assert.match(await text(page), new RegExp(`crash ${node}\n`));
  }
  await page.getByLabel("Value", { exact: true }).press("k");
  assert.doesNotMatch(await text(page), /restart/);
  await tool(page, "Checks");
  await page.keyboard.press("k");
  assert.match(await text(page), /restart n4\n/);
});

journey("a link that selects a node does not move the focus", { hash: "#open=the-write-that-survives&pick=n2" }, async ({ page }) => {
  await page.getByRole("heading", { name: "Node n2" }).waitFor();
  assert.equal(await page.evaluate(() => document.activeElement.localName), "body");
});
