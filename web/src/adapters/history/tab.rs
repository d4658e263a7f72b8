//! The history of this tab, through the browser's API.

use dynamo_session::address::entries::{Browser, Entry};
use gloo_utils::window;

use crate::adapters::page_load;
use crate::platform::location::Form;
use crate::platform::query::Query;

/// Writes entries with an address.
///
/// A sandbox refuses every write, and Safari those beyond its rate limit. `Entries` notices that by
/// reading the entry again, so the errors are of no use here.
#[derive(Default)]
pub(crate) struct Tab {
    /// The hash of the current place. Without one, an entry keeps the address that it has.
    pub hash: Option<String>,
}

/// Whether the page has the history to itself. An iframe would add its entries to its host's.
pub(crate) fn has_own_history() -> bool {
    thread_local! {
        /// Each frame of playback asks, and the answer never changes.
        static IS_TOP: bool = window().top().is_ok_and(|top| top == Some(window()));
    }
    IS_TOP.with(|is_top| *is_top) && Query::current().form != Form::Embed
}

impl Browser for Tab {
    fn entry(&self) -> Option<Entry> {
        page_load::current_entry()
    }

    fn push(&mut self, entry: &Entry) {
        let state = entry.to_string().into();
        let _ = window()
            .history()
            .and_then(|history| history.push_state_with_url(&state, "", self.hash.as_deref()));
    }

    fn replace(&mut self, entry: &Entry) {
        let state = entry.to_string().into();
        let _ = window()
            .history()
            .and_then(|history| history.replace_state_with_url(&state, "", self.hash.as_deref()));
    }

    fn go_back(&mut self, entries: usize) {
        let _ = window().history().and_then(|history| history.go_with_delta(-(entries as i32)));
    }
}
