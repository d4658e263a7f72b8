//! Reads `tests/released`, which has a folder of samples for each release. A format has the same
//! path in every folder, so its test covers a new release without a change.

use std::fmt::Debug;
use std::path::Path;
use std::str::FromStr;
use std::{fs, thread};

/// The folder of all releases.
pub const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../released");

/// A file that a release wrote. If a test fails while it holds one, the path is printed.
pub struct Sample {
    /// The version or commit.
    pub release: String,
    /// The path from [`FOLDER`].
    pub path: String,
    /// The contents.
    pub text: String,
}

/// One sample, such as `0.2.0/links.txt`.
pub fn sample(path: &str) -> Sample {
    let (release, _) = path.split_once('/').expect("a release and a file");
    let text = fs::read_to_string(Path::new(FOLDER).join(path)).expect(path);
    Sample { release: release.into(), path: path.into(), text }
}

/// The samples of all releases with a path such as `links.txt` or `lessons/*.md`. Panics if there
/// is none.
pub fn samples(pattern: &str) -> impl Iterator<Item = Sample> + use<> {
    let (folder, file) = pattern.split_at(pattern.rfind('/').map_or(0, |slash| slash + 1));
    let matches = |name: &String| match file.strip_prefix('*') {
        Some(ending) => name.ends_with(ending),
        None => name == file,
    };
    let mut paths = Vec::new();
    for release in names_in("") {
        let folder = format!("{release}/{folder}");
        paths.extend(names_in(&folder).filter(matches).map(|name| format!("{folder}{name}")));
    }
    assert!(!paths.is_empty(), "no release has {pattern}");
    paths.sort();
    paths.into_iter().map(|path| sample(&path))
}

fn names_in(folder: &str) -> impl Iterator<Item = String> {
    let entries = fs::read_dir(Path::new(FOLDER).join(folder)).into_iter().flatten();
    entries.map(|entry| entry.expect("a file").file_name().display().to_string())
}

impl Sample {
    /// The file's name without its extension.
    pub fn name(&self) -> &str {
        Path::new(&self.path).file_stem().and_then(|stem| stem.to_str()).expect("a name")
    }

    /// Another sample of the same release.
    pub fn related(&self, path: &str) -> Sample {
        sample(&format!("{}/{path}", self.release))
    }

    /// Whether the same release has a sample with this path.
    pub fn has_related(&self, path: &str) -> bool {
        Path::new(FOLDER).join(&self.release).join(path).is_file()
    }

    /// The contents as a script, a lesson or another format.
    pub fn parse<T: FromStr<Err: Debug>>(&self) -> T {
        self.text.parse().expect(&self.path)
    }

    /// The first word and the rest of each line.
    pub fn rows(&self) -> impl Iterator<Item = (&str, &str)> {
        self.text.lines().map(|line| line.split_once(' ').unwrap_or((line, "")))
    }
}

impl Drop for Sample {
    fn drop(&mut self) {
        if thread::panicking() {
            eprintln!("Sample: tests/released/{}", self.path);
        }
    }
}
