//! The suggested next step of the tour. Following it shows one mechanism after the other:
//!
//! ```text
//! 1  put, crash replicas, put, put, restart   sloppy and strict quorum, hinted handoff
//! 2  see `suggestion/quorums.rs`              N, R and W, a put that times out
//! 3  see `suggestion/conflicts.rs`            a stale read, contexts, siblings, timestamps
//! 4  put, wipe a replica, get                 read repair
//!    open an example                          anti-entropy
//! 5  see `suggestion/cluster.rs`              scaling
//! 6                                           gossip
//! ```
//!
//! It is a function of the run and the current moment, so it also fits after any detour.
//!
//! A new step is a scene here and at most 40 words in `insight/`. Update the snapshots afterwards.

mod cluster;
mod conflicts;
mod facts;
mod quorums;

use dynamo_analysis::overview::{Mode, Tab};
use dynamo_core::node_setting::NodeSetting;
use dynamo_core::{ClientId, Key, NodeId, RequestId, Strictness, Value};
use dynamo_explain::steps::versions;
use dynamo_sim::machine::MachineFault;
use dynamo_sim::reach::is_running;
use dynamo_sim::script::{ContextChoice, OperationCommand, OperationKind, Setting};
use dynamo_sim::{Command, View, hold, reach};

use super::examples::{Example, MERKLE_REPAIR};
use crate::commands::presets::Preset;
use crate::commands::presets::partition::CLIENTS;
use crate::commands::proposal;
use crate::merge::unmerged;
use crate::selection::arrangement::Arrangement;
use crate::tour::chapter::Chapter;
use crate::tour::prediction::Prediction;
use crate::trace::shared::SharedRun;
use facts::Facts;

const C1: ClientId = CLIENTS[0];

/// What a step promises to show.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mechanism {
    /// A put reaches all primary replicas.
    Replication,
    /// A put succeeds, and a fallback stores it for an unreachable replica.
    SloppyQuorum,
    /// A put fails, because too few primary replicas are reachable and fallbacks do not count.
    StrictQuorum,
    /// A hint updates a replica.
    HintedHandoff,
    /// A get misses the last acknowledged put.
    StaleRead,
    /// A get returns concurrent versions.
    Siblings,
    /// One version replaces them on every replica.
    Merge,
    /// A get updates a replica.
    ReadRepair,
    /// A comparison of Merkle trees updates a replica.
    AntiEntropy,
    /// A get sees the last acknowledged put, although one replica lacks it.
    Overlap,
    /// A last get returns to the picture of the first screen.
    Summary,
}

/// What a step does.
#[derive(Clone, Debug, PartialEq)]
pub enum TourStep {
    /// Applies stages of commands, and plays them to their result.
    Do(Vec<Vec<Command>>),
    /// Puts with R = W = 1, and holds the write to one replica.
    Race,
    /// Begins again with that race, after a detour has ended it without a stale read.
    RaceAgain,
    /// Begins again, and lets a get overtake that write with R = W = 2.
    Repeat,
    /// Begins again, with a put that needs a replica which has just crashed.
    TimeOut,
    /// Plays the conflict again with last write wins.
    Timestamps,
    /// Opens the merge table for the siblings of this get, and then puts its result.
    Merge(RequestId),
    /// Plays the next step, after the user has gone back.
    Advance,
    /// Plays from the script's last command to its result.
    Resume,
    /// Opens an example and plays it.
    Open(Example),
    /// Performs a one-click action.
    Preset(Preset),
    /// Puts this many new keys.
    AddKeys(u16),
    /// Starts the next chapter.
    Enter(Chapter),
    /// Leads from the last chapter to the lessons.
    End,
}

impl TourStep {
    /// Whether the chapter has nothing more to show.
    pub fn ends_chapter(&self) -> bool {
        matches!(self, TourStep::Enter(_) | TourStep::End)
    }

    /// The nodes whose power buttons together do the same.
    pub fn switched(&self) -> Vec<NodeId> {
        let TourStep::Do(stages) = self else { return Vec::new() };
        let nodes = stages.iter().flatten().map(|it| match it {
            Command::Crash(node) | Command::Restart(node) => Some(*node),
            _ => None,
        });
        nodes.collect::<Option<_>>().unwrap_or_default()
    }
}

/// A suggested step.
#[derive(Clone, Debug, PartialEq)]
pub struct Suggestion {
    /// What to do, such as "restart n3".
    pub label: String,
    /// What it answers.
    pub question: &'static str,
    /// What the reader is asked to predict. Each answer takes the step.
    pub prediction: Option<Prediction>,
    /// What it promises to show. A step that only prepares another one promises nothing.
    pub mechanism: Option<Mechanism>,
    /// What it does.
    pub step: TourStep,
    /// The chapter that it is part of.
    pub chapter: Chapter,
}

impl Suggestion {
    fn with(label: impl Into<String>, question: &'static str, step: TourStep) -> Self {
        Suggestion {
            label: label.into(),
            question,
            prediction: None,
            mechanism: None,
            step,
            chapter: Chapter::Handoff,
        }
    }

    fn new(label: impl Into<String>, question: &'static str, command: Command) -> Self {
        Suggestion::with(label, question, TourStep::Do(vec![vec![command]]))
    }

    fn showing(self, mechanism: Mechanism) -> Self {
        Suggestion { mechanism: Some(mechanism), ..self }
    }

    /// How it is shown, given how the step before it was.
    pub fn arrangement(&self, before: Arrangement) -> Arrangement {
        // The later chapters make sense in their own mode only.
        let mode =
            Some(self.chapter.row().mode).filter(|it| *it != Mode::Key).unwrap_or(before.mode);
        let same = Arrangement { mode, view: before.view.map(|it| it.in_mode(mode)), ..before };
        match self.mechanism {
            Some(Mechanism::Summary) => Arrangement::of(Mode::Key),
            Some(Mechanism::Siblings) => same.with(Tab::Versions),
            _ if self.step == TourStep::Timestamps || self.step.ends_chapter() => {
                Arrangement::of(mode)
            }
            _ => same,
        }
    }

    fn asking(self, prediction: Option<Prediction>) -> Self {
        Suggestion {
            prediction,
            question: prediction.map_or(self.question, Prediction::question),
            ..self
        }
    }
}

/// The step to take with a key at the moment of a view.
pub(crate) fn suggest(
    run: &SharedRun,
    view: &View,
    key: &Key,
    chapter: Chapter,
    is_example: bool,
) -> Suggestion {
    let step = if is_example { None } else { step(&Facts::new(run, view, key, chapter)) };
    Suggestion { chapter, ..step.unwrap_or_else(|| ending(chapter)) }
}

fn ending(chapter: Chapter) -> Suggestion {
    let question = match chapter {
        Chapter::Handoff => "Why wait for two confirmations, and not for one?",
        Chapter::Quorums => "Is R + W > N enough when the network fails?",
        Chapter::Conflicts => "What if a replica loses data that it already had?",
        Chapter::Repair => "How are keys divided among the nodes?",
        Chapter::Scaling => "How do the nodes learn of such changes?",
        Chapter::Gossip => "That ends the tour. What would you like to try yourself?",
    };
    match chapter.next() {
        Some(next) => {
            let label = format!("chapter {}: {}", next.number(), next.row().heading);
            Suggestion::with(label, question, TourStep::Enter(next))
        }
        None => Suggestion::with("open the lessons", question, TourStep::End),
    }
}

fn step(facts: &Facts) -> Option<Suggestion> {
    if facts.has_later_commands() {
        return Some(Suggestion::with(
            "play the next step",
            "What happened next?",
            TourStep::Advance,
        ));
    }
    let held = hold::held(facts.view).next().map(|(id, _)| id);
    let is_racing = held.is_some() && facts.chapter == Chapter::Quorums && facts.down().is_empty();
    if is_racing && !facts.has_network_fault() && facts.view.under_way.is_empty() {
        return quorums::scene(facts);
    }
    if let Some(release) = held
        .and_then(|id| crate::trace::hold::release(facts.view, id))
        .filter(|_| !is_racing || facts.has_network_fault())
    {
        return Some(Suggestion::new(
            "release the message",
            "What happens once the held message arrives?",
            release,
        ));
    }
    if facts.is_unsettled() {
        return Some(Suggestion::with(
            "let time pass",
            "What does the cluster do by itself?",
            TourStep::Resume,
        ));
    }
    if facts.has_network_fault() {
        let is_of_key = facts.chapter.row().mode == Mode::Key;
        let step = conflicts::while_partitioned(facts).filter(|_| is_of_key);
        return step.or_else(|| Some(heal(facts)));
    }
    if facts.chapter == Chapter::Quorums
        && let Some(put) = facts.timed_out_put()
    {
        return quorums::after_timeout(facts, put);
    }
    let scene = match facts.chapter {
        Chapter::Handoff => crash,
        Chapter::Quorums => quorums::scene,
        Chapter::Conflicts => conflicts::split,
        Chapter::Repair => repair,
        Chapter::Scaling => return cluster::scaling(facts),
        Chapter::Gossip => return cluster::gossip(facts),
    };
    let opening = || conflicts::opening(facts).filter(|_| facts.chapter == Chapter::Conflicts);
    outage(facts).or_else(opening).or_else(|| divergence(facts)).or_else(|| scene(facts))
}

fn repair(facts: &Facts) -> Option<Suggestion> {
    let example = Suggestion::with(
        "find one stale key among many",
        "What repairs a key that nobody reads?",
        TourStep::Open(MERKLE_REPAIR),
    );
    wipe(facts).or(Some(example.showing(Mechanism::AntiEntropy)))
}

fn request(facts: &Facts, client: ClientId, kind: OperationKind, needed: Option<u8>) -> Command {
    Command::Operation(OperationCommand {
        request: RequestId { client, operation: 0 },
        kind,
        key: facts.key.clone(),
        via: facts.coordinator(client),
        needed,
        strictness: None,
    })
}

fn get(facts: &Facts, client: ClientId, question: &'static str) -> Suggestion {
    let kind = OperationKind::Get { not_found: None };
    let command = request(facts, client, kind, facts.read_quorum(client));
    Suggestion::new(format!("get as {client}"), question, command)
}

fn write(facts: &Facts, client: ClientId, value: Option<String>) -> Command {
    let value = value.and_then(|it| Value::new(it).ok());
    request(facts, client, OperationKind::Put { value, context: ContextChoice::Held }, None)
}

/// A put, or first the get without which it would create an unintended sibling.
fn put(facts: &Facts, client: ClientId, question: &'static str) -> Suggestion {
    if !facts.is_informed(client) {
        return get(facts, client, "What does the client find when it reads before writing?");
    }
    let value = proposal::value(facts.view, facts.key, client);
    Suggestion::new(format!("put as {client}"), question, write(facts, client, Some(value)))
}

/// A put by c1 with the mechanism that it shows, or first the get that c1 needs.
fn put_showing(facts: &Facts, question: &'static str, mechanism: Mechanism) -> Suggestion {
    Suggestion { mechanism: facts.is_informed(C1).then_some(mechanism), ..put(facts, C1, question) }
}

/// A step that makes nodes reachable again. `is_restored` says whether a holder then reaches an owner.
fn recover(
    facts: &Facts,
    step: Suggestion,
    is_restored: &dyn Fn(NodeId, NodeId) -> bool,
) -> Suggestion {
    if !facts.missed_hints().any(|(holder, owner)| is_restored(holder, owner)) {
        return step;
    }
    if facts.view.settings.config.exchange_every.is_some() {
        let off = Command::Set(Setting::NodeSetting(NodeSetting::ExchangeEvery(None)));
        return Suggestion::new(
            "turn off anti-entropy",
            "Can hints repair the replica on their own?",
            off,
        );
    }
    step.showing(Mechanism::HintedHandoff)
}

fn heal(facts: &Facts) -> Suggestion {
    let step = Suggestion::new(
        "heal the network",
        "What happens when the two sides meet again?",
        Command::Heal,
    )
    .asking(conflicts::survivor(facts));
    let runs = |node| is_running(facts.view, node);
    // Links that hold messages back deliver the write itself.
    let only_drops = facts.view.links.are_only_cut();
    recover(facts, step, &|holder, owner| only_drops && runs(holder) && runs(owner))
}

fn restart(facts: &Facts, node: NodeId) -> Suggestion {
    let (view, name) = (facts.view, facts.view.name(node));
    if view.nodes.get(&node).is_some_and(|it| it.is_up()) {
        let resume = Command::Machine(node, MachineFault::Resume);
        return Suggestion::new(
            format!("resume {name}"),
            "What happens to the messages that wait for it?",
            resume,
        );
    }
    let holds_hint = facts.missed_hints().any(|(holder, _)| holder == node);
    let question = match holds_hint {
        true => "What becomes of a hint on a node that was down?",
        false => "What does a node store when it returns?",
    };
    let runs = |other| other == node || is_running(view, other);
    let step = Suggestion::new(format!("restart {name}"), question, Command::Restart(node));
    recover(facts, step, &|holder, owner| runs(holder) && runs(owner))
}

/// A put leaves hints for the replicas that are down, and fails under a strict quorum if it needed
/// them. Otherwise the nodes come back, fallbacks first.
fn outage(facts: &Facts) -> Option<Suggestion> {
    let down = facts.down();
    let is_fallback = |node: &&NodeId| !facts.primaries.contains(node);
    if let Some(node) = down.iter().find(is_fallback) {
        return untried_put(facts).or_else(|| Some(restart(facts, *node)));
    }
    let node = *down.first()?;
    let is_new = facts.is_handoff_due() && facts.can_serve(C1) && facts.uses_fallback(C1);
    if is_new && facts.missed_hints().next().is_none() && !facts.has_written_since_crash() {
        // The power buttons crash the replicas one by one.
        let rest = victims(facts).filter(|all| down.iter().all(|it| all.contains(it)));
        let rest: Vec<NodeId> =
            rest.into_iter().flatten().copied().filter(|it| !down.contains(it)).collect();
        if !rest.is_empty() {
            return Some(crash_all(facts, &rest, "What if another replica fails?"));
        }
        let put = put_showing(facts, "Can you still add to the basket?", Mechanism::SloppyQuorum);
        return Some(put.asking(facts.is_informed(C1).then_some(Prediction::Put)));
    }
    if is_new && facts.would_refuse_strict_put(C1) && facts.is_informed(C1) {
        let mut command = write(facts, C1, Some(proposal::value(facts.view, facts.key, C1)));
        if let Command::Operation(it) = &mut command {
            it.strictness = Some(Strictness::Strict);
        }
        return Some(
            Suggestion::new(
                "put with a strict quorum",
                "What if fallbacks did not count?",
                command,
            )
            .showing(Mechanism::StrictQuorum),
        );
    }
    if down.len() == 1 || down.iter().any(|it| facts.view.nodes.get(it).is_none_or(|it| it.is_up()))
    {
        return Some(restart(facts, node));
    }
    let all = TourStep::Do(vec![down.iter().copied().map(Command::Restart).collect()]);
    let step = Suggestion::with(
        format!("restart {}", names(facts, &down)),
        "What happens when the replicas return?",
        all,
    );
    Some(recover(facts, step, &|holder, _| is_running(facts.view, holder)))
}

/// The first chapter's put, for a reader who has crashed fallbacks too. It may well fail.
fn untried_put(facts: &Facts) -> Option<Suggestion> {
    let is_due = facts.is_handoff_due()
        && facts.down().iter().any(|node| facts.primaries.contains(node))
        && facts.view.nodes.keys().any(|node| is_running(facts.view, *node))
        && facts.is_informed(C1);
    let is_tried = facts.missed_hints().next().is_some()
        || facts.has_written_since_crash()
        || facts.failures(facts.last_crash()) > 0;
    (is_due && !is_tried).then(|| put(facts, C1, "").asking(Some(Prediction::Put)))
}

fn names(facts: &Facts, nodes: &[NodeId]) -> String {
    match nodes {
        [only] => facts.view.name(*only),
        [one, other] => format!("{} and {}", facts.view.name(*one), facts.view.name(*other)),
        _ => format!("{} replicas", nodes.len()),
    }
}

/// With all nodes reachable, brings the replicas to one version.
fn divergence(facts: &Facts) -> Option<Suggestion> {
    let (view, latest) = (facts.view, facts.latest(C1));
    if latest.is_empty() {
        return Some(put_showing(facts, "Where does a write go?", Mechanism::Replication));
    }
    if latest.len() > 1 {
        let mut informed = CLIENTS.into_iter().filter(|it| facts.is_informed(*it));
        let Some((read, _)) = informed.find_map(|it| unmerged(view, facts.key, it)) else {
            return Some(
                get(facts, C1, "How does Dynamo know that they conflict?")
                    .showing(Mechanism::Siblings),
            );
        };
        let names = versions(view, facts.key, &mut latest.iter().copied());
        let merge = Suggestion::with(
            format!("merge {names}"),
            "Who decides what is in the basket?",
            TourStep::Merge(read),
        );
        return Some(merge.showing(Mechanism::Merge));
    }
    let stale = facts.stale_replica()?;
    if !view.settings.config.read_repair {
        let label = format!("repair {}", view.name(stale));
        return Some(
            Suggestion::new(label, "What repairs it without a read?", Command::Repair(stale))
                .showing(Mechanism::AntiEntropy),
        );
    }
    let is_empty = view.nodes[&stale].replica(facts.key).is_none();
    Some(
        get(facts, C1, "Does anybody notice that a replica is behind?")
            .asking(
                (is_empty && facts.chapter == Chapter::Repair).then_some(Prediction::Repair(stale)),
            )
            .showing(Mechanism::ReadRepair),
    )
}

/// The setting without which no fallback is used.
fn sloppy_quorum(facts: &Facts) -> Option<Suggestion> {
    let sloppy = Command::Set(Setting::Mode(Strictness::Sloppy));
    (facts.view.settings.strictness == Strictness::Strict).then(|| {
        Suggestion::new(
            "turn on the sloppy quorum",
            "What if other nodes may stand in for replicas?",
            sloppy,
        )
    })
}

fn crash(facts: &Facts) -> Option<Suggestion> {
    let view = facts.view;
    let has_fallback = view.ring.members().len() > facts.primaries.len();
    if !facts.is_handoff_due() || !has_fallback || !view.settings.config.hinted_handoff {
        return None;
    }
    sloppy_quorum(facts)
        .or_else(|| Some(crash_all(facts, victims(facts)?, "What if replicas fail?")))
}

fn crash_all(facts: &Facts, nodes: &[NodeId], question: &'static str) -> Suggestion {
    let step = TourStep::Do(vec![nodes.iter().copied().map(Command::Crash).collect()]);
    Suggestion::with(format!("crash {}", names(facts, nodes)), question, step)
}

/// So many replicas that a put needs a fallback without them, if the cluster can still serve it.
fn victims<'a>(facts: &'a Facts) -> Option<&'a [NodeId]> {
    let (view, n) = (facts.view, facts.primaries.len());
    let walk = reach::Walk::of(view, facts.key);
    let is_possible = |down: &&[NodeId]| {
        let is_up = |it| !down.contains(&it);
        walk.has_quorum(facts.quorum(), &is_up) && walk.responses(&is_up)[1] > 0
    };
    // One replica stays up to coordinate, unless there is only one.
    let kept = [usize::from(view.settings.quorum.w()).max(2) - 1, n - 1].map(|it| it.min(n - 1));
    kept.map(|it| &facts.primaries[it..]).into_iter().find(is_possible)
}

/// A replica loses its data, for which no hint exists.
fn wipe(facts: &Facts) -> Option<Suggestion> {
    let (config, node) = (&facts.view.settings.config, *facts.primaries.last()?);
    let is_due = facts.primaries.len() > 1 && config.read_repair && !facts.has_seen_data_loss();
    let label = format!("wipe {}’s disk", facts.view.name(node));
    let step = TourStep::Do(vec![vec![Command::Wipe(node), Command::Restart(node)]]);
    is_due.then(|| Suggestion::with(label, "What if one of them gets a new, empty disk?", step))
}
