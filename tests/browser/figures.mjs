// Exports the figures of the tutorial and the protocol from real runs. `cargo xtask picture` runs this.
import { writeFileSync } from "node:fs";
import { seek } from "./helpers/page.mjs";
import { launch, opened, openTab, serve } from "./helpers/support.mjs";

const CLUSTER = "setup positions=even latency=constant-4ms anti-entropy=off";
const FIGURES = {
  replicas: ["put basket milk via n1"],
  fallbacks: ["put basket milk via n1", "crash n2 n3", 'put basket "milk, tea" via n1'],
  "stale-read": ["c2 put basket milk via n1", "partition c1 n1 n2 from c2 n3 n4 n5", 'c2 put basket "milk, tea" via n3', "get basket via n1"],
  siblings: ['put basket "milk, tea" via n1', "c2 get basket", 'put basket "milk, tea, jam" via n1', "c2 put basket milk via n3", "get basket via n1"],
};
// Untimed commands are this far apart, in microseconds.
const GAP = 3_000_000;
// By then, the last request has ended.
const RESULT = 60_000;

const site = await serve();
const browser = await launch();
for (const colorScheme of ["light", "dark"]) {
  const { context, page } = await openTab(browser, site.origin, { colorScheme, reducedMotion: "reduce" });
  await opened(page, `${site.url}?theme=${colorScheme}#free`);
  for (const [name, commands] of Object.entries(FIGURES)) {
    await page.evaluate((script) => dynamo.open(script), ["dynamo 1", CLUSTER, ...commands].join("\n"));
    await seek(page, (commands.length - 1) * GAP + RESULT);
    writeFileSync(new URL(`../../docs/figure-${name}-${colorScheme}.svg`, import.meta.url), await page.evaluate(() => dynamo.picture()));
  }
  await context.close();
}
await browser.close();
site.stop();
