//! The short suite for Firefox and WebKit. It runs only on request, because it needs both.

use crate::shell::{Finished, capture, find};
use crate::tools::{self, Tool};
use crate::{Outcome, browser};

/// The programs that the suite starts, and their Debian packages. `|` separates the names that a
/// package has in different releases.
const PROGRAMS: [(&str, &[&str]); 4] = [
    ("firefox", &["firefox-esr"]),
    ("WebKitWebDriver", &["webkitgtk-webdriver|webkit2gtk-driver"]),
    ("xvfb-run", &["xvfb", "xauth"]),
    ("dbus-launch", &["dbus-x11"]),
];

pub fn run() -> Outcome<Finished> {
    tools::ensure(&[Tool::NodePackages])?;
    let missing = PROGRAMS.iter().filter(|(program, _)| find(program).is_none());
    let packages: Vec<&str> = missing.flat_map(|(_, packages)| packages.iter().copied()).collect();
    if !packages.is_empty() {
        let names = packages.join(", ").replace('|', " or ");
        let advice = format!("Install these Debian packages or their equivalents: {names}.");
        browser::apt_install(&packages, &advice)?;
    }
    if find("geckodriver").is_none() && !tools::from_conda("geckodriver", "0") {
        return Err("Install geckodriver, for example with `cargo install geckodriver`.".into());
    }
    capture(&mut browser::node(&["--test", "--test-reporter=tap", "other-browsers.mjs"]))
}
