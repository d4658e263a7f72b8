// The npm package, installed into empty folders as its users do it.
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { npm } from "../../../web/publish/npm.mjs";
import { playFrames } from "../helpers/hosts.mjs";
import { DIST, launch, openTab, serve } from "../helpers/support.mjs";

const ROOT = join(import.meta.dirname, "..", "..", "..");
const LIMIT = { timeout: 10 * 60_000 };
const run = promisify(execFile);
const documented = (page, pattern) => readFileSync(join(ROOT, "docs", page), "utf8").match(pattern)[0];

// Outside of the repository, whose own packages would be found otherwise.
const folders = [];
function emptyFolder() {
  folders.push(mkdtempSync(join(tmpdir(), "dynamo-")));
  return folders.at(-1);
}

async function install(folder, ...packages) {
  await run(...npm("install", "--no-audit", "--no-fund", ...packages), {
    cwd: folder,
    env: { ...process.env, DYNAMO_PAGE: DIST },
    maxBuffer: 1e8,
  });
}

// The installed program and its arguments. Windows has a batch file for it, and killing that would
// leave the server running.
function program(folder, args) {
  if (process.platform !== "win32") return [join(folder, "node_modules", ".bin", "dynamo-playground"), args];
  const installed = join(folder, "node_modules", "dynamo-playground");
  const { bin } = JSON.parse(readFileSync(join(installed, "package.json"), "utf8"));
  return [process.execPath, [join(installed, bin["dynamo-playground"]), ...args]];
}

const runInstalled = (folder, ...command) => run(...npm("exec", "--no", "--", ...command), { cwd: folder });

// Starts the program, and plays a run on the page that it serves.
async function plays(folder) {
  const server = spawn(...program(folder, ["--no-open", "--port", "0"]));
  const browser = await launch();
  try {
    const [said] = await once(server.stdout, "data");
    const [address] = String(said).match(/^http:\S+/);
    const { page, problems } = await openTab(browser, new URL(address).origin);
    await page.goto(`${address}#open=the-write-that-survives`);
    await page.waitForFunction(() => globalThis.dynamo);
    await page.getByRole("button", { name: "Play", exact: true }).click();
    await page.waitForFunction(() => dynamo.moment().micros > 0);
    assert.deepEqual(problems, []);
  } finally {
    await browser.close();
    server.kill();
  }
}

let folder;

before(async () => {
  folder = emptyFolder();
  await run(...npm("pack", "--ignore-scripts", "--pack-destination", folder), { cwd: ROOT, maxBuffer: 1e8 });
  await install(folder, `./${readdirSync(folder)[0]}`, "typescript", "vite@8.4.6", "@types/reveal.js@5");
}, LIMIT);

after(() => folders.forEach((folder) => rmSync(folder, { recursive: true, force: true })));

test("the package plays a run on one's own machine", LIMIT, () => plays(folder));

test("the package installs from a repository", LIMIT, async () => {
  const folder = emptyFolder();
  await install(folder, documented("publishing.md", /--allow-git=\w+/), `git+file://${ROOT}`);
  await plays(folder);
});

test("the package holds the page once, and no packages for learning platforms", () => {
  const names = readdirSync(join(folder, "node_modules", "dynamo-playground", "dist"));
  assert.ok(names.includes("index.html") && names.includes("playground.html") && names.includes("embed.js"));
  assert.deepEqual(names.filter((name) => /^\d|^scorm$/.test(name)), []);
  assert.ok(names.includes("scorm.js"), "Share needs the adapter to make a package.");
});

test("embed.js and slides.js can be imported, and the types hold", LIMIT, async () => {
  writeFileSync(join(folder, "deck.mjs"), 'import "dynamo-playground/slides.js"; console.log(DynamoSlides.id);');
  assert.equal((await run("node", ["deck.mjs"], { cwd: folder })).stdout.trim(), "dynamo");
  writeFileSync(join(folder, "resolve.mjs"), 'console.log(import.meta.resolve("dynamo-playground/embed.js"));');
  const { stdout } = await run("node", ["resolve.mjs"], { cwd: folder });
  assert.match(stdout, /dynamo-playground\/dist\/embed\.js$/m);
  writeFileSync(join(folder, "page.ts"), `
    import "dynamo-playground/embed.js";
    import "dynamo-playground/slides.js";
    import Reveal from "reveal.js";
    Reveal.initialize({ plugins: [DynamoSlides] });
    // @ts-expect-error: the plugin has no options.
    DynamoSlides.options;
    import type { DynamoPlaygroundAttributes } from "dynamo-playground/embed.js";
    export const right: DynamoPlaygroundAttributes = { open: "the-write-that-survives", theme: "dark", step: 2 };
    // @ts-expect-error: there is no such theme.
    export const wrong: DynamoPlaygroundAttributes = { theme: "blue" };
    document.body.append(document.createElement("dynamo-playground"));
  `);
  const flags = ["--noEmit", "--strict", "--module", "nodenext", "--target", "es2022", "--lib", "es2022,dom", "--types", ""];
  await runInstalled(folder, "tsc", ...flags, "page.ts").catch((error) => assert.fail(error.stdout));
});

const IMPORT = `<script type="module">${documented("embedding.md", /import ".*?"/)}</script>`;

test("the playground starts from Vite's public folder, however its address is written", LIMIT, async () => {
  const root = join(folder, "dev");
  cpSync(join(folder, "node_modules", "dynamo-playground", "dist"), join(root, "public", "dynamo"), { recursive: true });
  const homes = ["/dynamo/index.html", "/dynamo/", "/dynamo", "/dynamo/embed.js"];
  const elements = homes.map((home) => `<dynamo-playground home="${home}" open="the-write-that-survives"></dynamo-playground>`);
  writeFileSync(join(root, "index.html"), `<!doctype html><link rel="icon" href="data:,">${IMPORT}${elements.join("")}`);
  const vite = await import(pathToFileURL(join(folder, "node_modules", "vite", "dist", "node", "index.js")));
  const [server, browser] = await Promise.all([vite.createServer({ root, logLevel: "error", server: { host: "127.0.0.1" } }), launch()]);
  try {
    const [url] = (await server.listen()).resolvedUrls.local;
    const { page, problems } = await openTab(browser, new URL(url).origin);
    await page.goto(url);
    await playFrames(page, homes.length, "[src*='index.html']");
    assert.deepEqual([page.frames().length, problems], [1 + homes.length, []]);
  } finally {
    await browser.close();
    await server.close();
  }
});

test("the documented page plays its code block when Vite has built it", LIMIT, async () => {
  const html = `<body ${documented("embedding.md", /data-dynamo-home=".*?"/)}>${IMPORT}<pre class="dynamo">dynamo 1\nat 1s crash n3\n</pre>`;
  const [home, site, browser] = await Promise.all([serve(), serve({ folder }), launch()]);
  try {
    writeFileSync(join(folder, "index.html"), `<!doctype html><link rel="icon" href="data:,">${html.replace("https://HOST/", home.url)}`);
    await runInstalled(folder, "vite", "build", "--base=./");
    const { page, problems } = await openTab(browser, [home.origin, site.origin]);
    await page.goto(`${site.url}dist/`);
    await playFrames(page, 1);
    assert.deepEqual(problems, []);
  } finally {
    await browser.close();
    home.stop();
    site.stop();
  }
});

test("the program says what it does, and what is wrong with its options", async () => {
  const said = async (...options) => {
    try {
      return { code: 0, text: (await run(...program(folder, options))).stdout };
    } catch (error) {
      return { code: error.code, text: error.stderr };
    }
  };
  const help = await said("--help");
  assert.equal(help.code, 0);
  assert.match(help.text, /--port N/);
  const taken = createServer();
  taken.listen(0, "127.0.0.1");
  await once(taken, "listening");
  const port = String(taken.address().port);
  for (const [options, sentence] of [
    [["--no-open", "--port", port], new RegExp(`Port ${port} is taken`)],
    [["--no-open", "--port", "many"], /--port takes a number up to 65535, not “many”/],
    [["--no-open", "--port", "70000"], /--port takes a number up to 65535/],
    [["--colour"], /--colour[^]*--port N/],
    [["somewhere"], /somewhere[^]*--port N/],
  ]) {
    const { code, text } = await said(...options);
    assert.equal(code, 2, options.join(" "));
    assert.match(text, sentence);
    assert.doesNotMatch(text, /^ +at /m);
  }
  taken.close();
});
