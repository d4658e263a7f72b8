// "Choose N, R and W": its inputs, its table, and the ways to a run and to a document.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, clean, fits, notice, text, tool } from "../helpers/page.mjs";
import { opened } from "../helpers/support.mjs";

// Dozens of runs on a machine that other tests are using.
const SLOW = { timeout: 300_000 };
const SMALL = "#tune&nodes=3&percentile=95&runs=1";

const room = (page) => page.getByRole("region", { name: "Choose N, R and W" });
const press = (page, name) => button(room(page), name).click();
const verdict = (page) => room(page).locator(".advice-reason");
const picks = (page) => room(page).getByRole("article");
const row = (page, name) => room(page).locator(".advice-grid").getByRole("row", { name });
const finished = (page) => room(page).getByRole("status").getByText(/^Based on [\d,]+ runs\.$/).waitFor(SLOW);
const hash = (page) => page.evaluate(() => location.hash);

journey("Tools opens the advice for the current cluster, and its address holds that", SLOW, async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.evaluate(() => dynamo.open("dynamo 1\nsetup nodes=3 latency=lognormal-20ms-80ms\nat 0s partition n1 from n2 n3\n"));
  await tool(page, "Choose N, R and W");
  await finished(page);
  assert.match(await hash(page), /^#tune&nodes=3&.*&p50=20&p99=80&/);
  const advice = await room(page).locator(".advice").innerText();
  assert.match(advice, /^Choose N=3 R=2 W=2 strict/, "a fault in the run is no requirement");
  assert.match(advice, /3 nodes\. 200 requests per second on 100 keys, 50% reads\. Timeout 60\ss\./);
  assert.doesNotMatch(advice, /allow_mult/);
  const last = await row(page, /^The network is split/).boundingBox();
  assert.ok(last.y + last.height <= 768, "the table fits one screen");
  await clean(page, "the advice", { part: ".tool" });
  await fits(page, "the advice");

  await room(page).getByText("Conditions and method").click();
  assert.match(await room(page).locator(".advice").innerText(), /Conditions\. .*allow_mult.*Where the model differs\. .*3 nodes, one-way/s);
  await page.setViewportSize({ width: 390, height: 664 });
  await button(page, "Share").waitFor();
  const [answer, form] = await Promise.all([".advice-reason", ".tune"].map((it) => room(page).locator(it).boundingBox()));
  assert.ok(answer.y + answer.height <= form.y, "on a phone the answer comes before the form");
});

journey("a cell shows its counts, and Traffic shows the same for its run", { hash: SMALL, ...SLOW }, async ({ page }) => {
  await finished(page);
  const cell = row(page, /^The network is split/).getByRole("button", { name: "All requests fail on the cut-off side" }).first();
  await cell.click();
  const counts = room(page).getByRole("region", { name: "Counts of the selected cell" });
  const shares = await counts.getByRole("row", { name: /^all clients/ }).getByRole("cell").allInnerTexts();
  const [reads, writes] = shares.map((it) => /^(\d+) of (\d+): \d+% \(\d+% to \d+%\)$/.exec(it).slice(1).map(Number));
  await clean(page, "the counts", { part: ".tool" });

  await press(page, "Watch a run");
  await expect(page.getByRole("radio", { name: "Traffic" })).toBeChecked();
  await page.getByText(`${reads[0] + writes[0]} of ${reads[1] + writes[1]}`).first().waitFor();
  await expect(page.getByRole("textbox", { name: "Requests per second" })).toHaveValue("200");
  assert.match(await text(page), /^setup nodes=3 n=3 r=2 w=2 mode=strict /m);
  await page.goBack();
  await expect(cell).toHaveAttribute("aria-expanded", "true");
  assert.equal(await hash(page), SMALL);
});

journey("the tables are copied as Markdown, and the shown one as an image", { hash: SMALL, permissions: ["clipboard-read", "clipboard-write"], ...SLOW }, async ({ page }) => {
  await finished(page);
  await room(page).getByRole("tab", { name: "Latency" }).click();
  await room(page).getByRole("table", { name: "Latency at p95" }).waitFor();
  const latency = await row(page, /^Healthy/).getByRole("button").first().innerText();
  await press(page, "Copy tables");
  await notice(page).getByText("Copied all three tables").waitFor();
  const markdown = await page.evaluate(() => navigator.clipboard.readText());
  assert.deepEqual(markdown.match(/^\| (What fails|Stale reads|Latency at p95) /gm).length, 3);
  assert.ok(markdown.includes(`| Healthy | ${latency.trim().replaceAll("\u00a0", " ")} |`), markdown);
  assert.equal(`${/<(\S+)>\n$/.exec(markdown)[1]}&table=latency`, page.url());

  await press(page, "Copy image");
  await notice(page).getByText("Copied this table as an image.").waitFor();
  const width = await page.evaluate(async () => (await createImageBitmap(await (await navigator.clipboard.read())[0].getType("image/png"))).width);
  assert.ok(width > 1400, `${width}`);
  await page.reload();
  await expect(room(page).getByRole("tab", { name: "Latency" })).toHaveAttribute("aria-selected", "true", SLOW);
});

journey("an earlier result stays in view until the new one replaces it", { hash: SMALL, ...SLOW }, async ({ page }) => {
  await finished(page);
  await page.evaluate(() => {
    window.cells = new Set();
    const count = () => window.cells.add(document.querySelectorAll(".advice-grid button").length > 0 && !document.querySelector(".advice-grid td.hint"));
    new MutationObserver(count).observe(document.body, { childList: true, subtree: true });
  });
  await page.getByLabel("Keys", { exact: true }).fill("1,000");
  await verdict(page).getByText("The inputs have changed.").waitFor();
  await page.getByLabel("System").selectOption("Cassandra or ScyllaDB");
  await verdict(page).getByText("Choose QUORUM for reads and writes").waitFor(SLOW);
  await room(page).getByText(/on 1,000 keys, 50% reads\. Timeout 2\ss\./).waitFor();
  assert.deepEqual(await page.evaluate(() => [...window.cells]), [true]);
  assert.match(await hash(page), /&keys=1000&.*&system=cassandra&.*&disk=1$/);
});

journey("all configurations can be sorted, and name the candidates", { hash: `${SMALL}&candidate=3/1/1`, ...SLOW }, async ({ page }) => {
  await finished(page);
  await press(page, "All configurations");
  const table = room(page).getByRole("table", { name: "Configurations" });
  await table.getByRole("button", { name: "N=3 R=3 W=3 strict" }).waitFor(SLOW);
  const rows = table.locator("tbody tr");
  assert.match(await rows.first().innerText(), /^N=3 R=2 W=2 strict\s+Recommended/);
  await table.getByText("Your candidate: can lose writes").waitFor();
  await clean(page, "the table", { part: ".tool" });
  for (const sign of [1, -1]) {
    await table.getByRole("button", { name: "Write p95" }).click();
    await table.locator(`[aria-sort=${sign > 0 ? "ascending" : "descending"}]`).getByText("Write").waitFor();
    const millis = (await rows.locator("td:nth-of-type(3)").allInnerTexts()).map(Number.parseFloat);
    assert.deepEqual(millis, millis.toSorted((a, b) => sign * (a - b)));
    assert.notEqual(millis[0], millis.at(-1));
  }
});

journey("the inputs of the advice are checked, and Share has their link", { hash: "#tune&nodes=2&percentile=95", ...SLOW }, async ({ page, context }) => {
  await page.setViewportSize({ width: 1280, height: 585 });
  await finished(page);
  await page.getByLabel("The latencies below are of").selectOption("Measured requests");
  await page.getByLabel("At N/R/W").fill("2/2/2");
  await page.getByLabel("Read p50").fill("20,5");
  await press(page, "Simulate the new inputs");
  await page.getByRole("alert").getByText(/^p99 \(ms\): .* cannot be below the median/).waitFor();
  const error = await page.getByRole("alert").boundingBox();
  assert.ok(error.y + error.height <= page.viewportSize().height, "the error is in view");
  await page.locator("#tune-p99:focus").fill("80000.00us");
  await page.getByLabel("Failure", { exact: true }).selectOption("Network partition");
  await button(page, "Share").click();
  const link = await page.getByLabel("Link to this advice").inputValue();
  assert.match(link, /&p50=20\.5&p99=80&.*&measured-at=2\/2\/2$/);
  await page.close();

  const other = await context.newPage();
  await opened(other, link);
  await finished(other);
  await room(other).getByText("Conditions and method").click();
  await room(other).getByText(/\. 2 nodes, .* as fitted to the measured requests/).waitFor();
  await room(other).getByText("Your requirements conflict.").waitFor();
  assert.deepEqual(await picks(other).locator("small").allInnerTexts(), ["Safety first", "Service first"]);
  await other.evaluate(() => (location.hash = "tune&nodes=1"));
  await room(other).getByText(/^1 node\. /).waitFor(SLOW);
  await other.evaluate(() => (location.hash = "tune&p99=1"));
  await notice(other).getByText("cannot be below the median").waitFor();
  await notice(other).getByRole("button").click();
  await press(other, "Use the current cluster");
  await expect(other.getByLabel("Nodes", { exact: true })).toHaveValue("5");
});

journey("a candidate and more runs survive a reload, and so does what was typed", { hash: "#tune&nodes=2&percentile=95&runs=1", ...SLOW }, async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 641 });
  await finished(page);
  const status = await room(page).getByRole("status").boundingBox();
  assert.ok(status.y + status.height < 320, "the progress is at the top of the form");
  const column = room(page).getByRole("columnheader", { name: /^N=1 R=1 W=1 sloppy Yours · 1\scopy$/ });
  await page.getByLabel("N of the candidate").selectOption("1");
  await page.getByLabel("Quorum of the candidate").selectOption("Sloppy");
  await press(page, "Add a candidate");
  await column.waitFor();
  await press(page, "Add more runs");
  await page.waitForURL(/&candidate=1\/1\/1\/sloppy&runs=2$/);
  await page.reload();
  await column.waitFor(SLOW);
  await room(page).getByText(/in 2 runs\.$/).waitFor();
  await press(page, "Remove 1/1/1/sloppy");
  await column.waitFor({ state: "detached" });

  await page.getByLabel("Target (ms)").fill("200");
  await page.reload();
  await page.waitForURL(/&target=200&/);
});
