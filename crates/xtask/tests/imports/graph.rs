//! Reads which module of a crate imports which.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

/// What each module imports, under names such as `trace::index`.
pub type Graph = BTreeMap<String, BTreeSet<String>>;

pub fn in_repository(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)
}

/// The code of each module in a folder, without its comments and tests.
pub fn modules(folder: &str) -> BTreeMap<String, String> {
    let mut modules = BTreeMap::new();
    read(&in_repository(folder), "", &mut modules);
    modules
}

fn read(folder: &Path, prefix: &str, modules: &mut BTreeMap<String, String>) {
    for entry in fs::read_dir(folder).expect("a folder") {
        let path = entry.expect("an entry").path();
        let stem = path.file_stem().expect("a name");
        if stem == "tests" {
            continue;
        }
        let name = format!("{prefix}{}", stem.display());
        if path.is_dir() {
            read(&path, &format!("{name}::"), modules);
        } else if path.extension().is_some_and(|it| it == "rs") {
            let text = fs::read_to_string(&path).expect("a source file");
            let code = text.split("#[cfg(test)]").next().unwrap_or_default();
            let lines = code.lines().filter(|line| !line.trim_start().starts_with("//"));
            modules.insert(name, lines.collect::<Vec<_>>().join("\n"));
        }
    }
}

/// The first name of a path.
pub fn top(path: &str) -> &str {
    path.split("::").next().unwrap_or_default()
}

fn is_in(path: &str, module: &str) -> bool {
    path == module || path.starts_with(&format!("{module}::"))
}

/// The innermost module that a path leads into.
pub fn module_of<'a>(modules: &'a BTreeMap<String, String>, path: &str) -> Option<&'a String> {
    modules.keys().rfind(|module| is_in(path, module))
}

/// The path that `text` starts with, or one for each item if it ends with a list in braces.
fn expand(text: &str) -> Vec<String> {
    let end = text.find(|c: char| !c.is_alphanumeric() && c != '_' && c != ':');
    let (path, rest) = text.split_at(end.unwrap_or(text.len()));
    if !rest.starts_with('{') {
        return vec![path.into()];
    }
    let mut paths = Vec::new();
    let mut depth = 0;
    for (index, character) in rest.char_indices() {
        match character {
            '{' => depth += 1,
            '}' if depth == 1 => break,
            '}' => depth -= 1,
            _ => {}
        }
        if depth == 1 && matches!(character, '{' | ',') {
            let items = expand(rest[index + 1..].trim_start());
            paths.extend(items.iter().filter(|it| !it.is_empty()).map(|it| format!("{path}{it}")));
        }
    }
    paths
}

/// A path that is written in `module`, from the root of the crate.
fn absolute(module: &str, path: &str) -> String {
    let mut names: Vec<&str> = module.split("::").collect();
    for name in path.split("::") {
        match name {
            "crate" => names.clear(),
            "super" => _ = names.pop(),
            _ => names.push(name),
        }
    }
    names.join("::")
}

/// The paths in a module's code that start with `crate` or `super`, from the root of the crate.
pub fn paths(module: &str, code: &str) -> Vec<String> {
    let starts = code.match_indices("crate::").chain(code.match_indices("super::"));
    let starts = starts.map(|(start, _)| start).filter(|start| !code[..*start].ends_with("::"));
    starts.flat_map(|start| expand(&code[start..])).map(|path| absolute(module, &path)).collect()
}

/// What each module imports, apart from the modules that it is a part of. An item that `lib.rs`
/// re-exports belongs to the module that it comes from.
pub fn imports(folder: &str) -> Graph {
    let modules = modules(folder);
    let root = modules.get("lib").map_or("", String::as_str);
    let exports: Vec<String> = root.split("pub use ").skip(1).flat_map(expand).collect();
    let exporter_of = |path: &str| {
        let export = exports.iter().find(|it| it.rsplit("::").next() == Some(top(path)))?;
        module_of(&modules, export)
    };
    let mut graph = Graph::new();
    for (name, code) in &modules {
        let children = code.split("\nmod ").skip(1).flat_map(expand);
        let all = paths(name, code).into_iter().chain(children.map(|it| absolute(name, &it)));
        let used = all.filter_map(|path| module_of(&modules, &path).or_else(|| exporter_of(&path)));
        graph.insert(name.clone(), used.filter(|it| !is_in(name, it)).cloned().collect());
    }
    graph
}

/// The imports among the modules directly behind a prefix, such as `stage::`. Each stands for its
/// submodules too.
pub fn among(imports: &Graph, prefix: &str) -> Graph {
    let part_of = |module: &String| module.strip_prefix(prefix).map(|it| top(it).to_owned());
    let mut graph = Graph::new();
    for (module, used) in imports {
        let Some(part) = part_of(module) else { continue };
        let others = used.iter().filter_map(part_of).filter(|other| *other != part);
        graph.entry(part.clone()).or_default().extend(others);
    }
    graph
}

/// The modules that are in a cycle or import one.
pub fn cyclic(mut graph: Graph) -> Graph {
    loop {
        let left: BTreeSet<String> = graph.keys().cloned().collect();
        graph.retain(|_, used| !used.is_disjoint(&left));
        if graph.len() == left.len() {
            return graph;
        }
    }
}

#[test]
fn paths_are_read_from_the_root_of_the_crate() {
    let code = "use crate::{a::{B, C}, d};\nuse super::e;\nfn f() { super::super::g::h() }";
    assert_eq!(paths("x::y", code), ["a::B", "a::C", "d", "x::e", "g::h"]);
}

#[test]
fn a_cycle_is_found() {
    let imports = [("a", "b"), ("b", "c"), ("c", "b"), ("d", "e")];
    let graph = imports.map(|(from, to)| (from.into(), [to.into()].into()));
    assert_eq!(cyclic(graph.into()).into_keys().collect::<Vec<_>>(), ["a", "b", "c"]);
}
