//! Where files belong, and which may include which.

use std::fs;
use std::path::{Path, PathBuf};

/// Cargo does not look for test files by itself here, so one that no module names would never run.
#[test]
fn every_test_file_is_a_module_of_its_binary() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let list = |folder: &Path| fs::read_dir(folder).into_iter().flatten().flatten();
    let crates = list(&root.join("crates")).map(|entry| entry.path());
    let mut checked = 0;
    for folder in crates.chain([root.join("web")]).map(|package| package.join("tests")) {
        let Ok(main) = fs::read_to_string(folder.join("main.rs")) else { continue };
        for file in list(&folder).map(|entry| entry.file_name().to_string_lossy().into_owned()) {
            let Some(name) = file.strip_suffix(".rs").filter(|name| *name != "main") else {
                continue;
            };
            let line = format!("mod {name};");
            assert!(main.contains(&line), "add `{line}` to {}/main.rs", folder.display());
            checked += 1;
        }
    }
    assert!(checked > 0);
}

fn rust_files(folder: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
    let files = paths.flat_map(|path| if path.is_dir() { rust_files(&path) } else { vec![path] });
    files.filter(|path| path.extension().is_some_and(|extension| extension == "rs")).collect()
}

/// The first string literal of each `include_str!`, `include_bytes!`, `include_dir!` and `include!`.
fn included(source: &str) -> Vec<&str> {
    let macros = ["include_str!", "include_bytes!", "include_dir!", "include!"];
    let calls = macros.into_iter().flat_map(|name| source.split(name).skip(1));
    calls.filter_map(|call| call.split('"').nth(1)).collect()
}

#[test]
fn no_product_includes_a_file_from_tests_and_no_crate_one_from_the_page() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let mut checked = 0;
    for file in ["crates", "web/src"].into_iter().flat_map(|it| rust_files(&root.join(it))) {
        let name = file.strip_prefix(&root).expect("a file of the repository");
        // Tests, and the tool that runs them, may read `tests/`.
        let is_test = name.starts_with("crates/xtask") || name.iter().any(|part| part == "tests");
        for path in included(&fs::read_to_string(&file).expect("a source file")) {
            let is_in = |folder| path.split('/').any(|part| part == folder);
            let is_wrong = is_in("tests") && !is_test || is_in("web") && name.starts_with("crates");
            assert!(!is_wrong, "{} includes {path}: move that file to it", name.display());
            checked += 1;
        }
    }
    assert!(checked > 0);
}
