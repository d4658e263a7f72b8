// The search in Lessons, and the cards of the topics.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, go, rested, settled, tool } from "../helpers/page.mjs";
import { opened } from "../helpers/support.mjs";

const LESSONS = { hash: "#page=lessons" };
const field = (page) => page.getByRole("searchbox", { name: "Find a term" });
const hits = (page) => page.locator(".hit");
const progress = (page) => page.evaluate(() => Object.entries(localStorage).filter(([name]) => /(lessons|chapters|stops)$|homework/.test(name)).sort());

async function inNewTab(link) {
  const [tab] = await Promise.all([link.page().context().waitForEvent("page"), link.click({ modifiers: ["ControlOrMeta"] })]);
  await tab.bringToFront();
  return tab;
}

journey("the search leads to a term, an example that no card has, and a passage of the article", LESSONS, async ({ page }) => {
  await field(page).click();
  await page.keyboard.type("Seeds");
  await expect(field(page)).toBeFocused();
  await expect(hits(page).first()).toContainText(/^Glossary Seed \w/);
  await expect(page.locator(".topic").first()).toBeHidden();
  await field(page).press("Enter");
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { name: "seed" }).waitFor();
  await expect(page).toHaveURL(/#term=seed$/);

  await page.goBack();
  await expect(field(page)).toHaveValue("Seeds");
  await field(page).fill("two halves");
  await hits(page).filter({ hasText: /^Example Two halves of a cluster/ }).click();
  await expect(page).toHaveURL(/#open=two-halves-of-a-cluster$/);

  await page.goBack();
  await field(page).fill("quorum ".repeat(20));
  await expect(field(page)).toHaveValue("quorum ".repeat(20));
  await expect(page.locator(".hits > .hint")).toContainText("Searched for the first 100 characters.");
  await field(page).fill("zebra");
  await expect(page.locator(".hits")).toHaveText(/^Nothing found for “zebra”\. Try/);
  await field(page).fill("merkel tree zebra");
  await expect(page.locator(".hits > .hint")).toHaveText(/^Searched for “merkle” instead of “merkel”\. Nothing found for “zebra”\. \d+ results for the rest\.$/);
  await expect(hits(page).first()).toContainText(/^Glossary Merkle tree/);
  await field(page).fill("Berkeley");
  await hits(page).filter({ hasText: /^Article Did it work\?/ }).click();
  await expect(page.getByText("Berkeley DB")).toBeInViewport();
});

journey("each technique of the paper's Table 1 is among the first hits, by the paper's words", LESSONS, async ({ page }) => {
  for (const [words, place] of [
    ["Partitioning", /Where does a key live|Consistent hashing/],
    ["Consistent Hashing", /Glossary Consistent hashing/],
    ["Incremental Scalability", /Consistent hashing/],
    ["High Availability for writes", /Vector clock|Availability/],
    ["Vector clocks with reconciliation during reads", /Vector clock|Which version/],
    ["Handling temporary failures", /Sloppy quorum|Hinted handoff/],
    ["Sloppy Quorum and hinted handoff", /Sloppy quorum|Hinted handoff/],
    ["Recovering from permanent failures", /Anti-entropy/],
    ["Anti-entropy using Merkle trees", /Anti-entropy/],
    ["Membership and failure detection", /Gossip|Failure detection|Who is in the cluster/],
    ["Gossip-based membership protocol and failure detection", /Gossip|Failure detection|Who is in the cluster/],
  ]) {
    await field(page).fill(words);
    await expect(page.locator(".hits li:nth-child(-n + 3)").filter({ hasText: place }).first(), words).toBeVisible();
  }
});

journey("a hit opens its step of a lesson, also in a new tab, which becomes progress only once the student goes on", { hash: "#lesson=gossip&step=5" }, async ({ page }) => {
  await button(page, "Give me a tip").click();
  await go(page, "lesson=n-r-and-w");
  await page.getByText(/^Quorums: N, R and W · 1 of/).waitFor();
  await tool(page, "Lessons");
  const before = await progress(page);
  assert.match(String(before), /homework\.gossip.*gossip 4/s);
  await field(page).fill("roughly doubles");
  const hit = hits(page).filter({ hasText: "Lesson 15, step 3" });
  const tab = await inNewTab(hit);
  await tab.getByRole("heading", { name: "Exponential spread" }).waitFor();
  await settled(tab);
  await tab.close();
  await field(page).fill("tour merkle");
  await hits(page).filter({ hasText: "Tour, chapter 4" }).click();
  await rested(page);
  await page.goBack();
  await field(page).fill("roughly doubles");
  await hit.click();
  await page.getByRole("heading", { name: "Exponential spread" }).waitFor();
  await settled(page);
  assert.deepEqual(await progress(page), before);

  await button(page, "See what happens").click();
  await rested(page);
  assert.match(String(await progress(page)), /gossip 2/);
});

journey("the single file searches without the article, and an embed or a package not at all", { blank: true }, async ({ page, url }) => {
  const site = url.split("#")[0];
  await opened(page, `${site}playground.html#page=lessons`);
  await expect(page.locator("a.topic-link.article-link")).toHaveCount(0);
  await field(page).fill("seed");
  await expect(hits(page).first()).toContainText("Glossary");
  await expect(hits(page).filter({ hasText: /^Article/ })).toHaveCount(0);

  await opened(page, `${site}?embed#page=lessons`);
  await expect(page.getByRole("tab")).toHaveText(["Lessons", "Practice", "Glossary"]);
  await expect(field(page)).toHaveCount(0);

  await page.route("**/playground.html", async (route) => {
    const file = await (await route.fetch()).text();
    await route.fulfill({ contentType: "text/html", body: file.replace("</title>", '$&<meta name="lesson" content="#practice=preference-list:1">') });
  });
  await opened(page, `${site}playground.html`);
  await tool(page, "Lessons");
  await page.locator(".topic").first().waitFor();
  await expect(field(page)).toHaveCount(0);
});

journey("a card has its topic's section, chapter, lessons and folded examples, which their address unfolds", LESSONS, async ({ page }) => {
  await expect(page.getByRole("banner").getByRole("navigation").getByRole("button")).toHaveText([/^Tour/, /^Free play/, /^Lessons/, /^Share/, /^Tools/]);
  const card = page.locator(".topic").first();
  await expect(card.locator(".topic-link:visible > small")).toHaveText(["Read", "Tour", "1.", "2.", "3.", "Examples"]);
  const tab = await inNewTab(card.getByRole("link", { name: "2. Hinted handoff" }));
  await expect(tab).toHaveURL(/#lesson=the-hint-that-comes-home&step=1$/);
  await tab.close();
  await expect(page).toHaveURL(/#page=lessons$/);
  await go(page, "page=examples");
  await expect(page.locator(".topic-examples a:visible")).toHaveCount(16);
  await card.getByRole("link", { name: "What if the replicas are down?" }).click();
  await expect(page.getByRole("heading", { name: "What if the replicas are down?" })).toBeInViewport();
});

journey("Help begins with the article, the manual and the glossary", async ({ page }) => {
  await tool(page, "Help and shortcuts");
  await expect(page.locator(".help-reading > *")).toHaveText(["Read how Dynamo works", "Manual", "Glossary"]);
  await button(page.getByRole("dialog"), "Glossary").click();
  await page.getByRole("tabpanel", { name: "Glossary" }).getByText("anti-entropy", { exact: true }).first().waitFor();
});

journey("without scripts, the contents of the article lead to its sections", { blank: true, javaScriptEnabled: false, frame: 0, viewport: { width: 390, height: 664 } }, async ({ page, url }) => {
  await page.goto(`${url.split("#")[0]}chapter.html`);
  await page.getByRole("link", { name: "Contents" }).click();
  await page.getByRole("navigation", { name: "Contents" }).getByRole("link", { name: "Who is in the cluster?" }).click();
  await expect(page.getByRole("heading", { name: "Who is in the cluster?" })).toBeInViewport();
});
