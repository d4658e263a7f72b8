// The forms of free play keep the user's intent, and their results stay in view.
import assert from "node:assert/strict";
import { eventually, expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { nodeMenu } from "../helpers/nodes.mjs";
import { answer, ask, button, rested, text, tool } from "../helpers/page.mjs";
import { FREE, mode, openAt, perform, rendered } from "../helpers/views.mjs";

const USER = '{"name":"Ada Lovelace","email":"ada@example.org","address":{"city":"Paris","zip":"75"},"tags":["math","poetry","code"]}';
const SCREENS = [{ width: 1366, height: 768 }, { width: 360, height: 740 }];
const commands = async (page) => (await text(page)).match(/(?<=^at \S+ ).*/gm) ?? [];
const value = (page) => page.locator("#put-value");

// Whether nothing covers or clips the top or the bottom of an element.
const isWhole = (control) => control.evaluate((element) => {
  const { x, width, top, bottom } = element.getBoundingClientRect();
  return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(x + width / 2, y)));
});
const assertWhole = (controls) => eventually(async () => {
  assert.ok(await controls.count() > 0);
  for (const control of await controls.all()) assert.ok(await isWhole(control), await control.textContent());
});

journey("arrow keys in the list of weights make one change, and the list stays with its node", FREE, async ({ page }) => {
  await mode(page, "All keys");
  const weight = page.getByRole("combobox", { name: /^Weight of/ });
  await weight.focus();
  await weight.evaluate((list) => {
    globalThis.names = new Set();
    new MutationObserver(() => globalThis.names.add(list.ariaLabel)).observe(list, { attributes: true });
  });
  for (const key of ["ArrowDown", "Escape", "ArrowDown", "ArrowDown", "ArrowDown"]) await page.keyboard.press(key);
  await page.getByText("Press Enter to apply").waitFor();
  assert.deepEqual(await commands(page), []);
  await page.keyboard.press("Enter");
  await eventually(async () => assert.deepEqual(await commands(page), ["leave n5", "join n5 weight=4"]));
  await rested(page);
  await expect(weight).toHaveValue("4");
  assert.deepEqual(await page.evaluate(() => [...globalThis.names].filter((name) => name !== "Weight of n5")), []);
});

journey("a node that is down can be removed when a change waits for it, and is offered nothing that needs a process", FREE, async ({ page }) => {
  await mode(page, "All keys");
  await perform(page, "Crash a replica");
  await button(page, "Remove n5").click();
  await rested(page);
  await page.locator(".status-toggle").click();
  await button(page, "Remove n3").waitFor();
  await tool(page, "Faults and partitions");
  await expect(button(page, "Heal all")).toHaveCount(0);
  await nodeMenu(page, "n3");
  await button(page, "Wipe the disk: n3").waitFor();
  await expect(page.getByRole("button", { name: /^(Pause the process: n3|Leave the ring: n3)$/ })).toHaveCount(0);
});

journey("the Value field follows a merge, of a JSON value with proposed edits", FREE, async ({ page }) => {
  await ask(page, "Put", { value: '{"name":"Ada","visits":1}' });
  await rested(page);
  await button(page, "Create a conflict").click();
  await perform(page, "Put both");
  await button(page, "Merge siblings").click();
  for (const name of [/edit 1/, /\b3\b/]) await page.locator(".merge").getByRole("radio", { name }).first().check();
  await perform(page, "Put merged value");
  await expect(value(page)).toHaveValue('{"name":"Ada (edit 1)","visits":3}');
});

journey("a put whose response was lost can be retried with the same value", FREE, async ({ page }) => {
  await openAt(page, "setup nodes=5\nat 0s cut n1 to c1\nat 0s c1 put basket milk via n1", 1e6);
  await answer(page).locator(".is-unknown").waitFor();
  await expect(value(page)).toHaveValue("milk");
});

for (const viewport of SCREENS) {
  journey(`long values, three crashes and an oversized key leave results and buttons in view, at ${viewport.width} px`, { ...FREE, viewport }, async ({ page }) => {
    await ask(page, "Put", { value: USER });
    await rested(page);
    await button(page, "Create a conflict").click();
    await perform(page, "Put both");
    await assertWhole(answer(page).locator(".version"));
    await expect(answer(page).locator(".version")).toHaveCount(2);
    await assertWhole(page.getByRole("button", { name: /^(Merge siblings|Put)$/ }));

    await ask(page, "Put", { key: "k".repeat(4096), value: "milk" });
    await assertWhole(page.getByRole("alert").or(button(page, "Put")));

    await page.getByLabel("Key", { exact: true }).fill("basket");
    await openAt(page, "setup nodes=5\nat 0s c1 put basket milk\nat 1s crash n1\nat 1s crash n2\nat 1s crash n3", 2e6);
    if (viewport === SCREENS[0]) await assertWhole(page.locator(".cluster button"));
  });
}

journey("a replica is slowed, and the run is replayed with last write wins, from the main controls", FREE, async ({ page }) => {
  await button(page, "Create a conflict").click();
  await perform(page, "Put both");
  await perform(page, "Slow a replica");
  await perform(page, "Speed up n3");
  const before = await commands(page);
  assert.deepEqual(before.slice(-2), ["slow n3 10", "slow n3 1"]);

  await page.getByRole("switch", { name: "Last write wins" }).click();
  await expect(page.locator(".replay-name")).toContainText(["Your run", "Replay: last write wins"]);
  assert.doesNotMatch(await page.evaluate(() => dynamo.text()), /lww/);
  await button(page, "Continue from the replay").click();
  await expect(button(page, "Create a conflict")).toBeEnabled();
  await perform(page, "Get");
  await expect(answer(page).locator(".version")).toHaveCount(1);
  assert.deepEqual([(await commands(page)).slice(0, -1), await page.evaluate(() => dynamo.branches())], [before, []]);
});

journey("Settings warns when zones are too far apart for the timeouts, and raises them", FREE, async ({ page }) => {
  await tool(page, "Settings");
  await page.locator(".settings-group").evaluateAll((all) => all.forEach((group) => { group.open = true; }));
  await page.locator("#set-zones").fill("east: n1-n3, west: n4 n5");
  await page.locator("#set-zone-latency").fill("lognormal-40ms-60ms");
  await button(page, "Raise timeouts").click();
  await expect(button(page, "Raise timeouts")).toHaveCount(0);
  await page.locator(".settings-panel .is-main").click();
  await rendered(page);
  for (const verb of ["Put", "Put", "Get"]) await perform(page, verb);
  await answer(page).getByText(/^Get succeeded/).waitFor();
  assert.doesNotMatch(await page.evaluate(() => dynamo.transcript()), /hint/);
});

journey("no control moves when a long value loses the focus", { ...FREE, hasTouch: true }, async ({ page }) => {
  const places = () => page.locator(".write button:visible").evaluateAll((all) => all.map((it) => it.getBoundingClientRect().top));
  for (const [index, [width, height]] of [[750, 342], [393, 659]].entries()) {
    await page.setViewportSize({ width, height });
    await value(page).tap();
    await value(page).fill(USER);
    await rendered(page);
    const before = await places();
    await value(page).blur();
    await rendered(page);
    assert.deepEqual(await places(), before);
    await value(page).focus();
    await button(page, "Put").tap();
    await rested(page);
    assert.equal((await commands(page)).length, index + 1);
  }
});

journey("in a short laptop window Restart is in view, also below a long value", FREE, async ({ page }) => {
  await ask(page, "Put", { value: USER });
  await rested(page);
  await perform(page, "Crash a replica");
  for (const [width, height] of [[1280, 550], [1280, 585], [1093, 560], [1366, 641], [1440, 660]]) {
    await page.setViewportSize({ width, height });
    await expect(button(page, "Restart n3")).toBeInViewport({ ratio: 1 });
  }
});

journey("Settings warns of a change that another setting leaves without effect", FREE, async ({ page }) => {
  await tool(page, "Settings");
  await page.getByRole("searchbox").fill("truncation");
  await page.locator("#set-clock-pairs").fill("1");
  await expect(page.locator(".settings-warning")).toContainText("no effect without versions=clocks");
  await page.getByRole("searchbox").fill("versions");
  await page.locator("#set-versions").selectOption({ label: "Plain vector clocks" });
  await expect(page.locator(".settings-warning")).toHaveCount(0);
});

journey("More options is marked while one of them applies", FREE, async ({ page }) => {
  const [options, mark] = [page.locator(".more > summary"), page.locator(".more.is-set")];
  await options.click();
  await expect(mark).toHaveCount(0);
  await page.locator("#put-via").selectOption("n2");
  await options.click();
  await expect(mark).toHaveCount(1);
});
