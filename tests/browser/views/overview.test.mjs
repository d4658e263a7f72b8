// All keys, Gossip and the chapters of the guided path.
import assert from "node:assert/strict";
import { FAST } from "../helpers/frame-clock.mjs";
import { journey } from "../helpers/journey.mjs";
import { answer, ask, button, clean, fits, more, notice, onRing, rested, seek, text } from "../helpers/page.mjs";
import { opened } from "../helpers/support.mjs";
import { FREE, mode, openAt, rendered } from "../helpers/views.mjs";

const STILL = { reducedMotion: "reduce" };
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
const stage = (page) => page.locator(".stage-field");
const caption = (page, words) => page.locator(".caption").getByText(words).waitFor();
const isIn = (page, name) => page.getByRole("radio", { name, checked: true }).waitFor();

// Skips the animation of what has just been started.
const later = async (page, seconds) => seek(page, (await page.evaluate(() => dynamo.moment().micros)) + seconds * 1e6);

journey("the main job works on several keys: put, crash, handoff, partition, merge and join", { hash: "#free&mode=keys", frame: FAST }, async ({ page }) => {
  const put = async (request) => {
    await ask(page, "Put", request);
    await later(page, 1);
  };
  for (const key of ["alice", "dave", "basket"]) await put({ key, value: "milk" });
  await stage(page).getByText("3 keys × 3 replicas").waitFor();
  await button(page, "Crash a replica").click();
  for (const key of ["dave", "basket"]) await put({ key, value: "milk, tea" });
  await stage(page).getByRole("button", { name: /^n3: .*behind on 2 keys/ }).waitFor();
  await stage(page).getByText("2 hints").first().waitFor();
  await button(page, "Restart n3").click();
  await later(page, 5);
  await caption(page, "Every replica is current.");

  await ask(page, "Get", { client: "c2" });
  await later(page, 1);
  await button(page, "Partition").click();
  await put({ client: "c1", value: "milk, jam" });
  await put({ client: "c2", value: "milk, ham" });
  await stage(page).getByText("1 conflict").waitFor();
  await page.locator(".cluster").getByRole("button", { name: "Heal", exact: true }).click();
  await later(page, 5);
  await onRing(page, "Key basket").click();
  await isIn(page, "One key");
  await ask(page, "Get", { client: "c1" });
  await later(page, 1);
  await button(page, "Merge siblings").click();
  await button(page, /^Union/).click();
  await page.locator(".merge").getByRole("button", { name: /^Put/ }).click();
  await later(page, 1);

  await mode(page, "All keys");
  await button(page, "Add node").click();
  await later(page, 8);
  await caption(page, "n6 got 2 replicas from n3. Nothing else moved.");
  assert.equal(await stage(page).getByText(/conflict|stale|missing|hint/).count(), 0);
  await clean(page, "All keys");
});

journey("scaling is direct: keys, tokens, a weight and a removal", { hash: "#free&mode=keys", ...STILL }, async ({ page }) => {
  await button(page, "Add keys").click();
  await later(page, 1);
  await page.getByRole("tabpanel").getByText("Replicas that would move if n6 joined").waitFor();
  await page.getByLabel("Tokens per node").getByRole("button", { name: "32" }).click();
  await later(page, 8);
  await caption(page, "Virtual nodes even out the shares: 12–26%, against 3–30% with one hashed token each. The start was spaced by hand.");
  await onRing(page, "n2").click();
  await page.locator(".stage .bead.strong.h1").waitFor();
  await page.getByLabel("Weight of n2").selectOption("2");
  await caption(page, /^With weight 2, n2 owns 3\d% of the ring/);
  await rested(page);
  await button(page, "Remove n2").first().click();
  await later(page, 8);
  await caption(page, /^n2 left\. \d+ replicas went to n1, n3, n4 and n5\./);
  assert.equal(await page.locator(".stage .arrow.move:not(.head)").count(), 4);
  assert.deepEqual(await page.locator(".key-counts button").allTextContents(), ["n1", "n2", "n3", "n4", "n5"]);
  assert.match(await page.locator(".key-counts li").nth(1).textContent(), /^n2 \d+ → 0 0%$/);
});

journey("an outage counts the keys at risk for the selected client, and leads to one", { hash: "#free&mode=keys", frame: FAST }, async ({ page }) => {
  await button(page, "Add keys").click();
  await later(page, 1);
  await button(page, "Partition").click();
  await more(page);
  await page.getByRole("radio", { name: "c2" }).check();
  await page.getByText("Keys by copies that c2 can reach").waitFor();
  await page.getByRole("radio", { name: "c1" }).check();
  await page.evaluate(() => ["heal", "crash n1", "crash n2", "crash n3"].forEach((it) => dynamo.act(it)));
  await stage(page).getByText(/unreachable$/).waitFor();
  assert.match(await page.evaluate(() => dynamo.picture()), /unreachable.*sloppy/s);
  await clean(page, "an outage");
  await button(page, "Get one of them").click();
  await isIn(page, "One key");
  await stage(page).locator("text", { hasText: "not found" }).first().waitFor();
});

journey("the ring follows the Key field while one types, in both modes", FREE, async ({ page }) => {
  await page.getByLabel("Key", { exact: true }).fill("bob");
  await stage(page).getByText("MD5(bob)").waitFor();
  assert.match(await onRing(page, "Position of the key").getAttribute("aria-label"), /bob.*n4, n5 and n1/);
  await mode(page, "All keys");
  await more(page);
  await page.getByLabel("Key", { exact: true }).fill("alice");
  await stage(page).getByText("MD5(alice) = 6384…").waitFor();
  assert.doesNotMatch(await text(page), / put /);
});

journey("Gossip shows who told whom, and what nodes believe about the selected one", { frame: FAST }, async ({ page }) => {
  await openAt(page, "setup nodes=3\nat 0s cut n1 n2 from n3\nat 0s c1 put cart a via n1\nat 1s replicas 2 via n1", 10_000_000);
  await mode(page, "Gossip");
  await stage(page).getByText("2 of 3 know").waitFor();
  const after = await stage(page).locator("text", { hasText: /^[\d.]+\sm?s$/ }).textContent();
  await page.getByRole("tabpanel").getByText(`n2 heard it from n1 after ${after}`).waitFor();
  assert.deepEqual(await page.locator(".curve-name").allTextContents(), ["n1", "n2"]);
  await caption(page, "The update stops at the partition: it cannot reach n3.");
  assert.match(await onRing(page, "n3").getAttribute("aria-label"), /not yet/);
  await onRing(page, "n3").click();
  await stage(page).locator("text", { hasText: "no reply in 25 ms" }).first().waitFor();
  await caption(page, "n3 is running, but n1 suspects it");
  await clean(page, "Gossip");
});

journey("every mode, view and chapter can be chosen by a link, and exports show the mode", FREE, async ({ page, url }) => {
  const visit = async (address) => {
    await page.goto("about:blank");
    await opened(page, new URL(address, url).href);
  };
  for (const [fragment, name, tab] of [
    ["free&mode=Keys", "All keys", "Load"],
    ["free&view=gossip", "Gossip", "Gossip"],
    ["free&mode=keys&view=merkle", "Merkle"],
    ["open=merkle-repair&view=traffic", "One key", "Latency"],
    ["free&mode=keys&view=traffic", "Traffic"],
    ["free&mode=traffic", "Traffic"],
  ]) {
    await visit(`#${fragment}`);
    await isIn(page, name);
    if (tab) await page.getByRole("tab", { name: tab, selected: true }).waitFor();
  }
  await mode(page, "Gossip");
  await page.reload();
  await isIn(page, "Gossip");
  await page.getByRole("button", { name: "Share", exact: true }).click();
  await visit(await page.locator("#share-link").inputValue());
  await isIn(page, "Gossip");
  await visit("#free&mode=all");
  await notice(page).getByText(/“all”.*key, keys, traffic, merkle, gossip/).waitFor();
  await visit("?embed#open=a-newcomer-moves-in&t=6s");
  await stage(page).getByText("33% moved").waitFor();
  assert.match(await page.evaluate(() => dynamo.picture()), /33% moved/);
  await page.evaluate(() => postMessage({ subject: "dynamo.set", mode: "gossip" }, "*"));
  await stage(page).getByText("8 of 8 know").waitFor();
});

journey("on a phone, Next leads through the last two chapters to the end", { ...FREE, ...PHONE, hash: "" }, async ({ page }) => {
  await page.getByRole("button", { name: /The cluster grows/ }).tap();
  const next = page.locator(".next");
  await next.getByText("a few").waitFor();
  for (let presses = 0; !(await next.textContent()).startsWith("Open the lessons"); presses += 1) {
    assert.ok(presses < 20, await next.textContent());
    const [box, bar] = await Promise.all([next, page.locator(".timebar")].map((it) => it.boundingBox()));
    assert.ok(box.height >= 44 && box.y + box.height <= bar.y + 1, `“${await next.textContent()}” is in view`);
    await page.touchscreen.tap(box.x + box.width / 2, box.y + box.height / 2);
    await rendered(page);
  }
  assert.match(page.url(), /#chapter=gossip$/);
  await fits(page);
  await next.tap();
  await page.locator(".topic-link").first().waitFor();
  assert.equal(await answer(page).isVisible(), false);
});

journey("under traffic, the caption counts the same conflicts as the stage in every frame", { ...FREE, frame: 50 }, async ({ page }) => {
  await openAt(page, "setup nodes=5\nat 0s workload clients=3 rate=100 reads=0.5 keys=20 skew=0 length=unlimited", 5e6);
  await page.locator(".timebar .is-play").click();
  await page.waitForFunction(() => dynamo.moment().micros > 6e6);
  const counts = await page.evaluate(async () => {
    const count = (selector, words) => Number(document.querySelector(selector).textContent.match(words)?.[1] ?? 0);
    const onStage = () => parseInt([...document.querySelectorAll(".stage-field text")].map((it) => it.textContent).find((it) => /conflict/.test(it)) ?? 0);
    const seen = [];
    while (dynamo.moment().micros < 10e6) {
      await new Promise(requestAnimationFrame);
      seen.push([onStage(), count(".caption", /(\d+) keys? with siblings/)]);
    }
    return seen;
  });
  assert.ok(new Set(counts.map(([stage]) => stage)).size > 1, "the count changes");
  assert.deepEqual(counts.filter(([stage, caption]) => stage !== caption), []);
});
