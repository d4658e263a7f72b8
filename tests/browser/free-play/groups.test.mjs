// The three groups of free play: their buttons stay, their results can be read, and faults can be undone.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { answer, ask, button, more, onRing, rested, text } from "../helpers/page.mjs";
import { FREE, mode, perform } from "../helpers/views.mjs";

const TOUCH = { hasTouch: true, isMobile: true };
const LOW = { ...FREE, viewport: { width: 1280, height: 585 } };
const PHONE = { ...FREE, viewport: { width: 390, height: 664 }, ...TOUCH };
const EMBED = { hash: "?embed#free", viewport: { width: 360, height: 560 }, ...TOUCH };
const SCREENS = { "a low window": LOW, "a laptop": { ...FREE, viewport: { width: 1366, height: 768 } }, "a phone": PHONE, "a tablet": { ...PHONE, viewport: { width: 820, height: 1180 } } };

// The name, the text and the box of each control outside the result, except those that lead to a merge.
const controls = (page) => page.locator(":is(.mode, .write, .cluster) :is(button, select, summary):not(.write-result *, #merge-open, .status [title^=Merge]):visible").evaluateAll((all) => all.map((it) => {
  const { x, y, width, height } = it.getBoundingClientRect();
  // The status counts the problems that it has no room for.
  const name = it.matches(".status-toggle") ? "Status details" : `${it.ariaLabel} ${it.matches("select") ? "" : it.textContent}`;
  return `${name}: ${[x, y, width, height].map(Math.round)}`;
}));

// Whether all of an element can be seen without scrolling.
const isWhole = (element) => element.evaluate((it) => {
  const { x, y, width, height } = it.getBoundingClientRect();
  return [y + 2, y + height - 2].every((at) => it.contains(document.elementFromPoint(x + width / 2, at)));
});

// Returns a function that waits for a result, and checks that every earlier control is as it was.
async function watching(page) {
  let before = await controls(page);
  assert.ok(before.length >= 5);
  return async (what) => {
    await rested(page);
    const now = await controls(page);
    assert.deepEqual(before.filter((it) => !now.includes(it)), [], `after ${what}:\n${now.join("\n")}`);
    before = now;
  };
}

for (const [name, screen] of Object.entries(SCREENS)) {
  journey(`on ${name} buttons keep their place and meaning, and results are whole`, screen, async ({ page }) => {
    const stayed = await watching(page);
    for (const [verb, client] of [["Put"], ["Put", "c2"], ["Get"], ["Crash a replica"], ["Put"], ["Put"], ["Crash a replica"], ["Put"], ["Put"]]) {
      await (verb.startsWith("Crash") ? button(page, verb).click() : ask(page, verb, { client }));
      await stayed(verb);
      const others = [...verb === "Get" ? ["Merge siblings"] : [], "Put", "Get", "Crash a replica", "Partition", "Create a conflict", ...screen.hasTouch ? ["Restart a node"] : ["Add node", "New cluster"]];
      for (const it of [answer(page), ...others.map((it) => button(page, it))]) assert.ok(await isWhole(it), `${it} after ${verb}: ${await it.innerText()}`);
    }
    assert.match(await text(page), /crash n3\n[^]*crash n2\n/);
    if (screen.hasTouch) {
      await perform(page, "Restart a node");
      assert.match(await text(page), /restart n\d\n/);
    }
    await onRing(page, "n2").press("Enter");
    await button(page, "More for n2").click();
    assert.ok((await page.locator(".menu-list").boundingBox()).height < 700);
  });
}

journey("in an embed's row and in All keys, buttons keep their place and meaning", EMBED, async ({ page, url }) => {
  let stayed = await watching(page);
  await button(page, "Crash a replica").click();
  await stayed("a crash");
  await more(page);
  await button(page, "Create a conflict").click();
  await button(page, "Put both").click();
  await button(page, "Merge siblings").waitFor();
  await stayed("siblings");

  await page.setViewportSize(LOW.viewport);
  await page.goto(url.replace("?embed", ""));
  await mode(page, "All keys");
  await button(page, "Crash a replica").scrollIntoViewIfNeeded();
  stayed = await watching(page);
  await button(page, "Crash a replica").click();
  await stayed("a crash in All keys");
});

for (const [name, screen] of [["a phone", PHONE], ["a phone in an embed", EMBED]]) {
  journey(`on ${name} two taps restart any node, and one heals`, screen, async ({ page }) => {
    for (const action of ["Crash a replica", "Crash a replica", "Partition", "Heal"]) await perform(page, action);
    for (const node of ["n2", "n3"]) {
      await (screen === EMBED ? more(page) : page.locator(".status-toggle").click());
      await perform(page, `Restart ${node}`);
    }
    assert.match(await text(page), /crash n3\n.*crash n2\n.*cut .*\n.*heal\n.*restart n2\n.*restart n3\n/);
  });
}

journey("in a low window a failure's reason and a membership notice need no scrolling", LOW, async ({ page }) => {
  await page.getByRole("switch", { name: "Sloppy quorum" }).click();
  for (const action of ["Crash a replica", "Crash a replica"]) await perform(page, action);
  const stayed = await watching(page);
  for (const action of ["Add node", "Put"]) await perform(page, action);
  await stayed("a failure");
  await expect(answer(page).locator("p.stored-on")).toBeVisible();
  for (const it of [answer(page), page.locator(".status")]) assert.ok(await isWhole(it), `${it}`);
  await page.locator(".status-toggle").click();
  await expect(page.locator(".status-list").getByText("is waiting for n2 and n3")).toBeInViewport({ ratio: 1 });
});

journey("the space between groups is larger than within them, and grows with the panel", FREE, async ({ page }) => {
  await expect(page.locator(".controls h2")).toHaveText(["Request", "Quorum", "Break it"]);
  const gap = async (...pair) => {
    const [upper, lower] = await Promise.all(pair.map((it) => it.boundingBox()));
    return lower.y - upper.y - upper.height;
  };
  const [result, groups] = [page.locator(".write > .pane"), page.locator(".group")];
  let least = 0;
  for (const height of [585, 790, 950]) {
    await page.setViewportSize({ width: 1440, height });
    const within = Math.max(await gap(button(page, "Put"), result), await gap(button(page, "Crash a replica"), button(page, "Create a conflict")));
    const between = Math.min(await gap(result, groups.first()), await gap(groups.first(), groups.last()));
    assert.ok(between >= 2.5 * within && between > least, `${between} and ${within} px at ${height}`);
    least = between;
  }
});
