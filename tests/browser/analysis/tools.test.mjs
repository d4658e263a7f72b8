// The list of tools, the merged tools, and the labels of their controls.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, card, menu, onRing, seek, text, tool } from "../helpers/page.mjs";
import { FREE, openAt } from "../helpers/views.mjs";

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const IN_HEADER = ["Lessons", "Share"];

/** @param {import("playwright-core").Locator} part */
const buttons = (part) => part.getByRole("button").allInnerTexts();

for (const [screen, options] of [["a wide screen", {}], ["a phone", PHONE]]) {
  journey(`on ${screen} Tools has at most eleven entries, and the header's buttons appear once`, { ...FREE, ...options }, async ({ page }) => {
    await menu(page).click();
    const list = page.locator(".tool-list");
    const entries = ["Faults and partitions", "Settings", "What can go wrong?", "Choose N, R and W", "Log", "Checks", "Laboratory", "Script and files", "Your work", "Help and shortcuts"];
    await expect(list.getByRole("listitem")).toHaveText(entries);
    const all = [...await buttons(page.getByRole("banner")), ...await buttons(list)].filter(Boolean);
    assert.deepEqual(all, [...new Set(all)]);
    for (const name of ["Free play", ...IN_HEADER]) assert.equal(await button(page, name).count(), 1, name);

    await page.evaluate(() => {
      dynamo.open("setup nodes=5\nat 1s crash n1\nuntil 2s");
      dynamo.seek(500_000);
      dynamo.act("crash n2");
    });
    if (!await list.isVisible()) await menu(page).click();
    await expect(list.getByRole("listitem")).toHaveText(entries.toSpliced(7, 0, "Branches and comparison"));
  });
}

journey("the risks lead to the advice, and Lessons to a new lesson", FREE, async ({ page }) => {
  await button(page, "What can go wrong?").click();
  await button(page, "Which N, R and W should I choose?").click();
  await page.locator(".tune").first().waitFor();
  await button(page, "Lessons").click();
  await button(page, "Create a lesson").click();
  await page.getByRole("heading", { name: "Edit steps" }).waitFor();
});

journey("an embed has no header, so Tools offers its buttons, and dialogs open", { hash: "?embed#free" }, async ({ page }) => {
  for (const name of ["More", "Tools"]) await button(page, name).click();
  const all = await buttons(page.locator(".tool-list"));
  for (const name of IN_HEADER) assert.ok(all.includes(name), name);
  assert.deepEqual([all.includes("Present"), all.includes("Your work")], [true, false]);
  await button(page, "Script and files").click();
  await page.getByRole("dialog").getByRole("button", { name: "Save as a file" }).waitFor();
});

journey("a tool gets the focus, and the arrow keys switch its tabs", FREE, async ({ page }) => {
  await button(page, "Tools").press("Enter");
  await button(page, "Log").press("Enter");
  await page.locator("#tool-name:focus", { hasText: "Log" }).waitFor();
  await button(page, "Lessons").press("Enter");
  await page.getByRole("tab", { name: "Lessons" }).press("ArrowRight");
  await page.getByRole("tabpanel", { name: "Practice" }).waitFor();
});

journey("a new cluster starts from the current settings, or from those with which it began", FREE, async ({ page }) => {
  await openAt(page, "setup nodes=5 read-repair=off\nat 0s set loss=0.1\nuntil 2s", 1_000_000);
  await tool(page, "Settings");
  await button(page, "Start new run").click();
  assert.match(await text(page), /^setup .* loss=0.1 read-repair=off$/m);
  await page.getByRole("textbox", { name: "Loss rate" }).fill("0.2");
  await button(page, "Apply").click();
  await button(page, "Restore all").click();
  await button(page, "Start new run").click();
  assert.match(await text(page), /^setup .* loss=0.1 read-repair=off$/m);
});

journey("a replay on a cluster that lacks a crashed node is refused, with the reason", FREE, async ({ page }) => {
  await openAt(page, "setup nodes=5\nat 0s crash n5\nuntil 2s", 1_000_000);
  await tool(page, "Settings");
  await page.getByLabel("Nodes", { exact: true }).fill("3");
  await button(page, "Replay").click();
  await page.locator(".notice").getByText(/cannot follow “crash n5”: there is no n5/).waitFor();
  assert.equal(await button(page, "Continue from the replay").count(), 0);
  assert.match(await text(page), /nodes=5 .*\nat 0s crash n5\n/);
});

journey("no list or menu shows a script keyword as a label", async ({ page }) => {
  await seek(page, 500_000);
  for (const name of ["Settings", "Step and run until", "Find a counterexample", "Faults and partitions"]) {
    await tool(page, name);
  }
  // Tools stay in the document once opened. Numbers and the names of nodes and clients are their own labels.
  const options = await page.locator(".tool option, .speed option").evaluateAll((all) => all.map((it) => [it.value, it.text]));
  for (const keyword of ["rot", "clog", "contrary", "primaries-1", "lww"]) assert.ok(options.some(([value]) => value === keyword), keyword);
  assert.deepEqual(options.filter(([value, label]) => value === label && /^(?![nc]?\d+$)\S+$/.test(value)), []);

  await onRing(page, "n1").press("Enter");
  await card(page).getByRole("button", { name: "More for n1" }).click();
  const items = await buttons(card(page).getByRole("group", { name: "Actions for n1" }));
  assert.ok(items.length >= 10, `${items}`);
  assert.deepEqual(items.filter((label) => /^\w+( [+-]?\d+s?)?$/.test(label)), []);
});

journey("the laboratory accepts repeated values", { timeout: 300_000 }, async ({ page }) => {
  await tool(page, "Laboratory");
  await page.getByRole("combobox", { name: "Question" }).selectOption({ label: "Experiment on the current run" });
  await openAt(page, "setup nodes=3\nat 0s c1 put k v\nat 50ms c2 get k\nuntil 200ms", 0);
  await page.getByLabel("Metric").selectOption({ label: "Stale reads" });
  await page.getByLabel("Parameters to vary").fill("r=1,2,2");
  await button(page, "Run experiment").click();
  await page.getByText("Based on 400 runs.").waitFor({ timeout: 240_000 });
  assert.deepEqual(await page.locator(".chart-lines li").allInnerTexts(), ["R = 1", "R = 2"]);
});
