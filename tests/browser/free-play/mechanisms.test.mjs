// The mechanisms from Cassandra and Riak, used on the page.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { nodeMenu } from "../helpers/nodes.mjs";
import { allSettings, button, card, facts, onRing, seek, text, tool } from "../helpers/page.mjs";

journey("a replica that the hint window left stale is repaired from its menu", { hash: "#open=hint-window" }, async ({ page }) => {
  await seek(page, 12_000_000);
  assert.equal((await facts(page, "HintKept")).length, 1);
  await nodeMenu(page, "n3");
  await button(page, "Repair all keys: n3").click();
  await seek(page, 14_000_000);
  assert.equal((await facts(page, "RepairEnded")).length, 1);
  assert.deepEqual((await facts(page, "KeyRepaired")).map(({ key }) => key), ["basket"]);
});

journey("the check says why deleted data returned", { hash: "#open=gc-grace" }, async ({ page }) => {
  await seek(page, 11_000_000);
  await tool(page, "Checks");
  await page.getByText(/an old copy outlived the tombstone/).first().waitFor();
  for (const details of await page.getByText("Details and remedy").all()) await details.click();
  await page.getByText(/collected after gc-grace while n3 still stored the value/).waitFor();
});

journey("only a node that is down can be replaced", async ({ page }) => {
  await seek(page, 500_000);
  await nodeMenu(page, "n2");
  await button(page, "Leave the ring: n2").waitFor();
  assert.equal(await page.getByRole("button", { name: /^Replace with/ }).count(), 0);
  await nodeMenu(page, "n3");
  await button(page, "Replace with n6: n3").click();
  assert.match(await text(page), /replace n3 with n6/);
  await seek(page, 520_000);
  await page.getByText(/replacement of n3 by n6/).first().waitFor();
  assert.equal(await page.getByText(/is waiting for n3/).count(), 0);
  await seek(page, 8_000_000);
  await nodeMenu(page, "n6");
  await button(page, "Leave the ring: n6").waitFor();
  await nodeMenu(page, "n3");
  await button(page, "Join the ring: n3").waitFor();
});

journey("zones and the zone of a client are shown", { hash: "#open=two-data-centres" }, async ({ page }) => {
  await seek(page, 900_000);
  assert.deepEqual(await page.locator(".stage-field .site-name").allTextContents(), ["east", "west"]);
  assert.equal(await page.locator(".stage-field .site-delay").textContent(), "80 ms");
  await onRing(page, "c2").click();
  await card(page).getByText(/^This client is in west/).waitFor();
});

journey("three data centres get their quorum from a list, and lead to the advice", { hash: "#free" }, async ({ page }) => {
  const quorumMode = page.getByRole("combobox", { name: "Quorum mode" });
  await button(page, "New cluster").click();
  await expect(quorumMode).toHaveCount(0);
  const three = page.getByRole("radiogroup", { name: "Data centres" }).getByRole("radio", { name: "3" });
  const place = await three.boundingBox();
  await three.check();
  const start = button(page, "Start with 9 nodes");
  await start.waitFor();
  assert.deepEqual(await three.boundingBox(), place);
  await start.click();
  await expect(quorumMode).toHaveValue("local-quorum");
  await quorumMode.selectOption("strict");
  await expect(page.getByRole("combobox", { name: /^W\b/ })).toHaveValue("5");
  await button(page, "What can go wrong?").click();
  await expect(page.locator("#tune-nodes")).toHaveValue("9");
  await expect(page.locator("#tune-data-centres")).toHaveValue("3");
});

journey("a new cluster explains an invalid combination and keeps the input", async ({ page }) => {
  await allSettings(page);
  await page.getByRole("combobox", { name: "Hinted handoff" }).selectOption("off");
  const window = page.getByRole("textbox", { name: "Hint window" });
  await window.fill("5s");
  await button(page, "Start new run").click();
  await page.getByText(/because hinted-handoff is off/).first().waitFor();
  assert.equal(await window.inputValue(), "5s");
  await window.fill("never");
  await button(page, "Start new run").click();
  assert.match(await text(page), /hinted-handoff=off/);
});
