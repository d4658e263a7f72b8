// The live views show what the engine did.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, card, clean, cleanInBothThemes, facts, moment, notice, seek, trace } from "../helpers/page.mjs";
import { opened } from "../helpers/support.mjs";
import { FREE, mode, openAt, perform, rendered, rows, view } from "../helpers/views.mjs";

const read = (path) => readFileSync(new URL(path, import.meta.url), "utf8");
const selected = (page) => page.getByRole("tab", { selected: true }).textContent();
const version = (panel, name) => panel.getByRole("button", { name: new RegExp(`^${name} `) });
const FORK = "at 0s c1 put cart a via n1\nat 100ms c2 get cart\nat 200ms c1 put cart b via n2\nat 300ms c2 put cart c via n3";

journey("Replicas answers the textbook question of the manual, with display names", async ({ page }) => {
  await view(page, "Replicas");
  const [, script] = read("../../../docs/formats.md").match(/### Textbook rings[^#]*?```dynamo\s*dynamo 1([^`]*)/);
  const nodes = async () => (await rows(page)).map((row) => row[0]);
  await openAt(page, script, 500_000);
  assert.deepEqual(await nodes(), ["C", "A"]);
  await seek(page, 30_000_000);
  assert.deepEqual(await nodes(), ["D", "C"]);
  await page.evaluate(() => dynamo.act("crash D"));
  await button(page, "Restart D").waitFor();
});

journey("Replicas lists all keys by all nodes, and a click focuses a key", async ({ page }) => {
  await view(page, "Replicas");
  await openAt(page, 'setup nodes=4 n=2 positions="A: 10, B: 30, C: 60, D: 80" key-positions="x: 5, y: 50"\n'
    + "at 0s c1 put x 1\nat 0s c2 put y 1\nat 1s crash B\nat 1s c1 put x 2", 2_000_000);
  await mode(page, "All keys");
  await view(page, "Replicas");
  const cells = await page.locator(".all-keys td").evaluateAll((all) => all.map((it) => it.firstElementChild?.ariaLabel ?? ""));
  assert.deepEqual(cells, ["current", "unavailable", "hint", "", "", "", "current", "current"]);
  await clean(page);
  await button(page.getByRole("tabpanel"), "y").click();
  assert.equal(await page.locator("#put-key").inputValue(), "y");
});

journey("Versions compares two clocks entry by entry", async ({ page }) => {
  const panel = await view(page, "Versions");
  await openAt(page, `setup nodes=3\n${FORK}`, 1_000_000);
  assert.deepEqual(await panel.locator(".levels .dot").allTextContents(), ["[n1:1]", "[n1:1, n2:1]", "[n1:1, n3:1]"]);
  await page.locator(".stage").getByText("Conflict", { exact: true }).waitFor();
  for (const name of ["B", "C"]) await version(panel, name).click();
  await panel.getByText(/^B and C are concurrent: B has a write at n2 .* C has one at n3/).waitFor();
  assert.deepEqual(await rows(page), ["n1 1 = 1", "n2 1 > 0", "n3 0 < 1"]);
  await version(panel, "A").press("Enter");
  await panel.getByText(/^C descends from A/).waitFor();
  assert.deepEqual(await rows(page), ["n1 1 = 1", "n3 0 < 1"]);
  await clean(page, "two selected versions", { part: ".views" });
  await openAt(page, `setup nodes=3 versions=lww\n${FORK}`, 1_000_000);
  await panel.getByText("Last write wins discarded the acknowledged write B: C won").waitFor();
});

journey("Versions keeps the current version in view after many writes", { viewport: { width: 1366, height: 768 } }, async ({ page }) => {
  const panel = await view(page, "Versions");
  const puts = Array.from({ length: 14 }, (_, index) => `at ${100 * index}ms c1 put cart item${index}`);
  await openAt(page, `setup nodes=3\n${puts.join("\n")}`, 2_000_000);
  const [newest, room] = [await version(panel, "N").boundingBox(), await panel.boundingBox()];
  assert.ok(newest.y + newest.height < Math.min(room.y + room.height, 700));
  await button(panel, /^Show 7 /).click();
  await version(panel, "A").waitFor();
});

journey("Versions shows a merge before it is put, and folds no sibling away", { hash: "#free" }, async ({ page }) => {
  const puts = [1, 2, 3, 4, 5, 6].map((it) => `at ${it}00ms c${it} put cart item${it}`).join("\n");
  const [script, panel] = [`setup nodes=3\n${puts}\nat 1s c1 get cart`, page.getByRole("tabpanel")];
  await openAt(page, `${script}\nat 2s c1 put cart all\nat 3s c1 delete cart`, 4_000_000);
  await version(panel, "H").waitFor();
  assert.equal(await panel.locator(".level").first().locator(".graph-node").count(), 6);
  await openAt(page, script, 1_100_000);
  await button(page, "Merge siblings").click();
  await panel.getByText("G not yet put").waitFor();
});

journey("dots are shown where plain clocks would hide that two versions are concurrent", async ({ page }) => {
  await view(page, "Replicas");
  await openAt(page, `setup nodes=3\n${FORK.replace(/n[23]/g, "n1")}`, 1_000_000);
  assert.match((await rows(page))[0], /B b dot n1:2, context \[n1:1\] C c dot n1:3, context \[n1:1\] sibling$/);
  const panel = await view(page, "Versions");
  await panel.getByText("plain vector clocks would misorder B and C.").waitFor();
  for (const name of ["C", "B"]) await version(panel, name).click();
  await panel.getByText(/^B and C are concurrent: C’s context does not cover B’s dot n1:2/).waitFor();
  assert.deepEqual(await rows(page), ["dot n1:2 n1:3", "context [n1:1] [n1:1]", "has seen the other no no"]);
  await version(panel, "A").click();
  await panel.getByText(/^B descends from A: its context covers A’s dot n1:1/).waitFor();
  assert.deepEqual(await rows(page), ["dot n1:1 n1:2", "context [] [n1:1]", "has seen the other no yes"]);
});

journey("versions are numbered where nodes have letters, and a superseded one is hollow", async ({ page }) => {
  await openAt(page, 'setup nodes=3 positions="A: 10, B: 30, C: 60"\nat 0s c1 put x old via A\nat 1s crash C\nat 1s c1 put x new via A', 2_000_000);
  const chips = (selector) => page.locator(selector).evaluateAll((all) => [...new Set(all.map((it) => `${it.textContent} ${it.className}`))].sort());
  const [old, current] = ["1 old version v0 is-hollow", "2 new version v1"];
  for (const name of ["Replicas", "Versions"]) {
    await view(page, name);
    await rendered(page);
    assert.deepEqual(await chips(".view .version"), [old, current], name);
  }
  assert.deepEqual(await chips(".answer .version"), [current]);
  assert.deepEqual(await page.locator(".time-chip").allTextContents(), ["1", "2"]);
});

journey("Replicas lists every sibling and hint, and the inspector says who suspects a node", async ({ page }) => {
  await view(page, "Replicas");
  const puts = [1, 2, 3, 4, 5].map((it) => `at ${it}s c${it} put basket v${it} via n1`).join("\n");
  await openAt(page, `setup nodes=5 positions=even key-positions="basket: 10, list: 11"\nat 0s crash n3\n${puts}\nat 6s c1 put list tea via n1`, 7_000_000);
  const [first, , down, fallback] = await rows(page);
  assert.match(first, /v1 .*v2 .*v3 .*v4 .*v5 /);
  assert.match(down, /^n3 3rd replica – down empty$/);
  assert.match(fallback, /hint for n3 v1 .*v2 .*v3 .*v4 .*v5 /);
  assert.deepEqual(await page.locator(".all-hints li").allTextContents(), ["n4 for n3: basket, list"]);
  await button(page.getByRole("table"), "n3").click();
  await card(page).getByText(/^n3 is suspected by n1\b/).waitFor();
});

journey("Versions says who stores each version, and leads to its first write", async ({ page }) => {
  await openAt(page, `setup nodes=3\n${FORK}\nat 400ms c3 get cart\nat 500ms c3 delete cart`, 1_000_000);
  const panel = await view(page, "Versions");
  const details = async (name) => {
    await version(panel, name).click();
    return panel.getByRole("region", { name: `Version ${name}` }).textContent();
  };
  assert.match(await details("A"), /^A a \[n1:1\].*No longer stored/);
  assert.match(await details("D"), /deleted.*descends from B and C.*stored on n1, n2, n3/);
  assert.match(await details("C"), /descends from A.*concurrent with B/);
  const writes = (await trace(page)).filter(({ event }) => event.DiskCompleted?.outcome.Updated);
  await panel.getByRole("region", { name: "Version C" }).getByRole("button", { name: /\d m?s$/ }).click();
  assert.equal((await moment(page)).micros, writes[2].moment.time);
  await button(page, "Details").click();
  await card(page).getByRole("heading", { name: "Put of cart by c2" }).waitFor();
});

journey("Merkle follows the comparison down to the differing key, and counts as the engine does", async ({ page }) => {
  await openAt(page, read("../../transcripts/a-descent-finds-the-one-key-that-differs.txt").replace("dynamo 1", ""), 1_000_000);
  const panel = await view(page, "Merkle");
  await seek(page, 2_000_000);
  const { hashes, bytes } = (await facts(page, "AntiEntropyEnded")).findLast((it) => it.keys > 0);
  for (const words of ["1 branch differs", "fig ≠", `, ${hashes} hashes`, `${bytes} bytes`]) await panel.getByText(words).waitFor();
});

journey("a link, an embed, a lesson step and the keyboard select a view", { hash: "#free&view=Versions" }, async ({ page, url }) => {
  const visit = async (address) => {
    await page.goto("about:blank");
    await opened(page, new URL(address, url).href);
  };
  assert.equal(await selected(page), "Versions");
  await page.getByRole("tab", { name: "Versions" }).press("ArrowLeft");
  assert.equal(await selected(page), "Latency");
  await mode(page, "Merkle");
  await button(page, "Share").click();
  const link = await page.locator("#share-link").inputValue();
  const embed = (await page.locator("#share-embed").inputValue()).match(/src="(.*?)"/)[1].replaceAll("&amp;", "&");
  for (const address of [link, "#lesson=one-difference-among-many-keys&step=3", embed]) {
    await visit(address);
    await page.getByRole("group", { name: "Merkle trees" }).waitFor();
  }
  await page.evaluate(() => postMessage({ subject: "dynamo.set", view: "versions" }, "*"));
  await page.getByRole("tabpanel", { name: "Versions" }).waitFor();
  await visit("#free&view=trees");
  await notice(page).getByText(/“trees”.*versions, messages, replicas, merkle, gossip/).waitFor();
});

journey("every view is accessible and fits a phone, in both themes", { viewport: { width: 360, height: 740 }, hasTouch: true }, async ({ page }) => {
  await openAt(page, `setup nodes=5\nat 0s crash n4\n${FORK}\nat 400ms join n6`, 500_000);
  for (const name of ["Replicas", "Versions", "Merkle", "Load", "Gossip"]) {
    await mode(page, { Load: "All keys", Gossip: "Gossip" }[name] ?? "One key");
    const panel = await view(page, name);
    await cleanInBothThemes(page, name, { part: ".views" });
    assert.ok(await panel.evaluate((it) => it.scrollWidth <= it.clientWidth), name);
  }
});

journey("Versions follows the newest version in a low window", { ...FREE, viewport: { width: 1366, height: 641 } }, async ({ page }) => {
  for (const letter of "ABCDEFG") {
    await perform(page, "Put");
    const newest = page.locator(".graph-node").last();
    await expect(newest).toContainText(new RegExp(`^${letter}`));
    await expect(newest).toBeInViewport({ ratio: 1 });
  }
  // Replicas has to scroll too in this window.
  await page.setViewportSize({ width: 1366, height: 400 });
  await expect(await view(page, "Replicas")).toHaveJSProperty("scrollTop", 0);
});
