//! Data flows one way through the layout and the stage: neither their folders nor the modules in
//! one folder have an import cycle.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

#[test]
fn the_stage_has_no_import_cycle() {
    assert_no_cycle("stage", ("messages", "ring"));
    assert_no_cycle("stage/parts", ("scene", "chip"));
    assert_no_cycle("stage/ring", ("walk", "MOST_ITEMS"));
    assert_no_cycle("stage/messages", ("crowd", "flight"));
    assert_no_cycle("stage/tiles", ("tile", "card"));
    assert_no_cycle("stage/overview", ("legend", "look"));
    assert_no_cycle("stage/gestures", ("knife", "lasso"));
}

#[test]
fn the_layout_has_no_import_cycle() {
    assert_no_cycle("layout", ("clients", "plan"));
}

fn files(folder: &Path) -> impl Iterator<Item = PathBuf> {
    let paths = fs::read_dir(folder).into_iter().flatten().map(|entry| entry.unwrap().path());
    paths.filter(|path| path.is_file())
}

/// The source of a module with that of its submodules.
fn whole_source(file: &Path) -> String {
    let parts: String = files(&file.with_extension("")).map(|part| whole_source(&part)).collect();
    fs::read_to_string(file).unwrap() + &parts
}

/// The names that follow a prefix.
fn named(source: &str, prefix: &str) -> Vec<String> {
    let words = |text: &str| -> Vec<String> {
        text.split(|c: char| !c.is_alphanumeric() && c != '_').map(String::from).collect()
    };
    let named = source.split(prefix).skip(1).flat_map(|rest| match rest.strip_prefix('{') {
        Some(list) => words(list.split('}').next().unwrap()),
        None => words(rest)[..1].to_vec(),
    });
    named.collect()
}

/// `known` is one import that exists, to show that imports are recognized.
fn assert_no_cycle(module: &str, known: (&str, &str)) {
    let absolute = format!("crate::{}::", module.replace('/', "::"));
    let mut imports: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for path in files(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src").join(module)) {
        let name = path.file_stem().unwrap().display().to_string();
        let mut used = named(&fs::read_to_string(&path).unwrap(), "super::");
        used.extend(named(&whole_source(&path), &absolute));
        used.retain(|other| *other != name);
        imports.insert(name, used);
    }
    assert!(imports[known.0].contains(&known.1.into()), "imports are recognized");
    while !imports.is_empty() {
        let is_leaf = |names: &[String]| names.iter().all(|it| !imports.contains_key(it));
        let leaf = imports.iter().find(|(_, names)| is_leaf(names)).map(|(name, _)| name.clone());
        let leaf = leaf.unwrap_or_else(|| panic!("a cycle among {:?}", imports.keys()));
        imports.remove(&leaf);
    }
}
