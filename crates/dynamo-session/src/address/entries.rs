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

pub use entry::{Entry, Place};

use super::options::Screen;
use crate::session::{Action, Layer, Layers, Session};

/// The history of a tab.
pub trait Browser {
    /// The current entry, if the page has written it.
    fn entry(&self) -> Option<Entry>;
    /// Adds an entry after the current one.
    fn push(&mut self, entry: &Entry);
    /// Replaces the current entry.
    fn replace(&mut self, entry: &Entry);
    /// Begins to go back. The browser reports its arrival later.
    fn go_back(&mut self, entries: usize);
}

/// Keeps the entries of the current place in step with its layers.
#[derive(Debug)]
pub struct Entries {
    wanted: Entry,
    /// What was wanted at the last complete write.
    written: Option<Entry>,
    /// All layers that were open at the last look, also those without an entry.
    open: Vec<Layer>,
    /// Whether the browser has just come to this entry. It would skip one that is added now.
    has_arrived: bool,
    /// The place and the depth that the page itself is going back to.
    awaited: Option<(Place, usize)>,
}

impl Entries {
    /// Begins at the entry that a load, a link, Back or Forward has led to.
    pub fn at(entry: Entry) -> Entries {
        Entries { wanted: entry, written: None, open: Vec::new(), has_arrived: true, awaited: None }
    }

    /// The current place.
    pub fn place(&self) -> Place {
        self.wanted.place
    }

    /// Notes that the user has gone to another place. What is open there gets new entries.
    pub fn move_to(&mut self, place: Place) {
        self.wanted = Entry::of(place);
        self.open.clear();
    }

    /// Notes the layers after a change of the page. True if there is something to write.
    pub fn follow(&mut self, before: &Session, session: &Session, has_dialog: bool) -> bool {
        let has_arrived = std::mem::take(&mut self.has_arrived);
        let mut open = session.layers();
        open.extend(has_dialog.then_some(Layer::Dialog));

        let layers = &mut self.wanted.layers;
        layers.retain(|layer| open.contains(layer));
        for &layer in &open {
            let is_new = !has_arrived && !self.open.contains(&layer);
            if is_new && is_opened_by_user(layer, before, session) {
                layers.push(layer);
            }
        }
        // A merge can open beneath a dialog, when its get ends.
        layers.sort_by_key(|layer| *layer == Layer::Dialog);
        self.open = open;

        self.wanted.screen.clear();
        if !self.open.is_empty() {
            self.wanted.screen = Screen::of_layers(Layers::of(session)).to_string();
        }
        has_arrived || self.written.as_ref() != Some(&self.wanted)
    }

    /// Brings the browser to the wanted entry, or begins to.
    pub fn write(&mut self, browser: &mut dyn Browser) {
        // A write before the arrival would end up on the wrong entry.
        if self.is_waiting() {
            return;
        }
        let current = browser.entry().unwrap_or(Entry::of(self.place()));
        let has_moved = !current.place.is_same(self.place());
        // Menu and a dialog are only the way to another place, which takes over their entry.
        let kept = if has_moved { current.depth_beneath_menus() + 1 } else { self.wanted.depth() };
        if current.depth() > kept {
            self.awaited = Some((current.place, kept));
            return browser.go_back(current.depth() - kept);
        }

        let mut depth = if has_moved { 0 } else { current.depth() };
        let first = self.wanted.up_to(depth);
        if has_moved && current.depth() < kept {
            browser.push(&first);
        } else if has_moved || depth == self.wanted.depth() || current.layers != first.layers {
            browser.replace(&first);
        }
        while depth < self.wanted.depth() && self.is_at(browser, depth) {
            browser.push(&self.wanted.up_to(depth + 1));
            if !self.is_at(browser, depth + 1) {
                break;
            }
            depth += 1;
        }
        // A layer whose entry was refused must not take that of another one when it closes.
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
    pub fn end_waiting(&mut self, entry: Option<&Entry>) -> bool {
        let Some((place, depth)) = self.awaited.take() else { return false };
        entry.is_some_and(|entry| entry.is_at(place, depth))
    }

    /// Follows Back or Forward to another entry of the current place. Back only closes layers, so it
    /// keeps whatever the user has done since that entry was written.
    pub fn travel(&mut self, session: &Session, entry: &Entry) -> Session {
        self.has_arrived = true;
        let layers = &mut self.wanted.layers;
        if entry.depth() <= layers.len() {
            let closed = layers.split_off(entry.depth());
            return closed.iter().rfold(session.clone(), |next, layer| next.without_layer(*layer));
        }
        let mut opened = entry.layers[layers.len()..].to_vec();
        opened.retain(|layer| !layers.contains(layer));
        layers.extend(&opened);
        reopened(session, &opened, &entry.screen)
    }

    /// Whether the current entry is that of a dialog.
    pub fn has_dialog(&self) -> bool {
        self.wanted.layers.contains(&Layer::Dialog)
    }
}

/// The state after Back or Forward has returned from another place to this entry.
pub fn returned_to(session: &Session, entry: &Entry) -> Session {
    // An explanation or a replay that a link has opened has no entry of its own.
    let mut kinds = [&entry.layers[..], &[Layer::Why, Layer::Replay]].concat();
    kinds.sort();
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
        let mut moment = None;
        if let Some(why) = &mut layers.why {
            // At another step of a lesson, it could answer a prediction.
            if next.document.is_lesson() && why.asked_at != Some(next.playhead()) {
                continue;
            }
            // Closing it returns to where the user is now, which may be after further commands.
            why.until = why.until.or(why.asked_at);
            why.asked_at = Some(next.playhead());
            moment = why.moment;
        }
        let with_layer = next.reduce(Action::Reopen(Box::new(layers), moment));
        if with_layer.layers().contains(&kind) {
            next = with_layer;
        }
    }
    next
}

/// What a step of a lesson or of the tour opens is no layer of the user's, and neither is what a
/// link opens once its run is loaded.
fn is_opened_by_user(layer: Layer, before: &Session, session: &Session) -> bool {
    let step = |session: &Session| Some((session.handle(), session.document.lesson()?.step));
    let has_stepped = step(session).is_some() && step(session) != step(before);
    match layer {
        Layer::Menu | Layer::Tool | Layer::Dialog | Layer::Enlarged => true,
        Layer::Merge if session.chapter().is_some() || session.is_lecture() => false,
        _ => !has_stepped && !before.has_postponed_actions(),
    }
}
