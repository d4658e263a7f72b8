// Finds Chromium or Chrome. `cargo xtask` calls this before npm has installed anything, so it has no dependencies.
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";

// The headless shell comes first because it starts faster.
const COMMANDS = ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];

/**
 * The standard install locations that are not on PATH.
 * @param {NodeJS.ProcessEnv} env
 * @param {string} platform
 * @returns {string[]}
 */
function installLocations(env, platform) {
  if (platform === "darwin") {
    return [env.HOME ?? "/", "/"].flatMap((root) =>
      ["Google Chrome", "Chromium"].map((name) => join(root, "Applications", `${name}.app`, "Contents", "MacOS", name)));
  }
  if (platform === "win32") {
    return [env.LOCALAPPDATA, env.PROGRAMFILES, env["PROGRAMFILES(X86)"]].flatMap((root) =>
      root ? ["Google/Chrome", "Chromium"].map((name) => join(root, name, "Application", "chrome.exe")) : []);
  }
  return [];
}

/**
 * The browser named by CHROME, else one on PATH, else one in a standard location.
 * @param {NodeJS.ProcessEnv} [env]
 * @param {string} [platform]
 * @returns {string | undefined}
 */
export function executable(env = process.env, platform = process.platform) {
  const directories = (env.PATH ?? "").split(delimiter).filter(Boolean);
  const onPath = COMMANDS.flatMap((name) => directories.map((directory) => join(directory, name)));
  return [env.CHROME, ...onPath, ...installLocations(env, platform)].find((path) => path && existsSync(path));
}
