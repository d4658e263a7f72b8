// The published manual, the page's links to it, and the browsers that it says are supported.
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect } from "../helpers/expect.mjs";
import { hostJourney, journey } from "../helpers/journey.mjs";
import { button, clean, tool } from "../helpers/page.mjs";
import { begun, DIST, opened, openTab } from "../helpers/support.mjs";

const read = (name) => readFileSync(new URL(`../../../${name}`, import.meta.url), "utf8");
const PHONE = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true };

// The links to the manual in Help, Share, Share for a practice set, and the page for teachers.
async function linksFromThePage(page, url) {
  const found = [];
  const collect = async () => found.push(...await page.locator(".manual-link a, .help-reading a[href*=manual]").evaluateAll((all) => all.map((it) => it.href)));
  for (const [fragment, name] of [["#free", "Help and shortcuts"], ["#free", "Share"], ["#practice=all", "Share"]]) {
    await opened(page, url + fragment);
    if (fragment !== "#free") await page.locator(".problem-statement").waitFor();
    await tool(page, name);
    await page.getByRole("dialog").waitFor();
    await collect();
    await page.keyboard.press("Escape");
  }
  await page.goto(`${url}?print`);
  await page.locator(".paper-page h1").waitFor();
  await collect();
  return found;
}

// Fails unless each address is served, with the element that its fragment names.
async function follow(page, addresses) {
  const files = new Map();
  for (const address of new Set(addresses)) {
    const [file, id] = address.split("#");
    if (!files.has(file)) {
      const response = await page.request.get(file);
      assert.equal(response.status(), 200, address);
      files.set(file, await response.text());
    }
    assert.ok(!id || files.get(file).includes(` id="${id}"`), `nothing is at ${address}`);
  }
}

hostJourney("the page links to the manual only where it is published", async ({ browser, origin, url }) => {
  const { page, problems } = await openTab(browser, origin);
  const links = await linksFromThePage(page, url);
  assert.equal(new Set(links).size, existsSync(join(DIST, "manual")) ? 4 : 0);
  await follow(page, links);
  assert.deepEqual(problems, []);
});

hostJourney("the single file has no link to the manual", async ({ browser }) => {
  const page = await browser.newPage({ offline: true, viewport: { width: 1440, height: 900 } });
  assert.deepEqual(await linksFromThePage(page, pathToFileURL(join(DIST, "playground.html")).href), []);
});

hostJourney("every link of the manual leads somewhere, every example runs, and every page fits a phone", async ({ browser, origin, url }) => {
  const { page, problems } = await openTab(browser, origin, PHONE);
  const links = [];
  let examples = 0;
  for (const name of readdirSync(join(DIST, "manual")).filter((it) => it.endsWith(".html"))) {
    await page.goto(`${url}manual/${name}`);
    links.push(...await page.locator("a[href], img, source").evaluateAll((all) => all.map(
      (it) => new URL(it.getAttribute("href") ?? it.getAttribute("src") ?? it.srcset, document.baseURI).href)));
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), PHONE.viewport.width, name);
    assert.doesNotMatch(await page.locator("main").innerText(), /https:\/\/HOST\/\S*"/, name);
    for (const example of await page.locator(".example").all()) {
      await example.scrollIntoViewIfNeeded();
      const frame = await (await example.locator("iframe").elementHandle()).contentFrame();
      await begun(frame);
      const shown = await example.evaluate((it) => it.previousElementSibling.textContent);
      assert.ok((await frame.evaluate(() => dynamo.text())).includes(shown.match(/^setup nodes=\d+|^crash n\d|\bput \w+|(?<= title=")[^"]+/m)[0]), shown);
      await expect(frame.locator(".notice.is-error")).toHaveCount(0);
      examples += 1;
    }
  }
  const pages = readdirSync(new URL("../../../docs", import.meta.url)).filter((it) => it.endsWith(".md"));
  const sources = pages.map((it) => read(`docs/${it}`).replace(/^````.*?^````/gms, "")).join("\n");
  assert.equal(examples, sources.match(/^```dynamo\r?$|^<iframe /gm).length);

  // Links to other sites are sources, which the test does not visit.
  const own = [...new Set(links)].filter((link) => !link.startsWith("https://"));
  assert.deepEqual(own.filter((link) => !link.startsWith(url)), []);
  await follow(page, own.filter((link) => link.startsWith(`${url}manual/`)));
  for (const link of own.filter((link) => !link.startsWith(`${url}manual/`))) {
    await page.goto("about:blank");
    await page.goto(link);
    await page.locator(":not(.is-drawn) > main").first().waitFor();
    if (link.includes("#")) await begun(page);
    await expect(page.locator(".notice.is-error"), link).toHaveCount(0);
  }
  assert.deepEqual(problems, []);
});

hostJourney("the manual has search and contents, and takes the theme of the page", async ({ browser, origin, url }) => {
  for (const [theme, screen] of [["light", {}], ["dark", PHONE]]) {
    const { context, page, problems } = await openTab(browser, origin, screen);
    await context.addInitScript((name) => origin === "null" || localStorage.setItem("dynamo.theme", name), theme);
    await page.goto(`${url}manual/`);
    await expect(page.getByRole("img", { name: /^Free play/ })).toHaveJSProperty("currentSrc", `${url}manual/images/screenshot-${theme}.png`);
    await expect(page.locator("html")).toHaveCSS("color-scheme", theme);
    if (screen === PHONE) await button(page, "Contents").click();
    await page.getByRole("navigation", { name: "Contents" }).getByRole("link", { name: "Grades and practice" }).click();
    await page.getByRole("heading", { name: "Grades and practice" }).waitFor();
    await clean(page, `the ${theme} manual`);
    await button(page, "Search").click();
    await page.getByRole("searchbox").pressSequentially("quiz");
    await page.getByRole("search").getByRole("link", { name: /Teacher's guide/ }).first().waitFor();
    await page.getByRole("searchbox").clear();
    await page.getByRole("searchbox").pressSequentially("write buffer");
    const result = page.getByRole("search").getByRole("link", { name: /6\.1 Write buffer/ });
    await result.click();
    await expect(page.getByRole("heading", { name: "6.1 Write buffer" })).toBeInViewport();
    assert.deepEqual(problems, []);
  }
});

journey("a browser that is too old is told which ones work, and can continue", { hash: "#free" }, async ({ page }) => {
  const warning = page.getByRole("alert").filter({ hasText: "too old" });
  await expect(warning).toHaveCount(0);
  // Firefox before 121.
  await page.addInitScript(() => { CSS.supports = (condition) => !condition.includes(":has"); });
  await page.reload();
  await begun(page);
  const [versions] = read("docs/accessibility.md").match(/Chrome or Edge .*? Safari [\d.]+/);
  assert.ok(read("README.md").includes(versions));
  await expect(warning).toContainText(versions);
  await button(page, "Continue anyway").click();
  await button(page, "Put").click();
});
