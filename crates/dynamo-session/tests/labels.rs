//! Values such as `D3` name their versions on the page.

use dynamo_explain::phrases::Names;
use dynamo_session::course::predicted::Predicted;
use dynamo_session::session::{Action, Jump, Navigate, Session};
use dynamo_session::shown::ring_data::{Frame, RingData};
use dynamo_session::tour::examples;
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::{Moment, transcript};

use super::driver::{after_all, asked, key, opened};

const TWO: &str = "put basket v1\nput basket v2\n";

fn figure_3() -> &'static str {
    examples::RUNS.iter().find(|example| example.name == "figure-3").unwrap().script()
}

fn at_end(session: &Session) -> Session {
    session.reduce(Jump::PauseAt(Moment::at(session.document.run.horizon())))
}

/// The names of the versions of `basket`.
fn names(session: &Session) -> String {
    let run = &session.document.run;
    let view = run.get().view_at(session.playhead());
    let puts = run.index().puts(Some(&key())).iter().enumerate();
    puts.map(|(number, put)| Names::of(&view).version(*put, number)).collect::<Vec<_>>().join(" ")
}

#[test]
fn figure_3_never_has_a_letter_or_a_label_twice() {
    let session = Session::default().reduce(asked("#open=figure-3").unwrap());
    assert_eq!(names(&session), "D1 D2 D3 D4 D5");
    // The author's captions would hide the automatic ones.
    let bare = opened(
        &figure_3().lines().filter(|line| !line.starts_with('#')).collect::<Vec<_>>().join("\n"),
    );
    for moment in &bare.document.run.index().told {
        let sight = RingData::of(&bare, *moment);
        let items = sight.items(Frame::default());
        let mut texts: Vec<String> = items.iter().filter_map(|item| item.title.clone()).collect();
        texts.extend(sight.caption(None));
        for item in &items {
            if let dynamo_scene::shape::Shape::Text { text, .. } = &item.shape {
                assert!(!item.class.starts_with("value") || text.is_empty(), "{}: {text}", item.id);
                texts.push(text.clone());
            }
        }
        for text in texts {
            let mut words = text.split(|letter: char| !letter.is_alphanumeric());
            assert!(!words.any(|word| ["B", "C", "D", "E"].contains(&word)), "{text}");
            assert!(!text.contains("“D"), "{text}");
        }
    }
}

#[test]
fn only_distinct_labels_name_versions() {
    for (script, expected) in [
        (TWO, "v1 v2"),
        ("setup names=\"A B C D E\"\nput basket v1\nput basket v2\n", "v1 v2"),
        ("put other milk\nput basket x9\nput basket x10\ndelete basket\n", "x9 x10 x11"),
        ("put basket v1\n", "A"),
        ("put basket v1\nput basket v1\n", "A B"),
        ("put basket v1\nput basket v2\nput basket milk\n", "A B C"),
        ("put basket n1\nput basket n2\n", "A B"),
        ("put basket v100\nput basket v101\n", "A B"),
        ("put basket é1\nput basket é2\n", "A B"),
    ] {
        assert_eq!(names(&opened(script)), expected, "{script}");
    }
}

#[test]
fn later_commands_rename_no_version() {
    let later = ["put basket milk", "put basket D9", "put basket D3", "delete basket"];
    let session = after_all(&at_end(&opened(figure_3())), &later);
    assert_eq!(names(&session), "D1 D2 D3 D4 D5 D6 D9 D10 D11");
    assert_eq!(session.document.next_label(&key()).as_deref(), Some("D12"));
    assert_eq!(names(&session.reduce(Action::Undo)), "D1 D2 D3 D4 D5 D6 D9 D10");
    let back = session.reduce(Navigate::Reset).reduce(Action::Undo);
    assert_eq!(names(&back), names(&session));
    assert_eq!(names(&after_all(&Session::default(), &["put basket v1", "put basket v2"])), "A B");
}

#[test]
fn a_text_that_may_refer_to_letters_keeps_them() {
    assert_eq!(names(&opened("put basket v1\n# It replaces the first.\nput basket v2\n")), "A B");
    let described =
        |text: &str| opened(&format!("dynamo 1\n# Week 5\n# {text}\nsetup nodes=5\n{TWO}"));
    assert_eq!(names(&described("Watch B arrive.")), "A B");
    assert_eq!(names(&described("A second write arrives.")), "v1 v2");
    let retitled = figure_3().replace("Figure 3: version evolution", "Week 5");
    assert_eq!(names(&opened(&retitled)), "D1 D2 D3 D4 D5");

    let text = format!("# Labels\n\n```dynamo\n{TWO}```\n\n## One\n\nWatch.\n");
    let packed = dynamo_sim::history::link::pack(&text);
    let lesson = Session::default().reduce(asked(&format!("#md=1.{packed}")).unwrap());
    assert!(lesson.document.is_lesson(), "{:?}", lesson.notice());
    assert_eq!(names(&lesson), "A B");
}

#[test]
fn transcripts_and_reminders_do_not_depend_on_labels() {
    let session = opened(TWO);
    let labelled = &session.document.run;
    let script = labelled.get().script().clone();
    let written =
        |run: &SharedRun| transcript::transcript(&script, run.get().trace(), run.horizon());
    assert_eq!(written(labelled), written(&SharedRun::play(script.clone())));

    let asking = "put basket v1\n# [step part=predict] What now?\nput basket v2\n";
    let [plain, named] = [(); 2].map(|()| SharedRun::play(asking.parse().unwrap()));
    named.set_labels(labelled.get().labels());
    let captions =
        |run| Predicted::all(run).into_iter().map(|step| step.caption).collect::<Vec<_>>();
    assert_eq!(captions(&plain).len(), 1);
    assert_eq!(captions(&named), captions(&plain));
}
