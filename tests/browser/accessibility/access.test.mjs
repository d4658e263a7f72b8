// Announcements, the keyboard focus and shortcuts.
import assert from "node:assert/strict";
import { focusIsVisible, listen } from "../helpers/access.mjs";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { reach } from "../helpers/keys.mjs";
import { button, moment, onRing, rested, text } from "../helpers/page.mjs";
import { begun } from "../helpers/support.mjs";

const FREE = { hash: "#free" };
const lesson = (step) => ({ hash: `#lesson=a-write-while-a-node-is-dead&step=${step}` });

async function keys(page, names) {
  for (const name of names.split(" ")) await page.keyboard.press(name);
}

/** Returns a function that presses a button and expects exactly one announcement. */
async function speaking(page) {
  const heard = await listen(page);
  return async (name, expected) => {
    await button(page, name).press("Enter");
    expect(await heard()).toEqual([expect.stringMatching(expected)]);
    await focusIsVisible(page, name);
  };
}

journey("each action of free play is announced once, in whole sentences", FREE, async ({ page }) => {
  const says = await speaking(page);
  await keys(page, "Tab Tab Enter");
  await expect(button(page, "Crash a replica")).toBeFocused();
  await says("Crash a replica", /^n3 crashes\. n3 is down\.$/);
  await says("Put", /^Put succeeded in \d+ ms\. A milk\. Acknowledged by n1 and n2, later by n4 \(hint for n3\)\. A hint for n3 waits on n4\.$/);
  await expect(page.locator(".ring-summary")).toHaveAccessibleName(/n3 down.*n1 has A.*n3 has nothing\. n4 has A as a hint for n3/);
  await says("Restart n3", /^Handoff complete[^.]*\. All nodes are up, and replicas agree\.$/);
  await button(page, "Create a conflict").press("Enter");
  await says("Put both", /2 siblings.*Next: Merge siblings\.$/);
  await expect(button(page, "Create a conflict")).toBeFocused();
  await says("Merge siblings", /^c1 merges 2 siblings of “basket”\. 2 rows are open.*apply a rule.*\.$/);
  await says(/^Union/, /^Merged version D milk.*put the merged value\.$/);
  await says("Put merged value", /^Put succeeded/);
  await expect(page).toHaveTitle("Free play · Dynamo Playground");
  await says("Tour", /Next: Crash n2 and n3\.$/);
  await says("Crash n2 and n3", /^n2 and n3 crash\..* Next: it succeeds, or it fails\.$/);
  await says("It fails", /The run says otherwise: it succeeds\. /);
});

journey("the end of an action is not announced before its render has finished", FREE, async ({ page }) => {
  const heard = await listen(page);
  await page.keyboard.press("Shift");
  await page.evaluate(async () => {
    const line = document.body.appendChild(document.createElement("p"));
    Object.assign(line.dataset, { say: "result", busy: "" });
    dispatchEvent(new Event("dynamo:rendered"));
    delete line.dataset.busy;
    line.textContent = "Interim";
    // On a slow device, the announcer's timer fires between a render and its effects.
    await new Promise((effects) => setTimeout(effects, 300));
    line.textContent = "Final";
    dispatchEvent(new Event("dynamo:rendered"));
  });
  expect(await heard()).toEqual(["Final."]);
});

journey("a lesson announces the verdict, and a new step focuses its heading", lesson(3), async ({ page }) => {
  const says = await speaking(page);
  await says("Once n3 has timed out", /^Incorrect\. Waiting[^.]*\..* The answer: Without waiting for n3\./);
  await says("Next", /^A put goes to N = 3 .* the write quorum\./);
  await expect(page.getByRole("heading", { name: "The write quorum" })).toBeFocused();
  await expect(page).toHaveTitle(/^The write quorum · Write availability/);
  await says("See what happens", /stands in as a fallback.*Next: go to the next step\.$/);
  await says("Next", /^Crash as few nodes/);
  await expect(page.locator(":is(.lesson, .lesson *):is([aria-live], [role=status])")).toHaveCount(0);

  // The skip links lead to the ring and back.
  await keys(page, "Tab Enter Tab Tab");
  for (const node of ["n2", "n4", "n5"]) {
    await reach(page, onRing(page, node));
    await keys(page, "Enter");
    await says(`Crash ${node}`, /crash/);
    await keys(page, "Escape");
    await expect(onRing(page, node)).toBeFocused();
  }
  await reach(page, page.locator(".stage-room").getByRole("link", { name: "Skip to the controls" }));
  await keys(page, "Enter");
  await expect(page.getByLabel("Node", { exact: true })).toBeFocused();
  await says("Put", /put times out: .* were down.* Goal reached\. Four of five/);
  await expect(button(page, "Next")).toBeFocused();
});

journey("shortcuts can be turned off, work on a Cyrillic layout, and leave an input method alone", FREE, async ({ page }) => {
  await onRing(page, "n2").press("Enter");
  const heading = page.getByRole("heading", { name: "Node n2" });
  await heading.dispatchEvent("keydown", { key: "Escape", isComposing: true });
  await heading.dispatchEvent("keydown", { key: "л", code: "KeyK" });
  assert.match(await text(page), /crash n2/);
  await heading.dispatchEvent("keydown", { key: "я", code: "KeyZ", ctrlKey: true });
  assert.doesNotMatch(await text(page), /crash/);

  await keys(page, "?");
  await page.getByRole("switch", { name: "Single-key shortcuts" }).uncheck();
  await page.reload();
  await begun(page);
  await onRing(page, "n2").press("Enter");
  await keys(page, "k f p ?");
  assert.doesNotMatch(await text(page), /crash/);
  await expect(page.locator("dialog, .twin-rings, [data-presenting]")).toHaveCount(0);
});

journey("when zoomed, PageDown shows the whole question before its answer", { ...lesson(3), viewport: { width: 683, height: 340 } }, async ({ page }) => {
  const [last, start] = [page.locator(".lesson-answer").last(), await moment(page)];
  await expect(last).not.toBeInViewport({ ratio: 1 });
  await keys(page, "PageDown");
  await rested(page);
  assert.deepEqual(await moment(page), start);
  await expect(last).toBeInViewport();
  await expect(async () => {
    await keys(page, "PageDown");
    assert.notDeepEqual(await moment(page), start);
  }).toPass({ intervals: [50] });
});

journey("in a presented lesson Space and the arrows stop at a question", lesson(1), async ({ page }) => {
  await keys(page, "p");
  const puts = () => page.evaluate(() => dynamo.trace().filter((it) => it.event.OperationEnded).length);
  for (const [key, heading, ended] of [["Space", /^A store/, 1], ["ArrowRight", /^A node crashes/, 1], ["Shift+ArrowRight", /succeed\?$/, 1],
    ["ArrowLeft", /^A node crashes/, 1], ["Space", /succeed\?$/, 1], ["ArrowDown", /succeed\?$/, 2]]) {
    await keys(page, key);
    await rested(page);
    await expect(page.locator("[data-presenting] h1:visible")).toHaveText(heading);
    assert.equal(await puts(), ended, key);
  }
});

journey("the ring follows the font size, and Remove keeps its place under traffic", { ...FREE, frame: 0 }, async ({ page }) => {
  await page.getByRole("radio", { name: "All keys" }).check();
  const place = await button(page, "Remove n5").boundingBox();
  await page.getByRole("switch", { name: "Traffic" }).check();
  await button(page, "Pause").click();
  await page.getByRole("radio", { name: "All keys" }).check();
  expect(await button(page, "Remove n5").boundingBox()).toEqual({ ...place, y: expect.closeTo(place.y, -1) });
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.evaluate(() => { document.documentElement.style.fontSize = "24px"; });
  await expect.poll(() => page.locator(".stage-field > .stage").first().evaluate((it) => it.getScreenCTM().a)).toBeCloseTo(1.5, 1);
});
