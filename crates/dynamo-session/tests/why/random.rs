//! Compares the steps of every request of random runs with the trace, without using its account.

use std::collections::{BTreeMap, BTreeSet};

use dynamo_core::id::Subject;
use dynamo_core::message::MessageName;
use dynamo_core::ring::Replica;
use dynamo_core::{
    Endpoint, Fact, Message, NodeId, Operation, Outcome, RequestId, Store, Versioning, Versions,
};
use dynamo_explain::steps::noted;
use dynamo_explain::walkthrough::{Part, State, Walkthrough, WhyLine, WhyStep};
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::trace::{Access, Ended, EventId, Trace};
use dynamo_sim::{Moment, TraceEvent, View};

use crate::integration::driver::{Case, runs};

const SEEDS: u64 = 24;

/// A seed in which a node coordinates a put on two rings, and is then wiped with the only record
/// of the join.
const HAS_WIPED_JOIN: u64 = 41_910;

/// An account reads this many records after the result.
const AFTERMATH: u32 = 5_000;

type Nodes = BTreeSet<NodeId>;
type Puts = BTreeSet<RequestId>;

/// What the records say about one request.
#[derive(Default)]
struct Facts {
    /// One for each choice of replicas, and for each rejection.
    coordinators: Vec<Endpoint>,
    chosen: Vec<Replica>,
    first_choice: Option<EventId>,
    /// The receivers of its reads and writes.
    sent: Nodes,
    /// The responses of other nodes that have arrived, with their versions.
    responses: Vec<(EventId, NodeId, Puts)>,
    births: Vec<EventId>,
    verdict: Option<EventId>,
    repaired: Nodes,
    is_corrupted: bool,
}

fn puts(versions: &Versions) -> Puts {
    versions.siblings().map(|(_, sibling)| sibling.request).collect()
}

fn request_of(name: &MessageName) -> Option<RequestId> {
    if let Subject::Request(id) = name.subject { Some(id) } else { None }
}

fn read(all: &mut BTreeMap<RequestId, Facts>, trace: &Trace, id: EventId) -> Option<()> {
    let record = trace.get(id)?;
    match &record.event {
        TraceEvent::OperationStarted(started) => _ = all.insert(started.request, Facts::default()),
        TraceEvent::MessageAltered { sent, .. } => {
            all.get_mut(&request_of(trace.message(*sent)?.0)?)?.is_corrupted = true;
        }
        TraceEvent::MessageSent { name, message, .. } => {
            if let Endpoint::Node(to) = name.to
                && (message.as_write().is_some() || matches!(**message, Message::Read(_)))
            {
                all.get_mut(&request_of(name)?)?.sent.insert(to);
            }
        }
        TraceEvent::MessageArrived { sent } => {
            let (name, message) = trace.message(*sent)?;
            let versions = match message {
                Message::ReadReply(reply) => puts(&reply.versions),
                Message::WriteAck(_) | Message::BufferedAck(_) => Puts::new(),
                _ => return None,
            };
            let Endpoint::Node(from) = name.from else { return None };
            all.get_mut(&request_of(name)?)?.responses.push((id, from, versions));
        }
        TraceEvent::DiskCompleted { asked, outcome: Outcome::Updated { .. }, .. } => {
            let Operation::Update { request, .. } = trace.operation(*asked)? else { return None };
            all.get_mut(request)?.births.push(id);
        }
        _ => match noted(record)? {
            (by, Fact::Coordinates { request, replicas, .. }) => {
                all.get_mut(request)?.coordinators.push(by);
                all.get_mut(request)?.chosen.extend(replicas);
                all.get_mut(request)?.first_choice.get_or_insert(id);
            }
            (by, Fact::RequestRejected { request, .. }) => {
                all.get_mut(request)?.coordinators.push(by)
            }
            (_, Fact::FallbackChosen { request, fallback, missing }) => {
                let role = dynamo_core::ring::Role::Fallback { missing: *missing };
                all.get_mut(request)?.chosen.push(Replica { node: *fallback, role });
            }
            (_, Fact::QuorumMet { request, .. }) => all.get_mut(request)?.verdict = Some(id),
            (_, Fact::ReadRepair { request, node, .. }) => {
                _ = all.get_mut(request)?.repaired.insert(*node)
            }
            _ => {}
        },
    }
    None
}

/// Whether a record writes a membership change to a disk.
fn stores_membership_change(trace: &Trace, id: EventId) -> bool {
    let TraceEvent::DiskCompleted { asked, .. } = &trace.get(id).expect("a record").event else {
        return false;
    };
    matches!(trace.operation(*asked), Some(Operation::Keep { history }) if !history.is_empty())
}

/// The nodes of some lines, each with its label and the versions that follow it.
fn chips<'a>(lines: impl IntoIterator<Item = &'a WhyLine>) -> Vec<(NodeId, &'a str, Puts)> {
    let mut all: Vec<(NodeId, &str, Puts)> = Vec::new();
    for part in lines.into_iter().flat_map(|line| &line.0) {
        match (part, all.last_mut()) {
            (Part::Node { id, label, .. }, _) => all.push((*id, label.as_str(), Puts::new())),
            (Part::Version { put, .. }, Some((.., versions))) => _ = versions.insert(*put),
            _ => {}
        }
    }
    all
}

fn nodes<'a>(lines: impl IntoIterator<Item = &'a WhyLine>) -> Nodes {
    chips(lines).into_iter().map(|(node, ..)| node).collect()
}

/// The versions of a line before these words.
fn versions(line: &WhyLine, end: &str) -> Puts {
    let parts =
        line.0.iter().take_while(|it| !matches!(it, Part::Words(words) if words.contains(end)));
    parts
        .filter_map(|it| if let Part::Version { put, .. } = it { Some(*put) } else { None })
        .collect()
}

fn line<'a>(step: &'a WhyStep, words: &str) -> Option<&'a WhyLine> {
    step.lines.iter().find(|line| line.to_string().contains(words))
}

/// A long list names only four versions.
fn lists(shown: &Puts, all: &Puts) -> bool {
    shown.is_subset(all) && shown.len() >= all.len().min(4)
}

struct Comparison<'a> {
    trace: &'a Trace,
    view: &'a View,
    facts: &'a Facts,
    shown: &'a Walkthrough,
    /// The view cannot tell, because a wipe can erase the only record of a change.
    has_ring_changed: bool,
}

impl Comparison<'_> {
    /// Of several attempts, the steps show one.
    fn is_single(&self) -> bool {
        self.facts.coordinators.len() == 1
    }

    fn has_one_ring(&self) -> bool {
        !self.has_ring_changed
    }

    #[track_caller]
    fn assert_nodes(&self, shown: Nodes, all: Nodes) {
        let is_whole = shown == all || !self.is_single() || !self.has_one_ring();
        assert!(shown.is_subset(&all) && is_whole, "{shown:?} for {all:?}");
    }

    fn chosen(&self, are_fallbacks: bool) -> Nodes {
        let chosen = self.facts.chosen.iter().filter(|it| it.hint().is_some() == are_fallbacks);
        chosen.map(|replica| replica.node).collect()
    }

    fn ended(&self) -> Option<&Ended> {
        self.view
            .requests
            .get(&self.shown.started.request)?
            .ended
            .as_ref()
            .map(|(_, ended, _)| ended)
    }

    /// Whether it was first coordinated too long after its result for the steps to report that.
    fn is_beyond_the_account(&self) -> bool {
        let delay = self.shown.result.zip(self.facts.first_choice);
        delay.is_some_and(|(result, choice)| choice.0 >= result.0 + AFTERMATH)
    }

    fn common(&self, fallbacks: &WhyStep, quorum: &WhyStep) {
        let Comparison { facts, shown: Walkthrough { steps, started, .. }, view, .. } = self;
        if self.has_one_ring() {
            assert_eq!(nodes(&steps[0].lines), Nodes::from_iter(view.primaries(&started.key)));
        }
        let coordinator = nodes(line(&steps[1], "got it"));
        assert!(coordinator.iter().all(|node| facts.coordinators.contains(&(*node).into())));
        if facts.coordinators.len() < 2 {
            assert_eq!(steps[1].state == State::Done, !facts.chosen.is_empty());
        }
        self.assert_nodes(nodes(&fallbacks.lines), self.chosen(true));
        for (node, label, _) in chips(&fallbacks.lines) {
            let mut owners =
                facts.chosen.iter().filter(|it| it.node == node).filter_map(|it| it.hint());
            assert!(owners.any(|owner| label.contains(&format!("for {}", view.name(owner)))));
        }
        let names_others = |line: &WhyLine| {
            ["verlap", "without", "Missing"].iter().any(|it| line.to_string().contains(it))
        };
        let counts = chips(quorum.lines.iter().filter(|line| !names_others(line)));
        let mut responders = Nodes::new();
        for (node, label, returned) in
            counts.iter().filter(|(node, ..)| !coordinator.contains(node))
        {
            let is_it = |(id, from, versions): &(EventId, NodeId, Puts)| {
                let is_in_time = !self.is_single() || facts.verdict.is_none_or(|end| *id < end);
                from == node && lists(returned, versions) && (is_in_time || !label.contains('✓'))
            };
            assert!(facts.responses.iter().any(is_it), "the response of {node}");
            responders.insert(*node);
        }
        if !responders.is_disjoint(&nodes(&fallbacks.lines)) {
            assert_eq!(fallbacks.state, State::Done);
        }
        assert!(fallbacks.state != State::Done || !self.chosen(true).is_empty());
        self.assert_nodes(responders, facts.responses.iter().map(|(_, from, _)| *from).collect());
        let state = match self.ended() {
            None => State::Open,
            Some(Ended::Stored | Ended::Found { .. }) => State::Done,
            Some(_) if steps[1].state == State::Failed && quorum.record.is_none() => {
                assert!(facts.chosen.is_empty());
                State::Skipped
            }
            Some(_) => State::Failed,
        };
        assert_eq!(quorum.state, state);
        if self.ended() == Some(&Ended::Stored) && self.has_one_ring() {
            let ticks = counts.iter().filter(|(_, label, _)| label.contains('✓')).count();
            assert!(ticks >= started.needed.into());
        }
    }

    fn put(&self, context: &Puts) {
        let [_, coordinate, store, send, fallbacks, quorum, handoff] = &self.shown.steps[..] else {
            panic!("a put has seven steps")
        };
        let (facts, started) = (self.facts, &self.shown.started);
        self.common(fallbacks, quorum);
        if store.state == State::Done {
            assert!(facts.births.contains(&store.record.expect("a disk write")));
            let mut named = versions(&store.lines[0], "loses");
            assert!(named.remove(&started.request));
            if self.view.settings.config.versions != Versioning::Newest {
                let got = line(coordinate, "context").expect("a context");
                assert!(lists(&named, context) && lists(&versions(got, "more"), context));
            }
        } else {
            assert!(facts.births.is_empty() || !self.is_single());
        }
        let receivers = nodes(send.lines.iter().filter(|it| !it.to_string().contains("given up")));
        assert_eq!(send.state == State::Done, !receivers.is_empty());
        self.assert_nodes(receivers, &facts.sent & &self.chosen(false));

        let holds = |holder: NodeId, owner| {
            self.view.nodes[&holder].hints().any(|(of, key, _)| (of, key) == (owner, &started.key))
        };
        let waiting = chips(line(handoff, "Not yet"));
        assert!(waiting.chunks(2).all(|pair| holds(pair[0].0, pair[1].0)));
        assert!(waiting.is_empty() || handoff.state == State::Open);
        assert!(handoff.state != State::Done || handoff.record.is_some());
        if let Some(record) = handoff.record.and_then(|id| self.trace.get(id)) {
            assert!(chips(line(handoff, "Later")).chunks(2).any(|pair| {
                let fact = Fact::HintDelivered { owner: pair[1].0, key: started.key.clone() };
                record.event == TraceEvent::Noted { node: pair[0].0, fact }
            }));
        }
        for pair in chips(line(handoff, "Lost")).chunks(2).filter(|_| self.has_one_ring()) {
            assert!(self.trace.iter().any(|(_, record)| {
                matches!(&record.event, TraceEvent::DiskChanged { node, slots, .. }
                    if *node == pair[0].0 && slots.iter().any(|(slot, _)| slot.store == Store::Hints(pair[1].0)))
            }), "no fault has taken the hint");
        }
        let counted = quorum.lines.iter().filter(|it| !it.to_string().starts_with("Missing"));
        let acknowledged = &nodes(counted) & &nodes(&fallbacks.lines);
        assert!(acknowledged.is_subset(&nodes(&handoff.lines)) || !self.has_one_ring());
    }

    fn get(&self) {
        let [_, ask, fallbacks, quorum, compare, repair] = &self.shown.steps[..] else {
            panic!("a get has six steps")
        };
        self.common(fallbacks, quorum);
        self.assert_nodes(nodes(line(ask, "It asked")), &self.facts.sent & &self.chosen(false));
        let found: Puts = match self.ended() {
            Some(Ended::Found { siblings }) => siblings.iter().map(|it| it.request).collect(),
            _ => Puts::new(),
        };
        assert_eq!(compare.state == State::Done, !found.is_empty());
        assert!(found.is_empty() || lists(&versions(&compare.lines[0], "which"), &found));
        self.assert_nodes(nodes(&repair.lines), self.facts.repaired.clone());
        if repair.state == State::Done {
            let event = &self.trace.get(repair.record.expect("a write")).expect("a record").event;
            assert!(
                matches!(event, TraceEvent::DiskCompleted { node, outcome: Outcome::Merged { .. }, .. }
                if self.facts.repaired.contains(node))
            );
        }
    }
}

#[test]
fn each_step_has_the_nodes_versions_and_state_that_the_trace_has() {
    let (mut seen, mut count) = (BTreeSet::new(), 0);
    let random = dynamo_seeds::seeds_with(SEEDS, &[HAS_WIPED_JOIN])
        .map(|seed| (format!("script {seed}"), runs::random(seed)));
    for (name, script) in runs::all(SEEDS).chain(random) {
        let shared = SharedRun::play(script);
        let run = shared.get();
        let (trace, mut cursor, mut all) = (run.trace(), run.cursor(), BTreeMap::new());
        // Each request while it is in flight, at its result, and at the end of the run.
        let mut visits = BTreeSet::new();
        let end = Moment::end_of(shared.horizon());
        for request in run.view_at(end).requests.values() {
            let result = request.ended.as_ref().map_or(request.event, |(.., id)| *id);
            let moments = [EventId(request.event.0.midpoint(result.0)), result]
                .map(|id| trace.get(id).expect("a record").moment);
            visits.extend(moments.into_iter().chain([end]).map(|at| (at, request.started.request)));
        }
        let mut records = 0;
        let mut has_ring_changed = false;
        for (moment, request) in visits {
            cursor.seek(&run, moment);
            for id in std::mem::replace(&mut records, trace.count_until(moment))..records {
                read(&mut all, trace, EventId(id as u32));
                has_ring_changed |= stores_membership_change(trace, EventId(id as u32));
            }
            let (view, facts) = (cursor.view(), &all[&request]);
            let shown = &shared.walkthrough(view, request).expect("a request");
            let lines = shown.steps.iter().flat_map(|step| &step.lines).map(WhyLine::to_string);
            let _case =
                Case(format!("{name}, {request} at {moment}: {:?}", lines.collect::<Vec<_>>()));
            assert!(shown.steps.iter().all(|step| step.record < Some(EventId(records as u32))));
            let comparison = Comparison { trace, view, facts, shown, has_ring_changed };
            match &shown.started.access {
                // Its nodes have acted on another request than the client's.
                _ if facts.is_corrupted => {}
                _ if comparison.is_beyond_the_account() => {}
                Access::Put { replaces, .. } => {
                    // A corrupted response can name a put that nobody made, which has no version.
                    let has_corruption = all.values().any(|facts| facts.is_corrupted);
                    let made =
                        replaces.iter().filter(|put| all.contains_key(put) || !has_corruption);
                    comparison.put(&made.copied().collect());
                }
                Access::Get { .. } => comparison.get(),
            }
            let states = shown.steps.iter().enumerate();
            seen.extend(states.map(|(index, step)| (shown.steps.len(), index, step.state as u8)));
            count += 1;
        }
    }
    println!("{count} walkthroughs, {} states of steps", seen.len());
    assert!(count > 1_000 && seen.len() >= 36);
}
