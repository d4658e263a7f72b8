// The article "How Dynamo works".
import assert from "node:assert/strict";
import { CLAIMS } from "../helpers/article-claims.mjs";
import { eventually, expect } from "../helpers/expect.mjs";
import { holdFrames } from "../helpers/frame-clock.mjs";
import { inside } from "../helpers/hosts.mjs";
import { journey } from "../helpers/journey.mjs";
import { NAMES } from "../helpers/lessons.mjs";
import { button, cleanInBothThemes, text } from "../helpers/page.mjs";

const ARTICLE = { hash: "chapter.html", blank: true, viewport: { width: 1280, height: 585 } };
const PHONE = { ...ARTICLE, viewport: { width: 360, height: 664 } };

async function load(figure) {
  await figure.scrollIntoViewIfNeeded();
  return inside(figure.locator("iframe"));
}

const recordResults = (page) => page.addInitScript(() => addEventListener("dynamo-result", ({ target, detail }) => {
  (target.closest("figure").results ??= []).push(`${detail.operation} ${detail.outcome}: ${detail.values.join(" | ")}`);
}));

// What a figure shows and has reported, as lines of text.
async function evidence(figure, frame) {
  const shown = await frame.evaluate(() => {
    const labels = [...document.querySelectorAll("[aria-label]")].map((element) => element.ariaLabel);
    const nodes = labels.filter((label) => /^n\d: (up|down)/.test(label));
    return [...labels, `${nodes.length} nodes`, document.querySelector(".page").textContent, dynamo.transcript()];
  });
  return [...shown, ...await figure.evaluate(({ results }) => results ?? [])].join("\n");
}

const hold = (claims, figure, frame) => eventually(async () => {
  const found = await evidence(figure, frame);
  for (const [sentence, patterns] of Object.entries(claims)) {
    for (const pattern of patterns) assert.ok(pattern.test(found), `"${sentence}" needs ${pattern} in:\n${found.slice(0, 4_000)}`);
  }
});

// Runs in the page: the statements in a figure's caption, its description and the prose about it.
function statements(figure) {
  const caption = new Range();
  caption.setStart(figure, 0);
  caption.setEndBefore(figure.querySelector("button"));
  const opening = caption.cloneContents();
  for (const other of opening.querySelectorAll("option:not([selected])")) other.remove();
  const description = figure.querySelector("img")?.alt ?? figure.querySelector("p").textContent;
  const prose = [...document.querySelectorAll(`[data-about=${figure.id}]`)].map((span) => span.textContent);
  return [opening.textContent, description, ...prose].flatMap((part) => part.trim().replace(/\s+/g, " ").split(/(?<=\.) /));
}

// Runs in a figure: the least distance between a cross and the line of a delivered message.
function crossClearance() {
  const points = [...document.querySelectorAll(".way.done")].flatMap((line) =>
    Array.from({ length: line.getTotalLength() / 2 }, (_, step) => line.getPointAtLength(2 * step)));
  const crosses = [...document.querySelectorAll("[data-id^='lost.']")].map((cross) => cross.getBBox());
  const distances = crosses.flatMap(({ x, y, width }) => points.map((point) => Math.hypot(x + width / 2 - point.x, y + width / 2 - point.y)));
  return distances.reduce((least, distance) => Math.min(least, distance));
}

const played = (step) => expect(step).toHaveAttribute("data-state", "done");

journey("each sentence about a figure is true of its run, at any click speed", ARTICLE, async ({ page, url }) => {
  await recordResults(page);
  await page.goto(url);
  await expect(page.locator("#outage")).toBeInViewport({ ratio: 0.99 });
  assert.deepEqual(await page.locator("figure").evaluateAll((all) => all.map(({ id }) => id)), Object.keys(CLAIMS));
  for (const [id, [start, ...later]] of Object.entries(CLAIMS)) {
    const figure = page.locator(`#${id}`);
    assert.deepEqual((await figure.evaluate(statements)).sort(), CLAIMS[id].flatMap(Object.keys).sort());
    let frame = await load(figure);
    // Another choice restarts the figure in a new frame.
    const reload = async (change) => {
      await change();
      await eventually(() => assert.ok(frame.isDetached()));
      frame = await load(figure);
    };
    const steps = figure.locator("button[data-queue]");
    await hold(start, figure, frame);
    for (const step of await steps.all()) {
      await expect(step).toHaveAttribute("aria-current", "step");
      await step.click();
      await played(step);
      await hold(later.shift(), figure, frame);
    }
    if (id === "merkle") await expect(frame.getByText("repaired", { exact: true })).toBeInViewport();
    if (id === "stale") assert.ok(await frame.evaluate(crossClearance) > 8);
    const patient = await text(frame);
    if (id === "siblings") {
      for (const name of ["Merge siblings", /^Union/, "Put merged value"]) await button(frame, name).press("Enter");
      await hold(later.shift(), figure, frame);
    }
    if (id === "ring") {
      await reload(() => figure.getByLabel("Tokens per node").selectOption("128 tokens"));
      await hold(later.shift(), figure, frame);
      await steps.click();
      await hold(later.shift(), figure, frame);
    }
    assert.deepEqual(later, []);

    const reset = () => button(figure, "Reset").click();
    await (id === "ring" ? reload(reset) : reset());
    await hold(start, figure, frame);
    await steps.evaluateAll((all) => all.forEach((step) => step.click()));
    await played(steps.last());
    assert.equal(await text(frame), patient, id);
  }
});

journey("the buttons work by keyboard before the simulator has loaded, and the text never moves", PHONE, async ({ page, url }) => {
  const { promise: released, resolve: release } = Promise.withResolvers();
  await page.route("**/*.wasm", (route) => released.then(() => route.continue()));
  await recordResults(page);
  await page.goto(url, { waitUntil: "domcontentloaded" });
  const layout = () => page.locator("main > *, button").evaluateAll((all) => all.map((part) => [part.offsetLeft, part.offsetTop]));
  const before = await layout();
  const figure = page.locator("#outage");
  const [crash, put, , reset] = await figure.getByRole("button").all();
  for (const control of [crash, put, reset, crash, crash, put]) {
    await control.press("Enter");
    await expect(control).toBeFocused();
  }
  await expect(figure.getByRole("status")).toHaveText(/^Loading/);
  release();
  await played(put);
  const frame = await load(figure);
  await hold(CLAIMS.outage[2], figure, frame);
  assert.deepEqual((await text(frame)).match(/crash|put/g), ["put", "crash", "crash", "crash", "put"]);
  await expect(figure.locator("output")).toBeEmpty();
  await expect(page.locator("#gossip iframe")).toHaveCount(0);
  assert.deepEqual(await layout(), before);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), PHONE.viewport.width);
  await cleanInBothThemes(page, "the article");
});

journey("nodes are switched by touch and by keyboard, requests repeat, and the figure opens as it stands", { ...PHONE, hasTouch: true }, async ({ context, page, url }) => {
  await page.goto(url);
  const figure = page.locator("#outage");
  const frame = await load(figure);
  await button(frame, "Crash n1").tap();
  await button(frame, "Restart n1").press("Enter");
  await expect(button(frame, "Crash n1")).toBeFocused();
  await button(frame, "Crash n2").press("Space");
  for (const name of ["read", "Crash all three", "add tea", "add tea"]) await button(figure, name).tap();
  await played(button(figure, "add tea"));
  const script = await text(frame);
  assert.equal(script.match(/(crash|restart) n\d|put|get/g).join(), "put,crash n1,restart n1,crash n2,get,crash n1,crash n3,put,put");

  const [tab] = await Promise.all([context.waitForEvent("page"), button(figure, /^Open/).tap()]);
  await tab.waitForFunction(() => globalThis.dynamo);
  const moment = (where) => where.evaluate(() => dynamo.moment());
  assert.deepEqual([await text(tab), await moment(tab)], [script, await moment(frame)]);
});

journey("a button at the window's edge plays in view, and without power buttons applies only in its turn", ARTICLE, async ({ page, url }) => {
  await page.goto(url);
  const figure = page.locator("#stale");
  const frame = await load(figure);
  await holdFrames(frame);
  const [put, get] = await figure.getByRole("button").all();
  await put.evaluate((step) => step.scrollIntoView({ block: "end", behavior: "instant" }));
  await expect(figure.locator("iframe")).not.toBeInViewport();
  await get.dispatchEvent("click");
  await put.dispatchEvent("click");
  await expect(button(frame, "Pause")).toBeInViewport();
  await expect(put).toHaveAttribute("data-state", "playing");
  await expect(put).toBeDisabled();
  await expect(get).not.toHaveAttribute("data-state");
  await expect(frame.locator(".power")).toHaveCount(0);
});

journey("without JavaScript, each figure has its poster, and each row leads to a lesson", { ...PHONE, javaScriptEnabled: false, colorScheme: "dark" }, async ({ page, url }) => {
  await page.goto(url);
  await expect(button(page, "Reset")).toHaveCount(0);
  for (const id of Object.keys(CLAIMS)) {
    const poster = page.locator(`#${id} img`);
    await expect(poster).toBeVisible();
    const source = await poster.evaluate((image) => image.currentSrc);
    assert.ok(source.endsWith(`/${id}-390-dark.webp`), source);
    const response = await page.request.get(source);
    assert.ok((await response.body()).length > 8_000, `The poster of #${id} is so small that it must be blank.`);
  }
  await page.emulateMedia({ media: "print" });
  const printed = await page.locator("#ring picture").evaluate((picture) => getComputedStyle(picture, "::after").backgroundImage);
  assert.match(printed, /ring-1280-light/);
  await expect(page.locator("tbody tr:not(:has(a))")).toHaveCount(0);
  const lessons = await page.locator("tbody a").evaluateAll((links) => links.map(({ hash }) => hash.replace("#lesson=", "")));
  assert.ok(lessons.length > 0);
  assert.deepEqual(lessons.filter((name) => !NAMES.includes(name)), []);
});
