//! The address of the page: which run or lesson it opens, and in which form.

use dynamo_lessons::Tab;
use dynamo_session::address::options::{with_options, with_options_and_layers};
use dynamo_session::address::{self, fragment, lesson};
use dynamo_session::course::progress::Next;
use dynamo_session::document::route::{Route, part};
use dynamo_session::host::figure;
use dynamo_session::session::{Action, Clock, Hosting, Jump, Select, Session, Touring};
use dynamo_session::storage::workspace::Workspace;
use dynamo_session::tour::chapter::{free_play, tour_cluster};
use dynamo_session::trace::shared::without_waiting;
use dynamo_sim::Setup;

use crate::adapters::{embedded_run, library, reload};
use crate::platform::controls::ControlSet;
use crate::platform::location::{Form, base, hash, packaged_lesson, parameter, repaired};
use crate::platform::{progress, random};
use crate::state::surface::Surface;

/// The action for a hash, or for what is packaged with the page. `None` stands for free play.
pub(crate) fn asked(hash: &str) -> Option<Action> {
    match hash.is_empty().then(packaged_lesson).flatten() {
        Some(set) if set.starts_with("#practice=") => address::asked(&set, random::seed),
        Some(text) => address::opening(Route::Markdown(text.into(), 0), random::seed),
        None => address::asked(hash, random::seed),
    }
}

/// The chapter or lesson to go on with. A first visit opens the tour.
fn home() -> Option<Action> {
    let is_plain = Form::of_the_address() == Form::Page && hash().is_empty();
    Some(match is_plain.then(progress::read).filter(|progress| !progress.is_free())?.next()? {
        Next::Chapter(chapter) => progress::continuing(chapter).into(),
        Next::Lesson(entry, step) => lesson(&entry.name, step),
    })
}

/// The session that the page begins with, and the workspace that stores it.
pub(crate) fn session() -> (Session, Workspace) {
    let mut workspace = library::workspace();
    let session = match Form::of_the_address() {
        // A printout or an embed needs its moment at once, for its picture or for its host.
        Form::Page => {
            without_waiting(|| reload::resumed(begun(free_play()), &mut workspace, with_address))
        }
        Form::Paper => with_address(begun(free_play())),
        Form::Embed => embedded_run::resumed(embedded(), &mut workspace),
    };
    (workspace.commit(session), workspace)
}

/// Applies the options of the address to the session that it has opened.
pub(crate) fn with_address(session: Session) -> Session {
    let address = repaired();
    address.report(match Form::of_the_address() {
        Form::Page => with_options_and_layers(session, &address.hash),
        Form::Embed => with_embed_options(session, &address.hash),
        Form::Paper => with_options(session, &address.hash),
    })
}

/// Applies the options of an embed's hash, and the mode that its controls imply.
pub(crate) fn with_embed_options(session: Session, hash: &str) -> Session {
    let session = with_options(session, hash);
    let is_only_merkle = Surface::of(&session).chosen.is_some_and(ControlSet::is_only_merkle);
    let names_look = part(hash, "mode").is_some() || part(hash, "view").is_some();
    if is_only_merkle && !names_look { session.reduce(Select::View(Tab::Merkle)) } else { session }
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
    caught_up(asked(&hash()).or_else(home).map(|action| empty.begun_by(action)).unwrap_or(empty))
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
