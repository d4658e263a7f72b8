// Finds the samples in tests/released, and compares the page with them.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";
import { checking } from "./checking.mjs";
import { eventually, expect } from "./expect.mjs";
import { seek, text } from "./page.mjs";
import { begun } from "./support.mjs";

const FOLDER = join(import.meta.dirname, "..", "..", "released");
const PATHS = readdirSync(FOLDER, { recursive: true }).map((path) => path.replaceAll(sep, "/")).sort();

export const exists = (path) => PATHS.includes(path);
export const sample = (path) => readFileSync(join(FOLDER, path), "utf8");
export const lines = (path) => sample(path).trimEnd().split("\n");
export const json = (path) => JSON.parse(sample(path));
// Each line as its first word and the rest.
export const namedLines = (path) => lines(path).map((line) => line.split(/ (.*)/));

// The samples of all releases that match a pattern such as `saved/*.txt`.
export function samples(pattern) {
  const matcher = new RegExp(`^[^/]+/${pattern.replaceAll(".", "\\.").replace("*", "[^/]+")}$`);
  const paths = PATHS.filter((path) => matcher.test(path));
  assert.ok(paths.length > 0, `No release has ${pattern}.`);
  return paths.map((path) => ({ path, release: path.split("/")[0] }));
}

export async function eachSample(pattern, check) {
  for (const { path, release } of samples(pattern)) await checking(path, () => check(path, release));
}

export const distinctLines = (pattern) => [...new Set(samples(pattern).flatMap(({ path }) => lines(path)))];

// Reloads the tab with the storage that a release left. It is set late, because a page that unloads writes its own.
export async function reloadInto(page, { local, session }) {
  await page.addInitScript(([local, session]) => {
    sessionStorage.clear();
    Object.assign(sessionStorage, session);
    Object.assign(localStorage, local);
  }, [local, session]);
  await page.reload();
  await begun(page);
}

// The saved file in a tab's session storage, where it follows the fragment.
export const fileOfTab = (session) => (session["dynamo.on-screen"] ?? session["dynamo.shown"] ?? session["dynamo.run"]).replace(/^.*\n/, "");

// Every field of a value with its type, such as `.open[]: string`.
export function fields(value, path = "") {
  if (value === null || value === undefined) return [];
  if (typeof value !== "object") return [`${path}: ${typeof value}`];
  const inner = ([name, item]) => fields(item, Array.isArray(value) ? `${path}[]` : `${path}.${name}`);
  return [...new Set(Object.entries(value).flatMap(inner))];
}

export const missing = (wanted, present) => wanted.filter((item) => !present.includes(item));
export const commands = (script) => script.match(/^(setup|at|when) .*/gm);

// A saved file without the line that names the version that wrote it.
const content = (file) => file.split("----")[0];

export const hasFile = (page, file) => eventually(async () => assert.equal(content(await page.evaluate(() => dynamo.file())), content(file)));
const MODES = { key: "One key", keys: "All keys", gossip: "Gossip" };
export const hasMode = (page, mode) => expect(page.locator(".modes label:has(:checked)")).toHaveText(MODES[mode]);
// In free play, Merkle is a mode and has no tab.
// Merkle is a mode, and so is Traffic with all keys.
const PICTURES = { merkle: ".views .trees", traffic: '.traffic-stage, #tab-traffic[aria-selected="true"]' };
export const hasView = (page, view) => expect(page.locator(PICTURES[view] ?? `#tab-${view}[aria-selected="true"]`)).toBeAttached();
export const hasNoError = async (page) => assert.deepEqual(await page.locator(".notice.is-error").allTextContents(), []);

// This run also exists as links, stored tabs and an iframe line.
export const CAPTIONED = { file: sample("045fec5/saved/captions.txt"), end: 1_070_873 };

export async function hasCaptions(page) {
  const captions = CAPTIONED.file.match(/(?<=^# ).*/gm);
  for (const [index, micros] of [5_000, 1_000_000, CAPTIONED.end].entries()) {
    await seek(page, micros);
    await expect(page.locator(".caption")).toHaveText(captions[index]);
  }
}

// The run with three data centres exists as a link and as a stored tab.
export async function comparesOutage(page) {
  const totals = page.getByRole("region", { name: "Totals" });
  await expect(totals.getByRole("combobox", { name: "Period" })).toHaveValue("fault-1");
  await expect(totals.getByRole("columnheader", { name: "strict quorum, R = 5, W = 5" })).toBeVisible();
  await expect(totals.getByRole("row", { name: /^Failed requests/ }).getByRole("cell")).toHaveText(["none", /1 of 90/]);
}

export async function continuesChapter(page, nextCommand) {
  await page.locator("button.next").click();
  await eventually(async () => assert.match(await text(page), nextCommand));
}
