// Takes the manual's screenshots of the release build. `cargo xtask picture` runs this.
import { join } from "node:path";
import { rested, seek } from "./page.mjs";
import { launch, opened, openTab, serve } from "./support.mjs";
import { perform, rendered } from "./views.mjs";

async function follow(page, steps) {
  for (let step = 0; step < steps; step += 1) {
    await page.locator(".next").click();
    await rested(await rendered(page));
  }
  await page.getByRole("button", { name: "Show all controls" }).click();
}

// Each picture's name, theme and URL fragment, and what leads to it.
const PICTURES = [
  ["light", "light", "#chapter=handoff", (page) => follow(page, 11)],
  ["dark", "dark", "#chapter=handoff", (page) => follow(page, 11)],
  ["merge", "light", "#chapter=handoff", async (page) => {
    await follow(page, 13);
    await page.getByRole("button", { name: "Merge siblings" }).click();
  }],
  ...["light", "dark"].map((theme) => [`join-${theme}`, theme, "#free&mode=keys", async (page) => {
    for (const name of ["Add keys", "Add node"]) await perform(page, name);
  }]),
  ["traffic", "light", "#open=sloppy-against-strict", (page) => seek(page, 8_000_000)],
  ["merkle", "light", "#open=merkle-repair", (page) => seek(page, 20_000_000)],
];

const site = await serve();
const browser = await launch();
for (const [name, colorScheme, fragment, prepare] of PICTURES) {
  const { context, page } = await openTab(browser, site.origin, { viewport: { width: 1366, height: 768 }, colorScheme });
  await opened(page, site.url + fragment);
  await prepare(page);
  await page.mouse.move(0, 0);
  await page.evaluate(() => document.activeElement.blur());
  await (await rendered(page)).screenshot({ path: join(import.meta.dirname, "..", "..", "docs", `screenshot-${name}.png`) });
  await context.close();
}
await browser.close();
site.stop();
