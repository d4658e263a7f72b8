//! Cargo does not look for test files by itself here, so one that no module names would never run.

use std::fs;
use std::path::Path;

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
