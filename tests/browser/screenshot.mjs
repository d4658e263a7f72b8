// Takes the manual's screenshots of the release build. `cargo xtask picture` runs this.
import { join } from "node:path";
import { FAST, fixFrames } from "./frame-clock.mjs";
import { ask, rested, seek } from "./page.mjs";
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
  ["light", "light", "#chapter=conflicts", (page) => follow(page, 4)],
  ["dark", "dark", "#chapter=conflicts", (page) => follow(page, 4)],
  // The main job on a document: hinted handoff, then an edit on each side of a partition.
  ["merge", "light", "#free", async (page) => {
    const user = { name: "Ada", email: "ada@old.example", plan: "free", visits: 10, cart: ["lamp", "rug"] };
    const request = async (verb, client, changes) => {
      await ask(page, verb, { client, key: "user", value: JSON.stringify({ ...user, ...changes }) });
      await rested(await rendered(page));
    };
    await request("Put", "c1", { visits: 9 });
    await perform(page, "Crash a replica");
    await request("Put", "c1");
    await page.locator(".cluster").getByRole("button", { name: /^Restart/ }).click();
    await request("Get", "c2");
    await perform(page, "Partition");
    await request("Put", "c1", { email: "ada@new.example", visits: 11, cart: ["rug"] });
    await request("Put", "c2", { plan: "pro", visits: 11, cart: ["lamp", "rug", "mug"] });
    await page.locator(".cluster").getByRole("button", { name: "Heal" }).click();
    await request("Get", "c1");
    await page.getByRole("button", { name: "Merge siblings" }).click();
    for (const name of ["ada@new", "pro"]) await page.getByRole("radio", { name }).check();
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
  await fixFrames(context, FAST);
  await opened(page, site.url + fragment);
  await prepare(page);
  await page.mouse.move(0, 0);
  await page.evaluate(() => document.activeElement.blur());
  await (await rendered(page)).screenshot({ path: join(import.meta.dirname, "..", "..", "docs", `screenshot-${name}.png`) });
  await context.close();
}
await browser.close();
site.stop();
