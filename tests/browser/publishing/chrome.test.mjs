import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after, test } from "node:test";
import { executable } from "../../../web/publish/chrome.mjs";

const root = mkdtempSync(join(tmpdir(), "dynamo-"));
after(() => rmSync(root, { recursive: true }));

function install(name) {
  const path = join(root, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, "");
  return path;
}

test("Chrome is found in its standard macOS and Windows locations", () => {
  const mac = install("Applications/Google Chrome.app/Contents/MacOS/Google Chrome");
  assert.equal(executable({ HOME: root }, "darwin"), mac);
  const windows = install("Google/Chrome/Application/chrome.exe");
  for (const variable of ["LOCALAPPDATA", "PROGRAMFILES", "PROGRAMFILES(X86)"]) {
    assert.equal(executable({ [variable]: root }, "win32"), windows);
  }
  assert.equal(executable({}, "win32"), undefined);
});

test("CHROME takes precedence over PATH", () => {
  const [onPath, own] = [install("bin/chromium"), install("own")];
  assert.equal(executable({ PATH: dirname(onPath) }, "linux"), onPath);
  assert.equal(executable({ PATH: dirname(onPath), CHROME: own }, "linux"), own);
});

test("Edge is found on Linux and Windows", () => {
  const linux = install("edge/microsoft-edge");
  assert.equal(executable({ PATH: dirname(linux) }, "linux"), linux);
  const windows = install("edge/Microsoft/Edge/Application/msedge.exe");
  assert.equal(executable({ "PROGRAMFILES(X86)": join(root, "edge") }, "win32"), windows);
});

test("the newest of Playwright's Chromiums is found", () => {
  install("user/.cache/ms-playwright/chromium-999/chrome-linux/chrome");
  const linux = install("user/.cache/ms-playwright/chromium_headless_shell-1200/chrome-headless-shell-linux64/chrome-headless-shell");
  assert.equal(executable({ HOME: join(root, "user") }, "linux"), linux);
  assert.equal(executable({ PLAYWRIGHT_BROWSERS_PATH: join(root, "user/.cache/ms-playwright") }, "linux"), linux);
  const windows = install("local/ms-playwright/chromium-1200/chrome-win64/chrome.exe");
  assert.equal(executable({ LOCALAPPDATA: join(root, "local") }, "win32"), windows);
});
