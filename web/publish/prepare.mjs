// npm runs this before it packs the package, and when it installs it from a repository: the page is
// built unless it is there. Whoever has built it elsewhere names its folder in DYNAMO_PAGE.
import { spawnSync } from "node:child_process";
import { cpSync, existsSync } from "node:fs";
import { join } from "node:path";
import { DIST } from "./browser.mjs";

const built = process.env.DYNAMO_PAGE;
const isPage = (folder) => existsSync(join(folder, "playground.html"));

if (built && !isPage(built)) {
  console.error(`DYNAMO_PAGE is ${built}, and there is no playground.html in it.`);
  process.exitCode = 1;
} else if (built) {
  cpSync(built, DIST, { recursive: true });
} else if (!isPage(DIST)) {
  const { status, error } = spawnSync("cargo", ["xtask", "dist"], { cwd: join(DIST, ".."), stdio: "inherit" });
  if (error) console.error("Building the page needs Rust: see rustup.rs, or set DYNAMO_PAGE to an existing build.");
  process.exitCode = status ?? 1;
}
