// Finding a counterexample: a goal, a search in slices, and what it found as a run like any other.
import assert from "node:assert/strict";
import { journey } from "../helpers/journey.mjs";
import { answer, ask, back, card, seek, text, tool, trace } from "../helpers/page.mjs";
import { opened, openTab } from "../helpers/support.mjs";

const room = (page) => page.getByRole("region", { name: "What can go wrong?" }).locator("form");
const search = (page) => room(page).getByRole("button", { name: "Search", exact: true });
const said = (page) => room(page).getByRole("status");

journey("a stale read is found, and opens as a run whose link is the whole script", async (visit) => {
  const { page } = visit;
  const before = await text(page);
  await tool(page, "Find a counterexample");
  // By keyboard alone.
  await page.getByRole("radio", { name: /^A stale read although R \+ W > N/ }).focus();
  await page.keyboard.press("ArrowDown");
  assert.ok(await page.getByRole("radio", { name: /^Three siblings/ }).isChecked());
  await page.keyboard.press("ArrowUp");
  await room(page).locator("summary").focus();
  await page.keyboard.press("Enter");
  await page.getByLabel("Maximum runs").focus();
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { name: /^A stale read although R \+ W > N/ }).waitFor();

  // The moment is behind a read that misses a write which had ended before it began.
  const records = await trace(page);
  const last = records.at(-1).event.OperationEnded;
  assert.ok(last?.ended.Found, JSON.stringify(records.at(-1)));
  const begun = records.findIndex(({ event }) => event.OperationStarted?.request.client === last.request.client
    && event.OperationStarted.request.operation === last.request.operation);
  const stored = records.slice(0, begun).filter(({ event }) => event.OperationEnded?.ended === "Stored");
  assert.ok(stored.length > 0);
  const found = last.ended.Found.siblings.map(({ request }) => JSON.stringify(request));
  assert.ok(!found.includes(JSON.stringify(stored.at(-1).event.OperationEnded.request)));
  assert.match(await text(page), /setup nodes=5 n=3 r=2 w=2 seed=\d+ positions=even\n/, "in the setup that was there");
  await card(page).getByRole("heading", { name: "Why?" }).waitFor();

  const [script, link] = [await text(page), await page.evaluate(() => dynamo.link())];
  const other = await openTab(visit.browser, visit.origin);
  await opened(other.page, `${visit.url.split("#")[0]}#${link}`);
  assert.equal(await text(other.page), script);
  assert.deepEqual(await trace(other.page), records);
  await other.context.close();
  await back(page).click();
  await said(page).getByText(/^Found in run [\d,]+\./).waitFor();
  await page.getByRole("button", { name: "Undo" }).click();
  assert.equal(await text(page), before);
});

journey("what cannot be is not found within the bound, and that is what is said", async ({ page }) => {
  await page.evaluate(() => dynamo.open("dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=7 latency=constant-3ms\nuntil 1s\n"));
  const before = await text(page);
  await tool(page, "Find a counterexample");
  await room(page).locator("summary").click();
  for (const name of [/^Crashes/, /^Links/, /^Single messages/]) await page.getByRole("checkbox", { name }).uncheck();
  await page.getByLabel("Maximum runs").fill("300");
  await search(page).click();
  await said(page).getByText(/^Not found in 300 runs\. It may still be possible/).waitFor();
  assert.equal(await text(page), before);

  // A bound that is none, and a goal that means nothing here.
  await page.getByLabel("Maximum runs").fill("many");
  await search(page).click();
  await page.getByRole("alert").getByText("Expected a whole number from 1 to 100000.").waitFor();
  await page.getByLabel("Maximum runs").fill("10");
  await page.evaluate(() => dynamo.act("set r=1"));
  await search(page).click();
  await said(page).getByText("R + W = 3 does not exceed N = 3").waitFor();
});

journey("a long search shows how far it is, leaves the page usable, and stops", async ({ page }) => {
  await page.evaluate(() => dynamo.open("dynamo 1\nsetup nodes=5 n=3 r=2 w=2 versions=lww\nuntil 9s\n"));
  await tool(page, "Find a counterexample");
  await page.getByRole("radio", { name: /^Three siblings/ }).check();
  await room(page).locator("summary").click();
  await page.getByLabel("Maximum runs").fill("100000");
  await search(page).press("Enter");
  const bar = page.getByRole("progressbar", { name: "Runs tried" });
  await page.waitForFunction(() => Number(document.querySelector("progress")?.value) > 20);
  assert.equal(await bar.getAttribute("max"), "100000");
  await page.getByText(/^\d+ of 100,000 runs, [\d,]+ per second$/).waitFor();
  await seek(page, 2_000_000);
  await ask(page, "Put", { key: "basket", value: "tea" });
  await answer(page).getByText(/^Put succeeded in/).waitFor();
  // It goes on behind another tool, too.
  await tool(page, "Log");
  await tool(page, "Find a counterexample");
  await page.getByRole("button", { name: "Stop" }).focus();
  await page.keyboard.press("Enter");
  await said(page).getByText(/^Stopped after [\d,]+ runs: not found\.$/).waitFor();
  assert.equal(await page.evaluate(() => document.activeElement.textContent), "Search", "it keeps the keyboard");
});
