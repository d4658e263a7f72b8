// Double clicks, taps and swipes do what the person meant.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { holdFrames, playFor, releaseFrames } from "../helpers/frame-clock.mjs";
import { centre, handOn, LAPTOP, PHONE } from "../helpers/hands.mjs";
import { hostJourney, journey } from "../helpers/journey.mjs";
import { back, button, go, moment, rested, seek, text, tool } from "../helpers/page.mjs";
import { openAt, perform } from "../helpers/views.mjs";
import { openTab, serveText } from "../helpers/support.mjs";

const count = async (page, pattern) => (await text(page)).match(pattern)?.length ?? 0;

async function reached(control) {
  await control.scrollIntoViewIfNeeded();
  return centre(control);
}

for (const [device, screen] of Object.entries({ laptop: LAPTOP, phone: PHONE })) {
  journey(`on a ${device}, the second click of a double click reaches only a control that has not changed`, { hash: "#free", ...screen }, async ({ page }) => {
    const hand = await handOn(page);
    const double = async (control) => hand.double(await reached(control));
    await double(button(page, "Put"));
    assert.equal(await count(page, / put /g), 2);
    await rested(page);
    await double(page.locator("[data-id='power.n3']"));
    await rested(page);
    assert.deepEqual([await count(page, /crash/g), await count(page, /restart/g)], [1, 0]);

    const partition = await reached(page.getByRole("button", { name: /^Partition/ }));
    await hand.double(partition);
    assert.deepEqual([await count(page, / cut /g), await count(page, /heal/g)], [1, 0]);
    // Half a second after the first, a press is a new one.
    await hand.pressAgain(partition, 0.3);
    assert.equal(await count(page, /heal/g), 1);
    await rested(page);

    await holdFrames(page);
    await double(button(page, "Play"));
    await expect(button(page, "Play")).toBeVisible();
    await releaseFrames(page);

    await go(page, "chapter=handoff");
    await expect(page.locator(".next")).toHaveText("Crash n2 and n3");
    await rested(page);
    const next = await centre(page.locator(".next"));
    await hand.press(next);
    await button(page, "It succeeds").waitFor();
    await hand.pressAgain(next);
    await expect(button(page, "It succeeds")).toBeVisible();
    // A key always counts, however soon it follows.
    await page.locator(".next").press("Enter");
    await page.locator(".tour-verdict").waitFor();
  });
}

journey("a double click of a mouse may be as slow as the system allows", { hash: "#free", ...LAPTOP }, async ({ page }) => {
  const hand = await handOn(page);
  const partition = await reached(page.getByRole("button", { name: /^Partition/ }));
  await hand.press(partition);
  await hand.pressAgain(partition, 0.8);
  assert.deepEqual([await count(page, / cut /g), await count(page, /heal/g)], [1, 0]);
});

journey("a tap that was aimed at “Skip to the result” does not take the next step", { hash: "#chapter=handoff", ...PHONE }, async ({ page }) => {
  const hand = await handOn(page);
  await button(page, "Crash n2 and n3").tap();
  await button(page, "It succeeds").waitFor();
  await holdFrames(page);
  await button(page, "It succeeds").tap();
  const skip = await centre(button(page, "Skip to the result"));
  await page.locator("html").evaluate((root) => root.classList.add("has-reaction-time"));
  // Time stands still for transitions, so the tap is as early on a slow machine as on a fast one.
  const protocol = await page.context().newCDPSession(page);
  await protocol.send("Animation.setPlaybackRate", { playbackRate: 0 });
  await releaseFrames(page);
  const next = button(page, "Put with a strict quorum");
  await next.waitFor();
  const script = await text(page);
  await hand.press(skip);
  assert.equal(await text(page), script);

  await protocol.send("Animation.setPlaybackRate", { playbackRate: 1 });
  await next.tap({ trial: true });
  await hand.press(skip);
  await button(page, "Restart n2 and n3").waitFor();
});

journey("a double click turns two pages only if Next stays Next, and buys one tip", { hash: "#lesson=a-write-while-a-node-is-dead&step=4", ...LAPTOP }, async ({ page }) => {
  const hand = await handOn(page);
  await button(page, "See what happens").click();
  await hand.double(await reached(button(page, "Next")));
  await expect(page).toHaveURL(/step=5$/);
  await expect(page.locator(".lesson-goal")).toBeVisible();

  await go(page, "lesson=two-writers-two-values&step=5");
  const tip = await reached(button(page, "Give me a tip"));
  await hand.press(tip);
  await expect(page.locator(".lesson-hints > li")).toHaveCount(1);
  // Even if the button has not moved.
  await page.locator(".lesson-hints").evaluate((list) => { list.style.position = "absolute"; list.style.pointerEvents = "none"; });
  await hand.pressAgain(tip);
  await expect(page.locator(".lesson-hints > li")).toHaveCount(1);

  const pages = [1, 2, 3, 4].map((number) => `## Page ${number}\n\nText.\n`).join("\n");
  await tool(page, "Script");
  await page.locator("#run-text-area").fill(`# Four pages\n\n\`\`\`dynamo\nsetup nodes=5\n\`\`\`\n\n${pages}`);
  await page.locator("dialog [type=submit]").click();
  await hand.double(await reached(button(page, "Next")));
  await expect(page.getByRole("heading", { name: "Page 3" })).toBeVisible();
});

journey("switches and buttons that fold take both clicks", { hash: "#free", ...LAPTOP }, async ({ page }) => {
  const hand = await handOn(page);
  await hand.double(await reached(page.getByRole("switch", { name: "Sloppy quorum" })));
  await expect(page.getByRole("switch", { name: "Sloppy quorum" })).toBeChecked();
  await hand.double(await centre(button(page, "Tools")));
  await expect(page.locator(".tool-list")).toBeHidden();
});

// What a finger hits in the name and the middle of each node, and how much belongs to its power button.
const targets = (page) => page.locator(".power:not(.corner)").evaluateAll((buttons) => buttons.map((power) => {
  const node = power.dataset.id.split(".")[1];
  const idAt = (x, y) => document.elementFromPoint(x, y)?.closest("[data-id]")?.dataset.id ?? "";
  const name = [...document.querySelectorAll(".stage .name")].find((it) => it.textContent === node).getBoundingClientRect();
  const tile = document.querySelector(`[data-id="stop.${node}"]`).getBoundingClientRect();
  // No finger hits the exact middle.
  const middle = [tile.x + tile.width / 2 + 5, tile.y + tile.height / 2];
  const hits = [[name.left + 1, name.y + name.height / 2], [name.right - 1, name.y + name.height / 2], middle].map((point) => idAt(...point));
  const reach = document.querySelector(`[data-id="power.${node}.reach"]`).getBoundingClientRect();
  const corners = [reach.left + 1, reach.right - 1].flatMap((x) => [reach.top + 1, reach.bottom - 1].map((y) => idAt(x, y)));
  return { node, hits, corners, side: Math.min(reach.width, reach.height) };
}));

journey("a finger selects a node by its name or its middle, and has 44 px for its power button", { hash: "#free", ...PHONE }, async ({ page }) => {
  const hand = await handOn(page);
  const { x, y } = await centre(page.locator("[data-id='power.n1']"));
  await hand.press({ x: x + 25, y: y - 20 });
  await rested(page);
  await hand.press(await centre(page.locator("[data-id='stop.n4']")));
  await page.getByRole("heading", { name: "Node n4" }).waitFor();
  assert.deepEqual((await text(page)).match(/crash n\d/g), ["crash n1"]);
  await back(page).click();

  for (const script of ["setup textbook", "setup textbook\nput basket milk", "setup nodes=4 positions=even\nput session tok\ncrash n2"]) {
    await openAt(page, script, 5_000_000);
    const found = await targets(page);
    assert.ok(found.length >= 1, script);
    for (const { node, hits, corners, side } of found) {
      assert.ok(hits.every((id) => id === `stop.${node}`), `${script}: ${node} has ${hits}`);
      assert.ok(side >= 43.5 && !corners.includes(`stop.${node}`), `${script}: ${node} has ${side} px and ${corners}`);
    }
  }
});

journey("the label of a conflict opens the merge, and is flat while there is none to open", { hash: "#free", ...PHONE }, async ({ page }) => {
  const hand = await handOn(page);
  const label = page.locator(".conflict-plate");
  await openAt(page, "setup textbook\nat 0s c1 put basket milk\nat 0s c2 put basket tea", 1_000_000);
  await expect(label).toHaveCSS("stroke", "none");
  await hand.press(await centre(label));
  await expect(page.locator(".card-room, .merge")).toHaveCount(0);
  await perform(page, "Get");
  await expect(label).not.toHaveCSS("stroke", "none");
  await hand.press(await centre(label));
  await expect(page.locator(".merge")).toBeVisible();
});

hostJourney("a swipe that scrolls the page around an embed changes nothing, and one along the time bar seeks", async ({ browser, origin, url }) => {
  const host = await serveText(`<!doctype html><meta name="viewport" content="width=device-width"><title>Host</title>
    <body style="margin: 0; height: 3000px"><iframe src="${url}?embed#free" style="border: 0; width: 100%; height: 600px"></iframe>`);
  try {
    const { page } = await openTab(browser, [origin, host.origin], { ...PHONE, reducedMotion: "reduce" });
    await page.goto(host.origin);
    const frame = await (await page.waitForSelector("iframe")).contentFrame();
    await frame.waitForFunction(() => globalThis.dynamo, null, { polling: 50 });
    await openAt(frame, "put basket milk\nget basket", 1_000_000);
    const hand = await handOn(page);
    const before = [await moment(frame), await text(frame)];
    for (const part of [".range", ".stage-field"]) {
      await page.evaluate(() => scrollTo(0, 0));
      const { x, y, height } = await frame.locator(part).boundingBox();
      await hand.swipe({ x: x + 15, y: y + height - 10 }, 8, -120);
      await page.waitForFunction(() => scrollY > 50);
      assert.deepEqual([await moment(frame), await text(frame)], before, part);
    }
    await page.evaluate(() => scrollTo(0, 0));
    await hand.swipe(await centre(frame.locator(".range")), -200, 4);
    await expect.poll(async () => (await moment(frame)).micros).toBe(0);
  } finally {
    host.stop();
  }
});

journey("on the page, a tap on the time bar goes to its step, and a sideways swipe draws a partition", { hash: "#free", ...PHONE }, async ({ page }) => {
  const hand = await handOn(page);
  await openAt(page, "setup textbook\nput basket milk\nget basket", 1_000_000);
  const bar = await page.locator(".range").boundingBox();
  await hand.press({ x: bar.x + 15, y: bar.y + bar.height / 2 });
  await expect(page.locator(".caption")).toContainText("Put succeeded");
  const ring = await page.locator(".stage-field").boundingBox();
  await hand.swipe({ x: ring.x + 3, y: ring.y + ring.height * 0.55 }, ring.width - 6, 0);
  assert.equal(await count(page, / cut /g), 1);
});

// Records the controls that the page replaces by ones just like them.
const watchRemounts = (page) => page.evaluate(() => {
  const controlsIn = (nodes) => [...nodes].filter((it) => it instanceof HTMLElement)
    .flatMap((it) => [it, ...it.querySelectorAll("*")]).filter((it) => it.matches("button, input, select, textarea, summary") && !it.closest(".log-rows, li:has(.log-row)"));
  const nameOf = (it) => `${it.localName} ${it.id || it.ariaLabel || it.textContent}`;
  globalThis.remounted = new Set();
  new MutationObserver((changes) => {
    const added = new Set(changes.flatMap((change) => controlsIn(change.addedNodes)).map(nameOf));
    for (const control of changes.flatMap((change) => controlsIn(change.removedNodes))) {
      if (!control.isConnected && added.has(nameOf(control))) globalThis.remounted.add(nameOf(control));
    }
  }).observe(document.body, { childList: true, subtree: true });
});

journey("playback replaces no control that stays on the screen", { hash: "#free", frame: 500 }, async ({ page }) => {
  await holdFrames(page);
  await watchRemounts(page);
  await openAt(page, `setup textbook\nat 0s workload clients=3 rate=20 reads=0.5 keys=3 length=9s
at 1s crash n2\nat 2s cut n1 n3 from n4 n5\nat 3s slow n4 10\nat 4s heal\nat 5s restart n2`, 0);
  const tabs = await page.getByRole("tab").all();
  for (const tab of tabs) {
    await tab.click();
    await seek(page, 100_000);
    await page.evaluate(() => globalThis.remounted.clear());
    // Playback pauses after each fault.
    while ((await moment(page)).micros < 6_000_000) {
      if (await button(page, "Play").count() > 0) await button(page, "Play").click();
      await playFor(page, 2_000);
    }
    assert.deepEqual(await page.evaluate(() => [...globalThis.remounted]), [], await tab.textContent());
  }
});

journey("under traffic the log holds still under the pointer and once it is scrolled", { hash: "#free", frame: 300, ...LAPTOP }, async ({ page }) => {
  await holdFrames(page);
  await page.getByRole("switch", { name: "Traffic" }).click();
  await tool(page, "Log");
  await playFor(page, 3_000);
  const rows = page.locator(".log-rows");
  const changes = async () => {
    const before = await rows.textContent();
    await playFor(page, 900);
    return await rows.textContent() !== before;
  };
  assert.equal(await changes(), true);
  await rows.hover();
  assert.equal(await changes(), false);
  await page.mouse.wheel(0, -100);
  await expect.poll(() => rows.evaluate((list) => list.scrollTop)).toBe(-100);
  await page.mouse.move(0, 0);
  assert.equal(await changes(), false);
  assert.equal(await rows.evaluate((list) => list.scrollTop), -100);
  await button(page, "Later").click();
  assert.equal(await changes(), true);

  await page.locator(".log-row").last().hover();
  await page.mouse.down();
  await playFor(page, 900);
  await page.mouse.up();
  await expect(button(page, "Play")).toBeVisible();
});
