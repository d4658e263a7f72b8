// Takes the manual's screenshots of the release build. `cargo xtask picture` runs this.
// With the argument `guide`, it takes only those of the teacher's guide.
import { join } from "node:path";
import { FAST, fixFrames } from "./helpers/frame-clock.mjs";
import { ask, button, rested, seek } from "./helpers/page.mjs";
import { list, solve, teach } from "./helpers/step-list.mjs";
import { launch, opened, openTab, serve } from "./helpers/support.mjs";
import { perform, rendered } from "./helpers/views.mjs";

// The manual describes this moment, so no other may be photographed in its place.
async function followToStaleRead(page) {
  const staleRead = page.locator(".caption", { hasText: "Stale read" });
  await rested(page);
  for (let step = 0; step < 6 && !await staleRead.count(); step += 1) {
    await page.locator(".next").click();
    await rested(await rendered(page));
  }
  await staleRead.waitFor();
  await page.getByRole("button", { name: "Show all controls" }).click();
}

// Each picture's name, theme and URL fragment, and what leads to it.
const PICTURES = [
  ["light", "light", "#chapter=conflicts", followToStaleRead],
  ["dark", "dark", "#chapter=conflicts", followToStaleRead],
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
    await page.locator(".cluster").getByRole("button", { name: "Heal", exact: true }).click();
    await request("Get", "c1");
    await page.getByRole("button", { name: "Merge siblings" }).click();
    await page.getByRole("button", { name: /^Three-way/ }).click();
  }],
  ...["light", "dark"].map((theme) => [`join-${theme}`, theme, "#free&mode=keys", async (page) => {
    for (const name of ["Add keys", "Add node"]) await perform(page, name);
  }]),
  ["traffic", "light", "#open=sloppy-against-strict", (page) => seek(page, 8_000_000)],
  ["merkle", "light", "#open=merkle-repair", (page) => seek(page, 20_000_000)],
];

const site = await serve();
const browser = await launch();

async function open(colorScheme, fragment, viewport) {
  const tab = await openTab(browser, site.origin, { viewport, colorScheme, permissions: ["clipboard-write"] });
  await fixFrames(tab.context, FAST);
  await opened(tab.page, site.url + fragment);
  return tab;
}

async function save(page, name, part = page) {
  await page.mouse.move(0, 0);
  await page.evaluate(() => document.activeElement.blur());
  await rendered(page);
  await part.screenshot({ path: join(import.meta.dirname, "..", "..", "docs", `${name}.png`) });
}

for (const [name, theme, fragment, prepare] of process.argv[2] === "guide" ? [] : PICTURES) {
  const { context, page } = await open(theme, fragment, { width: 1366, height: 768 });
  await prepare(page);
  await save(page, `screenshot-${name}`);
  await context.close();
}

for (const theme of ["light", "dark"]) {
  const { context, page } = await open(theme, "#free", { width: 1200, height: 760 });
  await teach(page, (stage) => save(page, `guide-${stage}-${theme}`, stage === "prediction" ? list(page) : page));
  await button(list(page), "Share").click();
  const [, embed] = (await page.getByLabel("Embed code", { exact: true }).inputValue()).match(/src="([^"]+)"/);
  // The picture is of the hosted page, which lacks the warning about this computer.
  await page.locator(".is-local").evaluate((warning) => { warning.style.display = "none"; });
  // The test server's address would differ in every picture.
  await page.locator(".share :is(input, textarea)").evaluateAll((fields, url) => {
    for (const field of fields) field.value = field.value.replace(url, "https://example.org/");
  }, site.url);
  await save(page, `guide-share-${theme}`, page.getByRole("dialog"));
  await page.setViewportSize({ width: 700, height: 560 });
  await opened(page, embed.replaceAll("&amp;", "&"));
  await solve(page);
  await save(page, `guide-student-${theme}`);
  await context.close();
}
await browser.close();
site.stop();
