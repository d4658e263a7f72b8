// Captions follow a request hop by hop, and a repair can be watched.
import assert from "node:assert/strict";
import { journey } from "./journey.mjs";
import { button, card, clean, facts } from "./page.mjs";
import { FREE, openAt, perform, rendered, rows, view } from "./views.mjs";

/** @param {import("playwright-core").Page} page */
const caption = async (page) => (await rendered(page)).locator(".captions li").last().innerText();

for (const viewport of [{ width: 1366, height: 768 }, { width: 390, height: 844 }]) {
  journey(`Step forward visits each hop and the ring stays in place, ${viewport.width} px wide`, { ...FREE, viewport }, async ({ page }) => {
    await openAt(page, "setup nodes=5 positions=even latency=constant-4ms\nat 10ms c1 put basket milk via n5", 0);
    const ring = await page.locator(".stage-frame").boundingBox();
    const steps = [];
    for (const words of [/asks n5/, /forwards/, /sends it to n2 and n3/, /acknowledge it/, /Quorum reached/, /Put succeeded/]) {
      await button(page, "Step forward").click();
      assert.match(await caption(page), words);
      steps.push(await page.locator(".hops [aria-current]").innerText());
      assert.deepEqual(await page.locator(".stage-frame").boundingBox(), ring);
      assert.ok(await page.locator(".hops").evaluate((it) => it.scrollWidth <= it.clientWidth));
      const [line, area] = [await page.locator(".captions li").last().boundingBox(), await page.locator(".captions").boundingBox()];
      assert.ok(line.y + line.height <= area.y + area.height, "the caption is complete");
    }
    const middle = viewport.width > 400 ? ["write to replicas", "acknowledgements"] : ["write", "acks"];
    assert.deepEqual(steps, ["request", "forward", ...middle, "response", "response"]);
    await clean(page, "the steps", { part: ".hops" });
  });
}

/** Wipes n3 with the buttons of its card. @param {import("playwright-core").Page} page */
async function wipe(page) {
  await button(page.getByRole("tabpanel"), "n3").click();
  const action = card(page).getByRole("button", { name: /^Wipe/ });
  if (!await action.isVisible()) await card(page).getByText(/^More/).click();
  await action.click();
  await button(card(page), "Close").click();
}

journey("after a wipe and restart, playback waits before anti-entropy, and Merkle shows the repair", FREE, async ({ page }) => {
  await perform(page, "Put");
  await wipe(page);
  await perform(page, "Restart n3");
  assert.match((await rows(page))[2], /^n3 .* empty$/);
  assert.deepEqual(await facts(page, "KeyRepaired"), []);
  assert.match(await page.locator(".next").textContent(), /^n3 lost its data/);

  const panel = await view(page, "Merkle");
  await panel.getByText(/^The root hashes differ/).waitFor();
  await view(page, "Replicas");
  for (const words of [/The roots differ/, /The trees differ at basket/, /synchronized basket/]) {
    await button(page, "Step forward").click();
    assert.match(await caption(page), words);
  }
  await view(page, "Merkle");
  const pair = await panel.getByRole("combobox").evaluateAll((all) => all.map((it) => it.value));
  assert.deepEqual(pair, (await caption(page)).match(/n\d/g));
  assert.match(await panel.locator(".exchange-facts").textContent(), /Keys repaired1/);

  await view(page, "Replicas");
  await wipe(page);
  assert.match(await caption(page), /^n3's disk is wiped/);
  await page.locator("p.hidden[role=status]").getByText(/n3's disk is wiped/).waitFor({ state: "attached" });
});
