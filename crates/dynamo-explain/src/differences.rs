//! The differences between two runs, each side in words.

use dynamo_analysis::compare::Aspect;
use dynamo_analysis::letters::{Letters, is_own_label};
use dynamo_core::{Key, NodeId, RequestId, Store, Versions};
use dynamo_sim::trace::{Access, Ended, Started};
use dynamo_sim::view::{NodeView, RequestView};
use dynamo_sim::{View, english};

use crate::phrases::{Names, listed, machines, shortened, tone};

/// The most characters of a value in a cell.
const VALUE: usize = 24;

/// What it is, as the head of a row; the act of an operation is that of either run.
pub fn name(aspect: &Aspect, one: &View, other: &View) -> String {
    match aspect {
        Aspect::Setting(_) => "Setting".into(),
        Aspect::Links => "Links".into(),
        Aspect::Process(node) => one.name(*node),
        Aspect::Machine(node) => format!("Faults on {}", one.name(*node)),
        Aspect::Opinions(node) => format!("{} suspects", one.name(*node)),
        Aspect::Members(node) => format!("{} knows of", one.name(*node)),
        Aspect::Replica(node, key) => {
            format!("{} on {}", shortened(key.as_str(), VALUE), one.name(*node))
        }
        Aspect::Hint(node, owner, key) => format!(
            "Hint on {node} for {owner}: {key}",
            node = one.name(*node),
            owner = one.name(*owner),
            key = shortened(key.as_str(), VALUE)
        ),
        Aspect::Operation(request) => {
            let begun = one.requests.get(request).or_else(|| other.requests.get(request));
            let what = begun.map(|it| what(&it.started)).unwrap_or_default();
            format!("{request} {what}")
        }
    }
}

/// How it is in one of the runs.
pub fn state(aspect: &Aspect, view: &View, letters: &Letters) -> String {
    let names = Names::of(view);
    let of = |node: &NodeId| view.nodes.get(node).map(|node| &**node);
    let slot = |node: &NodeId, store, key: &Key| {
        let slot = dynamo_core::Slot { store, key: key.clone() };
        held(of(node).and_then(|it| it.disk.get(&slot)), key, letters, names)
    };
    match aspect {
        Aspect::Setting(at) => view.settings.all()[*at].to_string(),
        Aspect::Links => links(view),
        Aspect::Process(node) => match of(node).map(NodeView::is_up) {
            Some(true) => "up".into(),
            Some(false) => "down".into(),
            None => "absent".into(),
        },
        Aspect::Machine(node) => {
            let signs = of(node).map(machines::signs).unwrap_or_default();
            let words: Vec<String> = signs.into_iter().map(|sign| sign.word).collect();
            if words.is_empty() { "normal".into() } else { words.join(", ") }
        }
        Aspect::Opinions(node) => {
            let suspects = of(node).map(|it| it.suspects.keys().copied().collect());
            let suspects: Vec<NodeId> = suspects.unwrap_or_default();
            if suspects.is_empty() { "none".into() } else { listed(&suspects) }
        }
        Aspect::Members(node) => {
            let known = view.membership(*node);
            let heard = english::counted(known.history.len(), "change");
            format!("{heard}, {} in effect", known.age())
        }
        Aspect::Replica(node, key) => slot(node, Store::Main, key),
        Aspect::Hint(node, owner, key) => slot(node, Store::Hints(*owner), key),
        Aspect::Operation(request) => match view.requests.get(request) {
            None => "not started".into(),
            Some(it) => became(it, letters, names),
        },
    }
}

/// The act of an operation: `put cart “milk”`.
fn what(started: &Started) -> String {
    let key = shortened(started.key.as_str(), VALUE);
    match &started.access {
        Access::Get { .. } => format!("get {key}"),
        Access::Put { value: Some(value), .. } => format!("put {key} {}", quoted(value.as_str())),
        Access::Put { value: None, .. } => format!("delete {key}"),
    }
}

fn quoted(value: &str) -> String {
    format!("“{}”", shortened(value, VALUE))
}

fn links(view: &View) -> String {
    let (cut, slow) = (view.links.cuts.iter().count(), view.links.clogs.iter().count());
    match (cut, slow) {
        (0, 0) if view.links.are_well() => "normal".into(),
        (0, 0) => "some have custom settings".into(),
        (cut, 0) => format!("{cut} blocked"),
        (0, slow) => format!("{slow} clogged"),
        (cut, slow) => format!("{cut} blocked, {slow} clogged"),
    }
}

/// What is held of a key: letters if it is the one that has them, and values.
fn held(versions: Option<&Versions>, key: &Key, letters: &Letters, names: Names<'_>) -> String {
    let versions = versions.into_iter().flat_map(Versions::siblings);
    spelled_out(versions.map(|(_, it)| (it.request, it.text())), key, letters, names)
}

fn spelled_out<'a>(
    siblings: impl Iterator<Item = (RequestId, Option<&'a str>)>,
    key: &Key,
    letters: &Letters,
    names: Names<'_>,
) -> String {
    let words = siblings.map(|(request, text)| {
        let value = text.map_or_else(|| "deleted".into(), quoted);
        let number = letters.index(request).filter(|_| letters.is_about(key));
        match number.map(|number| names.version(request, number)) {
            Some(name) if is_own_label(&name, text.unwrap_or_default()) => name,
            Some(name) => format!("{name} {value}"),
            None => value,
        }
    });
    let words: Vec<String> = words.collect();
    if words.is_empty() { "nothing".into() } else { words.join(", ") }
}

/// What has become of an operation.
fn became(view: &RequestView, letters: &Letters, names: Names<'_>) -> String {
    match view.ended.as_ref().map(|(_, ended, _)| ended) {
        None => "in progress".into(),
        Some(Ended::Found { siblings }) => {
            let found = siblings.iter().map(|it| (it.request, it.text()));
            format!(
                "{}: {}",
                tone(&Ended::Stored).name(),
                spelled_out(found, &view.started.key, letters, names)
            )
        }
        Some(ended) => crate::phrases::setback(ended).unwrap_or(tone(ended).name()).into(),
    }
}

#[cfg(test)]
mod tests {
    use dynamo_analysis::compare::differences;
    use dynamo_testkit::{at, run};

    use super::*;

    const SCRIPT: &str = "dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=7\n\
        at 1s c1.1 put cart \"milk\" via n1\nat 2s c1.2 get cart via n1\nuntil 8s\n";

    fn rows(one: &View, other: &View) -> Vec<(String, String, String)> {
        let key = Key::new("cart").expect("short");
        let letters = Letters::of(one, Some(&key));
        let row = |it: &Aspect| {
            (name(it, one, other), state(it, one, &letters), state(it, other, &letters))
        };
        differences(one, other).iter().map(row).collect()
    }

    #[test]
    fn a_run_does_not_differ_from_itself_at_any_place() {
        let (one, other) = (run(SCRIPT), run(SCRIPT));
        for millis in (0..4_000).step_by(37) {
            assert_eq!(differences(&at(&one, millis), &at(&other, millis)), []);
        }
    }

    #[test]
    fn a_crash_shows_in_the_node_its_replicas_and_what_is_believed_and_nowhere_before() {
        let (one, other) = (run(SCRIPT), run(&SCRIPT.replace("at 1s", "at 500ms crash n5\nat 1s")));
        assert_eq!(differences(&at(&one, 499), &at(&other, 499)), []);
        let first = [Aspect::Process(NodeId(5))];
        assert_eq!(differences(&at(&one, 600), &at(&other, 600)), first);
        let rows = rows(&at(&one, 1_500), &at(&other, 1_500));
        let has = |name: &str, one: &str, other: &str| {
            let row = (name.to_string(), one.to_string(), other.to_string());
            assert!(rows.contains(&row), "{row:?} in {rows:?}");
        };
        has("n5", "up", "down");
        has("cart on n5", "A “milk”", "nothing");
        has("n1 suspects", "none", "n5");
        assert!(rows.iter().any(|(name, ..)| name.starts_with("Hint on n")), "{rows:?}");
    }

    #[test]
    fn settings_links_and_what_became_of_operations_differ_in_words() {
        let other = "at 500ms set w=3\nat 600ms cut n1 n2 from n3 n4 n5\nat 1s";
        let (one, other) = (run(SCRIPT), run(&SCRIPT.replace("at 1s", other)));
        let rows = rows(&at(&one, 1_900), &at(&other, 1_900));
        assert_eq!(rows[0], ("Setting".into(), "w=2".into(), "w=3".into()));
        assert_eq!(rows[1].0, "Links");
        assert_eq!((rows[1].1.as_str(), rows[1].2.as_str()), ("normal", "12 blocked"));
        let last = rows.last().expect("the put");
        assert_eq!(last.0, "c1.1 put cart “milk”");
        assert_ne!(last.1, last.2);
        assert_eq!(last.1, "ok");
    }

    #[test]
    fn an_operation_of_one_run_alone_is_not_begun_in_the_other() {
        let more = SCRIPT.replace("at 2s", "at 1500ms c2.1 put cart \"tea\" context none\nat 2s");
        let (one, other) = (run(SCRIPT), run(&more));
        let rows = rows(&at(&one, 4_000), &at(&other, 4_000));
        let of = |name: &str| rows.iter().find(|row| row.0 == name).cloned().expect("a row");
        assert_eq!(of("c2.1 put cart “tea”").1, "not started");
        let get = of("c1.2 get cart");
        assert_eq!(get.1, "ok: A “milk”");
        assert!(get.2.contains("“milk”") && get.2.contains("“tea”"), "{get:?}");
    }
}
