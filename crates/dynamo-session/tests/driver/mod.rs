//! Clicks, waits and reads as the page does. The tests of `web` include this folder too.
#![allow(dead_code, reason = "the tests of each crate use only a part")]

pub mod checks;
pub mod first_clicks;
pub mod recording;
pub mod runs;
pub mod shapes;
pub mod why;

use std::rc::Rc;

use dynamo_core::Key;
use dynamo_session::address;
use dynamo_session::commands::what_if::WhatIf;
use dynamo_session::session::{Action, Clock, Navigate, Session, UserInput};
use dynamo_session::shown::Shown;
use dynamo_session::shown::health::Report;
use dynamo_session::shown::ring_data::RingData;
use dynamo_sim::{Command, Moment, Script, Setup, View};

/// One animation frame at 60 Hz.
pub const FRAME: Action = Action::Clock(Clock::Tick(1000.0 / 60.0));

/// The key that free play begins with.
pub fn key() -> Key {
    Key::new("basket").expect("a key")
}

fn setup(fields: &str) -> Setup {
    format!("dynamo 1\nsetup {fields}\n").parse::<Script>().expect(fields).setup
}

/// Free play with the fields of a `setup` line.
pub fn with_setup(fields: &str) -> Session {
    Session::default().begun_by(Navigate::NewRun(Box::new(setup(fields))))
}

/// Free play with the fields of a `setup` line, and with evenly spaced nodes.
pub fn cluster(fields: &str) -> Session {
    Session::default().begun_by(Navigate::NewRun(Box::new(setup(fields).evenly_spaced())))
}

/// A script, opened at its start.
pub fn opened(script: &str) -> Session {
    Session::default().reduce(Navigate::Open(Box::new(script.parse().expect(script))))
}

/// The settings that `compare=` has this name for.
pub fn compared_with(name: &str) -> WhatIf {
    WhatIf::named(name).expect(name)
}

/// What the page does for the hash of an address.
pub fn asked(hash: &str) -> Option<Action> {
    address::asked(hash, || 1)
}

/// The action of a button that gives this command.
pub fn command(line: &str) -> Action {
    Action::in_turn(
        line.parse::<dynamo_sim::Command>().unwrap_or_else(|error| panic!("{line}: {error}")),
    )
}

/// The action that gives this command at the simulation time on screen.
pub fn aimed(line: &str) -> Action {
    Action::now(line.parse::<Command>().expect(line))
}

/// The button's action in free play, where a request comes from the form, which may choose its coordinator.
pub fn submitted(line: &str) -> Action {
    match command(line) {
        Action::InTurn(UserInput::Command(Command::Operation(request))) => {
            Action::InTurn(UserInput::Request(request))
        }
        other => other,
    }
}

/// The state once playback rests after an action, with reduced motion. Live traffic never rests,
/// so it is not waited for.
pub fn after(session: &Session, action: impl Into<Action>) -> Session {
    until(session, action.into(), |session| session.is_live() && session.player.stop().is_none())
}

/// Plays an action in stills, until playback rests or a condition holds.
pub fn until(session: &Session, action: Action, is_over: fn(&Session) -> bool) -> Session {
    let mut session = session.reduce(action);
    while session.player.is_playing() && !is_over(&session) {
        session = session.reduce(Clock::Still);
    }
    session
}

/// The state after several commands, each of which is played until playback rests.
pub fn after_all(session: &Session, lines: &[&str]) -> Session {
    lines.iter().fold(session.clone(), |session, line| after(&session, command(line)))
}

/// Free play after these commands.
pub fn clicked(lines: &[&str]) -> Session {
    after_all(&Session::default(), lines)
}

/// Repeats a step of the clock until playback rests, which must take fewer than `most`.
pub fn play(mut session: Session, step: &Action, most: usize) -> Session {
    for _ in 0..most {
        if !session.player.is_playing() {
            return session;
        }
        session = session.reduce(step.clone());
    }
    panic!("still playing at {}: {:?}", session.playhead(), session.player.stop());
}

/// Like [`after`], but frame by frame and within 15 seconds.
pub fn animated(session: &Session, action: Action) -> Session {
    play(session.reduce(action), &FRAME, 15 * 60)
}

/// The cluster at the moment on screen.
pub fn view(session: &Session) -> View {
    session.document.run.get().view_at(session.playhead())
}

/// The cluster from which the controls take their targets.
pub fn view_in_turn(session: &Session) -> View {
    session.next_turn().map_or_else(|| view(session), |rest| View::clone(rest.view()))
}

/// The milliseconds between the clicks of three users who do not wait for results.
pub const PACES: [usize; 3] = [200, 1_000, 3_000];

/// The state after so many milliseconds with motion on.
pub fn waited(session: &Session, millis: usize) -> Session {
    (0..millis / 100).fold(session.clone(), |session, _| session.reduce(Clock::Tick(100.0)))
}

/// The caption on screen.
pub fn caption(session: &Session) -> String {
    if let Some(text) = session.player.fixed_caption() {
        return text.into();
    }
    RingData::of(session, session.playhead()).caption(session.caption()).unwrap_or_default()
}

/// The labels of the steps.
pub fn labels(session: &Session) -> Vec<String> {
    session.document.run.index().steps.all().iter().map(|step| step.label.clone()).collect()
}

/// The script of the shown run.
pub fn script(session: &Session) -> String {
    session.document.run.get().script().to_string()
}

/// What the panels get at a moment, with nothing selected or open.
pub fn shown(session: &Session, moment: Moment) -> Shown {
    let (document, run) = (&session.document, &session.document.run);
    Shown {
        tree: document.tree.clone(),
        place: document.place,
        run: run.clone(),
        view: Rc::new(run.get().view_at(moment)),
        events: run.events_at(moment),
        mode: session.mode(),
        topic: session.selection.topic(),
        focus: session.selection.focus.clone(),
        pick: None,
        client: None,
        entered: session.selection.entered,
        viewed_node: None,
        merging: None,
        why: None,
        comparison: None,
        report: None,
        step_view: Rc::default(),
        next_turn: session.next_turn().cloned(),
        status: None,
    }
}

/// A seeded source of choices.
pub struct Dice(pub u64);

impl Dice {
    pub fn below(&mut self, bound: usize) -> usize {
        self.0 =
            self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % bound
    }

    pub fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())]
    }
}

/// Prints the script if an assertion fails.
pub struct Case(pub String);

impl Drop for Case {
    fn drop(&mut self) {
        if std::thread::panicking() {
            eprintln!("{}", self.0);
        }
    }
}

/// What a press on a headline of the figures does, such as "Failed requests", in the first run.
pub fn why_of(report: &Report, label: &str) -> Option<Action> {
    let row = report.figures().rows.into_iter().find(|row| row.label == label).expect(label);
    Some(report.why(0, row.cells[0].example?))
}
