// Books, slides and notebooks are built as their authors do it, and the frames in them play.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "../helpers/expect.mjs";
import { checkHomework, doHomework, makeHomework } from "../helpers/hand-in.mjs";
import { grow, host, inside, isDrawnUnseen, NODE, playFrames, POLL } from "../helpers/hosts.mjs";
import { rested, until } from "../helpers/page.mjs";
import { make, rowButtons, WIDGETS } from "../helpers/widgets.mjs";

const PYTHON = ["python3 -m venv tools", "./tools/bin/pip install --quiet --requirement requirements.txt"];

host("mdbook", {
  build: ["micromamba create --yes --quiet --prefix ./tools --channel conda-forge mdbook=0.5", "./tools/bin/mdbook build"],
  made: "book",
  page: "chapter.html",
  // It colours code, and does not know ours.
  noise: /language 'dynamo'|no-highlight mode/,
}, async ({ page }) => {
  await playFrames(page, 3);
  await grow(page, 560);
});

host("sphinx", {
  build: [...PYTHON, "./tools/bin/sphinx-build --quiet . html"],
  made: "html",
  page: "index.html",
}, async ({ page }) => {
  await playFrames(page, 3);
  await grow(page, 560);
});

host("mkdocs", {
  build: [...PYTHON, "./tools/bin/mkdocs build --quiet"],
  made: "site",
  page: "index.html",
}, async ({ page }) => {
  await isDrawnUnseen(page.locator("iframe[src*='#run=']"));
  await playFrames(page, 3);
  await grow(page, 560);
});

host("mkdocs", {
  claim: "four widgets that were made in Share work in mkdocs at 390 px",
  async write(folder, page, url) {
    let markdown = "# Week 5\n";
    for (const widget of WIDGETS) markdown += `\n## ${widget.title}\n\n${await make(page, url, widget)}\n`;
    writeFileSync(join(folder, "docs", "widgets.md"), markdown);
  },
  build: [...PYTHON, "./tools/bin/mkdocs build --quiet"],
  made: "site",
  page: "widgets/index.html",
}, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  for (const widget of WIDGETS) {
    const frame = await inside(page.getByTitle(widget.title).and(page.locator("iframe")));
    await expect.poll(() => rowButtons(frame)).toEqual(widget.buttons);
    await widget.use(frame);
  }
});

host("mkdocs", {
  claim: "the guide's homework is interrupted and handed in, in mkdocs at 390 px",
  async write(folder, page, url) {
    const { html, code } = await makeHomework(page, url, "../notes/");
    writeFileSync(join(folder, "docs", "homework.md"), `# Homework\n\nIts code is \`${code}\`.\n\n${html}\n`);
    writeFileSync(join(folder, "docs", "notes.md"), "# Notes\n");
  },
  copy: "mkdocs-homework",
  build: [...PYTHON, "./tools/bin/mkdocs build --quiet"],
  made: "site",
  page: "homework/index.html",
}, async ({ page }) => {
  const code = await page.locator("article code").innerText();
  await checkHomework(page, await doHomework(page), code);
});

host("jupyter", {
  build: [...PYTHON, "./tools/bin/jupyter nbconvert --execute --to html notebook.ipynb"],
  page: "notebook.html",
  // Formulas come from a server that is not asked here.
  noise: /cdnjs|ERR_FAILED/,
}, async ({ page }) => {
  await playFrames(page, 3);
  await grow(page, 560);
});

// Runs in the deck: `Reveal.initialize` waits for two idle periods, in the first of which embed.js looks for blocks.
function startRevealAfterEmbedScript() {
  const idle = () => new Promise((resolve) => requestIdleCallback(resolve));
  const loaded = new Promise((resolve) => addEventListener("load", resolve)).then(idle).then(idle);
  Object.defineProperty(window, "Reveal", {
    configurable: true,
    set(value) {
      const { initialize } = value;
      value.initialize = (options) => loaded.then(() => initialize(options));
      Object.defineProperty(window, "Reveal", { value, writable: true });
    },
  });
}

// An iframe with `data-src` is blank at first and so has the deck's origin, which Chromium warns of.
host("reveal.js", { build: [NODE], page: "index.html", noise: /can escape its sandboxing|language 'dynamo'|no-highlight mode/ }, async ({ page }) => {
  const next = () => page.evaluate(() => Reveal.next());
  const moves = (frame) => frame.waitForFunction(() => dynamo.moment().micros > 0, null, POLL);
  await next();
  const frame = await inside(page.locator("section.present iframe"));
  // Nobody presses Play: the slide has come.
  await moves(frame);
  const { y, height } = await page.locator("section.present iframe").boundingBox();
  assert.ok(y > 0 && y + height < 900, `the frame hangs out of the slide: ${y}, ${height}`);
  await next();
  await frame.getByRole("button", { name: "Play", exact: true }).waitFor();
  // This slide loads its frame when it comes, so a deck that opens there plays it, too.
  await page.waitForURL(/#\/2$/);
  await page.reload();
  await moves(await inside(page.locator("section.present iframe")));

  await page.keyboard.press("PageDown");
  await page.waitForURL(/#\/3$/);
  const stepped = await inside(page.locator("section.present iframe"));
  const slide = () => page.evaluate(() => Reveal.getIndices().h);
  const caption = () => stepped.evaluate(() => document.querySelector(".caption")?.textContent).catch(() => null);
  await rested(stepped);
  const told = [await caption()];
  while (await slide() === 3) {
    await page.keyboard.press("PageDown");
    await until(async () => await slide() !== 3 || await caption() !== told.at(-1));
    if (await slide() === 3) await rested(stepped);
    told.push(await caption());
  }
  assert.equal(await slide(), 4);
  assert.match(told.join("\n"), /hint.*Handoff complete.*c2 gets/s);
  // After a click into the embed, the clicker still leads out of it.
  await page.keyboard.press("PageUp");
  await page.waitForURL(/#\/3$/);
  await (await inside(page.locator("section.present iframe"))).getByRole("heading", { level: 1 }).click();
  await page.keyboard.press("PageUp");
  await page.waitForURL(/#\/2$/);
  await page.keyboard.press("PageUp");
  await page.waitForURL(/#\/1$/);

  // An iframe that was unloaded, the element and a code block keep a press until they have started.
  const deck = page.url().split("#")[0];
  for (const [index, expected] of [[3, told[1]], [4, told[1]], [5, "n3 crashes."]]) {
    let release;
    const released = new Promise((resolve) => { release = resolve; });
    await page.route(/\.wasm$/, (route) => released.then(() => route.continue()));
    if (index > 3) await page.goto("about:blank");
    await page.goto(`${deck}#/${index}`);
    await page.waitForFunction((index) => Reveal.isReady() && Reveal.getIndices().h === index, index, POLL);
    await page.keyboard.press("PageDown");
    release();
    await expect(page.frameLocator("section.present iframe").locator(".caption")).toHaveText(expected);
    assert.equal(await slide(), index);
  }
  await until(async () => {
    await page.keyboard.press("PageDown");
    return await slide() === 6;
  });

  // The speaker view's keys step the projected embed and its own copy, and then turn the slide.
  await page.goto("about:blank");
  await page.goto(`${deck}#/4`);
  const projected = await inside(page.locator("section.present iframe"));
  const [speaker] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("s")]);
  const copy = speaker.frameLocator("#current-slide iframe").frameLocator("section.present iframe").locator(".caption");
  await copy.waitFor();
  await speaker.keyboard.press("PageDown");
  for (const it of [projected.locator(".caption"), copy]) await expect(it).toHaveText(told[1]);
  assert.equal(await slide(), 4);
  await until(async () => {
    await speaker.keyboard.press("PageUp");
    return await slide() < 4;
  });
  await speaker.close();

  // reveal.js prints a page for each of the block's two highlights, even if it starts long after embed.js.
  for (const isLate of [false, true]) {
    await page.goto("about:blank");
    if (isLate) await page.addInitScript(startRevealAfterEmbedScript);
    await page.goto(`${deck}?print-pdf`);
    for (const index of [0, 1]) await isDrawnUnseen(page.locator(".pdf-page iframe[src*='#run=']").nth(index));
    const isOnItsPage = (all) => all.map((it) => Boolean(it.src) && it.getBoundingClientRect().bottom <= it.closest(".pdf-page").getBoundingClientRect().bottom);
    assert.deepEqual(await page.locator("iframe").evaluateAll(isOnItsPage), Array(6).fill(true));
  }
});
