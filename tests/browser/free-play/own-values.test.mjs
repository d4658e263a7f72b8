// The main job with a key, values and a quorum that are not those of our examples.
import { expect } from "../helpers/expect.mjs";
import { centre, PHONE as PHONE_SCREEN } from "../helpers/hands.mjs";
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

const PHONE = { ...FREE, ...PHONE_SCREEN };

journey("typed values of a conflict survive a reload, and typing a merge survives a turn of the phone", PHONE, async ({ page }) => {
  await button(page, "Create a conflict").tap();
  await page.getByLabel("One client puts").fill("Monday 9am");
  await page.getByLabel("The other puts").fill("Friday 2pm");
  await page.reload();
  await button(page, "Create a conflict").tap();
  await expect(page.getByLabel("One client puts")).toHaveValue("Monday 9am");
  await expect(page.getByLabel("The other puts")).toHaveValue("Friday 2pm");

  await perform(page, "Put both");
  await button(page, "Merge siblings").tap();
  const result = page.getByRole("textbox", { name: /^Result for/ }).first();
  await result.tap();
  await page.keyboard.type("Tuesday");
  const layout = await page.locator(".merge").getAttribute("class");
  await page.setViewportSize({ width: 734, height: 343 });
  await expect(page.locator(".merge")).not.toHaveClass(layout);
  await expect(result).toBeFocused();
  await page.keyboard.type(" noon");
  await expect(result).toHaveValue("Tuesday noon");
});

journey("a tap on the ring’s label of the key opens the key, although a power button is near", PHONE, async ({ page }) => {
  await page.getByLabel("Key", { exact: true }).fill("exam");
  const label = () => centre(page.locator(".stage-field text.note", { hasText: /^key$/ }).last());
  const targetsAt = ({ x, y }) => document.elementsFromPoint(x, y).map((it) => it.dataset.id);
  await expect.poll(async () => page.evaluate(targetsAt, await label())).toContain("power.n2.reach");
  const { x, y } = await label();
  await page.touchscreen.tap(x, y);
  await expect(page.getByRole("region", { name: "Selected" })).toContainText("exam");
  await expect(page.locator("[data-id='power.n2'] > title")).toHaveText("Crash n2");
});
