// A long action shows its progress while it waits, and can be stopped.
import assert from "node:assert/strict";
import { journey } from "../helpers/journey.mjs";
import { answer, button, card, go, moment, notice, seek, text, tool } from "../helpers/page.mjs";
import { holdSlices, releaseSlices } from "../helpers/waiting.mjs";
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

journey("Stop drops a waiting action and those behind it, and the action can be given again", async ({ page }) => {
  await openStaleReads(page);
  const before = await text(page);
  const why = answer(page).getByRole("button", { name: /^Why\?/ });
  await holdSlices(page);
  await why.click();
  await notice(page).getByRole("progressbar").waitFor();
  await button(page, "Put").click();
  await notice(page).getByRole("button", { name: "Stop" }).press("Enter");
  await notice(page).waitFor({ state: "detached" });
  await releaseSlices(page);
  assert.equal(await text(page), before);
  assert.equal(await card(page).count(), 0);

  await why.click();
  await card(page).getByText(/^The network was partitioned\./).waitFor();
  await notice(page).waitFor({ state: "detached" });
});

journey("a reload keeps a command that still waits", async ({ page }) => {
  await openStaleReads(page);
  await holdSlices(page);
  await answer(page).getByRole("button", { name: /^Why\?/ }).click();
  await notice(page).getByRole("progressbar").waitFor();
  await button(page, "Crash a replica").click();
  await page.reload();
  await page.waitForFunction(() => globalThis.dynamo?.text);
  assert.match(await text(page), /crash n\d/);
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
