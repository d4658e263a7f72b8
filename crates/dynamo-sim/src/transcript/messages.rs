//! What each kind of message says in a row.

use std::fmt::Display;

use dynamo_core::id::{Subject, Task, TaskKind};
use dynamo_core::membership::{ChangeRecord, Stage, Stamp};
use dynamo_core::merkle::Path;
use dynamo_core::message::{Found, GetOutcome, Places, PutOutcome};
use dynamo_core::{ContextToken, History, Message, NotFound};

use super::events::RowWriter;
use super::facts::place;
use super::reasons::refusal;
use super::unknown_outcome;
use crate::english;

impl RowWriter<'_> {
    pub(crate) fn message(&self, message: &Message) -> String {
        let names = self.names;
        let fastest = |token| names.nodes(&fastest(token));
        match message {
            Message::Put(put) | Message::PutAgain(put) => {
                let seen = put.context.open(&put.key).unwrap_or_default();
                let seen = if seen.is_empty() {
                    "without context".to_string()
                } else {
                    format!("context {}", names.context(&put.key, &seen))
                };
                let verb = match (message, &put.value) {
                    (Message::Put(_), Some(_)) => "put",
                    (Message::Put(_), None) => "delete",
                    (_, Some(_)) => "put-again",
                    (_, None) => "delete-again",
                };
                format!("{verb} {} {} {seen}{}", put.request, put.key, fastest(&put.context))
            }
            Message::PutReply(reply) => {
                let end = match &reply.outcome {
                    PutOutcome::Stored(token) => {
                        let context = token.open(&reply.key).unwrap_or_default();
                        let names = names.context(&reply.key, &context);
                        format!("ok, context {names}{}", fastest(token))
                    }
                    PutOutcome::Failed(why) => failed(refusal(why)),
                    PutOutcome::Unknown { answers, needed } => unknown_outcome(answers, needed),
                };
                format!("put-reply {} {end}", reply.request)
            }
            Message::Get(get) | Message::GetAgain(get) => {
                let what = format!("{} {} {}", message.kind(), get.request, get.key);
                match get.not_found {
                    NotFound::Counts => what,
                    choice => format!("{what}, not-found={choice}"),
                }
            }
            Message::GetReply(reply) => {
                let end = match &reply.outcome {
                    GetOutcome::Found { siblings, context: token } => {
                        let context = token.open(&reply.key).unwrap_or_default();
                        let context = names.context(&reply.key, &context);
                        format!("{} found, context {context}{}", siblings.len(), fastest(token))
                    }
                    GetOutcome::Failed(why) => failed(refusal(why)),
                };
                format!("get-reply {} {end}", reply.request)
            }
            Message::Taken(request) => format!("taken {request}"),
            Message::Write(write) | Message::DurableWrite(write) | Message::Mend(write) => {
                let kind = message.kind();
                let holds = names.versions(&write.slot.key, &write.versions);
                let errand = match &write.subject {
                    Subject::Task(task) => match &task.kind {
                        TaskKind::Handoff { .. } => " (hinted handoff)",
                        TaskKind::Repair { .. } if matches!(message, Message::Write(_)) => {
                            " (merged versions)"
                        }
                        TaskKind::Repair { .. }
                        | TaskKind::Exchange(_)
                        | TaskKind::Probe(_)
                        | TaskKind::Heartbeat(_)
                        | TaskKind::Gossip(_)
                        | TaskKind::Ranges(_)
                        | TaskKind::Reap(_) => "",
                        TaskKind::Transfer { .. } => " (range transfer)",
                        TaskKind::Return { .. } => " (to a current replica)",
                    },
                    Subject::Request(_) | Subject::Poll(_) => "",
                };
                format!("{kind} {} {holds}{errand}", place(names, &write.slot))
            }
            Message::WriteAck(ack) | Message::BufferedAck(ack) => {
                format!("{} {}", message.kind(), place(names, &ack.slot))
            }
            Message::Read(read) => format!("read {} {}", read.request, read.slot.key),
            Message::ReadReply(reply) => {
                let holds = names.versions(&reply.key, &reply.versions);
                format!("read-reply {} {} {holds}", reply.request, reply.key)
            }
            Message::Compare(compare) => match &compare.at {
                Places::Roots(roots) => {
                    format!("compare {}", english::counted(roots.len(), "root"))
                }
                Places::Inner(places) => {
                    format!("compare children of {}", english::counted(places.len(), "node"))
                }
            },
            Message::Hashes(hashes) => match &hashes.found {
                Found::OtherScope(_) => "hashes none: different ring or N".to_string(),
                Found::Below(below) if below.is_empty() => "hashes none: all equal".to_string(),
                Found::Below(below) => {
                    let hashes: usize = below.iter().map(|(_, _, below)| below.len()).sum();
                    let roots = below.iter().filter(|(_, path, _)| *path == Path::ROOT).count();
                    match roots {
                        0 => format!("hashes {hashes}"),
                        _ => format!(
                            "hashes {hashes}: {}",
                            english::counted_as(roots, "range differs", "ranges differ")
                        ),
                    }
                }
            },
            Message::NotMine(answer) => format!("not-mine {}", place(names, &answer.slot)),
            Message::Gossip(digest) => format!("gossip {}", digest.history),
            Message::History(news) => format!("history {}", names.nodes(&known(&news.history))),
            Message::RangeOffer(offer) => {
                format!("range-offer {}", english::counted(offer.ranges, "range"))
            }
            Message::RangeConfirm(offer) => {
                format!("range-confirm {}", english::counted(offer.ranges, "range"))
            }
            Message::Ping(_) => "ping (repeats until it responds)".to_string(),
            Message::Pong(_) => "pong".to_string(),
            Message::RingPoll(_) => "ring-poll".to_string(),
            Message::RingReply(reply) => {
                let ring = &reply.ring;
                let members = english::counted(ring.members.len(), "member");
                format!("ring-reply epoch {}, {members}", ring.epoch)
            }
            Message::ReapQuery(query) => format!("reap-query {}", task_key(&query.task)),
            Message::ReapVote(vote) => {
                let vote_words = if vote.agrees { "agreed" } else { "not yet" };
                format!("reap-vote {} {vote_words}", task_key(&vote.task))
            }
            Message::Reap(reap) => format!("reap {}", task_key(&reap.task)),
        }
    }
}

/// The fastest replier that a context names.
fn fastest(token: &ContextToken) -> String {
    token.fastest().map_or(String::new(), |node| format!(", fastest {node}"))
}

fn task_key(task: &Task) -> String {
    task.kind.key().map(ToString::to_string).unwrap_or_default()
}

/// The changes in a history of the members.
fn known(history: &History) -> String {
    let change = |(stamp, entry): (&Stamp, &ChangeRecord)| match &entry.stage {
        Stage::Announced(seen) => format!("{} seen by {}", entry.change, seen.len()),
        Stage::Agreed(given) => format!("{} agreed, transferred by {}", entry.change, given.len()),
        Stage::InEffect => match history.followers(stamp) {
            Some(followers) => format!("{} applied by {}", entry.change, followers.len()),
            None => format!("{} in effect", entry.change),
        },
    };
    let all: Vec<String> = history.iter().map(change).collect();
    if all.is_empty() { "(initial members only)".to_string() } else { all.join(", ") }
}

fn failed(why: impl Display) -> String {
    format!("failed: {why}")
}
