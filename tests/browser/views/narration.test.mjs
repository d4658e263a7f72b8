// The caption follows a request, and a repair can be watched.
import assert from "node:assert/strict";
import { journey } from "../helpers/journey.mjs";
import { back, button, card, facts, onRing, rested } from "../helpers/page.mjs";
import { FREE, openAt, perform, rendered, view } from "../helpers/views.mjs";

/** @param {import("playwright-core").Page} page */
const caption = async (page) => (await rendered(page)).locator(".caption").innerText();

journey("the arrow key visits each hop and the ring stays in place", FREE, async ({ page }) => {
  await openAt(page, "setup nodes=5 positions=even latency=constant-4ms\nat 10ms c1 put basket milk via n1", 0);
  const ring = await page.locator(".stage-frame").boundingBox();
  const told = [];
  while (!/^Put succeeded/.test(told.at(-1))) {
    await page.keyboard.press("ArrowRight");
    assert.ok(told.push(await caption(page)) < 30, told.join("\n"));
    assert.deepEqual(await page.locator(".stage-frame").boundingBox(), ring);
  }
  assert.deepEqual([...new Set(told)], ["c1 writes basket.", "n1 sends A to n2 and n3.", "n1 needs W = 2 acknowledgements.", "Put succeeded: write quorum reached."]);
  assert.ok(told.filter((it) => it.includes("sends")).length >= 3, "the messages arrive one by one");
});

/** Wipes n3 with the buttons of its inspector. @param {import("playwright-core").Page} page */
async function wipe(page) {
  await onRing(page, "n3").press("Enter");
  const action = card(page).getByRole("button", { name: /^Wipe/ });
  if (!await action.isVisible()) await card(page).getByText(/^More/).click();
  await action.click();
  await back(page).click();
}

journey("a wiped node stays empty until anti-entropy is turned on, and Merkle shows the repair", FREE, async ({ page }) => {
  await perform(page, "Put");
  await wipe(page);
  assert.match(await caption(page), /^n3's disk is wiped/);
  await page.locator(".narration").getByText(/n3's disk is wiped/).waitFor({ state: "attached" });
  await button(page, "Restart n3").first().click();
  await rested(await rendered(page));
  assert.deepEqual(await facts(page, "KeyRepaired"), []);

  const panel = await view(page, "Merkle");
  await panel.getByText("The roots differ").waitFor();
  await page.getByRole("switch", { name: "Periodic" }).click();
  await rested(await rendered(page));
  assert.match(await caption(page), /synchronized basket/);
  for (const [step, words] of [["Previous step", /lead to basket/], ["Next step", /synchronized basket/]]) {
    await button(page, step).click();
    await rested(await rendered(page));
    assert.match(await caption(page), words);
  }
  const pair = (await panel.locator("text.unequal").first().textContent()).match(/n\d/g);
  assert.deepEqual(pair, (await caption(page)).match(/n\d/g));
  await panel.getByText("repaired", { exact: true }).waitFor();
});
