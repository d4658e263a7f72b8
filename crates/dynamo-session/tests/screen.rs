//! A link, a reload, Back and Forward keep what is on screen.
#![cfg(not(target_arch = "wasm32"))]

mod back;
mod clicks;
mod links;

use dynamo_session::address::options::{Screen, with_options_and_layers};
use dynamo_session::address::repair::Repaired;
use dynamo_session::address::{self, fragment};
use dynamo_session::overlays::Layer;
use dynamo_session::session::{Clock, Select, Session, Stored};
use dynamo_session::shown::replay::Comparison;
use dynamo_session::shown::ring_data::RingData;

use super::driver::{Case, Dice, asked, script};

/// The full page at a hash, once its run is loaded.
fn followed(hash: &str) -> Session {
    let address = Repaired::of(hash);
    let empty = Session::default();
    let begun = asked(&address.hash).map(|action| empty.begun_by(action)).unwrap_or(empty);
    loaded(address.report(with_options_and_layers(begun, &address.hash)))
}

fn loaded(mut session: Session) -> Session {
    while session.is_loading() {
        session = session.reduce(Clock::LoadOn);
    }
    session
}

fn link(session: &Session) -> String {
    format!("#{}", fragment(session).expect("a link"))
}

/// The page after a reload, as `web/src/adapters/reload.rs` restores it.
fn reloaded(session: &Session) -> Session {
    let screen = Screen::parse(&Screen::of(session).to_string());
    let resumed = Session::default().reduce(Stored::Resume {
        saved: Box::new(session.text().parse().expect("a file")),
        is_own: true,
    });
    let with_look = screen.restore_arrangement(resumed);
    loaded(screen.show_layers(with_look))
}

/// The ring, the explanation and the replay, as lines of text.
fn picture(session: &Session) -> Vec<String> {
    let mut lines = vec![format!("{} {:?}", session.playhead(), session.selection.topic())];
    if let Some(why) = session.explanation() {
        lines.push(format!("step {:?} of {:?}", why.asked.step, why.answer));
        lines.push(format!("closes to {}", session.reduce(Select::CloseWhy).playhead()));
    }
    let rings = match Comparison::of(session) {
        Some(Comparison { heading, label, sentence, note, sides, .. }) => {
            lines.push(format!("{heading} {label} {sentence} {note:?}"));
            lines.extend(sides.iter().map(|side| format!("{} {:?}", side.title, side.result)));
            sides.map(|side| side.sight).to_vec()
        }
        None => vec![RingData::of(session, session.playhead())],
    };
    lines.extend(rings.iter().flat_map(RingData::exported).map(|item| format!("{item:?}")));
    lines
}

#[track_caller]
fn assert_same_picture(shown: &Session, again: &Session, way: &str) {
    let (expected, found) = (picture(shown), picture(again));
    let difference = expected.iter().zip(&found).find(|(one, other)| one != other);
    assert_eq!(difference, None, "{way}: {:?}", again.notice());
    assert_eq!(expected.len(), found.len(), "{way}");
}

#[test]
fn after_any_clicks_the_link_and_a_reload_show_the_same_picture_and_explanation() {
    let mut covered = Vec::new();
    for seed in 0..12 {
        let mut dice = Dice(seed);
        let mut session = clicks::start(&mut dice);
        for _ in 0..14 {
            session = clicks::click(&session, &mut dice);
            let link = link(&session);
            let _case = Case(format!("seed {seed}\n{}{}", script(&session), Screen::of(&session)));
            assert_same_picture(&session, &followed(&link), "the link");
            let is_merging = session.layers().contains(&Layer::Merge);
            assert_eq!(address::left_out(&session, &link).is_some(), is_merging);

            let again = reloaded(&session);
            assert_same_picture(&session, &again, "a reload");
            assert_eq!(again.layers(), session.layers());
            covered.extend(session.layers());
        }
    }
    for layer in [Layer::Merge, Layer::Enlarged, Layer::Inspector, Layer::Why, Layer::Replay] {
        assert!(covered.contains(&layer), "no seed opens {layer:?}");
    }
}
