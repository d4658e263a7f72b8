// Two runs side by side.
import assert from "node:assert/strict";
import { journey } from "../helpers/journey.mjs";
import { crash } from "../helpers/nodes.mjs";
import { back, branches, card, clean, fits, moment, rested, seek, settled, text, tool, trace } from "../helpers/page.mjs";

const COUNTS = "Totals so far";
const DIFFERENCES = "Current differences";

const rings = (page) => page.getByRole("group", { name: /^The ring of/ });
// The run that acts go to, by the button over its ring.
const head = (page, name) => page.getByRole("group", { name: "Apply actions to" }).getByRole("button", { name, exact: true });
const table = (page, name) => page.getByRole("table", { name });
const rows = (page, name) =>
  table(page, name).locator("tbody tr").evaluateAll((rows) => rows.map((row) => [...row.children].map((it) => it.textContent)));

async function compareWithOriginal(page, press = (control) => control.click()) {
  await tool(page, "Branches and comparison");
  await press(page.getByRole("button", { name: "Compare with “Original run”" }));
}

// What the table counts, counted in the trace of the run that acts go to.
async function counted(page) {
  const events = (await trace(page)).map(({ event }) => event);
  const facts = events.flatMap(({ Noted }) => Noted ? [Object.keys(Noted.fact)[0]] : []);
  const ended = events.flatMap(({ OperationEnded }) => OperationEnded ? [OperationEnded.ended] : []);
  const count = (list, holds) => String(list.filter(holds).length);
  return {
    "ok": count(ended, (it) => it === "Stored" || it.Found),
    "failed": count(ended, (it) => it.Failed),
    "unknown": count(ended, (it) => it.Unknown),
    "reads with siblings": count(ended, (it) => it.Found?.siblings.length > 1),
    "hints stored": count(facts, (it) => it === "HintKept"),
    "hints delivered": count(facts, (it) => it === "HintDelivered"),
    "read repairs": count(facts, (it) => it === "ReadRepair"),
    "suspicions": count(facts, (it) => it === "Suspected"),
    "messages": count(events, (it) => it.MessageSent || it.MessageCopied),
  };
}

journey("a branch and its original go on together: counts and marks differ as the traces do", { frame: 0 }, async ({ page }) => {
  const before = await text(page);
  await seek(page, 50_000);
  // One change: a second node of the key dies.
  await crash(page, "n2");
  await compareWithOriginal(page);
  assert.equal(await rings(page).count(), 2);
  await page.getByRole("group", { name: "Apply actions to" }).getByRole("button", { name: "crash n2", pressed: true }).waitFor();
  await rested(page);
  await seek(page, 50_000);
  await tool(page, "Branches and comparison");
  assert.deepEqual(await rows(page, DIFFERENCES), [["n2", "up", "down"]]);
  assert.equal(await rings(page).getByText("≠").count(), 2, "n2 is marked on both rings");
  await page.getByText("Only in “crash n2”").waitFor();
  await page.locator(".twins").getByText("at 50ms crash n2").waitFor();

  // Time passes for both.
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await page.waitForFunction(() => dynamo.moment().micros > 120_000);
  await page.getByRole("button", { name: "Pause", exact: true }).click();
  await seek(page, 900_000);
  const counts = Object.fromEntries((await rows(page, COUNTS)).map(([name, ...cells]) => [name, cells]));
  const changed = await counted(page);
  assert.equal(await text(page), before.replace("at 100ms", "at 50ms crash n2\nat 100ms"));
  await head(page, "Original run").click();
  assert.equal(await text(page), before);
  const original = await counted(page);
  for (const name of Object.keys(original)) {
    assert.deepEqual(counts[name].slice(0, 2), [original[name], changed[name]], name);
    assert.equal(counts[name][2] === "=", original[name] === changed[name], name);
  }
  assert.notEqual(changed["hints stored"], original["hints stored"], "two fallbacks instead of one");
  assert.ok(Number(counts.bytes[0]) > 0 && counts.bytes[0] !== counts.bytes[1]);
  // Every node and client of the table is marked, on both rings.
  const places = new Set((await rows(page, DIFFERENCES)).map(([what]) => what.match(/(?<= on |^)[nc]\d+/)[0]));
  assert.ok(places.size > 2 && places.has("n2"), [...places].join());
  assert.equal(await rings(page).getByText("≠").count(), 2 * places.size);

  // A difference leads to the moment that made it, a row to what it is about.
  await table(page, COUNTS).getByRole("row", { name: /^hints stored/ }).getByRole("button").click();
  const { micros } = await moment(page);
  assert.ok(micros > 100_000 && micros < 900_000, `${micros}`);
  const hints = async () => (await rows(page, COUNTS)).find(([name]) => name === "hints stored");
  assert.notEqual((await hints())[3], "=");
  await seek(page, micros - 1);
  assert.equal((await hints())[3], "=");
  await table(page, DIFFERENCES).getByRole("button", { name: "n2", exact: true }).click();
  await card(page).getByRole("heading", { name: "Node n2" }).waitFor();
  await back(page).click();

  // Who stops comparing keeps both.
  await page.getByRole("button", { name: "Stop comparing" }).click();
  await rings(page).first().waitFor({ state: "detached" });
  assert.deepEqual(await branches(page), ["crash n2"]);
  assert.equal(await text(page), before);
});

journey("a run is compared with its branch, and W makes the difference", { viewport: { width: 1280, height: 800 } }, async ({ page }) => {
  await page.evaluate(() => dynamo.open("dynamo 1\n# Two of three\nsetup nodes=3 n=3 r=2 w=2 mode=strict seed=7\nat 0s crash n3\nat 1s c1.1 put cart \"milk\" via n1\nuntil 4s\n"));
  await seek(page, 500_000);
  await tool(page, "Settings");
  await page.getByRole("textbox", { name: "W", exact: true }).fill("3");
  await page.getByRole("button", { name: "Apply", exact: true }).click();
  await tool(page, "Branches and comparison");
  await page.getByRole("button", { name: "Compare with “Original run”" }).click();
  await seek(page, 3_000_000);
  const [ok, failed, unknown] = await rows(page, COUNTS);
  assert.deepEqual(ok, ["ok", "1", "0", "−1"]);
  assert.equal(Number(failed[2]) + Number(unknown[2]), 1);
  const differences = await rows(page, DIFFERENCES);
  assert.deepEqual(differences[0], ["Setting", "w=2", "w=3"]);
  assert.equal(differences.at(-1)[0], "c1.1 put cart “milk”");
  assert.deepEqual(differences.at(-1)[1], "ok");
  await clean(page);
  await fits(page);
});

const PHONE = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true, colorScheme: "dark" };
journey("on a phone: a crash, one ring at a time, the tables, nothing over the side", PHONE, async ({ page }) => {
  await seek(page, 50_000);
  await crash(page, "n2", (control) => control.tap());
  await rested(page);
  await compareWithOriginal(page, (control) => control.tap());
  await page.getByRole("group", { name: "The ring of “crash n2”" }).waitFor();
  assert.equal(await rings(page).count(), 1);
  await head(page, "Original run").tap();
  await page.getByRole("group", { name: "The ring of “Original run”" }).waitFor();
  assert.equal(await rings(page).count(), 1);
  await seek(page, 50_000);
  await tool(page, "Branches and comparison");
  await settled(page);
  assert.deepEqual(await rows(page, DIFFERENCES), [["n2", "up", "down"]]);
  await clean(page);
  await fits(page);
});

journey("runs that differ in two settings have a row for each", async ({ page }) => {
  await seek(page, 50_000);
  for (const line of ["set r=1", "set w=1"]) await page.evaluate((line) => dynamo.act(line), line);
  await compareWithOriginal(page);
  await rested(page);
  assert.equal((await rows(page, DIFFERENCES)).filter(([what]) => what === "Setting").length, 2);
});

journey("the tables of a comparison break no word", { viewport: { width: 1024, height: 700 } }, async ({ page }) => {
  await seek(page, 50_000);
  await crash(page, "n2");
  await compareWithOriginal(page);
  await table(page, COUNTS).getByText("Original run").waitFor();
  const broken = await page.locator(".twin-run, .twins tbody th").evaluateAll((all) => all
    .map((cell) => document.createTreeWalker(cell, NodeFilter.SHOW_TEXT).nextNode())
    .flatMap((text) => [...text.data.matchAll(/\w+/g)].filter(({ 0: word, index }) => {
      const range = new Range();
      range.setStart(text, index);
      range.setEnd(text, index + word.length);
      return range.getClientRects().length > 1;
    }).map(([word]) => word)));
  assert.deepEqual(broken, []);
  assert.ok(await page.locator(".twins").evaluate((it) => it.scrollWidth <= it.clientWidth));
});
