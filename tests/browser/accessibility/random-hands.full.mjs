// Hands that know nothing of the page press, type, choose and seek at random. Whatever they do, nothing
// goes wrong in the page, and the run that they leave behind is one that opens again.
import assert from "node:assert/strict";
import { walkWithKeys } from "../helpers/access.mjs";
import { journey } from "../helpers/journey.mjs";
import { eachSeed, randomNumbers } from "../helpers/seeds.mjs";

const ACTS = 150;

const CONTROLS = "button, summary, select, textarea, [role=button], input:not([type=file])";
const KEYS = ["ArrowRight", "ArrowLeft", "Shift+ArrowRight", "Space", "Home", "Escape", "f", "[", "]", "x", "c", "?", "Control+z"];
const TEXTS = ["", "milk", "basket", "7", "0", "-1", "0.5", "99999999999", "200ms", "never", "constant-5ms",
  "n1 from n2", "n1: 2", "east: n1 n2, west: n3-n5", "🛒 <b>\"", "x".repeat(300)];

async function act(page, random) {
  const any = (list) => list[Math.floor(random() * list.length)];
  const kind = random();
  if (kind < 0.12) return page.keyboard.press(any(KEYS));
  if (kind < 0.2) return page.evaluate((micros) => dynamo.seek(micros), Math.floor(random() * 12e6));
  const dialog = page.locator("dialog[open]");
  const within = (await dialog.count()) > 0 ? dialog : page.locator("main, .page").first();
  const controls = within.locator(CONTROLS).filter({ visible: true });
  const control = await controls.nth(Math.floor(random() * await controls.count())).elementHandle(SOON);
  const [is, options] = await control.evaluate((it) => {
    const isText = it.matches("textarea, input:not([type=radio], [type=checkbox], [type=range])");
    return [isText ? "text" : it.localName, it.options?.length];
  });
  if (is === "select") return control.selectOption({ index: Math.floor(random() * options) }, SOON);
  if (is !== "text") return control.click(SOON);
  await control.fill(any(TEXTS), SOON);
  if (random() < 0.5) await control.press("Enter", SOON);
}

// A control may be gone, or have moved away, before a hand is there.
const SOON = { timeout: 1_000 };
const missed = (error) => {
  if (error.name !== "TimeoutError" && !/not attached/.test(error.message)) throw error;
};

// One begins with a run to watch, the other with the first lesson.
const SCREENS = {
  "wide": { viewport: { width: 1440, height: 900 } },
  "phone": { viewport: { width: 360, height: 740 }, hash: "" },
};
eachSeed(import.meta, 1, (seed) => {
  const [screen, options] = Object.entries(SCREENS)[seed % 2];
  journey(`random hands find nothing that breaks the page, ${screen}`, options, async ({ page, problems }) => {
    const random = randomNumbers(seed);
    for (let acts = 0; acts < ACTS && problems.length === 0; acts += 1) await act(page, random).catch(missed);
    const text = await page.evaluate(() => dynamo.text());
    assert.deepEqual(problems, [], text);
    await page.evaluate((text) => dynamo.open(text), text);
    assert.equal(await page.evaluate(() => dynamo.text()), text);
  });
});

const STARTS = ["#free", "#chapter=handoff", "#lesson=a-write-while-a-node-is-dead&step=5", "#practice=preference-list:2&seed=7"];
const WINDOWS = [[1366, 768], [360, 740], [320, 256]];
// Any twelve seeds in a row have every combination.
eachSeed(import.meta, 2, (seed) => {
  const [hash, [width, height]] = [STARTS[seed % 4], WINDOWS[seed % 3]];
  journey(`after each random key the focus is visible, ${hash} at ${width} px`, { hash, viewport: { width, height } },
    ({ page }) => walkWithKeys(page, seed, 80));
});
