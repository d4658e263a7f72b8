// What tests of other people's pages share: the examples in tests/hosts, and frames in them.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { cpSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { npm } from "../../../web/publish/npm.mjs";
import { journey } from "./journey.mjs";
import { openTab, serve } from "./support.mjs";

export const EXAMPLES = join(import.meta.dirname, "..", "..", "hosts");

// The text of an example, with the playground's address in place of the one that docs show.
export const addressed = (path, url) => readFileSync(path, "utf8").replaceAll("https://HOST/", url);

// Not at every frame: a page in which nothing moves makes none.
export const POLL = { polling: 50 };

// Scrolls to a frame and waits for its program.
export async function inside(element) {
  await element.scrollIntoViewIfNeeded();
  const frame = await (await element.elementHandle()).contentFrame();
  await frame.waitForFunction(() => globalThis.dynamo, null, POLL);
  return frame;
}

// A frame below the fold has drawn its ring, so it can be printed.
export async function isDrawnUnseen(element) {
  const frame = await (await element.elementHandle()).contentFrame();
  await frame.waitForFunction(() => document.querySelector(".is-embed .stage-field")?.textContent.includes("n3"), null, POLL);
  assert.ok(await element.evaluate((it) => it.getBoundingClientRect().top > innerHeight));
}

// Presses Play in a frame, and time runs there.
async function play(element) {
  const frame = await inside(element);
  await frame.getByRole("button", { name: "Play", exact: true }).press("Enter");
  await frame.waitForFunction(() => dynamo.moment().micros > 0, null, POLL);
}

// Plays every frame of the playground on a page, or those that `which` selects.
export async function playFrames(page, count, which = "") {
  const frames = page.locator(`iframe[src*="?embed"]${which}`);
  await frames.nth(count - 1).waitFor();
  assert.equal(await frames.count(), count);
  for (let index = 0; index < count; index += 1) await play(frames.nth(index));
}

// Until the page around has given its frames another height than their lines say.
export const grow = (page, height) => page.waitForFunction((height) =>
  [...document.querySelectorAll("iframe")].every((it) => it.offsetHeight !== height), height, POLL);

// What examples need is installed here, too, and kept.
const BUILT = join(EXAMPLES, "..", "..", "target", "hosts");
const MINUTES = 60_000;

function copyExample(name, url, copy = name) {
  const folder = join(BUILT, copy);
  cpSync(join(EXAMPLES, name), folder, { recursive: true });
  for (const file of readdirSync(join(EXAMPLES, name), { recursive: true })) {
    const path = join(folder, file);
    if (statSync(path).isFile()) writeFileSync(path, addressed(path, url));
  }
  return folder;
}

const run = promisify(execFile);

// One command in the folder of an example; what is missing on this machine is named.
async function tell(folder, line) {
  const [program, ...args] = line.split(" ");
  const path = program.startsWith(".") ? join(folder, program) : program;
  const command = program === "npm" ? npm(...args) : [path, args];
  try {
    await run(...command, { cwd: folder, maxBuffer: 1e8 });
  } catch (error) {
    if (error.code === "ENOENT") throw new Error(`${program} is not installed, and ${folder} needs it.`);
    throw new Error(`${line}\n${error.stdout}\n${error.stderr}`);
  }
}

export const NODE = "npm install --ignore-scripts --no-audit --no-fund";

// Builds an example with these commands, and opens `page` of the folder `made` on a site of its own.
// `noise` is what the host's own page complains of. `write` may add pages, with a tab of the playground.
// Tests that run side by side each need their own `copy` of an example.
export function host(name, { claim = `frames play in ${name}`, write, copy = write && `${name}-written`, build, made = ".", page: path, noise = /^$/ }, look) {
  journey(claim, { hash: "", timeout: 15 * MINUTES }, async ({ browser, origin, url, page }) => {
    const folder = copyExample(name, url, copy);
    await write?.(folder, page, url);
    for (const line of build) await tell(folder, line);
    const site = await serve({ folder: join(folder, made), base: "/" });
    const home = site.origin.replace("127.0.0.1", "localhost");
    const tab = await openTab(browser, [origin, home], { viewport: { width: 1200, height: 900 } });
    try {
      await tab.page.goto(`${home}/${path}`);
      await look(tab);
      assert.deepEqual(tab.problems.filter((it) => !noise.test(it)), []);
    } finally {
      await tab.context.close();
      site.stop();
    }
  });
}
