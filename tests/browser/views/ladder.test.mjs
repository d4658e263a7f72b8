// The message diagram, and Drop and Hold.
import assert from "node:assert/strict";
import { focusIsVisible, listen } from "../helpers/access.mjs";
import { expect } from "../helpers/expect.mjs";
import { FAST } from "../helpers/frame-clock.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, pointOn, rested, text, trace } from "../helpers/page.mjs";
import { FREE, perform, view } from "../helpers/views.mjs";

journey("it draws what the trace says, and two clicks drop a message that has arrived", { ...FREE, frame: FAST }, async ({ page }) => {
  await perform(page, "Put");
  const [panel, script] = [await view(page, "Messages"), await text(page)];
  const sent = (await trace(page)).filter(({ event }) => event.MessageSent?.name.subject.Request);
  await expect(panel.locator(".rung")).toHaveCount(sent.length);
  for (const arrows of [panel.locator(".rung"), page.locator(".way-target")]) {
    await page.mouse.click(...await pointOn(arrows.filter({ hasText: /^write basket.*to n3/ })));
    await perform(page, "Drop");
    assert.match(await text(page), /(drop|lose) write .*n3/);
    await expect(panel.locator(".rung.gone")).toHaveCount(1);
    await button(page, "Undo").first().click();
    await expect(panel.locator(".rung.gone")).toHaveCount(0);
    assert.equal(await text(page), script);
  }

  await panel.getByRole("listbox").press("ArrowDown");
  await button(page, "Drop").waitFor();
  for (const key of ["Enter", "Enter"]) await page.keyboard.press(key);
  await rested(page);
  assert.match(await text(page), /delay put .* by 3600s/);
  await expect(panel.getByRole("listbox")).toBeFocused();
});

journey("on a narrow screen the diagram keeps the focus, and Drop says what was dropped", { ...FREE, frame: FAST, viewport: { width: 960, height: 540 } }, async ({ page }) => {
  const heard = await listen(page);
  await perform(page, "Put");
  await heard();
  const diagram = (await view(page, "Messages")).getByRole("listbox");
  const last = diagram.getByRole("option").last();
  await diagram.press("ArrowUp");
  await button(page, "Drop").waitFor();
  await expect(diagram).toBeFocused();
  await focusIsVisible(page, "Up");
  await expect(diagram.locator(".rung.picked")).toBeInViewport();
  await expect(diagram).toHaveAttribute("aria-activedescendant", await last.getAttribute("id"));
  await expect(last).toHaveAttribute("aria-selected", "true");
  for (const key of ["Enter", "Tab", "Enter"]) await page.keyboard.press(key);
  assert.match((await heard())[0], /^The .* from n\d to [nc]\d is dropped\./);
  await expect(diagram).toBeFocused();
});
