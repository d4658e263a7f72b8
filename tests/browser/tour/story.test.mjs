// The story of the tour, and the comparison of sloppy and strict quorums.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { expect } from "../helpers/expect.mjs";
import { FAST } from "../helpers/frame-clock.mjs";
import { journey } from "../helpers/journey.mjs";
import { clean, facts, fits, rested, text } from "../helpers/page.mjs";
import { openTab, serveText } from "../helpers/support.mjs";
import { FREE, rendered } from "../helpers/views.mjs";

const PHONE = { viewport: { width: 360, height: 640 }, hasTouch: true, isMobile: true };

// The label of each step or of its first answer, and its last caption where the test waits for it. Otherwise the next
// step interrupts it.
const STEPS = [
  ["crash n2 and n3"],
  ["it succeeds"],
  ["put with a strict quorum"],
  ["restart n2 and n3"],
  ["chapter 2"],
  ["put with R = 1 and W = 1"],
  ["the new one", /^Stale read/],
  ["repeat with R = 2 and W = 2", /^c2 gets B/],
  ["start over with n3 down", /2 of 3/],
  ["get as c2", /^c2 gets B/],
  ["chapter 3"],
  ["partition the network", /separates/],
  ["add jam as c1"],
  ["remove tea as c2"],
  ["get as c1", /^Stale read/],
  ["earlier"],
  ["get as c1", /siblings/],
  ["merge B and C"],
  ["Put merged value", /D replaces B and C on every replica/],
];

journey("on a phone, the suggested button alone leads from a put to the merge", { ...FREE, ...PHONE, hash: "", frame: FAST }, async ({ page }) => {
  // The merge table covers the tour, and has its own button.
  const next = page.locator(".next").or(page.getByRole("button", { name: "Put merged value" })).filter({ visible: true });
  for (const [label, caption] of STEPS) {
    await next.getByText(label).waitFor();
    const box = await next.boundingBox();
    const bottom = await page.evaluate(() => document.querySelector(".timebar")?.getBoundingClientRect().top ?? innerHeight);
    assert.ok(box.height >= 44 && box.y + box.height <= bottom + 1, `“${label}” is in view`);
    await page.touchscreen.tap(box.x + box.width / 2, box.y + box.height / 2);
    if (!caption) continue;
    await rested(await rendered(page));
    assert.match(await page.locator(".caption").textContent(), caption);
  }
  assert.deepEqual((await facts(page, "HintDelivered")).map(({ owner }) => owner).sort(), [1, 3]);
  assert.deepEqual(await facts(page, "KeyRepaired"), []);
  assert.match(await text(page), /put basket "milk, tea, jam"/);
  await fits(page);
  await clean(page, "the tour", { part: ".tour" });
});

journey("the documented line embeds both quorums with their counts", FREE, async ({ browser, origin, url }) => {
  const docs = readFileSync(new URL("../../../docs/embedding.md", import.meta.url), "utf8");
  const iframe = docs.match(/<iframe.*/)[0].replace("the-write-that-survives", "sloppy-against-strict");
  const host = await serveText(`<!doctype html>${iframe.replace("https://HOST/", url.split("#")[0])}`);
  const { context, page, problems } = await openTab(browser, [origin, host.origin], { viewport: { width: 800, height: 600 } });
  try {
    await page.goto(host.origin);
    const figures = page.frameLocator("iframe").getByRole("region", { name: "Totals" });
    const cells = (name) => figures.getByRole("row", { name }).getByRole("cell");
    await expect(figures.getByRole("columnheader")).toHaveText(["Sloppy quorum", "Strict quorum"]);
    await expect(cells(/^Stale reads/)).toHaveText([/\(\d{3} of \d+\)$/, "none"]);
    await expect(cells(/^Failed requests/).last()).toHaveText(/\(\d{3} of \d+\)$/);
    const chart = await page.frameLocator("iframe").locator(".health-chart").boundingBox();
    assert.ok(chart.height >= 200, `${chart.height} px`);
    assert.deepEqual(problems, []);
  } finally {
    await context.close();
    host.stop();
  }
});
