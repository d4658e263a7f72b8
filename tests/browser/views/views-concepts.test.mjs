// A step's view draws the concept that the step names, and free play offers the same.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { journey } from "../helpers/journey.mjs";
import { button, clean, seek, step, tool } from "../helpers/page.mjs";
import { FREE, openAt, rendered, rows, view } from "../helpers/views.mjs";

const panel = (page) => page.getByRole("tabpanel");
const lines = async (locator) => (await locator.allInnerTexts()).map((text) => text.replace(/\s+/g, " ").trim());

journey("a lesson's step chooses the mode, and a released hashing chart compares the run's own keys", { hash: "#lesson=the-ring-and-its-walk&step=3" }, async ({ page }) => {
  await seek(page, 2_000_000);
  const percent = async (text) => Number((await page.locator(".stage").getByText(text).textContent()).match(/\d+/)[0]);
  const [ring, modulo] = [await percent(/% moved$/), await percent(/mod nodes/)];
  assert.ok(ring > 0 && modulo > 2 * ring, `${modulo} ${ring}`);
  await button(page, "Back").click();
  await page.locator(".stage .key-name").getByText("basket").waitFor();
  const buffer = readFileSync(new URL("../../released/c7d3a3f/lessons/the-ring-and-its-walk.md", import.meta.url));
  const chooser = page.waitForEvent("filechooser");
  await tool(page, "Open a file");
  await (await chooser).setFiles({ name: "lesson.md", mimeType: "text/markdown", buffer });
  await page.waitForURL(/#md=/);
  for (let steps = 0; steps < 2; steps += 1) await step(page);
  await panel(page).getByText("Replicas that would move if n6 joined").waitFor();
});

journey("Traffic has the latency of a workload", FREE, async ({ page }) => {
  await openAt(page, "at 0s workload rate=50 length=1s\nuntil 2s", 2_000_000);
  await panel(page).getByRole("img", { name: /^Histogram of the latency\. median [\d.]+ ms$/ }).waitFor();
  await clean(page, "Traffic", { part: ".views" });
});

journey("Versions replays the run under another scheme", FREE, async ({ page }) => {
  await openAt(page, "setup nodes=3\nat 0s c1 put cart a via n1\nat 1s c2 put cart b via n1\nat 2s c3 get cart", 3_000_000);
  await (await view(page, "Versions")).getByText("More about clocks").click();
  await page.getByLabel("Compare with").selectOption("Vector clocks");
  await panel(page).getByText("Lost update: replaces A").waitFor();
  assert.deepEqual(await lines(page.locator(".scheme-result")), ["The last get returned 2 siblings.", "The last get returned “b”."]);
  await clean(page, "two schemes", { part: ".views" });
  await seek(page, 500_000);
  assert.deepEqual(await lines(page.locator(".scheme .dot")), ["dot n1:1, context []", "[n1:1]"]);
});

journey("any two clocks can be typed and compared", FREE, async ({ page }) => {
  await (await view(page, "Versions")).getByText("More about clocks").click();
  await page.getByLabel("Clock P").fill("([Sx, 2], [Sy, 1])");
  await page.getByLabel("Clock Q").fill("sx=3 Sz=0");
  assert.deepEqual(await rows(page), ["Sx 2 < 3", "Sy 1 > 0"]);
  await panel(page).getByText(/^P and Q are concurrent/).waitFor();
  await panel(page).getByText("Merged: [Sx:3, Sy:1]").waitFor();
  await page.getByLabel("Clock Q").fill("[]");
  await panel(page).getByText(/^P descends from Q/).waitFor();
  await page.getByLabel("Clock P").fill("([3,1])");
  await page.getByLabel("Clock Q").fill("([2,1])");
  await panel(page).getByText("Read as [n1:3, n2:1]").waitFor();
  assert.deepEqual(await rows(page), ["n1 3 > 2", "n2 1 = 1"]);
  await page.getByLabel("Clock Q").fill("Sx:1, ".repeat(200));
  await panel(page).getByRole("alert").getByText("This clock is too long").waitFor();
  await page.getByLabel("Clock Q").fill("Sx:1, Sy");
  await panel(page).getByRole("alert").getByText("“Sy” has no counter").waitFor();
  assert.deepEqual(await rows(page), []);
  await clean(page, "typed clocks", { part: ".views" });
});

journey("Merkle says which replica wins, or that neither does", FREE, async ({ page }) => {
  const script = "setup nodes=2 n=2 r=1 w=1 anti-entropy=off\nat 0s c1 put cart a via n1\nat 100ms partition n1 from n2\n"
    + "at 1s c1 put cart b via n2\nat 2s c2 put cart c via n1";
  for (const [at, verdict] of [["1500ms", "B replaces A"], ["3s", "A is superseded"]]) {
    await openAt(page, `${script}\nat ${at} heal\nat ${at} repair n1`, at === "3s" ? 4_000_000 : 1_900_000);
    await (await view(page, "Merkle")).getByText(verdict).waitFor();
  }
});

for (const [step, texts, micros] of [
  ["the-ring-and-its-walk&step=3", [/^\d+% moved$/, /mod nodes: \d+%$/], 2_000_000],
  ["strong-and-weak-machines&step=5", [/^1$/, /^3$/], 10_000_000],
  ["what-a-vector-clock-knows&step=6", ["Truncation dropped n1:2.", "False conflict: its client had read B.", "returned 2 siblings"]],
  ["what-a-vector-clock-knows&step=7", ["P and Q are concurrent", "[Sx:2, Sy:1, Sz:1]"]],
  ["one-coordinator-two-clients&step=4", ["Lost update: replaces A", /^dot\sn1:2, context\s\[\]$/, "returned 2 siblings"]],
  ["one-difference-among-many-keys&step=5", ["One root differed", "B replaces A", /^had A/]],
  ["r-plus-w-and-still-stale&step=6", [/^Strict quorum$/, /^[1-9]\d stale$/, /^[1-9]\d\d failed$/, /^Failed requests/, /^Stale reads/]],
  ["one-request-in-a-thousand&step=3", [/^n3 responded$/, /^23 ms$/, /^4\.3 ms$/]],
  ["two-writers-two-values&step=4", [/^context: A$/, /^c3 has the context/]],
  ["one-request-in-a-thousand&step=4", [/^p99\.9 \d\d ms$/, /^median 4/, /^Mean 4/]],
  ["a-busy-friday&step=9", [/^n3 slow$/, /^Convergence$/]],
]) {
  journey(`an 800 px embed shows ${step} without scrolling`, { hash: `?embed#lesson=${step}`, viewport: { width: 800, height: 560 } }, async ({ page }) => {
    if (micros) await seek(page, micros);
    await rendered(page);
    const floor = (await page.locator(".timebar").boundingBox()).y;
    for (const text of texts) {
      const { x, y, width, height } = await page.locator(".view, .totals, .health, .stage-field:has(.bead, .crossed)").getByText(text).first().boundingBox();
      assert.ok(x + width <= 800 && y + height <= floor, `${text} ends at ${x + width}, ${y + height}`);
    }
  });
}

journey("a chart that appears with its step is as wide as the slider", { hash: "#lesson=r-plus-w-and-still-stale&step=5", viewport: { width: 360, height: 780 } }, async ({ page }) => {
  await page.evaluate(() => { location.hash = "lesson=r-plus-w-and-still-stale&step=6"; });
  await page.locator(".health .chart-grid").first().waitFor({ state: "attached" });
  await rendered(page);
  const [chart, slider] = await Promise.all([".health .chart-grid", ".timebar .range"].map((it) => page.locator(it).first().boundingBox()));
  assert.ok(Math.abs(slider.width - chart.width) < 25, `${chart.width} and ${slider.width}`);
});
