//! The Markdown of a list of steps is a stored format, and so are the labels of its steps.

use std::collections::BTreeSet;

use dynamo_session::course::outline::Outline;
use dynamo_session::selection::look::Look;
use dynamo_session::trace::shared::SharedRun;

const LESSONS: [&str; 4] = ["every-request", "every-fault", "every-message", "every-change"];

fn sample(path: &str) -> String {
    let path = format!("{}/../../tests/released/d9ca3ba/{path}", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(&path).expect(&path)
}

fn markdown(run: &SharedRun) -> String {
    Outline::of(run, Look::default()).markdown(run)
}

/// Students' results are stored under a hash of the text, so it must not change by one byte.
#[test]
fn lessons_of_d9ca3ba_reopen_as_steps_and_are_shared_as_the_same_text() {
    let mut kinds = BTreeSet::new();
    for name in LESSONS {
        let saved = SharedRun::play(sample(&format!("saved/{name}.txt")).parse().expect(name));
        let text = sample(&format!("lessons/{name}.md"));
        assert_eq!(markdown(&saved), text, "{name}");
        let reopened = Outline::script_of(&text).unwrap_or_else(|| panic!("{name} has no steps"));
        assert_eq!(markdown(&SharedRun::play(reopened)), text, "{name}");
        kinds.extend(saved.index().steps.all().iter().map(|step| format!("{:?}", step.subject)));
    }
    assert_eq!(kinds.len(), 68, "every kind of step has a sample: {kinds:?}");
}
