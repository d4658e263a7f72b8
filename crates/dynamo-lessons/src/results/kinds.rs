//! The kinds of results: their names, their phrases, and how each is found in a trace.

use dynamo_check::audit::{Anomaly, Flag};
use dynamo_core::{Change, Fact, Key, NodeId, RequestId};
use dynamo_explain::claims::Fragment;
use dynamo_sim::trace::{Access, Ended, EventId};
use dynamo_sim::{Command, Setup};

use super::command_key::CommandKey;
use super::commands;

pub(crate) type Fields = Vec<(&'static str, String)>;

/// A kind of result.
pub(crate) struct Kind {
    pub name: &'static str,
    /// `{field|before|after|default}` is a field between two texts, or the default without it.
    phrase: &'static str,
    /// What is true while there is no such result.
    pub missing: &'static str,
    pub source: Source,
}

pub(crate) enum Source {
    Flag(fn(&Flag) -> bool),
    Discard,
    /// A put that is concurrent with an existing version.
    Conflict,
    Siblings,
    FreshRead,
    CompleteMerge,
    UpToDate,
    /// A command that has not been undone.
    InEffect,
    Response(fn(&Access, &Ended) -> bool),
    Fact(fn(NodeId, &Fact) -> Option<Fields>),
    Command(fn(&Command) -> bool),
}

/// A result in a run.
pub(crate) struct Found {
    pub event: EventId,
    /// The event that ends it, if it is a state.
    pub end: Option<EventId>,
    pub fields: Fields,
}

impl Found {
    pub(crate) fn at(event: EventId, fields: Fields) -> Found {
        Found { event, end: None, fields }
    }

    pub(crate) fn field(&self, name: &str) -> Option<&str> {
        self.fields.iter().find(|it| it.0 == name).map(|it| it.1.as_str())
    }
}

/// The most interesting first.
pub(crate) static KINDS: [Kind; 26] = [
    Kind {
        name: "lost-write",
        phrase: "an acknowledged write{key| of ||}{client| by ||} is lost",
        missing: "So far, every acknowledged write is on some node or has been superseded.",
        source: Source::Flag(|it| it.anomaly == Anomaly::LostWrite),
    },
    Kind {
        name: "resurrected",
        phrase: "{client|||a client} gets a deleted value{key| of ||} back",
        missing: "So far, no get has returned a value that was deleted.",
        source: Source::Flag(|it| matches!(it.anomaly, Anomaly::Resurrected(_))),
    },
    Kind {
        name: "stale-read",
        phrase: "{client|||a client} gets a stale read{key| of ||}",
        missing: "So far, no get has missed the latest acknowledged write.",
        source: Source::Flag(|it| it.is_stale),
    },
    Kind {
        name: "missed-own-write",
        phrase: "{client|||a client} misses its own write{key| of ||}",
        missing: "So far, no get has missed the last write of its own client.",
        source: Source::Flag(|it| it.anomaly == Anomaly::MissedOwnWrite),
    },
    Kind {
        name: "missed-sibling",
        phrase: "a get{key| of ||}{client| by ||} misses a sibling",
        missing: "So far, no get has returned the latest write without a concurrent one.",
        source: Source::Flag(|it| it.anomaly == Anomaly::MissedSibling),
    },
    Kind {
        name: "discarded-write",
        phrase: "last write wins discards a write{key| of ||}{client| by ||}",
        missing: "So far, no acknowledged write has lost by its timestamp.",
        source: Source::Discard,
    },
    Kind {
        name: "failed-put",
        phrase: "a put{key| of ||}{client| by ||} fails or times out",
        missing: "So far, no put has failed or timed out.",
        source: Source::Response(|access, ended| {
            matches!(access, Access::Put { .. }) && *ended != Ended::Stored
        }),
    },
    Kind {
        name: "failed-get",
        phrase: "a get{key| of ||}{client| by ||} fails",
        missing: "So far, no get has failed.",
        source: Source::Response(|access, ended| {
            matches!(access, Access::Get { .. }) && !matches!(ended, Ended::Found { .. })
        }),
    },
    Kind {
        name: "merge",
        phrase: "{client|||a client} merges the siblings{key| of ||}",
        missing: "So far, no successful put has come from a client that had read siblings.",
        source: Source::Response(|access, ended| {
            matches!((access, ended), (Access::Put { value: Some(_), replaces, .. }, Ended::Stored)
                if replaces.iter().any(|it| *it != replaces[0]))
        }),
    },
    Kind {
        name: "complete-merge",
        phrase: "a merge{key| of ||}{client| by ||} keeps what the author’s merge kept",
        missing: "So far, no successful put has come from a client that had read siblings.",
        source: Source::CompleteMerge,
    },
    Kind {
        name: "siblings",
        phrase: "{client|||a client} gets {count|| |}siblings{key| of ||}",
        missing: "So far, no get has returned more than one version.",
        source: Source::Siblings,
    },
    Kind {
        name: "conflict",
        phrase: "{client|||a client} writes a concurrent version{key| of ||}",
        missing: "So far, no put has been concurrent with another version.",
        source: Source::Conflict,
    },
    Kind {
        name: "hint-delivered",
        phrase: "{by|||a node} delivers a hint{key| with ||}{for| to ||}",
        missing: "So far, no hint has reached the replica that it is for.",
        source: Source::Fact(|by, fact| match fact {
            Fact::HintDelivered { owner, key } => fields(&[("by", by), ("for", *owner)], key),
            _ => None,
        }),
    },
    Kind {
        name: "hint-stored",
        phrase: "{by|||a node} stores a hint{key| with ||}{for| for ||}",
        missing: "So far, no fallback node has stored a write in place of a replica.",
        source: Source::Fact(|by, fact| match fact {
            Fact::HintKept { owner, key } => fields(&[("by", by), ("for", *owner)], key),
            _ => None,
        }),
    },
    Kind {
        name: "read-repair",
        phrase: "a get repairs {key|| on |}{node|||a replica}",
        missing: "So far, no get has found an outdated replica to repair.",
        source: Source::Fact(|_, fact| match fact {
            Fact::ReadRepair { node, key, .. } => fields(&[("node", *node)], key),
            _ => None,
        }),
    },
    Kind {
        name: "key-repaired",
        phrase: "anti-entropy repairs {key|||a key}",
        missing: "So far, anti-entropy has repaired nothing.",
        source: Source::Fact(|_, fact| match fact {
            Fact::KeyRepaired { key, .. } => fields(&[], key),
            _ => None,
        }),
    },
    Kind {
        name: "joined",
        phrase: "{node|||a node} finishes joining",
        missing: "So far, no join has completed.",
        source: Source::Fact(|_, fact| match fact {
            Fact::ChangeInEffect { change, .. } => {
                Some(vec![("node", change.joiner()?.to_string())])
            }
            _ => None,
        }),
    },
    Kind {
        name: "left",
        phrase: "{node|||a node} is out of the ring",
        missing: "So far, no node has finished leaving or been removed.",
        source: Source::Fact(|_, fact| match fact {
            Fact::ChangeInEffect { change: Change::Leave(node) | Change::Remove(node), .. } => {
                Some(vec![("node", node.to_string())])
            }
            _ => None,
        }),
    },
    Kind {
        name: "up-to-date",
        phrase: "every replica{key| of ||} is up to date",
        missing: "So far, no replica has had to catch up.",
        source: Source::UpToDate,
    },
    Kind {
        name: "put",
        phrase: "a write{key| of ||}{client| by ||} succeeds",
        missing: "So far, no put or delete has succeeded.",
        source: Source::Response(|_, ended| *ended == Ended::Stored),
    },
    Kind {
        name: "delete",
        phrase: "a delete{key| of ||}{client| by ||} succeeds",
        missing: "So far, no delete has succeeded.",
        source: Source::Response(|access, ended| {
            matches!((access, ended), (Access::Put { value: None, .. }, Ended::Stored))
        }),
    },
    Kind {
        name: "fresh-read",
        phrase: "{client|||a client} gets the latest version{key| of ||}",
        missing: "So far, no get has returned it.",
        source: Source::FreshRead,
    },
    Kind {
        name: "get",
        phrase: "a get{key| of ||}{client| by ||} succeeds",
        missing: "So far, no get has succeeded.",
        source: Source::Response(|_, ended| matches!(ended, Ended::Found { .. })),
    },
    Kind {
        name: commands::LIKE,
        phrase: "{key| among the replicas of ||}",
        missing: "That has not happened, or it has been undone.",
        source: Source::InEffect,
    },
    Kind {
        name: commands::NAME,
        phrase: "",
        missing: "That has not happened yet.",
        source: Source::Command(|it| !matches!(it, Command::Operation(_))),
    },
    Kind {
        name: "partition",
        phrase: "the network is partitioned in any way",
        missing: "So far, no link has been cut.",
        source: Source::Command(|it| matches!(it, Command::Cut(_))),
    },
];

pub(crate) fn named(name: &str) -> Option<&'static Kind> {
    KINDS.iter().find(|it| it.name.eq_ignore_ascii_case(name))
}

fn fields(nodes: &[(&'static str, NodeId)], key: &Key) -> Option<Fields> {
    let nodes = nodes.iter().map(|(field, node)| (*field, node.to_string()));
    Some(nodes.chain([("key", key.as_str().into())]).collect())
}

pub(crate) fn of_request(request: RequestId, key: &Key) -> Fields {
    vec![("client", request.client.to_string()), ("key", key.as_str().into())]
}

/// The value of a field as a reader knows it.
pub(crate) fn shown(field: &str, value: &str, setup: &Setup) -> String {
    match dynamo_sim::script::node(value) {
        _ if field == "key" => format!("“{value}”"),
        Some(node) => commands::name(node, setup),
        None => value.into(),
    }
}

impl Kind {
    /// The names of the fields that narrow it.
    pub(crate) fn fields(&self) -> impl Iterator<Item = &'static str> {
        self.phrase.split('{').skip(1).filter_map(|it| it.split('|').next())
    }

    /// The field whose values `different=` counts, if any.
    pub(crate) fn subject(&self) -> &'static str {
        match self.name {
            "put" | "delete" => "key",
            commands::LIKE => "node",
            _ => self.fields().find(|it| ["for", "node"].contains(it)).unwrap_or_default(),
        }
    }

    pub(crate) fn subjects(&self) -> &'static str {
        match self.subject() {
            "key" => "keys",
            "for" => "replicas",
            _ => "ones",
        }
    }

    /// Two commands are the same result if they have the same key.
    pub(crate) fn command_key(&self, command: &Command) -> CommandKey {
        match self.source {
            Source::InEffect => CommandKey::general(command),
            _ => CommandKey::exact(command),
        }
    }

    pub(crate) fn command_phrase(&self, command: &Command, setup: &Setup) -> Fragment {
        match self.source {
            Source::InEffect => commands::general(command, setup),
            _ => commands::phrase(command, setup),
        }
    }

    pub(crate) fn phrase(&self, fields: &Fields, setup: &Setup) -> Fragment {
        let part = |part: &str| match part.split('|').collect::<Vec<_>>()[..] {
            [field, before, after, default] => match fields.iter().find(|it| it.0 == field) {
                Some((_, value)) => format!("{before}{}{after}", shown(field, value, setup)),
                None => default.into(),
            },
            _ => part.into(),
        };
        let text: String = self.phrase.split(['{', '}']).map(part).collect();
        let leading_field = self.fields().next().filter(|_| self.phrase.starts_with('{'));
        if fields.iter().any(|(field, _)| Some(*field) == leading_field) {
            Fragment::named(text)
        } else {
            Fragment::plain(text)
        }
    }
}
