//! No committed file may contain a machine-specific path or host.

use crate::shell::{capture, command, root};
use crate::{Outcome, baseline};

/// Homes, and hosts from which a machine fetches packages. The brackets keep this file from finding
/// itself.
const PLACES: &str = r"/[r]oot/|/[h]ome/|/[U]sers/|/[w]ork/|:\\[U]sers\\|[a]rtifactory|index[.]crates[.]io|static[.]crates[.]io|registry[.]npmjs[.]org|files[.]pythonhosted[.]org|deb[.]debian[.]org";

/// A lock file may name the public index of crates.io, by its standard name, and no other source.
const SOURCES: &str = r#"^source = "(registry[+]https://[^g]|sparse|git)|^ *"resolved":"#;

/// Fails with the lines that name such a place.
pub fn check() -> Outcome {
    let everywhere = find(PLACES, ".")?;
    let in_locks = find(SOURCES, "*lock*")?;
    match everywhere + &in_locks {
        found if found.is_empty() => Ok(()),
        found => Err(format!("These lines contain a machine-specific path or host:\n{found}")),
    }
}

/// The lines of committed text files that match, each with its file and number.
fn find(pattern: &str, files: &str) -> Outcome<String> {
    let mut git = command("git");
    git.arg("grep");
    if !baseline::is_repository() {
        // The ceiling keeps the ignore rules of an enclosing repository out.
        git.envs(root().parent().map(|parent| ("GIT_CEILING_DIRECTORIES", parent)));
        git.args(["--no-index", "--exclude-standard"]);
    }
    let found = capture(git.args(["-nIE", pattern, "--", files]))?;
    // Without a match, Git fails silently.
    match found.success || found.all.is_empty() {
        true => Ok(found.stdout),
        false => Err(format!("Git cannot search the files: {}", found.all)),
    }
}
