// A first visit, as the browser itself tells it: when the largest thing was painted, how much moved
// by itself, how long clicks waited for their answer. Each visit has a cache of its own.
import { tool } from "../page.mjs";
import { freshTab, SLOW, told } from "./tools.mjs";

const VISITS = 8;

// Presses as a hand does: it comes, rests a moment, presses, and lets go.
async function press(page, thing) {
  const { x, y, width, height } = await thing.boundingBox();
  await page.mouse.move(x + width / 2, y + height / 2);
  await page.waitForTimeout(60);
  await page.mouse.down();
  await page.waitForTimeout(70);
  await page.mouse.up();
  await page.waitForTimeout(300);
}

// What a person presses first, one after the other.
async function presses(page) {
  const button = (name) => press(page, page.getByRole("button", { name, exact: true }));
  await button("Play");
  await page.waitForTimeout(600);
  await button("Pause");
  await button("Skip to free play");
  await button("Put");
  await button("Step forward");
  await button("All tools");
  await button("Log");
  await button("Close");
  await tool(page, "Faults and partitions");
  await button("Crash n2");
  await button("Undo");
}

// From the click until what it asks for is painted: the engine has played the run anew, the answer
// stands beside it; then until it stands everywhere.
async function answers(page) {
  return page.evaluate(async () => {
    const [answer, all] = [[], []];
    const latest = () => document.querySelector(".answer")?.textContent;
    for (let number = 0; number < 10; number += 1) {
      // Far enough apart for the one before to have ended, even if a node was slow.
      dynamo.seek(5_000_000 + number * 500_000);
      await bench.frame();
      await bench.painted();
      await bench.settled();
      await bench.frame();
      // A hand comes at any time of a frame, and the page rests.
      await new Promise((after) => setTimeout(after, 100 + 7 * number));
      const before = latest();
      const begin = performance.now();
      [...document.querySelectorAll("button")].find((it) => it.textContent === "Put").click();
      await bench.painted();
      // What is too much for one task is drawn in several.
      while (latest() === before) {
        await bench.painted();
        if (performance.now() - begin > 10_000) throw new Error("the click did nothing");
      }
      // It stands in the page; the next frame shows it.
      await bench.frame();
      await bench.painted();
      answer.push(performance.now() - begin);
      await bench.settled();
      all.push(performance.now() - begin);
    }
    return { answer, "all answer": all };
  });
}

// From the address until time passes, for a hand that presses Play as soon as it can.
function played(page) {
  return page.evaluate(async () => {
    [...document.querySelectorAll("button")].find((it) => it.textContent === "Play").click();
    while (dynamo.moment().micros === 0) await bench.frame();
    return performance.now();
  });
}

export async function visits(given) {
  const all = { lcp: [], play: [], inp: [], cls: [], answer: [], "all answer": [] };
  // The server packs a file when it is first asked for; a host has done that before anybody comes.
  await (await freshTab(given)).close();
  for (let visit = 0; visit < VISITS; visit += 1) {
    const first = await freshTab(given, { hash: "", slow: SLOW, mobile: true });
    all.play.push(await played(first.page));
    await first.close();
    const tab = await freshTab(given, { hash: "", slow: SLOW, mobile: true });
    const { page } = tab;
    await page.waitForTimeout(500);
    await presses(page);
    await page.waitForTimeout(300);
    const entries = await page.evaluate(() =>
      bench.entries.map(({ entryType, startTime, duration, interactionId, value, hadRecentInput }) =>
        ({ entryType, startTime, duration, interactionId, value, hadRecentInput })));
    const of = (type) => entries.filter(({ entryType }) => entryType === type);
    all.lcp.push(Math.max(...of("largest-contentful-paint").map(({ startTime }) => startTime)));
    all.inp.push(Math.max(...of("event").filter(({ interactionId }) => interactionId).map(({ duration }) => duration)));
    all.cls.push(of("layout-shift").filter(({ hadRecentInput }) => !hadRecentInput).reduce((sum, { value }) => sum + value, 0));
    for (const [name, times] of Object.entries(await answers(page))) all[name].push(...times);
    await tab.close();
  }
  for (const [name, numbers] of Object.entries(all)) told(name, numbers);
}
