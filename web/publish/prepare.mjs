// npm runs this before it packs the package, and when it installs it from a repository: the page is
// built unless it is there. Whoever has built it elsewhere names its folder in DYNAMO_PAGE.
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, realpathSync } from "node:fs";
import { join } from "node:path";

// Not from browser.mjs, whose packages a fresh clone lacks.
const DIST = join(import.meta.dirname, "..", "..", "dist");
const built = process.env.DYNAMO_PAGE;
const isPage = (folder) => existsSync(join(folder, "playground.html"));

if (built && !isPage(built)) {
  console.error(`DYNAMO_PAGE is ${built}, and there is no playground.html in it.`);
  process.exitCode = 1;
} else if (built) {
  if (!isPage(DIST) || realpathSync(built) !== realpathSync(DIST)) cpSync(built, DIST, { recursive: true });
} else if (!isPage(DIST)) {
  const { status, error } = spawnSync("cargo", ["xtask", "dist"], { cwd: join(DIST, ".."), stdio: "inherit" });
  if (error) console.error("Building the page needs Rust: see rustup.rs, or set DYNAMO_PAGE to an existing build.");
  process.exitCode = status ?? 1;
}
