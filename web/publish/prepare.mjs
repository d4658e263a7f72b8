// npm runs this before it packs the package, and when it installs it from a repository: the page is
// built for each package, and otherwise unless it is there. DYNAMO_PAGE names an existing build.
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, realpathSync, rmSync } from "node:fs";
import { join, sep } from "node:path";

// Not from browser.mjs, whose packages a fresh clone lacks.
const DIST = join(import.meta.dirname, "..", "..", "dist");
const built = process.env.DYNAMO_PAGE;
const isPage = (folder) => existsSync(join(folder, "playground.html"));
// npm 10 runs this script even for `npm pack --ignore-scripts`.
const isPacking = ["pack", "publish"].includes(process.env.npm_command ?? "") && process.env.npm_config_ignore_scripts !== "true";

if (built && !isPage(built)) {
  console.error(`DYNAMO_PAGE is ${built}, and there is no playground.html in it.`);
  process.exitCode = 1;
} else if (built) {
  // An earlier build's files have other names, and would be packed too.
  if (isPage(DIST) && !(realpathSync(built) + sep).startsWith(realpathSync(DIST) + sep)) rmSync(DIST, { recursive: true });
  if (!isPage(DIST) || realpathSync(built) !== realpathSync(DIST)) cpSync(built, DIST, { recursive: true });
} else if (isPacking || !isPage(DIST)) {
  const { status, error } = spawnSync("cargo", ["xtask", "dist"], { cwd: join(DIST, ".."), stdio: "inherit" });
  if (error) console.error("Building the page needs Rust: see rustup.rs, or set DYNAMO_PAGE to an existing build.");
  process.exitCode = status ?? 1;
}
