// What a user does. A gesture first finds its control, and returns the function that is timed,
// because Playwright's search runs on the page's main thread too. That function may return the size
// of its result in bytes.
import { statSync } from "node:fs";
import { button } from "../../helpers/page.mjs";

// A target is the name of a button, or a function from the page to a locator.
const locate = (page, target) => (typeof target === "function" ? target(page) : button(page, target)).first();

export const role = (kind, name) => (page) => page.getByRole(kind, { name });
export const inside = (selector, name) => (page) => button(page.locator(selector), name);

// `share` is the position from the control's left edge to its right one.
export const click = (target, share = 0.5) => async (page) => {
  const control = locate(page, target);
  await control.scrollIntoViewIfNeeded();
  const { width, height } = await control.boundingBox();
  // A trial waits until the control is enabled, and leaves the pointer on it.
  await control.click({ trial: true, position: { x: width * share, y: height / 2 } });
  return async () => {
    await page.mouse.down();
    await page.mouse.up();
  };
};

export const press = (key, target) => async (page) => {
  if (target) await locate(page, target).focus();
  return () => page.keyboard.press(key);
};

// A headless browser does not open the list of a `select`.
export const choose = (target, label) => async (page) => {
  const option = await locate(page, target).locator("option", { hasText: label }).first().elementHandle();
  return () => option.evaluate((option) => {
    option.selected = true;
    for (const type of ["input", "change"]) option.closest("select").dispatchEvent(new Event(type, { bubbles: true }));
  });
};

export const download = (target) => async (page) => {
  const start = await click(target)(page);
  return async () => {
    const [file] = await Promise.all([page.waitForEvent("download", { timeout: 0 }), start()]);
    const { size } = statSync(await file.path());
    await file.delete();
    return size;
  };
};

export const upload = (target) => async (page, { file }) => {
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), locate(page, target).click()]);
  return () => chooser.setFiles(file);
};

export const reload = (page) => async () => {
  await page.reload({ timeout: 0 });
  await page.waitForFunction(() => globalThis.dynamo, null, { polling: 50, timeout: 0 });
};
