//! A moment of a run and what is selected there. Links and files have one, so that they open with the
//! same picture.

use dynamo_core::{Key, NodeId};

use crate::time::Moment;

/// The longest name of a selection, in characters.
const MAX_PICK: usize = 40;

/// A moment and a selection.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bookmark {
    /// The moment that is shown.
    pub moment: Moment,
    /// The key in focus.
    pub key: Option<Key>,
    /// What is selected, by its name: a node `n3`, a client `c1`, an operation `c1.2`. The picture has
    /// further names, and selects nothing if it does not know one.
    pub pick: Option<PickName>,
    /// The node whose view of the others is shown; without one, the real state is.
    pub viewed_node: Option<NodeId>,
}

/// The name of a selection: letters, digits, dots and dashes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PickName(String);

impl PickName {
    /// Checks a name.
    pub fn new(name: &str) -> Option<Self> {
        let plain = |c: char| c.is_ascii_alphanumeric() || c == '.' || c == '-';
        let fits = (1..=MAX_PICK).contains(&name.len()) && name.chars().all(plain);
        fits.then(|| PickName(name.to_string()))
    }

    /// The name.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}
