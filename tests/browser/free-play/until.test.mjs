// Time runs on until something happens.
import assert from "node:assert/strict";
import { journey } from "../helpers/journey.mjs";
import { moment, notice, tool, trace } from "../helpers/page.mjs";

const form = (page) => page.getByRole("form", { name: "Run until" });
const noted = async (page, fact) => (await trace(page)).filter(({ event }) => event.Noted?.fact[fact]);

async function runUntil(page, what, node = "") {
  await form(page).getByLabel("Event").selectOption(what);
  await form(page).getByLabel("Node").selectOption(node);
  await form(page).getByRole("button", { name: "Run" }).click();
}

journey("time runs on until a hint is stored, until it is delivered, and says what does not happen", async ({ page }) => {
  await tool(page, "Step and run until");
  for (const [what, fact, node] of [["hint-kept", "HintKept"], ["hint-delivered", "HintDelivered", "n3"]]) {
    await runUntil(page, what, node);
    await notice(page).getByText(/^[\d.]+ m?s: .*hint/).waitFor();
    await page.waitForFunction((fact) => dynamo.trace().at(-1).event.Noted?.fact[fact], fact);
    const [first, ...others] = await noted(page, fact);
    assert.deepEqual(others, []);
    assert.equal(first.moment.time, (await moment(page)).micros);
  }
  await runUntil(page, "hint-lost", "n3");
  const said = await notice(page).getByText(/^No match for “a hint is lost, involving n3” up to [\d.]+ s\./).textContent();
  const { micros } = await moment(page);
  assert.ok(micros > 60_000_000 && said.includes(`${Math.round(micros / 1000) / 1000} s`), said);
});

journey("a search that goes on shows how far it is and is stopped", async ({ page }) => {
  await page.evaluate(() => dynamo.open("dynamo 1\n# Busy\nsetup nodes=32 n=3 r=2 w=2 seed=7 gossip-every=20ms\nat 0s join n40 via n1\nuntil 1s\n"));
  await tool(page, "Step and run until");
  // Faster than any hand, so that a fast machine has not come to the bound before.
  const stopped = page.evaluate(() => new Promise((stopped) => {
    const looks = setInterval(() => {
      const progress = document.querySelector("form progress");
      const stop = [...document.querySelectorAll("form button")].find((it) => it.textContent === "Stop");
      if (!progress || !stop) return;
      clearInterval(looks);
      stopped(progress.parentElement.textContent);
      stop.click();
    }, 1);
  }));
  await runUntil(page, "hint-lost");
  assert.match(await stopped, /^No match up to [\d.]+ m?s of 60 s$/);
  await form(page).getByRole("button", { name: "Run" }).waitFor();
  const { micros } = await moment(page);
  assert.ok(micros < 60_000_000, `${micros} is the bound`);
});
