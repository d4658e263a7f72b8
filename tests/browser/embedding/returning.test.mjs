// A reader's commands survive Back and a reload, in their own embed and in no other.
import assert from "node:assert/strict";
import { hosted } from "../helpers/hosted.mjs";
import { inside } from "../helpers/hosts.mjs";
import { hostJourney } from "../helpers/journey.mjs";
import { button, rested, text } from "../helpers/page.mjs";

const LINK = '<a href="next.html">Next page</a>';
const iframe = (url, more = "") => `<iframe src="${url}?embed&controls=put,get#free" width="700" height="420" ${more}></iframe>`;
const element = '<dynamo-playground controls="put,get"></dynamo-playground>';
const KINDS = {
  "an iframe": (url, count) => iframe(url).repeat(count),
  "an element": (url, count) => `<script src="${url}embed.js"></script>${element.repeat(count)}`,
};

const embed = (page, index = 0) => inside(page.locator("iframe").nth(index));

async function put(page, index = 0) {
  const frame = await embed(page, index);
  await button(frame, "Put").click();
  await rested(frame);
}

// How many puts each embed of the page has.
async function puts(page, count = 1) {
  const all = [];
  for (let index = 0; index < count; index += 1) all.push((await text(await embed(page, index))).split(" put ").length - 1);
  return all;
}

async function follow(page) {
  await page.getByRole("link", { name: "Next page" }).click();
  await page.waitForURL(/next/);
}

for (const [kind, embeds] of Object.entries(KINDS)) {
  hostJourney(`${kind} keeps its own commands through Back and a reload, until Reset`, (visit) =>
    hosted(visit, { html: LINK + embeds(visit.url, 2), files: { "next.html": "<title>Next</title>" } }, async (page) => {
      await put(page, 1);
      await follow(page);
      await page.goBack();
      assert.deepEqual(await puts(page, 2), [0, 1]);
      await put(page, 1);
      await page.reload();
      assert.deepEqual(await puts(page, 2), [0, 2]);

      const other = await page.context().newPage();
      await other.goto(page.url());
      assert.deepEqual(await puts(other, 2), [0, 0]);
      await other.close();

      await button(await embed(page, 1), "Reset").click();
      await page.reload();
      assert.deepEqual(await puts(page, 2), [0, 0]);
    }));

  hostJourney(`${kind} never gets the commands of its twin on another page`, (visit) =>
    hosted(visit, { html: LINK + embeds(visit.url, 1) }, async (page) => {
      await put(page);
      for (let round = 0; round < 2; round += 1) {
        await follow(page);
        assert.deepEqual(await puts(page), [0]);
        await page.goBack();
        assert.deepEqual(await puts(page), [1]);
      }
    }));
}

const DIRECTIONS = {
  "a method": (page) => page.evaluate(() => document.querySelector("dynamo-playground").queue("crash n1")),
  "a message": async (page, frame) => {
    await page.evaluate(() => frames[0].postMessage({ subject: "dynamo.act", line: "crash n1" }, "*"));
    await frame.waitForFunction(() => dynamo.text().includes("crash"));
  },
  "window.dynamo": (_, frame) => frame.evaluate(() => dynamo.act("crash n1")),
};

for (const [means, direct] of Object.entries(DIRECTIONS)) {
  hostJourney(`an embed keeps nothing once its page has directed it by ${means}`, (visit) =>
    hosted(visit, { html: KINDS["an element"](visit.url, 1) }, async (page, frame) => {
      await put(page);
      await direct(page, frame);
      await put(page);
      await page.reload();
      assert.doesNotMatch(await text(await embed(page)), / put |crash/);
    }));
}

hostJourney("a changed attribute starts afresh, also when it is changed back", (visit) =>
  hosted(visit, { html: KINDS["an element"](visit.url, 1) }, async (page) => {
    await put(page);
    await page.evaluate(async () => {
      const figure = document.querySelector("dynamo-playground");
      for (const controls of ["put", "put,get"]) {
        figure.controls = controls;
        await Promise.resolve();
      }
    });
    assert.deepEqual(await puts(page), [0]);
  }));
