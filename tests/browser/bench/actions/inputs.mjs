// The scripts on which actions are timed. Each follows from a size and a seed, and its `until` line
// is the time at which actions begin.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fixFrames, holdFrames } from "../../helpers/frame-clock.mjs";
import { randomIntegers } from "../../helpers/seeds.mjs";
import { opened } from "../../helpers/support.mjs";
import { inTab } from "../tools.mjs";

// Writes a dimension's script to `folder`, unless it is there already.
export async function makeInput(build, dimension, { size, seed, folder }) {
  const file = join(folder, `${dimension.name.replaceAll(" ", "-")}-${size}-seed-${seed}.txt`);
  if (!existsSync(file)) writeFileSync(file, await dimension.script(size, seed, build));
  const script = readFileSync(file, "utf8");
  return { file, script, end: Number(script.match(/^until (\d+)us$/m)[1]) };
}

const scriptOf = (setup, seed, lines, seconds) => `setup textbook seed=${seed} ${setup}\n${lines.join("\n")}\nuntil ${Math.round(seconds * 1e6)}us\n`;
const times = (count, make) => Array.from({ length: count }, (_, index) => make(index));
const requests = (seconds) => [`at ${Math.round(seconds * 1e3)}ms c1 put basket milk`, "wait 200ms", "c1 get basket"];
const keyPuts = (count) => times(count, (index) => `at ${index * 10}ms c${index % 3 + 1} put k${index} v${index}`);

export const small = (_, seed) => scriptOf("", seed, requests(0), 0.5);
export const nodes = (count, seed) => scriptOf(`nodes=${count}`, seed, requests(0), 0.5);
export const tokens = (count, seed) => scriptOf(`nodes=32 positions=hashed strategy=1 tokens=${count}`, seed, [...keyPuts(20), ...requests(1)], 1.5);
export const keys = (count, seed) => scriptOf("", seed, [...keyPuts(count), ...requests(Math.ceil(count / 100))], Math.ceil(count / 100) + 0.5);

// The workload of the Traffic switch.
export const traffic = (seconds, seed) => scriptOf("", seed, ["at 0s workload clients=2 rate=50 reads=0.9 keys=20 length=unlimited", ...requests(seconds - 1)], seconds);

// Each get asks a replica that no put reaches.
export function staleReads(count, seed) {
  const pairs = times(count, (index) => `at ${index * 100 + 10}ms c1 put basket v${index} via n2\nat ${index * 100 + 60}ms c2 get basket via n1`);
  return scriptOf("r=1 w=1", seed, ["at 0s partition n1 from n2 n3 n4 n5", ...pairs], count / 10 + 0.1);
}

// Lists of about so many bytes. Each sibling replaces a fifth of the common ancestor's items, and
// adds one, so that the merge offers both of its rules.
export function siblings(count, bytes, seed) {
  const below = randomIntegers(seed, "siblings");
  const item = () => times(6, () => String.fromCharCode(97 + below(26))).join("");
  const ancestor = times(Math.floor(bytes / 8), item);
  const edited = () => [item(), ancestor[0], ...ancestor.slice(1).map((old) => (below(5) === 0 ? item() : old))];
  const puts = times(count, (index) => `at ${200 + index * 50}ms c2 put basket "${edited().join(", ")}" context of c1.1`);
  const lines = [`at 0s c1 put basket "${ancestor.join(", ")}"`, ...puts, `at ${400 + count * 50}ms c1 get basket`];
  return scriptOf("", seed, lines, 0.6 + count * 0.05);
}

// The labels of ten buttons. They leave every node up, and end with a put and a get.
function tenClicks(below) {
  const request = () => (below(2) === 0 ? "Put" : "Get");
  const middle = below(4) === 0 ? ["Crash a replica", request(), request(), "Restart n"] : times(4, request);
  return ["Put", ...times(3, request), ...middle, "Put", "Get"];
}

// Runs in the page. Playing the held frames in a loop spares the browser from drawing them.
async function clickAll(labels) {
  const rendered = async () => {
    for (let turn = 0; turn < 3; turn += 1) await new Promise((next) => setTimeout(next));
  };
  const find = (label) => [...document.querySelectorAll("button")].find((button) => (button.ariaLabel ?? button.textContent).startsWith(label));
  document.body.style.display = "none";
  for (const label of labels) {
    find(label).click();
    await rendered();
    while (globalThis.heldFrames.length > 0 || !find("Play")) {
      globalThis.heldFrames.shift()?.();
      await rendered();
    }
  }
  return `${dynamo.text().replace(/^until .*\n?/m, "").trimEnd()}\nuntil ${dynamo.moment().micros + 1}us\n`;
}

// A run in which each step starts where playback paused after the last one.
export const clicks = (count, seed, build) => inTab(build, null, async ({ page }) => {
  await fixFrames(page.context(), 10_000);
  await opened(page, `${build.site.url}#free`);
  await holdFrames(page);
  const below = randomIntegers(seed, "clicks");
  return page.evaluate(clickAll, times(count / 10, () => tenClicks(below)).flat());
});
