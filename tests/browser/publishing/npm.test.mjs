// pack.mjs starts npm on Windows, where npm is a batch file. Other systems imitate that installation.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { test } from "node:test";

const PACK = join(import.meta.dirname, "..", "..", "..", "web", "publish", "pack.mjs");
const AS_WINDOWS = ["--import", 'data:text/javascript,Object.defineProperty(process, "platform", { value: "win32" })'];

function write(path, text) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

function locate(program) {
  const candidates = process.env.PATH.split(delimiter).map((folder) => join(folder, program));
  return realpathSync(candidates.find(existsSync));
}

// An environment whose PATH has npm only as Node's installer for Windows lays it out.
function windowsEnvironment(root) {
  if (process.platform === "win32") return process.env;
  const folder = join(root, "Program Files", "nodejs");
  write(join(folder, "npm.cmd"), "");
  const cli = join(folder, "node_modules", "npm", "bin", "npm-cli.js");
  mkdirSync(dirname(cli), { recursive: true });
  symlinkSync(locate("npm"), cli);
  for (const program of ["tar", "gzip"]) symlinkSync(locate(program), join(folder, program));
  return { ...process.env, PATH: folder };
}

test("a release is packed on Windows, into a path that a shell would split or expand", (context) => {
  const root = mkdtempSync(join(tmpdir(), "dynamo npm "));
  context.after(() => rmSync(root, { recursive: true }));
  write(join(root, "package.json"), JSON.stringify({ name: "page", version: "0.3.0", files: ["dist"] }));
  write(join(root, "CHANGELOG.md"), "## 0.3.0\n");
  for (const name of ["playground.html", "0.3.0/index.html"]) write(join(root, "dist", name), "");
  const output = join(root, "R&D %PATH% release");
  const options = { cwd: root, encoding: "utf8", env: windowsEnvironment(root) };
  const { status, stderr } = spawnSync(process.execPath, [...AS_WINDOWS, PACK, "v0.3.0", output], options);
  assert.equal(status, 0, stderr);
  assert.deepEqual(readdirSync(join(output, "files")).sort(), ["page-0.3.0.tgz", "playground.html", "site.tar.gz"]);
});
