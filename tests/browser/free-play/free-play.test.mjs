// The controls of free play. No test here presses Play: every action runs to its result.
import assert from "node:assert/strict";
import { FAST } from "../helpers/frame-clock.mjs";
import { journey } from "../helpers/journey.mjs";
import { answer, ask, button, newCluster, rested, text } from "../helpers/page.mjs";
import { FREE, perform, rendered, rows, view } from "../helpers/views.mjs";

const statuses = async (page) => (await rendered(page)).locator(".replicas .state").allTextContents();
const quorum = (page, letter) => page.getByRole("combobox", { name: new RegExp(`^${letter}:`) });
const CURRENT = ["current", "current", "current"];

journey("the main job: put, crash a replica, put, hand off the hint, create siblings, merge them", { ...FREE, frame: FAST }, async ({ page }) => {
  await perform(page, "Put");
  await view(page, "Replicas");
  assert.deepEqual(await statuses(page), CURRENT);
  assert.match(await page.locator("rect.quorum.met").textContent(), /^W = 2: n\d and n\d ✓/);

  await perform(page, "Crash a replica");
  await ask(page, "Put", { value: "milk, tea" });
  await rested(page);
  const [, , crashed, fallback] = await rows(page);
  assert.match(crashed, /^n3 .* A milk \[n\d:1\] down stale$/);
  assert.match(fallback, /^n4 fallback for n3 hint for n3 B milk, tea \[.*\] hint$/);

  await perform(page, "Restart n3");
  assert.deepEqual(await statuses(page), CURRENT);

  await button(page, "Create a conflict").click();
  await perform(page, "Put both");
  assert.deepEqual(await statuses(page), ["sibling", "sibling", "sibling"]);
  await button(page, "Merge siblings").click();
  await page.getByRole("tabpanel", { name: "Versions" }).getByRole("button", { name: /^D .*concurrent with C/ }).waitFor();
  await button(page, /^Union/).click();
  await perform(page, "Put merged value");
  await view(page, "Replicas");
  assert.deepEqual(await statuses(page), CURRENT);
  for (const row of await rows(page)) assert.match(row, /E milk, tea, (eggs, bread|bread, eggs) \[n/);
});

journey("a put succeeds right after N, R and W are set to 5, 4 and 4", FREE, async ({ page }) => {
  for (const [letter, value] of [["N", "5"], ["R", "4"], ["W", "4"]]) await quorum(page, letter).selectOption(value);
  await perform(page, "Put");
  await answer(page).getByText(/Acknowledged by (n\d, ){2}n\d and n\d, later by n\d\./).waitFor();
  assert.match(await page.locator("rect.quorum.met").textContent(), /^W = 4: (n\d, ){2}n\d and n\d ✓/);
});

journey("a change of N that waits for a crashed node says so, and W cannot outrun it", FREE, async ({ page }) => {
  await perform(page, "Crash a replica");
  await quorum(page, "N").selectOption("5");
  await page.locator(".status").getByText("is waiting for n3").waitFor();
  assert.deepEqual(await quorum(page, "W").locator("option").allTextContents(), ["1", "2", "3"]);
});

journey("a strict quorum fails in a partition and succeeds after healing; reset can be undone and redone", { ...FREE, frame: FAST }, async ({ page }) => {
  const sloppy = page.getByRole("switch", { name: "Sloppy quorum" });
  await sloppy.click();
  await quorum(page, "W").selectOption("3");
  await perform(page, "Partition");
  await perform(page, "Put");
  assert.match(await page.locator("rect.quorum.failed").textContent(), /^W = 3: n1 and n2 ✗/);
  await perform(page, "Heal");
  await perform(page, "Put");
  await answer(page).getByText(/^Put succeeded/).waitFor();

  const state = async () => [await sloppy.isChecked(), await quorum(page, "W").inputValue(), /put/.test(await text(page))];
  await newCluster(page);
  assert.deepEqual(await state(), [true, "2", false]);
  await perform(page, "Undo");
  assert.deepEqual(await state(), [false, "3", true]);
  await page.keyboard.press("Control+Shift+Z");
  await rendered(page);
  assert.deepEqual(await state(), [true, "2", false]);
  assert.ok(await button(page, "Redo").isDisabled());
});
