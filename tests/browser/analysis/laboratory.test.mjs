// The laboratory: a question, a curve that grows, and the run behind a point.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { hostJourney, journey } from "../helpers/journey.mjs";
import { answer, ask, button, card, clean, fits, seek, text, tool, trace, trafficMode } from "../helpers/page.mjs";
import { begun, DIST, opened, openTab, serveText } from "../helpers/support.mjs";

// What the same runs show natively.
const NATIVE = readFileSync(join(import.meta.dirname, "../../../crates/dynamo-lab/tests/read-latency.txt"), "utf8").trimEnd().split("\n");

// Hundreds of runs on a machine that other tests are using.
const SLOW = { timeout: 300_000 };

const room = (page) => page.getByRole("region", { name: "Laboratory" });
const question = (page) => room(page).getByRole("combobox", { name: "Question" });
const said = (page) => room(page).getByRole("status");
const points = (page) => room(page).getByRole("group", { name: /^Chart/ }).getByRole("button");

const press = (page, name) => room(page).getByRole("button", { name, exact: true }).click();

journey("a built-in question can use the current cluster", SLOW, async ({ page }) => {
  await page.evaluate(() => dynamo.open("dynamo 1\nsetup nodes=2 n=2 latency=constant-5ms\n"));
  await tool(page, "Laboratory");
  await question(page).selectOption({ label: "How long does a read take?" });
  await room(page).getByRole("switch", { name: "Use the current cluster" }).click();
  await said(page).getByText("Based on 200 runs.").waitFor(SLOW);
  // Two hops for the client, two for the other replica, and a disk.
  await room(page).getByRole("button", { name: /^Median, R = 2: 20 ms/ }).waitFor();
});

journey("a question grows a curve, and a point opens the run that shows it", SLOW, async ({ page }) => {
  const before = await text(page);
  await tool(page, "Laboratory");
  await question(page).selectOption({ label: "How long does a read take?" });
  await said(page).getByText(/^Based on 300 runs\.$/).waitFor(SLOW);
  const labels = await points(page).evaluateAll((points) => points.map((point) => point.getAttribute("aria-label")));
  assert.deepEqual(labels, NATIVE, "the numbers that a native test finds");
  await clean(page, "the laboratory");
  await fits(page, "the laboratory");

  // The chart is one stop of the keyboard.
  await points(page).first().focus();
  await page.keyboard.press("End");
  const name = await page.evaluate(() => document.activeElement.getAttribute("aria-label"));
  const [, millis] = /^99\.9th percentile, R = 3: (\d+) ms \(\d+ ms to \d+ ms\)$/.exec(name) ?? assert.fail(name);
  await page.keyboard.press("Enter");
  await card(page).getByRole("heading", { name: "Why?" }).waitFor();
  assert.match(await text(page), /^# How long does a read take\?: a sample run$/m);

  // The moment is behind a read that took as long as the point says.
  const records = await trace(page);
  const { request } = records.at(-1).event.OperationEnded;
  const began = records.find(({ event }) => event.OperationStarted?.request.client === request.client
    && event.OperationStarted.request.operation === request.operation);
  const took = (records.at(-1).moment.time - began.moment.time) / 1_000;
  assert.ok(Math.abs(took - Number(millis)) <= 0.02 * took, `${took} ms is not ${name}`);
  await page.getByRole("button", { name: "Undo" }).click();
  assert.equal(await text(page), before);
});

// Counts the batches that workers return, and their errors.
function watchWorkers() {
  globalThis.batches = globalThis.failures = 0;
  globalThis.Worker = class extends Worker {
    constructor(...args) {
      super(...args);
      this.addEventListener("message", () => (globalThis.batches += 1));
      this.addEventListener("error", () => (globalThis.failures += 1));
    }
  };
}

// Checks a question against the native results. Returns how many batches came from workers.
async function batchesForNativeResults(page) {
  await page.evaluate(watchWorkers);
  await tool(page, "Laboratory");
  await question(page).selectOption({ label: "How long does a read take?" });
  await page.evaluate(() => (globalThis.batches = globalThis.failures = 0));
  await said(page).getByText(/^Based on 300 runs\.$/).waitFor(SLOW);
  assert.deepEqual(await points(page).evaluateAll((all) => all.map((it) => it.getAttribute("aria-label"))), NATIVE);
  return page.evaluate(() => globalThis.batches);
}

async function download(page, name) {
  const event = page.waitForEvent("download");
  await room(page).getByRole("button", { name }).click();
  const file = await event;
  return { name: file.suggestedFilename(), text: readFileSync(await file.path(), "utf8") };
}

journey("workers and time slices give identical results, also if a worker fails midway", async ({ page, context, url }) => {
  const requests = [];
  context.on("request", (request) => requests.push(request.url()));
  assert.ok(await batchesForNativeResults(page) > 4);
  assert.deepEqual(requests.filter((it) => it.includes(".wasm")), [], "workers share the page's module");
  const fromWorkers = await download(page, "Data (CSV)");
  await Promise.all(page.workers().map((worker) => worker.waitForEvent("close")));

  const second = await context.newPage();
  await second.addInitScript(() => {
    const post = Worker.prototype.postMessage;
    // The worker throws at its third batch.
    Worker.prototype.postMessage = function (message) {
      this.sent = (this.sent ?? 0) + 1;
      post.call(this, this.sent === 4 ? null : message);
    };
  });
  await opened(second, url);
  assert.ok(await batchesForNativeResults(second) > 0);
  assert.ok(await second.evaluate(() => globalThis.failures) > 0);
  assert.deepEqual(await download(second, "Data (CSV)"), fromWorkers);
});

hostJourney("a sandboxed iframe and the single file use time slices", async ({ browser, origin, url }) => {
  const host = await serveText(`<!doctype html><link rel="icon" href="data:,"><iframe src="${url}#open=the-write-that-survives" sandbox="allow-scripts" width="1400" height="860"></iframe>`);
  const { context, page, problems } = await openTab(browser, [origin, host.origin, "null", "file://"]);
  try {
    await page.goto(host.origin);
    await begun(page.frames()[1]);
    assert.equal(await batchesForNativeResults(page.frames()[1]), 0);
    await opened(page, `${pathToFileURL(join(DIST, "playground.html"))}#free`);
    assert.equal(await batchesForNativeResults(page), 0);
    assert.deepEqual(problems, []);
  } finally {
    await context.close();
    host.stop();
  }
});

journey("a host whose policy forbids workers gets time slices", { blank: true }, async ({ context, url }) => {
  const page = await context.newPage();
  await page.route(url.split("#")[0], async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), "content-security-policy": "worker-src 'none'" } });
  });
  await opened(page, url);
  assert.equal(await batchesForNativeResults(page), 0);
});

const DELETES = `dynamo 1
# =1+1 <script>alert(1)</script>
setup nodes=4
at 0s workload reads=0.5 deletes=0.2 length=500ms
until 1s
`;

// The lowest contrast of a series' marker against the background, and the number of colours.
function seriesColours(svg, background) {
  const luminance = (colour) => colour.match(/\d+/g).slice(0, 3).map((it) => it / 255)
    .map((it) => (it <= 0.04045 ? it / 12.92 : ((it + 0.055) / 1.055) ** 2.4))
    .reduce((sum, it, index) => sum + it * [0.2126, 0.7152, 0.0722][index], 0.05);
  const fills = new Set([...svg.querySelectorAll(".chart-point")].map((it) => getComputedStyle(it).fill));
  let behind = svg;
  while (getComputedStyle(behind).backgroundColor === "rgba(0, 0, 0, 0)" && behind.parentElement) behind = behind.parentElement;
  const paper = luminance(background ? getComputedStyle(svg.querySelector(background)).fill : getComputedStyle(behind).backgroundColor);
  const ratios = [...fills].map(luminance).map((it) => Math.max(it / paper, paper / it));
  return { count: fills.size, contrast: Math.min(...ratios) };
}

journey("a chart has legible colours and is exported with its data, in both themes", async ({ page, context }) => {
  await page.evaluate((run) => dynamo.open(run), DELETES);
  await tool(page, "Laboratory");
  await question(page).selectOption({ label: "Experiment on the current run" });
  await page.getByLabel("Parameters to vary").fill("w=2 clients=1..7");
  await page.getByLabel("Metric").selectOption({ label: "Siblings per read" });
  await room(page).getByRole("button", { name: "Run experiment" }).click();
  await said(page).getByText(/^Based on 1\D?400 runs\.$/).waitFor(SLOW);

  const csv = await download(page, "Data (CSV)");
  const [header, ...rows] = csv.text.trimEnd().split("\n").map((line) => line.split(","));
  assert.deepEqual(header, ["w", "clients", "runs", "metric", "value", "ci_low", "ci_high", "unit", "example_seed"]);
  assert.deepEqual(rows[6].slice(0, 4), ["2", "7", "200", "Siblings per read"]);
  const shown = (await points(page).last().getAttribute("aria-label")).match(/: ([\d.]+) /)[1];
  assert.ok(rows[6][4] > 1 && Math.abs(rows[6][4] - shown) <= 0.005, `${rows[6]} is not ${shown}`);

  for (const colorScheme of ["light", "dark"]) {
    await page.emulateMedia({ colorScheme });
    const onPage = await room(page).getByRole("group", { name: /^Chart/ }).evaluate(seriesColours);
    assert.ok(onPage.count === 7 && onPage.contrast >= 3, JSON.stringify({ colorScheme, onPage }));

    const svg = await download(page, "Chart (SVG)");
    assert.equal(svg.name, csv.name.replace(/csv$/, "svg"));
    const viewer = await context.newPage();
    await viewer.emulateMedia({ colorScheme });
    await viewer.goto(`data:image/svg+xml,${encodeURIComponent(svg.text)}`);
    assert.equal(await viewer.locator("script, style, parsererror").count(), 0);
    const texts = await viewer.locator("text").allTextContents();
    for (const it of ["=1+1 <script>alert(1)</script>", "Clients = 7", "Siblings per read"]) assert.ok(texts.includes(it), it);
    const inFile = await viewer.locator("svg").evaluate(seriesColours, "rect");
    assert.ok(inFile.count === 7 && inFile.contrast >= 3, JSON.stringify({ colorScheme, inFile }));
    await viewer.close();
  }

  await page.getByLabel("Metric").selectOption({ label: "Keys moved per run" });
  await room(page).getByText(/^The membership did not change\./).waitFor();
});

journey("the run on the stage is a question, too, and wrong input is answered", async ({ page }) => {
  await page.evaluate(() => dynamo.open("dynamo 1\nsetup nodes=5\nat 0s c1 put cart milk\nat 1s c2 get cart\nuntil 2s\n"));
  await tool(page, "Laboratory");
  await question(page).selectOption({ label: "Experiment on the current run" });
  const vary = page.getByLabel("Parameters to vary");
  await vary.fill("latancy=1ms");
  await vary.press("Enter");
  await page.getByRole("alert").getByText("did you mean `latency`?").waitFor();
  await vary.fill("latency=constant-1ms,constant-5ms r=1..2");
  await vary.press("Enter");
  await said(page).getByText(/^Based on 800 runs\.$/).waitFor();
  await room(page).locator("summary").click();
  // A constant latency leaves no doubt: four hops, and a disk.
  await room(page).getByRole("row", { name: /^Median Latency = constant-1ms, R = 2: 4\.3 ms \(4\.3 ms to 4\.3 ms\)$/ }).waitFor();
});

journey("a run without a get is asked about its writes, or told what it lacks", { hash: "#free" }, async ({ page }) => {
  await ask(page, "Put");
  await tool(page, "Laboratory");
  await question(page).selectOption({ label: "Experiment on the current run" });
  await page.getByLabel("Metric").selectOption({ label: "Stale reads" });
  await page.getByRole("alert").getByText("This run has no get.").waitFor();
  assert.equal(await button(page, "Run experiment").count(), 0);
  await question(page).selectOption({ label: "How long does a read take?" });
  await question(page).selectOption({ label: "Experiment on the current run" });
  await press(page, "Run experiment");
  await room(page).getByRole("button", { name: /^Median, W = 3: \d+ ms/ }).waitFor();
  await page.getByLabel("Metric").selectOption({ label: "Hint delivery time" });
  await room(page).getByText("These runs have no data for this metric.").waitFor();
});

const OWN = `dynamo 1
setup nodes=5 n=3 r=2 w=2
at 0s set w=1
at 0s set mode=strict
at 0s crash n3
at 0s workload rate=50 length=1s
until 1s
`;

journey("an engineer chooses W for the run on the stage", async ({ page }) => {
  await page.evaluate((run) => dynamo.open(run), OWN);
  await tool(page, "Laboratory");
  await question(page).selectOption({ label: "Experiment on the current run" });
  await page.getByLabel("Parameters to vary").fill("w=1..3");
  await room(page).getByText("5 nodes, N = 3, R = 2, strict quorum, latency 4 ms (p99 15 ms), crash n3").waitFor();
  await page.getByLabel("Metric").selectOption({ label: "Write latency" });
  await room(page).getByRole("button", { name: "Run experiment" }).click();
  await said(page).getByText(/^Based on 600 runs\.$/).waitFor();
  await room(page).getByText(/^Failed or timed-out writes: .*\d\d% with W = 3\./).waitFor();
  await room(page).getByRole("button", { name: /^99th percentile, W = 1: [\d.]+ ms \([\d.]+ ms to [\d.]+ ms\)/ }).waitFor();

  // The same runs show something else at once; other values need other runs.
  await page.getByLabel("Metric").selectOption({ label: "Failed or timed-out writes" });
  await room(page).getByRole("button", { name: /^W = 3: \d\d% / }).waitFor();
  await page.getByLabel("Parameters to vary").fill("w=2..3");
  await room(page).getByRole("button", { name: "Run experiment" }).waitFor();
});

journey("a load shows how long its requests take", { hash: "#free", frame: 0 }, async ({ page }) => {
  await trafficMode(page);
  await page.getByLabel("Delete fraction").fill("0.5");
  await button(page, "Apply").click();
  await page.locator("#load-reads").fill("50");
  await page.locator("#load-reads").press("Enter");
  await seek(page, 5_000_000);
  await page.getByRole("radio", { name: "All keys" }).check();
  await page.getByRole("img", { name: /^Histogram of the latency. median/ }).waitFor();
  assert.match(await text(page), /workload .* deletes=0\.5$/m);
  const puts = (await trace(page)).flatMap(({ event }) => event.OperationStarted?.access.Put ?? []);
  assert.ok(puts.some(({ value }) => !value) && puts.some(({ value }) => value));
});

journey("runs stop, go on, and leave the page usable", async ({ page }) => {
  const bar = page.getByRole("progressbar", { name: "Runs completed" });
  await tool(page, "Laboratory");
  await question(page).selectOption({ label: "LinkedIn, spinning disks (LNKD-DISK)" });
  // All its runs are played within seconds, so what needs them to go on comes at once.
  await bar.waitFor();
  const compared = room(page).getByRole("table", { name: "Comparison with published results" }).getByText(/ \/ 0\.66 ms$/).first();
  await compared.waitFor();
  await room(page).getByRole("button", { name: "Stop" }).click();
  await said(page).getByText(/^Stopped\./).waitFor();
  await compared.waitFor();
  await room(page).getByRole("button", { name: "Resume" }).click();
  await bar.waitFor();
  await seek(page, 2_000_000);
  await button(page, "Free play").click();
  await ask(page, "Put", { key: "basket", value: "tea" });
  await answer(page).getByText(/^Put succeeded in/).waitFor();
});
