// The first minute of somebody who has heard of Dynamo and does only what the page suggests.
import assert from "node:assert/strict";
import { animated } from "../helpers/frame-clock.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, fits, rested } from "../helpers/page.mjs";

const MOST_CONTROLS = 20;
const MOST_WORDS = 180;
// In seconds: what a decision takes, and all of it.
const A_DECISION = 2;
const A_MINUTE = 60;

const SCREENS = {
  "a laptop": { viewport: { width: 1280, height: 800 } },
  "a phone": { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
};

// Writes down, for as long as the page stands, which nodes of the ring something hides.
const watchTheRing = (page) => page.evaluate(() => {
  window.unseen = {};
  setInterval(() => {
    const ring = document.querySelector("[aria-label^='The ring']");
    for (const node of ring.querySelectorAll("[role=button][aria-label^=n]")) {
      const { x, y, width, height } = node.getBoundingClientRect();
      const seen = document.elementFromPoint(x + width / 2, y + height / 2);
      if (!ring.contains(seen)) window.unseen[node.ariaLabel] = seen?.className ?? "out of sight";
    }
  }, 50);
});

for (const [screen, options] of Object.entries(SCREENS)) {
  const first = { hash: "", ...options };

  journey(`the first screen on ${screen} says what this is, and asks for little`, first, async ({ page }) => {
    await page.getByRole("article").getByText(/basket/).first().waitFor();
    // They are out of sight until they have the focus.
    await page.locator(".skip").evaluateAll((all) => all.forEach((it) => it.remove()));
    const controls = page.locator("button:not(.term-name), a, input, select, textarea, summary").filter({ visible: true });
    assert.ok(await controls.count() <= MOST_CONTROLS, `${await controls.count()} controls`);
    const words = (await page.locator("body").innerText()).split(/\s+/).filter((word) => /\p{L}/u.test(word));
    assert.ok(words.length <= MOST_WORDS, `${words.length} words`);
  });

  journey(`within a minute on ${screen} a write survives a dead node, and its hint comes home`, { ...first, frame: 50 }, async ({ page }) => {
    await watchTheRing(page);
    let decisions = 0;
    const press = async (control) => {
      decisions += 1;
      await (options.hasTouch ? control.tap() : control.click());
    };

    const watched = await animated(page, async () => {
      for (const label of ["Crash n2 and n3", "It succeeds", "Put with a strict quorum", "Restart n2 and n3"]) {
        await rested(page);
        await press(button(page, label));
      }
      await page.locator(".caption").getByText(/^Handoff complete/).waitFor();
    });

    const seconds = decisions * A_DECISION + watched / 1000;
    assert.ok(seconds < A_MINUTE, `${seconds.toFixed()} s with ${decisions} decisions`);
    assert.deepEqual(await page.evaluate(() => window.unseen), {});
    await fits(page);
  });
}
