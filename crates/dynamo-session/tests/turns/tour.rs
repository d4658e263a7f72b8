//! An early press in the tour skips the motion, and nothing else.

use dynamo_session::session::{Jump, Session, Touring, Transport};
use dynamo_session::tour::chapter::Chapter;
use dynamo_session::trace::order::Way;

use crate::integration::driver::{after, script, waited};

#[test]
fn a_press_during_the_motion_shows_the_verdict_and_the_text_of_that_step() {
    let mut verdicts = 0;
    for chapter in Chapter::all() {
        let mut session = after(&Session::default(), Touring::Chapter(chapter));
        while session.suggestion().is_some_and(|next| !next.step.ends_chapter()) {
            let mut early = waited(&session.reduce(Touring::Predict(0)), 200);
            if early.player.is_playing() {
                early = early.reduce(Touring::Next);
            }
            session = after(&session, Touring::Predict(0));
            assert_eq!((script(&early), early.insight()), (script(&session), session.insight()));
            verdicts += usize::from(early.insight().is_some_and(|text| text.verdict.is_some()));
        }
    }
    assert!(verdicts >= 3, "{verdicts}");
}

#[test]
fn the_opening_put_and_a_clicker_take_a_whole_step_with_each_press() {
    let opening = Session::default().reduce(Touring::Chapter(Chapter::Handoff));
    let (mut quick, mut patient) = (opening.clone(), opening.reduce(Jump::ToResult));
    assert_eq!(script(&opening.reduce(Touring::Next)), script(&patient.reduce(Touring::Next)));
    for _ in 0..3 {
        quick = quick.reduce(Transport::Page(Way::Forward));
        patient = after(&patient, Touring::Next);
        assert_eq!(script(&quick), script(&patient));
    }
}
