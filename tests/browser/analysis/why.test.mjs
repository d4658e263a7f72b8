// Why? From any outcome back to what caused it, lit in every face.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { answer, back, button, card, chooseClient, conflict, facts, moment, onRing, seek, tool, trace } from "../helpers/page.mjs";
import { FREE, openAt } from "../helpers/views.mjs";

const why = (page, of) => page.getByRole("button", { name: `Why? ${of}`, exact: true });
const sentences = async (page) => {
  await card(page).getByRole("heading", { name: "Why?" }).waitFor();
  await card(page).locator("details").evaluate((fold) => { fold.open = true; });
  await card(page).locator(".log-what").first().waitFor();
  return card(page).locator(".log-what").allTextContents();
};

journey("a stale read is explained back to the cut, in words, in the diagram and in the log",
  { hash: "#open=the-read-that-missed" }, async ({ page }) => {
    await seek(page, 1_030_000);
    await page.getByRole("tab", { name: "Messages" }).click();
    await chooseClient(page, "c2");
    await answer(page).getByRole("button", { name: "Why?" }).click();
    const told = await sentences(page);
    assert.match(told[0], /network partition/);
    assert.ok(told.some((it) => /c1\.2 \(version A\).*c2\.1 began, but the get did not return it/.test(it)), told.join("\n"));
    assert.ok(told.some((it) => /n2 responds that it has no version/.test(it)), told.join("\n"));
    assert.match(told.at(-1), /^c2: Not found/);
    // Whoever is said to hold nothing has said so.
    const replies = (await trace(page)).flatMap(({ event }) => event.MessageSent?.message.ReadReply ?? []);
    assert.ok(replies.some(({ request }) => request.client === 2));

    // Every sentence leads to its moment.
    const times = await card(page).locator(".log-time").allTextContents();
    for (const place of [0, 5, told.length - 1]) {
      const row = card(page).locator(".chain-row").nth(place);
      await row.click();
      await row.and(page.locator("[aria-current]")).waitFor();
      const millis = Math.round((await moment(page)).micros / 1000);
      assert.equal(times[place], millis < 1000 ? `${millis} ms` : `${millis / 1000} s`);
    }

    // The diagram and the log number the events.
    const picture = page.getByRole("listbox", { name: /^Message diagram/ });
    await picture.locator("text.because-number").first().waitFor();
    await tool(page, "Log");
    await page.locator(".log-rows .why").last().click();
    await page.locator(".log-rows .step-number").last().waitFor();
    const numbers = await page.locator(".log-rows .step-number").allTextContents();
    assert.ok(numbers.includes(String(told.length)), numbers.join());

    // Nothing is left when it is closed.
    await back(page).click();
    await page.locator(".because, .because-badge, .step-number").first().waitFor({ state: "detached" });
  });

journey("what a check has counted can be asked", { hash: "#open=the-read-that-missed" }, async ({ page }) => {
  await seek(page, 1_030_000);
  await tool(page, "Checks");
  // A replay confirms the cause.
  await page.locator(".finding", { hasText: /linearizability.*\(see cut n1/i }).getByRole("button", { name: /^Why\?/ }).click();
  assert.ok((await sentences(page)).some((it) => /c2\.1 began, but the get did not return it/.test(it)));
});

journey("answers, replicas and rows of the log can all be asked", async ({ page }) => {
  await seek(page, 1_000_000);
  await why(page, "c1.1").click();
  assert.match((await sentences(page)).at(-1), /^c1: Put succeeded/);
  await page.keyboard.press("Escape");
  // What a replica lacks.
  await page.getByRole("tab", { name: "Replicas" }).click();
  await why(page, "n3, basket").click();
  await card(page).getByText(/^Why is n3's replica of basket/).waitFor();
  const lacks = await sentences(page);
  assert.ok(lacks.some((it) => /never reaches n3/.test(it)), lacks.join("\n"));
  assert.ok(lacks.some((it) => /n4 stores basket as a hint/.test(it)), lacks.join("\n"));
  // A row of the log, by keyboard.
  await seek(page, 1_500_000);
  await tool(page, "Log");
  const row = page.locator(".log-rows li", { hasText: "deletes the hint for n3: basket" });
  await row.getByRole("button", { name: /^Why\?/ }).focus();
  await page.keyboard.press("Enter");
  await page.waitForFunction(() => document.activeElement.textContent === "Why?" && document.activeElement.tagName === "H2");
  const home = await sentences(page);
  assert.match(home[0], /n3 crashes/);
  assert.ok((await facts(page, "HintDelivered")).length > 0);
  assert.match(home.at(-1), /n4 deletes its hint/);
  // An act makes another run: an explanation of the old one goes.
  await page.evaluate(() => dynamo.act("crash n5"));
  await card(page).waitFor({ state: "detached" });
});

journey("siblings are explained by clients who had not seen each other",
  { hash: "#open=two-carts-merged-by-hand" }, async ({ page }) => {
    await seek(page, 530_000);
    await answer(page).getByRole("button", { name: "Why?" }).click();
    const told = await sentences(page);
    assert.match(told[0], /c1 writes A “milk” to basket/);
    assert.match(told[1], /c2 writes B “eggs” without having read version A/);
  });

journey("an explanation shows the moment that it speaks of, and closing it leads back", async ({ page }) => {
  await seek(page, 2_000_000);
  for (const close of [() => page.keyboard.press("Escape"), () => back(page).click()]) {
    await why(page, "c1.1").click();
    await sentences(page);
    assert.equal((await moment(page)).micros, 138_690);
    await close();
    assert.equal((await moment(page)).micros, 2_000_000);
  }
  // Whoever has gone to one of its causes stays there.
  await why(page, "c1.1").click();
  await card(page).getByText("Timing and events").click();
  await card(page).locator(".chain-row", { hasText: /c1 writes A/ }).click();
  await page.keyboard.press("Escape");
  assert.equal((await moment(page)).micros, 100_000);
});

journey("explanations, cards and tools say times without microseconds", async ({ page }) => {
  const isForPeople = async () => assert.doesNotMatch(await page.locator("main").innerText(), /\d\.\d{3}(?! s|\d)/);
  await conflict(page);
  await page.getByRole("tab", { name: "Versions" }).click();
  await isForPeople();
  await tool(page, "Checks");
  await isForPeople();
  await answer(page).getByRole("button", { name: "Why?" }).click();
  await sentences(page);
  await isForPeople();
  await page.evaluate(() => {
    dynamo.seek(5_100_123);
    dynamo.act("crash n5");
  });
  await tool(page, "Branches");
  await isForPeople();
  await onRing(page, "n1").press("Enter");
  await card(page).getByRole("heading", { name: /^Node n1/ }).waitFor();
  await isForPeople();
});

const TWO_HINTS = "setup textbook\nat 0s crash n2\nat 0s crash n3\nat 10ms c1 put basket milk via n5";

journey("the steps of a put fit a laptop, and a phone shows the selected one with the ring", { ...FREE, viewport: { width: 1366, height: 641 } }, async ({ page }) => {
  await openAt(page, TWO_HINTS, 500_000);
  await why(page, "c1.1").click();
  const steps = card(page).locator(".reason");
  await expect(card(page)).toContainText(/forwarded to n1.*n4 for n2 n5 for n3/);
  await expect(steps.nth(6)).toBeInViewport({ ratio: 1 });
  const text = await card(page).textContent();
  await page.setViewportSize({ width: 390, height: 664 });
  for (const [index, key] of ["ArrowDown", "ArrowRight", ...Array(5).fill("PageDown")].entries()) {
    await page.keyboard.press(key);
    await expect(steps.nth(index)).toHaveAttribute("aria-current", "step");
    await expect(steps.nth(index)).toBeFocused();
    for (const part of [steps.nth(index), onRing(page, "n3")]) await expect(part).toBeInViewport({ ratio: 0.99 });
  }
  assert.ok(text.includes(await card(page).locator(".reasons").textContent()), "only the ring has changed");
});

journey("a selected request follows the playhead, in a column that has one width", { ...FREE, viewport: { width: 1366, height: 641 } }, async ({ page }) => {
  const hasItsWidth = () => expect(page.locator("[data-region=side]")).toHaveCSS("width", "340px");
  await openAt(page, TWO_HINTS, 30_000);
  await hasItsWidth();
  await onRing(page, "c1").click();
  await button(card(page), "Put basket").click();
  await card(page).getByText("The put is still in flight.").waitFor();
  await seek(page, 500_000);
  await card(page).getByText(/ down\. So the put .*counted fallback/).waitFor();
  await page.keyboard.press("ArrowDown");
  await expect(card(page).locator(".reason").first()).toBeFocused();
  assert.equal((await moment(page)).micros, 10_000);
  for (const name of ["Settings", "Log"]) {
    await tool(page, name);
    await hasItsWidth();
  }
  await page.locator("[data-region=stage] .log-rows").waitFor();
});
