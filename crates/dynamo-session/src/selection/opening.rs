//! What is selected when a run opens.

use dynamo_analysis::pick::Pick;
use dynamo_core::Key;
use dynamo_sim::history::Bookmark;
use dynamo_sim::trace::loads::{FIRST_WORKLOAD_KEY, has_workload};
use dynamo_sim::{Command, Moment, Script};

use super::topic::Topic;
use super::{Mode, Selection};

/// The focused key of a new cluster.
const FIRST_KEY: &str = "basket";

impl Selection {
    /// What a bookmark asks for. The script decides the rest, including the mode unless it is given.
    pub fn opening(script: &Script, bookmark: Bookmark, mode: Option<Mode>) -> Self {
        let Bookmark { key, pick, viewed_node, .. } = bookmark;
        let mode = mode.unwrap_or(plain_mode(script, key.is_some()));
        let unused = if has_workload(script) { FIRST_WORKLOAD_KEY } else { FIRST_KEY };
        let focus = key.or_else(|| first_key(script)).or_else(|| Key::new(unused).ok());
        let pick = pick.and_then(|name| Pick::named(&name, focus.as_ref()));
        Selection { mode, focus, pick, viewed_node, ..Selection::default() }
    }

    /// The bookmark that opens a script with this selection.
    pub fn bookmark(&self, script: &Script, moment: Moment) -> Bookmark {
        let pick = self.pick.as_ref().and_then(|pick| pick.name(self.focus.as_ref()));
        // A run with a workload and no focused key opens in All keys.
        let is_whole = self.mode == Mode::Keys && has_workload(script);
        Bookmark {
            moment,
            key: self.focus.clone().filter(|_| !is_whole),
            pick,
            viewed_node: self.viewed_node,
        }
    }

    /// Keeps the client of the run that was open before, and its view if that suits the mode.
    pub(crate) fn continue_from(&mut self, before: &Selection) {
        self.client = before.client;
        // Traffic's view is its mode, which is about the run that was open.
        let view = before.view.filter(|_| before.topic() != Topic::Traffic);
        self.view = view.filter(|view| view.mode(self.mode) == self.mode);
    }
}

/// A run is about a key, unless it has only a workload.
pub(crate) fn plain_mode(script: &Script, has_key: bool) -> Mode {
    let is_whole = !has_key && first_key(script).is_none() && has_workload(script);
    if is_whole { Mode::Keys } else { Mode::Key }
}

/// The key that the script reads or writes first.
pub fn first_key(script: &Script) -> Option<Key> {
    script.lines.iter().find_map(|line| match &line.command {
        Command::Operation(operation) => Some(operation.key.clone()),
        _ => None,
    })
}
