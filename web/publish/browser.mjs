// The release page served under a sub path, and a Chromium to visit it.
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { extname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { chromium } from "playwright-core";
import sirv from "sirv";
import { executable } from "./chrome.mjs";

// What `cargo xtask dist` makes; `PAGE` names another folder, such as one by `trunk build --dist`.
export const DIST = process.env.PAGE ?? join(import.meta.dirname, "..", "..", "dist");

// Where the page is served: it must not matter.
export const BASE = "/some/path/";

const TYPES = {
  ".css": "text/css",
  ".html": "text/html",
  ".js": "text/javascript",
  ".svg": "image/svg+xml",
  ".txt": "text/plain",
  ".wasm": "application/wasm",
};

// Serves the files at the top of a folder with gzip and lets them be cached, as GitHub Pages does.
function compressed(folder) {
  const copy = mkdtempSync(join(tmpdir(), "dynamo-gzip-"));
  process.once("exit", () => rmSync(copy, { recursive: true }));
  for (const { name } of readdirSync(folder, { withFileTypes: true }).filter((it) => it.isFile())) {
    writeFileSync(join(copy, `${name}.gz`), gzipSync(readFileSync(join(folder, name))));
  }
  return sirv(copy, { gzip: true, maxAge: 600 });
}

// Serves a folder under a path, on this machine only. `packed` adds compression and caching.
export async function serve({ folder = DIST, base = BASE, packed = false } = {}) {
  if (!existsSync(folder)) throw new Error("There is no dist/: run `cargo xtask dist` first.");
  const plain = sirv(folder, { dev: true });
  const first = packed ? compressed(folder) : plain;
  const server = createServer((request, response) => {
    if (!request.url.startsWith(base)) return response.writeHead(404).end();
    request.url = request.url.slice(base.length - 1);
    first(request, response, () => plain(request, response));
  });
  await new Promise((ready) => server.listen(0, "127.0.0.1", ready));
  const origin = `http://127.0.0.1:${server.address().port}`;
  return { origin, url: origin + base, stop: () => server.close() };
}

// Chromium renders the popups of its address bar as two pages for each window, even when headless.
// This list replaces Playwright's, so it repeats the entries that matter here.
const DISABLED = [
  "WebUIOmniboxPopup", "WebUIOmniboxAimPopup", "AimEnabled", "AvoidUnnecessaryBeforeUnloadCheckSync",
  "AvoidCorsURLLoaderRestartOnRedirect", "DestroyProfileOnBrowserClose", "HttpsUpgrades", "HttpsFirstBalancedModeAutoEnable",
  "LensOverlay", "MediaRouter", "NetworkTimeServiceQuerying", "OptimizationHints", "PaintHolding", "PreconnectToSearch",
  "ThirdPartyStoragePartitioning",
];

// `more` are further flags of Chromium.
export function launch(more = []) {
  const flags = JSON.parse(readFileSync(join(import.meta.dirname, "chromium-flags.json"), "utf8"));
  // Playwright's handler leaves the process running, and the test runner would wait for it forever.
  return chromium.launch({ executablePath: executable(), args: [...flags, `--disable-features=${DISABLED}`, ...more], handleSIGTERM: false });
}

// A new tab that writes down whatever goes wrong in it. Requests to anywhere but `origin` are
// written down and refused. `options` are those of Playwright's `browser.newContext`.
export async function openTab(browser, origin, options = {}) {
  const origins = [origin].flat();
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, ...options });
  const problems = [];
  await context.route(
    (url) => !origins.includes(url.origin) && !["data:", "blob:"].includes(url.protocol),
    (route) => {
      problems.push(`request to elsewhere: ${route.request().url()}`);
      return route.abort();
    },
  );
  const page = await context.newPage();
  if (process.env.PATIENCE) page.setDefaultTimeout(Number(process.env.PATIENCE));
  page.on("console", (message) => {
    if (["error", "warning"].includes(message.type())) {
      problems.push(`console ${message.type()}: ${message.text()}`);
    }
  });
  page.on("pageerror", (error) => problems.push(`page error: ${error.message}`));
  page.on("requestfailed", (request) => {
    // Whoever leaves a page gives up what it still asks for.
    const why = request.failure()?.errorText;
    if (why !== "net::ERR_ABORTED") problems.push(`request failed: ${request.url()}: ${why}`);
  });
  page.on("response", (response) => {
    if (response.status() >= 400) problems.push(`${response.status()}: ${response.url()}`);
  });
  return { context, page, problems };
}

// Serves one text as a page, from a site of its own: `localhost` is another one than 127.0.0.1.
// `files` are other things that it serves, by name.
export async function serveText(text, files = {}) {
  const server = createServer((request, response) => {
    const name = new URL(request.url, "http://localhost").pathname.slice(1);
    const type = TYPES[extname(name)] ?? "text/html";
    response.writeHead(200, { "content-type": type, "cache-control": "no-store" });
    response.end(files[name] ?? text);
  });
  await new Promise((ready) => server.listen(0, "127.0.0.1", ready));
  const origin = `http://localhost:${server.address().port}`;
  return { origin, stop: () => server.close() };
}

// Resolves once the program has drawn the page; before, its first picture stands in the document.
export async function opened(page, url) {
  await page.goto(url);
  await begun(page);
}

export const begun = (page) => page.waitForFunction(() => globalThis.dynamo);
