//! The browser side: Chromium, Node and the npm packages, and pictures of the page.

use std::path::PathBuf;
use std::process::Command;
use std::sync::Mutex;
use std::{env, fs};

use crate::shell::{self, browser_tests, capture, command, find, root};
use crate::tools::{self, Tool};
use crate::{Outcome, page};

/// The name of both the program and its Debian package.
const HEADLESS_SHELL: &str = "chromium-headless-shell";

/// Whether `web/publish/chrome.mjs` finds a browser.
pub fn is_installed() -> Outcome<bool> {
    require_node()?;
    let script = "import('./chrome.mjs').then(it => process.stdout.write(it.executable() ?? ''))";
    Ok(!capture(publish("--eval").arg(script))?.ok()?.stdout.is_empty())
}

fn require_node() -> Outcome {
    match find("node").and(find("npm")) {
        Some(_) => Ok(()),
        None => Err("Install Node.js 26 or newer, with `node` and `npm` on PATH.".to_owned()),
    }
}

/// Installs Chromium from Debian's packages as root, or else through Playwright, which needs no root.
pub fn install() -> Outcome {
    // Without a font of its own a bare machine would show boxes for letters. The layout tests use a
    // wide font and a narrow one.
    if apt_install(&[HEADLESS_SHELL, "fonts-dejavu-core", "fonts-liberation"], "").is_ok() {
        return Ok(());
    }
    eprintln!("No browser was found, so Playwright will download one. Otherwise:\n{}", advice());
    if !packages_are_current() {
        install_packages()?;
    }
    let mut playwright = command("node");
    playwright.args(["node_modules/playwright-core/cli.js", "install", "chromium-headless-shell"]);
    // It tries five times, by default for 30 s each.
    playwright.env("PLAYWRIGHT_DOWNLOAD_CONNECTION_TIMEOUT", "5000");
    capture(&mut playwright)?.ok().map(drop).map_err(|output| {
        let cause = output.lines().rfind(|line| line.starts_with("Error")).unwrap_or(output.trim());
        format!("Playwright cannot download a browser. {cause}\n{}", advice())
    })
}

/// Adds the headless shell where apt can, unless `CHROME` selects a browser. It needs a third less
/// CPU time than a full Chromium, and `chrome.mjs` prefers it.
pub fn prefer_headless_shell() {
    if tools::locate("CHROME", &[HEADLESS_SHELL]).is_none()
        && apt_install(&[HEADLESS_SHELL], "").is_err()
    {
        eprintln!("These tests are faster with {HEADLESS_SHELL} on PATH.");
    }
}

/// Fails unless the browser starts. One that Playwright has downloaded may lack system libraries.
pub fn check_launch() -> Outcome {
    let script = "import('./browser.mjs').then(it => it.launch()).then(it => it.close(), error => { \
                  console.error(error.message); process.exitCode = 1; })";
    capture(publish("--eval").arg(script))?.ok().map(drop).map_err(|output| {
        let libraries = match cfg!(target_os = "linux") {
            true => {
                "If libraries are missing, run `sudo npx playwright-core install-deps chromium`.\n"
            }
            false => "",
        };
        format!("{output}The browser does not start. {libraries}{}", advice())
    })
}

fn advice() -> String {
    let install = match env::consts::OS {
        "macos" => "brew install --cask google-chrome",
        "windows" => "winget install Google.Chrome",
        _ if find("dnf").is_some() => "sudo dnf install chromium",
        _ if find("pacman").is_some() => "sudo pacman -S chromium",
        _ => "sudo apt install chromium",
    };
    format!(
        "Run `{install}`, or set CHROME to the path of Chrome, Chromium or Edge.\n\
         `cargo xtask test native` needs no browser."
    )
}

/// Installs Debian packages if run as root; otherwise fails with the advice in `wanted`. Of
/// alternatives, written `a|b`, it installs the first that this system offers.
pub fn apt_install(packages: &[&str], wanted: &str) -> Outcome {
    let is_root = || capture(command("id").arg("-u")).is_ok_and(|said| said.stdout.trim() == "0");
    if find("apt-get").is_none() || !is_root() {
        return Err(wanted.to_owned());
    }
    // apt fails while another step holds its lock.
    static INSTALLING: Mutex<()> = Mutex::new(());
    let _alone = INSTALLING.lock();
    let apt = |args: &[&str]| {
        let mut apt = command("apt-get");
        apt.env("DEBIAN_FRONTEND", "noninteractive").args(["-qq", "-o", "Dpkg::Use-Pty=0"]);
        capture(apt.args(args)).and_then(shell::Finished::ok)
    };
    apt(&["update"])?;
    let is_offered = |name: &str| apt(&["install", "--simulate", name]).is_ok();
    let mut install = vec!["install", "-y", "--no-install-recommends"];
    install.extend(packages.iter().map(|names| first_offered(names, is_offered)));
    apt(&install).map(drop).map_err(|error| format!("{error}\n{wanted}"))
}

/// The last name is taken without asking, so that apt reports it if it is missing too.
fn first_offered(names: &str, is_offered: impl Fn(&str) -> bool) -> &str {
    match names.split_once('|') {
        Some((first, _)) if is_offered(first) => first,
        Some((_, rest)) => first_offered(rest, is_offered),
        None => names,
    }
}

/// Whether the installed npm packages are the ones the lock file names.
pub fn packages_are_current() -> bool {
    let dir = root();
    match (fs::read(dir.join("package-lock.json")), fs::read(dir.join(STAMP))) {
        (Ok(wanted), Ok(installed)) => wanted == installed,
        _ => false,
    }
}

/// A copy of the lock file that the packages were installed from.
const STAMP: &str = "node_modules/installed-lock.json";

/// Installs the npm packages that the lock file names.
pub fn install_packages() -> Outcome {
    require_node()?;
    let dir = root();
    // Its own script would build the page.
    capture(command("npm").args(["ci", "--ignore-scripts", "--loglevel=error"]))?.ok()?;
    fs::copy(dir.join("package-lock.json"), dir.join(STAMP))
        .map(drop)
        .map_err(|error| format!("Cannot record the installed npm packages: {error}."))
}

/// Node running one script of `tests/browser`.
pub fn node(args: &[&str]) -> Command {
    node_in(browser_tests(), args)
}

/// Node running one script that makes the page ready to be published.
pub fn publish(script: &str) -> Command {
    node_in(root().join("web").join("publish"), &[script])
}

fn node_in(folder: PathBuf, args: &[&str]) -> Command {
    let mut node = command("node");
    node.args(args).current_dir(folder);
    node
}

/// The verb `picture`.
pub fn picture() -> Outcome {
    tools::ensure(&[Tool::Browser])?;
    page::build()?;
    capture(node(&["--test", "publishing/picture.test.mjs"]).env("WRITE", "yes"))?.ok()?;
    shell::run(&mut node(&["figures.mjs"]))?;
    shell::run(&mut node(&["screenshot.mjs"]))
}

/// The verb `shots`.
pub fn shots(args: &[String]) -> Outcome {
    tools::ensure(&[Tool::Browser])?;
    page::build()?;
    shell::run(node(&["shots.mjs"]).args(args))?;
    println!("{}", root().join("tests").join("shots").display());
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::first_offered;

    #[test]
    fn a_renamed_package_is_installed_under_the_name_that_the_system_offers() {
        for offered in ["new", "old"] {
            assert_eq!(first_offered("new|old", |name| name == offered), offered);
        }
        assert_eq!(first_offered("only", |_| false), "only");
    }
}
