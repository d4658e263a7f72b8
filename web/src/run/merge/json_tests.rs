//! JSON is compared by meaning, and a merge invents no value.

use dynamo_scene::json::Reading::{Field, Item, Position};
use dynamo_sim::Seed;
use itertools::Itertools;
use serde_json::{Value as Json, json};

use super::tests::{fork, outcome, version, warnings};
use super::*;

#[test]
fn spelling_is_no_change() {
    let ancestor = r#"{"city":"Zürich","tags":["café"],"lines":[{"p":"tea","q":1.50}]}"#;
    let respelled = r#"{"lines":[{"q":1.50,"p":"tea"}],"city":"Z\u00fcrich","tags":["caf\u00e9"]}"#;
    let edited = ancestor.replace(r#""café""#, r#""café","jam""#);
    assert_eq!(outcome(ancestor, &[respelled, &edited], None), edited);
    assert_eq!(outcome(r#""é""#, &[r#""\u00e9""#, r#""é""#], None), r#""\u00e9""#);
}

#[test]
fn an_array_is_read_only_as_far_as_its_items_tell() {
    for (one, other, field, reading) in [
        ("[{'productId':7,'qty':2}]", "[{'productId':7,'qty':3}]", Some("productId"), Some(Field)),
        ("[{'qty':1,'productId':7}]", "[{'qty':1,'productId':8}]", Some("productId"), Some(Field)),
        ("[{'product':7,'qty':2}]", "[{'qty':3,'product':7}]", Some("product"), Some(Field)),
        (
            "[{'q':1,'p':'a'},{'q':2,'p':'b'}]",
            "[{'q':2,'p':'a'},{'q':1,'p':'b'}]",
            Some("p"),
            Some(Field),
        ),
        ("[{'userId':1,'sku':'a'}]", "[{'userId':1,'sku':'b'}]", Some("sku"), Some(Field)),
        ("[{'x':2,'y':1},{'x':5,'y':5}]", "[{'x':1,'y':2},{'x':5,'y':5}]", Some("x"), None),
        ("[{'x':2,'y':1}]", "[{'x':1,'y':2}]", None, None),
        ("[{'do':'a','done':false}]", "[{'do':'b','done':false}]", None, None),
        ("[8.55,47.37]", "[8.54,47.38]", None, None),
        ("[1,0]", "[0,1]", None, None),
        ("[1,1,2]", "[1,3]", None, None),
        ("[['X',''],['','']]", "[['',''],['','O']]", None, None),
        ("[[1,2]]", "[[1,3],[4,5]]", None, None),
        ("['X','']", "['','O']", None, None),
        ("['Ann',31]", "['Ann',32]", None, None),
        ("['Bob','Rome']", "['Ann','Oslo']", None, None),
        ("['tea','jam']", "['tea','oil']", None, Some(Item)),
    ] {
        let sides = [one, other].map(|it| it.replace('\'', "\""));
        let table = fork("", &[&sides[0], &sides[1]], &Draft::default());
        let array = &table.arrays()[0];
        assert_eq!((array.field.as_deref(), array.reading), (field, reading), "{one} {other}");
        assert!(reading.is_some() || table.text(&Draft::default()).is_err(), "{one} {other}");
    }
}

fn merging(ancestor: &str, [one, other]: [&str; 2]) -> Merging {
    let versions = vec![
        version(9, Some(ancestor), &[]),
        version(1, Some(one), &[0]),
        version(2, Some(other), &[0]),
    ];
    Merging {
        read: versions[0].put,
        key: Key::new("k").expect("a key"),
        ancestry: Rc::new(Ancestry::new(versions, vec![1, 2])),
        draft: Rc::default(),
        is_exercise: false,
    }
}

fn reading(merging: &Merging, array: &str, reading: Reading) -> Merging {
    Merging { draft: merging.with_reading(array, reading).into(), ..merging.clone() }
}

/// The value of a user who takes the first sibling in every open row and then follows each remedy.
/// `None` if a warning remains.
fn advised(merging: &Merging) -> Option<String> {
    let (table, mut draft) = (merging.comparison(), Draft::clone(&merging.draft));
    for (at, row) in table.rows().iter().enumerate() {
        if table.results(&draft)[at].is_none() {
            draft = draft.with(Some(at), Choice::Sibling(table.options(row)[0]));
        }
        let result = table.results(&draft).swap_remove(at).expect("a choice");
        if let Some(effect) = table.effects(row, &result, true).pop() {
            draft = draft.with(Some(at), effect.remedy.1);
        }
    }
    table
        .text(&draft)
        .expect("a choice in every row")
        .filter(|_| warnings(&table, &draft).is_empty())
}

#[test]
fn the_remedies_keep_coordinates_and_grids_in_place() {
    let point =
        merging(r#"{"at":[8.54,47.37]}"#, [r#"{"at":[8.55,47.37]}"#, r#"{"at":[8.54,47.38]}"#]);
    assert_eq!(advised(&point), None);
    for by in [Item, Position] {
        assert_eq!(advised(&reading(&point, "at", by)).as_deref(), Some(r#"{"at":[8.55,47.38]}"#));
    }
    let grid = merging("[[0,0],[0,0]]", ["[[1,0],[0,0]]", "[[0,0],[0,2]]"]);
    assert_eq!(advised(&reading(&grid, "", Position)).as_deref(), Some("[[1,0],[0,2]]"));
    let typed = Some(Choice::Typed("[1,2]".into()));
    assert_eq!(outcome("[0,0]", &["[1,0]", "[0,2]"], typed), "[1,2]");
}

#[test]
fn a_new_reading_keeps_the_choices_for_other_rows() {
    let mut open = merging("{}", [r#"{"at":[1,2,3],"z":1}"#, r#"{"at":[1,2,4],"z":2}"#]);
    let draft = Draft::default().with(Some(0), Choice::Sibling(0));
    open.draft = draft.with(Some(1), Choice::Sibling(1)).into();
    assert_eq!(open.with_reading("at", Position).rows, [(3, Choice::Sibling(1))]);
}

type Draw<'a> = &'a mut dyn FnMut(usize) -> usize;

/// Few distinct values, so that items repeat and fields agree by chance.
fn leaf(kind: usize, draw: Draw<'_>) -> Json {
    match kind {
        0 => json!(draw(5)),
        1 => json!(["é", "a/b", "tea", "jam", "oil", ""][draw(6)]),
        _ => [json!(true), json!(null), json!(0.5), json!("x")][draw(4)].clone(),
    }
}

fn document(depth: usize, draw: Draw<'_>) -> Json {
    let (length, kind) = (2 + draw(2), draw(3));
    let name = ["id", "productId", "p", "name"][draw(4)];
    match draw(if depth == 0 { 1 } else { 4 }) {
        0 => (0..length).map(|_| leaf(kind, draw)).collect(),
        1 => (0..length).map(|_| json!({ name: leaf(kind, draw), "q": leaf(0, draw) })).collect(),
        2 => (0..length).map(|_| document(depth - 1, draw)).collect(),
        _ => json!({ name: leaf(kind, draw), "é": document(depth - 1, draw) }),
    }
}

fn leaves(json: &Json, pointer: &str) -> Vec<String> {
    let within = |name: &dyn std::fmt::Display, part| leaves(part, &format!("{pointer}/{name}"));
    match json {
        Json::Array(items) => items.iter().enumerate().flat_map(|it| within(&it.0, it.1)).collect(),
        Json::Object(fields) => fields.iter().flat_map(|it| within(it.0, it.1)).collect(),
        _ => vec![pointer.into()],
    }
}

/// Whether two items of an array are equal, or agree in a field.
fn repeats(json: &Json, field: &str) -> bool {
    match json {
        Json::Array(items) => {
            !items.iter().map(|it| it.get(field).unwrap_or(it)).all_unique()
                || items.iter().any(|it| repeats(it, field))
        }
        Json::Object(fields) => fields.values().any(|it| repeats(it, field)),
        _ => false,
    }
}

/// As another library would write it: with escapes, spaces and the fields in reverse.
fn respelled(json: &Json) -> String {
    let text = match json {
        Json::Array(items) => format!("[ {} ]", items.iter().map(respelled).join(", ")),
        Json::Object(fields) => {
            let field = |(name, value)| format!("\"{name}\": {}", respelled(value));
            format!("{{{}}}", fields.iter().rev().map(field).join(",\n"))
        }
        leaf => leaf.to_string().replace('/', "\\/"),
    };
    text.replace('é', "\\u00e9")
}

/// The advised values under all readings that are offered for the arrays after the first `skipped`.
fn reachable(merging: &Merging, skipped: usize) -> Vec<Json> {
    let table = merging.comparison();
    let Some(array) = table.arrays().get(skipped) else {
        return advised(merging).iter().map(|it| serde_json::from_str(it).expect(it)).collect();
    };
    let readings = array.offered().iter().map(|it| reading(merging, &array.label, *it));
    readings.flat_map(|it| reachable(&it, skipped + 1)).collect()
}

#[test]
fn changes_to_different_leaves_are_both_kept_by_an_offered_reading() {
    let seeds = dynamo_seeds::seeds(100).count();
    let mut unasked = 0;
    for seed in dynamo_seeds::seeds(100) {
        let mut chance = Seed(seed).draw("documents", &0);
        let draw: Draw<'_> = &mut |below| {
            chance = chance.next();
            chance.below(below as u64) as usize
        };
        let ancestor = document(2, draw);
        let (mut leaves, mut both) = (leaves(&ancestor, ""), ancestor.clone());
        let mut are_new = true;
        let [one, other] = [1, 2].map(|client| {
            let (pointer, mut side) = (leaves.swap_remove(draw(leaves.len())), ancestor.clone());
            let is_text = ancestor.pointer(&pointer).is_some_and(Json::is_string);
            let is_new = draw(3) > 0;
            are_new &= is_new;
            let value = match (is_new, is_text) {
                (true, true) => json!(format!("new{client}")),
                (true, false) => json!(10 + client),
                (false, _) => leaf(is_text.into(), draw),
            };
            for json in [&mut side, &mut both] {
                *json.pointer_mut(&pointer).expect("a leaf") = value.clone();
            }
            side
        });
        let open = merging(&ancestor.to_string(), [&one.to_string(), &respelled(&other)]);
        let case = format!("seed {seed}: {ancestor} became {one} and {other}");
        assert!(reachable(&open, 0).contains(&both), "{case}");
        // Without a choice of reading, the table either warns or is right. But a reused value can
        // also be an item that moved, and no client sees that the ancestor repeated an item.
        let table = open.comparison();
        let mut fields = table.arrays().iter().map(|it| it.field.as_deref().unwrap_or_default());
        let is_clear = are_new && !fields.any(|it| repeats(&ancestor, it));
        if let Some(text) = advised(&open).filter(|_| is_clear) {
            assert_eq!(serde_json::from_str::<Json>(&text).expect(&text), both, "{case}");
            unasked += 1;
        }
    }
    assert!(unasked > seeds / 20, "{unasked}");
}

#[test]
fn a_sum_is_offered_only_where_a_counter_is_plausible() {
    for (field, values, is_counter) in [
        ("updatedAt", "1767000000 1767000050 1767000070", false),
        ("x1", "1767000000 1767000001 1767000002", false),
        ("last_login_time", "900 901 902", false),
        ("port", "8080 8081 9090", false),
        ("ownerId", "7 8 9", false),
        ("year", "2024 2025 2026", false),
        ("limit", "8080 8081 9090", false),
        ("seats", "2 3 4", true),
        ("viewCount", "8080 8081 9090", true),
        ("balance", "1000.00 250.50 900.00", true),
    ] {
        let sides = values.split(' ').map(|it| format!("{{\"{field}\":{it}}}")).collect_vec();
        let said = outcome(&sides[0], &[&sides[1], &sides[2]], Some(Choice::Sibling(0)));
        assert_eq!(said.contains("counter"), is_counter, "{said}");
    }
}

#[test]
fn entries_that_both_sides_appended_are_all_proposed() {
    for entries in [
        "{'from':'ann','text':'Lunch?'} {'from':'bo','text':'Yes'} {'from':'bo','text':'Noon'}",
        "{'from':'ann','text':'Lunch?'} {'from':'ann','text':'Yes'} {'from':'bo','text':'Yes'}",
        "{'date':'05-01','amount':5} {'date':'05-02','amount':7} {'date':'05-02','amount':9}",
        "{'userId':1,'comment':'a'} {'userId':2,'comment':'b'} {'userId':2,'comment':'c'}",
        "{'wer':'ann','sagt':'Essen?'} {'wer':'bo','sagt':'Ja'} {'wer':'bo','sagt':'Gleich'}",
    ] {
        let entries = entries.replace('\'', "\"");
        let (old, one, other) = entries.split(' ').collect_tuple().expect("three entries");
        let sides = [one, other].map(|new| format!("[{old},{new}]"));
        let merged = outcome(&format!("[{old}]"), &[&sides[0], &sides[1]], None);
        assert!(
            [format!("[{old},{one},{other}]"), format!("[{old},{other},{one}]")].contains(&merged),
            "{merged}"
        );
    }
}
