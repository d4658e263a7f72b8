//! The long work that the page starts by itself. It follows from the session, so it ends with its
//! view, and begins again after a press that has cancelled it. It never refuses a command.

use super::{Due, Store};
use crate::overlays::why::WhySubject;
use crate::session::{Action, Clock, Explain, Replaying, Select, Session, Transport};
use crate::trace::preparation::Preparation;

/// What the session still lacks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OwnWork {
    /// The run of an open "What if?".
    Replay,
    /// The replays that confirm the causes in "Why?".
    Confirm,
    /// The event that "Run until" looks for.
    Search,
    /// The rest of a large run.
    Load,
}

/// Own work of which one attempt was not enough.
pub(super) struct Underway {
    pub work: OwnWork,
    pub preparation: Preparation,
}

impl OwnWork {
    pub(super) fn of(session: &Session) -> Option<OwnWork> {
        let subject = session.overlays.why().map(|asked| &asked.subject);
        if session.overlays.replay().is_some_and(|open| open.result.is_none()) {
            Some(OwnWork::Replay)
        } else if matches!(subject, Some(WhySubject::Draft(_))) {
            Some(OwnWork::Confirm)
        } else if session.player.search().is_some() {
            Some(OwnWork::Search)
        } else {
            session.is_loading().then_some(OwnWork::Load)
        }
    }

    pub(super) fn first_due(self) -> Due {
        match self {
            OwnWork::Replay | OwnWork::Confirm => Due::AfterPaint,
            OwnWork::Search | OwnWork::Load => Due::NextSlice,
        }
    }

    fn action(self) -> Action {
        match self {
            OwnWork::Replay => Replaying::Simulate.into(),
            OwnWork::Confirm => Explain::Confirm.into(),
            OwnWork::Search => Clock::SearchOn.into(),
            OwnWork::Load => Clock::LoadOn.into(),
        }
    }

    /// The action with which Stop ends the work, which closes a view that would stay empty.
    /// Loading has a notice and a Stop of its own.
    pub(super) fn ending(self) -> Option<Action> {
        match self {
            OwnWork::Replay => Some(Replaying::Close.into()),
            OwnWork::Confirm => Some(Select::CloseWhy.into()),
            OwnWork::Search => Some(Transport::Pause.into()),
            OwnWork::Load => None,
        }
    }
}

impl Store {
    pub(super) fn do_own_work(&mut self) {
        let Some(work) = OwnWork::of(&self.session) else { return };
        // Loading limits its own slices, and has its own notice.
        if work == OwnWork::Load {
            return self.show(self.session.reduce(work.action()));
        }
        let underway = self.underway.take();
        let mut preparation = underway.map(|underway| underway.preparation).unwrap_or_default();
        match preparation.advance(|| self.session.reduce(work.action())) {
            Some(next) => self.show(next),
            None => self.underway = Some(Underway { work, preparation }),
        }
    }
}
