// The ring rests while time passes, and follows whatever changes it.
import assert from "node:assert/strict";
import { journey } from "./journey.mjs";
import { onRing, seek } from "./page.mjs";

const JOIN = `dynamo 1
setup nodes=4 seed=7
at 0s c1 put basket milk
at 100ms c1 put tea green
at 1s join n5
until 10s
`;

journey("the ring follows a join, the selection and the key in focus", async ({ page }) => {
  await page.evaluate((text) => dynamo.open(text), JOIN);
  const owned = page.locator(".vnode", { hasText: "n5" });
  await seek(page, 1_000_100);
  await onRing(page, "n5").waitFor();
  assert.equal(await owned.count(), 0);
  await seek(page, 10_000_000);
  await owned.first().waitFor();
  await onRing(page, "n5").click();
  await page.locator(".vnode.lit").first().waitFor();
  assert.equal(await page.locator(".vnode.lit").count(), await owned.count());
  await page.locator(".legend").getByRole("combobox").selectOption("tea");
  await page.locator(".stage .key-name").getByText("tea").waitFor();
});

journey("a pointer finds the tip of ranges on their way", async ({ page }) => {
  await page.evaluate((text) => dynamo.open(text), JOIN);
  const transfer = page.locator(".transfer").first();
  for (let micros = 1_000_000; micros < 4_000_000 && await transfer.count() === 0; micros += 20_000) {
    await seek(page, micros);
  }
  assert.ok(await transfer.evaluate((way) => {
    const { x, y } = way.getPointAtLength(way.getTotalLength() / 3).matrixTransform(way.getScreenCTM());
    return document.elementsFromPoint(x, y).includes(way);
  }));
});
