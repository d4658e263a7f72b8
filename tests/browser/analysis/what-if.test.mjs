// The run beside its replay under other settings.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { answer, ask, button, card, cleanInBothThemes, fits, onRing, rested, text, tool } from "../helpers/page.mjs";
import { FREE, openAt, perform } from "../helpers/views.mjs";

const PHONE = { ...FREE, viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
const replay = (page) => page.getByRole("region", { name: "Replay" });
const rings = (page) => replay(page).locator(".replay-ring svg");

// A put that only fallbacks can confirm, and then a strict quorum.
async function askAboutStrict(page) {
  for (const name of ["Put", "Crash a replica", "Crash a replica", "Put"]) await perform(page, name);
  await page.getByRole("switch", { name: "Sloppy quorum" }).click();
  await rested(page);
  const own = await text(page);
  await button(page, "What if it had been strict all along?").click();
  await expect(replay(page).getByRole("heading", { level: 2 })).toHaveText("First difference: put B");
  return own;
}

journey("a change of the quorum leads to its first difference, and back", FREE, async ({ page }) => {
  const own = await askAboutStrict(page);
  await expect(replay(page).getByRole("heading", { level: 3 })).toHaveText([/^Your run: sloppy Succeeded/, /^Replay: strict Timed out/]);
  await expect(rings(page).first()).toContainText("hint for n3");
  await expect(rings(page).last()).not.toContainText("hint for");
  await cleanInBothThemes(page);
  await page.keyboard.press("ArrowLeft");
  await expect(replay(page)).toContainText("Step 3 of 4: crash n2");
  assert.equal(await text(page), own);
  await expect(button(page, /^What if/)).toHaveCount(0);
  await page.keyboard.press("Escape");
  await expect(replay(page)).toHaveCount(0);
  await expect(button(page, /^What if/)).toBeFocused();

  await button(page, "What if it had been strict all along?").click();
  await button(page, "Continue from the replay").click();
  assert.match(await text(page), /^setup .*mode=strict/m);
  assert.doesNotMatch(await text(page), /set mode/);
  await page.keyboard.press("Control+z");
  assert.equal(await text(page), own);
});

journey("a reload keeps the replay, and a command returns to the user's run", FREE, async ({ page }) => {
  await askAboutStrict(page);
  await page.reload();
  await button(page, "Previous").waitFor();
  await expect(button(page, "Get")).toBeHidden();
  await page.evaluate(() => dynamo.act("c1 get basket"));
  await expect(replay(page)).toHaveCount(0);
  assert.match(await text(page), /set mode=strict\n.* get basket/);
});

const STALE = "setup textbook\nput basket tea\ncrash n1 n2\nput basket milk\ncrash n3 n4 n5\nrestart n1 n2\nget basket";

journey("any result is replayed with another setting, and Back returns to its steps", FREE, async ({ page }) => {
  await openAt(page, STALE, 20_000_000);
  await answer(page).getByRole("button", { name: "Why?" }).click();
  await expect(card(page).getByRole("heading", { level: 2 })).toBeFocused();
  await expect(card(page).locator(".reason").last()).toHaveAttribute("aria-current", "step");
  await button(card(page), "the quorum had been strict").waitFor();
  await button(card(page), "Another setting").click();
  await cleanInBothThemes(page);
  await button(card(page), "R had been 1").press("Enter");
  await expect(replay(page).getByRole("heading", { level: 2 })).toHaveText(/^Same result: .*get/);
  await expect(page.locator("[data-region=panel], [data-region=side]")).toHaveCount(0);

  await button(replay(page), "Another setting").press("Enter");
  await expect(button(replay(page), "R had been 1")).toHaveAttribute("aria-current", "true");
  await cleanInBothThemes(page);
  await button(replay(page), "the quorum had been strict").press("Enter");
  await expect(replay(page)).toContainText("is not stale, because B was never acknowledged");
  await expect(button(replay(page), "Another setting")).toBeFocused();
  await page.keyboard.press("Enter");
  await page.keyboard.press("Escape");
  await expect(button(replay(page), "R had been 1")).toHaveCount(0);
  await page.keyboard.press("Escape");
  await expect(button(card(page), "R had been 1")).toBeFocused();
  await expect(card(page).locator(".reason").last()).toHaveAttribute("aria-current", "step");
});

journey("Why? opens with the crashes, and offers the run without each before the setting", FREE, async ({ page }) => {
  await openAt(page, "setup textbook mode=strict\ncrash n2 n3\nput basket milk via n1", 20_000_000);
  const own = await text(page);
  await answer(page).getByRole("button", { name: "Why?" }).click();
  await expect(card(page).locator(".opening")).toHaveText(/^n2 and n3 were down, and a strict quorum/);
  const offers = card(page).locator(".replays > button");
  await expect(offers).toHaveText(["n2 had not crashed", "n3 had not crashed", "the quorum had been sloppy"]);
  await button(page, "n3 had not crashed").click();
  await expect(replay(page).getByRole("heading", { level: 3 })).toHaveText([/^Your run Timed out/, /^Replay: if n3 had not crashed Succeeded/]);
  assert.equal(await text(page), own);
});

journey("a count of failed requests explains the latest one, and a narrow window keeps its comparison", { ...FREE, viewport: { width: 900, height: 700 } }, async ({ page }) => {
  await openAt(page, "setup textbook mode=strict\nat 0s crash n2 n3\nat 10ms workload rate=20 reads=0 length=2s", 3_000_000);
  await page.getByLabel("Same run with…").selectOption("sloppy quorum");
  await page.locator(".totals-table .is-failed").first().getByRole("button").click();
  await expect(card(page).locator(".opening")).toHaveText(/^n2 and n3 were down/);
  await expect(card(page).locator(".replays")).toHaveCount(0);
});

journey("an embed with all controls has the menu of settings", { hash: "?embed&controls=all#open=the-read-that-missed" }, async ({ page }) => {
  await page.evaluate(() => dynamo.seek(1_030_000));
  await onRing(page, "c2").click();
  await card(page).getByRole("button", { name: /^Get / }).first().click();
  await button(page, "Another setting").waitFor();
  await button(page, "the quorum had been strict").click();
  await expect(button(replay(page), "Another setting")).toBeVisible();
});

journey("an embed that is only watched has the one replay, and no menu", { hash: "?embed&controls=time#free&view=traffic", viewport: { width: 1100, height: 640 } }, async ({ page }) => {
  await openAt(page, "setup textbook mode=strict\nat 0s crash n2 n3\nat 10ms workload rate=20 reads=0 length=2s", 3_000_000);
  await button(page, "More about the chart").click();
  await page.getByRole("button", { name: /why\?$/ }).first().click();
  await button(page, "the quorum had been sloppy").waitFor();
  await expect(button(page, "Another setting")).toHaveCount(0);
  await button(page, "the quorum had been sloppy").click();
  await expect(page.locator(".totals").getByRole("columnheader")).toHaveText(["Strict quorum", "Sloppy quorum"]);
});

journey("a phone shows one ring, with a switch", PHONE, async ({ page }) => {
  await askAboutStrict(page);
  await expect(rings(page)).toHaveCount(1);
  await expect(rings(page)).not.toContainText("hint for");
  await replay(page).getByRole("button", { name: /^Your run/ }).tap();
  await expect(rings(page)).toContainText("hint for n3");
  await fits(page);
  await button(page, "Back to your run").tap();
  await expect(button(page, "Put")).toBeAttached();
});

journey("a phone on its side shows both rings and the sentence", { ...PHONE, viewport: { width: 734, height: 343 } }, async ({ page }) => {
  await askAboutStrict(page);
  await expect(rings(page)).toHaveCount(2);
  await expect(replay(page).getByText(/^In the replay/)).toBeInViewport({ ratio: 1 });
});

journey("Settings replays with a value that the run has changed, and applies several as one", FREE, async ({ page }) => {
  await ask(page, "Put", { key: "pet", value: "dog" });
  await page.getByRole("combobox", { name: /^W\b/ }).selectOption("3");
  await rested(page);
  await tool(page, "Settings");
  await button(page, "Replay").click();
  await expect(replay(page).getByRole("heading", { level: 3 })).toContainText(["Your run: W = 2", "Replay: W = 3"]);
  await button(page, "Back to your run").click();

  const before = await text(page);
  for (const [name, value] of [["n", "5"], ["r", "3"], ["w", "4"]]) await page.locator(`#set-${name}`).fill(value);
  await button(page, "Apply").click();
  await rested(page);
  assert.match(await text(page), /replicas 5\n.*set r=3\n.*set w=4/);
  await button(page, "Undo").click();
  assert.equal(await text(page), before);
});

journey("a sloppy quorum says that it needs hinted handoff", FREE, async ({ page }) => {
  await openAt(page, "setup textbook hinted-handoff=off", 1);
  await expect(page.getByText("A sloppy quorum needs hinted handoff")).toBeVisible();
});

const columns = (page) => page.getByRole("region", { name: "Totals" }).getByRole("columnheader");

journey("a comparison under traffic has an exit", { hash: "#open=sloppy-against-strict" }, async ({ page }) => {
  await expect(columns(page)).toHaveCount(2);
  await button(page, "Stop comparing").click();
  await expect(columns(page)).toHaveCount(0);
});

journey("under traffic, Replay in Settings compares, Present keeps the chart, and continuing replaces the run", FREE, async ({ page }) => {
  await openAt(page, "setup textbook\nat 0s workload rate=20 length=2s", 3_000_000);
  await tool(page, "Settings");
  await page.locator("#set-n").fill("5");
  await button(page, "Replay").click();
  await expect(columns(page)).toHaveText(["N = 3", "N = 5"]);
  await expect(page.getByLabel("Same run with…")).toHaveValue("N = 5");

  await page.keyboard.press("p");
  await expect(page.locator("html[data-presenting] .health-chart")).toBeInViewport();
  await expect(columns(page).last()).toBeInViewport();
  await page.keyboard.press("Escape");

  await button(page, "Continue from the replay").click();
  await expect(columns(page)).toHaveCount(0);
  assert.match(await text(page), / n=5 /);
});

async function compareTraffic(page) {
  await perform(page, "Partition");
  await page.getByRole("switch", { name: "Traffic" }).click();
  await page.getByLabel("Same run with…").selectOption("strict quorum");
}

journey("a phone, which compares traffic in its chart, has that exit too", { ...PHONE, frame: 130 }, async ({ page }) => {
  await compareTraffic(page);
  await expect(button(page, "Stop comparing")).toBeInViewport({ ratio: 1 });
  await button(page, "Stop comparing").tap();
  await expect(page.getByLabel("Same run with…")).toHaveValue("");
});

journey("Why? gives the stage to the run that it explains", { ...FREE, frame: 130 }, async ({ page }) => {
  await compareTraffic(page);
  await page.locator(".totals-table .is-failed button").first().click();
  await expect(page.locator(".traffic-stage")).toHaveCount(0);
  await expect(page.locator(".stage-frame")).toHaveCount(1);
  await expect(page.locator(".health-chart")).toHaveCount(0);
  await expect(page.locator(".ring-summary")).toHaveAccessibleName(/It shows only one request: c\d/);
  await page.keyboard.press("Escape");
  await expect(page.locator(".traffic-stage")).toBeVisible();
});

journey("while traffic plays, the chart has the counts of the figures", { ...FREE, frame: 130 }, async ({ page }) => {
  await compareTraffic(page);
  await expect(page.locator(".totals-table .is-headline .is-failed small")).toHaveCount(1);
  await expect(page.locator(".ring-summary")).not.toHaveAccessibleName(/No key is stored/);
  for (let frame = 0; frame < 10; frame++) {
    const [chart, totals] = await page.evaluate(async () => {
      await new Promise(requestAnimationFrame);
      const counts = (selector) => [...document.querySelectorAll(selector)].map((cell) => cell.textContent.match(/\d+/)[0]);
      const legend = [...document.querySelectorAll(".health-chart text")].flatMap((it) => it.textContent.match(/^[1-9]\d*(?= failed$)/) ?? []);
      return [legend, counts(".totals-table .is-headline .is-failed small")];
    });
    assert.deepEqual(chart, totals);
  }
});
