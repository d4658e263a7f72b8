// The page names the cause when timeouts are too short or a run is cut short.
import assert from "node:assert/strict";
import { deflateRawSync } from "node:zlib";
import { journey } from "../helpers/journey.mjs";
import { allSettings, answer, ask, notice, rested, seek, tool } from "../helpers/page.mjs";

const open = (page, lines) => page.evaluate((script) => dynamo.open(script), ["dynamo 1", ...lines].join("\n"));

journey("a failed put names the timeouts below the round trip, and the suggested values work", async ({ page }) => {
  await open(page, ['setup nodes=3 zones="a: n1, b: n2, c: n3" zone-delay=40ms']);
  await ask(page, "Put", { key: "k", value: "v" });
  const hint = await answer(page).getByText(/longer than replica-timeout=25ms and deadline=60ms/).textContent();
  const [, replica, quorum, client] = hint.match(/Try replica-timeout=(\w+) deadline=(\w+) client-timeout=(\w+)\./);
  assert.match(hint, /“Replica timeout” \(replica-timeout\), “Quorum timeout” \(deadline\)/);
  await allSettings(page);
  await page.getByRole("textbox", { name: "Replica timeout" }).fill(replica);
  await page.getByRole("textbox", { name: "Quorum timeout" }).fill(quorum);
  await page.getByRole("textbox", { name: "Client timeout" }).fill(client);
  await page.getByRole("button", { name: "Start new run" }).click();
  await page.getByRole("button", { name: "Close" }).click();
  await ask(page, "Put", { key: "k", value: "v" });
  await answer(page).getByText(/^Put succeeded/).waitFor();
});

journey("a failed get has the hint when the network has just become slow", async ({ page }) => {
  await open(page, ["setup nodes=3", "at 0s workload length=2s", "at 3s set latency=constant-200ms"]);
  await seek(page, 4_000_000);
  await ask(page, "Get", { key: "k1" });
  await answer(page).getByText(/longer than client-timeout=250ms/).waitFor();
  await answer(page).getByText(/longer than replica-timeout=25ms/).waitFor();
});

journey("a put that fails because nodes are down does not blame the timeouts", async ({ page }) => {
  await open(page, ["setup nodes=3 latency=constant-2ms", "at 0s crash n2", "at 0s crash n3"]);
  await ask(page, "Put", { key: "k", value: "v" });
  await answer(page).locator(".is-failed, .is-unknown").waitFor();
  await rested(page);
  assert.doesNotMatch(await answer(page).textContent(), /longer than/);
});

journey("a run that is cut short says where and why as soon as it is opened", async ({ page }) => {
  await open(page, ["setup nodes=64 detector=phi", "at 0s c1 put k v", "at 50s wipe n37", "until 60s", "expect durability"]);
  const said = /stopped at ([\d.]+)s instead of 60s: it reached the limit of 1,000,000 events or 96 MB/;
  assert.ok(Number((await notice(page).textContent()).match(said)[1]) < 50);
  await notice(page).getByRole("button").click();
  await tool(page, "Checks");
  await page.getByText(said).waitFor();
});

const joins = Array.from({ length: 24 }, (_, index) => `at ${index + 1}s join n${index + 41}`);
const large = ["dynamo 1", "setup nodes=40 strategy=1 tokens=256", ...joins, "until 3000s"].join("\n");

journey("a link to a large run shows its progress and can be stopped", { hash: `#run=1.${deflateRawSync(large).toString("base64url")}` }, async ({ page }) => {
  const first = await notice(page).getByRole("progressbar").evaluate((bar) => bar.value);
  await page.waitForFunction((value) => document.querySelector(".notice progress").value > value, first);
  await notice(page).getByRole("button", { name: "Stop" }).press("Enter");
  await notice(page).waitFor({ state: "detached" });
  const file = await page.evaluate(() => dynamo.file());
  assert.match(file, /join n64/);
  assert.doesNotMatch(file, /recorded/, "a partial run has no fingerprint");
});
