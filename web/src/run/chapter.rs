//! The chapters of the guided path. Next leads from each into the following one, and each can be
//! entered directly, on a cluster of its own.

use dynamo_core::Quorum;
use dynamo_scene::overview::Mode;
use dynamo_sim::{Script, Setup};

/// A chapter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Chapter {
    /// Replication, the sloppy quorum and hinted handoff.
    Handoff,
    /// A partition, a stale read, siblings and their merge.
    Conflicts,
    /// Read repair and anti-entropy.
    Repair,
    /// Consistent hashing, virtual nodes and weights.
    Scaling,
    /// Gossip and failure detection.
    Gossip,
}

impl Chapter {
    /// All chapters, in order.
    pub const ALL: [Chapter; 5] =
        [Chapter::Handoff, Chapter::Conflicts, Chapter::Repair, Chapter::Scaling, Chapter::Gossip];

    /// Its name in links.
    pub fn name(self) -> &'static str {
        ["handoff", "conflicts", "repair", "scaling", "gossip"][self as usize]
    }

    /// Its number and its subject. This is also the title of its run, which links and files keep.
    pub fn title(self) -> &'static str {
        [
            "Chapter 1: Hinted handoff",
            "Chapter 2: Conflicts",
            "Chapter 3: Repair",
            "Chapter 4: Scaling",
            "Chapter 5: Gossip",
        ][self as usize]
    }

    /// The chapter with this name, in any case.
    pub fn named(name: &str) -> Option<Chapter> {
        Chapter::ALL.into_iter().find(|it| it.name().eq_ignore_ascii_case(name))
    }

    /// The chapter with which a run began.
    pub fn of(script: &Script) -> Option<Chapter> {
        Chapter::ALL.into_iter().find(|it| script.title() == Some(it.title()))
    }

    /// The mode in which it is shown.
    pub fn mode(self) -> Mode {
        match self {
            Chapter::Scaling => Mode::Keys,
            Chapter::Gossip => Mode::Gossip,
            _ => Mode::Key,
        }
    }

    /// Its cluster, as a variation of that of free play.
    pub fn script(self, mut setup: Setup) -> Script {
        match self {
            // One replica of each key and one hashed token: replication and balance come later.
            Chapter::Scaling => {
                let one = Quorum::new(1, 1, 1).unwrap_or(setup.quorum);
                (setup.quorum, setup.config.replicas) = (one, 1);
                setup.layout.even = false;
            }
            Chapter::Gossip => setup.nodes = 7,
            _ => {}
        }
        Script { about: vec![format!("# {}", self.title())], ..Script::new(setup) }
    }
}
