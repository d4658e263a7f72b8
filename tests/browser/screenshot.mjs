// Takes the README's screenshots of the release build. `cargo xtask picture` runs this.
import { join } from "node:path";
import { ask, rested } from "./page.mjs";
import { launch, opened, openTab, serve } from "./support.mjs";
import { perform, rendered } from "./views.mjs";

const site = await serve();
const browser = await launch();
for (const colorScheme of ["light", "dark"]) {
  const { context, page } = await openTab(browser, site.origin, { viewport: { width: 1280, height: 720 }, colorScheme });
  await opened(page, `${site.url}#free`);
  await perform(page, "Put");
  await perform(page, "Crash a replica");
  await ask(page, "Put", { value: "milk, tea" });
  await rested(await rendered(page));
  await page.mouse.move(0, 0);
  await page.evaluate(() => document.activeElement.blur());
  await (await rendered(page)).screenshot({ path: join(import.meta.dirname, "..", "..", "docs", `screenshot-${colorScheme}.png`) });
  await context.close();
}
await browser.close();
site.stop();
