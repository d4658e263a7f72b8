//! The address of a page as the browser has it, and what that opens.

use dynamo_analysis::overview::Tab;

use super::options::{with_options, with_options_and_layers};
use super::repair::Repaired;
use super::{asked, opening};
use crate::document::route::{Route, part};
use crate::session::{Action, Select, Session};

/// What has been read from the browser about the address.
#[derive(Clone, Debug)]
pub struct Location {
    /// Its hash.
    pub fragment: Repaired,
    /// What its query asks for.
    pub placement: Placement,
    /// What takes the place of an empty hash: a lesson's text, or the hash of a practice set.
    pub packaged: Option<String>,
    /// Draws the seed of a practice set that has none.
    pub new_seed: fn() -> u32,
}

/// Where the playground is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Placement {
    /// As the whole page.
    Page,
    /// In a frame of another page.
    Embed {
        /// Whether its author has chosen the controls of the Merkle experiment, and no other.
        has_only_merkle: bool,
    },
    /// On paper.
    Paper,
}

impl Location {
    /// The part of the address from the `#` on.
    pub fn hash(&self) -> &str {
        &self.fragment.hash
    }

    /// Whether the playground is in a frame of another page.
    pub fn is_embedded(&self) -> bool {
        matches!(self.placement, Placement::Embed { .. })
    }

    /// The action that opens what the address names. `None` stands for free play.
    pub fn asked(&self) -> Option<Action> {
        match self.packaged.as_deref().filter(|_| self.hash().is_empty()) {
            Some(set) if set.starts_with("#practice=") => asked(set, self.new_seed),
            Some(text) => opening(Route::Markdown(text.into(), 0), self.new_seed),
            None => asked(self.hash(), self.new_seed),
        }
    }

    /// Applies the options of the address to the session that it has opened.
    pub fn with_options(&self, session: Session) -> Session {
        self.fragment.report(match self.placement {
            Placement::Page => with_options_and_layers(session, self.hash()),
            Placement::Embed { has_only_merkle: true } => {
                self.with_merkle_view(with_options(session, self.hash()))
            }
            Placement::Embed { .. } | Placement::Paper => with_options(session, self.hash()),
        })
    }

    /// Shows the Merkle trees, unless the address names a look, or a text guides through the run.
    fn with_merkle_view(&self, session: Session) -> Session {
        let names_arrangement =
            ["mode", "view"].iter().any(|name| part(self.hash(), name).is_some());
        let is_guided = session.document.study().is_some() || session.chapter().is_some();
        if names_arrangement || is_guided {
            session
        } else {
            session.reduce(Select::View(Tab::Merkle))
        }
    }
}
