// An embed with a list of controls has those, and nothing else that changes the run.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { hosted } from "../helpers/hosted.mjs";
import { inside } from "../helpers/hosts.mjs";
import { hostJourney, journey } from "../helpers/journey.mjs";
import { button, cleanInBothThemes, onRing, rested, settled, text } from "../helpers/page.mjs";
import { opened } from "../helpers/support.mjs";
import { mode, perform, view } from "../helpers/views.mjs";
import { make, rowButtons, shareField, WIDGETS } from "../helpers/widgets.mjs";

const SMALLEST = { viewport: { width: 580, height: 400 } };
const PHONE = { viewport: { width: 358, height: 560 }, hasTouch: true, isMobile: true };

const scrolls = (frame) => frame.locator(".is-embed").evaluate((it) => it.scrollHeight > it.clientHeight || it.scrollWidth > it.clientWidth);

for (const widget of WIDGETS) {
  journey(`“${widget.title}” is made in Share, and works in a phone's column`, { hash: "", blank: true }, async (visit) => {
    const code = await make(visit.page, visit.url, widget);
    await hosted(visit, { html: `<div style="width: 358px">${code}</div>` }, async (_, frame) => {
      await frame.getByRole("heading", { name: widget.title }).waitFor();
      assert.deepEqual(await rowButtons(frame), widget.buttons);
      await widget.use(frame);
      assert.equal(await scrolls(frame), false);
    });
  });
}

for (const window of [SMALLEST, PHONE]) {
  journey(`five controls fit at ${window.viewport.width} px, and none moves when it is used`, { hash: "?embed&controls=put,get,crash,partition,tokens#free", ...window }, async ({ page }) => {
    const places = () => page.locator(".action-row .button, .result-line").evaluateAll((all) => all.map((it) => JSON.stringify(it.getBoundingClientRect())));
    const before = await places();
    for (const name of ["Put", "Crash a replica", "Partition", "Get", "Heal", "Restart a node"]) {
      await perform(page, name);
      assert.deepEqual(await places(), before, name);
      assert.equal(await scrolls(page), false, name);
    }
    await expect(page.locator(".result-line .why")).toBeInViewport({ ratio: 1 });
    await cleanInBothThemes(page);
  });
}

journey("a widget has no other way to change its run", { hash: "?embed&controls=put#open=two-halves-of-a-cluster&t=end&view=replicas" }, async ({ page }) => {
  await perform(page, "Put");
  const before = await text(page);
  await onRing(page, "n1").press("Enter");
  for (const key of ["k", "x", "c", "Control+z", "[", "]"]) await onRing(page, "n1").press(key);
  await page.locator(".result-line .why").click();
  await page.locator(".explanation").waitFor();
  await settled(page);
  assert.equal(await text(page), before);
  await expect(page.getByRole("button", { name: /^(More|Tools|Undo|Edit steps|Crash|Restart|Heal|Replay|What if|Another setting)/ })).toHaveCount(0);
  await expect(page.getByRole("tab")).toHaveCount(0);
});

journey("a widget mentions no branch, and Reset forgets the reader's value", { hash: "?embed&controls=put,key#open=figure-2&t=end", ...PHONE }, async ({ page }) => {
  const value = page.getByRole("textbox", { name: "Value" });
  const proposed = await value.inputValue();
  await value.fill('{"week":4}');
  await button(page, "Put").click();
  await expect(page.locator(".result-line")).toContainText("week");
  assert.equal(await page.getByText("starts a branch").count(), 0);
  await button(page, "Reset").click();
  await expect(value).toHaveValue(proposed);

  await page.getByLabel("Key", { exact: true }).fill("");
  await button(page, "Put").click();
  await page.locator(".result-line").getByRole("alert").waitFor();
  await expect(onRing(page, "B")).toBeVisible();
});

journey("a widget of All keys stays in that mode, and its views have no command", { hash: "?embed&controls=Add Keys, crash, traffic#free&mode=keys&view=load" }, async ({ page }) => {
  await perform(page, "Add keys");
  await expect(page.locator(".shares")).toContainText("128 tokens");
  await expect(button(page, "Try it")).toHaveCount(0);
  await perform(page, "Crash a replica");
  await page.locator(".outage .link").first().click();
  await expect(page.locator(".outage")).toBeVisible();
  await expect(page.locator(".outage-controls:visible")).toHaveCount(0);
  await page.getByRole("switch", { name: "Traffic" }).click();
  await page.locator(".totals").waitFor();
  await expect(page.locator(".totals select, .traffic-form")).toHaveCount(0);
});

journey("the settings of a widget are those of free play, and an error takes the result's place", { hash: "?embed&controls=delete,key,r,w,sloppy#free", ...SMALLEST }, async ({ page }) => {
  await page.getByLabel(/^R\b/).and(page.locator("select")).selectOption("1");
  await page.getByRole("switch", { name: "Sloppy quorum" }).click();
  await rested(page);
  assert.match(await text(page), /set r=1[^]*set mode=strict/);
  await page.getByLabel("Key", { exact: true }).press("Enter");
  await button(page, "Delete").click();
  await expect(page.locator(".result-line")).toContainText("Press Get first");
  await page.getByLabel("Key", { exact: true }).fill("");
  await button(page, "Get").click();
  await expect(page.locator(".result-line").getByRole("alert")).toContainText(/key/);
  assert.doesNotMatch(await text(page), / put /);
});

journey("a widget leads to its first control, and shows the rest of the quorum", { hash: "?embed&controls=r,get#open=figure-2&t=end", ...SMALLEST }, async ({ page, url }) => {
  const main = page.locator(".button.is-main");
  await expect(main).toHaveText(["Get"]);
  await expect(page.locator(".fixed-setting")).toHaveText(["N = 3", "W = 2"]);
  await button(page, "Previous step").click();
  await expect(main).toHaveText(["Get", "Play"]);

  await opened(page, url.replace(/\?.*/, "?embed&controls=crash#open=figure-2&t=end"));
  await expect(main).toHaveText(["Crash"]);
  await expect(page.locator(".fixed-setting")).toHaveCount(0);
  await page.locator("[data-id='stop.n4']").hover();
  await button(page, "Crash D").click();
  await expect.poll(() => text(page)).toMatch(/crash D/);
});

journey("on a phone, a widget with Crash shows the power button of a small tile only on demand", { hash: "?embed&controls=put,crash#open=figure-2&t=end", viewport: { width: 360, height: 500 }, hasTouch: true, isMobile: true }, async ({ page, url }) => {
  const shown = () => page.locator(".power.corner").evaluateAll((all) =>
    all.filter((it) => it.checkVisibility({ opacityProperty: true, visibilityProperty: true })).map((it) => it.ariaLabel));
  const node = page.locator("[data-id='stop.n4']");
  await node.waitFor();
  assert.deepEqual(await shown(), []);
  await node.press("Tab");
  await expect.poll(shown).toEqual(["Crash D"]);
  await node.tap();
  await button(page, "Crash D").tap();
  await expect.poll(() => text(page)).toMatch(/crash D/);

  await opened(page, url.replace("controls=put,crash", "controls=put&power"));
  await expect.poll(shown).toHaveLength(7);
});

journey("the Merkle experiment by itself shows the trees, unless the address has a mode", { hash: "?embed&controls=merkle#free" }, async ({ page, url }) => {
  await expect(page.locator(".views")).toBeVisible();
  await perform(page, "Add keys");
  await perform(page, "Reset");
  await expect(page.locator(".views")).toBeVisible();

  await page.goto("about:blank");
  await opened(page, `${url}&mode=key`);
  await button(page, "Add keys").waitFor();
  await expect(page.locator(".views")).toHaveCount(0);
});

hostJourney("an element and a code block take the list, and the host's commands still work", async (visit) => {
  const html = `<script src="${visit.url}embed.js"></script>
    <dynamo-playground controls="get, Partition" power script="put basket milk" t="end"></dynamo-playground>
    <div data-dynamo-controls="merkle"><pre class="dynamo">put basket milk</pre></div>`;
  await hosted(visit, { html }, async (page, frame) => {
    await expect.poll(() => rowButtons(frame)).toEqual(["Get", "Partition"]);
    assert.ok(await frame.evaluate(() => document.featurePolicy.allowsFeature("clipboard-write")));
    await page.evaluate(() => document.querySelector("dynamo-playground").queue("put basket tea"));
    await button(frame, "Crash n2").press("Enter");
    await expect.poll(() => text(frame)).toMatch(/put basket "tea"[^]*crash n2/);
    const block = await inside(page.locator("[data-dynamo-controls] iframe"));
    await expect.poll(() => rowButtons(block)).toEqual(["Add keys", "Miss a write", "Compare trees"]);
  });
});

journey("Share starts with the first controls of each mode, and with the view that is worth its room", { hash: "#free" }, async ({ page }) => {
  const code = shareField(page, "Embed code");
  await perform(page, "Put");
  await button(page, "Share").click();
  await shareField(page, "Controls").selectOption("Chosen ones");
  for (const [name, expected] of Object.entries({ "One key": /controls=put,get,crash#(?!.*view=)/, "All keys": /controls=tokens#.*view=load/, Merkle: /controls=merkle#.*mode=merkle/, Gossip: /controls=add-node#.*view=gossip/ })) {
    await shareField(page, "Mode").selectOption(name);
    await expect(code).toHaveValue(expected);
  }
  await expect(code).toHaveValue(/allow="fullscreen; clipboard-write"/);
  await expect(shareField(page, "Start at")).toHaveValue("current");
  await shareField(page, "Controls").selectOption("Playback");
  await expect(shareField(page, "Start at")).toHaveValue("beginning");

  await page.keyboard.press("Escape");
  await view(page, "Messages");
  await view(page, "Versions");
  await button(page, "Share").click();
  await expect(code).toHaveValue(/view=versions/);
  await shareField(page, "Show Versions").uncheck();
  await expect(code).toHaveValue(/view=none/);
});

journey("view=none closes the view that an example opens", { hash: "?embed#open=figure-3&view=none" }, async ({ page }) => {
  await onRing(page, "Sx").waitFor();
  await expect(page.locator(".views, .notice")).toHaveCount(0);
});

journey("with all controls, All keys has the tokens in its bar until there is a fault", { hash: "?embed&controls=all#free", ...SMALLEST }, async ({ page }) => {
  await button(page, "More").click();
  await mode(page, "All keys");
  await expect.poll(() => rowButtons(page)).toEqual(["Add keys", "Add node", "1, even", "8", "32", "128", "More"]);
  await perform(page, "Crash a replica");
  assert.deepEqual(await rowButtons(page), ["Add keys", "Add node", "Crash", "Restart", "Partition", "More"]);
});
