//! No committed file may contain a machine-specific path or host.

use crate::Outcome;
use crate::shell::{capture, command};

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
    Ok(capture(command("git").args(["grep", "-nIE", pattern, "--", files]))?.all)
}
