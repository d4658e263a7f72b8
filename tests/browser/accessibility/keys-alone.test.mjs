// Whatever can be touched, with the keyboard alone: faults, settings, load, time, branches, two runs,
// why, and the search for a counterexample. Merging is in write.test.mjs.
import assert from "node:assert/strict";
import { throttleFrames } from "../helpers/frame-clock.mjs";
import { journey } from "../helpers/journey.mjs";
import { crash, inspectNode, nodeMenu } from "../helpers/nodes.mjs";
import { activate, choose, leave, mark, openTool, push, reach, stepUntil, type } from "../helpers/keys.mjs";
import { answer, branches, card, moment, text, trace, trafficMode } from "../helpers/page.mjs";

const micros = async (page) => (await moment(page)).micros;
const ring = (page) => page.getByRole("group", { name: /^The ring/ });

// The copies of the first write are under way.
const WRITES = `dynamo.trace().some(({ event: { MessageSent: it } }) => it?.name.kind === "Write" && it.name.to.Node === 3)`;

journey("with the keyboard alone: a message, a link, a node, the members, a cut", { frame: 0 }, async ({ page }) => {
  await throttleFrames(page);
  await stepUntil(page, WRITES);

  // One message in flight: twice, at once; another one held, because its receiver is down.
  const message = async (name) => {
    await openTool(page, "Log");
    await push(page, "button", name, page.getByRole("region", { name: "Log" }));
    await push(page, "button", "Details");
    await card(page).getByRole("heading", { name: "Message write" }).waitFor();
  };
  await message(/n1 → n2\s*write/);
  for (const act of ["Duplicate it", "Deliver it now"]) await push(page, "button", act);
  await message(/n1 → n3\s*write/);
  assert.equal(await card(page).getByRole("button", { name: "Drop" }).count(), 0, "it is lost anyway");
  await push(page, "button", "Hold");
  await page.getByRole("button", { name: "Play", exact: true }).waitFor();
  assert.match(await text(page), /copy write c1\.1 n1 n2.*\n.*deliver write c1\.1 n1 n2\n.*delay write c1\.1 n1 n3 /);

  // Machines.
  await inspectNode(page, "n3", activate);
  await push(page, "button", "Restart n3", card(page));
  // Time runs on until n3 has what it missed, unless somebody steps.
  await page.keyboard.press("ArrowRight");
  await crash(page, "n5", activate);
  await nodeMenu(page, "n2", activate);
  for (const act of ["Slow it down 10×", "Fill the disk", "Wipe the disk"]) await push(page, "button", `${act}: n2`);
  await nodeMenu(page, "n4", activate);
  await push(page, "button", /^Set the clock .*: n4$/);

  // One link, one way.
  await openTool(page, "Faults and partitions");
  await choose(page, "From", "n4");
  await choose(page, "To", "n1");
  await type(page, "Link latency", "constant-50ms");
  await type(page, "Link loss rate", "0.5");
  await type(page, "Link duplication rate", "0.25", { enter: true });
  await push(page, "button", "Block link");

  // A newcomer takes the place of a dead member.
  await push(page, "button", /^Add (a )?node/);
  await nodeMenu(page, "n5", activate);
  await push(page, "button", "Remove from the ring: n5");
  await nodeMenu(page, "n3", activate);
  await push(page, "button", "Leave the ring: n3");

  // Whom a node that knows of a change gossips with next.
  await stepUntil(page, `dynamo.trace().some(({ event }) => event.Noted?.fact.ChangeHeard)`);
  await push(page, "button", /^n1\b/, ring(page));
  await choose(page, "Next peer", "n4");

  // Any command there is.
  await openTool(page, "Faults and partitions");
  await choose(page, "Command", "Hold messages");
  await type(page, "Arguments", "n1 from n2", { enter: true });
  const acts = (await text(page)).split("\n").map((line) => line.replace(/^at \S+ /, ""));
  for (const act of ["gossip n1 with n4", "restart n3", "crash n5", "slow n2 10", "fill n2", "wipe n2",
    "link n4 to n1 latency=constant-50ms loss=0.5 copies=0.25", "cut n4 to n1", "clog n1 from n2"]) {
    assert.ok(acts.includes(act), `${act} in\n${acts.join("\n")}`);
  }
  for (const act of [/^clock n4 /, /^join n6/, /^remove n5/, /^leave n3/]) {
    assert.ok(acts.some((line) => act.test(line)), `${act} in\n${acts.join("\n")}`);
  }

  // A cut on the ring.
  await reach(page, ring(page).getByRole("button", { name: /^n4\b/ }).first());
  await page.keyboard.press("x");
  await reach(page, ring(page).getByRole("button", { name: /^n5\b/ }).first());
  await page.keyboard.press("x");
  await page.keyboard.press("c");
  assert.match(await text(page), /cut n1 n2 n3 n6 from n4 n5\n/);
});

journey("with the keyboard alone: settings, a load of clients, and a new run from there", { frame: 0 }, async ({ page }) => {
  await throttleFrames(page);
  await stepUntil(page, WRITES);
  await openTool(page, "Settings");
  await type(page, "N", "4", { enter: true });
  await type(page, "R", "1", { enter: true });
  await type(page, "W", "3", { enter: true });
  for (const name of ["Failure detection", "Intervals", "Storage", "Partitioning"]) {
    await reach(page, page.locator(".settings-group > summary", { hasText: name }));
    await page.keyboard.press("Enter");
  }
  await choose(page, "Failure detector", "Phi");
  await type(page, "Latency", "constant-5ms", { enter: true });
  await type(page, "Hint delivery interval", "300ms", { enter: true });
  await choose(page, "Strategy", "1");
  await type(page, "Tokens", "4", { enter: true });
  assert.match(await text(page), new RegExp(["replicas 4", "set r=1", "set w=3", "set detector=phi",
    "set latency=constant-5ms", "set hint-scan-every=300ms", "strategy 1 tokens=4"].join("\\n.*"), "s"));
  await trafficMode(page, (close) => close.press("Enter"));
  await type(page, "Duration", "2s", { enter: true });
  assert.match(await text(page), /workload clients=2 rate=50 .* length=2s/);
  await openTool(page, "Settings");
  await choose(page, "Storage engine", "Append-only");
  await choose(page, "Reconciliation", "Last write");
  await push(page, "button", "Replay");
  await push(page, "button", "Continue from the replay");
  assert.match(await text(page), /^dynamo 1\n[^]*\nsetup .*engine=log versions=lww\n[^]*workload clients=2/);
});

journey("with the keyboard alone: time, branches and two runs", { frame: 0 }, async ({ page }) => {
  const original = await text(page);
  await page.keyboard.press("Shift+ArrowRight");
  assert.ok(await micros(page) > 0);
  await page.keyboard.press("Shift+ArrowLeft");
  assert.equal(await micros(page), 0);

  await openTool(page, "Step and run until");
  await choose(page, "Event", "a hint is delivered");
  await push(page, "button", "Run");
  await page.waitForFunction(() => dynamo.trace().at(-1).event.Noted?.fact.HintDelivered);
  const home = await micros(page);
  await reach(page, page.getByRole("region", { name: "Time", exact: true }).getByRole("slider"));
  for (let presses = 0; presses < 5; presses += 1) await page.keyboard.press("ArrowLeft");
  assert.ok(await micros(page) < home);
  await choose(page, "Speed", "1/50");
  const before = await micros(page);
  await push(page, "button", "Play");
  await page.waitForFunction((before) => dynamo.moment().micros > before, before);
  await push(page, "button", "Pause");

  // An act in the past makes a branch; it is named, compared, dropped.
  await leave(page);
  await page.keyboard.press("Home");
  await page.keyboard.press("ArrowRight");
  await crash(page, "n2", activate);
  assert.deepEqual(await branches(page), ["crash n2"]);
  await page.keyboard.press("[");
  assert.equal(await text(page), original);
  await page.keyboard.press("]");
  assert.notEqual(await text(page), original);
  await openTool(page, "Branches and comparison");
  await type(page, "Branch name “crash n2”", "two are dead", { enter: true });
  assert.deepEqual(await branches(page), ["two are dead"]);
  await push(page, "button", "Compare with “Original run”");
  await page.getByRole("group", { name: "The ring of “Original run”" }).waitFor();
  await push(page, "button", "Stop comparing");
  await push(page, "button", "Delete branch");
  assert.deepEqual(await branches(page), []);
  await page.keyboard.press("Control+z");
  assert.deepEqual(await branches(page), ["two are dead"]);
});

journey("with the keyboard alone: why, and a counterexample", async ({ page }) => {
  await stepUntil(page, "dynamo.trace().some(({ event }) => event.OperationEnded)");
  await push(page, "button", /^Why\?/, answer(page));
  const end = await micros(page);
  const why = page.getByRole("region", { name: "Why?" });
  await why.waitFor();
  assert.ok(await why.evaluate((it) => it.contains(document.activeElement)), "the keyboard is at the answer");
  await reach(page, why.locator("summary"));
  await page.keyboard.press("Enter");
  await why.locator(".chain-row").first().waitFor();
  await reach(page, why.locator(".chain-row").first());
  await page.keyboard.press("Enter");
  assert.ok(await micros(page) < end, "a sentence leads to its moment");
  await page.keyboard.press("Escape");
  await why.waitFor({ state: "detached" });

  await openTool(page, "Find a counterexample");
  await mark(page, /^Three siblings/);
  await mark(page, /^A stale read/);
  await push(page, "button", "Search");
  await page.getByRole("heading", { name: /^A stale read although R \+ W > N/ }).waitFor({ timeout: 30_000 });
  assert.ok((await trace(page)).at(-1).event.OperationEnded);
});
