// Helpers for the live views and the cluster controls.
import { button, rested } from "./page.mjs";

export const FREE = { hash: "#free" };

// Yew renders in time slices, so a large update may not be in the document at once.
export async function rendered(page) {
  await page.evaluate(async () => {
    for (let turn = 0; turn < 10; turn += 1) await new Promise((next) => setTimeout(next));
  });
  return page;
}

// Selects a view and returns its panel.
export async function view(page, name) {
  if (name === "Merkle") {
    await mode(page, name);
    return page.getByRole("region", { name });
  }
  await page.getByRole("tab", { name }).click();
  return page.getByRole("tabpanel", { name });
}

// Chooses a mode of free play, with its switch or with the menu of a phone.
export async function mode(page, name) {
  const [menu, radio] = [page.locator("#mode-menu"), page.getByRole("radio", { name })];
  await menu.or(radio).waitFor();
  await (await menu.count() > 0 ? menu.selectOption(name) : radio.check());
}

// The rows of the table in the open view, each as one line of text.
export async function rows(page) {
  await rendered(page);
  const texts = await page.getByRole("tabpanel").locator("tbody tr").allInnerTexts();
  return texts.map((text) => text.replace("Why?", "").replace(/\s+/g, " ").trim());
}

// Clicks a button and waits until playback has paused at the result.
export async function perform(page, name) {
  await button(page, name).click();
  await rested(await rendered(page));
  await rendered(page);
}

// Opens a script at a time in microseconds.
export const openAt = (page, script, micros) => page.evaluate(([script, micros]) => {
  dynamo.open(`dynamo 1\n${script}\n`);
  dynamo.seek(micros);
}, [script, micros]).then(() => rendered(page));
