//! Changes after a release need a new version. Each build writes the page into its version's
//! directory, and would otherwise replace the release that courses link to.

use crate::Outcome;
use crate::shell::{read, root};

/// Fails if there are unreleased entries although the workspace's version has a section.
pub fn check() -> Outcome {
    check_text(&read(&root().join("CHANGELOG.md"))?, env!("CARGO_PKG_VERSION"))
}

fn check_text(changelog: &str, version: &str) -> Outcome {
    let is_entry = |line: &str| !line.trim().is_empty() && !line.starts_with('#');
    let unreleased = section(changelog, "Unreleased").unwrap_or_default();
    if unreleased.lines().skip(1).any(is_entry) && section(changelog, version).is_some() {
        return Err(format!(
            "CHANGELOG.md has unreleased entries, but version {version} already has a section. \
             If {version} is published, raise the version as CONTRIBUTING.md describes. \
             Otherwise move the entries into its section."
        ));
    }
    Ok(())
}

/// The section whose heading starts with this word, including the heading's text.
fn section<'a>(changelog: &'a str, name: &str) -> Option<&'a str> {
    changelog.split("\n## ").find(|section| section.split_whitespace().next() == Some(name))
}

#[cfg(test)]
mod tests {
    use super::check_text;

    #[test]
    fn unreleased_entries_need_a_version_without_a_section() {
        let changelog = "# Changelog\n\n## Unreleased\n\n### Page\n\n- New\n\n## 0.2.10\n\n- Old\n";
        assert!(check_text(changelog, "0.2.10").unwrap_err().contains("raise the version"));
        assert_eq!(check_text(changelog, "0.2.1"), Ok(()));
        assert_eq!(check_text(&changelog.replace("- New", ""), "0.2.10"), Ok(()));
        assert_eq!(check_text(&changelog.replace("Unreleased", "0.3.0"), "0.3.0"), Ok(()));
    }
}
