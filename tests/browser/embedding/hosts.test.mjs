// Hosts that nobody can install: a page stands in for each, with the restrictions that its comment names.
// `hosts.full.mjs` builds the others.
import assert from "node:assert/strict";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { addressed, EXAMPLES, grow, inside, playFrames, POLL } from "../helpers/hosts.mjs";
import { expect } from "../helpers/expect.mjs";
import { hosted } from "../helpers/hosted.mjs";
import { hostJourney } from "../helpers/journey.mjs";
import { test } from "../suite.mjs";
import { button, onRing, step } from "../helpers/page.mjs";
import { openTab, serveText } from "../helpers/support.mjs";

const isDrawn = (image) => image.complete && image.naturalWidth > 100 && image.checkVisibility();

function standIn(name, claim, look) {
  hostJourney(claim, async ({ browser, origin, url }) => {
    const host = await serveText(addressed(join(EXAMPLES, `${name}.html`), url));
    const tab = await openTab(browser, [origin, host.origin], { viewport: { width: 1000, height: 900 } });
    try {
      await tab.page.goto(host.origin);
      await look(tab);
      assert.deepEqual(tab.problems, []);
    } finally {
      await tab.context.close();
      host.stop();
    }
  });
}

standIn("moodle", "Moodle plays a run, and shows its picture where the editor has locked the frame", async ({ page, problems }) => {
  await playFrames(page, 1, ":not([sandbox=''])");
  const locked = page.locator("iframe[sandbox='']");
  await locked.scrollIntoViewIfNeeded();
  const still = page.frameLocator("iframe[sandbox='']").locator(".stills img:target");
  await still.waitFor();
  assert.ok(await still.evaluate(isDrawn));
  const said = problems.splice(0);
  assert.ok(said.every((it) => /Blocked script execution/.test(it)), said.join("\n"));
});

standIn("canvas", "Canvas plays a run and gives its frame the height that it asks for", async ({ page }) => {
  await playFrames(page, 1);
  await grow(page, 560);
});

standIn("jupyter-book-2", "Jupyter Book 2 on a phone shows the whole picture and Open", async ({ page }) => {
  const frame = await inside(page.locator("iframe"));
  await expect(frame.getByRole("link", { name: /^Open/ })).toBeInViewport({ ratio: 1 });
  // The ratio of a scaled shape has a rounding error.
  for (const name of ["n1", "n2", "n3", "n4", "n5"]) await expect(onRing(frame, name)).toBeInViewport({ ratio: 0.9999 });
});

// Canvas with a lesson at its exercise. `window.asked` counts the embed's requests for its state.
function canvasWithLesson(url) {
  const html = addressed(join(EXAMPLES, "canvas.html"), url).replace("#open=the-write-that-survives", "#lesson=the-hint-that-comes-home&step=5");
  return { html: `${html}<script>var asked = 0; addEventListener("message", ({ data }) => { asked += data.subject === "SPLICE.getState"; });</script>` };
}

// Loads the page again, with a frame whose intervals run only when the test calls `elapse`.
async function withHeldIntervals(page) {
  await page.addInitScript(() => {
    const intervals = new Map();
    let last = 0;
    globalThis.setInterval = (then) => (intervals.set(++last, then), last);
    globalThis.clearInterval = (id) => intervals.delete(id);
    globalThis.elapse = () => [...intervals.values()].forEach((then) => then());
  });
  await page.reload();
  return inside(page.locator("iframe"));
}

// How often the frame asks for its state while its intervals elapse once.
async function requestsPerInterval(page, frame) {
  const arrived = async (action) => {
    await page.evaluate(() => { window.marked = new Promise((done) => addEventListener("message", ({ data }) => data.subject === "mark" && done())); });
    await frame.evaluate(action);
    await frame.evaluate(() => parent.postMessage({ subject: "mark" }, "*"));
    return page.evaluate(() => window.marked.then(() => window.asked));
  };
  const before = await arrived(() => {});
  return await arrived(() => globalThis.elapse()) - before;
}

hostJourney("a lesson in Canvas, which knows no SPLICE, is as private as without a host", async (visit) => {
  await hosted(visit, canvasWithLesson(visit.url), async (page) => {
    const frame = await withHeldIntervals(page);
    await expect.poll(() => requestsPerInterval(page, frame)).toBe(0);
    await expect(frame.getByRole("link", { name: /^Open/ })).toBeVisible();
    await page.evaluate(() => frames[0].postMessage({ subject: "dynamo.set", step: 6 }, "*"));
    await expect(frame.getByText("No learning platform has confirmed")).toBeAttached();
  });
});

hostJourney("after any other error, a lesson waits for its host and asks again", async (visit) => {
  await hosted(visit, canvasWithLesson(visit.url), async (page) => {
    const frame = await withHeldIntervals(page);
    await page.evaluate(() => frames[0].postMessage({ subject: "SPLICE.getState.response", error: { code: "unavailable" } }, "*"));
    await expect(frame.getByRole("link", { name: /^Open/ })).toHaveCount(0);
    await expect.poll(() => requestsPerInterval(page, frame)).toBe(1);
  });
});

standIn("google-sites", "Google Sites plays a run in a frame within a frame", async ({ page }) => {
  await playFrames(page.frameLocator("iframe"), 1);
});

standIn("notion", "Notion plays a run from its address alone", async ({ page }) => {
  await playFrames(page, 1);
});

standIn("notion", "in Notion, which blocks downloads, Hand in claims no file and points to Copy", async ({ page, problems }) => {
  await page.locator("iframe").evaluate((it) => { it.src = it.src.replace(/\?.*/, "?embed&theme=light#practice=clocks:1&step=2"); });
  const frame = page.frameLocator("iframe");
  await button(frame, "Hand in").click();
  await frame.getByLabel("Your name").fill("Ada");
  await button(frame, "Save as a file").click();
  await expect(frame.getByRole("dialog").getByRole("status")).toHaveText(/^The download of \S+ may be blocked.*use Copy instead\.$/);
  await button(frame, "Copy").click();
  await frame.getByText("Copied.").waitFor();
  const said = problems.splice(0);
  assert.ok(said.every((it) => /allow-downloads/.test(it)), said.join("\n"));
});

standIn("notion", "in Notion, which has no Clipboard API, Share copies its link", async ({ page }) => {
  await page.locator("iframe").evaluate((it) => {
    it.src = it.src.replace("?embed", "");
    it.after(Object.assign(document.createElement("textarea"), { ariaLabel: "Notes" }));
  });
  const frame = page.frameLocator("iframe");
  await button(frame, "Menu").click();
  await button(frame, "Share").click();
  const copy = button(frame.getByRole("dialog"), "Copy").first();
  await copy.click();
  await frame.getByText("Copied.").waitFor();
  await expect(copy).toBeFocused();
  await page.getByLabel("Notes").press("ControlOrMeta+v");
  await expect(page.getByLabel("Notes")).toHaveValue(await frame.locator("#share-link").inputValue());
});

standIn("wordpress.com", "WordPress.com shows a run's picture, which leads to the run", async ({ page }) => {
  const picture = page.getByRole("img", { name: "The write that survives" });
  await picture.scrollIntoViewIfNeeded();
  assert.ok(await picture.evaluate(isDrawn));
  await picture.click();
  await page.waitForFunction(() => globalThis.dynamo?.text().includes("# The write that survives"));
});

standIn("pretext", "PreTeXt gives a lesson its height and hears its score", async ({ page }) => {
  const lesson = await inside(page.locator("iframe"));
  await grow(page, 600);
  await step(lesson);
  await page.waitForFunction(() => scores.length > 0, null, POLL);
});

test("the table of hosts in docs/embedding.md says what the examples do", () => {
  const docs = readFileSync(join(EXAMPLES, "..", "..", "docs", "embedding.md"), "utf8");
  const rows = docs.split("\n").filter((line) => line.startsWith("| ")).map((row) => row.split("|").slice(1, -1).map((cell) => cell.trim()));
  const told = rows.filter((cells) => cells.length === 7 && ["yes", ""].includes(cells[2]));
  const text = (path) => statSync(path).isDirectory()
    ? readdirSync(path).map((name) => text(join(path, name))).join("\n")
    : readFileSync(path, "utf8");
  const does = readdirSync(EXAMPLES).map((name) => {
    const example = text(join(EXAMPLES, name));
    const has = (what) => (what.test(example) ? "yes" : "");
    // A slide has a fixed size.
    const grows = has(/class="reveal"/) ? "" : has(/embed\.js|"lti\.frameResize"/);
    return [name.replace(/\.html$/, ""), has(/<iframe [^>]*src=\\?"https:\/\/HOST/), has(/<dynamo-playground/), has(/```dynamo/), grows];
  });
  const folder = (host) => host.toLowerCase().replaceAll(" ", "-");
  const sorted = (rows) => rows.sort(([one], [other]) => (one < other ? -1 : 1));
  assert.deepEqual(sorted(told.map(([host, , ...what]) => [folder(host), ...what.slice(0, 4)])), sorted(does));
});
