//! The five modes of free play. Links and scripts store Traffic and Merkle as views, so neither is a
//! [`Mode`].
//!
//! A new mode needs a variant of [`Topic`], and its controls in `web/src/cluster/modes.rs` and, for
//! an embed, `bar.rs` beside it. The names of all modes are listed by hand in `web/publish/embed.d.ts`
//! and in an error of `dynamo-lessons/src/live_view.rs`. `playback/commands.rs` says which modes stay
//! when traffic starts.
//!
//! One with a picture of its own also needs a variant of `Mode` (`dynamo-analysis/src/overview.rs`),
//! its views (`overview/tab.rs`), a variant of `Overview` with its caption
//! (`dynamo-explain/src/phrases/overview.rs`), and the picture (`dynamo-scene/src/stage/overview/`).
//! The compiler then leads to about ten more matches, but not to comparisons: search for `::Gossip`.

use dynamo_analysis::overview::Tab;
use dynamo_core::Key;
use dynamo_explain::phrases::overview::mode_label;
use dynamo_sim::Moment;
use strum::VariantArray;

use super::arrangement::Arrangement;
use super::{Mode, Selection};

/// What free play is about. The page calls it a mode.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, VariantArray)]
pub enum Topic {
    /// Quorums, hints and vector clocks.
    #[default]
    OneKey,
    /// Consistent hashing and virtual nodes.
    AllKeys,
    /// What clients experience under load.
    Traffic,
    /// Anti-entropy.
    Merkle,
    /// Membership and failure detection.
    Gossip,
}

impl Topic {
    /// Its name on the page.
    pub fn label(self) -> &'static str {
        self.view().map_or_else(|| mode_label(self.mode()), Tab::label)
    }

    /// Its name in `mode=`.
    pub fn name(self) -> &'static str {
        match self {
            Topic::Traffic => "traffic",
            Topic::Merkle => "merkle",
            _ => self.mode().name(),
        }
    }

    /// The names of all topics.
    pub(crate) fn names() -> Vec<&'static str> {
        Topic::VARIANTS.iter().map(|topic| topic.name()).collect()
    }

    /// The topic with this name, in any case.
    pub fn named(name: &str) -> Option<Topic> {
        Topic::VARIANTS.iter().copied().find(|topic| topic.name().eq_ignore_ascii_case(name))
    }

    /// The topic that a mode and a view stand for.
    pub fn of(arrangement: Arrangement) -> Topic {
        match arrangement.mode {
            _ if arrangement.view == Some(Tab::Merkle) => Topic::Merkle,
            Mode::Key => Topic::OneKey,
            Mode::Keys if arrangement.view == Some(Tab::Traffic) => Topic::Traffic,
            Mode::Keys => Topic::AllKeys,
            Mode::Gossip => Topic::Gossip,
        }
    }

    /// How links and scripts store it.
    pub const fn arrangement(self) -> Arrangement {
        Arrangement { mode: self.mode(), view: self.view(), enlarged: None }
    }

    /// The view that it is stored as. Its picture takes the place of the ring.
    pub const fn view(self) -> Option<Tab> {
        match self {
            Topic::Traffic => Some(Tab::Traffic),
            Topic::Merkle => Some(Tab::Merkle),
            Topic::OneKey | Topic::AllKeys | Topic::Gossip => None,
        }
    }

    const fn mode(self) -> Mode {
        match self {
            Topic::OneKey | Topic::Merkle => Mode::Key,
            Topic::AllKeys | Topic::Traffic => Mode::Keys,
            Topic::Gossip => Mode::Gossip,
        }
    }
}

impl Selection {
    /// The topic that the mode and the view stand for.
    pub fn topic(&self) -> Topic {
        Topic::of(self.arrangement())
    }

    /// Switches to a topic at the moment `now`.
    pub(crate) fn show_topic(&mut self, topic: Topic, now: Moment) {
        if topic == Topic::Gossip {
            self.entered = now;
        }
        if let Some(own) = self.own_key.take().filter(|_| self.topic() == Topic::Merkle) {
            self.focus = Some(own);
        }
        // The figures beside another picture would turn All keys into Traffic.
        let would_be_traffic = topic == Topic::AllKeys && self.view == Some(Tab::Traffic);
        if self.topic().view().is_some() || would_be_traffic {
            self.view = None;
            self.enlarged = None;
        }
        self.show_mode(topic.mode());
        self.view = topic.view().or(self.view);
    }

    /// Focuses the key that Merkle repairs. The next mode returns to the user's `own` key.
    pub(crate) fn lend_focus(&mut self, own: Key, repaired: Key) {
        self.own_key.get_or_insert(own);
        self.focus = Some(repaired);
    }
}
