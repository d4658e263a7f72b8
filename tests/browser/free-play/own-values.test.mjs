// The main job with a key, values and a quorum that are not those of our examples.
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { answer, ask, button, rested } from "../helpers/page.mjs";
import { FREE, mode, perform, rendered } from "../helpers/views.mjs";

const LAPTOP = { ...FREE, viewport: { width: 1366, height: 641 } };

async function put(page, fields) {
  await ask(page, "Put", fields);
  await rested(await rendered(page));
}

journey("two words lead from the status to their union, and no hidden value replaces them unseen", LAPTOP, async ({ page }) => {
  await put(page, { key: "pet", value: "dog" });
  await put(page, { client: "c2", value: "cat" });
  await mode(page, "Gossip");
  await button(page, "Merge “pet”").click();
  await expect(page.locator(".merge-request")).toHaveText("Choose what to keep, or use a rule.");
  await button(page, "Cancel").click();
  for (const name of ["All keys", "Merkle", "Gossip"]) {
    await mode(page, name);
    await expect(page.getByText("Put replaces A and B")).toBeInViewport({ ratio: 0.9 });
    await expect(button(page, "Merge siblings")).toBeInViewport({ ratio: 1 });
  }
  await button(page, "Merge siblings").click();
  await button(page, /^Union/).click();
  await perform(page, "Put merged value");
  await expect(answer(page)).toContainText("cat, dog");
  await perform(page, "Delete");
  await expect(page.locator("#put-value")).toHaveValue("cat, dog");
  await expect(page.locator("[data-id='power.n1'] > title")).toHaveText("Crash n1");
});

journey("a weak quorum says so, and a fresh get leads to a stale one", LAPTOP, async ({ page }) => {
  const offer = button(page, "Show me a stale read");
  await put(page, { key: "city", value: "Oslo" });
  await perform(page, "Get");
  await expect(offer).toHaveCount(0);
  for (const name of [/^R\b/, /^W\b/]) await page.getByRole("combobox", { name }).selectOption("1");
  await expect(button(page, "Reads can be stale")).toBeVisible();
  await perform(page, "Get");
  await offer.click();
  await expect(answer(page)).toContainText("Stale read");
  await expect(offer).toHaveCount(0);
});

journey("after Merkle has chosen a key of its own, the form and the ring have the same key", LAPTOP, async ({ page }) => {
  await put(page, { value: "dog" });
  await put(page, { client: "c2", value: "cat" });
  await mode(page, "Merkle");
  for (const name of ["Add keys", "Miss a write", "Compare trees"]) await perform(page, name);
  await mode(page, "One key");
  await expect(page.locator(".stage-field")).toContainText(`MD5(${await page.locator("#put-key").inputValue()})`);
});
