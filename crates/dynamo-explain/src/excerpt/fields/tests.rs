use proptest::prelude::*;

use super::*;

/// The label of a document that replaced the first `parents` of the others, without its mark as an
/// excerpt. `'` stands for `"`.
fn label(own: &str, others: &[&str], parents: usize, room: usize) -> String {
    let others: Vec<String> = others.iter().map(|it| it.replace('\'', "\"")).collect();
    let others: Vec<&str> = others.iter().map(String::as_str).collect();
    let names = ["C", "D"].map(String::from);
    let fields = Fields::between(&own.replace('\'', "\""), &others, &names[..parents]).expect(own);
    let label = fields.fitted(&within_characters(room + 1));
    let braced = label.strip_prefix('{').and_then(|it| it.strip_suffix(", …}"));
    braced.or(label.strip_prefix('…')).expect("the mark of an excerpt").into()
}

#[test]
fn a_document_is_whole_if_it_fits_and_otherwise_marked_as_an_excerpt() {
    let (old, own) =
        (r#"{"token":"abc123","ttl":3600}"#, "{\"token\":\"abc123\",\n  \"ttl\":7200}");
    let fields = Fields::between(own, &[old], &["A".into()]).expect("fields");
    let fields = Fields { document: Value::new(own).ok(), ..fields };
    let labels = [30, 20, 10].map(|room| fields.fitted(&within_characters(room)));
    assert_eq!(labels, [r#"{"token":"abc123", "ttl":7200}"#, "{ttl: 7200, …}", "…ttl: 7200"]);
}

#[test]
fn a_label_names_what_changed() {
    let old = r"{'name':'A, \'B\'}','plan':'free','home':{'city':'Rome'},'cart':['rug'],'at':[1,2],'lines':[{'sku':7,'qty':1}]}";
    for (from, to, room, expected) in [
        ("'free'", "\n 'pro'", 40, "plan: pro"),
        ("free", "pro", 5, "pro"),
        ("Rome", r"S\u00e3o Paulo", 40, "home.city: São Paulo"),
        ("Rome", "Oslo", 12, "city: Oslo"),
        ("rug", "mug", 40, "cart: +mug −rug"),
        ("[1,2]", "[1,3]", 40, "at[1]: 3"),
        ("'qty':1", "'qty':2", 40, "lines.7.qty: 2"),
        ("'plan':'free',", "", 40, "plan: removed"),
        ("'free'", "1,'age':30", 40, "plan: 1, age: 30"),
        ("", "", 16, r#"name: A, "B"}…"#),
        ("Rome", r"R\u006fme", 16, r#"name: A, "B"}…"#),
    ] {
        assert_eq!(label(&old.replace(from, to), &[old], 1, room), expected);
    }
}

#[test]
fn a_merge_shows_what_it_took_from_each_sibling() {
    let courses = ["{'courses':['AI','OS']}", "{'courses':['AI','DB']}", "{'courses':['AI']}"];
    let merge = |room| label("{'courses':['AI','OS','DB']}", &courses, 2, room);
    assert_eq!([30, 10, 5].map(merge), ["courses: +OS +DB", "+OS +DB", "C + D"]);
    let plans = ["{'plan':'pro','seats':1}", "{'plan':'free','seats':2}"];
    let merge = |room| label("{'plan':'pro','seats':2}", &plans, 2, room);
    assert_eq!([30, 13, 10].map(merge), ["plan: pro, seats: 2", "pro, seats: 2", "C + D"]);
}

#[test]
fn a_label_says_how_it_differs_from_a_sibling_with_the_same_edit() {
    let others = ["{'cart':[]}", "{'cart':['mug','rug']}"];
    assert_eq!(label("{'cart':['mug']}", &others, 1, 40), "cart: +mug, no rug");
}

#[test]
fn the_first_version_shows_the_fields_that_change_next() {
    let own = r#"{"c":1,"cart":["rug"]}"#;
    let mut fields = Fields::between(own, &[], &[]).expect("fields");
    fields.keep_changing(own, &[r#"{"c":1,"cart":["rug","mug"]}"#]);
    assert_eq!(fields.fitted(&within_characters(40)), "{cart: [rug], …}");
}

#[test]
fn other_text_has_no_fields() {
    for text in ["{", "{milk, tea}", r#"{"a":1"#, r#"{"a"}"#, "{}"] {
        assert_eq!(Fields::between(text, &["{}"], &[]), None, "{text}");
    }
}

fn document(slots: &[u8]) -> String {
    let word = |at: usize, words: [&'static str; 3]| words[usize::from(slots[at])];
    format!(
        r#"{{"plan":"{}","notifyByMail":{},"notifyByPhone":{},"home":{{"floor":{}}},"work":{{"floor":{}}},"cart":[{}]}}"#,
        word(0, ["free", "professional-monthly", "professional-yearly"]),
        word(1, ["true", "false", "null"]),
        word(2, ["true", "false", "null"]),
        slots[3],
        slots[4],
        word(5, [r#""rug""#, r#""rug","mug""#, r#""rug","lamp""#]),
    )
}

proptest! {
    /// Each version edits an earlier one, or merges two. 22 characters fit a small tile.
    #[test]
    fn different_documents_have_different_labels(
        steps in prop::collection::vec((0..9_usize, 0..9_usize, 0..6_usize, 0..3_u8), 1..6),
        room in 22..60_usize,
    ) {
        let (mut all, mut labels) = (vec![[0; 6]], Vec::<(String, String)>::new());
        for (one, other, slot, value) in steps {
            let mut parents = vec![one % all.len(), other % all.len()];
            parents.truncate(if other < 3 && parents[0] != parents[1] { 2 } else { 1 });
            let mut slots = all[parents[0]];
            match parents[..] {
                [_, other] => slots[slot..].copy_from_slice(&all[other][slot..]),
                _ => slots[slot] = value,
            }
            let order = parents.iter().copied().chain((0..all.len()).filter(|it| !parents.contains(it)));
            let others: Vec<String> = order.map(|it| document(&all[it])).collect();
            let others: Vec<&str> = others.iter().map(String::as_str).collect();
            let names: Vec<String> = parents.iter().map(ToString::to_string).collect();
            let own = document(&slots);
            let label = Fields::between(&own, &others, &names).expect("fields").fitted(&within_characters(room));
            prop_assert!(label.chars().count() <= room);
            let twin = labels.iter().find(|it| it.0 == label && it.1 != own);
            prop_assert!(twin.is_none(), "{own} looks like {twin:?}");
            labels.push((label, own));
            all.push(slots);
        }
    }
}
