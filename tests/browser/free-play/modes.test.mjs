// The five modes of free play. What their runs show is tested in `dynamo-session`.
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
    await expect(page.locator(".mode, .shares button, .is-remedy")).toHaveCount(0);
  }
});

journey("a magnified ring follows the key, lists its dots and can be shown to scale", { hash: "#free", ...WINDOWS.phone }, async ({ page }) => {
  await page.evaluate(() => dynamo.open("setup textbook nodes=9"));
  await perform(page, "Put");
  const values = page.locator(".stage-field").getByText("milk", { exact: true });
  await expect(values).toHaveCount(4);
  expect(await page.evaluate(() => dynamo.picture())).toContain("Not to scale");
  await page.getByRole("button", { name: /^5 more/ }).press("Enter");
  await cleanInBothThemes(page, "the list of nodes");
  await button(page, "Crash n7").press("Enter");
  await page.locator(".stage-field").getByText("n7 down").waitFor();
  await expect(page.getByRole("button", { name: /^5 more/ })).toBeFocused();
  await cleanInBothThemes(page, "a magnified ring");
  await page.getByRole("button", { name: /^Not to scale/ }).tap();
  await expect(values).toHaveCount(0);
  await page.getByRole("button", { name: /^Magnify/ }).tap();
  await expect(values).toHaveCount(4);
  await page.locator("#put-key").fill("pet");
  await page.locator('[data-id="node.n1"].speck').waitFor();
});

journey("in Merkle, the request has the ring's key and leaves the status in view", { hash: "#free", viewport: { width: 1366, height: 641 } }, async ({ page }) => {
  await click(page, ["Put", "Delete"]);
  await mode(page, "Merkle");
  await click(page, ["Add keys", "Miss a write", "Change"]);
  const key = page.locator("#put-key");
  await expect(key).toHaveValue(/^k\d+$/);
  await expect(page.locator(".key-name:not(.other)")).toContainText(await key.inputValue());
  await expect(page.locator(".status")).toBeInViewport(WHOLE);
  await mode(page, "All keys");
  await expect(key).toHaveValue("basket");
  await expect(page.locator(".status")).toBeInViewport(WHOLE);
});
