//! Inside a crate the rooms, its top modules, use each other in one direction: no loop of imports
//! ties them together.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

/// What each room uses.
type Rooms = BTreeMap<String, BTreeSet<String>>;

fn read(path: &Path) -> String {
    let text = fs::read_to_string(path).unwrap_or_else(|error| panic!("{path:?}: {error}"));
    let code = text.split("#[cfg(test)]").next().unwrap_or_default();
    code.lines().filter(|line| !line.trim_start().starts_with("//")).collect::<Vec<_>>().join("\n")
}

fn files(path: PathBuf) -> Vec<PathBuf> {
    let Ok(folder) = fs::read_dir(&path) else { return vec![path] };
    folder.flat_map(|entry| files(entry.expect("readable").path())).collect()
}

/// The names in a piece of code.
fn names(code: &str) -> impl Iterator<Item = &str> {
    code.split(|c: char| !c.is_alphanumeric() && c != '_').filter(|name| !name.is_empty())
}

/// The names behind `crate::`, alone or in braces.
fn used(code: &str) -> BTreeSet<&str> {
    let after = code.split("crate::").skip(1);
    after
        .flat_map(|rest| match rest.strip_prefix('{') {
            Some(rest) => {
                let list = rest.split(';').next().unwrap_or_default();
                list.split(',').filter_map(|part| names(part).next()).collect::<Vec<_>>()
            }
            None => names(rest).take(1).collect(),
        })
        .collect()
}

fn rooms(name: &str) -> Rooms {
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("../crates").join(name).join("src");
    let door = read(&source.join("lib.rs"));
    let modules: BTreeSet<&str> =
        door.lines().filter_map(|line| line.strip_suffix(';')?.split("mod ").nth(1)).collect();
    // What the door names again belongs to the room that it comes from.
    let mut homes: BTreeMap<&str, &str> = modules.iter().map(|it| (*it, *it)).collect();
    for shared in door.split("pub use ").skip(1).map(|it| it.split(';').next().unwrap_or_default())
    {
        let mut parts = names(shared);
        let Some(room) = parts.next().filter(|room| modules.contains(room)) else { continue };
        for name in parts {
            homes.entry(name).or_insert(room);
        }
    }
    let uses = |room: &&str| {
        let door = source.join(format!("{room}.rs"));
        let inside = files(source.join(room)).into_iter().filter(|file| file.is_file());
        let all = inside.chain([door]).filter(|file| !file.ends_with("tests.rs"));
        let code: String = all.map(|file| read(&file)).collect();
        let others = used(&code).into_iter().filter_map(|name| homes.get(name).copied());
        let others = others.filter(|other| other != room).map(str::to_string).collect();
        (room.to_string(), others)
    };
    modules.iter().map(uses).collect()
}

/// Takes away whoever needs nobody that is left, until nobody goes.
fn tied(mut rooms: Rooms) -> Rooms {
    loop {
        let left: BTreeSet<String> = rooms.keys().cloned().collect();
        rooms.retain(|_, uses| uses.iter().any(|other| left.contains(other)));
        if rooms.len() == left.len() {
            return rooms;
        }
    }
}

#[test]
fn no_loop_of_imports_ties_rooms_together() {
    for name in ["dynamo-core", "dynamo-sim", "dynamo-check", "dynamo-scene"] {
        let rooms = rooms(name);
        assert!(rooms.values().any(|uses| !uses.is_empty()), "{name}: nobody uses anybody");
        let tied = tied(rooms);
        assert!(tied.is_empty(), "{name}: these use each other in a circle: {tied:#?}");
    }
}

#[test]
fn a_loop_is_found() {
    let room = |uses: &[&str]| uses.iter().map(|it| it.to_string()).collect();
    let rooms = [("a", room(&["b"])), ("b", room(&["c"])), ("c", room(&["b"])), ("d", room(&[]))];
    let rooms: Rooms = rooms.into_iter().map(|(name, uses)| (name.to_string(), uses)).collect();
    assert_eq!(tied(rooms).into_keys().collect::<Vec<_>>(), ["a", "b", "c"]);
}

#[test]
fn dynamo_check_imports_only_from_the_layers_that_its_documentation_allows() {
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("../crates/dynamo-check/src");
    let docs = fs::read_to_string(source.join("lib.rs")).expect("readable");
    let rows = docs.lines().filter(|it| it.starts_with("//! |")).skip(2);
    let layers: Vec<&str> = rows.filter_map(|it| it.split('|').nth(3)).collect();
    assert_eq!(layers.len(), 4);
    // A name stands for a file and its folder, unless the table lists them separately.
    let layer = |name: &str, suffix: &str| {
        let entries = [format!("`{name}`"), format!("`{name}{suffix}`")];
        layers.iter().position(|row| entries.iter().any(|it| row.contains(it)))
    };
    for file in files(source.clone()).into_iter().filter(|it| !it.ends_with("tests.rs")) {
        let path = file.strip_prefix(&source).expect("inside");
        let module = names(path.to_str().expect("UTF-8")).next().expect("a name");
        let own = layer(module, if path.iter().count() > 1 { "/" } else { ".rs" });
        assert!(own.is_some(), "{path:?} is in no layer");
        for name in used(&read(&file)) {
            assert!(layer(name, ".rs").or(layer("lib", "")) <= own, "{path:?} imports {name}");
        }
    }
}
