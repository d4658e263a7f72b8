//! The Markdown of a list of steps is a stored format, and so are the labels of its steps.

use std::collections::BTreeSet;

use dynamo_session::course::outline::Outline;
use dynamo_session::selection::arrangement::Arrangement;
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::history::Saved;
use dynamo_testkit::released::samples;

fn markdown(run: &SharedRun) -> String {
    Outline::of(run, Arrangement::default()).markdown(run)
}

/// Students' results are stored under a hash of the text, so it must not change by one byte.
#[test]
fn lessons_reopen_as_steps_and_are_shared_as_the_same_text() {
    let mut kinds = BTreeSet::new();
    let is_lesson = |name: &str| {
        name.starts_with("every-") || name.starts_with("mode-") || name == "three-data-centres"
    };
    for script in samples("saved/*.txt").filter(|sample| is_lesson(sample.name())) {
        let (name, saved) = (script.name(), SharedRun::play(script.parse::<Saved>().script()));
        let text = script.related(&format!("lessons/{name}.md")).text.clone();
        assert_eq!(markdown(&saved), text, "{name}");
        let reopened = Outline::script_of(&text).unwrap_or_else(|| panic!("{name} has no steps"));
        assert_eq!(markdown(&SharedRun::play(reopened)), text, "{name}");
        kinds.extend(saved.index().steps.all().iter().map(|step| format!("{:?}", step.subject)));
    }
    assert_eq!(kinds.len(), 69, "every kind of step has a sample: {kinds:?}");
}
