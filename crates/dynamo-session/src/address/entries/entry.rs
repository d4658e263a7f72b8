//! What the page stores in an entry of the browser's history.

use std::fmt;

use crate::overlays::Layer;

/// One stay at a run, a lesson, a gallery or a full-width tool.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    /// Tells the entries of this page load from earlier ones, whose runs are no longer in memory.
    pub load: u64,
    /// The handle of the run in that load, or 0 for the user's own.
    pub run: u32,
    /// Identifies the stay, also after a reload.
    pub id: u64,
}

impl Place {
    /// Whether both are the same stay.
    pub fn is_same(self, other: Place) -> bool {
        self.id == other.id
    }
}

/// A place with some layers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HistoryEntry {
    /// The place.
    pub place: Place,
    /// The layers in the order in which Forward opens them. Each but the last has an earlier entry.
    pub layers: Vec<Layer>,
    /// What all open layers show, as options of an address.
    pub screen: String,
}

impl HistoryEntry {
    /// The first entry of a place.
    pub fn of(place: Place) -> HistoryEntry {
        HistoryEntry { place, layers: Vec::new(), screen: String::new() }
    }

    /// How many entries of its place come before it.
    pub fn depth(&self) -> usize {
        self.layers.len()
    }

    pub(super) fn is_at(&self, place: Place, depth: usize) -> bool {
        self.place.is_same(place) && self.depth() == depth
    }

    /// The depth without Menu and a dialog at the top.
    pub(super) fn depth_beneath_menus(&self) -> usize {
        let is_menu = |layer: &&Layer| matches!(layer, Layer::Menu | Layer::Dialog);
        self.depth() - self.layers.iter().rev().take_while(is_menu).count()
    }

    /// The entry of the same place at a smaller depth.
    pub(super) fn up_to(&self, depth: usize) -> HistoryEntry {
        if depth == 0 && self.depth() > 0 {
            return HistoryEntry::of(self.place);
        }
        HistoryEntry { layers: self.layers[..depth].to_vec(), ..self.clone() }
    }

    /// Reads what [`fmt::Display`] has written.
    pub fn parse(text: &str) -> Option<HistoryEntry> {
        let (head, screen) = text.split_once('\n')?;
        let mut words = head.split(' ');
        let place = Place {
            load: words.next()?.parse().ok()?,
            run: words.next()?.parse().ok()?,
            id: words.next()?.parse().ok()?,
        };
        let layers = words.map(|name| name.parse().ok()).collect::<Option<_>>()?;
        Some(HistoryEntry { place, layers, screen: screen.into() })
    }
}

impl fmt::Display for HistoryEntry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Place { load, run, id } = self.place;
        write!(f, "{load} {run} {id}")?;
        for layer in &self.layers {
            write!(f, " {}", <&str>::from(layer))?;
        }
        write!(f, "\n{}", self.screen)
    }
}
