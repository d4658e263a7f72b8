//! The licence notices that every published copy of the page carries.
//!
//! The file is committed, so that building the page needs no further tool.

use std::collections::BTreeSet;
use std::path::PathBuf;

use crate::Outcome;
use crate::shell::{self, capture, command, root};
use crate::tools::{self, Tool};

const INTRODUCTION: &str = "\
Licences of the Dynamo Playground

You may use the Dynamo Playground under either the MIT License or the Apache
License 2.0, which follow. The page also contains parts of the Rust standard
library, copyright The Rust Project Contributors, under the same two licences.
The notices of the other libraries come after them. Where a library comes without
a copyright line, its authors hold the copyright.
";

fn file() -> PathBuf {
    root().join("web/licenses/licenses.txt")
}

/// The project's own licences, with which the file begins.
fn own() -> Outcome<String> {
    let read = |name| shell::read(&root().join(name));
    let rule = "=".repeat(80);
    let (mit, apache) = (read("LICENSE-MIT")?, read("LICENSE-APACHE")?);
    Ok(format!("{INTRODUCTION}\n{rule}\n{mit}\n{rule}\n{apache}\n").replace('\r', ""))
}

/// The subcommand `licenses`.
pub fn write() -> Outcome {
    tools::ensure(&[Tool::CargoAbout])?;
    capture(command("cargo").args(["fetch", "--locked"]))?.ok()?;
    let mut about = command("cargo");
    about.args(["about", "generate", "--frozen", "--fail", "--manifest-path=web/Cargo.toml"]);
    about.args(["--config=web/licenses/about.toml", "web/licenses/about.hbs"]);
    let libraries = capture(&mut about)?.ok()?.stdout.replace('\r', "");
    shell::write(&file(), &format!("{}{}\n", own()?, libraries.trim_end()))?;
    println!("{}", file().display());
    Ok(())
}

/// Fails if the file lacks the project's licences or a library of the page.
pub fn check() -> Outcome {
    let mut tree = command("cargo");
    tree.args(["tree", "--locked", "--package=dynamo-web", "--target=wasm32-unknown-unknown"]);
    tree.args(["--edges=normal,no-proc-macro", "--prefix=none", "--format={p}"]);
    let (tree, notices) = (capture(&mut tree)?.ok()?.stdout, shell::read(&file())?);
    let mut missing = unlisted(&tree, &notices);
    if !notices.replace('\r', "").starts_with(&own()?) {
        missing.insert("the project's own licences");
    }
    if missing.is_empty() {
        return Ok(());
    }
    let missing = Vec::from_iter(missing).join(", ");
    Err(format!("web/licenses/licenses.txt lacks {missing}. Run `cargo xtask licenses`."))
}

/// The libraries in the output of `cargo tree` that have no line in the notices.
fn unlisted<'a>(tree: &'a str, notices: &str) -> BTreeSet<&'a str> {
    let listed: BTreeSet<&str> = notices.lines().collect();
    let packages = tree.lines().map(|line| line.trim_end_matches(" (*)"));
    // A path in parentheses marks a crate of this workspace.
    packages.filter(|it| !it.ends_with(')') && !listed.contains(it)).collect()
}

#[cfg(test)]
mod tests {
    use super::unlisted;

    #[test]
    fn a_new_library_or_version_is_reported_once() {
        let tree =
            "dynamo-web v0.2.0 (web)\nyew v0.23.0\nlibm v0.2.2\nlibm v0.2.2 (*)\nslab v0.4.1";
        let missing = unlisted(tree, "MIT License\n\nyew v0.23.0\nlibm v0.2.1\n");
        assert_eq!(Vec::from_iter(missing), ["libm v0.2.2", "slab v0.4.1"]);
    }
}
