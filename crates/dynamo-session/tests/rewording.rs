//! A built-in lesson or example can be reworded without harm to what users have stored.
#![cfg(not(target_arch = "wasm32"))]

use dynamo_session::course::results::Results;
use dynamo_session::session::{Action, Session};
use dynamo_session::storage::library::StoredDocument;
use dynamo_session::tour::examples;
use dynamo_sim::Script;
use dynamo_testkit::released::{Sample, sample, samples};

use crate::integration::driver::{asked, opened};

/// The score of a built-in lesson, once the record under its name has been read.
fn score(name: &str, record: &str) -> f64 {
    let page = Session::default().reduce(asked(&format!("#lesson={name}")).expect(name));
    let study = page.document.study().expect(name);
    // Without the stored score, only the results of its tasks count.
    let stored = Results { best: None, ..Results::read(record, study).expect(record) };
    page.reduce(Action::Restore(name.into(), Box::new(stored))).results(study).score(study)
}

#[test]
fn results_that_a_release_stored_under_a_lessons_name_still_count() {
    let storage: serde_json::Value = sample("83d39627/browser/local-storage.json").parse();
    let first = storage["dynamo.results"].as_str().and_then(|all| all.lines().next());
    let (name, record) = first.and_then(|line| line.split_once(' ')).expect("a record");
    assert_eq!(score(name, record), 0.5);

    for (name, tasks) in sample("c7d3a3f/lesson-tasks.txt").rows() {
        let exercises = tasks.split(' ').filter_map(|task| task.strip_prefix("exercise-"));
        let solved: Vec<&str> = exercises.map(|step| step.trim_end_matches('=')).collect();
        let record = format!(r#"{{"step":1,"right":[{}]}}"#, solved.join(","));
        let share = solved.len() as f64 / tasks.split(' ').count() as f64;
        assert_eq!(score(name, &record), share, "{name}");
    }
}

fn saved_examples() -> impl Iterator<Item = Sample> {
    samples("examples/*.txt").filter(|sample| sample.release == "c7d3a3f")
}

#[test]
fn examples_keep_their_order_titles_and_commands() {
    let names = sample("43bc9ec/famous-runs.txt");
    let released: Vec<&str> = names.text.lines().collect();
    assert_eq!(examples::RUNS.map(|example| example.name)[..released.len()], released);

    for saved in saved_examples() {
        let old: Script = saved.parse();
        let example = examples::named(saved.name()).expect("an example");
        let new: Script = example.script().parse().expect("a script");
        assert_eq!(new.title(), old.title());
        assert_eq!(new.without_comments(), old.without_comments());
    }
}

#[test]
fn a_copy_with_an_earlier_description_has_no_text_of_the_users() {
    // Released versions already count the first description of this one as the user's.
    for saved in saved_examples().filter(|saved| saved.name() != "two-halves-of-a-cluster") {
        assert!(!opened(&saved.text).document.has_own_text());
        assert!(!StoredDocument::of_file(&saved.text).is_kept);

        let edited = saved.text.replacen("\nsetup", " Note this.\nsetup", 1);
        assert!(opened(&edited).document.has_own_text());
    }
}
