// Finds Chromium, Chrome or Edge. `cargo xtask` calls this before npm has installed anything, so it has no dependencies.
import { existsSync, readdirSync } from "node:fs";
import { delimiter, join } from "node:path";

// The headless shell comes first because it starts faster.
const COMMANDS = [
  "chromium-headless-shell", "chromium", "chromium-browser", "google-chrome", "google-chrome-stable",
  "microsoft-edge", "microsoft-edge-stable",
];

/** @type {(name: string) => string} */
const app = (name) => join(`${name}.app`, "Contents", "MacOS", name);

/**
 * The standard install locations that are not on PATH.
 * @param {NodeJS.ProcessEnv} env
 * @param {string} platform
 * @returns {string[]}
 */
function installLocations(env, platform) {
  if (platform === "darwin") {
    return [env.HOME ?? "/", "/"].flatMap((root) =>
      ["Google Chrome", "Chromium", "Microsoft Edge"].map((name) => join(root, "Applications", app(name))));
  }
  if (platform === "win32") {
    const files = ["Google/Chrome/Application/chrome.exe", "Chromium/Application/chrome.exe", "Microsoft/Edge/Application/msedge.exe"];
    const roots = [env.LOCALAPPDATA, env.PROGRAMFILES, env["PROGRAMFILES(X86)"]];
    return files.flatMap((file) => roots.flatMap((root) => (root ? join(root, file) : [])));
  }
  return [];
}

/**
 * Where any version of Playwright may have put a Chromium, the newest first.
 * @param {NodeJS.ProcessEnv} env
 * @param {string} platform
 * @returns {string[]}
 */
function playwrightLocations(env, platform) {
  const home = env.HOME ?? "/";
  const cache = { darwin: join(home, "Library", "Caches"), win32: env.LOCALAPPDATA }[platform] ?? env.XDG_CACHE_HOME;
  const root = env.PLAYWRIGHT_BROWSERS_PATH ?? join(cache ?? join(home, ".cache"), "ms-playwright");
  const names = ["chrome-headless-shell", "headless_shell", "chrome"].flatMap((name) => [name, `${name}.exe`]);
  const files = [...names, app("Google Chrome for Testing"), app("Chromium")];
  /** @type {(path: string) => number} */
  const revision = (path) => Number(path.split("-").at(-1));
  return (existsSync(root) ? readdirSync(root) : [])
    .filter((name) => /^chromium(_headless_shell)?-\d+$/.test(name))
    .sort((a, b) => revision(b) - revision(a))
    .flatMap((name) => readdirSync(join(root, name)).map((folder) => join(root, name, folder)))
    .flatMap((folder) => files.map((file) => join(folder, file)));
}

/**
 * The browser named by CHROME, else one on PATH, else one in a standard location, else Playwright's.
 * @param {NodeJS.ProcessEnv} [env]
 * @param {string} [platform]
 * @returns {string | undefined}
 */
export function executable(env = process.env, platform = process.platform) {
  const directories = (env.PATH ?? "").split(delimiter).filter(Boolean);
  const onPath = COMMANDS.flatMap((name) => directories.map((directory) => join(directory, name)));
  const candidates = [env.CHROME, ...onPath, ...installLocations(env, platform), ...playwrightLocations(env, platform)];
  return candidates.find((path) => path && existsSync(path));
}
