// Assembles the hosted site: the current build at the root, and each release in its own directory.
// A deployment replaces the whole site, so this fails rather than leave a release out.
// Usage, through `cargo xtask site`: node site.mjs DIST OUTPUT [VERSION_DIRECTORY ...]
// `node site.mjs --released` lists the versions that it downloads, which need no such directory.
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readdirSync, renameSync, rmSync } from "node:fs";
import { basename, join } from "node:path";

// 0.1.0 had no directory of its own. 0.2.0 was published without a tag, so it is built from its commit.
const WITHOUT_ARCHIVE = ["0.1.0", "0.2.0"];
const VERSION = /^\d+\.\d+\.\d+/;

/** @param {...string} args */
function gh(...args) {
  try {
    return execFileSync("gh", args, { encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] });
  } catch {
    throw new Error(`\`gh ${args.join(" ")}\` failed. Check that the GitHub CLI is logged in, and that this repository has a remote on GitHub.`);
  }
}

/** @returns {string[]} The versions that have a GitHub release with a site archive. */
function releasedVersions() {
  // Debian's gh has no `release list --json`.
  const tags = gh("api", "repos/{owner}/{repo}/releases", "--paginate", "--jq", ".[] | select(.draft | not) | .tag_name");
  return tags.split(/\r?\n/).filter((tag) => tag.startsWith("v"))
    .map((tag) => tag.slice(1))
    .filter((version) => VERSION.test(version) && !WITHOUT_ARCHIVE.includes(version));
}

/**
 * @param {string} dist
 * @param {string} output
 * @param {string[]} rebuilt The directories of the versions that were built from their commits.
 */
function assemble(dist, output, rebuilt) {
  const staging = `${output}.partial`;
  for (const directory of [output, staging]) rmSync(directory, { recursive: true, force: true });
  if (!existsSync(join(dist, "playground.html"))) throw new Error(`${dist} has no release build. Run \`cargo xtask dist\`.`);
  mkdirSync(staging, { recursive: true });
  // The versioned directory in dist/ is a copy of the current build, not a release.
  for (const name of readdirSync(dist).filter((name) => !VERSION.test(name))) {
    cpSync(join(dist, name), join(staging, name), { recursive: true });
  }
  for (const directory of rebuilt) cpSync(directory, join(staging, basename(directory)), { recursive: true });
  const versions = releasedVersions();
  for (const version of versions) {
    const archive = join(staging, "site.tar.gz");
    gh("release", "download", `v${version}`, "--pattern", "site.tar.gz", "--output", archive);
    // tar gets no path, because that of Git for Windows takes "C:" for a host.
    execFileSync("tar", ["-xzf", basename(archive), version], { cwd: staging });
    rmSync(archive);
  }
  const published = [...rebuilt.map((directory) => basename(directory)), ...versions];
  const missing = published.find((version) => !existsSync(join(staging, version, "index.html")));
  if (missing) throw new Error(`Release ${missing} has no index.html.`);
  renameSync(staging, output);
  const untagged = readdirSync(dist).find((name) => VERSION.test(name) && !published.includes(name));
  if (untagged) console.error(`Skipping /${untagged}/, which has no release yet. To publish it, push the tag v${untagged}.`);
}

try {
  const [dist, output, ...rebuilt] = process.argv.slice(2);
  if (process.argv[2] === "--released") console.log(releasedVersions().join("\n"));
  else if (output) assemble(dist, output, rebuilt);
  else throw new Error("Run this script through `cargo xtask site`.");
} catch (error) {
  console.error(`The site was not assembled: ${error instanceof Error ? error.message : error}`);
  process.exitCode = 1;
}
