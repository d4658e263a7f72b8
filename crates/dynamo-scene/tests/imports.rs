//! Data flows one way through the layout and the stage: their modules have no import cycle.

use std::collections::BTreeMap;
use std::fs;

#[test]
fn the_stage_has_no_import_cycle() {
    assert_no_cycle("stage", ("messages", "scene"));
}

#[test]
fn the_layout_has_no_import_cycle() {
    assert_no_cycle("layout", ("clients", "plan"));
}

/// `known` is one import that exists, to show that imports are recognized.
fn assert_no_cycle(module: &str, known: (&str, &str)) {
    let folder = fs::read_dir(format!("{}/src/{module}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let mut imports: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for path in folder.map(|entry| entry.unwrap().path()).filter(|it| it.is_file()) {
        let source = fs::read_to_string(&path).unwrap();
        let words = |text: &str| -> Vec<String> {
            text.split(|c: char| !c.is_alphanumeric() && c != '_').map(String::from).collect()
        };
        let named = source.split("super::").skip(1).flat_map(|rest| match rest.strip_prefix('{') {
            Some(list) => words(list.split('}').next().unwrap()),
            None => words(rest)[..1].to_vec(),
        });
        imports.insert(path.file_stem().unwrap().to_str().unwrap().into(), named.collect());
    }
    assert!(imports[known.0].contains(&known.1.into()), "imports are recognized");
    while !imports.is_empty() {
        let is_leaf = |names: &[String]| names.iter().all(|it| !imports.contains_key(it));
        let leaf = imports.iter().find(|(_, names)| is_leaf(names)).map(|(name, _)| name.clone());
        let leaf = leaf.unwrap_or_else(|| panic!("a cycle among {:?}", imports.keys()));
        imports.remove(&leaf);
    }
}
