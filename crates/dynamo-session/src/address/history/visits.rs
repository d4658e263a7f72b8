//! The runs that have been open since the page was loaded, and the address of each.

use crate::address::location::Location;
use crate::document::activity::Activity;
use crate::document::route::Route;
use crate::session::Session;
use crate::tool::Tool;

const FREE_PLAY: &str = "#free";
/// Browsers keep about this many entries.
const MOST_VISITS: usize = 50;

/// Stands for the user's own run, in place of a handle.
pub(super) const OWN_RUN: u32 = 0;

/// The handle of the open run, or [`OWN_RUN`].
pub(super) fn run_of(session: &Session) -> u32 {
    if session.is_own() { OWN_RUN } else { session.handle() }
}

/// The gallery or the full-width tool that covers it.
pub(super) fn section_of(session: &Session) -> Option<Tool> {
    session.overlays.tool().filter(|tool| tool.is_full_width())
}

/// The route of that section.
pub(super) fn section_route(session: &Session) -> Option<Route> {
    Some(match section_of(session)? {
        Tool::Advice => Route::Advice(session.overlays.advice().cloned().unwrap_or_default()),
        tool => Route::Page(tool),
    })
}

/// A run other than the user's own.
struct Visit {
    run: u32,
    /// The link that opened it.
    hash: Option<String>,
}

/// The latest visits to runs other than the user's own.
#[derive(Default)]
pub(super) struct Visits(Vec<Visit>);

impl Visits {
    /// Whether this run is among them.
    pub(super) fn has(&self, run: u32) -> bool {
        self.0.iter().any(|visit| visit.run == run)
    }

    /// Notes the open run, and returns the hash for it. `has_arrived` says whether the browser has
    /// opened it at `location`. `None` leaves the address as it is.
    pub(super) fn hash_for(
        &mut self,
        session: &Session,
        location: &Location,
        has_arrived: bool,
    ) -> Option<String> {
        let arrived_at = has_arrived.then(|| location.hash().to_string());
        let run = run_of(session);
        let section = section_of(session);
        if run != OWN_RUN && !self.has(run) {
            self.0.drain(..usize::from(self.0.len() == MOST_VISITS));
            let hash = arrived_at.clone().filter(|_| section.is_none());
            self.0.push(Visit { run, hash });
        }
        let link = self.0.iter().find(|it| it.run == run).and_then(|it| it.hash.clone());
        let activity = &session.document.activity;
        let route = section_route(session).or_else(|| activity.route());
        let printed = route.and_then(|route| Some(format!("#{}", route.fragment().ok()?)));
        let next = match (section, activity) {
            (Some(_), _) | (_, Activity::Own) => arrived_at.or(printed),
            (_, Activity::Chapter(..)) => arrived_at.filter(|it| !it.is_empty()).or(printed),
            (_, Activity::Lesson(_) | Activity::Sandbox(_)) => printed.or(link),
            (_, Activity::Example(_) | Activity::Opened) => link.or(printed),
        };
        let next = next.unwrap_or(FREE_PLAY.into());
        if location.is_embedded() && !may_embed_change(location.hash(), &next) {
            return None;
        }
        match (next.is_empty(), has_arrived) {
            (true, true) => None,
            (true, false) => Some(FREE_PLAY.into()),
            (false, _) => Some(next),
        }
    }
}

/// An embed's address names what the host has assigned, and the host stores a student's seed.
fn may_embed_change(current: &str, next: &str) -> bool {
    let is_lesson = |hash: &str| hash.starts_with("#lesson=") || hash.starts_with("#md=");
    let has_left = next == FREE_PLAY && (is_lesson(current) || current.starts_with("#practice="));
    is_lesson(next) || has_left
}
