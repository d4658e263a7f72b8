// Gives each figure of the article a poster as its fallback content. It is a screenshot of the loaded
// figure, so that the simulator replaces it without a jump.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { begun, DIST, launch, openTab, serve } from "./browser.mjs";

const DEFAULT = /** @type {const} */ ({ width: 1280, theme: "light", media: "" });
/** A phone gets its own poster, because a scaled one would be unreadable. */
const VARIANTS = /** @type {const} */ ([
  { width: 390, theme: "dark", media: "screen and (max-width: 36rem) and (prefers-color-scheme: dark)" },
  { width: 390, theme: "light", media: "screen and (max-width: 36rem)" },
  { width: 1280, theme: "dark", media: "screen and (prefers-color-scheme: dark)" },
  DEFAULT,
]);
/** In the source, the fallback is a description. It becomes the poster's alternative text. */
const FIGURE = /<figure id="([^"]+)".*?(<p>([^<]+)<\/p>)\s*<\/dynamo-playground>/gs;

/**
 * @param {string} id the figure's
 * @param {{ width: number, theme: string }} variant
 */
const fileOf = (id, { width, theme }) => `./article/${id}-${width}-${theme}.webp`;

/** Runs in a figure's iframe, which needs a few frames to measure its stage and draw into it. */
async function rendered() {
  let before;
  while (before !== document.body.innerHTML || document.querySelector("[data-late]")) {
    before = document.body.innerHTML;
    for (let frame = 0; frame < 3; frame += 1) await new Promise(requestAnimationFrame);
  }
  return true;
}

/**
 * @param {import("playwright-core").Page} page
 * @param {string} id the figure's
 */
async function screenshot(page, id) {
  await page.locator(`#${id}`).evaluate((figure) => figure.scrollIntoView());
  const iframe = await page.waitForSelector(`#${id} iframe`);
  const frame = await iframe.contentFrame();
  if (!frame) throw new Error(`The figure #${id} of the article did not load.`);
  await begun(frame);
  await frame.waitForFunction(rendered);
  return iframe.screenshot({ type: "webp", quality: 80 });
}

/**
 * @param {string} id the figure's
 * @param {string} description
 * @param {"high" | "low"} priority
 */
function picture(id, description, priority) {
  const alt = description.replaceAll('"', "&quot;");
  const tags = VARIANTS.map((variant) => variant.media
    ? `<source media="${variant.media}" srcset="${fileOf(id, variant)}" />`
    : `<img src="${fileOf(id, variant)}" fetchpriority="${priority}" alt="${alt}" />`);
  return `<picture>\n      ${tags.join("\n      ")}\n    </picture>`;
}

export async function illustrateArticle() {
  const path = join(DIST, "chapter.html");
  let article = readFileSync(path, "utf8");
  const figures = [...article.matchAll(FIGURE)];
  const site = await serve();
  const browser = await launch();
  try {
    const { page, problems } = await openTab(browser, site.origin, { deviceScaleFactor: 2, reducedMotion: "reduce" });
    await page.goto(`${site.url}chapter.html`);
    // Rounded corners would put the page's background into the posters.
    await page.addStyleTag({ content: "main figure[id] { border-radius: 0; }" });
    for (const variant of VARIANTS) {
      await page.setViewportSize({ width: variant.width, height: 700 });
      await page.emulateMedia({ colorScheme: variant.theme });
      for (const [, id] of figures) writeFileSync(join(DIST, fileOf(id, variant)), await screenshot(page, id));
    }
    figures.forEach(([, id, fallback, description], index) => {
      article = article.replace(fallback, () => picture(id, description, index === 0 ? "high" : "low"));
    });
    if (problems.length > 0) throw new Error(problems.join("\n"));
    const printed = figures.map(([, id]) => `#${id} picture::after { background-image: url(${fileOf(id, DEFAULT)}); }`);
    writeFileSync(path, article.replace("</head>", `  <style media="print">${printed.join(" ")}</style>\n</head>`));
  } finally {
    await browser.close();
    site.stop();
  }
}
