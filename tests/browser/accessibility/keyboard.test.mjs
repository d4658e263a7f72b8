// The keys of the page, and whoever hears it, wants less motion or takes it along on paper.
import assert from "node:assert/strict";
import { journey } from "../helpers/journey.mjs";
import { answer, card, conflict, moment, onRing, rested, seek, settled, tool } from "../helpers/page.mjs";

const button = (page, name) => page.getByRole("button", { name, exact: true });

journey("arrows step from event to event, with Shift from step to step", async ({ page }) => {
  await page.keyboard.press("ArrowRight");
  const first = await moment(page);
  assert.ok(first.micros >= 100_000);
  await page.keyboard.press("ArrowRight");
  const second = await moment(page);
  assert.ok(second.micros > first.micros || second.after > first.after);
  await page.keyboard.press("ArrowLeft");
  assert.deepEqual(await moment(page), first);
  await page.keyboard.press("Shift+ArrowRight");
  await page.keyboard.press("Shift+ArrowRight");
  assert.ok((await moment(page)).micros > second.micros);
  await page.keyboard.press("Home");
  assert.equal((await moment(page)).micros, 0);
});

journey("Space plays and pauses, but types a blank in a field", { frame: 0 }, async ({ page }) => {
  await page.keyboard.press("Space");
  await button(page, "Pause").waitFor();
  await page.keyboard.press("Space");
  await button(page, "Play").waitFor();
  const value = page.getByLabel("Value", { exact: true });
  await value.fill("");
  await value.pressSequentially("a b");
  assert.equal(await value.inputValue(), "a b");
  await button(page, "Play").waitFor();
});

journey("? opens the help with every key, Escape closes it and gives the keyboard back", async ({ page }) => {
  await button(page, "Lessons").focus();
  await page.keyboard.press("?");
  const help = page.getByRole("dialog", { name: "Help" });
  await help.getByText("play or pause").waitFor();
  await page.keyboard.press("Escape");
  await help.waitFor({ state: "detached" });
  assert.ok(await button(page, "Lessons").evaluate((it) => it === document.activeElement));
});

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

journey("a phone's Back button closes the card, then the tool, and a merge, and stays on the page", PHONE, async ({ page }) => {
  const back = async () => {
    await settled(page);
    await page.goBack();
  };
  await tool(page, "Log");
  await button(page, "Shrink this panel").click();
  await onRing(page, "n2").press("Enter");
  await card(page).waitFor();
  await back();
  await card(page).waitFor({ state: "detached" });
  await page.getByRole("heading", { name: "Log", exact: true }).waitFor();
  await back();
  await page.getByRole("heading", { name: "Log", exact: true }).waitFor({ state: "hidden" });

  await conflict(page);
  await button(page, "Merge siblings").click();
  await button(page, "Union").click();
  await back();
  await page.locator(".merge").waitFor({ state: "detached" });
  await button(page, "Merge siblings").click();
  await page.getByRole("button", { name: "Union", pressed: true }).waitFor();
});

journey("whoever asked for less motion sees still frames", { reducedMotion: "reduce" }, async ({ page }) => {
  await page.clock.install({ time: 0 });
  await page.clock.pauseAt(3_600_000);
  await page.keyboard.press("Space");
  let took = 0;
  for (const seen = new Set(); seen.add(JSON.stringify(await moment(page))).size <= 3; took += 200) {
    assert.ok(took < 60_000, "playback does not advance");
    await page.clock.runFor(200);
  }
  assert.ok(took > 1_000, `3 changes in ${took} ms are a motion`);
});

journey("on paper there are the title, the ring and the open view, in black on white", { colorScheme: "dark" }, async ({ page }) => {
  await seek(page, 140_000);
  await page.emulateMedia({ media: "print" });
  for (const shown of [
    page.getByRole("heading", { name: "The write that survives" }),
    page.getByRole("group", { name: /^The ring/ }),
    page.locator(".caption"),
    page.getByRole("tabpanel").getByText("milk").first(),
    page.locator(".clock").getByText("0.14 s"),
  ]) assert.ok(await shown.isVisible(), `${shown}`);
  for (const hidden of ["Play", "Put", "Share", "Tools", "Close"]) {
    assert.ok(!await button(page, hidden).isVisible(), hidden);
  }
  const [ink, paper] = await page.evaluate(() => {
    const { color, backgroundColor } = getComputedStyle(document.body);
    return [color, backgroundColor];
  });
  assert.deepEqual([ink, paper], ["rgb(0, 0, 0)", "rgb(255, 255, 255)"]);
  // Nothing is cut off: the page grows with what it says.
  const cut = await page.evaluate(() => [...document.querySelectorAll("body, main, section, section > div")]
    .filter((room) => getComputedStyle(room).overflowY !== "visible" && room.scrollHeight > room.clientHeight + 1)
    .map((room) => room.className));
  assert.deepEqual(cut, []);
});

journey("the keyboard is back where it was when a card or the tools close", async ({ page }) => {
  await seek(page, 200_000);
  for (const opener of [onRing(page, "n2"), button(page, "Why? c1.1"), button(page, "Tools")]) {
    await opener.focus();
    await page.keyboard.press("Enter");
    const close = page.getByRole("button", { name: /^(Close|Back to Versions)$/ });
    await close.focus();
    await page.keyboard.press("Escape");
    await close.waitFor({ state: "detached" });
    assert.ok(await opener.evaluate((it) => it === document.activeElement), `${opener}`);
  }
});
