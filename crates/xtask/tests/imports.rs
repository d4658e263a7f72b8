//! Imports inside a crate point one way, and form no cycle.

mod graph;

use std::collections::BTreeSet;
use std::fs;

use graph::{Graph, among, cyclic, imports, in_repository, module_of, modules, paths, top};

const CHECK: &str = "crates/dynamo-check/src";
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
const SUBJECTS: [&str; 17] = [
    "words",
    "tool",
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
    "store",
];

#[test]
fn imports_point_down() {
    let imports = imports(PAGE);
    assert!(imports["page"].contains("state::store"));
    let layer = |top| LAYERS.iter().position(|it| it.contains(&top)).expect("a listed module");
    for (module, used) in &imports {
        for other in used {
            let [from, to] = [top(module), top(other)];
            assert!(from == to || layer(to) < layer(from), "{module} imports {other}");
        }
    }
}

#[test]
fn the_folders_of_the_session_import_one_way() {
    let place =
        |module: &str| SUBJECTS.iter().position(|it| *it == top(module)).expect("a listed folder");
    let imports = imports(SESSION);
    assert!(imports["session"].contains("document::player"));
    for (module, used) in &imports {
        for other in used {
            assert!(place(other) <= place(module), "{module} imports {other}");
        }
    }
}

#[test]
fn dynamo_check_imports_only_from_the_layers_that_its_documentation_allows() {
    let docs = fs::read_to_string(in_repository(CHECK).join("lib.rs")).expect("readable");
    let rows = docs.lines().filter(|it| it.starts_with("//! |")).skip(2);
    let layers: Vec<&str> = rows.filter_map(|it| it.split('|').nth(3)).collect();
    assert_eq!(layers.len(), 4);
    // A name stands for a file and its folder, unless the table lists them separately.
    let layer = |module: &str| {
        let name = top(module);
        let suffix = if module.contains("::") { "/" } else { ".rs" };
        let entries = [format!("`{name}`"), format!("`{name}{suffix}`")];
        layers.iter().position(|row| entries.iter().any(|it| row.contains(it)))
    };
    let modules = modules(CHECK);
    for (module, code) in &modules {
        let own = layer(module);
        assert!(own.is_some(), "{module} is in no layer");
        for path in paths(module, code) {
            let other = module_of(&modules, &path).map_or("lib", String::as_str);
            assert!(layer(other) <= own, "{module} imports {path}");
        }
    }
}

/// The causes decide exemptions, so they must not share a mistake with what explains a run.
#[test]
fn in_dynamo_check_only_the_diagnosis_imports_the_analysis() {
    let modules = modules(CHECK);
    let importers = modules.iter().filter(|(_, code)| code.contains("dynamo_analysis"));
    let importers: BTreeSet<&str> = importers.map(|(module, _)| top(module)).collect();
    assert_eq!(importers, BTreeSet::from(["diagnosis"]));
}

fn assert_no_cycle(place: &str, graph: Graph) {
    assert!(graph.values().any(|used| !used.is_empty()), "{place}: no import was recognized");
    let cyclic = cyclic(graph);
    assert!(cyclic.is_empty(), "{place}: a cycle among {cyclic:#?}");
}

#[test]
fn no_files_import_each_other_in_a_cycle() {
    assert_no_cycle(PAGE, imports(PAGE));
    assert_no_cycle(SESSION, imports(SESSION));
}

#[test]
fn the_top_modules_of_a_crate_have_no_import_cycle() {
    for name in ["core", "merge", "sim", "analysis", "check", "explain", "scene"] {
        assert_no_cycle(name, among(&imports(&format!("crates/dynamo-{name}/src")), ""));
    }
}

#[test]
fn the_layout_and_the_stage_have_no_import_cycle() {
    let imports = imports("crates/dynamo-scene/src");
    for prefix in [
        "layout::",
        "stage::",
        "stage::gestures::",
        "stage::messages::",
        "stage::overview::",
        "stage::parts::",
        "stage::ring::",
        "stage::tiles::",
    ] {
        assert_no_cycle(prefix, among(&imports, prefix));
    }
}
