//! An embed as a figure in a text: what it shows before it plays, and how it plays.

use dynamo_sim::history::link::unpack;
use dynamo_sim::script::MAX_TEXT_BYTES;
use dynamo_sim::{Moment, Script};

use crate::document::route::part;
use crate::session::{Hosting, Jump, Session, Transport};
use crate::shown::cover;
use crate::trace::stops::script;

fn start(session: &Session) -> Moment {
    let staging = session.document.activity.staging();
    staging.map_or_else(Moment::default, |staging| Moment::at(staging.start))
}

/// Whether it shows an author's commands, and no text of its own guides through them.
fn is_figure(session: &Session) -> bool {
    !session.is_own()
        && session.document.study().is_none()
        && session.chapter().is_none()
        && !session.document.run.get().script().lines.is_empty()
}

/// Whether an author's run waits at its beginning.
pub fn is_unplayed(session: &Session) -> bool {
    !session.player.is_playing()
        && session.playhead().time <= start(session).time
        && is_figure(session)
}

/// Gives a run that has just been opened its poster, unless that could answer a question.
pub fn with_poster(session: Session, hash: &str) -> Session {
    let is_wanted = part(hash, "t").is_none() && is_unplayed(&session) && !session.is_loading();
    if !is_wanted || session.document.outline().has_questions() {
        return session;
    }
    let moment = cover::of_session(&session).playhead();
    session.reduce(Hosting::Poster(moment))
}

/// The state that plays as a video does: to the end, or again from the start.
pub fn play(session: &Session) -> Session {
    if session.player.is_playing() {
        return session.clone();
    }
    if !is_figure(session) || session.player.stop().is_some() || session.is_loading() {
        return session.reduce(Transport::Toggle);
    }
    let run = &session.document.run;
    let end = script::end(run);
    if session.playhead() < end || script::is_endless(run) {
        session.reduce(Jump::PlayTo(end))
    } else {
        session.reduce(Transport::Seek(start(session))).reduce(Jump::PlayTo(end))
    }
}

/// Why a figure's script cannot be parsed.
#[derive(Debug, PartialEq, Eq)]
pub struct ScriptError {
    /// The wrong line, as its author wrote it.
    pub line: String,
    /// The place and the remedy.
    pub message: String,
}

impl ScriptError {
    /// The error in the script of an address.
    pub fn of(hash: &str) -> Option<ScriptError> {
        let text = unpack(part(hash, "run")?.strip_prefix("1.")?, MAX_TEXT_BYTES).ok()?;
        let error = text.parse::<Script>().err()?;
        let line = text.lines().nth(error.line.saturating_sub(1)).unwrap_or_default();
        let message = format!("This script has an error in {error}");
        Some(ScriptError { line: line.trim().into(), message })
    }
}
