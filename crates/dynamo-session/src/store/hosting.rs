//! The calls that need their result at once: those of `window.dynamo` and of the page around an
//! embed, and an embed's own Play, Reset and printing.

use super::{Reply, Store};
use crate::address::location::Location;
use crate::host::queue::{Next, Queue, Rejection};
use crate::host::{self, RequestResult, figure};
use crate::request_form::FormChange;
use crate::session::{Clock, Navigate, Session};
use crate::shown::cover;

/// A call that is never refused, because it first finishes what waits.
pub enum HostCall {
    /// Gives the commands of a line, and plays them.
    Act(String),
    /// Adds the commands of a line exactly as they are written.
    ActVerbatim(String),
    /// Plays as a video does.
    Play,
    /// Simulates a large run up to the moment that it was opened at.
    ReachBookmark,
    /// Simulates all of it.
    LoadAll,
    /// Opens again what an address names. Undo leads back.
    Reopen(Box<Location>),
    /// Starts afresh with the session that a new load of the page would have.
    Restart(Box<Session>),
    /// Shows the moment that the run is about, for printing.
    BeginPrinting,
    /// Returns to the session that was on screen.
    EndPrinting,
}

/// What a step of a host's queue asks of the embed.
pub enum QueueStep {
    /// To render again.
    Changed,
    /// To give the reader time for the caption.
    Read,
    /// To tell the host how its oldest call has ended.
    Settle(Result<Vec<RequestResult>, Rejection>),
}

impl Store {
    pub(super) fn follow_host(&mut self, call: HostCall) -> Reply {
        self.finish();
        match call {
            HostCall::Act(line) => return self.show_or_reject(host::act(&self.session, &line)),
            HostCall::ActVerbatim(line) => {
                return self.show_or_reject(host::act_verbatim(&self.session, &line));
            }
            HostCall::Play => self.show(figure::play(&self.session)),
            HostCall::ReachBookmark => {
                self.load_while(|session| session.awaited_moment().is_some())
            }
            HostCall::LoadAll => self.load_while(|session| session.is_loading()),
            HostCall::Reopen(mut location) => {
                // The damage of the link was reported when the page was loaded.
                location.fragment.ignored.clear();
                let opening = location.asked().unwrap_or(Navigate::Reset.into());
                let reopened = self.session.reduce(opening).reduce(FormChange::Clear);
                self.show(location.with_options(reopened));
            }
            HostCall::Restart(session) => self.show(*session),
            HostCall::BeginPrinting => {
                self.before_printing = Some(self.session.clone());
                self.show(cover::of_session(&self.session));
            }
            HostCall::EndPrinting => {
                if let Some(session) = self.before_printing.take() {
                    self.show(Session::clone(&session));
                }
            }
        }
        Reply::Applied
    }

    /// Whether the session shows a moment for printing, which the reader has not reached.
    pub fn is_printing(&self) -> bool {
        self.before_printing.is_some()
    }

    /// Takes the step of a host's queue that is due. The reader's own press comes first.
    pub fn advance_queue(&mut self, queue: &mut Queue, is_visible: bool) -> Option<QueueStep> {
        if self.is_waiting() {
            return None;
        }
        Some(match queue.advance(&self.session, is_visible)? {
            Next::Show(next) => {
                self.show(*next);
                QueueStep::Changed
            }
            Next::Switched => QueueStep::Changed,
            Next::Read => QueueStep::Read,
            Next::Settle(outcome) => QueueStep::Settle(outcome),
        })
    }

    fn show_or_reject(&mut self, next: Result<Session, String>) -> Reply {
        match next {
            Ok(next) => {
                self.show(next);
                Reply::Applied
            }
            Err(reason) => Reply::Rejected(reason),
        }
    }

    fn load_while(&mut self, is_unfinished: fn(&Session) -> bool) {
        while is_unfinished(&self.session) {
            self.show(self.session.reduce(Clock::LoadOn));
        }
    }
}
