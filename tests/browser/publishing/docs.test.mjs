// The docs' instructions for the page, followed as written.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { hostJourney, journey } from "../helpers/journey.mjs";
import { rested } from "../helpers/page.mjs";
import { opened, openTab, serveText } from "../helpers/support.mjs";
import { FREE, rendered } from "../helpers/views.mjs";

const ROOT = join(import.meta.dirname, "..", "..", "..");
const read = (name) => readFileSync(join(ROOT, name), "utf8");
const matches = (text, pattern) => [...text.matchAll(pattern)].map(([, match]) => match);

// In a numbered step, bold marks a control to click and code marks words that the stage or the tour then shows.
journey("each step of the tutorial has the result that it describes", { ...FREE, hash: "" }, async ({ page }) => {
  const steps = matches(read("docs/tutorial.md"), /^\d\. (.*)$/gm);
  assert.ok(steps.length > 0);
  await rested(await rendered(page));
  for (const step of steps) {
    for (const name of matches(step, /\*\*(.+?)\*\*/g)) {
      const button = page.getByRole("button").filter({ hasText: new RegExp(`^${name.replaceAll(" ", "\\s")}$`) }).first();
      await button.or(page.getByRole("radio", { name })).or(page.getByRole("tab", { name })).click();
      await rested(await rendered(page));
    }
    const stage = await (await rendered(page)).locator(".stage-room :is(text, .caption), .tour-text").allTextContents();
    for (const words of matches(step, /`(.+?)`/g)) assert.ok(stage.some((it) => it.includes(words)), `${step}\n${stage}`);
  }
});

journey("the README's iframe shows its run", async ({ browser, origin, url }) => {
  const [iframe] = read("README.md").match(/<iframe.*/);
  const host = await serveText(`<!doctype html>${iframe.replace("https://HOST/", url.split("#")[0])}`);
  const { context, page, problems } = await openTab(browser, [origin, host.origin]);
  try {
    await page.goto(host.origin);
    await page.frameLocator("iframe").getByRole("group", { name: /^The ring/ }).waitFor();
    assert.deepEqual(problems, []);
  } finally {
    await context.close();
    host.stop();
  }
});

hostJourney("the documented command serves the build from a clone", async ({ browser }) => {
  const [script] = matches(read("docs/publishing.md"), /run `node (\S+)`/g);
  const server = spawn(process.execPath, [script, "--no-open"], { cwd: ROOT });
  try {
    const [url] = String(await once(server.stdout, "data")).split("\n");
    const { context, page, problems } = await openTab(browser, new URL(url).origin);
    await opened(page, url);
    assert.deepEqual(problems, []);
    await context.close();
  } finally {
    server.kill();
  }
});
