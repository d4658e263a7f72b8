//! Imports in the page and its state point down, and no files import each other in a cycle.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

const PAGE: &str = "web/src";
const SESSION: &str = "crates/dynamo-session/src";

const LAYERS: [&[&str]; 6] = [
    &["kit"],
    &["platform", "words"],
    &["state"],
    &["adapters", "parts"],
    &["lesson", "stage", "timeline", "panels", "views"],
    &["page"],
];

/// The modules of the session. Each imports only those before it.
const SUBJECTS: [&str; 15] = [
    "words",
    "trace",
    "commands",
    "status",
    "merge",
    "selection",
    "tour",
    "course",
    "document",
    "session",
    "storage",
    "shown",
    "host",
    "files",
    "address",
];

/// Collects the code of each module, without its tests, under names such as `trace::index`.
fn read(folder: &Path, prefix: &str, modules: &mut BTreeMap<String, String>) {
    for entry in fs::read_dir(folder).expect("a folder") {
        let path = entry.expect("an entry").path();
        let name = format!("{prefix}{}", path.file_stem().expect("a name").display());
        if path.is_dir() {
            read(&path, &format!("{name}::"), modules);
        } else {
            let text = fs::read_to_string(&path).expect("a source file");
            modules.insert(name, text.split("#[cfg(test)]").next().unwrap_or_default().into());
        }
    }
}

/// The paths that follow a prefix, with lists in braces expanded.
fn paths(code: &str, prefix: &str) -> Vec<String> {
    let expand = |rest: &str| {
        let end = rest.find(|c: char| !c.is_alphanumeric() && c != '_' && c != ':');
        let (path, rest) = rest.split_at(end.unwrap_or(0));
        let list = rest.strip_prefix('{').and_then(|it| it.split('}').next()).unwrap_or_default();
        list.split(',').map(|item| format!("{path}{}::", item.trim())).collect::<Vec<_>>()
    };
    code.split(prefix).skip(1).flat_map(expand).collect()
}

/// What each module imports, apart from the modules that it is a part of.
fn imports(folder: &str) -> BTreeMap<String, BTreeSet<String>> {
    let mut modules = BTreeMap::new();
    read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(folder), "", &mut modules);
    let is_in = |path: &str, module: &str| path.starts_with(&format!("{module}::"));
    let of = |(name, code): (&String, &String)| {
        let parent = name.rsplit_once("::").map_or("", |(parent, _)| parent);
        let siblings = paths(code, "super::").into_iter().map(|it| format!("{parent}::{it}"));
        let children = paths(code, "\nmod ").into_iter().map(|it| format!("{name}::{it}"));
        let all = paths(code, "crate::").into_iter().chain(siblings).chain(children);
        let used = all.filter_map(|path| modules.keys().rfind(|it| is_in(&path, it)).cloned());
        (name.clone(), used.filter(|it| it != name && !is_in(name, it)).collect())
    };
    modules.iter().map(of).collect()
}

#[test]
fn imports_point_down() {
    let imports = imports(PAGE);
    assert!(imports["page"].contains("state::store"));
    let layer = |top| LAYERS.iter().position(|it| it.contains(&top)).expect("a listed module");
    for (module, used) in &imports {
        for other in used {
            let [from, to] = [module, other].map(|it| it.split("::").next().unwrap_or_default());
            assert!(from == to || layer(to) < layer(from), "{module} imports {other}");
        }
    }
}

#[test]
fn the_folders_of_the_session_import_one_way() {
    let place = |module: &str| {
        let folder = module.split("::").next().unwrap_or_default();
        SUBJECTS.iter().position(|it| *it == folder).expect("a listed folder")
    };
    let imports = imports(SESSION);
    assert!(imports["session"].contains("document::player"));
    for (module, used) in &imports {
        for other in used {
            assert!(place(other) <= place(module), "{module} imports {other}");
        }
    }
}

fn assert_no_cycle(mut left: BTreeMap<String, BTreeSet<String>>) {
    while !left.is_empty() {
        let names: BTreeSet<String> = left.keys().cloned().collect();
        left.retain(|_, used| !used.is_disjoint(&names));
        assert!(left.len() < names.len(), "a cycle among {names:?}");
    }
}

#[test]
fn no_files_import_each_other_in_a_cycle() {
    assert_no_cycle(imports(PAGE));
    assert_no_cycle(imports(SESSION));
}
