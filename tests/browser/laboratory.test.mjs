// The laboratory: a question, a curve that grows, and the run behind a point.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { journey } from "./journey.mjs";
import { answer, ask, card, clean, fits, seek, text, tool, trace } from "./page.mjs";

// What the same runs show natively.
const NATIVE = readFileSync(join(import.meta.dirname, "../../crates/dynamo-lab/tests/read-latency.txt"), "utf8").trimEnd().split("\n");

const room = (page) => page.getByRole("region", { name: "Laboratory" });
const question = (page) => room(page).getByRole("combobox", { name: "Question" });
const said = (page) => room(page).getByRole("status");
const points = (page) => room(page).getByRole("group", { name: /^Chart/ }).getByRole("button");

journey("a question grows a curve, and a point opens the run that shows it", async ({ page }) => {
  const before = await text(page);
  await tool(page, "Laboratory");
  // The first question needs no press.
  await points(page).first().waitFor();
  await question(page).selectOption({ label: "How long does a read take?" });
  await said(page).getByText(/^Based on 300 runs\.$/).waitFor();
  const labels = await points(page).evaluateAll((points) => points.map((point) => point.getAttribute("aria-label")));
  assert.deepEqual(labels, NATIVE, "the numbers that a native test finds");
  await clean(page, "the laboratory");
  await fits(page, "the laboratory");

  // The chart is one stop of the keyboard.
  await points(page).first().focus();
  await page.keyboard.press("End");
  const name = await page.evaluate(() => document.activeElement.getAttribute("aria-label"));
  const [, millis] = /^p99\.9, r=3: (\d+) ms \(\d+ ms to \d+ ms\)$/.exec(name) ?? assert.fail(name);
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
  await room(page).getByRole("row", { name: /^p50 latency=constant-1ms r=2: 4\.3 ms \(4\.3 ms to 4\.3 ms\)$/ }).waitFor();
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
  await room(page).getByText(/^Failed or timed-out writes: .*\d\d% with w=3\.$/).waitFor();
  await room(page).getByRole("button", { name: /^p99\.9, w=1: [\d.]+ ms \([\d.]+ ms to [\d.]+ ms\)/ }).waitFor();

  // The same runs show something else at once; other values need other runs.
  await page.getByLabel("Metric").selectOption({ label: "Failed or timed-out writes" });
  await room(page).getByRole("button", { name: /^w=3: \d\d% / }).waitFor();
  await page.getByLabel("Parameters to vary").fill("w=2..3");
  await room(page).getByRole("button", { name: "Run experiment" }).waitFor();
});

journey("a load shows how long its requests take", async ({ page }) => {
  await tool(page, "Workload");
  await page.getByRole("button", { name: "Start", exact: true }).click();
  await seek(page, 5_000_000);
  const took = page.getByRole("region", { name: "Workload" }).getByRole("table", { name: "Request latency in this run" });
  assert.ok(await took.evaluate((table) => {
    const { left, top } = table.getBoundingClientRect();
    return table.contains(document.elementFromPoint(left + 5, top + 5));
  }), "it is in sight");
});

journey("runs stop, go on, and leave the page usable", async ({ page }) => {
  const bar = page.getByRole("progressbar", { name: "Runs completed" });
  await tool(page, "Laboratory");
  await question(page).selectOption({ label: "LinkedIn, spinning disks (LNKD-DISK)" });
  // All its runs are played within seconds, so what needs them to go on comes at once.
  await bar.waitFor();
  await room(page).getByRole("button", { name: "Stop" }).click();
  await said(page).getByText(/^Stopped\./).waitFor();
  await room(page).getByRole("table", { name: "Comparison with published results" }).getByText(/ \/ 0\.66 ms$/).first().waitFor();
  await room(page).getByRole("button", { name: "Resume" }).click();
  await bar.waitFor();
  await seek(page, 2_000_000);
  await ask(page, "Put", { key: "basket", value: "tea" });
  await answer(page).getByText(/^Put succeeded in/).waitFor();
});
