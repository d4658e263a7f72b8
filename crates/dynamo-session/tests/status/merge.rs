//! The remedy of a conflict leads to its merge.

use dynamo_session::commands::presets::Preset;
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::{Action, Select, Session, Transport};
use strum::VariantArray;

use super::{status, summary};
use crate::integration::driver::{
    after, after_all, asked, clicked, command, script, submitted, waited,
};

fn remedy(session: &Session) -> Action {
    let status = status(session);
    let mut remedies = status.problems.iter().flat_map(|problem| &problem.remedies);
    Action::of_remedy(remedies.find(|remedy| remedy.label == "Merge").expect("a remedy"))
}

fn merged_key(session: &Session) -> Option<&str> {
    let merging = session.overlays.merging()?;
    session.is_merging(merging.read).then(|| merging.key.as_str())
}

fn conflict() -> Session {
    clicked(&["c1 put pet dog", "c2 put pet cat"])
}

#[test]
fn it_gets_the_key_only_if_necessary_and_opens_the_merge_from_any_mode() {
    for (lines, gets) in [
        (&[][..], 1),
        (&["c2 get pet"], 1),
        (&["c2 get pet", "c3 put pet fish"], 2),
        (&["c1 put city Oslo"], 1),
    ] {
        for &topic in Topic::VARIANTS {
            let before = after_all(&conflict().reduce(Select::Topic(topic)), lines);
            assert_eq!(summary(&before), "Replicas hold siblings of “pet”.");
            let pressed = after(&before, remedy(&before));
            assert_eq!(merged_key(&pressed), Some("pet"), "{topic:?} {lines:?}");
            assert_eq!(pressed.selection.topic(), Topic::OneKey);
            assert_eq!(script(&pressed).matches(" get ").count(), gets);
        }
    }
}

#[test]
fn the_merge_follows_a_pause_or_a_second_press_but_no_other_command() {
    let press = remedy(&conflict());
    let playing = waited(&conflict().reduce(press.clone()), 300);
    assert_eq!(merged_key(&playing), None);
    let running_freely = conflict().reduce(Transport::Toggle);
    for session in [
        after(&playing.reduce(Transport::Pause), Transport::Toggle),
        playing.reduce(press.clone()),
        waited(&running_freely.reduce(press), 10_000),
    ] {
        assert_eq!(merged_key(&session), Some("pet"));
        assert_eq!(script(&session).matches(" get ").count(), 1);
    }
    for other in [command("crash n5"), Action::Undo] {
        assert_eq!(merged_key(&after(&playing, other)), None);
    }
}

#[test]
fn a_get_that_returns_one_version_says_why() {
    let said = |session: &Session| {
        let pressed = after(session, remedy(session));
        assert_eq!(merged_key(&pressed), None);
        pressed.notice().cloned().expect("a notice").text
    };
    let clicks = [
        Action::in_turn(Preset::Partition),
        submitted("c1 put basket Left"),
        submitted("c2 put basket Right"),
    ];
    let split = clicks.into_iter().fold(Session::default(), |session, it| after(&session, it));
    let text = said(&split);
    assert!(text.starts_with("c1 got only A, so it cannot merge yet. B is on "), "{text}");
    assert!(text.ends_with("Heal the network first."), "{text}");
    let healed = after(&after(&split, remedy(&split)), command("heal"));
    let pressed = after(&healed, remedy(&healed));
    assert_eq!((merged_key(&pressed), &pressed.notice()), (Some("basket"), &None));

    let hidden = clicked(&[
        "c1 put basket Left",
        "set mode=strict",
        "set w=1",
        "crash n1",
        "crash n2",
        "c2 put basket Right via n3",
        "restart n1",
        "restart n2",
    ]);
    for (lines, end) in [
        (&["crash n3"][..], "B is only on n3, which must be running first."),
        (&["crash n2", "crash n3"], "c1’s get failed, so it has nothing to merge."),
        (&["link n3 to n1 latency=30ms", "link n3 to n2 latency=30ms", "cut c1 from n3"], "R = 2"),
    ] {
        let text = said(&after_all(&hidden, lines));
        assert!(text.contains(end), "{text}");
    }
}

#[test]
fn it_does_nothing_for_an_exercise() {
    let exercise = after(&Session::default(), asked("#lesson=n-r-and-w&step=5").expect("a lesson"));
    let exercise = after_all(&exercise, &["c1 put pet dog", "c2 put pet cat"]);
    assert_eq!(script(&exercise.reduce(remedy(&conflict()))), script(&exercise));
}
