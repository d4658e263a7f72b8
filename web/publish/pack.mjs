// Packs dist/ into the files and notes of a GitHub release.
// Usage, from the repository root: node web/publish/pack.mjs TAG OUTPUT
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { npm } from "./npm.mjs";

/**
 * @param {string} message
 * @returns {never}
 */
function fail(message) {
  console.error(message);
  process.exit(1);
}

const [tag, output] = process.argv.slice(2);
if (!output) fail("Usage: node web/publish/pack.mjs TAG OUTPUT");

const { version } = JSON.parse(readFileSync("package.json", "utf8"));
if (tag !== `v${version}`) fail(`The tag is ${tag}, but package.json has version ${version}. Set the version before tagging.`);

const section = readFileSync("CHANGELOG.md", "utf8").split(/^## /m).find((text) => text.startsWith(`${version}\n`));
if (!section) fail(`CHANGELOG.md has no section "## ${version}". Rename its "Unreleased" section.`);

const files = join(output, "files");
rmSync(files, { recursive: true, force: true });
mkdirSync(files, { recursive: true });
writeFileSync(join(output, "notes.md"), section.slice(version.length).trim());
// tar gets no path, because that of Git for Windows takes "C:" for a host.
const archive = execFileSync("tar", ["-czf", "-", version], { cwd: "dist", maxBuffer: Infinity });
writeFileSync(join(files, "site.tar.gz"), archive);
copyFileSync(join("dist", "playground.html"), join(files, "playground.html"));
execFileSync(...npm("pack", "--ignore-scripts", "--loglevel=error", "--pack-destination", files));
