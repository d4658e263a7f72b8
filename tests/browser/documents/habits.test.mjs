// The page behaves like other web pages, and keeps what the user has made.
import assert from "node:assert/strict";
import { journey } from "../helpers/journey.mjs";
import { ask, button, card, go, menu, newCluster, rested, settled, text, tool } from "../helpers/page.mjs";
import { begun } from "../helpers/support.mjs";
import { openLatest } from "../helpers/work.mjs";

const FREE = { hash: "#free", reducedMotion: "reduce" };

const value = (page) => page.getByLabel("Value", { exact: true });
const at = (page, hash) => page.waitForURL((url) => url.hash === hash);

async function reload(page) {
  await page.reload();
  await begun(page);
}

async function freePlay(page) {
  if (await button(page, "Free play").count() === 0) await menu(page).click();
  await button(page, "Free play").click();
  await settled(page);
}

journey("Back and Forward lead between free play, galleries, lessons and the laboratory", FREE, async ({ page }) => {
  await ask(page, "Put", { value: "Alice" });
  const own = await text(page);
  await tool(page, "Lessons");
  await page.getByRole("link", { name: /^2\. Hinted handoff/ }).click();
  await at(page, "#lesson=the-hint-that-comes-home&step=1");
  await go(page, "page=examples");
  await page.getByRole("link", { name: /^Two carts, merged by hand/ }).click();
  await button(page, "Crash a replica").click();
  const edited = await text(page);
  await tool(page, "Laboratory");
  const entries = [
    ["#free", async () => assert.equal(await text(page), own)],
    ["#page=lessons", () => page.getByText(/lessons completed$/).waitFor()],
    ["#lesson=the-hint-that-comes-home&step=1", () => page.getByText(/^Hinted handoff · 1 of/).waitFor()],
    ["#page=examples", () => page.getByRole("link", { name: "Two carts, merged by hand" }).waitFor()],
    ["#open=two-carts-merged-by-hand", async () => assert.equal(await text(page), edited)],
    ["#page=laboratory", () => page.getByRole("region", { name: "Laboratory" }).waitFor()],
  ];
  for (const [move, expected] of [["goBack", entries.toReversed().slice(1)], ["goForward", entries.slice(1, 4)]]) {
    for (const [hash, check] of expected) {
      await page[move]();
      await at(page, hash);
      await settled(page);
      await check();
      assert.equal(await page.locator(".tool.is-full").count(), Number(hash.startsWith("#page=")), hash);
    }
  }
  await reload(page);
  await entries[3][1]();
  await page.goBack();
  await entries[2][1]();
  await reload(page);
  await freePlay(page);
  assert.equal(await text(page), own);
});

journey("New cluster is undone, and after a reload the run is still in Your work", FREE, async ({ page }) => {
  await ask(page, "Put", { value: "Alice" });
  const own = await text(page);
  await newCluster(page);
  await button(page, "Undo").click();
  assert.equal(await text(page), own);
  await newCluster(page);
  await reload(page);
  assert.doesNotMatch(await text(page), /Alice/);
  await openLatest(page);
  assert.equal(await text(page), own);
});

journey("an embed adds nothing to the history", { hash: "?embed&controls=all#lesson=gossip" }, async ({ page }) => {
  const length = () => page.evaluate(() => history.length);
  const before = await length();
  await page.evaluate(() => dynamo.open("dynamo 1\n# Another run\nsetup nodes=3\n"));
  await settled(page);
  assert.equal(await length(), before);
});

journey("a typed value stays, and an error goes once the field is corrected", FREE, async ({ page }) => {
  for (const typed of ["Alice", '{"name": "Alice"}', "milk"]) {
    await ask(page, "Put", { value: typed });
    await rested(page);
    assert.equal(await value(page).inputValue(), typed);
  }
  await ask(page, "Put", { key: "" });
  await page.getByText("Enter a key").waitFor();
  await page.getByLabel("Key", { exact: true }).fill("k");
  await page.getByText("Enter a key").waitFor({ state: "detached" });
});

journey("a node's name in an answer only answers", { hash: "#lesson=when-the-keeper-dies-too&step=3" }, async ({ page }) => {
  await page.locator(".lesson-answer .is-on-ring").first().click();
  await page.locator(".lesson-answer.is-chosen").waitFor();
  assert.equal(await card(page).count(), 0);
});
