// Cuts by hand: a line across the ring or around some, or marks one by one; by mouse, pen, finger and
// keyboard.
import assert from "node:assert/strict";
import { journey } from "../helpers/journey.mjs";
import { fits, onRing, seek, text, tool } from "../helpers/page.mjs";
import { openAt } from "../helpers/views.mjs";

const PHONE = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true };

// Five nodes on the ring, with n1 at the top.
const openRing = (page) => openAt(page, 'setup nodes=5 positions="n1: 0, n2: 20, n3: 40, n4: 60, n5: 80"', 50_000);

// Where some stand on the screen.
async function places(page, names) {
  const boxes = [];
  for (const name of names) {
    const box = await onRing(page, name).boundingBox();
    boxes.push({ x: box.x + box.width / 2, y: box.y + box.height / 2, size: Math.min(box.width, 60) });
  }
  return boxes;
}

// Places on a line around some that stand beside each other.
async function around(page, names) {
  const spots = await places(page, names);
  const mean = (of) => spots.map(of).reduce((a, b) => a + b) / spots.length;
  const [x, y] = [mean((it) => it.x), mean((it) => it.y)];
  const radius = Math.max(...spots.map((it) => Math.hypot(it.x - x, it.y - y) + it.size * 0.75));
  return Array.from({ length: 33 }, (_, step) => {
    // It starts at the top, where no node is.
    const angle = (step / 32 - 0.25) * 2 * Math.PI;
    return { x: x + radius * Math.cos(angle), y: y + radius * Math.sin(angle) };
  });
}

async function drawWithMouse(page, line) {
  await page.mouse.move(line[0].x, line[0].y);
  await page.mouse.down();
  for (const { x, y } of line) await page.mouse.move(x, y);
}

async function drawWith(page, line, pointer) {
  const session = await page.context().newCDPSession(page);
  const touch = (type, points) => session.send("Input.dispatchTouchEvent", { type, touchPoints: points });
  const pen = (type, { x, y }) => session.send("Input.dispatchMouseEvent",
    { type, x, y, button: "left", buttons: type === "mouseReleased" ? 0 : 1, clickCount: 1, pointerType: "pen" });
  if (pointer === "touch") {
    await touch("touchStart", [line[0]]);
    for (const point of line) await touch("touchMove", [point]);
    await touch("touchEnd", []);
  } else {
    await pen("mousePressed", line[0]);
    for (const point of line) await pen("mouseMoved", point);
    await pen("mouseReleased", line.at(-1));
  }
}

// A line across the ring, between n1, n2 and n5 above and n3 and n4 below.
async function across(page) {
  const { x, y, width, height } = await page.getByRole("group", { name: /^The ring/ }).boundingBox();
  return [0.03, 0.2, 0.4, 0.6, 0.8, 0.9].map((share) => ({ x: x + width * share, y: y + height * 0.62 }));
}

// Takes the hand out that marks and cuts.
async function takeOut(page) {
  await tool(page, "Faults and partitions");
  await page.getByRole("button", { name: "Draw a partition" }).click();
}

journey("a line across the ring cuts the network, a press on its mark heals it", async ({ page }) => {
  await openRing(page);
  await drawWithMouse(page, await across(page));
  await page.mouse.up();
  assert.match(await text(page), /at 50ms cut n1 n2 n5 c1 from n3 n4\n/);
  await onRing(page, "Network partition").click();
  assert.match(await text(page), /cut n1 n2 n5 c1 from n3 n4\nat 5.* heal\n/);
});

journey("a line between nodes inside the ring partitions them", async ({ page }) => {
  await openAt(page, "setup nodes=5", 50_000);
  await drawWithMouse(page, await across(page));
  await page.mouse.up();
  assert.match(await text(page), /at 50ms cut n1 n4 n5 c1 from n2 n3\n/);
});

journey("a line around nodes cuts them off from the rest; while it is drawn they are marked", async ({ page }) => {
  await openRing(page);
  await drawWithMouse(page, await around(page, ["n3", "n4"]));
  assert.equal(await page.locator(".stage-field path.lasso:not(.idle)").count(), 1);
  assert.equal(await page.locator(".stage-field .knife-side").count(), 2);
  await page.mouse.up();
  assert.match(await text(page), /at 50ms cut n1 n2 n5 from n3 n4\n/);
  assert.equal(await page.locator(".stage-field .lasso").count(), 0);
  await page.getByRole("button", { name: "Undo" }).click();
  assert.doesNotMatch(await text(page), /cut /);
});

journey("a line around nobody or around all says so and cuts nothing", async ({ page }) => {
  await openRing(page);
  const before = await text(page);
  const [one, other] = await places(page, ["n1", "n3"]);
  const middle = { x: one.x, y: (one.y + other.y) / 2 };
  const ring = (radius) => Array.from({ length: 33 }, (_, step) => ({
    x: middle.x + radius * Math.cos(step / 5.1), y: middle.y + radius * Math.sin(step / 5.1) }));
  await drawWithMouse(page, ring(one.size * 1.2));
  assert.equal(await page.locator(".stage-field path.lasso.idle").count(), 1);
  await page.mouse.up();
  await page.getByText("No node is inside: draw around the nodes to isolate.").waitFor();
  await drawWithMouse(page, await around(page, ["n1", "n2", "n3", "n4", "n5"]));
  await page.mouse.up();
  await page.getByText("All nodes are inside: leave one out.").waitFor();
  assert.equal(await text(page), before);
});

journey("Escape lets go of a line before it cuts", async ({ page }) => {
  await openRing(page);
  const before = await text(page);
  await drawWithMouse(page, await around(page, ["n3", "n4"]));
  await page.keyboard.press("Escape");
  await page.mouse.up();
  assert.equal(await text(page), before);
});

journey("with the hand out a cut can be one way, and presses mark", async ({ page }) => {
  await openRing(page);
  await takeOut(page);
  const which = page.getByRole("combobox", { name: "Direction to block" });
  await which.selectOption("outgoing only");
  await drawWithMouse(page, await around(page, ["n3", "n4"]));
  await page.mouse.up();
  assert.match(await text(page), /at 50ms cut n3 n4 to n1 n2 n5\n/);
  await which.waitFor({ state: "detached" });
  await page.evaluate(() => dynamo.act("heal"));
  await takeOut(page);
  await which.selectOption("incoming only");
  for (const { x, y } of await places(page, ["n1", "n5"])) await page.mouse.click(x, y);
  await page.getByText("Marked: n1, n5.").waitFor();
  await page.getByRole("button", { name: "Isolate n1, n5" }).click();
  assert.match(await text(page), /cut n2 n3 n4 to n1 n5\n/);
});

journey("the keyboard marks and cuts, and Escape puts the hand away", async ({ page }) => {
  await openRing(page);
  await onRing(page, "n4").focus();
  await page.keyboard.press("x");
  await onRing(page, "n5").focus();
  await page.keyboard.press("Enter");
  await page.getByText("Marked: n4, n5.").waitFor();
  assert.equal(await page.locator(".stage-field .knife-side").count(), 2);
  await page.keyboard.press("c");
  assert.match(await text(page), /at 50ms cut n1 n2 n3 from n4 n5\n/);
  await onRing(page, "n2").focus();
  await page.keyboard.press("x");
  await page.getByText("Marked: n2.").waitFor();
  await page.keyboard.press("Escape");
  await page.getByText("Marked: n2.").waitFor({ state: "detached" });
  await page.keyboard.press("c");
  assert.equal((await text(page)).match(/ cut /g).length, 1);
});

journey("a pen draws a line that cuts", async ({ page }) => {
  await openRing(page);
  await drawWith(page, await around(page, ["n3", "n4"]), "pen");
  assert.match(await text(page), /at 50ms cut n1 n2 n5 from n3 n4\n/);
});

journey("on a phone a finger draws a line across the ring", PHONE, async ({ page }) => {
  await openRing(page);
  await drawWith(page, await across(page), "touch");
  assert.match(await text(page), /at 50ms cut n1 n2 n5 c1 from n3 n4\n/);
});

journey("on a phone a finger draws in every direction with the hand out", PHONE, async ({ page }) => {
  await openRing(page);
  await tool(page, "Faults and partitions");
  await page.getByRole("button", { name: "Draw a partition" }).tap();
  await fits(page);
  const line = await around(page, ["n3", "n4"]);
  // From above downwards: without the hand this would scroll.
  await drawWith(page, line, "touch");
  assert.match(await text(page), /at 50ms cut n1 n2 n5 from n3 n4\n/);
  assert.equal(await page.evaluate(() => scrollY), 0);
});

journey("on a phone taps mark, and the ring stays where it is meanwhile", PHONE, async ({ page }) => {
  await openRing(page);
  await tool(page, "Faults and partitions");
  await page.getByRole("button", { name: "Draw a partition" }).tap();
  await page.getByRole("combobox", { name: "Direction to block" }).waitFor();
  for (const { x, y } of await places(page, ["n1", "n2"])) await page.touchscreen.tap(x, y);
  await page.getByRole("button", { name: "Isolate n1, n2" }).tap();
  assert.match(await text(page), /at 50ms cut n3 n4 n5 from n1 n2\n/);
});
