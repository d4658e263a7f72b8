// Faults: everything a script can do to a cluster can be done on the page, each act a line of the
// run's text.
import assert from "node:assert/strict";
import { journey } from "../helpers/journey.mjs";
import { activate } from "../helpers/keys.mjs";
import { inspectNode, nodeMenu } from "../helpers/nodes.mjs";
import { button, card, facts, onRing, seek, text, tool, trace, trafficMode } from "../helpers/page.mjs";

const FAULTS = "Faults and partitions";

journey("a process is ended and started again", async ({ page }) => {
  await inspectNode(page, "n2");
  await button(card(page), "Crash n2").click();
  await onRing(page, "n2: down").waitFor();
  await button(card(page), "Restart n2").click();
  await page.getByRole("button", { name: "Crash n2" }).waitFor();
  await onRing(page, "n2: down").waitFor({ state: "detached" });
  assert.match(await text(page), /crash n2\n.*restart n2/);
});

journey("a node's menu has what can befall it now, and each act is a line of the run", async ({ page }) => {
  await seek(page, 1_000_000);
  await nodeMenu(page, "n1");
  const more = page.getByRole("group", { name: "Actions for n1" });
  await more.getByRole("button", { name: "Pause the process: n1" }).click();
  await button(card(page), "Slow it down 10×: n1").click();
  assert.match(await text(page), /at 1s.* pause n1\n.*at 1.* slow n1 10/s);
  await more.getByRole("button", { name: "Resume the process: n1" }).waitFor();
  assert.equal(await more.getByRole("button", { name: "Pause the process: n1" }).count(), 0);
  assert.equal(await more.getByRole("button", { name: "Restore the backup: n1" }).count(), 0, "no backup yet");
  await more.getByRole("button", { name: "Back up the disk: n1" }).click();
  await more.getByRole("button", { name: "Restore the backup: n1" }).waitFor();
});

journey("with 64 nodes, the keyboard reaches every command of a node and of a zone", async ({ page }) => {
  await page.evaluate(() => dynamo.open("dynamo 1\nsetup nodes=64 zones=\"east: n1-n32, west: n33-n64\"\nuntil 1s\n"));
  await nodeMenu(page, "n64", activate);
  const labels = await card(page).locator(".actions .button").allTextContents();
  assert.deepEqual(labels, ["Crash", "Slow", "Wipe", "More", "Leave the ring", "Remove from the ring", "Repair all keys",
    "Pause the process", "Make it 100× slower", "Set the clock 5 s ahead", "Set the clock 5 s behind", "Fill the disk",
    "Back up the disk", "Restart as a clone next time"]);
  for (const name of ["Slow it down 10×: n64", "Restore normal speed: n64", "Fill the disk: n64", "Crash n64", "Restart n64"]) {
    await activate(button(card(page), name));
  }
  await tool(page, FAULTS, activate);
  await activate(page.getByRole("button", { name: /^Crash zone/ }).first());
  assert.match(await text(page), /slow n64 10\n.*slow n64 1\n.*fill n64\n.*crash n64\n.*restart n64\n.*crash zone/);
});

journey("a cut separates and healing joins", async ({ page }) => {
  await seek(page, 1_000_000);
  await tool(page, FAULTS);
  const cut = page.getByRole("group", { name: "Isolate from the other nodes" });
  for (const name of ["n4", "n5"]) await cut.getByLabel(name).check();
  await page.locator(".tool").getByRole("button", { name: "Partition", exact: true }).click();
  await page.getByText(/^12 one-way links/).waitFor();
  await page.getByRole("button", { name: "Heal all", exact: true }).click();
  await page.getByText(/^12 one-way links/).waitFor({ state: "detached" });
  assert.match(await text(page), /at 1s cut n1 n2 n3 from n4 n5\nat 1.* heal\n/);
});

journey("one link gets its own latency, loss and copies, is cut, healed, and as all again", async ({ page }) => {
  await seek(page, 1_000_000);
  await tool(page, FAULTS);
  await page.getByRole("combobox", { name: "From", exact: true }).selectOption("n1");
  await page.getByRole("combobox", { name: "To", exact: true }).selectOption("n3");
  await page.getByRole("textbox", { name: "Link latency" }).fill("constant-50ms");
  await page.getByRole("textbox", { name: "Link loss rate" }).fill("2");
  await page.getByRole("button", { name: "Change this link" }).click();
  await page.getByRole("alert").getByText(/^Expected .* from 0 to 1\b/).waitFor();
  await page.getByRole("textbox", { name: "Link loss rate" }).fill("0.5");
  await page.getByRole("textbox", { name: "Link duplication rate" }).fill("0.25");
  await page.getByRole("button", { name: "Change this link" }).click();
  await page.getByText("n1 to n3 has latency constant-50ms, loss rate 0.5, duplication rate 0.25.", { exact: true }).waitFor();
  await page.getByRole("button", { name: "Block link", exact: true }).click();
  await page.getByText(/^n1 to n3 has .* It is blocked\.$/).waitFor();
  await page.getByRole("button", { name: "Heal link", exact: true }).click();
  await page.getByRole("button", { name: "Reset link", exact: true }).click();
  await page.getByText("n1 to n3 uses the network settings.", { exact: true }).waitFor();
  assert.match(await text(page), /link n1 to n3 latency=constant-50ms loss=0.5 copies=0.25\n.*cut n1 to n3\n.*heal n1 to n3\n.*link n1 to n3\n/);
});

journey("a new machine joins, takes its ranges, and leaves again", async ({ page }) => {
  await seek(page, 6_000_000);
  await page.getByRole("button", { name: /^Add (a )?node/ }).click();
  await seek(page, 14_000_000);
  await nodeMenu(page, "n6");
  const joined = (await facts(page, "ChangeInEffect")).filter(({ change }) => change.Join);
  assert.equal(joined.length, 6, "everybody believes in the new ring");
  await page.getByRole("button", { name: "Leave the ring: n6", exact: true }).click();
  await seek(page, 26_000_000);
  await nodeMenu(page, "n6");
  await page.getByRole("button", { name: "Join the ring: n6", exact: true }).waitFor();
  assert.equal((await facts(page, "Decommissioned")).length, 1, "nothing is left on n6");
  const left = (await facts(page, "ChangeInEffect")).filter(({ change }) => change.Leave);
  assert.ok(left.length >= 5);
});

journey("every command can be typed, and what is wrong with it is said", async ({ page }) => {
  await seek(page, 1_000_000);
  await tool(page, FAULTS);
  const chosen = page.getByRole("combobox", { name: "Command" });
  assert.ok((await chosen.locator("option").count()) > 20);
  await chosen.selectOption("clog");
  const rest = page.getByLabel("Arguments");
  await rest.fill("n1 from");
  await page.getByRole("button", { name: "Execute" }).click();
  await page.getByRole("alert").getByText(/^Expected .*found the end of the input\.$/).waitFor();
  assert.equal(await rest.inputValue(), "n1 from", "nothing typed is lost");
  await rest.fill("n1 from n2 n3");
  await rest.press("Enter");
  await page.getByRole("alert").waitFor({ state: "detached" });
  assert.match(await text(page), /clog n1 from n2 n3/);
});

journey("a load of clients fills the run, and a wrong field is named", { frame: 0 }, async ({ page }) => {
  await seek(page, 5_000_000);
  await trafficMode(page);
  await page.getByLabel("Delete fraction").fill("2");
  await button(page, "Apply").click();
  await page.getByRole("alert").getByText("Expected a fraction from 0 to 1, such as 0.5.").waitFor();
  await page.getByLabel("Delete fraction").fill("0");
  await page.getByLabel("Duration").fill("10s");
  await button(page, "Apply").click();
  await page.getByRole("alert").waitFor({ state: "detached" });
  assert.match(await text(page), /workload clients=2 rate=50 reads=0.9 keys=20 skew=0 length=10s/);
  await seek(page, 15_500_000);
  const begun = (await trace(page)).filter(({ event }) => event.OperationStarted);
  assert.ok(begun.length > 400, `${begun.length} operations`);
});
