// The list of check results.
import assert from "node:assert/strict";
import { journey } from "../helpers/journey.mjs";
import { seek, tool } from "../helpers/page.mjs";

const STALE = `dynamo 1
setup nodes=5 seed=7
at 0s cut n1 n2 from n3 n4 n5
at 1s c1 put basket tea via n3
at 2s c2 get basket via n1
until 9s
`;

journey("results are sentences, and those that are not ok come first", async ({ page }) => {
  await page.evaluate((text) => dynamo.open(text), STALE);
  await seek(page, 3_000_000);
  await tool(page, "Checks");
  const rows = page.locator(".finding");
  await rows.first().getByText(/So c2’s get missed A: .* a fallback/).waitFor();
  const statuses = await rows.evaluateAll((all) => all.map((row) => row.getAttribute("data-status")));
  assert.deepEqual(statuses, ["counted", "not-yet-due", "not-yet-due", ...Array(18).fill("ok")]);
  await page.getByText("1 check found anomalies.").waitFor();
  assert.equal(await page.locator(".finding:visible").count(), 1, "the rest is folded");
  await page.getByText("Holding so far (18)").press("Enter");
  await seek(page, 500_000);
  await page.getByText("No check has failed so far.").waitFor();
  await page.getByText("Linearizability", { exact: true }).waitFor();
});

journey("a change that makes local quorums impossible is named above the results", async ({ page }) => {
  const setup = 'setup nodes=6 n=6 mode=local-quorum zones="east: n1-n3, west: n4-n6"';
  await page.evaluate((text) => dynamo.open(text), `dynamo 1\n${setup}\nat 1s replicas 3\nuntil 20s\n`);
  await seek(page, 500_000);
  await tool(page, "Checks");
  await page.getByText("No check has failed so far.").waitFor();
  const warning = page.locator("p.error", { hasText: "replicas 3" });
  assert.equal(await warning.count(), 0);
  await seek(page, 20_000_000);
  await warning.waitFor();
});
