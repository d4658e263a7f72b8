//! The browser side: Chromium, Node and the npm packages, and pictures of the page.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use crate::Outcome;
use crate::page;
use crate::shell::{self, browser_tests, capture, command, find, root};
use crate::tools::{self, Tool, locate};

/// The Chromium to test with: best the one without windows, which is faster.
pub fn chromium() -> Option<PathBuf> {
    let names = [HEADLESS, "chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];
    locate("CHROME", &names)
}

/// The name of the program, and of its package in Debian.
const HEADLESS: &str = "chromium-headless-shell";

/// Installs it from Debian's packages, or says what a person has to install.
pub fn install() -> Outcome {
    let wanted = "The browser tests need Chromium or Chrome: install one, or name it in CHROME.";
    // Without a font of its own a bare machine would show boxes for letters.
    apt_install(&[HEADLESS, "fonts-dejavu-core"], wanted)
}

/// Installs Debian packages if run as root; otherwise fails with the advice in `wanted`.
pub fn apt_install(packages: &[&str], wanted: &str) -> Outcome {
    let is_root = || capture(command("id").arg("-u")).is_ok_and(|said| said.stdout.trim() == "0");
    if find("apt-get").is_none() || !is_root() {
        return Err(wanted.to_owned());
    }
    let apt = |args: &[&str]| {
        let mut apt = command("apt-get");
        apt.env("DEBIAN_FRONTEND", "noninteractive").args(["-qq", "-o", "Dpkg::Use-Pty=0"]);
        capture(apt.args(args)).and_then(shell::Finished::ok)
    };
    apt(&["update"])?;
    apt(&[&["install", "-y", "--no-install-recommends"], packages].concat())
        .map(drop)
        .map_err(|error| format!("{error}\n{wanted}"))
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
    if find("node").is_none() || find("npm").is_none() {
        return Err("Node.js 20 or newer with npm is needed for this verb: install it, \
                    and see that `node` and `npm` are on PATH."
            .to_owned());
    }
    let dir = root();
    // Its own script would build the page.
    capture(command("npm").args(["ci", "--ignore-scripts", "--loglevel=error"]))?.ok()?;
    fs::copy(dir.join("package-lock.json"), dir.join(STAMP))
        .map(drop)
        .map_err(|error| format!("Cannot note what npm installed: {error}."))
}

/// Node running one script of `tests/browser`, knowing which Chromium to take.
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
    if let Some(chromium) = chromium() {
        node.env("CHROME", chromium);
    }
    node
}

/// The verb `picture`.
pub fn picture(_: &[String]) -> Outcome {
    tools::ensure(&[Tool::Browser])?;
    page::build()?;
    capture(node(&["--test", "picture.test.mjs"]).env("WRITE", "yes"))?.ok().map(drop)
}

/// The verb `shots`.
pub fn shots(args: &[String]) -> Outcome {
    tools::ensure(&[Tool::Browser])?;
    page::build()?;
    shell::run(node(&["shots.mjs"]).args(args))?;
    println!("{}", root().join("tests").join("shots").display());
    Ok(())
}
