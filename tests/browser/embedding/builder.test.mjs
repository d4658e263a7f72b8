// Share builds an embed, and each value of `controls` offers what it says.
import assert from "node:assert/strict";
import { POLL } from "../helpers/hosts.mjs";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { answer, ask, button, moment, onRing, rested, settled, text, until } from "../helpers/page.mjs";
import { hosted } from "../helpers/hosted.mjs";

const field = (page, name) => page.getByRole("dialog").getByLabel(name, { exact: true });
const code = (page) => field(page, "Embed code").inputValue();
const url = async (page) => (await code(page)).match(/src="(.*?)"/)[1].replaceAll("&amp;", "&");
const showsMode = (page, name) => page.getByRole("radio", { name, checked: true, includeHidden: true }).waitFor({ state: "attached" });

// Chromium's `history.length` misses the entry of Share, which is pushed while the preview loads.
async function countEntries(page) {
  const browser = await page.context().newCDPSession(page);
  const { entries } = await browser.send("Page.getNavigationHistory");
  await browser.detach();
  return entries.length;
}

// The preview, once it shows the URL of the code. It keeps this page's module, also for a permanent URL.
async function preview(page) {
  const iframe = page.getByTitle("Preview of the embed");
  await until(async () => await iframe.getAttribute("src") === (await url(page)).replace(/\d+\.\d+\.\d+\/\?/, "?"));
  const frame = await (await iframe.elementHandle()).contentFrame();
  await frame.waitForFunction(() => globalThis.dynamo, null, POLL);
  return frame;
}

journey("Share embeds a run at its beginning with its description, and previews each choice", { hash: "#open=the-write-that-survives&t=4s&view=versions" }, async (visit) => {
  const { page } = visit;
  const story = await page.locator(".story p").innerText();
  await button(page, "Share").click();
  const first = await preview(page);
  await first.getByText(story).waitFor();
  assert.equal((await moment(first)).micros, 0);
  // A hosted page lacks the warning about this computer.
  await page.locator(".is-local").evaluate((warning) => { warning.style.display = "none"; });
  for (const action of [page.locator("#share-link"), page.locator("#share-embed"), button(page, "Transcript")]) {
    const { y, height } = await action.boundingBox();
    assert.ok(y + height < page.viewportSize().height * 0.8, "each way to share is in view at once");
  }
  const entries = await countEntries(page);

  const [title, description] = ['Week 3: "hints" & <b>more</b> #1', "Größe 100%\n&open=figure-2"];
  await field(page, "Title").fill(title);
  await field(page, "Description").fill(description);
  await field(page, "Start at").selectOption("This time");
  await field(page, "Mode").selectOption("All keys");
  await field(page, "Controls").selectOption("All");
  const isChosen = async (frame) => {
    await frame.getByRole("heading", { name: title }).waitFor();
    await button(frame, "Add keys").waitFor();
    await showsMode(frame, "All keys");
    assert.equal(await frame.locator(".embed-description").innerText(), description);
    assert.equal((await moment(frame)).micros, 4_000_000);
  };
  await isChosen(await preview(page));
  assert.equal(await countEntries(page), entries);
  await hosted(visit, { html: `<meta charset="utf-8">${await code(page)}` }, async (host, frame) => {
    await isChosen(frame);
    assert.equal(await host.locator("iframe").getAttribute("title"), title);
  });

  await field(page, "Description").fill("x".repeat(8_000));
  await page.getByRole("alert").getByText("Shorten the title or the description.").waitFor();
});

journey("the embed of the user's own run starts where they are, or else plays what they did", { hash: "#free" }, async ({ page }) => {
  await ask(page, "Put", { key: "list", value: "nails" });
  await answer(page).getByText(/^Put succeeded/).waitFor();
  await rested(page);
  await button(page, "Share").click();
  assert.deepEqual(await moment(await preview(page)), await moment(page));
  await field(page, "Start at").selectOption("Beginning");
  const frame = await preview(page);
  await button(frame, "More").click();
  assert.equal(await answer(frame).getByText(/^Put succeeded/).count(), 0);
  await button(frame, "Play").click();
  await answer(frame).getByText(/^Put succeeded/).waitFor();
});

journey("a lesson is embedded at this step or its first, and keeps its title from step to step", { hash: "#lesson=gossip&step=3" }, async ({ page }) => {
  await button(page, "Share").click();
  assert.match(await url(page), /\?embed#lesson=gossip&step=3$/);
  await (await preview(page)).getByRole("heading", { name: await field(page, "Title").inputValue(), level: 1 }).waitFor();
  await field(page, "Start at").selectOption("First step");
  await field(page, "Title").fill("Homework 2");
  const frame = await preview(page);
  await frame.locator(".lesson-place").getByText(/\b1 of/).waitFor();
  await page.evaluate(() => frames[0].postMessage({ subject: "dynamo.set", step: 2 }, "*"));
  await frame.locator(".lesson-place").getByText(/\b2 of/).waitFor();
  await frame.getByRole("heading", { name: "Homework 2" }).waitFor();
});

journey("with controls=time a reader cannot heal or cut the network", { hash: "?embed#open=two-halves-of-a-cluster" }, async ({ page, url }) => {
  for (const [name, cut] of [["two-halves-of-a-cluster", '[data-id="stop.cut"]'], ["sloppy-against-strict", ".strip-tile.cut-off"]]) {
    const heal = page.locator(cut).first();
    await page.goto(url.replace(/open=.*/, `open=${name}`));
    await page.waitForFunction((name) => dynamo.text().toLowerCase().replaceAll(" ", "-").includes(name), name);
    const before = await text(page);
    const [, time, unit] = before.match(/^at ([\d.]+)(m?s) cut/m);
    await page.evaluate((micros) => dynamo.seek(micros), time * (unit === "s" ? 1e6 : 1e3) + 1_000);
    await heal.waitFor({ state: "attached" });
    assert.equal(await page.locator('.heal, .heal-word, [data-id="stop.cut"], .strip-power').filter({ visible: true }).count(), 0);
    await heal.dispatchEvent("click");
    for (const key of ["x", "c"]) await onRing(page, "n1").or(page.locator('.strip [data-id="node.n1"]')).first().press(key);
    await settled(page);
    assert.deepEqual([await text(page), await page.locator(".hand").count()], [before, 0]);
  }
});

journey("with controls=all, Reset returns to the author's run, and can be undone", { hash: "?embed&controls=all#open=the-write-that-survives&t=1s&mode=keys" }, async ({ page }) => {
  const before = [await text(page), await moment(page)];
  await ask(page, "Put", { key: "list", value: "nails" });
  await button(page, "Reset").click();
  assert.deepEqual([await text(page), await moment(page)], before);
  await showsMode(page, "All keys");
  await button(page, "Undo").click();
  assert.match(await text(page), /put list "nails"/);
});

journey("a run with a caption is embedded for playback, with an invitation to start", { hash: "#free" }, async ({ page }) => {
  await page.evaluate(() => dynamo.open("dynamo 1\nsetup nodes=5\n# Ada enrols.\nat 1s c1 put ada DS\n"));
  await button(page, "Share").click();
  assert.equal(await field(page, "Controls").inputValue(), "time");
  const frame = await preview(page);
  await button(frame, "Watch this run").click();
  await frame.locator(".caption").getByText("Ada enrols.").waitFor();
  assert.equal(await button(frame, "Watch this run").count() + await button(frame, "Put").count(), 0);
});

journey("the embed of a comparison under traffic has its columns", { hash: "#open=sloppy-against-strict" }, async ({ page }) => {
  await button(page, "Share").click();
  await expect((await preview(page)).getByRole("region", { name: "Totals" }).getByRole("columnheader")).toHaveCount(2);
});
