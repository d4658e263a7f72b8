// The main job, as a person would do it: a write survives a dead node, its hint travels home, clients
// write without having read each other, and somebody merges what they wrote by hand.
import assert from "node:assert/strict";
import { journey } from "../helpers/journey.mjs";
import { choose, openTool, push, stepUntil, type } from "../helpers/keys.mjs";
import { answer, ask, onRing, rested, tool, trace } from "../helpers/page.mjs";

// What every node keeps of the key as its own, folded from the trace by other code than the page's.
async function replicas(page, key) {
  const asked = new Map();
  const disks = new Map();
  (await trace(page)).forEach(({ event }, id) => {
    if (event.DiskAsked) asked.set(id, event.DiskAsked.operation);
    if (!event.DiskCompleted) return;
    const { node, outcome } = event.DiskCompleted;
    const operation = asked.get(event.DiskCompleted.asked);
    const { slot } = operation.Update ?? operation.Merge ?? operation.Remove ?? {};
    if (!slot || slot.key !== key) return;
    const place = `n${node} ${slot.store === "Main" ? "own" : `hint for n${slot.store.Hints}`}`;
    const stored = outcome.Updated ?? outcome.Merged;
    if (stored) disks.set(place, JSON.stringify(stored.versions, (_, it) => (typeof it === "bigint" ? `${it}` : it)));
    if (outcome.Removal === "Removed") disks.delete(place);
  });
  return disks;
}

async function allReplicasAgree(page, value) {
  const held = await replicas(page, "basket");
  assert.deepEqual([...held.keys()].sort(), ["n1 own", "n2 own", "n3 own"], "no hint is left");
  assert.equal(new Set(held.values()).size, 1, "and all three hold the same");
  assert.ok([...held.values()][0].includes(JSON.stringify(value)));
  assert.ok(await page.locator(".finding[data-status=ok]").count() > 5);
  assert.equal(await page.locator(".finding[data-status=violated]").count(), 0);
}

const LONG = { timeout: 60_000 };
const noted = (fact) => `dynamo.trace().some(({ event }) => event.Noted?.fact.${fact})`;

journey("with the mouse: a write survives, a hint comes home, a conflict is merged by hand", { frame: 0 }, async ({ page }) => {
  const play = page.getByRole("button", { name: "Play", exact: true });
  const pause = page.getByRole("button", { name: "Pause", exact: true });

  // The write survives the dead n3: n4 keeps a hint, and after the restart brings it home.
  await play.click();
  await answer(page).getByText(/^Put succeeded in/).waitFor(LONG);
  await pause.click();
  await page.getByRole("button", { name: "Next step" }).click();
  await rested(page);
  await answer(page).getByText("n4 (hint for n3).").waitFor(LONG);
  await onRing(page, "n3: down").waitFor();
  await play.click();
  await page.waitForFunction(() => dynamo.trace().some(({ event }) => event.Noted?.fact.HintDeleted), null, { ...LONG, polling: 100 });
  await pause.click();
  await answer(page).getByText(/Acknowledged by n1 and n2, later by n4 \(fallback\)\./).waitFor();
  assert.deepEqual([...(await replicas(page, "basket")).keys()].sort(), ["n1 own", "n2 own", "n3 own"]);

  // Two clients write without having read anything, so all three values stand side by side.
  for (const [client, value] of [["c2", "eggs"], ["c3", "bread"]]) {
    await ask(page, "Put", { client, value });
    await answer(page).getByText(/^Put succeeded in/).waitFor(LONG);
    await rested(page);
  }
  await ask(page, "Get", { client: "c1" });
  await answer(page).getByText(/^Get returned 3 siblings/).waitFor(LONG);
  await rested(page);
  await page.getByRole("button", { name: "Merge siblings" }).click();
  await page.getByRole("heading", { name: "c1 merges 3 siblings" }).waitFor();
  await page.getByRole("button", { name: "Edit as text" }).click();
  await page.getByLabel("Merged value").fill("milk, eggs, bread");
  await page.getByRole("button", { name: "Put merged value" }).click();
  await answer(page).getByText(/^Put succeeded in/).waitFor(LONG);
  await rested(page);
  await tool(page, "Checks");
  await allReplicasAgree(page, "milk, eggs, bread");
});

journey("with the keyboard alone: the same, from the dead node to the merge", async ({ page }) => {
  const goOn = (seen) => stepUntil(page, seen, "Shift+ArrowRight");
  await goOn(noted("HintKept"));
  assert.match(await page.locator("body > p.hidden").textContent(), /n4/, "it is said");
  await goOn(noted("HintDeleted"));

  for (const [client, value] of [["c2", "eggs"], ["c3", "bread"]]) {
    await choose(page, "Client", client);
    await type(page, "Value", value, { enter: true });
    await answer(page).getByText(/^Put succeeded in/).waitFor(LONG);
    await rested(page);
  }
  await choose(page, "Client", "c1");
  await push(page, "button", "Get");
  await answer(page).getByText(/^Get returned 3 siblings/).waitFor(LONG);
  await rested(page);

  await push(page, "button", "Merge siblings");
  await page.getByRole("heading", { name: "c1 merges 3 siblings" }).waitFor();
  await push(page, "button", /^Keep B/);
  await push(page, "button", "Edit as text");
  assert.match(await page.getByLabel("Merged value").inputValue(), /eggs/);
  await type(page, "Merged value", "milk, eggs, bread");
  await push(page, "button", "Put merged value");
  await answer(page).getByText(/^Put succeeded in/).waitFor(LONG);
  await rested(page);
  await openTool(page, "Checks");
  await allReplicasAgree(page, "milk, eggs, bread");
});
