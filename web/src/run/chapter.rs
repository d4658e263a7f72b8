//! The chapters of the tour. Next leads from each into the following one, and each can be
//! entered directly, on a cluster of its own.

use dynamo_core::{Duration, Quorum};
use dynamo_scene::overview::Mode;
use dynamo_sim::Setup;
use dynamo_sim::latency::Model;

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

    /// Its number and its subject. It is the title of its run, which saved files keep.
    pub fn title(self) -> &'static str {
        [
            "Chapter 1: Hinted handoff",
            "Chapter 2: Conflicts",
            "Chapter 3: Repair",
            "Chapter 4: Scaling",
            "Chapter 5: Gossip",
        ][self as usize]
    }

    /// Its heading, and the mechanisms that it shows.
    pub fn heading(self) -> (&'static str, &'static str) {
        [
            ("Nodes fail", "sloppy quorum, hinted handoff"),
            ("Writes conflict", "vector clocks, siblings"),
            ("Replicas drift", "read repair, Merkle trees"),
            ("The cluster grows", "consistent hashing"),
            ("Nobody is in charge", "gossip, failure detection"),
        ][self as usize]
    }

    /// The lessons on its subject.
    pub fn lessons(self) -> Vec<dynamo_lessons::Entry> {
        // The syllabus has partitioning second.
        let section = dynamo_lessons::syllabus().into_iter().nth([0, 2, 3, 1, 4][self as usize]);
        section.map(|it| it.lessons).unwrap_or_default()
    }

    /// The chapter with this name, in any case.
    pub fn named(name: &str) -> Option<Chapter> {
        Chapter::ALL.into_iter().find(|it| it.name().eq_ignore_ascii_case(name))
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
    pub fn setup(self) -> Setup {
        let mut setup = free_play();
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
        setup
    }
}

/// The cluster of free play.
///
/// Anti-entropy is off. It runs on its own timer, and would often repair a replica before the hint
/// or the read that the user is watching. The latency has a short tail: with the default one, about
/// one response in a hundred misses the replica timeout, and a healthy cluster stores hints.
pub fn free_play() -> Setup {
    let mut setup = Setup::default().evenly_spaced();
    setup.latency =
        Model::Lognormal { median: Duration::millis(4), p99: Duration::millis(7) }.into();
    setup.config.exchange_every = None;
    setup
}
