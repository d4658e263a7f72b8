// What commit 045fec5 stored and produced opens whole in today's page.
import assert from "node:assert/strict";
import { eventually, expect } from "../helpers/expect.mjs";
import { FAST } from "../helpers/frame-clock.mjs";
import { hostJourney, journey } from "../helpers/journey.mjs";
import { button, moment, seek, text } from "../helpers/page.mjs";
import { hosted, json, lines, sample } from "../helpers/released.mjs";
import { BASE, begun, opened } from "../helpers/support.mjs";
import { openLatest } from "../helpers/work.mjs";

const FREE = { hash: "#free", frame: FAST };
const CAPTIONS = sample("045fec5/saved/captions.txt");
const END = 1_070_873;
const named = (path) => Object.fromEntries(lines(`045fec5/${path}`).map((line) => line.split(/ (.*)/)));
const LINKS = named("links.txt");

// A saved file without the line that names the version that wrote it.
const content = (file) => file.split("----")[0];
const hasFile = (page, file) => eventually(async () => assert.equal(content(await page.evaluate(() => dynamo.file())), content(file)));
const hasMode = (page, mode) => expect(page.locator("[name=mode]:checked")).toHaveValue(mode);
const follow = (page, hash) => page.evaluate((hash) => { location.hash = hash; }, hash);

async function hasCaptions(page) {
  const captions = CAPTIONS.match(/(?<=^# ).*/gm);
  for (const [index, micros] of [5_000, 1_000_000, END].entries()) {
    await seek(page, micros);
    await expect(page.locator(".caption")).toHaveText(captions[index]);
  }
}

async function continuesChapter(page) {
  await hasFile(page, sample("045fec5/saved/chapter.txt"));
  await page.locator("button.next").click();
  await eventually(async () => assert.match(await text(page), /c2\.1 get basket/));
}

journey("links and files of 045fec5 keep their captions, mode, view and chapter", FREE, async ({ page }) => {
  await page.evaluate((saved) => dynamo.open(saved), CAPTIONS);
  await hasFile(page, CAPTIONS);
  await hasCaptions(page);
  for (const [name, mode, view] of [["keys", "keys", "load"], ["gossip", "gossip", "gossip"], ["captions", "key", "versions"]]) {
    await follow(page, LINKS[name]);
    await hasMode(page, mode);
    await expect(page.locator(`#tab-${view}`)).toHaveAttribute("aria-selected", "true");
    await hasFile(page, CAPTIONS);
  }
  await hasCaptions(page);
  await follow(page, LINKS.chapter);
  await continuesChapter(page);
});

journey("the #chapter and #page links of 045fec5 open what they name", FREE, async ({ page }) => {
  // A new chapter changes the numbers of later ones, but not their subjects.
  // A chapter starts a new run, which has today's timeouts.
  const start = (script) => script.replace(/Chapter \d/, "").replace(" client-timeout=500ms deadline=120ms", "").split("\n").slice(0, 3);
  for (const { hash, script } of json("045fec5/chapters.json")) {
    await follow(page, hash);
    await eventually(async () => assert.deepEqual(start(await text(page)), start(script)));
  }
  for (const hash of lines("045fec5/pages.txt")) {
    await follow(page, hash);
    await expect(page.getByRole("heading", { name: new RegExp(`^${hash.split("=")[1]}$`, "i") })).toBeAttached();
  }
});

journey("a new tab lists the user's captioned run that 045fec5 stored", FREE, async ({ context, origin }) => {
  const page = await context.newPage();
  await page.goto(`${origin}${BASE}licenses.txt`);
  await page.evaluate((local) => { Object.assign(localStorage, local); }, json("045fec5/browser/changed-example.json").local);
  await opened(page, `${origin}${BASE}#free`);
  await openLatest(page);
  await hasFile(page, CAPTIONS);
});

for (const [name, check] of Object.entries({
  "own-run": async (page) => {
    await hasMode(page, "keys");
    await expect(page.locator("#put-value")).toHaveValue('{"name":"Zoë","plan":"pro"}');
  },
  "changed-example": async (page) => {
    await button(page.getByRole("banner"), "Free play").click();
    await hasFile(page, CAPTIONS);
  },
  "chapter": continuesChapter,
})) {
  const { hash, ...stored } = json(`045fec5/browser/${name}.json`);
  journey(`a tab of 045fec5 continues when it reloads into this version: ${name}`, { ...FREE, hash }, async ({ page }) => {
    await page.addInitScript(({ local, session }) => {
      sessionStorage.clear();
      Object.assign(sessionStorage, session);
      Object.assign(localStorage, local);
    }, stored);
    await page.reload();
    await begun(page);
    await hasFile(page, stored.session["dynamo.run"].replace(/^.*\n/, ""));
    await check(page);
  });
}

hostJourney("the iframe line and embed.js of 045fec5 keep their heading, description and mode", async (visit) => {
  const home = visit.origin + BASE;
  await hosted(visit, { html: named("browser/iframes.txt").captions.replace("https://HOST/", home) }, async (_, frame) => {
    await frame.getByRole("heading", { name: "Week 3: hints & more" }).waitFor();
    await frame.getByText("Größe 100%").waitFor();
    await hasMode(frame, "keys");
    assert.equal((await moment(frame)).micros, END);
  });
  const html = `<script src="embed.js"></script>
    <dynamo-playground home="${home}" open="the-write-that-survives" controls="all" mode="keys"></dynamo-playground>`;
  await hosted(visit, { html, files: { "embed.js": sample("045fec5/browser/embed.js") } }, async (page, frame) => {
    await hasMode(frame, "keys");
    await page.waitForFunction(() => document.querySelector("iframe").style.height !== "560px");
    await page.locator("dynamo-playground").evaluate((it) => { it.mode = "gossip"; });
    await hasMode(frame, "gossip");
  });
});
