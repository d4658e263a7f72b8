//! The examples. Their scripts are in `examples/`. Most have a transcript of the same
//! name in `tests/transcripts`, which `UPDATE_EXPECT=1 cargo test` generates from the script.
//!
//! A new example needs a row in both `RUNS` and `BY_TOPIC`. To keep it off its topic's card, also
//! list it in `UNLISTED`. Unless it has a workload, add an empty transcript of its name and update
//! the snapshots.
//!
//! Keep the name and the comments of a released example. With another comment, its saved copies
//! would count as the user's own work.

use dynamo_analysis::overview::{Mode, Tab};
use dynamo_sim::{Script, Time};

use crate::selection::arrangement::Arrangement;
use crate::selection::topic::Topic;

const REPLAY_ORIGINAL: &str = "Replay the original";

/// An example.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Example {
    /// Its name in links. It never changes, whatever the language or the title.
    pub name: &'static str,
    /// The script. Its first comment is the title, the other comments say what happens.
    script: &'static str,
    /// How the page presents it, if its script is not enough.
    pub staging: Option<Staging>,
}

/// An example, from its name and the name of its script.
macro_rules! famous {
    ($name:literal, $file:literal) => {
        Example {
            name: $name,
            script: include_str!(concat!("examples/", $file, ".txt")),
            staging: None,
        }
    };
}

/// Compares a sloppy and a strict quorum under identical traffic and the same partition.
pub(crate) const SLOPPY_AGAINST_STRICT: Example = Example {
    name: "sloppy-against-strict",
    script: include_str!("examples/sloppy-against-strict.txt"),
    staging: Some(Staging {
        variant: Some("strict"),
        arrangement: Topic::Traffic.arrangement(),
        ..ONE_KEY
    }),
};

/// Anti-entropy with enough keys for a Merkle tree to save something.
pub(crate) const MERKLE_REPAIR: Example = Example {
    name: "merkle-repair",
    script: include_str!("examples/merkle-repair.txt"),
    // It starts after the workload has written the keys.
    staging: Some(Staging {
        arrangement: ONE_KEY.arrangement.with(Tab::Merkle).enlarged(),
        start: Time(1_900_000),
        ..ONE_KEY
    }),
};

/// Every example. Links contain these names, so none may be removed or changed.
pub const RUNS: [Example; 22] = [
    SLOPPY_AGAINST_STRICT,
    famous!("the-write-that-survives", "a-write-survives-a-dead-primary"),
    famous!("two-carts-merged-by-hand", "two-writers-leave-siblings-that-a-client-merges-by-hand"),
    famous!(
        "the-read-that-missed",
        "a-sloppy-read-misses-a-write-on-fallbacks-and-finds-it-after-handoff"
    ),
    famous!("the-item-that-came-back", "a-union-of-two-carts-brings-a-removed-item-back"),
    famous!(
        "the-hint-that-died-with-its-keeper",
        "a-hint-that-dies-with-its-keepers-disk-is-mended-by-an-exchange"
    ),
    MERKLE_REPAIR,
    famous!("two-halves-of-a-cluster", "writes-on-both-sides-of-a-partition-become-siblings"),
    famous!("the-node-that-forgot", "a-coordinator-that-lost-its-disk-never-reuses-a-dot"),
    famous!("figure-2", "figure-2-a-key-between-a-and-b-is-stored-on-b-c-and-d"),
    famous!("figure-3", "figure-3-version-evolution-of-an-object")
        .staged(Staging { arrangement: ONE_KEY.arrangement.with(Tab::Versions), ..ONE_KEY }),
    famous!("a-newcomer-moves-in", "figure-2-a-node-joins-and-three-nodes-give-it-their-ranges")
        .staged(ALL_KEYS),
    famous!(
        "strict-refuses-sloppy-accepts",
        "strict-mode-refuses-the-write-that-sloppy-mode-accepts"
    ),
    famous!(
        "the-answer-that-never-came",
        "a-coordinator-that-dies-before-telling-anyone-leaves-the-write-unknown"
    ),
    famous!(
        "the-hint-that-came-home-twice",
        "a-keeper-that-crashes-before-forgetting-its-hint-loses-and-doubles-nothing"
    ),
    famous!(
        "a-network-that-cannot-be-trusted",
        "a-network-that-loses-and-doubles-messages-keeps-every-acknowledged-write"
    ),
    famous!("hint-window", "an-outage-longer-than-the-hint-window-leaves-a-replica-stale"),
    famous!("manual-repair", "a-manual-repair-updates-a-stale-replica"),
    famous!("gc-grace", "deleted-data-returns-after-an-outage-longer-than-gc-grace"),
    famous!("replace-a-node", "a-replacement-takes-over-the-tokens-of-a-dead-node")
        .staged(ALL_KEYS),
    famous!("two-data-centres", "a-local-quorum-does-not-wait-for-the-other-data-centre"),
    famous!("data-centre-cut-off", "a-strict-quorum-fails-in-the-data-centre-that-is-cut-off"),
];

/// The names of the examples under the topics of the lessons, in order.
const BY_TOPIC: [(&str, &[&str]); 6] = [
    (
        "Availability and hinted handoff",
        &[
            "sloppy-against-strict",
            "the-write-that-survives",
            "strict-refuses-sloppy-accepts",
            "the-hint-that-died-with-its-keeper",
            "the-hint-that-came-home-twice",
            "hint-window",
        ],
    ),
    ("Partitioning and replication", &["figure-2", "two-data-centres", "data-centre-cut-off"]),
    (
        "Versions and conflicts",
        &[
            "two-carts-merged-by-hand",
            "the-item-that-came-back",
            "two-halves-of-a-cluster",
            "figure-3",
            "the-node-that-forgot",
        ],
    ),
    ("Replica synchronization", &["merkle-repair", "manual-repair", "gc-grace"]),
    ("Membership and failure detection", &["a-newcomer-moves-in", "replace-a-node"]),
    (
        "Trade-offs",
        &["the-read-that-missed", "the-answer-that-never-came", "a-network-that-cannot-be-trusted"],
    ),
];

/// The examples that repeat a lesson or another example. Only links and the search lead to them.
const UNLISTED: [&str; 6] = [
    "strict-refuses-sloppy-accepts",
    "the-hint-that-died-with-its-keeper",
    "the-item-that-came-back",
    "two-halves-of-a-cluster",
    "the-read-that-missed",
    "manual-repair",
];

/// Examples with one decision changed, each under the name of its example and with the label of
/// its button. They have transcripts too, so their stories are checked like the others.
const VARIATIONS: [(&str, Example); 7] = [
    (
        "Try an unlimited hint window",
        famous!("hint-window", "without-a-hint-window-a-replica-gets-every-write-that-it-missed"),
    ),
    (
        "Try without hinted handoff",
        famous!("hint-window", "without-hinted-handoff-a-replica-misses-every-write-of-its-outage"),
    ),
    (
        "Try keeping tombstones until all replicas confirm",
        famous!("gc-grace", "without-gc-grace-a-tombstone-waits-for-the-replica-that-is-down"),
    ),
    (
        "Try removing n3, then adding n6",
        famous!("replace-a-node", "removing-a-dead-node-and-adding-another-moves-keys-twice")
            .staged(ALL_KEYS),
    ),
    (
        "Try a strict quorum with R = W = 4",
        famous!(
            "two-data-centres",
            "a-strict-majority-waits-for-the-other-data-centre-and-fails-without-it"
        ),
    ),
    (
        "Try a sloppy quorum",
        famous!(
            "data-centre-cut-off",
            "a-sloppy-quorum-needs-a-fallback-in-the-data-centre-that-is-cut-off"
        ),
    ),
    (
        "Try a local quorum",
        famous!(
            "data-centre-cut-off",
            "a-local-quorum-returns-an-old-value-in-the-data-centre-that-is-cut-off"
        ),
    ),
];

/// How the page presents an example, beyond what a script can say. Outside Traffic, such an example
/// has no health chart, because its view needs the room.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Staging {
    /// The setting of a second run beside it, as `compare=` names it.
    pub variant: Option<&'static str>,
    /// How it is shown at first.
    pub arrangement: Arrangement,
    /// The time at which it opens.
    pub start: Time,
}

const ONE_KEY: Staging =
    Staging { variant: None, arrangement: Arrangement::of(Mode::Key), start: Time::ZERO };
const ALL_KEYS: Staging = Staging { arrangement: Arrangement::of(Mode::Keys), ..ONE_KEY };

/// The run with this name.
pub(crate) fn named(name: &str) -> Option<Example> {
    RUNS.into_iter().find(|run| run.name == name)
}

/// The examples on the card of a topic.
pub(crate) fn listed_under(topic: &str) -> Vec<Example> {
    let names = BY_TOPIC.into_iter().find(|(title, _)| *title == topic).unwrap_or_default().1;
    names.iter().filter(|name| !UNLISTED.contains(name)).filter_map(|name| named(name)).collect()
}

/// The example that a script is a copy of. Released links and files have only the title to go by.
/// Under another title, the same run keeps its staging.
pub(crate) fn of(script: &Script) -> Option<Example> {
    let all = || RUNS.into_iter().chain(VARIATIONS.map(|(_, run)| run));
    let is_same = |it: Script| {
        it.setup == script.setup && it.without_comments().lines == script.without_comments().lines
    };
    let titled = all().find(|it| script.title() == Some(it.title()) && !has_own_title(script));
    titled.or_else(|| all().find(|it| it.staging.is_some() && it.script.parse().is_ok_and(is_same)))
}

/// Whether an example had this comment before it was reworded. Saved copies still have it, and it
/// is no text of the user's.
pub(crate) fn is_former_comment(line: &str) -> bool {
    // A line that is only added needs no entry here.
    const FORMER: [&str; 2] = [
        "so the new write is not mistaken for the old one: they become siblings (paper 4.4).",
        "delivers it again. Handoff is idempotent: nothing is lost and no sibling is created (paper 4.6).",
    ];
    FORMER.contains(&line.trim_start_matches(['#', ' ']))
}

/// Whether the title is marked as the user's; see `Activity::mark_title`.
pub(crate) fn has_own_title(script: &Script) -> bool {
    script.about.first().is_some_and(|it| it.starts_with("##"))
}

impl Example {
    const fn staged(self, staging: Staging) -> Self {
        Example { staging: Some(staging), ..self }
    }

    fn comments(self) -> impl Iterator<Item = &'static str> {
        let behind_version = self.script.lines().skip(1);
        behind_version.map_while(|line| line.strip_prefix('#')).map(str::trim)
    }

    /// The script.
    pub fn script(self) -> &'static str {
        self.script
    }

    /// The title.
    pub fn title(self) -> &'static str {
        self.comments().next().unwrap_or_default()
    }

    /// What happens in it.
    pub fn about(self) -> String {
        self.comments().skip(1).collect::<Vec<_>>().join(" ")
    }

    /// The next example on the topics' cards.
    pub fn next(self) -> Option<Example> {
        let names = BY_TOPIC.into_iter().flat_map(|(_, names)| names);
        let mut later = names.skip_while(|name| **name != self.name).skip(1);
        named(later.find(|name| !UNLISTED.contains(name))?)
    }

    /// What to try instead, with labels. The original takes the place of a variation that is open,
    /// so that the buttons stay where they are.
    pub fn alternatives(self) -> Vec<(&'static str, Example)> {
        let original = (REPLAY_ORIGINAL, named(self.name).unwrap_or(self));
        let own = VARIATIONS.into_iter().filter(|(_, run)| run.name == self.name);
        own.map(|it| if it.1 == self { original } else { it }).collect()
    }
}

#[cfg(test)]
mod tests {
    use dynamo_sim::script::{Cut, SETTINGS};
    use dynamo_sim::{Command, Setup};

    use super::*;

    fn all() -> impl Iterator<Item = Example> {
        RUNS.into_iter().chain(VARIATIONS.map(|(_, run)| run))
    }

    fn parsed(run: Example) -> Script {
        run.script.parse().expect("a script")
    }

    #[test]
    fn examples_use_the_ring_of_free_play_unless_their_subject_needs_another() {
        let ring = |setup: Setup| (setup.nodes, setup.strategy, setup.tokens, setup.layout.even);
        let free_play = ring(Setup::default().evenly_spaced());
        let others = all().filter(|run| ring(parsed(*run).setup) != free_play);
        let [two, three] = ["two-data-centres", "data-centre-cut-off"];
        let expected =
            ["figure-2", "figure-3", "a-newcomer-moves-in", two, three, two, three, three];
        assert_eq!(others.map(|run| run.name).collect::<Vec<_>>(), expected);
        assert!(all().all(|run| parsed(run).setup.tokens == 1));
    }

    #[test]
    fn a_partition_puts_every_client_on_one_side() {
        let mut partitions = 0;
        for script in all().map(parsed) {
            let commands = || script.lines.iter().map(|line| &line.command);
            for command in commands() {
                let Command::Cut(Cut::Groups(sides)) = command else { continue };
                partitions += 1;
                for request in commands().filter_map(Command::request) {
                    assert!(
                        sides.concat().contains(&request.client.into()),
                        "{request}: {command}"
                    );
                }
            }
        }
        assert_eq!(partitions, 3);
    }

    #[test]
    fn stories_contain_no_script_syntax() {
        let is_keyword = |name: &&str| name.contains('-');
        for about in all().map(Example::about) {
            assert!(!about.contains('=') && !about.contains("Try "), "{about}");
            for keyword in SETTINGS.iter().map(|spec| spec.name).filter(is_keyword) {
                assert!(!about.contains(keyword), "{about}");
            }
        }
    }

    #[test]
    fn a_variation_repeats_the_requests_of_its_example_and_leads_back_to_it() {
        let requests = |run| {
            let mut lines = parsed(run).without_comments().lines;
            lines.retain(|line| line.command.request().is_some());
            lines
        };
        for (label, variation) in VARIATIONS {
            let example = named(variation.name).expect("an example");
            assert_eq!(requests(variation), requests(example), "{label}");
            let offered = example.alternatives();
            let place = offered.iter().position(|it| *it == (label, variation)).expect(label);
            assert_eq!(variation.alternatives()[place], (REPLAY_ORIGINAL, example));
            assert_eq!(variation.next(), example.next());
        }
    }

    #[test]
    fn every_example_is_a_script_with_a_short_title_and_a_story() {
        for run in all() {
            let script: Script = run.script.parse().expect("a script");
            assert_eq!(script.title(), Some(run.title()));
            assert_eq!(script.to_string(), run.script);
            assert!(run.title().len() <= 40, "{}", run.title());
            assert!((40..400).contains(&run.about().len()), "{}", run.about());
            assert!(!script.expect.is_empty(), "{}: a checked claim", run.title());
        }
    }
}
