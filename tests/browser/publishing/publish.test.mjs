// The publishing scripts, run as CI runs them, against a mock `gh` that serves releases from a directory.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { test } from "node:test";
import { npm } from "../../../web/publish/npm.mjs";

const ROOT = join(import.meta.dirname, "..", "..", "..");
const POSIX = { skip: process.platform === "win32" && "the mock gh is a shell script" };
const GH = `#!/bin/sh
[ "$1" = "$GH_FAILS" ] && exit 1
case "$1" in
  api) ls releases ;;
  release) cp "releases/$3/files/$5" "$7" ;;
esac
`;
// Git for Windows has a tar that takes the "C:" of an absolute path for a host.
const TAR = `#!/bin/sh
case "$*" in *" /"*) echo "tar got an absolute path" >&2; exit 2 ;; esac
PATH=\${PATH#*:} exec tar "$@"
`;

// A checkout with the real package.json, in which version 0.3.0 has been released.
function repository(context) {
  const root = mkdtempSync(join(tmpdir(), "dynamo-"));
  context.after(() => rmSync(root, { recursive: true }));
  const path = (name) => join(root, name);
  const write = (name, text) => {
    mkdirSync(dirname(path(name)), { recursive: true });
    writeFileSync(path(name), text, { mode: 0o755 });
  };
  const run = (script, args, env) => spawnSync(process.execPath, [join(ROOT, "web", "publish", script), ...args], {
    cwd: root,
    encoding: "utf8",
    env: { ...process.env, PATH: `${path("bin")}${delimiter}${process.env.PATH}`, ...env },
  });
  const build = (version, text) => {
    rmSync(path("dist"), { recursive: true, force: true });
    for (const name of ["index.html", "playground.html", "licenses.txt", `${version}/index.html`]) write(`dist/${name}`, text);
    const manifest = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));
    write("package.json", JSON.stringify({ ...manifest, version, scripts: {} }));
  };
  write("bin/gh", GH);
  write("bin/tar", TAR);
  write("pinned/0.2.0/index.html", "release 0.2.0");
  write("CHANGELOG.md", "# Changelog\n\n## Unreleased\n\n- Later\n\n## 0.3.0\n\n### Page\n\n- New\n\n## 0.2.0\n\n- Old\n");
  for (const name of ["LICENSE-APACHE", "LICENSE-MIT"]) cpSync(join(ROOT, name), path(name));
  build("0.3.0", "release 0.3.0");
  const pack = (tag) => run("pack.mjs", [tag, path(`releases/${tag}`)]);
  assert.equal(pack("v0.3.0").stderr, "");
  const site = (env, pinned = ["pinned/0.2.0"]) => run("site.mjs", ["dist", "site", ...pinned].map(path), env);
  return { path, write, run, build, pack, site, read: (name) => readFileSync(path(name), "utf8") };
}

test("later builds never change a release's directory, and publish none before its tag", POSIX, (context) => {
  const { path, build, site, read } = repository(context);
  mkdirSync(path("releases/v0.2.0"));
  for (const version of ["0.2.0", "0.3.0", "0.4.0"]) {
    build(version, "main");
    assert.equal(site().status, 0);
    assert.deepEqual(readdirSync(path("site")).sort(), ["0.2.0", "0.3.0", "index.html", "licenses.txt", "playground.html"]);
    const pages = ["", "0.2.0/", "0.3.0/"].map((directory) => read(`site/${directory}index.html`));
    assert.deepEqual(pages, ["main", "release 0.2.0", "release 0.3.0"]);
  }
});

test("0.2.1 is published from a build of its commit, until it has a release", POSIX, (context) => {
  const { write, run, build, pack, site, read } = repository(context);
  const released = () => run("site.mjs", ["--released"]).stdout;
  write("pinned/0.2.1/index.html", "rebuilt");
  assert.equal(released(), "0.3.0\n");
  assert.equal(site({}, ["pinned/0.2.0", "pinned/0.2.1"]).status, 0);
  assert.deepEqual([read("site/0.2.0/index.html"), read("site/0.2.1/index.html")], ["release 0.2.0", "rebuilt"]);
  write("CHANGELOG.md", "## 0.2.1\n");
  build("0.2.1", "released");
  assert.equal(pack("v0.2.1").stderr, "");
  build("0.4.0", "main");
  assert.equal(released(), "0.2.1\n0.3.0\n");
  assert.equal(site().status, 0);
  assert.equal(read("site/0.2.1/index.html"), "released");
});

test("this version can be released from its changelog, beside 0.2.0", POSIX, (context) => {
  const { write, build, pack, site, read } = repository(context);
  const { version } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));
  write("CHANGELOG.md", readFileSync(join(ROOT, "CHANGELOG.md"), "utf8"));
  build(version, "this release");
  write(`dist/${version}/manual/index.html`, "its manual");
  assert.equal(pack(`v${version}`).stderr, "");
  assert.match(read(`releases/v${version}/notes.md`), /^### Upgrading from /m);
  build(version, "main");
  assert.equal(site().status, 0);
  const pages = ["", "0.2.0/", `${version}/`, `${version}/manual/`].map((directory) => read(`site/${directory}index.html`));
  assert.deepEqual(pages, ["main", "release 0.2.0", "this release", "its manual"]);
});

test("a new repository gets a site, and with the manual's tag the directory that the manual recommends", POSIX, (context) => {
  const { path, write, build, pack, site, read } = repository(context);
  const [manual, changelog, manifest] = ["docs/publishing.md", "CHANGELOG.md", "package.json"].map((name) => readFileSync(join(ROOT, name), "utf8"));
  const [[, tag], [directory]] = [/git push origin (v[\d.]+)/, /\/\d[\d.]+\//].map((pattern) => manual.match(pattern));
  rmSync(path("releases/v0.3.0"), { recursive: true });
  write("CHANGELOG.md", changelog);
  build(JSON.parse(manifest).version, "first");
  assert.match(site({}, []).stderr, new RegExp(`^Skipping ${directory}.* push the tag ${tag}`));
  assert.deepEqual(readdirSync(path("site")).sort(), ["index.html", "licenses.txt", "playground.html"]);
  assert.equal(pack(tag).stderr, "");
  assert.equal(site({}, []).stderr, "");
  assert.equal(read(`site${directory}index.html`), "first");
});

test("a fresh clone packs an existing build, from elsewhere or from its own dist/", POSIX, (context) => {
  const { path } = repository(context);
  for (const name of ["package.json", ".npmrc", "web/publish"]) cpSync(join(ROOT, name), path(`clone/${name}`), { recursive: true });
  for (const page of ["dist", "clone/dist"]) {
    const { status, stderr } = spawnSync(...npm("pack", "--loglevel=notice"), { cwd: path("clone"), encoding: "utf8", env: { ...process.env, DYNAMO_PAGE: path(page) } });
    assert.equal(status, 0, stderr);
    assert.match(stderr, /dist\/playground\.html/);
  }
});

test("npm pack builds the page again, although dist/ has one", POSIX, (context) => {
  const { path, write } = repository(context);
  for (const name of ["package.json", ".npmrc", "web/publish"]) cpSync(join(ROOT, name), path(name), { recursive: true });
  write("bin/cargo", "#!/bin/sh\necho edited > dist/edited.html\n");
  const env = { ...process.env, DYNAMO_PAGE: "", PATH: `${path("bin")}${delimiter}${process.env.PATH}` };
  const { stderr } = spawnSync(...npm("pack", "--loglevel=notice"), { cwd: path("."), encoding: "utf8", env });
  assert.match(stderr, /dist\/edited\.html/);
});

test("there is no site to deploy if a release cannot be listed, downloaded or unpacked", POSIX, (context) => {
  const { path, write, site } = repository(context);
  const fails = (env, message) => {
    const { status, stderr } = site(env);
    assert.deepEqual([status, existsSync(path("site"))], [1, false]);
    assert.match(stderr, message);
  };
  assert.equal(site().status, 0);
  fails({ GH_FAILS: "api" }, /`gh api .*` failed/);
  fails({ GH_FAILS: "release" }, /`gh release download v0\.3\.0 .*` failed/);
  write("releases/v0.3.0/files/site.tar.gz", "damaged");
  fails({}, /not assembled: .*tar/);
});

test("a development build is not deployed", POSIX, (context) => {
  const { path, site } = repository(context);
  rmSync(path("dist/playground.html"));
  const { status, stderr } = site();
  assert.deepEqual([status, existsSync(path("site"))], [1, false]);
  assert.match(stderr, /Run `cargo xtask dist`/);
});

test("a release has its notes and an npm package with both licences", POSIX, (context) => {
  const { path, read } = repository(context);
  assert.equal(read("releases/v0.3.0/notes.md"), "### Page\n\n- New");
  const contents = execFileSync("tar", ["-tzf", "dynamo-playground-0.3.0.tgz"], { cwd: path("releases/v0.3.0/files"), encoding: "utf8" });
  for (const name of ["LICENSE-APACHE", "LICENSE-MIT", "dist/index.html", "dist/licenses.txt"]) assert.ok(contents.includes(`package/${name}\n`), name);
});

test("a tag must match the version and the changelog", POSIX, (context) => {
  const { build, pack } = repository(context);
  assert.match(pack("v0.4.0").stderr, /package.json has version 0\.3\.0/);
  build("0.4.0", "main");
  const { status, stderr } = pack("v0.4.0");
  assert.equal(status, 1);
  assert.match(stderr, /no section "## 0\.4\.0"/);
});
