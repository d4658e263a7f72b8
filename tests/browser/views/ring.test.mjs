// The ring rests while time passes, and follows whatever changes it.
import assert from "node:assert/strict";
import { journey } from "../helpers/journey.mjs";
import { card, onRing, rested, seek, text } from "../helpers/page.mjs";
import { FREE, openAt, perform } from "../helpers/views.mjs";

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
  await page.locator('[data-id="stop.key.tea"]').click();
  await page.locator(".stage .key-name:not(.other)").getByText("tea").waitFor();
});

const partitioned = (nodes) => `setup nodes=${nodes} positions=even key-positions="basket: 1"
at 0s c1 put basket "milk, eggs and much more"
at 100ms c2 get basket
at 200ms cut n1 n2 ${Array.from({ length: nodes - 4 }, (_, it) => `n${it + 5}`).join(" ")} c1 from n3 n4 c2
at 200ms c2 put basket "牛奶和鸡蛋 WWWWWWWW" via n3
at 1s c1 get basket via n1`;

journey("a stale read is flagged on its client, and no text leaves its tile", async ({ page }) => {
  for (const nodes of [5, 8, 12]) {
    await openAt(page, partitioned(nodes), 2_000_000);
    await page.locator(".stage-field .client.flagged").waitFor();
    assert.match(await onRing(page, "c1").getAttribute("aria-label"), /stale: missed B.*partitioned from n3 and n4/);
    const outside = await page.evaluate(() => {
      const boxes = (selector) => [...document.querySelectorAll(`.stage-field ${selector}`)].map((it) => [it, it.getBBox()]);
      const tiles = boxes("rect:is(.node, .client, .tag)").map(([, box]) => box);
      const holds = (tile, text) => tile.x <= text.x && text.x + text.width <= tile.x + tile.width
        && tile.y < text.y + text.height / 2 && text.y + text.height / 2 < tile.y + tile.height;
      const texts = boxes("text:is(.detail, .quorum, .ack, .context-word, .value, .name:not(.owner))");
      return texts.filter(([, text]) => !tiles.some((tile) => holds(tile, text))).map(([it]) => it.textContent);
    });
    assert.deepEqual(outside, []);
  }
});

const centre = async (locator) => {
  const { x, y, width, height } = await locator.boundingBox();
  return [x + width / 2, y + height / 2];
};

journey("a node's power button crashes and restarts it, and only empty space can be dragged", FREE, async ({ page }) => {
  await page.locator('[data-id="power.n3"]').click();
  await page.locator(".node.down").waitFor();
  await page.locator('[data-id="power.n3"]').click();
  assert.match(await text(page), /crash n3\n.* restart n3\n/);
  const [x, y] = await centre(page.locator(".stage-field"));
  for (const name of ["n1", "c1", "Position of the key"]) {
    await page.mouse.move(...await centre(onRing(page, name)));
    await page.mouse.down();
    await page.mouse.move(x - 300, y + 40, { steps: 4 });
    await page.mouse.up();
  }
  assert.doesNotMatch(await text(page), / cut /);
});

for (const [width, height] of [[390, 844], [820, 1180]]) {
  journey(`at ${width} px a tap on a node inspects it, as a click does`, { ...FREE, viewport: { width, height }, hasTouch: true, isMobile: true }, async ({ page }) => {
    const { x, y, height } = await onRing(page, "n3").boundingBox();
    await page.touchscreen.tap(x + 14, y + height / 2);
    await card(page).getByRole("heading", { name: "Node n3" }).waitFor();
    assert.doesNotMatch(await text(page), /crash/);
    await page.locator('[data-id="power.n3"]').tap();
    await page.locator(".node.down").waitFor();
  });
}

for (const [hash, width, height] of [["#free", 390, 664], ["?embed#free", 360, 560]]) {
  journey(`${hash} at ${width}×${height} shows the value, and two taps crash any node`, { hash, viewport: { width, height }, hasTouch: true, isMobile: true }, async ({ page }) => {
    await perform(page, "Put");
    assert.equal(await page.locator(".stage-field .value").getByText("milk").count(), 4);
    // The coordinator is first. Its button appears when it is selected.
    for (const [index, node] of ["n1", "n2", "n3", "n4", "n5"].entries()) {
      const power = page.locator(`[data-id="power.${node}"]`);
      if (!await power.isVisible()) await onRing(page, node).tap();
      await power.tap();
      await page.locator(".node.down").nth(index).waitFor();
      await rested(page);
    }
  });
}

journey("the legend shows a symbol for everything that it describes", async ({ page }) => {
  await page.keyboard.press("?");
  await page.getByText("More symbols").waitFor();
  assert.equal(await page.locator(".badges > li").filter({ visible: true }).count(), 9);
  await page.getByText("More symbols").click();
  const widths = await page.locator(".badges > li").evaluateAll((all) => all.map((it) => it.querySelector("svg").getBBox().width));
  assert.ok(widths.length > 20 && widths.every((width) => width > 15), String(widths));
});
