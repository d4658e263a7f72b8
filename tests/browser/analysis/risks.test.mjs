// "What can go wrong?", with visible controls only.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { answer, ask, button, clean, fits, rested, text } from "../helpers/page.mjs";
import { FREE, rendered } from "../helpers/views.mjs";

const NAME = "What can go wrong?";
const STALE = "Can a read be stale?";
const panel = (page) => page.getByRole("region", { name: NAME });
const ring = (page) => page.getByRole("group", { name: /^The ring/ });

async function choose(page, name, value) {
  await panel(page).getByRole("combobox", { name }).selectOption(value);
  await rested(await rendered(page));
}

journey("R = W = 1 shows its stale read in two clicks, and Undo removes it", FREE, async ({ page }) => {
  await ask(page, "Put", { value: '{"plan": "free"}' });
  await rested(await rendered(page));
  await button(page, NAME).click();
  await expect(panel(page)).toContainText("Only when fallbacks count");
  await choose(page, /^R/, "1");
  await choose(page, /^W/, "1");
  await expect(panel(page)).toContainText("one slow message is enough");
  const before = await text(page);

  await button(page, `Show me: ${STALE}`).click();
  await expect(answer(page)).toContainText("Stale read");
  await expect(panel(page).getByRole("img")).toHaveAccessibleName(
    /n1 holds B.*n3 holds A\. W = 1 confirmed the put: n1\. R = 1 replied to the get: n3/);
  assert.match(await text(page), /edit.*plan.*free/);
  await clean(page);

  await button(page, `Undo: ${STALE}`).click();
  await expect(button(page, `Show me: ${STALE}`)).toBeFocused();
  assert.equal(await text(page), before);
  await panel(page).getByText("Find a counterexample").click();
  await panel(page).getByRole("button", { name: "Search", exact: true }).waitFor();
});

const PHONE = { ...FREE, viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true };

journey("on a phone the ring stays in view while a demonstration plays", PHONE, async ({ page }) => {
  await button(page, NAME).tap();
  await panel(page).getByText("Sloppy quorum").tap();
  await button(page, "Show me: Can a read go back?").tap();
  await ring(page).getByRole("button", { name: /went back/ }).waitFor();
  await expect(ring(page)).toBeInViewport({ ratio: 0.95 });
  await fits(page);
});
