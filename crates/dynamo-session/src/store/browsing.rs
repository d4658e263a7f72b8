//! Back, Forward and links.

use super::Store;
use crate::address::history::{History, Window};
use crate::trace::shared::without_waiting;

impl Store {
    /// Follows the browser to the entry that it has come to.
    pub fn arrive(&mut self, history: &mut History<impl Window>) {
        if history.end_waiting() {
            return;
        }
        if history.has_closed_layers() {
            // "What if…" is asked in the layer that Back closes. Any other press goes on waiting.
            self.waiting.take_if(|waiting| waiting.opens_replay());
        } else {
            self.leave();
        }
        let session = without_waiting(|| history.arrive(&self.session));
        match &mut self.waiting {
            Some(waiting) => {
                waiting.close_later(&self.session, &session);
                self.session = session.into();
            }
            None => self.show(session),
        }
    }
}
