//! Imports inside a crate point one way, and form no cycle.

mod graph;

use std::collections::BTreeSet;
use std::fs;

use graph::{Graph, among, cyclic, imports, in_repository, module_of, modules, paths, top};

const CHECK: &str = "crates/dynamo-check/src";
const PAGE: &str = "web/src";
const SESSION: &str = "crates/dynamo-session/src";

const LAYERS: &[&[&str]] = &[
    &["kit"],
    &["platform", "words"],
    &["state"],
    &["adapters", "parts"],
    &["stage", "timeline", "views"],
    &["totals"],
    &[
        "checks",
        "comparison",
        "editor",
        "faults",
        "inspector",
        "laboratory",
        "log",
        "merge",
        "settings",
        "share",
        "status",
    ],
    &["cluster", "explanation"],
    &["advice", "risks"],
    &["request", "tour"],
    &["lesson"],
    &["page"],
];

/// The modules of the session. Each imports only those before it.
const SUBJECTS: &[&str] = &[
    "words",
    "tool",
    "trace",
    "notices",
    "commands",
    "request_form",
    "status",
    "merge",
    "selection",
    "tour",
    "course",
    "document",
    "overlays",
    "playback",
    "viewing",
    "navigation",
    "teaching",
    "input",
    "touring",
    "session",
    "storage",
    "shown",
    "host",
    "files",
    "address",
    "store",
];

/// The most methods that `Session` may have, with those that it lends from `Playback`.
const MOST_SESSION_METHODS: usize = 160;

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
    assert!(imports["session"].contains("playback"));
    for (module, used) in &imports {
        for other in used {
            assert!(place(other) <= place(module), "{module} imports {other}");
        }
    }
}

/// A method of `Session` in an owner's folder would hide a cycle from the test above.
#[test]
fn only_the_reducer_implements_the_session_and_no_owner_names_it() {
    let place = |name| SUBJECTS.iter().position(|it| *it == name);
    for (module, code) in &modules(SESSION) {
        let names_session = code.split(|c: char| !c.is_alphanumeric()).any(|it| it == "Session");
        if module != "lib" && place(top(module)) < place("session") {
            assert!(!names_session, "{module} names Session");
        }
        let implements_session = code.contains("impl Session");
        assert!(!implements_session || top(module) == "session", "{module} implements Session");
    }
}

/// The methods in the blocks `impl NAME` of a module, whose lines begin with `prefix`.
fn count_methods(code: &str, name: &str, prefix: &str) -> usize {
    let heading = format!("impl {name} {{");
    let blocks = code.split(&heading).skip(1).filter_map(|rest| rest.split("\n}").next());
    let is_method = |line: &&str| line.starts_with(prefix) && line.contains("fn ");
    blocks.flat_map(str::lines).filter(is_method).count()
}

#[test]
fn the_session_stays_short() {
    let modules = modules(SESSION);
    let own: usize = modules.values().map(|code| count_methods(code, "Session", "    ")).sum();
    let lent: usize =
        modules.values().map(|code| count_methods(code, "Playback", "    pub fn")).sum();
    assert!(own > 0 && lent > 0, "no method was recognized");
    assert!(own + lent <= MOST_SESSION_METHODS, "{own} methods of its own, and {lent} of Playback");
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
