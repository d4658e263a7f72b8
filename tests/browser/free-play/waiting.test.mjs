// A long action shows its progress while it waits, refuses other commands, and can be stopped.
import assert from "node:assert/strict";
import { eventually, expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { answer, button, card, go, moment, notice, seek, settled, text, tool } from "../helpers/page.mjs";
import { holdSlices, openLargeRun, releaseSlices } from "../helpers/waiting.mjs";
import { openLatest } from "../helpers/work.mjs";

// Each get asks a replica that no put reaches.
const pairs = Array.from({ length: 400 }, (_, index) => [
  `at ${index * 100 + 10}ms c1 put basket v${index} via n2`,
  `at ${index * 100 + 60}ms c2 get basket via n1`,
]);
const STALE_READS = ["setup textbook r=1 w=1", "at 0s partition n1 from n2 n3 n4 n5", ...pairs.flat()].join("\n");

async function openStaleReads(page) {
  await page.evaluate((script) => dynamo.open(script), STALE_READS);
  await seek(page, 40_100_000);
}

const FREE = { hash: "#free" };
const progress = (page) => notice(page).getByRole("progressbar");
const count = (script, pattern) => script.match(new RegExp(pattern, "g"))?.length ?? 0;

/** Opens a large run, and holds the slices of the next command. */
async function holdLargeRun(page) {
  await openLargeRun(page);
  await settled(page);
  await holdSlices(page);
}

/** Clicks on a control that is disabled, as an impatient user does. */
const clickAnyway = (control) => control.click({ force: true });

journey("Stop ends the replays of Why?, which disable no control, and Why? can be asked again", async ({ page }) => {
  await openStaleReads(page);
  const why = answer(page).getByRole("button", { name: /^Why\?/ });
  await holdSlices(page);
  await why.click();
  await progress(page).waitFor();
  await expect(button(page, "Play")).toBeEnabled();
  await notice(page).getByRole("button", { name: "Stop" }).press("Enter");
  await notice(page).waitFor({ state: "detached" });
  await releaseSlices(page);
  assert.equal(await card(page).count(), 0);

  await why.click();
  await card(page).getByText(/^The network was partitioned\./).waitFor();
  await notice(page).waitFor({ state: "detached" });
});

journey("while a command waits, its control is marked and keeps the focus, and the others do nothing", FREE, async ({ page }) => {
  await holdLargeRun(page);
  const partition = button(page, "Partition");
  await partition.press("Enter");
  await expect(notice(page)).toContainText("Others are disabled");
  await expect(partition).toHaveAttribute("aria-busy", "true");
  await expect(partition).toBeFocused();
  await page.locator("#put-value").fill("jam");
  for (const name of ["Partition", "Put", "Get", "Crash a replica", "Undo"]) {
    await expect(button(page, name)).toBeDisabled();
    await clickAnyway(button(page, name));
  }
  await releaseSlices(page);
  await expect(button(page, "Heal")).toBeEnabled();
  await expect(page.locator("#put-value")).toHaveValue("jam");
  const script = await text(page);
  assert.deepEqual([count(script, " cut "), count(script, "crash|jam")], [1, 0], script);
});

journey("a list and a switch show the choice that waits, and Stop takes it back", FREE, async ({ page }) => {
  await holdLargeRun(page);
  const before = await text(page);
  const stop = () => notice(page).getByRole("button", { name: "Stop" }).click();
  const w = page.getByRole("combobox", { name: /^W\b/ });
  await w.selectOption("3");
  await expect(w).toBeDisabled();
  await expect(w).toHaveValue("3");
  await stop();
  await expect(w).toHaveValue("2");

  const sloppy = page.getByRole("switch", { name: "Sloppy quorum" });
  await sloppy.click();
  await expect(sloppy).toBeDisabled();
  await clickAnyway(sloppy);
  await expect(sloppy).not.toBeChecked();
  await stop();
  await expect(sloppy).toBeChecked();
  assert.equal(await text(page), before);
});

journey("a Crash that waits hits a replica of the key that was on screen", FREE, async ({ page }) => {
  const crashed = async (keyMeanwhile) => {
    await page.locator("#put-key").fill("basket");
    await holdSlices(page);
    await button(page, "Crash a replica").click();
    await progress(page).waitFor();
    await page.locator("#put-key").fill(keyMeanwhile);
    const [line] = (await text(page)).match(/crash n\d/);
    await expect(page.locator("#put-key")).toHaveValue(keyMeanwhile);
    await releaseSlices(page);
    await button(page, "Undo").click();
    assert.doesNotMatch(await text(page), /crash/);
    return line;
  };
  await openLargeRun(page);
  assert.equal(await crashed("zebra"), await crashed("basket"));
});

for (const [way, leave] of Object.entries({
  "a reload": (page) => page.reload(),
  "another address": async (page) => {
    await page.evaluate(() => { location.hash = "open=figure-2"; });
    await notice(page).waitFor({ state: "detached" });
    await page.goBack();
  },
})) {
  journey(`${way} keeps a command that still waits`, FREE, async ({ page }) => {
    await holdLargeRun(page);
    await button(page, "Crash a replica").click();
    await progress(page).waitFor();
    await leave(page);
    await page.waitForFunction(() => /workload[^]*crash n\d/.test(globalThis.dynamo?.text?.()));
  });
}

journey("long work goes on where timers do not fire, as in a background tab", FREE, async ({ page }) => {
  await openLargeRun(page);
  await settled(page);
  await releaseSlices(page);
  await page.evaluate(() => {
    globalThis.setInterval = globalThis.setTimeout = () => 0;
    document.querySelector("[aria-label='Crash a replica']").click();
  });
  await eventually(async () => assert.match(await page.evaluate(() => Object.values(localStorage).join()), /crash n\d/));
});

journey("Back and Your work return to a long run in slices, and at its moment", { hash: "#free" }, async ({ page }) => {
  await page.evaluate(() => {
    dynamo.act("workload clients=4 rate=100 length=40s");
    dynamo.seek(30_000_000);
    dynamo.act("crash n2");
  });
  const { micros } = await moment(page);
  const returnInSlices = async (back) => {
    await holdSlices(page);
    await back();
    await notice(page).getByRole("progressbar").waitFor();
    await releaseSlices(page);
    await notice(page).getByRole("progressbar").waitFor({ state: "detached" });
    assert.equal((await moment(page)).micros, micros);
    assert.match(await text(page), /crash n2/);
  };
  const leave = async () => {
    await go(page, "open=figure-2");
    await page.reload();
    await page.waitForFunction(() => globalThis.dynamo?.text);
  };
  await leave();
  await returnInSlices(() => openLatest(page));
  await leave();
  await returnInSlices(() => page.goBack());
});

journey("what is typed while a step is being moved stays with that step", async ({ page }) => {
  await openStaleReads(page);
  await button(page, "Share").click();
  await button(page.getByRole("dialog"), "Edit steps").click();
  await seek(page, 0);
  await page.locator(".step-row").nth(1).click();
  await holdSlices(page);
  await button(page, "Move down").click();
  await notice(page).getByRole("progressbar").waitFor();
  await page.getByRole("textbox", { name: "Caption" }).click();
  await page.keyboard.type("Moved on");
  await releaseSlices(page);
  assert.match(await text(page), /c2\S* get basket via n1\n#[^\n]*Moved on\n[^\n]*put basket "?v0/);
});

journey("Checks names the cause of a stale read in a long run", async ({ page }) => {
  await openStaleReads(page);
  await tool(page, "Checks");
  await page.locator(".findings").getByText(/^The network was partitioned\./).first().waitFor();
});
