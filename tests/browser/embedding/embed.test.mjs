// The page as a picture in somebody else's page.
import assert from "node:assert/strict";
import { eventually } from "../helpers/expect.mjs";
import { frames, whileHeld } from "../helpers/frame-clock.mjs";
import { hostJourney, journey } from "../helpers/journey.mjs";
import { button, cleanInBothThemes, fits, menu, moment, notice, readAndGoOn, rested } from "../helpers/page.mjs";
import { sample } from "../helpers/released.mjs";
import { begun, openTab, serveText } from "../helpers/support.mjs";

const EMBED = { hash: "?embed#open=the-write-that-survives", viewport: { width: 720, height: 560 } };

const ring = (page) => page.getByRole("group", { name: /^The ring/ });

journey("in a frame there are the ring and the controls, and nothing hangs over", EMBED, async ({ page }) => {
  await ring(page).waitFor();
  await page.getByRole("button", { name: "Play" }).waitFor();
  for (const absent of ["Share", "Undo", "Put", "Tools"]) {
    assert.equal(await page.getByRole("button", { name: absent, exact: true }).count(), 0, absent);
  }
  for (const [width, height] of [[720, 560], [480, 400], [320, 480], [280, 400], [1200, 800]]) {
    await page.setViewportSize({ width, height });
    await fits(page, `${width} by ${height}`);
  }
});

const LESSON = "?embed#lesson=a-write-while-a-node-is-dead";

for (const hash of [EMBED.hash, LESSON, "?embed&controls=all#open=the-write-that-survives"]) {
  journey(`the ring stays readable in a frame of any size: ${hash}`, { hash }, async ({ page }) => {
    for (const [width, height] of [[300, 300], [320, 480], [360, 560], [480, 400], [700, 400], [700, 560], [1000, 600]]) {
      await page.setViewportSize({ width, height });
      const field = await page.locator(".stage-field").boundingBox();
      assert.ok(Math.min(field.width, field.height) >= 250, `${width} by ${height}: the ring has ${field.width} by ${field.height}`);
    }
  });
}

journey("a run needs no scrolling in a frame of 480 by 400 or 320 by 480", EMBED, async ({ page }) => {
  await page.evaluate(() => dynamo.seek(1_000_000));
  for (const [width, height] of [[480, 400], [320, 480]]) {
    await page.setViewportSize({ width, height });
    const over = await page.locator(".page").evaluate((it) => it.scrollHeight - it.clientHeight);
    assert.ok(over <= 0, `${width} by ${height}: ${over} px are below the frame`);
  }
});

async function isPrintedAsShown(page) {
  const places = () => page.evaluate(() => [...document.querySelectorAll(".region, .lesson-body > *, .stage, .vnode")].map((it) => {
    const { x, y, width, height } = it.getBoundingClientRect();
    return [x, y, width, height].map(Math.round).join(" ");
  }));
  // The ring is drawn for its size once that has been measured.
  await page.waitForFunction(() => {
    const field = document.querySelector(".stage-field");
    return Math.abs(field.querySelector("svg").viewBox.baseVal.height - field.clientHeight) < 2;
  });
  const shown = await places();
  await page.emulateMedia({ media: "print" });
  assert.deepEqual(await places(), shown, "printing moves something");
  await page.emulateMedia({ media: "screen" });
}

for (const [width, height] of [[320, 480], [480, 400], [700, 400]]) {
  journey(`a lesson in a frame of ${width} by ${height} is printed as it is shown, and shows what it speaks of`, { hash: LESSON, viewport: { width, height } }, async ({ page }) => {
    await isPrintedAsShown(page);
    // What share of it can be seen: the time bar hides what is behind it.
    const seen = (target) => target.evaluate((it) => {
      const [box, bar] = [it, document.querySelector(".timebar")].map((it) => it.getBoundingClientRect());
      return (Math.min(box.bottom, bar.top) - Math.max(box.top, 0)) / box.height;
    });
    const heading = page.locator(".lesson h2");
    assert.equal(await seen(heading), 1);
    await whileHeld(page, async () => {
      await button(page, "See what happens").click();
      await button(page, "Pause").waitFor();
      assert.ok(await seen(ring(page)) > 0.95);
    });
    await rested(page);
    assert.ok(await seen(ring(page)) > 0.5);
    assert.equal(await seen(button(page, "Next")), 1);
    await readAndGoOn(page);
    await page.getByRole("heading", { name: "A node crashes" }).waitFor();
    assert.equal(await seen(heading), 1);
  });
}

journey("a frame with a misspelt name says which one was meant", { hash: "?embed#lesson=a-write-while-a-node-is-ded" }, async ({ page }) => {
  await notice(page).getByText("Did you mean `a-write-while-a-node-is-dead`?").waitFor();
});

journey("axe finds nothing in a frame, in both themes", EMBED, async ({ page }) => {
  await cleanInBothThemes(page);
});

journey("a frame wears the theme that its address asks for, and does not remember it", { hash: "?embed&theme=dark" }, async ({ page, url }) => {
  await page.locator("html[data-theme=dark]").waitFor();
  await page.goto(url.replace("&theme=dark", ""));
  await page.locator("html[data-theme=system]").waitFor();
});

journey("“Open in the playground” opens the run as it is now", EMBED, async ({ page, context }) => {
  const now = () => [dynamo.traceHash(), dynamo.moment()];
  await page.evaluate(() => {
    dynamo.seek(500_000);
    dynamo.act("crash n2");
    dynamo.seek(700_000);
  });
  const left = await page.evaluate(now);
  const opening = context.waitForEvent("page");
  await page.getByRole("link", { name: "Open in the playground" }).click();
  const other = await opening;
  await begun(other);
  await menu(other).waitFor();
  assert.deepEqual(await other.evaluate(now), left);
  assert.equal(await other.evaluate(() => opener), null);
});

// A page with plain iframes, on another site than the playground, with storage blocked.
async function chapter({ browser, origin, url }, look) {
  const page = sample("55bf979/browser/chapter.html").replaceAll('src="./', `src="${url}`);
  assert.ok(page.includes(`src="${url}?embed`) && page.includes(`src="${url}embed.js`));
  const host = await serveText(page);
  const tab = await openTab(browser, [origin, host.origin], { viewport: { width: 900, height: 700 } });
  await tab.context.addInitScript(() => {
    Object.defineProperty(window, "localStorage", { get() { throw new DOMException("no", "SecurityError"); } });
  });
  try {
    await tab.page.goto(host.origin);
    await look(tab.page);
    assert.deepEqual(tab.problems, []);
  } finally {
    await tab.context.close();
    host.stop();
  }
}

// Not at every frame: a page in which nothing moves makes none.
const POLL = { polling: 50 };

// The frame at this place of the page, scrolled to, with its page in it, as high as it asked to
// be: its own line says 560, and what is clicked while it grows moves away.
async function frame(page, index) {
  const element = page.locator("iframe").nth(index);
  await element.scrollIntoViewIfNeeded();
  const inside = await (await element.elementHandle()).contentFrame();
  await inside.waitForSelector("main");
  await page.waitForFunction((index) =>
    document.querySelectorAll("iframe")[index].offsetHeight > 600, index, POLL);
  await element.scrollIntoViewIfNeeded();
  return inside;
}

// Chromium learns late where a frame of another site has moved to: what is pressed at once may
// go where the frame was. Who looks first sees it arrive.
async function press(page, target) {
  await eventually(async () => {
    await page.mouse.move(0, 0);
    await target.hover();
    assert.ok(await target.evaluate((it) => it.matches(":hover")));
  });
  await target.click();
}

hostJourney("two pictures in a chapter on a foreign site play, and tell how high they want to be", async (visit) => {
  await chapter(visit, async (page) => {
    for (const [index, title] of [[0, "The write that survives"], [1, "Two carts, merged by hand"]]) {
      const inside = await frame(page, index);
      assert.equal(await inside.locator("h1").textContent(), title);
      assert.equal(await inside.evaluate(() => { try { return localStorage && "open"; } catch { return "blocked"; } }), "blocked");
      const before = (await moment(inside)).micros;
      await press(page, inside.getByRole("button", { name: "Play" }));
      await inside.waitForFunction((before) => dynamo.moment().micros > before, before, POLL);
      await press(page, inside.getByRole("button", { name: "Pause" }));
      const { height } = await ring(inside).boundingBox();
      // The default height of 560 px leaves less, and the viewport of 700 px limits it.
      assert.ok(height > 420, `the ring is ${height} px high`);
    }
  });
});

hostJourney("a frame takes no key before somebody is in it, and Escape gives the keyboard back", async (visit) => {
  await chapter(visit, async (page) => {
    const inside = await frame(page, 0);
    const before = await moment(inside);
    for (const key of ["Space", "ArrowRight", "Shift+ArrowRight", "PageDown", "PageUp", "p"]) await page.keyboard.press(key);
    assert.deepEqual(await moment(inside), before);
    await press(page, inside.locator("h1"));
    await page.keyboard.press("ArrowRight");
    await inside.waitForFunction((before) => dynamo.moment().micros > before, before.micros, POLL);
    await page.keyboard.press("PageDown");
    await inside.locator(".caption").getByText(/^Put succeeded/).waitFor();
    await rested(inside);
    await page.keyboard.press("Escape");
    await page.waitForFunction(() => document.hasFocus() && document.activeElement?.tagName !== "IFRAME", null, POLL);
    const after = await moment(inside);
    for (const key of ["ArrowRight", "PageDown"]) await page.keyboard.press(key);
    assert.deepEqual(await moment(inside), after);
  });
});

hostJourney("a frame that is scrolled out of sight rests, and goes on when it is seen again", async (visit) => {
  await chapter(visit, async (page) => {
    const inside = await frame(page, 0);
    await press(page, inside.getByRole("button", { name: "Play" }));
    await inside.waitForFunction(() => dynamo.moment().micros > 0, null, POLL);
    await page.evaluate(() => {
      document.body.style.paddingBottom = "300vh";
      scrollTo(0, document.body.scrollHeight);
    });
    let rests;
    await eventually(async () => {
      rests = await moment(inside);
      await frames(page, 30);
      assert.deepEqual(await moment(inside), rests);
    });
    await page.evaluate(() => scrollTo(0, 0));
    await inside.waitForFunction((micros) => dynamo.moment().micros > micros, rests.micros, POLL);
  });
});
