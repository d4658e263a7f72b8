//! The subcommand `site`: the current page and every earlier version, as GitHub Pages gets them.
//!
//! Without arguments it does everything in turn. CI runs `--list`, `--build` and `--assemble` in
//! separate jobs, so that earlier versions are built beside the tests.

use std::path::{Path, PathBuf};
use std::{fs, io};

use crate::baseline::{self, UNTAGGED};
use crate::shell::{self, capture, root};
use crate::{Outcome, browser, page};

/// The part to do, instead of everything.
#[derive(clap::Args)]
#[group(multiple = false)]
pub struct Options {
    /// Print the versions that are built from commits.
    #[arg(long)]
    list: bool,
    /// Build one of those versions into target/versions/.
    #[arg(long, value_name = "VERSION")]
    build: Option<String>,
    /// Use target/versions/ and dist/ as they are.
    #[arg(long)]
    assemble: bool,
}

/// The subcommand `site`.
pub fn run(options: &Options) -> Outcome {
    if options.list {
        list()
    } else if let Some(version) = &options.build {
        build_version(version)
    } else if options.assemble {
        assemble_prebuilt()
    } else {
        build_everything()
    }
}

fn build_everything() -> Outcome {
    let mut directories = Vec::new();
    for (version, commit) in versions_to_build()? {
        directories.push(baseline::build_page(commit)?.join(version));
    }
    page::build()?;
    assemble(&directories)
}

/// Prints the versions to build as JSON, which is the matrix of the workflow.
fn list() -> Outcome {
    let mut entries = Vec::new();
    for (version, commit) in versions_to_build()? {
        entries.push(format!(r#"{{"version":"{version}","commit":"{commit}"}}"#));
    }
    println!("[{}]", entries.join(","));
    Ok(())
}

fn build_version(version: &str) -> Outcome {
    let Some((_, commit)) = UNTAGGED.into_iter().find(|(known, _)| *known == version) else {
        let known = UNTAGGED.map(|(known, _)| known).join(", ");
        return Err(format!("Version {version} is not built from a commit. These are: {known}."));
    };
    let built = baseline::build_page(commit)?.join(version);
    let directory = prebuilt(version);
    let _ = fs::remove_dir_all(&directory);
    copy_directory(&built, &directory).map_err(|error| {
        format!("Cannot copy {} to {}: {error}.", built.display(), directory.display())
    })?;
    println!("{}", directory.display());
    Ok(())
}

/// Builds nothing, so that the published page is the one that was tested.
fn assemble_prebuilt() -> Outcome {
    let mut directories = Vec::new();
    // A deployment replaces the whole site, so the list decides, and not what happens to be there.
    for (version, _) in versions_to_build()? {
        let directory = prebuilt(version);
        if !directory.is_dir() {
            return Err(format!(
                "The site would lack /{version}/. Run `cargo xtask site --build {version}`."
            ));
        }
        directories.push(directory);
    }
    assemble(&directories)
}

/// The untagged versions, with their commits, that have no release and whose commits are here.
fn versions_to_build() -> Outcome<Vec<(&'static str, &'static str)>> {
    if shell::find("gh").is_none() {
        return Err("Install the GitHub CLI (`gh`), which downloads the earlier releases.".into());
    }
    let released = capture(browser::publish("site.mjs").arg("--released"))?.ok()?.stdout;
    let mut versions = Vec::new();
    for (version, commit) in UNTAGGED {
        if released.lines().any(|line| line == version) {
            continue;
        }
        if baseline::has(commit)? {
            versions.push((version, commit));
        } else {
            eprintln!("Skipping /{version}/, because this copy lacks its commit {commit}.");
        }
    }
    Ok(versions)
}

/// Joins `dist/`, these directories of earlier versions, and the releases on GitHub.
fn assemble(directories: &[PathBuf]) -> Outcome {
    let site = root().join("target").join("site");
    let mut script = browser::publish("site.mjs");
    shell::run(script.arg(root().join("dist")).arg(&site).args(directories))?;
    println!("{}", site.display());
    Ok(())
}

/// Where `--build` puts a version, and `--assemble` looks for it.
fn prebuilt(version: &str) -> PathBuf {
    root().join("target").join("versions").join(version)
}

fn copy_directory(from: &Path, to: &Path) -> io::Result<()> {
    let entries = fs::read_dir(from)?;
    fs::create_dir_all(to)?;
    for entry in entries {
        let entry = entry?;
        let copy = to.join(entry.file_name());
        if entry.file_type()?.is_dir() {
            copy_directory(&entry.path(), &copy)?;
        } else {
            fs::copy(entry.path(), copy)?;
        }
    }
    Ok(())
}
