//! The chapters of the tour. Each has a cluster of its own, and its button leads to the next.

use dynamo_analysis::overview::Mode;
use dynamo_core::quorum::Quorum;
use dynamo_sim::randomness::Seed;
use dynamo_sim::{Script, Setup};

/// A chapter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Chapter {
    /// Replication, the sloppy quorum and hinted handoff.
    Handoff,
    /// N, R and W, and a stale read without a failure.
    Quorums,
    /// A partition, a stale read despite R + W > N, siblings and their merge.
    Conflicts,
    /// Read repair and anti-entropy.
    Repair,
    /// Consistent hashing and virtual nodes.
    Scaling,
    /// Gossip and failure detection.
    Gossip,
}

/// All that is fixed about a chapter. Its steps are in `suggestion.rs`.
pub struct ChapterSpec {
    chapter: Chapter,
    /// Its name in links.
    pub name: &'static str,
    /// The title of its run, and then those that released files have.
    titles: &'static [&'static str],
    /// Its heading.
    pub heading: &'static str,
    /// The mechanisms that it shows.
    pub subjects: &'static str,
    /// The names of the lessons on them.
    lessons: &'static [&'static str],
    /// The mode in which it is shown.
    pub mode: Mode,
    /// Its cluster.
    pub setup: fn() -> Setup,
}

static ROWS: [ChapterSpec; 6] = [
    ChapterSpec {
        chapter: Chapter::Handoff,
        name: "handoff",
        titles: &["Chapter 1: Hinted handoff"],
        heading: "Nodes fail",
        subjects: "sloppy quorum, hinted handoff",
        lessons: &[
            "a-write-while-a-node-is-dead",
            "the-hint-that-comes-home",
            "when-the-keeper-dies-too",
        ],
        mode: Mode::Key,
        setup: tour_cluster,
    },
    ChapterSpec {
        chapter: Chapter::Quorums,
        name: "quorums",
        titles: &["Chapter 2: Quorums"],
        heading: "N, R and W",
        subjects: "quorums, stale reads",
        lessons: &["n-r-and-w", "one-request-in-a-thousand"],
        mode: Mode::Key,
        setup: tour_cluster,
    },
    ChapterSpec {
        chapter: Chapter::Conflicts,
        name: "conflicts",
        titles: &["Chapter 3: Conflicts", "Chapter 2: Conflicts"],
        heading: "Writes conflict",
        subjects: "contexts, vector clocks",
        lessons: &[
            "two-writers-two-values",
            "what-a-vector-clock-knows",
            "the-item-that-comes-back",
            "r-plus-w-and-still-stale",
        ],
        mode: Mode::Key,
        setup: tour_cluster,
    },
    ChapterSpec {
        chapter: Chapter::Repair,
        name: "repair",
        titles: &["Chapter 4: Repair", "Chapter 3: Repair"],
        heading: "Replicas drift",
        subjects: "read repair, Merkle trees",
        lessons: &[
            "a-read-that-repairs",
            "one-difference-among-many-keys",
            "values-that-rise-again",
        ],
        mode: Mode::Key,
        setup: tour_cluster,
    },
    ChapterSpec {
        chapter: Chapter::Scaling,
        name: "scaling",
        titles: &["Chapter 5: Scaling", "Chapter 4: Scaling"],
        heading: "The cluster grows",
        subjects: "consistent hashing",
        lessons: &["the-ring-and-its-walk", "strong-and-weak-machines", "a-node-joins"],
        mode: Mode::Keys,
        setup: unreplicated,
    },
    ChapterSpec {
        chapter: Chapter::Gossip,
        name: "gossip",
        titles: &["Chapter 6: Gossip", "Chapter 5: Gossip"],
        heading: "Nobody is in charge",
        subjects: "gossip, failure detection",
        lessons: &["gossip", "who-seems-down-and-to-whom", "a-node-leaves"],
        mode: Mode::Gossip,
        setup: || Setup { nodes: 7, ..tour_cluster() },
    },
];

impl Chapter {
    /// All chapters, in order.
    pub fn all() -> impl Iterator<Item = Chapter> {
        ROWS.iter().map(|it| it.chapter)
    }

    /// What is fixed about it.
    pub fn row(self) -> &'static ChapterSpec {
        &ROWS[self as usize]
    }

    /// Its number, from 1.
    pub fn number(self) -> usize {
        self as usize + 1
    }

    /// Whether its picture shows contexts, which the chapter on conflicts introduces.
    pub(crate) fn has_contexts(self) -> bool {
        self >= Chapter::Conflicts
    }

    /// The one after it.
    pub fn next(self) -> Option<Chapter> {
        Chapter::all().find(|it| *it > self)
    }

    /// Its name in links.
    pub fn name(self) -> &'static str {
        self.row().name
    }

    /// The title of its run, which saved files keep.
    pub fn title(self) -> &'static str {
        self.row().titles[0]
    }

    /// The lessons on its subject.
    pub fn lessons(self) -> Vec<dynamo_lessons::SyllabusEntry> {
        let all = dynamo_lessons::syllabus().into_iter().flat_map(|it| it.lessons);
        all.filter(|it| self.row().lessons.contains(&it.name.as_str())).collect()
    }

    /// The name of its first lesson, under whose topic the table of contents lists it.
    pub fn first_lesson(self) -> &'static str {
        self.row().lessons[0]
    }

    /// The chapter with this name, in any case.
    pub fn named(name: &str) -> Option<Chapter> {
        Chapter::all().find(|it| it.name().eq_ignore_ascii_case(name))
    }

    /// The chapter that a script is a run of. Files and released links have only its title to go by.
    pub fn of(script: &Script) -> Option<Chapter> {
        let title = script.title()?;
        let row = ROWS.iter().find(|it| it.titles.contains(&title))?;
        let (mut own, given) = ((row.setup)(), &script.setup);
        // Released chapters have shorter timeouts.
        (own.config.deadline, own.client_timeout) = (given.config.deadline, given.client_timeout);
        if row.chapter == Chapter::Conflicts {
            own.config.versions = given.config.versions;
        }
        (own == *given).then_some(row.chapter)
    }
}

/// One replica of each key and one hashed token, so that only hashing decides where a key is.
fn unreplicated() -> Setup {
    let mut setup = tour_cluster();
    let one = Quorum::new(1, 1, 1).unwrap_or(setup.quorum);
    (setup.quorum, setup.config.replicas) = (one, 1);
    setup.layout.even = false;
    setup
}

/// The cluster of a new run in free play.
pub fn free_play() -> Setup {
    Setup::textbook()
}

/// The cluster of the tour, whose links are recognised by it, and of an embed without a script.
pub fn tour_cluster() -> Setup {
    Setup { seed: Seed(1), ..Setup::textbook() }
}
