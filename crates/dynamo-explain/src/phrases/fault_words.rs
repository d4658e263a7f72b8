//! The stock phrases for each kind of fault.

use dynamo_core::{Endpoint, NodeId};
use dynamo_sim::data_centres::{DataCentres, Isolation};
use dynamo_sim::script::{Cut, FaultKind, MessageFault};
use dynamo_sim::view::NodeView;
use dynamo_sim::{Command, View, english};

use super::Names;

/// The phrases for one kind of fault.
pub struct FaultWords {
    /// In the status. A fault that no command ends is not listed there.
    pub status: Option<StatusWords>,
    /// On the ring, if it is a fault of a running machine.
    pub(crate) sign: Option<SignWords>,
    /// In the first sentence of "Why?".
    pub(crate) cause: CauseWords,
    /// What is said of a node that others still skip after the fault has ended.
    pub(crate) lasting_suspicion: &'static str,
    /// Above its step of a story. Neighbouring faults with the same title share a step.
    pub(crate) title: Forms,
    /// In "What if…".
    pub what_if: WhatIfWords,
}

/// A phrase for one thing and for several.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Forms {
    /// The singular.
    pub one: &'static str,
    /// The plural.
    pub several: &'static str,
}

impl Forms {
    /// The form for so many things.
    pub fn for_count(self, count: usize) -> &'static str {
        english::form(count, self.one, self.several)
    }
}

/// An active fault, and the offer to end it.
pub struct StatusWords {
    /// What is wrong.
    pub headline: Headline,
    /// What stands before the target on the button of its remedy: `Restart`.
    pub remedy: &'static str,
}

/// How the status states an active fault.
pub enum Headline {
    /// What follows the names of its nodes: `is down`.
    Nodes(Forms),
    /// A sentence about the whole network.
    Network(fn(&View) -> String),
    /// What follows "A" or a number: `link is degraded`.
    Counted(Forms),
}

/// The sign of a fault on a node's tile.
pub(crate) struct SignWords {
    /// Lower ranks come first.
    pub rank: u8,
    /// What stands beside a tile that has no room for a sign.
    pub brief: Option<&'static str>,
    /// In a word or two.
    pub word: fn(&NodeView) -> String,
    /// As the end of a sentence about the node.
    pub said: fn(&NodeView) -> String,
}

/// A fault as the cause of a result.
pub(crate) enum CauseWords {
    /// What follows the names of its nodes.
    Nodes(Forms),
    /// A whole clause.
    Clause(&'static str),
    /// The words depend on whether the node was down during the write.
    Outage,
}

/// The parts of `n2’s disk had not been full`.
pub struct WhatIfWords {
    /// What follows the name of the target: `’s disk`.
    pub part: &'static str,
    /// What follows "had not".
    pub predicate: &'static str,
}

/// The title of a machine's fault that has none of its own.
pub(crate) const MACHINE_TITLE: Forms = invariable("A machine has a fault");
const NETWORK_TITLE: Forms = invariable("The network has a fault");
/// The lasting suspicion of a fault that has no words of its own for it.
const SUSPECTED_AFTER_CRASH: &str = "still suspected after a crash";

impl FaultWords {
    /// The words for a kind of fault. The command that has started it can make them more exact.
    pub fn of(kind: FaultKind, command: Option<&Command>) -> FaultWords {
        let is_one_way = matches!(command, Some(Command::Cut(Cut::OneWay(..))));
        match kind {
            FaultKind::Crash => FaultWords {
                status: status(Headline::Nodes(DOWN), "Restart"),
                sign: None,
                cause: CauseWords::Outage,
                lasting_suspicion: SUSPECTED_AFTER_CRASH,
                title: MACHINE_TITLE,
                what_if: had_not("crashed"),
            },
            FaultKind::DataLoss | FaultKind::BadSector => FaultWords {
                status: None,
                sign: None,
                cause: CauseWords::Nodes(invariable("lost data")),
                lasting_suspicion: SUSPECTED_AFTER_CRASH,
                title: MACHINE_TITLE,
                what_if: had_not("lost data"),
            },
            FaultKind::DiskFull => FaultWords {
                status: status(
                    Headline::Nodes(forms("has a full disk", "have full disks")),
                    "Free up",
                ),
                sign: Some(SignWords {
                    rank: 3,
                    brief: Some("full"),
                    word: |_| "disk full".into(),
                    said: |_| "its disk is full".into(),
                }),
                cause: CauseWords::Nodes(forms("had a full disk", "had full disks")),
                lasting_suspicion: SUSPECTED_AFTER_CRASH,
                title: MACHINE_TITLE,
                what_if: WhatIfWords { part: "’s disk", predicate: "been full" },
            },
            FaultKind::Pause => FaultWords {
                status: status(Headline::Nodes(forms("is paused", "are paused")), "Resume"),
                sign: Some(SignWords {
                    rank: 1,
                    brief: Some("paused"),
                    word: |_| "paused".into(),
                    said: |_| "its process is paused".into(),
                }),
                cause: CauseWords::Nodes(forms("was paused", "were paused")),
                lasting_suspicion: "still suspected after a pause",
                title: MACHINE_TITLE,
                what_if: had_not("been paused"),
            },
            FaultKind::Slow => FaultWords {
                status: status(Headline::Nodes(forms("is slow", "are slow")), "Speed up"),
                sign: Some(SignWords {
                    rank: 2,
                    brief: Some("slow"),
                    word: |node| format!("slow ×{}", node.machine.slow),
                    said: |node| format!("it processes data {} times slower", node.machine.slow),
                }),
                cause: CauseWords::Nodes(forms("was slow", "were slow")),
                lasting_suspicion: "still suspected after being slow",
                title: forms("A node slows down", "Nodes slow down"),
                what_if: had_not("been slow"),
            },
            FaultKind::Clock => FaultWords {
                status: status(
                    Headline::Nodes(forms("has a wrong clock", "have wrong clocks")),
                    "Correct",
                ),
                sign: Some(SignWords {
                    rank: 4,
                    brief: Some("skew"),
                    word: |node| format!("clock {}", node.machine.clock.drift()),
                    said: |node| format!("its clock is skewed by {}", node.machine.clock.drift()),
                }),
                cause: CauseWords::Nodes(forms("had a wrong clock", "had wrong clocks")),
                lasting_suspicion: SUSPECTED_AFTER_CRASH,
                title: MACHINE_TITLE,
                what_if: WhatIfWords { part: "’s clock", predicate: "been wrong" },
            },
            FaultKind::ReusedIdentity => FaultWords {
                status: None,
                sign: Some(SignWords {
                    rank: 5,
                    brief: None,
                    word: |_| "cloned".into(),
                    said: |_| "it will reuse its process identity".into(),
                }),
                cause: CauseWords::Nodes(forms("was cloned", "were cloned")),
                lasting_suspicion: SUSPECTED_AFTER_CRASH,
                title: MACHINE_TITLE,
                what_if: had_not("been cloned"),
            },
            FaultKind::Partition if is_one_way => FaultWords {
                cause: CauseWords::Clause("a link worked only one way"),
                title: invariable("A link works only one way"),
                what_if: had_not("been blocked"),
                ..FaultWords::of(kind, None)
            },
            FaultKind::Partition => FaultWords {
                status: status(Headline::Network(blocked_links), "Heal"),
                sign: None,
                cause: CauseWords::Clause("the network was partitioned"),
                lasting_suspicion: "still suspected after the partition",
                title: invariable("The network splits"),
                what_if: had_not("been partitioned"),
            },
            FaultKind::HeldLinks => FaultWords {
                status: status(Headline::Network(|_| "Links hold messages back.".into()), "Heal"),
                sign: None,
                cause: CauseWords::Clause("the network held messages back"),
                lasting_suspicion: SUSPECTED_AFTER_CRASH,
                title: NETWORK_TITLE,
                what_if: had_not("held messages back"),
            },
            FaultKind::BadLink => FaultWords {
                status: status(
                    Headline::Counted(forms("link is degraded", "links are degraded")),
                    "Reset",
                ),
                sign: None,
                cause: CauseWords::Clause("a link was degraded"),
                lasting_suspicion: SUSPECTED_AFTER_CRASH,
                title: NETWORK_TITLE,
                what_if: had_not("been degraded"),
            },
            FaultKind::Message => message_words(command),
        }
    }
}

fn message_words(command: Option<&Command>) -> FaultWords {
    let (cause, predicate) = match command {
        Some(Command::Message(_, MessageFault::Lose)) => ("a message was lost", "been lost"),
        Some(Command::Message(_, MessageFault::Copy(_))) => {
            ("a message was duplicated", "been duplicated")
        }
        _ => ("a message was delayed", "been delayed"),
    };
    FaultWords {
        status: status(
            Headline::Counted(forms("message is held", "messages are held")),
            "Deliver to",
        ),
        sign: None,
        cause: CauseWords::Clause(cause),
        lasting_suspicion: SUSPECTED_AFTER_CRASH,
        title: NETWORK_TITLE,
        what_if: had_not(predicate),
    }
}

/// What is said of a node that a fault keeps a write from: `is down`.
pub fn obstacle_predicate(kind: FaultKind) -> &'static str {
    match FaultWords::of(kind, None).status.map(|status| status.headline) {
        Some(Headline::Nodes(predicate)) => predicate.one,
        Some(Headline::Network(_) | Headline::Counted(_)) | None => "is unreachable",
    }
}

const fn forms(one: &'static str, several: &'static str) -> Forms {
    Forms { one, several }
}

const fn invariable(text: &'static str) -> Forms {
    forms(text, text)
}

fn status(headline: Headline, remedy: &'static str) -> Option<StatusWords> {
    Some(StatusWords { headline, remedy })
}

fn had_not(predicate: &'static str) -> WhatIfWords {
    WhatIfWords { part: "", predicate }
}

/// What is said of a network with blocked links.
pub fn blocked_links(view: &View) -> String {
    let cuts = &view.links.cuts;
    if let Some(Isolation { isolated, from }) = DataCentres::of(view).isolation(cuts) {
        let verb = english::form(isolated.len(), "is", "are");
        return format!("{} {verb} cut off{from}.", english::listed(&isolated));
    }
    match cuts.iter().count() {
        1 => "A link works only one way.",
        _ if cuts.are_one_way() => "Some links work only one way.",
        _ => "The network is partitioned.",
    }
    .into()
}

/// Says what is wrong with some nodes: `n2 and n3 are down.`, `eu-west is slow.`. If that takes more
/// than `most_named` names, the nodes are counted.
pub fn faulty_nodes(view: &View, nodes: &[NodeId], predicate: Forms, most_named: usize) -> String {
    let mut endpoints: Vec<Endpoint> = nodes.iter().map(|node| Endpoint::Node(*node)).collect();
    endpoints.sort_unstable();
    endpoints.dedup();
    let names = Names::of(view).group(&endpoints, &DataCentres::of(view));
    if names.len() > most_named {
        return format!("{} nodes {}.", endpoints.len(), predicate.several);
    }
    format!("{} {}.", english::listed(&names), predicate.for_count(names.len()))
}

/// The predicate of nodes that have crashed.
pub(crate) const DOWN: Forms = forms("is down", "are down");
