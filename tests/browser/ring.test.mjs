// The ring rests while time passes, and follows whatever changes it.
import assert from "node:assert/strict";
import { journey } from "./journey.mjs";
import { onRing, seek } from "./page.mjs";
import { openAt } from "./views.mjs";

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

const partitioned = (nodes) => `setup nodes=${nodes} positions=even key-positions="basket: 1"
at 0s c1 put basket "milk, eggs and much more"
at 100ms c2 get basket
at 200ms cut n1 n2 ${Array.from({ length: nodes - 4 }, (_, it) => `n${it + 5}`).join(" ")} c1 from n3 n4 c2
at 200ms c2 put basket "牛奶和鸡蛋 WWWWWWWW" via n3
at 1s c1 get basket via n1`;

journey("a stale read is flagged on its client, and no text leaves its card", async ({ page }) => {
  for (const nodes of [5, 8, 12]) {
    await openAt(page, partitioned(nodes), 2_000_000);
    await page.locator(".stage-field .client.flagged").waitFor();
    assert.match(await onRing(page, "c1").getAttribute("aria-label"), /stale: missed B.*partitioned from n3 and n4/);
    const outside = await page.evaluate(() => {
      const boxes = (selector) => [...document.querySelectorAll(`.stage-field ${selector}`)].map((it) => [it, it.getBBox()]);
      const cards = boxes("rect:is(.frame, .client)").map(([, box]) => box);
      const holds = (card, text) => card.x <= text.x && text.x + text.width <= card.x + card.width
        && card.y < text.y + text.height / 2 && text.y + text.height / 2 < card.y + card.height;
      const texts = boxes("text:is(.detail, .quorum):not(.more)");
      return texts.filter(([, text]) => !cards.some((card) => holds(card, text))).map(([it]) => it.textContent);
    });
    assert.deepEqual(outside, []);
  }
});

journey("the legend shows a symbol for everything that it describes", async ({ page }) => {
  await page.keyboard.press("?");
  await page.locator(".badges").waitFor();
  const widths = await page.locator(".badges > li").evaluateAll((all) => all.map((it) => it.querySelector("svg").getBBox().width));
  assert.ok(widths.length > 20 && widths.every((width) => width > 15), String(widths));
});
