// What changes while a run goes on, and what only a new run can have.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { allSettings, answer, button, facts, onRing, seek, text, tool, trace } from "../helpers/page.mjs";
import { opened, openTab } from "../helpers/support.mjs";

const undo = (page) => page.getByRole("button", { name: "Undo" }).click();

// The examples have an even ring with strategy 1, so choosing that would change nothing.
const openHashedRing = (page) => page.evaluate(() => dynamo.open('dynamo 1\nsetup nodes=5\nat 100ms c1 put basket "milk"\nuntil 8s\n'));

// How often nodes were woken for this so far, from a moment on.
const woken = async (page, timer, from) => (await trace(page)).filter(({ moment, event }) =>
  event.TimerFired && JSON.stringify(event.TimerFired.timer).includes(timer) && moment.time >= from).length;

async function set(page, name, value) {
  await page.getByRole("textbox", { name, exact: true }).fill(value);
  await button(page, "Apply").click();
}

async function choose(page, name, value) {
  await page.getByRole("combobox", { name, exact: true }).selectOption(value);
  await button(page, "Apply").click();
}

journey("W changes from this moment on, clients feel it, and undo takes it back", async ({ page }) => {
  await seek(page, 50_000);
  await allSettings(page);
  await set(page, "W", "3");
  await choose(page, "Quorum", "strict");
  assert.match(await text(page), /at 50ms set w=3\nat 51ms set mode=strict\n/);
  await seek(page, 1_000_000);
  await answer(page).getByText(/^Timed out/).waitFor();
  await undo(page);
  await undo(page);
  assert.doesNotMatch(await text(page), /set /);
  assert.deepEqual(await page.evaluate(() => dynamo.moment()), { micros: 50_000, after: 0 });
});

journey("intervals, the detector and the patience of clients change, and nodes follow", async ({ page, url, origin, browser }) => {
  await seek(page, 1_000_000);
  await allSettings(page);
  await page.getByRole("textbox", { name: "Hint delivery" }).fill("200ms");
  await page.getByRole("textbox", { name: "Hint delivery" }).press("Enter");
  await choose(page, "Failure detector", "phi");
  await set(page, "Probe interval", "100ms");
  await set(page, "Client timeout", "1s");
  assert.match(await text(page),
    /at 1s set hint-scan-every=200ms\n.*set detector=phi\n.*set probe-every=100ms\n.*set client-timeout=1s\n/);
  await seek(page, 3_000_000);
  assert.ok((await woken(page, "HintScan", 1_000_000)) >= 4 * 9);
  assert.ok((await woken(page, "Heartbeat", 1_000_000)) >= 4 * 18);
  const [script, link] = [await text(page), await page.evaluate(() => dynamo.link())];
  const other = await openTab(browser, origin);
  await opened(other.page, `${url.split("#")[0]}#${link}`);
  const acts = (text) => text.split("\n").filter((line) => line.startsWith("at "));
  assert.deepEqual(acts(await text(other.page)), acts(script), "the link carries it");
  assert.deepEqual(await trace(other.page), await trace(page));
  await other.context.close();
});

journey("the tool says what holds at this moment", async ({ page }) => {
  await seek(page, 1_000_000);
  await allSettings(page);
  const detector = page.getByRole("combobox", { name: "Failure detector" });
  await choose(page, "Failure detector", "erratic");
  await seek(page, 500_000);
  assert.equal(await detector.inputValue(), "timeouts");
  await seek(page, 1_500_000);
  assert.equal(await detector.inputValue(), "erratic");
  await page.keyboard.press("Control+z");
  assert.equal(await detector.inputValue(), "timeouts");
  assert.doesNotMatch(await text(page), /set /);
});

journey("a wrong value is told what it can be, and nothing typed is lost", async ({ page }) => {
  await seek(page, 1_000_000);
  await allSettings(page);
  const gossip = page.getByRole("textbox", { name: "Gossip" });
  await gossip.fill("often");
  await gossip.press("Enter");
  await page.getByRole("alert").getByText("Expected a duration from 1us to 3650d, such as 25ms.").waitFor();
  assert.equal(await gossip.inputValue(), "often");
  assert.doesNotMatch(await text(page), /set /);
  await gossip.fill("1s");
  await page.getByRole("combobox", { name: "Checksums" }).selectOption("off");
  await set(page, "Corruption rate", "0.3");
  await set(page, "Link capacity", "none");
  await page.getByRole("alert").getByText("Expected any, or a number of messages from 1 to 65535.").waitFor();
  assert.match(await text(page), /set checksums=off\n.*set corruption=0.3/);
});

journey("every setting has a word and says what the paper has", async ({ page }) => {
  await openHashedRing(page);
  await allSettings(page);
  const hints = await page.locator("[id^=set-]:not(#set-preset-more) .hint").allTextContents();
  assert.ok(hints.length >= 28, `${hints.length}`);
  for (const hint of hints) assert.match(hint, /aper|[Dd]efault/, hint);
});

journey("N and the strategy change while the run goes on: told by gossip, drawn once in effect", async ({ page }) => {
  await openHashedRing(page);
  await seek(page, 8_000_000);
  await allSettings(page);
  await set(page, "N", "4");
  await page.locator("#set-strategy").selectOption("1: T tokens, partition by token");
  await page.locator("#set-tokens").fill("0");
  await button(page, "Apply").click();
  await page.getByRole("alert").getByText("Expected a number from 1 to 256.").waitFor();
  await page.locator("#set-tokens").fill("4");
  await button(page, "Apply").click();
  assert.match(await text(page), /replicas 4\n.*strategy 1 tokens=4\n/);
  await seek(page, 30_000_000);
  assert.equal((await facts(page, "ChangeInEffect")).length, 10, "both at five nodes");
  assert.equal(await page.getByRole("button", { name: /in the preference list of basket/ }).count(), 4);
  assert.equal(await page.locator("#set-strategy").inputValue(), "1");
});

journey("what holds for a whole run begins a new one, without the acts or with them", async ({ page }) => {
  await seek(page, 2_000_000);
  await allSettings(page);
  await set(page, "Loss rate", "0.1");
  const acts = await text(page);
  await page.getByRole("combobox", { name: "Storage engine" }).selectOption("log");
  await page.getByRole("combobox", { name: "Reconciliation" }).selectOption("lww");
  await button(page, "Replay").click();
  await button(page, "Continue from the replay").click();
  const same = await text(page);
  assert.match(same, /loss=0.1 .*engine=log versions=lww\n/);
  const commands = (text) => [...text.matchAll(/^at \S+ (?!set loss)(.*)/gm)].map(([, command]) => command);
  assert.deepEqual(commands(same), commands(acts));
  await undo(page);
  assert.equal(await text(page), acts);
  await allSettings(page);
  await page.getByRole("combobox", { name: "Storage engine" }).selectOption("buffered");
  await page.getByRole("button", { name: "Start new run" }).click();
  // As it is set at this moment: with the loss.
  assert.match(await text(page), /^dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=\d+ .*loss=0.1.* engine=buffered\nuntil 10s\n$/);
});

journey("a new cluster starts from its own setup, and undo leads back", async ({ page }) => {
  await allSettings(page);
  await page.getByLabel("Nodes", { exact: true }).fill("9");
  await page.getByLabel("Seed", { exact: true }).fill("42");
  await page.getByRole("button", { name: "Start new run" }).click();
  assert.match(await text(page), /^dynamo 1\nsetup nodes=9 n=3 r=2 w=2 seed=42 positions=even\nuntil 10s\n$/);
  await page.getByRole("group", { name: "The ring: 9 of 9 nodes are up" }).waitFor();
  await page.keyboard.press("Control+z");
  assert.match(await text(page), /nodes=5/);
});

journey("a tool is found as it was left, behind another one and after it was closed", async ({ page }) => {
  await allSettings(page);
  await page.getByLabel("Nodes", { exact: true }).fill("9");
  await tool(page, "Log");
  await allSettings(page);
  assert.equal(await page.getByLabel("Nodes", { exact: true }).inputValue(), "9");
  await page.getByRole("button", { name: "Close" }).click();
  await allSettings(page);
  assert.equal(await page.getByLabel("Nodes", { exact: true }).inputValue(), "9");
});

journey("every declared setting has a form field with a label and help", async ({ page }) => {
  const table = readFileSync(new URL("../../../crates/dynamo-sim/src/script/setting_table.rs", import.meta.url), "utf8");
  const declared = [...table.matchAll(/(?:setting!|set_only!|SettingSpec::new)\("([a-z-]+)"/g)].map(([, name]) => name);
  assert.ok(["n", "read-repair", "capacity"].every((name) => declared.includes(name)));
  await tool(page, "Settings");
  const incomplete = await page.evaluate((ids) => ids.filter((id) => {
    const field = document.getElementById(id);
    const help = document.getElementById(field?.getAttribute("aria-describedby"));
    return !field?.labels[0]?.textContent || !help?.textContent;
  }), declared.map((setting) => `set-${setting}`));
  assert.deepEqual(incomplete, []);
  assert.ok(await page.locator(".tool-body:not([hidden])").evaluate((it) => it.scrollHeight) < 1700, "the rare ones are folded");
});

journey("several changes apply together, unless one needs a new run", { hash: "#free" }, async ({ page }) => {
  await tool(page, "Settings");
  for (const name of ["W", "N"]) await page.getByRole("textbox", { name, exact: true }).fill("5");
  await button(page, "Apply").click();
  assert.match(await text(page), /replicas 5\n.*set w=5\n/);
  await page.getByLabel("Nodes", { exact: true }).fill("7");
  await page.getByText("“Nodes” needs a replay or a new run.").waitFor();
  assert.ok(await button(page, "Apply").isDisabled());
  await button(page, "Start new run").click();
  assert.match(await text(page), /^dynamo 1\nsetup nodes=7 n=5 r=2 w=5 /);
});

journey("settings in the closed sections of a new cluster take effect, and their errors are shown", async ({ page }) => {
  await openHashedRing(page);
  await allSettings(page);
  const start = page.getByRole("button", { name: "Start new run" });
  await page.getByRole("textbox", { name: "Token positions" }).fill("even");
  await page.getByRole("combobox", { name: "Read repair" }).selectOption("off");
  await page.getByRole("textbox", { name: "Disk write time" }).fill("slow");
  await page.locator("summary", { hasText: "Storage" }).click();
  await start.click();
  await page.getByRole("alert").getByText(/^Expected a duration, such as 1ms/).waitFor();
  await page.getByRole("textbox", { name: "Disk write time" }).fill("5MS");
  await start.click();
  assert.match(await text(page), /^dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=\d+ positions=even disk-write=5ms read-repair=off\n/);
  await page.getByRole("textbox", { name: "N", exact: true }).fill("1");
  await start.click();
  await page.getByText("R: Expected a number from 1 to N = 1, or one, quorum or all.").waitFor();
});

const field = (page, name) => page.getByRole("textbox", { name, exact: true });

journey("a search finds labels and keywords, and keeps what was typed", { hash: "#free" }, async ({ page }) => {
  await tool(page, "Settings");
  await field(page, "W").fill("3");
  const labels = page.locator(".settings-row label:visible");
  await page.getByRole("searchbox").fill("nonsense");
  await page.getByText("No setting has this label or keyword.").waitFor();
  await page.getByRole("searchbox").fill("hint");
  await expect(labels).toHaveText(["Hint delivery interval", "Hinted handoff", "Hint window"]);
  await page.getByRole("searchbox").fill("answer-within");
  await onRing(page, "n2").press("Enter");
  await expect(labels).toHaveCount(0);
  await page.keyboard.press("Escape");
  await expect(labels).toHaveText(["Replica timeout"]);
  await set(page, "Replica timeout", "30ms");
  assert.match(await text(page), /set w=3\n.*set answer-within=30ms\n/);
});

journey("a field takes one line, and its help moves nothing", { hash: "#free", viewport: { width: 1280, height: 585 } }, async ({ page }) => {
  await allSettings(page);
  const boxes = () => page.locator(".settings-row, .settings-help").evaluateAll((all) => all.map((it) => [it.offsetTop, it.offsetHeight]));
  const before = await boxes();
  assert.equal(new Set(before.slice(0, -1).map(([, height]) => height)).size, 1);
  for (const [name, help] of [["Latency", "One-way message latency"], ["Nodes", "From 1 to 64"]]) {
    await field(page, name).fill("7");
    await page.getByRole("note").getByText(help).waitFor();
    assert.deepEqual(await boxes(), before);
  }
});

journey("changed settings are marked, and return to the values with which the cluster began", { hash: "#free" }, async ({ page }) => {
  await allSettings(page);
  const marked = page.locator(".settings-row.is-changed label");
  await expect(marked).toHaveCount(0);
  await expect(page.getByRole("button", { name: /^Restore/ })).toHaveCount(0);
  await page.getByRole("switch", { name: "Sloppy quorum" }).click();
  await set(page, "Client timeout", "1s");
  await set(page, "Tokens", "8");
  await expect(marked).toHaveText(["Quorum", "Client timeout", "Tokens"]);
  await button(page, "Restore Client timeout to 500ms").press("Enter");
  await expect(field(page, "Client timeout")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(marked).toHaveText(["Quorum", "Tokens"]);
  await button(page, "Restore all").click();
  await page.getByText("2 changes are not applied yet.").waitFor();
  await button(page, "Apply").click();
  await expect(marked).toHaveCount(0);
  assert.match(await text(page), /tokens=8\n.*set client-timeout=500ms\n.*set mode=sloppy\n.*strategy 1 tokens=1\n/);
});

// Every render then seems to exceed Yew's time slice, and input overtakes the timer that resumes it.
const slowRenders = (page) => page.evaluate(() => {
  const [now, later] = [Date.now, setTimeout];
  let skipped = 0;
  Date.now = () => now() + (skipped += 20);
  window.setTimeout = (then, delay) => later(then, delay || 60_000);
});

journey("a value that is typed right after a slow render is applied", { timeout: 120_000 }, async ({ page }) => {
  await allSettings(page);
  await page.getByRole("textbox", { name: "R", exact: true }).selectText();
  await slowRenders(page);
  await page.keyboard.type("21");
  await page.keyboard.press("Home");
  await page.keyboard.press("Delete");
  await page.keyboard.press("Enter");
  assert.match(await text(page), /set r=1\n/);
});

journey("a deferred render resets neither a choice nor pasted text", { frame: 0, timeout: 120_000 }, async ({ page }) => {
  await openHashedRing(page);
  await allSettings(page);
  await slowRenders(page);
  for (const micros of [200_000, 1_500_000]) await page.evaluate((micros) => dynamo.seek(micros), micros);
  // As for a choice from the open list, microtasks run between the two events.
  await page.locator("#set-strategy").evaluate(async (select) => {
    select.value = "1";
    select.dispatchEvent(new Event("input", { bubbles: true }));
    await new Promise(requestAnimationFrame);
    select.dispatchEvent(new Event("change", { bubbles: true }));
  });
  await page.locator("#set-tokens").selectText();
  await page.evaluate(() => dynamo.seek(3_500_000));
  await page.keyboard.insertText("4");
  await page.keyboard.press("Enter");
  assert.match(await text(page), /strategy 1 tokens=4\n/);
});

journey("no preset is named while N, R and W match none", { hash: "#free" }, async ({ page }) => {
  await page.evaluate(() => dynamo.act("set w=3"));
  await tool(page, "Settings");
  const preset = page.locator("#set-preset");
  await expect(preset).toHaveValue("");
  await preset.selectOption({ index: 1 });
  await expect(preset).not.toHaveValue("");
  await page.locator("#set-w").fill("9");
  await expect(preset).toHaveValue("");
});
