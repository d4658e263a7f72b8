// While the key and the membership stay the same, only messages move, and every sentence is whole.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { THREE_DATA_CENTRES } from "../helpers/data-centres.mjs";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, chooseClient, cleanInBothThemes, notice, rested, seek, text } from "../helpers/page.mjs";
import { eachSeed, randomIntegers } from "../helpers/seeds.mjs";
import { FREE, mode, perform, rendered } from "../helpers/views.mjs";

const LAPTOP = { ...FREE, viewport: { width: 1280, height: 585 } };
const PHONE = { ...FREE, viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
// The option keeps the controls of the README's address when the test opens a script.
const EMBED = { hash: "?embed&controls=all#free", viewport: { width: 800, height: 560 } };
// After its fixed beginning, a story has so many random clicks.
const RANDOM_CLICKS = 2;
// A client's tile grows and shrinks within its seat, by at most so many pixels.
const SEAT = 36;

// Runs in the page: the places of the ring, its nodes and clients, and the controls.
function places() {
  const all = {};
  const note = (name, element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    all[name] = [x + width / 2, y + height / 2];
  };
  note("the ring", document.querySelector(".stage-field"));
  for (const tile of document.querySelectorAll(".stage :is(.node, .client, .site)")) note(tile.dataset.id, tile);
  const controls = document.querySelectorAll(":is(.write, .cluster, .action-row, .transport, .modes) :is(button, input, select, textarea, summary)");
  // A phone has the offer of a replay below the switches, where it makes room for itself.
  const passing = ".write > .pane *, #merge-open, .status-remedies *, .status-toggle, .is-compact > .cluster > :last-child *";
  for (const control of [...controls].filter((it) => it.checkVisibility() && !it.matches(passing))) {
    const name = control.id || control.ariaLabel || control.textContent || control.value;
    note(name.replace(/^Heal$/, "Partition").replace(/\d/g, "#"), control);
  }
  return all;
}

// Runs in the page: the sentences and labels that an edge or an ellipsis cuts off.
function truncated() {
  const texts = document.querySelectorAll(".status-text > p, .status-bar > * > button, .caption, .stage-notes p, #merge-open");
  return [...texts].filter((it) => it.checkVisibility({ visibilityProperty: true })).filter((element) => {
    const range = new Range();
    range.selectNodeContents(element);
    const ink = range.getBoundingClientRect();
    // What lies outside a pane that scrolls is not cut off.
    for (let frame = element; ink.width > 0 && frame && !frame.matches(".pane-body"); frame = frame.parentElement) {
      const [box, { overflow, display }] = [frame.getBoundingClientRect(), getComputedStyle(frame)];
      const excess = Math.max(ink.right - box.right, box.left - ink.left, ink.bottom - box.bottom - 2, box.top - ink.top - 2);
      if (overflow !== "visible" && display !== "contents" && excess > 1) return true;
    }
    return false;
  }).map((it) => `“${it.textContent}” is cut off`);
}

// Does something, and returns what has moved or is cut off once playback rests.
async function faultsOf(page, act) {
  const before = await page.evaluate(places);
  await act();
  await rested(await rendered(page));
  const after = await (await rendered(page)).evaluate(places);
  const moved = Object.keys(before).filter((name) => name in after).filter((name) => {
    const distance = Math.hypot(after[name][0] - before[name][0], after[name][1] - before[name][1]);
    return distance > (name.startsWith("client.") ? SEAT : 1);
  });
  return [...moved.map((name) => `${name} moved from ${before[name]} to ${after[name]}`), ...await page.evaluate(truncated)];
}

async function press(page, control) {
  await control.scrollIntoViewIfNeeded();
  return faultsOf(page, () => control.click());
}

// An embed has some fields under More.
async function inForm(page, act) {
  const more = (await rendered(page)).locator("[aria-controls=more-panel]");
  const isEmbed = await more.count() > 0;
  if (isEmbed) await more.click();
  await act();
  if (isEmbed) await more.click();
  await drawn(page);
}

// Until a new size of the stage has been reported and drawn.
const drawn = (page) => page.waitForFunction(() => {
  const field = document.querySelector(".stage-field");
  const { width, height } = field.querySelector(".stage").viewBox.baseVal;
  return Math.abs(width / height - field.clientWidth / field.clientHeight) < 0.01;
});

// A key in one of so many equal ranges.
function keyIn(range, count, below) {
  for (;;) {
    const key = `k${below(1000)}`;
    if (Math.floor(createHash("md5").update(key).digest().readUInt32BE() / 2 ** 32 * count) === range) return key;
  }
}

// The Partition button chooses other sides while a node is down or under other settings, and those
// may move a client. So each story divides a healthy cluster first.
function story(page, below, isEmbed) {
  const any = (list) => list[below(list.length)];
  const requests = ["Put", "Put", "Get"];
  const later = [...requests, "Crash a replica", "Crash a replica", ...isEmbed ? [] : ["Undo", "Sloppy quorum"]];
  const names = ["Put", "Partition", any(requests), "Heal", "Crash a replica", "Put", ...Array.from({ length: RANDOM_CLICKS }, () => any(later))];
  return names.map((name) => [name, name === "Sloppy quorum" ? page.getByRole("switch", { name }) : button(page, name)]);
}

for (const [name, screen] of [["a laptop", LAPTOP], ["a phone", PHONE], ["the README's embed", EMBED]]) {
  for (const nodes of [5, 7]) {
    eachSeed(import.meta, 1, (seed) => journey(`on ${name} ${nodes} nodes, their clients and the controls hold still`, screen, async ({ page }) => {
      const below = randomIntegers(seed, name, nodes);
      const start = (await text(page)).replace(/nodes=5/, `nodes=${nodes}`);
      const faults = [];
      const firsts = new Set();
      for (let range = 0; range < nodes; range += 1) {
        const key = keyIn(range, nodes, below);
        await page.evaluate((script) => dynamo.open(script), start);
        await inForm(page, () => page.getByLabel("Key", { exact: true }).fill(key));
        await expect(page.locator(".stage-field")).toContainText(key);
        for (const [index, [action, control]] of story(page, below, screen === EMBED).entries()) {
          if (["Put", "Get"].includes(action)) await inForm(page, () => chooseClient(page, `c${1 + below(2)}`));
          const found = await press(page, control);
          // The first request ends the pause after typing, and so seats everybody for the new key.
          if (index > 0) faults.push(...found.map((fault) => `${key}, click ${index + 1} (${action}): ${fault}`));
          else firsts.add((await page.locator(".stage .node.primary").evaluateAll((all) => all.map((it) => it.dataset.id))).join());
        }
      }
      assert.deepEqual(faults, []);
      assert.equal(firsts.size, nodes, "the keys are in all ranges");
    }));
  }

  eachSeed(import.meta, 1, (seed) => journey(`on ${name} three data centres, their clients and the controls hold still`, screen, async ({ page }) => {
    const below = randomIntegers(seed, name);
    await page.evaluate((script) => dynamo.open(script), THREE_DATA_CENTRES);
    await drawn(await rendered(page));
    await expect(page.locator(".stage .site")).toHaveCount(3);
    const faults = [];
    for (const [index, [action, control]] of story(page, below, true).entries()) {
      if (["Put", "Get"].includes(action)) await inForm(page, () => chooseClient(page, `c${1 + below(3)}`));
      faults.push(...(await press(page, control)).map((fault) => `click ${index + 1} (${action}): ${fault}`));
    }
    assert.deepEqual(faults, []);
  }));
}

journey("on a phone N, R and W are in view, and open in the place of the fields", PHONE, async ({ page }) => {
  await perform(page, "Put");
  const numbers = page.getByRole("button", { name: /^N3 R2 W\d$/ });
  const value = page.locator("#put-value");
  const sloppy = page.getByRole("switch", { name: "Sloppy quorum" });
  const place = await numbers.boundingBox();
  await numbers.tap();
  await expect(numbers).toHaveAttribute("aria-expanded", "true");
  await expect(value).toBeHidden();
  for (const it of [sloppy, button(page, "Put"), button(page, "Get"), page.locator(".write-result .ending")]) await expect(it).toBeInViewport({ ratio: 1 });
  assert.deepEqual(await faultsOf(page, () => sloppy.tap()), []);
  await expect(page.locator(".write .replay-offer-button")).toBeInViewport({ ratio: 1 });
  await page.locator(".quorum-row select").last().selectOption("3");
  await expect(numbers).toHaveText("N3 R2 W3");
  await expect(page.getByRole("switch", { name: "Last write wins" })).toBeVisible();
  assert.deepEqual(await numbers.boundingBox(), place);
  await numbers.tap();
  await expect(value).toBeInViewport({ ratio: 1 });

  // An error brings its field back.
  await page.locator("#put-key").fill("");
  await numbers.tap();
  await button(page, "Get").tap();
  await expect(page.locator("#put-key")).toBeVisible();
});

journey("on a phone a notice lies over the picture, and only its button takes the pointer", PHONE, async ({ page }) => {
  await drawn(page);
  const refused = () => page.evaluate(() => { location.hash = "#run=not-a-link"; });
  assert.deepEqual(await faultsOf(page, async () => { await refused(); await notice(page).waitFor(); }), []);
  const isHit = (locator) => locator.evaluate((it) => {
    const { x, y, width, height } = it.getBoundingClientRect();
    return it.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });
  assert.deepEqual([await isHit(notice(page).getByRole("alert")), await isHit(button(page, "Dismiss"))], [false, true]);
  assert.deepEqual(await press(page, button(page, "Dismiss")), []);
});

for (const [name, screen] of [["a laptop", LAPTOP], ["a phone", PHONE]]) {
  journey(`on ${name} a field's error moves no control`, screen, async ({ page }) => {
    await inForm(page, () => page.getByLabel("Key", { exact: true }).fill(""));
    assert.deepEqual(await press(page, button(page, "Put")), []);
    await expect(page.locator(".write").getByRole("alert")).toBeInViewport({ ratio: 1 });
  });
}

journey("on a laptop the Traffic switch stays under the pointer", LAPTOP, async ({ page }) => {
  const traffic = page.getByRole("switch", { name: "Traffic" });
  const { x, y, width, height } = await traffic.boundingBox();
  for (const checked of [true, false]) {
    await page.mouse.click(x + width / 2, y + height / 2);
    await expect(traffic).toBeChecked({ checked });
    await rendered(page);
  }
});

journey("no length of the key moves a field", { ...FREE, viewport: { width: 1366, height: 641 } }, async ({ page }) => {
  const boxes = () => Promise.all(["#put-key", "#put-value"].map((field) => page.locator(field).boundingBox()));
  const before = await boxes();
  for (const key of ["inventory", "k".repeat(40)]) {
    await page.locator("#put-key").fill(key);
    await rendered(page);
    assert.deepEqual(await boxes(), before, key);
  }
});

journey("New cluster asks for its size, keeps the mode, and is undone", LAPTOP, async ({ page }) => {
  await perform(page, "Put");
  await mode(page, "Gossip");
  await button(page, "New cluster").press("Enter");
  await expect(page.getByRole("dialog").getByRole("button", { name: /nodes$/ }).first()).toHaveText("5 nodes");
  await expect(button(page, "5 nodes")).toBeFocused();
  await cleanInBothThemes(page, "the sizes", { part: "#new-cluster" });
  await button(page, "9 nodes").press("Enter");
  await expect(page.locator(".stage-field")).toHaveAttribute("data-nodes", "9");
  await expect(page.getByRole("radio", { name: "Gossip" })).toBeChecked();
  await expect(button(page, "New cluster")).toBeFocused();
  await perform(page, "Undo");
  assert.match(await text(page), /nodes=5[^]* put /);
});

journey("Merge siblings is whole below a figure's long result", { hash: "#open=figure-3", viewport: { width: 1440, height: 790 } }, async ({ page }) => {
  const merge = page.locator("#merge-open");
  await rested(page);
  await seek(page, 0);
  for (let steps = 0; steps < 12 && await merge.count() === 0; steps += 1) await perform(page, "Next step");
  await expect(merge).toBeInViewport({ ratio: 1 });
});

journey("on a phone an answered problem shows its own ring with the answer", { ...PHONE, hash: "#practice=preference-list:1&seed=7" }, async ({ page }) => {
  for (const part of await page.locator("fieldset").all()) await part.locator("label").first().click();
  await perform(page, "Submit");
  const ring = page.getByRole("img", { name: /^The ring of the problem/ });
  const primaries = (await page.locator(".problem-answers b").first().textContent()).split(", ");
  await expect(ring).toBeInViewport({ ratio: 1 });
  assert.deepEqual((await ring.locator(".is-token.is-answer").allTextContents()).sort(), primaries.sort());
  await expect(page.locator(".stage-field")).toBeHidden();
  await seek(page, 150_000);
  await expect(page.locator(".stage-field")).toBeVisible();
  // Its numbers are positions, and never ranks.
  await expect(page.locator(".stage .count-number").first()).toBeVisible();
  await expect(page.locator(".stage text.place").first()).toBeAttached();
  await expect(page.locator(".stage .place:visible")).toHaveCount(0);
});
