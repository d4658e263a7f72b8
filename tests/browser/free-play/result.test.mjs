// The result says whether it was right, and "Why?" starts with the root cause.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { answer, card, chooseClient, clean, seek, settled } from "../helpers/page.mjs";

/**
 * Opens a script and goes to a time.
 * @param {import("playwright-core").Page} page
 * @param {string} script the setup and the commands, separated by semicolons
 * @param {number} seconds
 */
async function open(page, script, seconds) {
  await page.evaluate((text) => dynamo.open(text), `dynamo 1\nsetup ${script.replace(/;\s+/g, "\n")}\nuntil 30s\n`);
  await seek(page, seconds * 1_000_000);
}

/** @param {import("playwright-core").Page} page */
const said = async (page) => (await answer(page).innerText()).replace(/\s+/g, " ");

/**
 * @param {import("playwright-core").Page} page
 * @param {string} client
 */
async function select(page, client) {
  await chooseClient(page, client);
  await settled(page);
}

const PARTITIONED = `nodes=5 positions=even; at 0s c1 put basket milk; at 500ms cut n1 n2 n5 c1 from n3 n4 c2;
  at 1s c1 put basket jam via n1; at 2s c2 put basket tea via n3; at 3s c1 get basket via n1; at 4s heal`;

journey("a stale read names the write that it missed, and Why starts with the partition", async ({ page }) => {
  await open(page, PARTITIONED, 3.5);
  const stale = await said(page);
  assert.equal(stale, "Stale read c1 got B jam and missed C tea. Why? Copy to form");
  assert.equal(await answer(page).locator(".is-ok").count(), 0);
  await clean(page);
  await seek(page, 20_000_000);
  assert.equal(await said(page), stale, "repair does not change a past result");
  await page.getByText("Result of c1's request at 3 s").waitFor();

  await answer(page).getByRole("button", { name: "Why?" }).click();
  await card(page).getByText(/^The network was partitioned\. So c1’s get missed C: .* a fallback/).waitFor();
  const causes = await card(page).locator(".reason").allTextContents();
  assert.match(causes[0], /partition separates/);
  assert.match(causes[1], /c2 puts C C \[.*\] on n3 ✓ n4 for n1 ✓.*A fallback counts toward W = 2/);
  assert.match(causes[2], /get uses n1 and n\d B \[.*The quorums do not overlap, although R \+ W > N/);
  await clean(page);
});

journey("a concurrent put has one sentence on its conflict", async ({ page }) => {
  await open(page, PARTITIONED, 2.5);
  assert.match(await said(page), /Put .* C tea Concurrent with B: c2 had not read the write across the partition\. Why\?$/);
  // Selecting a client brings its own result back.
  for (const client of ["c2", "c1"]) await select(page, client);
  assert.match(await said(page), /^Put succeeded .* B jam /);
});

journey("on a phone, the sentences of a result have a space between them", { hash: "#free", viewport: { width: 390, height: 664 } }, async ({ page }) => {
  await open(page, "textbook w=3; at 0s slow n3 50; at 100ms c1 put basket milk via n1", 0.3);
  const second = answer(page).locator("p.stored-on");
  await expect(second).toHaveText(/^n3 was slow/);
  assert.equal(await second.evaluate((it) => getComputedStyle(it, "::before").content), '" "');
});

journey("after a node has left, a put is an earlier result that still names who acknowledged it", async ({ page }) => {
  await open(page, "nodes=5 positions=even; at 0s c1 put basket milk; at 1s leave n1", 0.5);
  const before = await said(page);
  assert.match(before, /Acknowledged by n1 and n2, later by n3\. Why\?$/);
  const mark = () => answer(page).locator(".ending").evaluate((it) => getComputedStyle(it, "::before").content);
  assert.doesNotMatch(await mark(), /Earlier/);
  for (const seconds of [2, 3, 4, 6, 10, 29]) {
    await seek(page, seconds * 1_000_000);
    assert.equal(await said(page), before, `at ${seconds} s`);
    assert.match(await mark(), /Earlier/);
  }
});

journey("in a low column each sibling has a line, which keeps the name of what differs", { hash: "#free", viewport: { width: 1366, height: 641 } }, async ({ page }) => {
  const put = (client) => `at ${client}s c${client} put app "replicas: ${client}\\nimage: web\\nport: 8080"`;
  await open(page, `nodes=3; ${put(1)}; ${put(2)}; at 3s c1 get app`, 3.1);
  const starts = answer(page).locator(".value-same");
  await expect(starts).toHaveText(["replicas:", "replicas:"]);
  for (const start of await starts.all()) {
    await expect(start).toBeInViewport({ ratio: 0.99 });
    assert.ok(await start.evaluate((it) => it.scrollWidth <= it.clientWidth));
  }
});

journey("a write is flagged from the time it is lost", async ({ page }) => {
  await open(page, "nodes=3; at 0s c1 put basket milk; at 1s wipe n1; at 2s wipe n2; at 3s wipe n3", 2.9);
  const before = await said(page);
  assert.doesNotMatch(before, /lost/);
  await seek(page, 3_100_000);
  assert.equal(await said(page), `Write lost A was acknowledged, but since 3 s no node has it. Why? ${before}`);
  await answer(page).getByRole("button", { name: "Why? loss of c1.1" }).click();
  await card(page).locator(".reasons").getByText("A disk fault destroyed the last copy").waitFor();
});

journey("with last write wins, a put that loses to a clock that is ahead says so", async ({ page }) => {
  await open(page, "nodes=3 versions=lww; at 0s clock n1 +10s; at 0s c1 put basket milk via n1; at 1s c2 put basket tea via n2", 2);
  await select(page, "c2");
  assert.match(await said(page), /^Write lost B was acknowledged, but replicas kept A,.* Concurrent with A: c2 had not read the key\./);
});

journey("a missed own write and a resurrected value are flagged", async ({ page }) => {
  await open(page, `nodes=5 positions=even; at 0s cut n1 n2 n5 from n3 n4; at 1s c1 put basket tea via n3;
    at 2s c1 get basket via n1`, 3);
  assert.match(await said(page), /^Read-your-writes violation c1 got nothing and missed its own A tea\./);
  await open(page, `nodes=3 gc-grace=1s; at 0s c1 put basket milk; at 1s crash n3; at 2s c1 delete basket;
    at 20s restart n3; at 25s c1 get basket r=3`, 26);
  assert.match(await said(page), /^Resurrected value c1 got A milk after the delete B /);
});

journey("the time bar shows the partition and the write that was missed", async ({ page }) => {
  await open(page, PARTITIONED, 5);
  const bar = page.getByRole("region", { name: "Time" });
  const band = bar.getByRole("img", { name: "partition from 500 ms to 4 s" });
  const around = await band.locator("rect").boundingBox();
  const isWithin = async (step) => {
    const { x, width } = await step.boundingBox();
    return around.x < x + width / 2 && x + width / 2 < around.x + around.width;
  };
  const steps = [...await bar.locator(".time-chip").all(), bar.getByText("⚠ stale get")];
  assert.deepEqual(await Promise.all(steps.map(isWithin)), [false, true, true, true]);
  assert.ok((await bar.boundingBox()).height <= 54);
});
