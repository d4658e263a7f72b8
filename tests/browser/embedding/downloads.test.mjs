// Embeds on a host that allows caching, as GitHub Pages does: one download, and a start after a redeploy.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { gzipSync } from "node:zlib";
import { inside } from "../helpers/hosts.mjs";
import { hostJourney, journey } from "../helpers/journey.mjs";
import { button, moment } from "../helpers/page.mjs";
import { BASE, serveText } from "../helpers/support.mjs";

const DOCS = readFileSync(new URL("../../../docs/embedding.md", import.meta.url), "utf8");
const [DOCUMENTED] = DOCS.match(/<iframe.*/);
const HASH = /-[0-9a-f]{8,16}(?=_bg\.wasm|\.js|\.css)/g;

// A course page with `html`, whose `https://HOST/` is a caching proxy of the built page. Each
// `deployment` has other hashed names, and `missing` matches files that it lacks even so.
async function course({ browser, origin }, html, body) {
  const site = { deployment: 1, missing: /^$/, requests: [] };
  const server = createServer(async (request, response) => {
    site.requests.push(request.url);
    const suffix = `d${site.deployment}`;
    const [, named] = request.url.match(/-[0-9a-f]{8,16}\.(d\d+)/) ?? [];
    if (named && (named !== suffix || site.missing.test(request.url))) return response.writeHead(404).end();
    const built = await fetch(origin + BASE + request.url.slice(1).replace(`.${suffix}`, ""));
    const [type, bytes] = [built.headers.get("content-type"), Buffer.from(await built.arrayBuffer())];
    response.writeHead(built.status, { "content-type": type, "content-encoding": "gzip", "cache-control": "max-age=600" });
    response.end(gzipSync(type?.startsWith("text/html") ? String(bytes).replace(HASH, `$&.${suffix}`) : bytes, { level: 1 }));
  });
  await new Promise((ready) => server.listen(0, "127.0.0.1", ready));
  site.url = `http://127.0.0.1:${server.address().port}/`;
  const host = await serveText(`<!doctype html><title>Course</title><body>${html.replaceAll("https://HOST/", site.url)}`);
  // `openTab` intercepts requests, which turns the cache off.
  const context = await browser.newContext({ viewport: { width: 900, height: 700 } });
  try {
    const page = await context.newPage();
    page.setDefaultTimeout(Number(process.env.PATIENCE ?? 30_000));
    await page.goto(host.origin);
    await body(page, site);
  } finally {
    await context.close();
    host.stop();
    server.close();
  }
}

journey("five embeds download the module once, and not at all on the next visit", { hash: "#lesson=gossip" }, async (visit) => {
  await button(visit.page, "Share").click();
  // A graded lesson has the version's directory, and each address has a module of its own.
  const shared = (await visit.page.locator("#share-embed").inputValue()).replace(/src="[^?]*/, 'src="https://HOST/');
  await visit.page.close();
  const element = DOCS.match(/<script src=.*/)[0] + DOCS.match(/<dynamo-playground id=[^]*?<\/dynamo-playground>/)[0];
  const block = '<pre class="dynamo">dynamo 1\nat 1s c1 put cart tea\n</pre>';
  // The first two are in view together, and none moves out of view when another one grows.
  const html = `<style>iframe { height: 560px !important; }</style><div style="display: flex">${DOCUMENTED}${shared}</div>${DOCUMENTED}${element}${block}`;
  await course(visit, html, async (page, site) => {
    for (const downloads of [1, 0]) {
      for (let index = 0; index < 5; index += 1) await inside(page.locator("iframe").nth(index));
      assert.equal(site.requests.splice(0).filter((it) => it.includes(".wasm")).length, downloads);
      const url = page.url();
      await page.goto("about:blank");
      await page.goto(url);
    }
    // A browser may deny storage to the frames of another site, so this host is on the page's site.
    await page.goto(page.url().replace("localhost", "127.0.0.1"));
    for (let index = 0; index < 5; index += 1) {
      const frame = await inside(page.locator("iframe").nth(index));
      assert.equal(await frame.evaluate(() => localStorage.length + document.cookie.length), 0);
      // The tab only notes which iframe this is, so that a reload finds the reader's commands.
      for (const key of await frame.evaluate(() => Object.keys(sessionStorage))) assert.match(key, /^dynamo\.embedded\.handover\./);
    }
  });
});

const below = (line) => `<p style="height: 1400px"></p>${line.replace("survives", "survives&amp;t=1s")}`;
const waiting = (page) => page.frameLocator("iframe").locator(".poster").waitFor({ state: "attached" });

for (const [name, line] of [["documented", DOCUMENTED], ["stricter", DOCUMENTED.replace(" allow-same-origin", "")]]) {
  hostJourney(`the ${name} iframe starts after a redeploy, and after a reload of its host`, async (visit) => {
    await course(visit, below(line), async (page, site) => {
      await waiting(page);
      const entries = await page.evaluate(() => history.length);
      site.deployment += 1;
      assert.equal((await moment(await inside(page.locator("iframe")))).micros, 1_000_000);
      assert.equal(await page.evaluate(() => history.length), entries);
      await page.reload();
      await inside(page.locator("iframe"));
    });
  });
}

hostJourney("an embed retries once if any hashed file is missing, and then says that it could not start", async (visit) => {
  const documents = (site) => site.requests.filter((it) => it.includes("?embed")).length;
  await course(visit, "", async (page, site) => {
    const show = (query) => page.evaluate((html) => { document.body.innerHTML = html; }, DOCUMENTED.replace("https://HOST/?embed", `${site.url}?embed${query}`));
    site.missing = /\.wasm/;
    await show("");
    await page.frameLocator("iframe").getByRole("alert").getByText("could not start").waitFor();
    assert.equal(documents(site), 2);
    // The script that starts the page is missing from the first document only.
    site.deployment += 1;
    site.missing = { test: (url) => url.includes("start-") && documents(site) === 3 };
    await show("&theme=dark");
    await inside(page.locator("iframe"));
    assert.equal(documents(site), 4);
  });
});
