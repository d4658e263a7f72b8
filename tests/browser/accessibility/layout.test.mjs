// The layout: the ring has room, and text is readable. `windows.test.mjs` looks for overlaps.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, conflict, END, seek, settled, tool, until } from "../helpers/page.mjs";
import { opened } from "../helpers/support.mjs";
import { FREE, mode, view } from "../helpers/views.mjs";

const box = (page, selector) => page.locator(selector).first().boundingBox();
const area = async (page, selector) => box(page, selector).then((it) => (it ? it.width * it.height : 0));

// Opens another address from scratch, on a screen of this size.
async function visit(page, url, address, width, height) {
  await page.goto("about:blank");
  await page.setViewportSize({ width, height });
  await opened(page, url.replace(/[?#].*/, "") + address);
  await settled(page);
}

journey("the ring has room on a laptop, on a phone and in the documented iframe", { blank: true }, async ({ page, url }) => {
  for (const [address, screen, least] of [
    ["#free", [1366, 768], [750, 590]],
    ["#lesson=two-writers-two-values", [1366, 768], [625, 590]],
    ["#free", [390, 844], [390, 390]],
    ["#free", [740, 360], [360, 200]],
    ["?embed#open=the-write-that-survives", [800, 560], [800, 420]],
  ]) {
    await visit(page, url, address, ...screen);
    const { width, height } = await box(page, ".stage-field");
    assert.ok(width >= least[0] && height >= least[1], `${address} at ${screen}: ${width} by ${height}`);
  }
});

// The visible texts that are drawn smaller than 12 px, after the scaling of an SVG.
const smallTexts = (page) => page.evaluate(() => {
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const small = new Set();
  while (texts.nextNode()) {
    const { data, parentElement: element } = texts.currentNode;
    if (!data.trim() || element.closest("title") || !element.checkVisibility({ visibilityProperty: true })) continue;
    const { a, b } = element.getScreenCTM?.() ?? { a: 1, b: 0 };
    const size = parseFloat(getComputedStyle(element).fontSize) * Math.hypot(a, b);
    if (size < 11.95) small.add(`${element.getAttribute("class") ?? element.localName}: ${size.toFixed(1)} px`);
  }
  return [...small];
});

journey("at 360 px no text is smaller than 12 px", { viewport: { width: 360, height: 740 } }, async ({ page, url }) => {
  const check = async (where) => {
    await settled(page);
    assert.deepEqual(await smallTexts(page), [], where);
  };
  await conflict(page);
  for (const name of ["Versions", "Replicas", "Merkle", "Load", "Gossip"]) {
    await mode(page, { Load: "All keys", Gossip: "Gossip" }[name] ?? "One key");
    await view(page, name);
    await check(name);
  }
  await mode(page, "One key");
  await view(page, "Messages");
  await page.locator(".ladder-field text").first().waitFor();
  await check("the message diagram");
  await tool(page, "Lessons");
  // A phone has no room for the pictures.
  if (page.viewportSize().width > 600) await page.locator(".gallery-picture text").first().waitFor();
  await check("the topics");
  for (const [address, drawing] of [
    ["#lesson=one-request-in-a-thousand&step=4", ".histogram"],
    ["#lesson=r-plus-w-and-still-stale&step=6", ".health-chart"],
    ["?embed#practice=preference-list:1&seed=1", ".problem-ring"],
  ]) {
    await visit(page, url, address, 360, 740);
    await page.locator(`${drawing} text`).first().waitFor();
    await check(address);
  }
});

for (const [width, height] of [[1366, 768], [390, 844]]) {
  journey(`at ${width} px a view and the diagram take the stage, and give it back`, { viewport: { width, height } }, async ({ page }) => {
    assert.equal(await page.getByRole("tab", { selected: true }).innerText(), "Versions");
    const ring = await area(page, ".stage-field");
    for (const [open, part] of [[() => view(page, "Replicas"), ".view:has(.replicas)"], [() => view(page, "Messages"), ".ladder-field"]]) {
      await open();
      await button(page, "Enlarge this view").press("Enter");
      await button(page, "Shrink this view").waitFor();
      const inset = await area(page, ".stage-field");
      assert.ok((inset > 0 || width < 1024 && part === ".ladder-field") && await area(page, part) > 2 * inset, part);
      await page.keyboard.press("Enter");
      await button(page, "Enlarge this view").waitFor();
    }
    assert.equal(await area(page, ".stage-field"), ring);
  });
}

journey("a lesson about a view opens it on the stage, with its main button in view", { blank: true }, async ({ page, url }) => {
  for (const [form, ...screen] of [["", 1366, 768], ["", 360, 740], ["?embed", 800, 400]]) {
    await visit(page, url, `${form}#lesson=one-difference-among-many-keys`, ...screen);
    assert.ok(await area(page, ".view:has(.trees)") > await area(page, ".stage-field"), `${screen}`);
    await seek(page, END);
    await expect(button(page, "Next"), `${screen}`).toBeInViewport({ ratio: 0.99 });
    await button(page, "Next").click({ trial: true });
  }
});

journey("a gallery has the full width, and draws only the pictures in view", { ...FREE, viewport: { width: 1280, height: 585 } }, async ({ page }) => {
  await tool(page, "Lessons");
  assert.equal((await box(page, ".tool")).width, page.viewportSize().width);
  const pictures = page.locator(".gallery-picture");
  await pictures.first().getByText("n1", { exact: true }).first().waitFor();
  assert.equal(await pictures.last().locator("svg").count(), 0);
  await pictures.last().scrollIntoViewIfNeeded();
  await pictures.last().locator("svg").first().waitFor();

  await page.locator(".topic-examples > summary").first().click();
  await page.locator(".topic-examples a").first().click();
  await page.locator(".twin-rings, .traffic-stage").waitFor();
  // It plays, because every example starts with an empty ring.
  await page.waitForFunction(() => dynamo.moment().micros > 1e6);
});

journey("a value in a lesson's text is drawn as its version", { hash: "#lesson=a-write-while-a-node-is-dead" }, async ({ page }) => {
  assert.match(await page.locator(".lesson .version.v0").innerText(), /^A\s+milk$/);
});

journey("Free play leaves a lesson, and Undo returns to it", { hash: "#lesson=gossip&step=2" }, async ({ page }) => {
  await button(page, "Free play").click();
  await button(page, "Create a conflict").waitFor();
  assert.equal(await button(page, "Free play").getAttribute("aria-current"), "page");
  await button(page, "Undo").click();
  await page.getByText(/^Gossip · 2 of/).waitFor();
});

journey("each stop of the tour starts at its heading", { hash: "", viewport: { width: 390, height: 664 } }, async ({ page }) => {
  await page.locator(".next").click();
  await page.getByRole("button", { name: /^3 / }).click();
  await expect(page.locator(".tour h2")).toBeInViewport({ ratio: 1 });
});

journey("a panel shows that more follows, until its end", { hash: "", viewport: { width: 390, height: 664 } }, async ({ page }) => {
  const cue = () => page.locator(".tour > .pane").evaluate((it) => getComputedStyle(it, "::after").visibility);
  await until(async () => await cue() === "visible");
  await page.locator(".tour-body").evaluate((it) => it.scrollTo(0, it.scrollHeight));
  await until(async () => await cue() === "hidden");
});

journey("the risks leave the ring as it is, and Edit steps hands the focus to its list", { viewport: { width: 1280, height: 585 } }, async ({ page }) => {
  const ring = await box(page, ".stage-field");
  await button(page, "What can go wrong?").click();
  await page.locator(".risk").first().waitFor();
  assert.deepEqual(await box(page, ".stage-field"), ring);
  await tool(page, "Edit steps", (control) => control.press("Enter"));
  await expect(page.getByRole("heading", { name: "Edit steps" })).toBeFocused();
});
