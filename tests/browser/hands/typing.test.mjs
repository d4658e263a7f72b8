// Every text field is typed into key by key, where possible while traffic redraws the page.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";
import { checking } from "../helpers/checking.mjs";
import { expect } from "../helpers/expect.mjs";
import { holdFrames, playFor } from "../helpers/frame-clock.mjs";
import { journey } from "../helpers/journey.mjs";
import { ask, button, go, moment, rested, tool, trafficMode } from "../helpers/page.mjs";
import { solveClocks } from "../helpers/problems.mjs";
import { field, row } from "../helpers/step-list.mjs";
import { mode, openAt, perform, rendered, view } from "../helpers/views.mjs";
import { test } from "../suite.mjs";

const FRAME = 200;
// A touch screen, but wide enough for every view.
const TABLET = { hash: "#free", frame: FRAME, viewport: { width: 1366, height: 900 }, hasTouch: true, isMobile: true };

const unfold = (page) => page.locator("details:not(.term)").evaluateAll((all) => all.forEach((it) => { it.open = true; }));
const inTool = (name) => async (page) => {
  await tool(page, name);
  await unfold(page);
};

async function merge(page, value) {
  await page.evaluate(() => dynamo.open("dynamo 1\n"));
  await ask(page, "Put", { key: "basket", value });
  await button(page, "Create a conflict").click();
  await perform(page, "Put both");
  await button(page, "Merge siblings").click();
}

// Each text field of the source, by its file: how to get there from the one before, and its selector.
// A phone may capitalize and correct only prose.
const UNDER_TRAFFIC = [
  { file: "request/target.rs", selector: "#put-key" },
  { file: "request/fields.rs", selector: "#put-value" },
  { file: "request/options.rs", selector: ".write input[inputmode=numeric]", open: (page) => page.getByText("More options").click() },
  { file: "views/versions/typed.rs", selector: ".typed-clocks input", open: (page) => view(page, "Versions").then(() => unfold(page)) },
  { file: "faults/commands.rs", selector: "#any-command-rest", open: inTool("Faults and partitions") },
  { file: "faults/link.rs", selector: "#link-latency" },
  { file: "settings/row.rs", selector: "#set-w", open: inTool("Settings") },
  { file: "settings.rs", selector: "#settings-search" },
  { file: "risks/search.rs", selector: "#search-bound", open: inTool("What can go wrong?") },
  { file: "cluster/modes/workload/more.rs", selector: "#load-clients", open: trafficMode },
  { file: "cluster/modes/workload/slider.rs", selector: "#load-rate" },
  { file: "editor.rs", selector: "#run-text-area", open: (page) => tool(page, "Script") },
];

const AT_REST = [
  {
    file: "cluster/data_centres.rs", selector: "#centre-name-1",
    open: (page) => button(page, "New cluster").click().then(() => page.getByRole("radio", { name: "2", exact: true }).check()),
  },
  { file: "merge/conflict.rs", selector: "#side-2", open: (page) => page.keyboard.press("Escape").then(() => button(page, "Create a conflict").click()) },
  { file: "merge/cards.rs", selector: "#merge-text", open: (page) => page.keyboard.press("Escape").then(() => merge(page, "milk")).then(() => button(page, "Edit as text").click()) },
  { file: "merge/cells.rs", selector: ".merge-field > textarea", open: (page) => merge(page, '{"name": "Ada"}') },
  {
    file: "timeline/branches.rs", selector: "#branch-name-0", isProse: true,
    async open(page) {
      await openAt(page, "at 0s c1 put k v\nat 1s c1 get k", 500_000);
      await perform(page, "Crash a replica");
      await inTool("Branches")(page);
    },
  },
  {
    file: "timeline/list/fields.rs", selector: "#step-title", isProse: true,
    open: (page) => openAt(page, "at 0s c1 put k v", 500_000).then(() => tool(page, "Edit steps")),
  },
  { file: "timeline/list/change.rs", selector: "#step-text", open: unfold },
  { file: "share/builder.rs", selector: "#embed-title", isProse: true, open: inTool("Share") },
  { file: "share/builder.rs", selector: "#embed-description", isProse: true },
  { file: "page/gallery/search.rs", selector: "#search", open: (page) => page.keyboard.press("Escape").then(() => tool(page, "Lessons")) },
  { file: "lesson/exercise.rs", selector: ".exercise textarea", open: (page) => go(page, "lesson=two-writers-two-values&step=5") },
  { file: "lesson/problem.rs", selector: ".problem input.input", open: (page) => go(page, "practice=clocks:1&seed=7") },
  {
    file: "lesson/hand_in.rs", selector: "#hand-in input", isProse: true,
    async open(page) {
      await solveClocks(page);
      await page.locator(".lesson-actions > .is-main").click();
      await button(page, "Hand in").click();
    },
  },
  { file: "advice/form.rs", selector: ".tune input.input:not([readonly])", open: (page) => page.keyboard.press("Escape").then(() => go(page, "tune&nodes=3")) },
  { file: "laboratory.rs", selector: "#lab-vary", open: (page) => go(page, "page=laboratory").then(() => page.locator("#lab-question").selectOption("this-run")) },
];

test("the lists of this test have every text field of the source", () => {
  const source = join(import.meta.dirname, "..", "..", "..", "web", "src");
  const files = readdirSync(source, { recursive: true }).filter((path) => path.endsWith(".rs"));
  const found = files.flatMap((path) => {
    const tags = readFileSync(join(source, path), "utf8").match(/<(input|textarea)\s.*?\/>/gs) ?? [];
    const fields = tags.filter((tag) => !/readonly=true|type=[^>]*"(checkbox|radio|range|file)"/.test(tag));
    return fields.map(() => path.replaceAll(sep, "/"));
  });
  assert.deepEqual([...UNDER_TRAFFIC, ...AT_REST].map(({ file }) => file).sort(), found.sort());
});

// The text is wrong in most fields, so errors come and go meanwhile.
async function typeInto(page, { selector, isProse }) {
  await page.locator(selector).first().click();
  const element = await page.locator(selector).first().elementHandle();
  const press = async (key, value, caret) => {
    await page.keyboard.press(key);
    await (await page.evaluate(() => globalThis.heldFrames !== null) ? playFor(page, FRAME) : rendered(page));
    const state = await element.evaluate((it) => ({ hasFocus: it === document.activeElement, value: it.value, caret: it.selectionStart }));
    assert.deepEqual(state, { hasFocus: true, value, caret }, `after ${key}`);
  };
  await page.keyboard.press("ControlOrMeta+a");
  await press("Delete", "", 0);
  // Space, "p" and the arrows are also shortcuts of the page.
  await press("2", "2", 1);
  await press("Space", "2 ", 2);
  await press("p", "2 p", 3);
  await press("ArrowLeft", "2 p", 2);
  await press("s", "2 sp", 3);
  await press("Backspace", "2 p", 2);

  const { size, helps } = await element.evaluate((it) => ({
    size: parseFloat(getComputedStyle(it).fontSize),
    helps: it.inputMode !== "numeric" && (it.autocapitalize !== "none" || it.getAttribute("autocorrect") !== "off"),
  }));
  assert.ok(size >= 16, `iOS zooms into its font of ${size} px`);
  assert.ok(isProse || !helps, "a phone would capitalize or correct it");
}

async function typeIntoEach(page, fields) {
  for (const entry of fields) {
    await checking(entry.file, async () => {
      await entry.open?.(page);
      await typeInto(page, entry);
    });
  }
}

journey("under traffic, each field keeps its text, caret and focus after every key", TABLET, async ({ page }) => {
  await ask(page, "Put");
  await rested(page);
  await holdFrames(page);
  await page.getByRole("switch", { name: "Traffic" }).click();
  await mode(page, "One key");
  const before = await moment(page);
  await typeIntoEach(page, UNDER_TRAFFIC);
  assert.ok((await moment(page)).micros > before.micros + 1_000_000, "the traffic did not run");
});

journey("so does each field that traffic does not reach", TABLET, async ({ page }) => {
  await typeIntoEach(page, AT_REST);
});

journey("a field of Edit steps pauses playback, and so keeps its text", { hash: "#free", frame: FRAME }, async ({ page }) => {
  for (const name of ["Put", "Crash a replica", "Get"]) await perform(page, name);
  await tool(page, "Edit steps");
  await row(page, 1).click();
  await holdFrames(page);
  await button(page, "Play").click();
  await field(page, "Caption").click();
  await playFor(page, 20_000);
  await page.keyboard.type("c1 puts milk");
  await expect(field(page, "Caption")).toHaveValue("c1 puts milk");
  await expect(row(page, 1)).toHaveAttribute("aria-expanded", "true");
});

journey("a dialog starts in its text field, and a held Enter puts once", { hash: "#free" }, async ({ page }) => {
  await page.locator("#put-value").click();
  for (let repeat = 0; repeat < 5; repeat += 1) await page.keyboard.down("Enter");
  await page.keyboard.up("Enter");
  await rested(page);
  assert.equal((await page.evaluate(() => dynamo.text())).match(/ put /g).length, 1);

  await button(page, "Create a conflict").click();
  await expect(page.getByLabel("One client puts")).toBeFocused();
});

journey("Tab selects a value as it selects a key, and a click places the caret", { hash: "#free" }, async ({ page }) => {
  const value = page.locator("#put-value");
  await page.locator("#put-key").click();
  while (!await value.evaluate((it) => it === document.activeElement)) await page.keyboard.press("Tab");
  await page.keyboard.type("tea");
  await expect(value).toHaveValue("tea");

  await page.locator("#put-key").click();
  await value.click();
  await page.keyboard.type("pot");
  await expect(value).toHaveValue("teapot");
});
