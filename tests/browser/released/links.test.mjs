// The links, names and URLs of released versions open in today's page. The native tests check what the scripts mean.
import assert from "node:assert/strict";
import { checking } from "../helpers/checking.mjs";
import { eventually, expect } from "../helpers/expect.mjs";
import { hostJourney, journey } from "../helpers/journey.mjs";
import { button, card, go, moment, text } from "../helpers/page.mjs";
import {
  CAPTIONED, commands, comparesOutage, continuesChapter, distinctLines, eachSample, exists, hasCaptions, hasFile, hasMode, hasNoError,
  hasView, json, lines, namedLines, sample, samples,
} from "../helpers/released.mjs";
import { opened, openTab } from "../helpers/support.mjs";
import { FREE, rendered } from "../helpers/views.mjs";

const has = async (page, selector) => await page.locator(selector).count() > 0;

// The value of `t=`, in microseconds.
function micros(address) {
  const [, number, unit] = address.match(/[#&]t=([\d.]+)(ms|s)/) ?? [null, "0", "s"];
  return Math.round(number * { ms: 1_000, s: 1_000_000 }[unit]);
}

// Changes the fragment of the open page and waits for the simulation time that it names.
async function follow(page, fragment) {
  await go(page, fragment);
  await page.waitForFunction((micros) => dynamo.moment().micros === micros, micros(`#${fragment}`));
}

const hasTitle = async (page) => assert.match(await text(page), /\n# (The write that survives|Two carts, changed)\n/);
const hasScript = (path) => async (page) => assert.equal(await text(page), sample(path));
const showsCaptioned = (mode, view) => async (page) => {
  await hasMode(page, mode);
  await hasView(page, view);
  await hasFile(page, CAPTIONED.file);
  if (mode === "key") await hasCaptions(page);
};

// Any other link has the commands of the script of its name in `runs`.
const LINKS = {
  "0.1.0/a-look-through-the-eyes-of-n2": hasTitle,
  "0.1.0/a-branch": hasTitle,
  "0.2.0/a-branch": hasTitle,
  "678c2f7/new-syntax": hasScript("678c2f7/runs/new-syntax.txt"),
  "678c2f7/textbook-ring": hasScript("678c2f7/runs/textbook-ring.txt"),
  "045fec5/captions": showsCaptioned("key", "versions"),
  "045fec5/gossip": showsCaptioned("gossip", "gossip"),
  "045fec5/keys": showsCaptioned("keys", "load"),
  "045fec5/chapter": async (page) => {
    await hasFile(page, sample("045fec5/saved/chapter.txt"));
    await continuesChapter(page, /c2\.1 get basket/);
  },
  "b9b7628e/replay-and-why": async (page) => {
    await expect(page.getByRole("region", { name: "Replay" }).locator(".replay-name")).toContainText(["W = 2", "W = 3"]);
    await button(page, "Back to your run").click();
    await expect(card(page).locator("[aria-current=step]")).toContainText("forwarded to n2");
    assert.deepEqual(commands(await text(page)), commands(sample("b9b7628e/runs/replay-and-why.txt")));
  },
  "39655e11/compared-outage": async (page) => {
    await comparesOutage(page);
    await hasScript("39655e11/runs/compared-outage.txt")(page);
  },
  "39655e11/whole-run": async (page) => {
    await expect(page.getByRole("combobox", { name: "Period" })).toHaveValue("all");
    await hasScript("39655e11/runs/whole-run.txt")(page);
  },
};

journey("links to runs keep their script, time, captions, mode, view and chapter", ({ page }) => eachSample("links.txt", async (path, release) => {
  for (const [name, fragment] of namedLines(path)) {
    await checking(name, async () => {
      await follow(page, fragment);
      await hasNoError(page);
      const check = LINKS[`${release}/${name}`];
      if (check) return check(page);
      const script = [`${release}/runs/${name}-as-printed.txt`, `${release}/runs/${name}.txt`].find(exists);
      assert.deepEqual(commands(await text(page)), commands(sample(script)));
    });
  }
}));

journey("a link that contains a lesson opens at its step and view", ({ page }) => eachSample("lesson-link.txt", async (path, release) => {
  const [link] = lines(path);
  await go(page, link);
  await expect(page.locator(".lesson-place")).toContainText(`${new URLSearchParams(link).get("step") ?? 1} of`);
  if (release === "678c2f7") {
    await page.locator(".lesson").getByText("11:00, concurrent updates").first().waitFor();
    await hasView(page, "versions");
  }
  await hasNoError(page);
}));

journey("#chapter and #page links open what they name", FREE, async ({ page }) => {
  // A new chapter changes the numbers of later ones, but not their subjects.
  // A chapter starts a new run, which has today's timeouts.
  const start = (script) => script.replace(/Chapter \d/, "").replace(" client-timeout=500ms deadline=120ms", "").split("\n").slice(0, 3);
  await eachSample("chapters.json", async (path) => {
    // The native tests open the entries that have a link to a run instead.
    for (const { hash, script } of json(path).filter((chapter) => chapter.hash)) {
      await go(page, hash);
      await eventually(async () => assert.deepEqual(start(await text(page)), start(script)));
    }
  });
  for (const hash of distinctLines("pages.txt")) {
    await go(page, hash);
    const name = hash.split("=")[1];
    // The examples are unfolded in Lessons.
    const place = name === "examples" ? page.locator(".topic-examples[open]").first() : page.getByRole("heading", { name: new RegExp(`^${name}$`, "i") });
    await expect(place).toBeAttached();
  }
});

for (const { path, release } of samples("tune-links.txt")) {
  // The last link has the most inputs.
  const hash = lines(path).at(-1);
  journey(`a tune link of ${release} opens with its inputs`, { hash }, async ({ page }) => {
    const p99 = new URLSearchParams(hash).get("p99");
    await page.waitForFunction((p99) => [...document.querySelectorAll(".tune input")].some((it) => it.value === p99), p99);
    await hasNoError(page);
    await page.getByRole("button", { name: "Share", exact: true }).click();
    const link = await page.getByLabel("Link to this advice").inputValue();
    for (const part of hash.split("&").slice(1)) assert.ok(link.split("&").includes(part), `${part} is not in ${link}`);
  });
}

journey("released examples, lessons and glossary terms open by name", async ({ page }) => {
  const scripts = new Set();
  for (const [index, name] of distinctLines("famous-runs.txt").entries()) {
    await follow(page, `open=${name}&t=${400 + index}ms`);
    scripts.add(await text(page));
  }
  assert.equal(scripts.size, distinctLines("famous-runs.txt").length);

  const lessons = distinctLines("lesson-steps.txt").map((line) => `lesson=${line.split(" ")[0]}`);
  const terms = distinctLines("terms.txt").map((term) => `term=${term}`);
  for (const fragment of [...lessons, ...terms]) {
    await page.evaluate(() => dynamo.open("dynamo 1\n# Unchanged\nuntil 1ms\n"));
    // Closing a lesson rewrites the URL, which must not overwrite the next fragment.
    await page.locator(".lesson").waitFor({ state: "detached" });
    await rendered(page);
    await page.evaluate((hash) => { location.hash = hash; }, fragment);
    await assert.doesNotReject(page.waitForFunction(() => !dynamo.text().includes("# Unchanged")), fragment);
  }
});

hostJourney("released URLs show what they ask for", async ({ browser, origin, url }) => {
  for (const address of distinctLines("addresses.txt")) {
    const { context, page, problems } = await openTab(browser, origin);
    await opened(page, url + address);
    assert.equal(await has(page, ".page.is-embed"), address.startsWith("?embed"), address);
    const theme = address.match(/theme=(\w+)/)?.[1] ?? "system";
    await page.locator(`html[data-theme=${theme}]`).waitFor();
    if (address.includes("&t=")) assert.equal((await moment(page)).micros, micros(address), address);
    // The page writes the step that it shows into the URL.
    if (address.includes("#lesson=")) assert.ok(await has(page, ".lesson") && page.url().includes(address), address);
    const view = address.match(/&view=(\w+)/)?.[1];
    if (view) await hasView(page, view);
    if (address.includes("controls=")) {
      assert.equal(await has(page, ".timebar"), !address.includes("controls=none"), address);
      assert.equal(await has(page, "#put-value"), address.includes("controls=all"), address);
    }
    assert.equal(await has(page, ".notice.is-error"), false, address);
    assert.deepEqual(problems, [], address);
    await context.close();
  }
});
