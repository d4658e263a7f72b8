// The docs' instructions for the page, followed as written.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { hostJourney, journey } from "../helpers/journey.mjs";
import { rested, tool } from "../helpers/page.mjs";
import { opened, openTab, serveText } from "../helpers/support.mjs";
import { FREE, rendered } from "../helpers/views.mjs";

const ROOT = join(import.meta.dirname, "..", "..", "..");
const read = (name) => readFileSync(join(ROOT, name), "utf8");
const matches = (text, pattern) => [...text.matchAll(pattern)].map(([, match]) => match);

// In a numbered step, bold marks a control to click and code marks words that the stage or the tour then shows.
async function follow(page, file) {
  const steps = matches(read(file), /^\d+\. (.*)$/gm);
  assert.ok(steps.length > 0);
  await rested(await rendered(page));
  for (const step of steps) {
    for (const name of matches(step, /\*\*(.+?)\*\*/g)) {
      const byText = page.getByRole("button").filter({ hasText: new RegExp(`^${name.replaceAll(" ", "\\s")}$`) });
      const button = byText.or(page.getByRole("button", { name, exact: true })).first();
      await button.or(page.getByRole("radio", { name })).or(page.getByRole("tab", { name })).click();
      await rested(await rendered(page));
    }
    const stage = await (await rendered(page)).locator(".stage-room :is(text, .caption), .tour-text").allTextContents();
    for (const words of matches(step, /`(.+?)`/g)) assert.ok(stage.some((it) => it.includes(words)), `${step}\n${stage}`);
  }
}

journey("each step of the tutorial has the result that it describes", { ...FREE, hash: "" }, ({ page }) => follow(page, "docs/tutorial.md"));

journey("the manual's example of free play has the results that it describes", FREE, ({ page }) => follow(page, "docs/page.md"));

const GRADES = read("docs/grades.md");
journey("the manual's example of homework gives a package", { hash: GRADES.match(/#practice=[^)]+/)[0] }, async ({ page }) => {
  const [share, name] = matches(GRADES, /\*\*(.+?)\*\*/g);
  await page.getByText("1 of 3").first().waitFor();
  await tool(page, share);
  const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name }).click()]);
  assert.match(file.suggestedFilename(), /\.zip$/);
});

hostJourney("the README's iframe is a cluster with put, get and faults", async ({ browser, origin, url }) => {
  const [iframe] = read("README.md").match(/<iframe.*/);
  const host = await serveText(`<!doctype html>${iframe.replace("https://HOST/", url)}`);
  const { context, page, problems } = await openTab(browser, [origin, host.origin]);
  try {
    await page.goto(host.origin);
    const frame = page.frameLocator("iframe");
    for (const name of [/^Crash/, /^Put$/, /^Get$/]) await frame.getByRole("button", { name }).first().click();
    await frame.getByText("c1 gets A").first().waitFor();
    assert.deepEqual(problems, []);
  } finally {
    await context.close();
    host.stop();
  }
});

hostJourney("the documented command serves the build from a clone", async ({ browser }) => {
  const [script] = matches(read("docs/publishing.md"), /^node (\S+)/gm);
  const server = spawn(process.execPath, [script, "--no-open", "--port", "0"], { cwd: ROOT });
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
