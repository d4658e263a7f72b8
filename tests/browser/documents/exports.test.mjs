// What is made of a run for elsewhere: pictures, the transcript, a log for ShiViz.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { journey } from "../helpers/journey.mjs";
import { seek } from "../helpers/page.mjs";

async function exported(page, button) {
  const download = page.waitForEvent("download");
  await page.getByRole("dialog", { name: "Share" }).getByRole("button", { name: button }).click();
  const file = await download;
  return { name: file.suggestedFilename(), bytes: readFileSync(await file.path()) };
}

const size = (png) => [png.readUInt32BE(16), png.readUInt32BE(20)];

journey("the ring at this moment is a picture, and the run a transcript and a log", async ({ page }) => {
  await seek(page, 1_000_000);
  await page.getByRole("button", { name: "Share" }).click();
  const svg = await exported(page, "Image (SVG)");
  assert.equal(svg.name, "the-write-that-survives.svg");
  assert.match(svg.bytes.toString(), /^<svg[^]*<title>The write that survives<\/title>[^]*n3[^]*<\/svg>\s*$/);
  // Its looks are written out: other programs know nothing of the page's style sheets.
  assert.doesNotMatch(svg.bytes.toString(), /<style|class=|var\(/);
  assert.match(svg.bytes.toString(), /<rect id="node\.n3[^>]*fill="rgb\(\d+, \d+, \d+\)"/);
  const poster = (await exported(page, "Poster (SVG)")).bytes.toString();
  assert.equal(poster, await page.evaluate(() => dynamo.poster()));
  assert.notEqual(poster, svg.bytes.toString());
  const png = await exported(page, "Image (PNG)");
  assert.equal(png.name, "the-write-that-survives.png");
  assert.equal(png.bytes.subarray(1, 4).toString(), "PNG");
  const [width, height] = size(png.bytes);
  assert.deepEqual([width, height], [1920, 1080]);
  const transcript = await exported(page, "Transcript");
  const committed = new URL("../../transcripts/a-write-survives-a-dead-primary.txt", import.meta.url);
  assert.equal(transcript.bytes.toString(), readFileSync(committed, "utf8"));
  const log = (await exported(page, "Log for ShiViz")).bytes.toString();
  // ShiViz reads from the first line how to read the others.
  const [parser, delimiter, ...lines] = log.split("\n");
  assert.equal(delimiter, "");
  const events = [...lines.join("\n").matchAll(new RegExp(parser.replace("{.*}", "\\{.*\\}"), "g"))];
  assert.equal(events.length, Math.floor(lines.length / 2));
  assert.deepEqual(JSON.parse(events[0].groups.clock), { [events[0].groups.host]: 1 });
  assert.match(log, /n4 \{[^}]*"n4":\d+[^}]*\}\n[\d.]+m?s stores basket as a hint for n3|n4 \{.*\}\n.*hint/);
});

journey("a transcript and a log of traffic reach the playhead", async ({ page }) => {
  await page.evaluate(() => dynamo.open("setup textbook\nworkload clients=1 rate=2 length=unlimited"));
  await seek(page, 40_000_000);
  await page.getByRole("button", { name: "Share" }).click();
  assert.match((await exported(page, "Transcript")).bytes.toString(), /^until 40s$[^]*^ 39\d{3}\./m);
  assert.match((await exported(page, "Log for ShiViz")).bytes.toString(), /^39\.\d+s /m);
  assert.match(await page.evaluate(() => dynamo.transcript()), /^ 39\d{3}\./m);
});

journey("a long export shows its progress, and can be stopped", async ({ page }) => {
  await page.evaluate(() => dynamo.open("setup textbook\nworkload clients=1 rate=2 length=unlimited"));
  await seek(page, 40_000_000);
  await page.getByRole("button", { name: "Share" }).click();
  // With this clock every step uses up its slice, however fast the machine is.
  await page.evaluate(() => {
    let now = Date.now();
    Date.now = () => (now += 50);
  });
  const saved = [];
  page.on("download", (file) => saved.push(file.suggestedFilename()));
  const dialog = page.getByRole("dialog", { name: "Share" });
  await dialog.getByRole("button", { name: "Transcript" }).click();
  await dialog.getByRole("progressbar").waitFor();
  await dialog.getByRole("button", { name: "Stop" }).press("Enter");
  await dialog.getByRole("progressbar").waitFor({ state: "detached" });
  const log = await exported(page, "Log for ShiViz");
  assert.match(log.bytes.toString(), /^39\.\d+s /m);
  assert.deepEqual(saved, [log.name]);
});

journey("a run is an animation that plays in an image, and stands still for reduced motion", async ({ page, context }) => {
  await page.getByRole("button", { name: "Share" }).click();
  const { name, bytes } = await exported(page, "Animation (SVG)");
  assert.equal(name, "the-write-that-survives.animated.svg");
  assert.ok(bytes.length < 120_000, `${bytes.length} bytes`);
  const viewer = await context.newPage();
  await viewer.goto(`data:image/svg+xml;base64,${bytes.toString("base64")}`);
  const visible = (seconds) => viewer.evaluate((seconds) => {
    document.documentElement.pauseAnimations();
    document.documentElement.setCurrentTime(seconds);
    const shown = [...document.querySelectorAll("text")].filter((it) => getComputedStyle(it.closest("[id^=film]")).display !== "none" && getComputedStyle(it).visibility === "visible");
    return shown.map((it) => it.textContent).join("|");
  }, seconds);
  const scenes = [];
  for (let seconds = 0; seconds < 40; seconds += 0.5) scenes.push(await visible(seconds));
  assert.match(scenes.join("\n"), /\|down\|[^]*hint for n3[^]*hinted handoff/);
  await viewer.emulateMedia({ reducedMotion: "reduce" });
  assert.equal(await visible(0), await visible(5));
  assert.match(await visible(0), /3rd replica\|A\|milk/);
});

journey("the first screen of the tour is an animation too", { hash: "#chapter=handoff", timeout: 120_000 }, async ({ page }) => {
  await page.getByRole("button", { name: "Share" }).click();
  assert.match((await exported(page, "Animation (SVG)")).bytes.toString(), /Put succeeded/);
});

journey("a picture has the message diagram beside the ring while that is open", async ({ page }) => {
  await seek(page, 140_000);
  await page.getByRole("tab", { name: "Messages" }).click();
  await page.getByRole("button", { name: "Share" }).click();
  const svg = (await exported(page, "Image (SVG)")).bytes.toString();
  assert.ok(/id="node\.n1[^]*<\/svg>\n<svg x="[^]*id="line\.n1[^]*>W = 2: n1, n2</.test(svg));
  assert.deepEqual(size((await exported(page, "Image (PNG)")).bytes), [1920, 1080]);
  const film = (await exported(page, "Animation (SVG)")).bytes.toString();
  assert.ok(/<g transform="translate\(0 \d+\)">[^]*>W = 2: n1, n2<[^]*"hidden;visible"[^]*id="film-still"/.test(film));
});
