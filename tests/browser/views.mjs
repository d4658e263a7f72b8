// Helpers for the live views and the cluster controls.
import { button, rested } from "./page.mjs";

export const FREE = { hash: "#free" };

// Selects a view and returns its panel.
export async function view(page, name) {
  await page.getByRole("tab", { name }).click();
  return page.getByRole("tabpanel", { name });
}

// The rows of the table in the open view, each as one line of text.
export async function rows(page) {
  const texts = await page.getByRole("tabpanel").locator("tbody tr").allInnerTexts();
  return texts.map((text) => text.replace("Why?", "").replace(/\s+/g, " ").trim());
}

// Clicks a button and waits until playback has paused at the result.
export async function perform(page, name) {
  await button(page, name).click();
  await rested(page);
}

// Opens a script at a time in microseconds.
export const openAt = (page, script, micros) => page.evaluate(([script, micros]) => {
  dynamo.open(`dynamo 1\n${script}\n`);
  dynamo.seek(micros);
}, [script, micros]);
