//! The address of the page: which run or lesson it opens, and in which form.

use dynamo_session::address::location::{Location, Placement};
use dynamo_session::address::{fragment, lesson};
use dynamo_session::course::progress::Next;
use dynamo_session::host::figure;
use dynamo_session::session::{Action, Clock, Hosting, Jump, Session, Touring};
use dynamo_session::store::Store;
use dynamo_session::tour::chapter::{free_play, tour_cluster};
use dynamo_session::trace::shared::without_waiting;
use dynamo_sim::Setup;

use crate::adapters::{embedded_run, library, reload};
use crate::platform::controls::Controls;
use crate::platform::location::{Form, base, hash, packaged_lesson, parameter, repaired};
use crate::platform::query::Query;
use crate::platform::{progress, random};
use crate::state::surface::Surface;

/// The address as it is now.
pub(crate) fn location() -> Location {
    let Query { form, controls, .. } = Query::current();
    let has_only_merkle = matches!(controls, Some(Controls::Chosen(set)) if set.is_only_merkle());
    let placement = match form {
        Form::Page => Placement::Page,
        Form::Embed => Placement::Embed { has_only_merkle },
        Form::Paper => Placement::Paper,
    };
    let fragment = repaired();
    let packaged = fragment.hash.is_empty().then(packaged_lesson).flatten();
    Location { fragment, placement, packaged, new_seed: random::seed }
}

/// The chapter or lesson to go on with. A first visit opens the tour.
fn home() -> Option<Action> {
    let is_plain = Form::of_the_address() == Form::Page && hash().is_empty();
    Some(match is_plain.then(progress::read).filter(|progress| !progress.is_free())?.next()? {
        Next::Chapter(chapter) => progress::continuing(chapter).into(),
        Next::Lesson(entry, step) => lesson(&entry.name, step),
    })
}

/// The store with the session that the page begins with.
pub(crate) fn store() -> Store {
    let mut workspace = library::workspace();
    let session = match Form::of_the_address() {
        // A printout or an embed needs its moment at once, for its picture or for its host.
        Form::Page => {
            without_waiting(|| reload::resumed(begun(free_play()), &mut workspace, with_address))
        }
        Form::Paper => with_address(begun(free_play())),
        Form::Embed => embedded_run::resumed(embedded(), &mut workspace),
    };
    Store::new(session, workspace)
}

fn with_address(session: Session) -> Session {
    location().with_options(session)
}

/// The session that an embed begins with.
pub(crate) fn embedded() -> Session {
    // Released hosts rely on the results of their commands with this seed.
    let mut session = with_address(begun(tour_cluster()));
    let surface = Surface::of(&session);
    if !surface.other_runs {
        session = session.reduce(Hosting::HideBranches);
    }
    // Whoever acts or steps must see the state from which they start.
    let is_operated = parameter("clicker").is_some() || surface.action_bar;
    if is_operated { session } else { figure::with_poster(session, &hash()) }
}

/// What the address asks for, or else an empty cluster.
fn begun(cluster: Setup) -> Session {
    let empty = Session::new(cluster);
    caught_up(
        location().asked().or_else(home).map(|action| empty.begun_by(action)).unwrap_or(empty),
    )
}

/// The tour at the step that the static page has reached; see `start.js`.
fn caught_up(mut session: Session) -> Session {
    let root = gloo_utils::document_element();
    let number = |name| root.get_attribute(name).and_then(|it| it.parse::<u32>().ok());
    let presses = number("data-presses").unwrap_or(0);
    // The first chapter has one prediction, and its other steps ignore the answer.
    let press = number("data-answer").map_or(Action::Touring(Touring::Next), |it| {
        Action::Touring(Touring::Predict(it as usize))
    });
    for _ in 0..presses {
        session = session.reduce(Jump::ToResult).begun_by(press.clone());
    }
    let mut frames =
        0..if presses > 0 { u32::MAX } else { number("data-played").unwrap_or(0) / 20 };
    while session.player.is_playing() && frames.next().is_some() {
        session = session.reduce(if presses > 0 {
            Action::Clock(Clock::Still)
        } else {
            Action::Clock(Clock::Tick(20.0))
        });
    }
    session
}

/// The address of the open lesson at its step, or that of the shown run.
pub(crate) fn of(session: &Session, form: Form) -> Result<String, String> {
    Ok(with_fragment(form, &fragment(session)?))
}

/// The URL of this page in a form, with a fragment.
pub(crate) fn with_fragment(form: Form, fragment: &str) -> String {
    let query = match form {
        Form::Page => "",
        Form::Embed => "?embed",
        Form::Paper => "?print",
    };
    format!("{}{query}#{fragment}", base())
}
