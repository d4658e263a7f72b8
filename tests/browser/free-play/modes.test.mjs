// The four modes of free play. What their runs show is tested in `dynamo-session`.
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, cleanInBothThemes, rested } from "../helpers/page.mjs";
import { mode, perform } from "../helpers/views.mjs";

const WINDOWS = {
  laptop: { viewport: { width: 1280, height: 585 } },
  phone: { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true },
};
const WHOLE = { ratio: 0.99 };

async function click(page, names) {
  for (const name of names) {
    await expect(button(page, name)).toBeInViewport(WHOLE);
    await perform(page, name);
  }
}

for (const [name, options] of Object.entries(WINDOWS)) {
  journey(`on a ${name}, the first clicks of each mode need no scrolling`, { hash: "#free", ...options }, async ({ page }) => {
    await mode(page, "Merkle");
    await click(page, ["Add keys", "Miss a write", "Compare trees"]);
    for (const text of [/^1 stale key in/, "before the repair", "A full copy"]) {
      await expect(page.locator(".views").getByText(text)).toBeInViewport();
    }
    await cleanInBothThemes(page, "Merkle");
    for (let undone = 0; undone < 3; undone += 1) await perform(page, "Undo");

    await mode(page, "All keys");
    await expect(page.getByRole("tab", { name: "Merkle" })).toHaveCount(0);
    await expect(page.getByLabel("Weight of n5")).toBeInViewport(WHOLE);
    await page.getByLabel("Weight of n5").selectOption("2");
    await click(page, ["Use 128 tokens"]);
    await page.locator(".stage-field").getByText(/^n5 owns 3\d%/).waitFor();

    await mode(page, "Merkle");
    await click(page, ["Use 1 token"]);
    await mode(page, "Gossip");
    await click(page, ["Add node", "Crash a replica"]);
    const traffic = page.getByRole("switch", { name: "Traffic" });
    const place = await traffic.boundingBox();
    await click(page, ["Put"]);
    await rested(page);
    await expect(page.locator(".answer")).toBeVisible();
    expect(await traffic.boundingBox()).toEqual(place);
  });
}

journey("a figure with a Merkle or Load view offers no command", { hash: "?embed&controls=time#free&view=load" }, async ({ page }) => {
  await page.evaluate(() => dynamo.open("setup textbook tokens=32\nput basket milk"));
  for (const [view, name] of [["load", "Load"], ["merkle", "Merkle"]]) {
    await page.evaluate((view) => postMessage({ subject: "dynamo.set", view }, "*"), view);
    await page.getByRole("tabpanel", { name }).waitFor();
    await expect(page.locator(".mode, .shares, .is-remedy")).toHaveCount(0);
  }
});
