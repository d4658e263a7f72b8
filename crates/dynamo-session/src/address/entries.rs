//! The browser's history: one entry for each place, and above it one for each layer that the user
//! has opened there.
//!
//! ```text
//! free play | free play, Why? | free play, Why?, replay | Lessons
//! ```
//!
//! [`Entries`] knows which entry should be the current one, and [`Entries::write`] makes it so. That
//! reads the actual entry from the browser, which may refuse any write.

mod entry;

use std::rc::Rc;

use dynamo_sim::Moment;
pub use entry::{HistoryEntry, Place};

use super::options::Screen;
use crate::overlays::stored_why::StoredWhy;
use crate::overlays::{Layer, Layers};
use crate::session::{Action, Session};

/// The history of a tab.
pub trait Browser {
    /// The current entry, if the page has written it.
    fn entry(&self) -> Option<HistoryEntry>;
    /// Adds an entry after the current one.
    fn push(&mut self, entry: &HistoryEntry);
    /// Replaces the current entry.
    fn replace(&mut self, entry: &HistoryEntry);
    /// Begins to go back. The browser reports its arrival later.
    fn go_back(&mut self, entries: usize);
}

/// Keeps the entries of the current place in step with its layers.
#[derive(Debug)]
pub struct Entries {
    wanted: HistoryEntry,
    /// What was wanted at the last complete write.
    written: Option<HistoryEntry>,
    /// All layers that were open at the last look, also those without an entry.
    open: Vec<Layer>,
    /// Whether a load, a link, Back or Forward has caused the next change of the page. What that
    /// opens gets no new entry, because Back skips entries that are pushed without a user's gesture.
    is_led_by_browser: bool,
    /// The place and the depth that the page itself is going back to.
    awaited: Option<(Place, usize)>,
}

impl Entries {
    /// Begins at the entry that a load, a link, Back or Forward has led to.
    pub fn at(entry: HistoryEntry) -> Entries {
        Entries {
            wanted: entry,
            written: None,
            open: Vec::new(),
            is_led_by_browser: true,
            awaited: None,
        }
    }

    /// The current place.
    pub fn place(&self) -> Place {
        self.wanted.place
    }

    /// Notes that the user has gone to another place. What is open there gets new entries.
    pub fn move_to(&mut self, place: Place) {
        self.wanted = HistoryEntry::of(place);
        self.open.clear();
    }

    /// Notes the layers after a change of the page. True if there is something to write.
    pub fn follow(&mut self, before: &Session, session: &Session) -> bool {
        let is_led_by_browser = std::mem::take(&mut self.is_led_by_browser);
        let open = session.layers();

        // Browsers limit the rate of writes, so playback writes only when it shows or hides a layer.
        let is_settled = !is_led_by_browser && self.is_written() && open == self.open;
        if is_settled && is_next_frame(before, session) {
            return false;
        }

        let layers = &mut self.wanted.layers;
        layers.retain(|layer| open.contains(layer));
        for &layer in &open {
            let is_new = !is_led_by_browser && !self.open.contains(&layer);
            if is_new && is_opened_by_user(layer, before, session) {
                layers.push(layer);
            }
        }
        // Keep the dialog last: a merge can open beneath it, when its get ends.
        layers.sort_by_key(|layer| *layer == Layer::Dialog);
        self.open = open;

        self.wanted.screen.clear();
        if !self.open.is_empty() {
            self.wanted.screen = Screen::of_layers(session.stored_layers()).to_string();
        }
        is_led_by_browser || !self.is_written()
    }

    fn is_written(&self) -> bool {
        self.written.as_ref() == Some(&self.wanted)
    }

    /// Brings the browser to the wanted entry, or begins to.
    pub fn write(&mut self, browser: &mut dyn Browser) {
        // A write before the arrival would end up on the wrong entry.
        if self.is_waiting() {
            return;
        }
        let current = browser.entry().unwrap_or(HistoryEntry::of(self.place()));
        if current.place.is_same(self.place()) {
            self.write_layers(browser, &current);
        } else {
            self.write_new_place(browser, &current);
        }
    }

    /// Writes the wanted layers while the browser is at an entry of the same place.
    fn write_layers(&mut self, browser: &mut dyn Browser, current: &HistoryEntry) {
        if current.depth() > self.wanted.depth() {
            return self.go_back_to(browser, current, self.wanted.depth());
        }
        // An entry that gets others above it keeps its text, unless it is that of another layer.
        let updated = self.wanted.up_to(current.depth());
        let is_top = current.depth() == self.wanted.depth();
        if is_top || current.layers != updated.layers {
            browser.replace(&updated);
        }
        self.push_layers(browser, current.depth());
    }

    /// Writes the wanted place while the browser is still at an entry of the previous one.
    fn write_new_place(&mut self, browser: &mut dyn Browser, current: &HistoryEntry) {
        // Menu and a dialog are only the way to another place, which takes over their lowest entry.
        let beneath_menus = current.depth_beneath_menus();
        let first = self.wanted.up_to(0);
        match current.depth() - beneath_menus {
            0 => browser.push(&first),
            1 => browser.replace(&first),
            _ => return self.go_back_to(browser, current, beneath_menus + 1),
        }
        self.push_layers(browser, 0);
    }

    /// Begins to go back to a smaller depth. The write is repeated after the arrival.
    fn go_back_to(&mut self, browser: &mut dyn Browser, current: &HistoryEntry, depth: usize) {
        self.awaited = Some((current.place, depth));
        browser.go_back(current.depth() - depth);
    }

    /// Adds the entries of the layers above this depth, which completes a write.
    fn push_layers(&mut self, browser: &mut dyn Browser, mut depth: usize) {
        while depth < self.wanted.depth() && self.is_at(browser, depth) {
            browser.push(&self.wanted.up_to(depth + 1));
            if !self.is_at(browser, depth + 1) {
                break;
            }
            depth += 1;
        }
        // Forget the layers whose push was refused, or closing them would go back too far.
        self.wanted.layers.truncate(depth);
        self.written = Some(self.wanted.clone());
    }

    fn is_at(&self, browser: &dyn Browser, depth: usize) -> bool {
        browser.entry().is_some_and(|entry| entry.is_at(self.place(), depth))
    }

    /// Whether the page has gone back, and the browser has not arrived yet.
    pub fn is_waiting(&self) -> bool {
        self.awaited.is_some()
    }

    /// Notes that the browser has come to an entry. True if the page has asked for that itself.
    pub fn end_waiting(&mut self, entry: Option<&HistoryEntry>) -> bool {
        let Some((place, depth)) = self.awaited.take() else { return false };
        entry.is_some_and(|entry| entry.is_at(place, depth))
    }

    /// Ends a wait that the browser has ignored. The entries beneath are out of reach, so the current
    /// one becomes the first of a new place.
    pub fn give_up_waiting(&mut self, place: Place, browser: &mut dyn Browser) {
        let entry = HistoryEntry::of(place);
        browser.replace(&entry);
        *self = Entries::at(entry);
    }

    /// Follows Back or Forward to another entry of the current place. Back only closes layers, so it
    /// keeps whatever the user has done since that entry was written.
    pub fn travel(&mut self, session: &Session, entry: &HistoryEntry) -> Session {
        self.is_led_by_browser = true;
        let layers = &mut self.wanted.layers;
        if entry.depth() <= layers.len() {
            let closed = layers.split_off(entry.depth());
            let close = |next: Session, layer: &Layer| next.reduce(next.closing(*layer));
            return closed.iter().rfold(session.clone(), close);
        }
        let mut opened = entry.layers[layers.len()..].to_vec();
        opened.retain(|layer| !layers.contains(layer));
        layers.extend(&opened);
        reopened(session, &opened, &entry.screen)
    }

    /// Whether an entry is of the current place, and has no more layers than the current entry.
    pub(super) fn is_beneath(&self, entry: &HistoryEntry) -> bool {
        entry.place.is_same(self.place()) && entry.depth() <= self.wanted.depth()
    }

    /// Whether the current entry is that of a dialog.
    pub fn has_dialog(&self) -> bool {
        self.wanted.layers.contains(&Layer::Dialog)
    }
}

/// The state after Back or Forward has returned from another place to this entry.
pub fn returned_to(session: &Session, entry: &HistoryEntry) -> Session {
    // An explanation or a replay that a link has opened has no entry of its own.
    let mut kinds = [&entry.layers[..], &[Layer::Why, Layer::Replay]].concat();
    kinds.sort_unstable();
    reopened(session, &kinds, &entry.screen)
}

/// The state in which these layers of an entry are open again, as far as that is still possible.
fn reopened(session: &Session, kinds: &[Layer], screen: &str) -> Session {
    let mut next = session.clone();
    for &kind in kinds {
        let mut layers = Screen::parse(screen).layers.only(&[kind]);
        if next.layers().contains(&kind) || layers == Layers::default() {
            continue;
        }
        let mut end_at = None;
        if let Some(why) = &mut layers.why {
            // At another step of a lesson, the explanation could reveal a prediction's answer.
            if next.document.is_lesson() && why.asked_at != Some(next.playhead()) {
                continue;
            }
            rebase_explanation(why, next.playhead());
            end_at = why.moment;
        }
        let with_layer = next.reduce(Action::Reopen(Box::new(layers), end_at));
        if with_layer.layers().contains(&kind) {
            next = with_layer;
        }
    }
    next
}

/// Makes closing an explanation return to `playhead`, which may be after further commands.
fn rebase_explanation(why: &mut StoredWhy, playhead: Moment) {
    // The explanation still ends where it did, which by default is where it was first asked.
    why.until = why.until.or(why.asked_at);
    why.asked_at = Some(playhead);
}

/// Whether only time has passed.
fn is_next_frame(before: &Session, session: &Session) -> bool {
    let is_playing = before.player.is_playing() && session.player.is_playing();
    is_playing
        && Rc::ptr_eq(&before.selection, &session.selection)
        && Rc::ptr_eq(&before.overlays, &session.overlays)
}

/// What a step of a lesson or of the tour opens is no layer of the user's, and neither is what a
/// link opens once its run is loaded.
fn is_opened_by_user(layer: Layer, before: &Session, session: &Session) -> bool {
    let step = |session: &Session| Some((session.handle(), session.document.lesson()?.step));
    let has_stepped = step(session).is_some() && step(session) != step(before);
    match layer {
        Layer::Menu | Layer::Tool | Layer::Dialog | Layer::Enlarged => true,
        Layer::Merge if session.chapter().is_some() || session.is_lecture() => false,
        _ => !has_stepped && !before.has_layers_to_open(),
    }
}
