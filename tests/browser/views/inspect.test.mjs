// A closer look: whatever is picked, the log, the nodes and the checks, looked into by hand and held
// against the trace.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { back, button, card, cleanInBothThemes, fits, moment, onRing, pointOn, rested, seek, text, tool, trace } from "../helpers/page.mjs";

const open = (page, text) => page.evaluate((text) => dynamo.open(text), text);

// The script of a transcript.
function script(name) {
  const file = join(import.meta.dirname, "..", "..", "transcripts", `${name}.txt`);
  return readFileSync(file, "utf8").split("\n----")[0] + "\n";
}

async function pick(page, node) {
  await onRing(page, node).focus();
  await page.keyboard.press("Enter");
  await card(page).getByRole("heading", { name: `Node ${node}` }).waitFor();
}

journey("a node or a message that is pressed is looked into, and closing gives the room back", async ({ page }) => {
  await seek(page, 137_500);
  await onRing(page, "n4").click();
  await card(page).getByRole("heading", { name: "Node n4" }).waitFor();
  await pick(page, "n2");
  const { x, y, width, height } = await page.locator(".stage-field .message.write-ack").boundingBox();
  await page.mouse.click(x + width / 2, y + height / 2);
  await card(page).getByRole("heading", { name: "Message ack" }).waitFor();
  await back(page).click();
  await card(page).waitFor({ state: "detached" });
});

journey("a message says what became of it, and can be lost or delivered at once", async ({ page }) => {
  await seek(page, 3_000_000);
  const write = page.getByRole("button", { name: /hint A for n3/ });
  await tool(page, "Log");
  await write.click();
  await button(page, "Details").click();
  await card(page).getByRole("heading", { name: "Message hint" }).waitFor();
  await card(page).getByText("in flight, due at").waitFor();
  const { micros } = await moment(page);
  await card(page).getByRole("button", { name: "Deliver it now" }).click();
  await card(page).getByText(/^arrived/).waitFor();
  assert.match(await text(page), /deliver write c1\.1 n1 n4/);
  const arrived = (await trace(page)).findLast(({ moment, event }) => event.MessageArrived && moment.time === micros);
  assert.ok(arrived, "no time has passed");
  assert.equal(await card(page).getByRole("button", { name: "Deliver it now" }).count(), 0);

  await page.getByRole("button", { name: "Undo" }).click();
  await tool(page, "Log");
  await write.click();
  await button(page, "Drop").click();
  await page.waitForFunction(() => dynamo.trace().some(({ event }) => event.MessageLost?.why === "Taken"));
});

journey("the log tells what happened up to this moment; a row leads to its own", async ({ page }) => {
  await seek(page, 8_000_000);
  await tool(page, "Log");
  const looks = await page.locator(".log-row").evaluateAll((all) => all.map((it) => [it.matches(".look-good"), getComputedStyle(it).backgroundColor]));
  assert.ok(looks.some(([isResult]) => isResult) && looks.every(([isResult, colour]) => !isResult || colour !== "rgba(0, 0, 0, 0)"), "results stand out");
  const kept = page.locator(".log-row", { hasText: "stores basket as a hint for n3" });
  assert.equal(await kept.count(), 0);
  await page.getByRole("button", { name: "Earlier" }).click();
  await kept.click();
  const { micros } = await moment(page);
  assert.ok(micros > 100_000 && micros < 200_000);
  await button(page, "Details").click();
  await card(page).getByRole("heading", { name: "Node n4" }).waitFor();
});

journey("the newest row of the log stays in sight, and so does what is picked elsewhere", async ({ page }) => {
  const gets = Array.from({ length: 15 }, (_, at) => `at ${110 + at}ms c2 get cart\n`).join("");
  await open(page, "dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=7 latency=constant-50ms\n" +
    `at 100ms c1 put cart "milk" via n1\n${gets}until 1s\n`);
  await seek(page, 140_000);
  await tool(page, "Log");
  const rows = page.locator(".log-row");
  const isInSight = async (row) => {
    const [inner, outer] = [await row.boundingBox(), await page.locator(".log-rows").boundingBox()];
    return inner.y >= outer.y - 1 && inner.y + inner.height <= outer.y + outer.height + 1;
  };
  assert.ok(await isInSight(rows.last()) && !await isInSight(rows.first()));
  const { x, y, width, height } = await page.locator(".stage-field .message.put").first().boundingBox();
  await page.mouse.click(x + width / 2, y + height / 2);
  await tool(page, "Log");
  const picked = page.locator(".log-row.is-picked", { hasText: /put .* without context/ });
  await picked.waitFor();
  assert.ok(await isInSight(picked));
});

journey("the checks read a long run part by part, and the page goes on meanwhile", async ({ page }) => {
  await open(page, `dynamo 1
setup nodes=7 n=3 r=2 w=2 seed=3
at 0s workload clients=16 rate=1000 reads=0.5 keys=9 length=2s
until 2s
`);
  await seek(page, 2_000_000);
  await page.getByRole("button", { name: "Tools" }).click();
  const frames = await page.evaluate(async () => {
    const frame = () => new Promise(requestAnimationFrame);
    [...document.querySelectorAll(".tool-list button")].find(({ textContent }) => textContent === "Checks").click();
    let frames = 0;
    do {
      await frame();
      frames += document.querySelector("[data-late]") ? 1 : 0;
    } while (document.querySelector("[data-late]"));
    return frames;
  });
  assert.ok(frames >= 3, `${frames} frames while the checks read`);
  assert.ok(await page.locator(".finding[data-status=ok]").count() > 5);
});

journey("whom a node gossips with next can be named, until that round", async ({ page }) => {
  await seek(page, 3_000_000);
  await page.evaluate(() => { dynamo.act("join n6 via n1"); dynamo.seek(3_050_000); });
  await pick(page, "n1");
  const peer = card(page).getByRole("combobox", { name: "Next peer" });
  assert.equal(await peer.inputValue(), "");
  await peer.selectOption("n5");
  await page.waitForFunction(() => dynamo.text().includes("gossip n1 with n5"));
  assert.equal(await peer.inputValue(), "n5");
  await seek(page, 4_000_000);
  assert.equal(await peer.inputValue(), "", "used up");
  const sent = (await trace(page)).flatMap(({ event }) => event.MessageSent?.name ?? []);
  const [first] = sent.filter(({ kind, from }) => kind === "Gossip" && from.Node === 1);
  assert.equal(first.to.Node, 5);
});

journey("a node says how it stands to the ring once members have changed", async ({ page }) => {
  await seek(page, 6_000_000);
  await page.evaluate(() => dynamo.act("join n6"));
  await seek(page, 14_000_000);
  await pick(page, "n6");
  await card(page).getByText("Tokens, storage engine and timers").click();
  await card(page).getByText("epoch 1, 6 members").waitFor();
  await card(page).getByText(/^The addition of n6, submitted to n\d: applied$/).waitFor();
});

journey("through the eyes of a node its ring and its errors are seen, until gossip arrives", async ({ page }) => {
  await open(page, "dynamo 1\nsetup nodes=6 n=3 r=2 w=2 seed=7 gossip-every=300ms seeds=n1\n" +
    "at 900ms crash n5\nat 1s join n9 via n2\nat 3s restart n5\nuntil 30s\n");
  await seek(page, 1_010_000);
  assert.equal((await trace(page)).some(({ event }) => event.Noted?.node === 4 && event.Noted.fact.ChangeHeard), false);
  await pick(page, "n4");
  await card(page).getByText("n4 has not detected that n5 is down.", { exact: true }).waitFor();
  await card(page).getByText("n4 has not learned of the addition of n9.", { exact: true }).waitFor();
  await card(page).getByRole("button", { name: /^See as/ }).click();
  await page.locator(".eyes-said").getByText("n4 has not detected that n5 is down. (1 more)").waitFor();
  await page.getByText("2 discrepancies").waitFor();
  assert.equal(await page.locator(".stage-field .differs").count(), 2);
  await seek(page, 29_000_000);
  await page.getByText("n4's local view is up to date.").waitFor();
  assert.equal(await page.locator(".stage-field .differs").count(), 0);
  await page.getByRole("region", { name: "Cluster" }).getByRole("button", { name: "Show the actual state" }).click();
  await page.getByText("n4's local view is up to date.").waitFor({ state: "detached" });
});

journey("a request says what it cost and for whom it waited", async ({ page }) => {
  await seek(page, 2_000_000);
  await onRing(page, "c1").click();
  await card(page).getByRole("button", { name: "Put basket", exact: true }).first().click();
  await card(page).getByRole("heading", { name: "Put of basket by c1" }).waitFor();
  const records = await trace(page);
  const sent = records.map(({ event }) => event.MessageSent)
    .filter((sent) => sent?.name.subject.Request?.operation === 1 && sent.name.subject.Request.client === 1);
  await card(page).getByText("Timing and events").click();
  const cost = card(page).locator(".cost-meter");
  assert.match(await cost.textContent(), new RegExp(`Messages${sent.length}\\b`));
  const lengths = await cost.locator(".wait-length").allTextContents();
  const whole = lengths.reduce((sum, length) => sum + parseFloat(length), 0);
  const at = (name) => records.find(({ event }) => event[name]).moment.time;
  assert.equal(Math.round(whole * 1000), at("OperationEnded") - at("OperationStarted"));
  await card(page).getByText(/^The put succeeded because/).waitFor();
});

journey("a machine that is not well says so, and help says where things come from", async ({ page }) => {
  await open(page, "dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=7 engine=buffered flush-every=5s\n" +
    "at 50ms slow n1 10\nat 50ms fill n3\nat 100ms c1.1 put basket \"milk\" via n1\nuntil 20s\n");
  await seek(page, 2_000_000);
  await pick(page, "n1");
  await card(page).locator("section", { hasText: /10 times slower.*1 entry is not yet flushed/ }).waitFor();
  await card(page).getByText("not flushed: lost if the node crashes").waitFor();
  await page.getByText("slow ×10").waitFor();
  assert.match(await page.locator(".stage-field .chip.unflushed title").first().textContent(), /not flushed · paper 6\.1$/);
  await tool(page, "Help and shortcuts");
  const rows = await page.locator(".badges li").allTextContents();
  assert.ok(rows.some((row) => /hint.*paper 4\.6$/.test(row)), rows.join("\n"));
  assert.ok(rows.some((row) => /not in the paper$/.test(row)) && rows.some((row) => /visual aid$/.test(row)));
});

journey("a put's message shows its value and context, and a node the share that Load shows", { hash: "#free" }, async ({ page }) => {
  for (let puts = 0; puts < 2; puts += 1) {
    await button(page, "Put").click();
    await rested(page);
  }
  await page.mouse.click(...await pointOn(page.locator(".way-target").filter({ hasText: /^put basket/ }).first()));
  await expect(card(page).locator(".facts")).toContainText("ValueB milk, teaContextA milk");
  await pick(page, "n1");
  await expect(card(page).getByRole("heading", { level: 3 })).toHaveText(["What n1 believes", "On its disk"]);
  const [share] = (await card(page).locator(".inspector-head").textContent()).match(/[\d.]+%/);
  await page.keyboard.press("Escape");
  await page.getByRole("radio", { name: "All keys" }).check();
  await page.locator(`.shares [aria-label*="n1 ${share}"]`).first().waitFor();
});

journey("a client's history flags a stale read", async ({ page }) => {
  await open(page, "dynamo 1\nsetup nodes=3 r=1 w=1\nat 0s cut n1 n2 from n3\nat 0s c1 put cart a via n1\nat 1s c2 get cart via n3\nuntil 3s\n");
  await seek(page, 2_000_000);
  await onRing(page, "c2").press("Enter");
  await card(page).locator(".operation").getByText("Stale read").waitFor();
});

journey("a node lists a few of its keys, and all of them on request", async ({ page }) => {
  const puts = Array.from({ length: 12 }, (_, at) => `at ${at}ms c${at + 1} put key${at} x\n`).join("");
  await open(page, `dynamo 1\nsetup nodes=3\n${puts}until 1s\n`);
  await seek(page, 900_000);
  await pick(page, "n1");
  await expect(card(page).locator(".slot")).toHaveCount(4);
  await button(card(page), "Show all 12 keys").click();
  await expect(card(page).locator(".slot")).toHaveCount(12);
});

const PHONE = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true };
journey("on a phone axe finds nothing in a closer look, and nothing hangs over the side, in both themes", PHONE, async ({ page }) => {
  const isWell = async (where) => {
    await cleanInBothThemes(page, where);
    await fits(page, where);
    const wider = await card(page).evaluate((it) => it.scrollWidth - it.clientWidth);
    assert.ok(wider <= 0, `${where} is ${wider} px too wide`);
  };
  await open(page, script("a-descent-finds-the-one-key-that-differs"));
  await seek(page, 1_000_000);
  await pick(page, "n1");
  await card(page).getByRole("button", { name: /^See as/ }).click();
  await isWell("a node");
  await seek(page, 1_800_000);
  await isWell("anti-entropy");
  await tool(page, "Log");
  await page.getByRole("button", { name: /c1 put fig/ }).last().click();
  await button(page, "Details").click();
  await card(page).getByRole("heading", { name: "Put of fig by c1" }).waitFor();
  await card(page).getByText("Timing and events").click();
  await isWell("a request");
  await card(page).locator(".facts").getByRole("button", { name: "fig" }).click();
  await card(page).getByRole("heading", { name: "Key fig" }).waitFor();
  await isWell("a key");
});
