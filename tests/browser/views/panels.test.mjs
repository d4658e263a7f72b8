// One panel at a time: its room, its way back, and what survives beneath it.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { FAST } from "../helpers/frame-clock.mjs";
import { journey } from "../helpers/journey.mjs";
import { answer, back, button, card, go, menu, newCluster, onRing, seek, text, tool } from "../helpers/page.mjs";
import { FREE, mode, openAt, perform, view } from "../helpers/views.mjs";

const LAPTOP = { ...FREE, frame: FAST, viewport: { width: 1280, height: 585 } };
const PHONE = { ...LAPTOP, viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };

async function hasFullHeight(page, panel) {
  await panel.waitFor();
  const [box, header, time] = await Promise.all([panel, page.getByRole("banner"), page.locator(".timebar")].map((it) => it.boundingBox()));
  assert.ok(box.height >= time.y - header.height - 2, `${box.height} px`);
}

journey("an inspector has the whole column, and what was typed beneath it survives", LAPTOP, async ({ page }) => {
  const ways = [() => back(page).click(), () => page.keyboard.press("Escape"), () => page.locator(".stage-field").click({ position: { x: 4, y: 200 } })];
  await tool(page, "Settings");
  const field = page.getByLabel("Nodes", { exact: true });
  await field.fill("7");
  for (const close of ways) {
    await onRing(page, "n1").press("Enter");
    await hasFullHeight(page, card(page));
    await expect(field).toBeHidden();
    await close();
    await expect(field).toBeVisible();
    await expect(field).toHaveValue("7");
  }
});

journey("Why? keeps the diagram, and a selection keeps the log and Gossip", LAPTOP, async ({ page }) => {
  await perform(page, "Put");
  await view(page, "Messages");
  await answer(page).getByRole("button", { name: /^Why\?/ }).click();
  for (const panel of [card(page), page.locator(".views")]) await hasFullHeight(page, panel);
  await tool(page, "Log");
  await page.locator(".log-row.look-message").last().press("Enter");
  await button(page.getByRole("group", { name: "Selection" }), "Drop").waitFor();
  await expect(page.locator(".log-row.is-picked")).toBeFocused();
  await button(page, "Details").press("Enter");
  await button(page, "Back to Ring").press("Enter");
  await expect(button(page, "Details")).toBeFocused();
  await button(page, "Close").click();
  await newCluster(page);
  await mode(page, "Gossip");
  await perform(page, "Add node");
  await button(page.getByRole("tabpanel"), "n2").press("Enter");
  await page.getByRole("heading", { name: "What nodes believe about n2" }).waitFor();
  await expect(page.locator(".views :focus")).toHaveCount(1);
});

journey("under failing traffic, the view has the whole column and its percentiles fit", LAPTOP, async ({ page }) => {
  await openAt(page, "setup nodes=5 w=3 mode=strict\nat 0s crash n3\nat 0s workload rate=50 length=4s\nuntil 5s", 0);
  await seek(page, 3_000_000);
  await hasFullHeight(page, page.locator(".views"));
  await expect(page.getByRole("row", { name: /^Read latency .*≤/ })).toBeAttached();
  await expect(page.getByRole("row", { name: /^Failed requests .*%/ })).toBeInViewport({ ratio: 1 });
  assert.ok(await page.locator("#view").evaluate((it) => it.scrollWidth <= it.clientWidth));
  await page.getByRole("button", { name: /requests\/s/ }).click();
  await expect(page.getByRole("slider", { name: "Requests per second" })).toBeInViewport();
});

journey("on a phone, Menu leads to the views, and a panel can take the window", PHONE, async ({ page }) => {
  await perform(page, "Put");
  for (const name of ["Versions", "Messages", "Replicas"]) {
    await menu(page).tap();
    await button(page, name).tap();
    await page.getByRole("tabpanel", { name }).waitFor();
    await hasFullHeight(page, page.locator(".views"));
    await button(page, "Close").tap();
    await expect(button(page, "Put")).toBeInViewport();
  }
  await onRing(page, "n1").press("Enter");
  await button(page, "Enlarge this panel").tap();
  await hasFullHeight(page, card(page));
  await button(page, "Crash n1").tap();
  await expect(button(page, "Put")).toBeInViewport();
});

journey("every mode reaches the risks, and a lesson only their search", LAPTOP, async ({ page }) => {
  for (const name of ["All keys", "Merkle", "Gossip"]) {
    await mode(page, name);
    await tool(page, "What can go wrong?");
    await expect(page.locator(".risk")).toHaveCount(4);
  }
  await go(page, "#lesson=the-hint-that-comes-home");
  await page.locator(".lesson").waitFor();
  await tool(page, "What can go wrong?");
  await button(page, "Search").waitFor();
  await expect(page.locator(".risk")).toHaveCount(0);
});

journey("an embed with all controls reaches Settings and the sliders of traffic", { ...LAPTOP, hash: "?embed#free" }, async ({ page }) => {
  for (const name of ["More", "Tools", "Settings", "‹ Tools", "Traffic", "More"]) await button(page, name).click();
  await page.getByRole("slider", { name: "Keys" }).press("ArrowRight");
  assert.match(await text(page), /workload/);
});

journey("an embed that is only watched has no form and no command in a view", { ...LAPTOP, hash: "?embed&controls=time#free&view=traffic" }, async ({ page }) => {
  await page.evaluate(() => dynamo.act("c1 put basket milk"));
  await seek(page, 100_000);
  await page.getByRole("tabpanel").waitFor();
  await expect(page.locator(".views form")).toHaveCount(0);
  await (await view(page, "Messages")).getByRole("listbox").press("ArrowDown");
  await page.locator(".rung.picked").waitFor({ state: "attached" });
  await expect(button(page, "Drop")).toHaveCount(0);
});
