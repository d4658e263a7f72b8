//! The reminders and comparisons that released versions stored or shared.

use dynamo_session::address::options::with_options;
use dynamo_session::session::{Branching, Session};
use dynamo_session::storage::library::{Scope, Storage};
use dynamo_session::storage::workspace::Arrival;
use dynamo_sim::history::Place;
use dynamo_sim::history::link::Link;
use dynamo_testkit::released::{sample, samples};
use serde_json::Value;

use super::browser::{Fake, Tab};

fn reloaded(tab: &Value) -> Session {
    let storage = Fake::default();
    for (scope, area) in [(Scope::Browser, "local"), (Scope::Tab, "session")] {
        for (name, text) in tab[area].as_object().expect(area) {
            storage.write(scope, name.strip_prefix("dynamo.").unwrap(), text.as_str().unwrap());
        }
    }
    Tab::load(storage, tab["hash"].as_str().unwrap(), Arrival::Reload).session
}

/// Both are stored as hashes: a changed one of a question would lose its reminder, and a changed
/// one of a result would bring back a reminder that Undo has withdrawn.
#[test]
fn questions_and_results_keep_their_reminders() {
    // a14a735 does not list its steps, so only the browser tests read it.
    for stored in samples("browser/*reminders.json").filter(|sample| sample.release != "a14a735") {
        let tab: Value = stored.parse();
        let session = reloaded(&tab);
        assert!(session.document.outline().has_questions());
        let steps: Value = session.unchecked_answers().iter().map(|it| it.step + 1).collect();
        assert_eq!(steps, tab["unchecked"]);
    }
}

#[test]
fn links_compare_their_run_with_each_kind_of_variant() {
    let compared = |hash: &str| {
        let document =
            with_options(Tab::first().follow(hash).session.clone(), hash).document.clone();
        let script = Link::read(hash).unwrap().unwrap().script;
        let other = document.comparison.as_ref().expect("a comparison");
        let variant = document.variant().expect("a variant");
        assert_eq!(*document.run.get().script(), script);
        assert_eq!(other.run.get().script().lines, script.lines);
        assert!(variant.differs_from(&script) && !variant.differs_from(other.run.get().script()));
        variant.name()
    };
    assert_eq!(
        sample("73df82c/compare-links.txt").text.lines().map(compared).collect::<Vec<_>>(),
        [
            "sloppy quorum",
            "hinted handoff",
            "siblings",
            "strict quorum",
            "no hinted handoff",
            "last write wins",
            "R = 1, W = 3"
        ]
    );
}

/// The release stored both runs, but not that they were side by side.
#[test]
fn stored_branches_can_be_compared_again() {
    let session = reloaded(&sample("73df82c/browser/branch-comparison.json").parse());
    let document = session.reduce(Branching::Compare(Place::Trunk)).document.clone();
    let original = &document.comparison.as_ref().expect("a comparison").run;
    let [original, branch] = [original, &document.run].map(|run| run.get().script().lines.clone());
    assert_eq!((&original[..], branch.len()), (&branch[..1], 3));
}

#[test]
fn a_lesson_file_with_a_byte_order_mark_keeps_the_id_of_its_results() {
    let decoded = "# A\n\nText.\n\n```dynamo\nput cart milk\n```\n\n## B\n\nText.\n";
    let id = format!("md={}", dynamo_core::wire::hash(format!("\u{feff}{decoded}").as_str()).0);
    // Its sizes in UTF-8 and in UTF-16.
    for size in [decoded.len() + 3, 2 * decoded.len() + 2] {
        let mut tab = Tab::first();
        let session =
            dynamo_session::files::opened(&mut tab.workspace, &tab.session, decoded, size);
        assert_eq!(*session.unwrap().document.study().unwrap().id, id);
    }
}
