//! The test steps select different packages, and Cargo unifies features only within a selection. One
//! feature that differs in a dependency makes a step compile the whole engine again.

use std::collections::{BTreeMap, BTreeSet};

use crate::Outcome;
use crate::shell::{capture, command};

/// The sets of features that each package is built with. A macro's dependency may have its own.
type Builds = BTreeMap<String, BTreeSet<String>>;

/// Fails if `markup` or `model` would build a package differently from `native`.
pub fn check() -> Outcome {
    let native = builds(&[])?;
    let mut sentences = Vec::new();
    for selection in ["--package=dynamo-web", "--workspace"] {
        sentences.extend(differences(&native, &builds(&[selection])?, selection));
    }
    if sentences.is_empty() { Ok(()) } else { Err(sentences.join("\n")) }
}

fn builds(selection: &[&str]) -> Outcome<Builds> {
    let mut tree = command("cargo");
    tree.args(["tree", "--locked", "--edges=normal,build,dev", "--prefix=none"]);
    tree.args(["--format={p}|{f}", "--features=dynamo-core/threads"]).args(selection);
    Ok(parse(&capture(&mut tree)?.ok()?.stdout))
}

fn parse(tree: &str) -> Builds {
    let mut builds = Builds::new();
    for (package, features) in tree.lines().filter_map(|line| line.split_once('|')) {
        let features = features.trim_end_matches(" (*)");
        builds.entry(package.into()).or_default().insert(features.into());
    }
    builds
}

fn differences(native: &Builds, other: &Builds, selection: &str) -> Vec<String> {
    let mut sentences = Vec::new();
    for (package, usual) in native {
        if let Some(own) = other.get(package).filter(|own| *own != usual) {
            sentences.push(format!(
                "{package} has the features {usual:?}, but {own:?} with {selection}. Add the \
                 missing ones to the development dependencies of dynamo-session or dynamo-web."
            ));
        }
    }
    sentences
}

#[cfg(test)]
mod tests {
    use super::{differences, parse};

    #[test]
    fn only_a_shared_package_with_other_features_is_named() {
        let native = parse("same v1|std\nsame v1|std (*)\nsyn v2|derive\nunshared v1|");
        let said = differences(&native, &parse("same v1|std\nsyn v2|derive,full"), "--workspace");
        assert!(said.len() == 1 && said[0].starts_with("syn v2 has the features"), "{said:?}");
    }
}
