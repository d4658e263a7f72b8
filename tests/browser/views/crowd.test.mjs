// Hundreds of messages at once: they move, and nothing is left behind.
import assert from "node:assert/strict";
import { journey } from "../helpers/journey.mjs";
import { moment, seek, settled } from "../helpers/page.mjs";

const CROWD = `dynamo 1
# A crowd
setup nodes=32 n=3 r=2 w=2 seed=5 latency=uniform-11ms-12ms
at 0s workload clients=24 rate=1000 reads=0.5 keys=40 skew=0 length=4s
at 0s workload clients=24 rate=1000 reads=0.5 keys=40 skew=0 length=4s
at 0s workload clients=24 rate=1000 reads=0.5 keys=40 skew=0 length=4s
until 5s
`;

// What is shown, except what a selector omits, and when. Playback may advance while the render is awaited.
async function look(page, omitted) {
  for (;;) {
    const before = JSON.stringify(await moment(page));
    await settled(page);
    const { now, shown } = await page.evaluate((omitted) => {
      const main = document.querySelector("main").cloneNode(true);
      if (omitted) for (const part of main.querySelectorAll(omitted)) part.remove();
      return { now: dynamo.moment(), shown: main.innerHTML };
    }, omitted);
    if (JSON.stringify(now) === before) return { ...now, shown };
  }
}

// Whoever comes back to that moment finds the same.
async function isComplete(page, { micros, after, shown }, omitted) {
  await seek(page, 1_000);
  await page.evaluate(([micros, after]) => dynamo.seek(micros, after), [micros, after]);
  await settled(page);
  assert.equal((await look(page, omitted)).shown, shown);
}

journey("a crowd moves, and all is complete once time stands still", { frame: 0 }, async ({ page }) => {
  await page.evaluate((text) => dynamo.open(text), CROWD);
  await page.getByRole("radio", { name: "One key" }).check();
  await seek(page, 400_000);
  const places = () => page.locator(".stage-field .dots.plain").first().getAttribute("d");
  const before = await places();
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await page.waitForFunction(() => dynamo.moment().micros > 400_500);
  await page.getByRole("button", { name: "Pause", exact: true }).click();
  await settled(page);
  assert.notEqual(await places(), before);
  await isComplete(page, await look(page));
});

journey("who asked for less motion sees a crowd in stills, each complete", { reducedMotion: "reduce" }, async ({ page }) => {
  await page.evaluate((text) => dynamo.open(text), CROWD);
  await seek(page, 400_000);
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await page.waitForFunction(() => dynamo.moment().micros > 400_100);
  // The way back pauses. After the traffic, a playing page paces these texts, and a paused one does not.
  const pacedTexts = ".status, .caption";
  const still = await look(page, pacedTexts);
  await isComplete(page, still, pacedTexts);
});
