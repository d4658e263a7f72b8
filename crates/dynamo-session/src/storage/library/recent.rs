//! Evicts the oldest documents that have no text of the user's.

use std::cmp::Reverse;

use super::{FREE_PLAY, Library, RECENT, Scope};
use crate::sort::InOrder;

/// The IDs of the documents that can be evicted, so that a click need not read all others. If two tabs
/// race on this list, a document only stays longer. Without it, all are read once.
pub(super) const EVICTABLE: &str = "evictable";

impl Library {
    /// Makes room for a document that is new, or has lost its text.
    pub(super) fn evict(&mut self, added: &str) {
        let mut ids = match self.storage.read(Scope::Browser, EVICTABLE) {
            Some(ids) => ids.split_whitespace().map(String::from).collect(),
            None => self.ids(Scope::Browser),
        };
        ids.retain(|it| it != added);
        ids.push(added.into());
        let resumed = [Scope::Tab, Scope::Browser].map(|it| self.storage.read(it, FREE_PLAY));
        let recent = ids.iter().filter_map(|id| Some((id, self.get(id).filter(|it| !it.is_kept)?)));
        let (mut left, mut count) = (String::new(), 0);
        for (id, entry) in recent.in_order(|it| Reverse(it.1.changed)) {
            let is_stored = !self.is_unstored(id);
            count += usize::from(is_stored);
            let is_resumed = resumed.iter().flatten().any(|it| it == id);
            if count > RECENT && is_stored && !is_resumed && entry.content().is_ok() {
                self.remove(id);
            } else {
                left = left + id + " ";
            }
        }
        if !self.storage.write(Scope::Browser, EVICTABLE, &left) {
            self.storage.remove(Scope::Browser, EVICTABLE);
        }
    }
}
