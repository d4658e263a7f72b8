// Hands that have a keyboard alone: Tab leads to a control, the keys of the browser and of the page do
// the rest. Nothing here clicks, and nothing is focused by the script.
import assert from "node:assert/strict";
import { rested, settled, tool } from "./page.mjs";

const isThere = (control) => control.evaluate((it) => it === document.activeElement);

// Presses Tab, forwards or backwards, whichever is nearer, until this has the keyboard.
export async function reach(page, control) {
  // Finding a control by its role takes much longer than a key press.
  let element = await control.elementHandle();
  const isBefore = await element.evaluate((it) => {
    const here = document.activeElement;
    return here !== document.body && Boolean(here.compareDocumentPosition(it) & Node.DOCUMENT_POSITION_PRECEDING);
  });
  for (let presses = 0; presses < 250; presses += 1) {
    if (await element.evaluate((it) => it === document.activeElement || !it.isConnected)) {
      element = await control.elementHandle();
      if (await isThere(element)) return;
    }
    await page.keyboard.press(isBefore ? "Shift+Tab" : "Tab");
  }
  assert.fail(`not reachable by Tab: ${control}`);
}

// Tabs to a control and presses Enter.
export async function activate(control) {
  await reach(control.page(), control);
  await control.page().keyboard.press("Enter");
}

// A button, a link, a check mark.
export async function push(page, role, name, within = page) {
  const control = within.getByRole(role, { name, exact: typeof name === "string" }).first();
  await control.waitFor();
  await reach(page, control);
  await page.keyboard.press(role === "checkbox" ? "Space" : "Enter");
}

// A field: what stands in it goes, and Enter sends it where asked.
export async function type(page, name, text, { enter = false, within = page } = {}) {
  await reach(page, within.getByRole("textbox", { name, exact: true }).first());
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.type(text);
  if (enter) await page.keyboard.press("Enter");
}

// A list of choices, by the first letters.
export async function choose(page, name, option, within = page) {
  const radios = within.getByRole("radiogroup", { name, exact: true });
  if (await radios.count() > 0) {
    await reach(page, radios.getByRole("radio", { checked: true }));
    const wanted = radios.getByRole("radio", { name: option });
    for (let left = await radios.getByRole("radio").count(); left > 0 && !await wanted.isChecked(); left -= 1) await page.keyboard.press("ArrowRight");
    assert.ok(await wanted.isChecked(), option);
    return settled(page);
  }
  const list = within.getByRole("combobox", { name, exact: true }).first();
  await reach(page, list);
  await page.keyboard.type(option);
  const chosen = await list.evaluate((it) => it.selectedOptions[0].textContent.trim());
  assert.ok(chosen.startsWith(option), `${chosen} instead of ${option}`);
  await settled(page);
}

// Opens a tool, from the header or from the tool that is open.
export async function openTool(page, name) {
  await tool(page, name, async (control) => {
    if (await control.getAttribute("role") === "tab") {
      await reach(page, page.getByRole("tab", { selected: true }));
      await page.keyboard.press("ArrowRight");
    } else {
      await reach(page, control);
      await page.keyboard.press("Enter");
    }
  });
  await page.getByRole("heading", { level: 2, name, exact: true }).or(page.locator("details[open] > summary:visible", { hasText: name })).waitFor();
}

// One mark of a group, which is one stop of Tab: arrows lead from one to the next.
export async function mark(page, name) {
  const one = page.getByRole("radio", { name });
  const group = page.locator(`[name="${await one.getAttribute("name")}"]`);
  const checked = group.and(page.locator(":checked"));
  await reach(page, await checked.count() > 0 ? checked : group.first());
  await page.keyboard.press("Space");
  for (let presses = 0; presses < 20; presses += 1) {
    if (await isThere(one)) return;
    await page.keyboard.press("ArrowDown");
  }
  assert.fail(`not reachable by arrows: ${one}`);
}

// Lets go of a field, so that keys are the page's: whoever has no mouse leaves it with Tab.
export async function leave(page) {
  const isField = () => ["INPUT", "SELECT", "TEXTAREA"].includes(document.activeElement.tagName);
  while (await page.evaluate(isField)) await page.keyboard.press("Tab");
}

// From one event to the next until the trace shows what is looked for.
export async function stepUntil(page, seen, key = "ArrowRight") {
  await leave(page);
  for (let presses = 0; presses < 200; presses += 1) {
    if (await page.evaluate(seen)) return;
    await page.keyboard.press(key);
    // With Shift, a whole step plays.
    if (key.startsWith("Shift")) await rested(page);
  }
  assert.fail(`not reached by ${key}: ${seen}`);
}
