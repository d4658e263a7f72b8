//! What a suggestion depends on: the state of one key, and what the run has shown so far.

use dynamo_analysis::condition::settling;
use dynamo_analysis::network::reaches;
use dynamo_core::{ClientId, Fact, Key, NodeId, RequestId, Versioning, Versions};
use dynamo_sim::reach::{Walk, are_connected, is_running};
use dynamo_sim::trace::{Access, Ended, EventId};
use dynamo_sim::view::RequestView;
use dynamo_sim::{Command, TraceEvent, View, reach};
use itertools::Itertools;

use crate::commands::presets::partition::CLIENTS;
use crate::commands::proposal;
use crate::tour::chapter::Chapter;
use crate::trace::shared::SharedRun;
use crate::trace::stops::has_open_requests;

pub(crate) struct Facts<'a> {
    pub view: &'a View,
    pub key: &'a Key,
    pub primaries: Vec<NodeId>,
    pub chapter: Chapter,
    run: &'a SharedRun,
    /// How many records the view includes.
    events: usize,
}

// The cluster.
impl<'a> Facts<'a> {
    pub(crate) fn new(run: &'a SharedRun, view: &'a View, key: &'a Key, chapter: Chapter) -> Self {
        Facts {
            view,
            key,
            chapter,
            primaries: view.primaries(key),
            run,
            events: run.events_at(view.moment),
        }
    }

    /// Whether something is about to happen by itself, as in a pause in the middle of a request.
    pub(crate) fn is_unsettled(&self) -> bool {
        let view = self.view;
        settling::is_writing(view)
            || self.is_within_command()
            || settling::is_recovering(view)
            || settling::is_changing(view) && reach::unreachable(view).is_empty()
            || has_open_requests(self.run, view)
    }

    /// Whether the last command has been applied, but not yet all of its immediate effects.
    fn is_within_command(&self) -> bool {
        let (index, now, run) = (self.run.index(), self.view.moment, self.run.get());
        let last = index.acts.last().and_then(|it| run.trace().get(*it));
        let next = index.told.get(index.told.partition_point(|it| *it <= now));
        last.zip(next).is_some_and(|(last, next)| last.moment.time == next.time)
    }

    pub(crate) fn has_network_fault(&self) -> bool {
        !self.view.links.cuts.is_empty() || !self.view.links.are_only_cut()
    }

    /// The members that are down or paused.
    pub(crate) fn down(&self) -> Vec<NodeId> {
        let members = self.view.ring.members().iter().map(|it| it.node);
        members.filter(|it| !is_running(self.view, *it)).collect()
    }

    /// The larger of R and W.
    pub(crate) fn quorum(&self) -> u8 {
        self.view.settings.quorum.r().max(self.view.settings.quorum.w())
    }

    fn serves(&self, client: ClientId, node: NodeId) -> bool {
        is_running(self.view, node) && reaches(self.view, client, node)
    }

    /// Whether a client's gets and puts find a quorum.
    pub(crate) fn can_serve(&self, client: ClientId) -> bool {
        Walk::of(self.view, self.key).has_quorum(self.quorum(), &|it| self.serves(client, it))
    }

    /// Whether a client's put is stored on a fallback.
    pub(crate) fn uses_fallback(&self, client: ClientId) -> bool {
        Walk::of(self.view, self.key).responses(&|it| self.serves(client, it))[1] > 0
    }

    /// Whether both clients would be served after a partition.
    pub(crate) fn could_serve_both(&self, partition: &Command) -> bool {
        let mut view = self.view.clone();
        view.links.apply(partition);
        let facts = Facts::new(self.run, &view, self.key, self.chapter);
        CLIENTS.into_iter().all(|it| facts.can_serve(it))
    }

    /// The start of the current partition, if it has the clients on two sides that can serve them.
    pub(crate) fn usable_partition(&self) -> Option<EventId> {
        let side = |client| self.view.nodes.keys().filter(move |it| self.serves(client, **it));
        let are_apart = side(CLIENTS[0])
            .all(|one| side(CLIENTS[1]).all(|other| !are_connected(self.view, *one, *other)));
        let audit = self.run.audit();
        let last = audit.partitions().iter().rfind(|it| (it.event.0 as usize) < self.events)?;
        (are_apart && CLIENTS.into_iter().all(|it| self.can_serve(it))).then_some(last.event)
    }
}

// The versions of the key.
impl Facts<'_> {
    fn replica(&self, node: NodeId) -> Option<&Versions> {
        self.view.nodes.get(&node)?.replica(self.key)
    }

    fn reachable(&self, client: ClientId) -> impl Iterator<Item = NodeId> {
        self.primaries.iter().copied().filter(move |it| self.serves(client, *it))
    }

    fn merged(&self, client: ClientId) -> Versions {
        let mut all = Versions::default();
        self.reachable(client).filter_map(|it| self.replica(it)).for_each(|it| all.merge(it));
        all
    }

    /// The versions that no primary within a client's reach has superseded.
    pub(crate) fn latest(&self, client: ClientId) -> Vec<RequestId> {
        self.merged(client).siblings().map(|(_, it)| it.request).sorted_unstable().dedup().collect()
    }

    fn complete_replica(&self, client: ClientId) -> Option<NodeId> {
        let all = self.merged(client);
        self.reachable(client).find(|it| self.replica(*it).is_some_and(|it| it.includes(&all)))
    }

    /// The primary that a client asks: it saves a hop, and its own response has the latest versions.
    pub(crate) fn coordinator(&self, client: ClientId) -> Option<NodeId> {
        self.complete_replica(client).or_else(|| self.reachable(client).next())
    }

    /// A larger R for a get, if no single replica has all latest versions.
    pub(crate) fn read_quorum(&self, client: ClientId) -> Option<u8> {
        let all = u8::try_from(self.reachable(client).count()).ok()?;
        (all > self.view.settings.quorum.r() && self.complete_replica(client).is_none())
            .then_some(all)
    }

    /// A primary that lacks a version which another one has.
    pub(crate) fn stale_replica(&self) -> Option<NodeId> {
        let (client, all) = (CLIENTS[0], self.merged(CLIENTS[0]));
        self.reachable(client).find(|it| self.replica(*it).is_none_or(|it| !it.includes(&all)))
    }

    /// The holders and owners of the hints that contain something new for their owner.
    pub(crate) fn missed_hints(&self) -> impl Iterator<Item = (NodeId, NodeId)> {
        self.view.nodes.iter().flat_map(move |(holder, node)| {
            node.hints().filter_map(move |(owner, key, hint)| {
                let is_new = self.replica(owner).is_none_or(|it| !it.includes(hint));
                (key == self.key && is_new).then_some((*holder, owner))
            })
        })
    }

    /// Whether a client's next put would replace all latest versions within its reach.
    pub(crate) fn is_informed(&self, client: ClientId) -> bool {
        let (held, all) = (proposal::held(self.view, self.key, client), self.merged(client));
        // The client may hold a newer version, from a replica that it no longer reaches.
        let is_replaced = |put: RequestId| {
            let stored = self.view.nodes.keys().filter_map(|it| self.replica(*it));
            let mut newer = stored.filter(|it| it.includes(&all) && it.dot_of(put).is_none());
            newer.any(|it| it.siblings().all(|(_, it)| held.contains(&it.request)))
        };
        all.siblings().all(|(_, it)| held.contains(&it.request) || is_replaced(it.request))
    }

    /// Whether a put is the last acknowledged one, and on no node that a client reaches.
    pub(crate) fn would_miss(&self, client: ClientId, put: &RequestView) -> bool {
        let has_put = |it: &Versions| it.dot_of(put.started.request).is_some();
        let mut side = self.view.nodes.iter().filter(|(id, _)| self.serves(client, **id));
        self.requests(put.event).all(|it| !is_stored(it))
            && !side.any(|(_, node)| {
                node.disk.iter().any(|(slot, it)| slot.key == *self.key && has_put(it))
            })
    }
}

// What has happened.
impl<'a> Facts<'a> {
    /// How many commands of a kind the script has.
    pub(crate) fn commands(&self, is_kind: &dyn Fn(&Command) -> bool) -> usize {
        self.run.get().script().lines.iter().filter(|it| is_kind(&it.command)).count()
    }

    pub(crate) fn is_handoff_due(&self) -> bool {
        self.chapter == Chapter::Handoff && !self.has_seen_handoff()
    }

    /// Whether a strict put would be refused without any effect, and none has failed yet.
    pub(crate) fn would_refuse_strict_put(&self, client: ClientId) -> bool {
        let Some(node) = self.coordinator(client).and_then(|it| self.view.nodes.get(&it)) else {
            return false;
        };
        let trusted = self.primaries.iter().filter(|it| !node.suspects.contains_key(it)).count();
        trusted < self.view.settings.quorum.w().into() && self.failures(self.last_crash()) == 0
    }

    pub(crate) fn last_crash(&self) -> EventId {
        let run = self.run.get();
        let is_crash = |id: &EventId| {
            run.trace()
                .get(*id)
                .is_some_and(|it| matches!(it.event, TraceEvent::NodeCrashed { .. }))
        };
        self.outages().rfind(is_crash).unwrap_or(EventId(0))
    }

    pub(crate) fn has_later_commands(&self) -> bool {
        self.run.index().acts.last().is_some_and(|it| it.0 as usize >= self.events)
    }

    fn outages(&self) -> impl DoubleEndedIterator<Item = EventId> {
        self.run.index().outages.iter().copied().filter(|it| (it.0 as usize) < self.events)
    }

    /// The requests for the key that began after an event.
    fn requests(&self, since: EventId) -> impl Iterator<Item = &'a RequestView> {
        let all = self.view.requests.values().map(|it| &**it);
        all.filter(move |it| it.event > since && it.started.key == *self.key)
    }

    /// A client's last acknowledged put since an event.
    pub(crate) fn last_write(&self, client: ClientId, since: EventId) -> Option<&'a RequestView> {
        let own = self.requests(since).filter(|it| it.started.request.client == client);
        own.filter(|it| is_stored(it)).max_by_key(|it| it.event)
    }

    /// The start of a put that needed every replica and has timed out.
    pub(crate) fn timed_out_put(&self) -> Option<EventId> {
        let mut all = self
            .requests(EventId(0))
            .filter(|it| usize::from(it.started.needed) == self.primaries.len());
        all.find(|it| matches!(it.ended, Some((_, Ended::Unknown(_), _)))).map(|it| it.event)
    }

    /// Whether a get has begun since an event.
    pub(crate) fn has_read_since(&self, since: EventId) -> bool {
        self.requests(since).any(|it| matches!(it.started.access, Access::Get { .. }))
    }

    /// How many requests have failed since an event.
    pub(crate) fn failures(&self, since: EventId) -> usize {
        let ends = self.requests(since).filter_map(|it| it.ended.as_ref());
        ends.filter(|it| matches!(it.1, Ended::Failed(_) | Ended::Unknown(_))).count()
    }

    pub(crate) fn has_written_since_crash(&self) -> bool {
        let since = self.last_crash();
        self.requests(since).any(is_stored) || self.failures(since) > 1
    }

    pub(crate) fn has_stale_read(&self, since: EventId) -> bool {
        let audit = self.run.audit();
        let mut flags = audit.flags().iter().filter(|it| it.applies_after(self.events));
        flags.any(|it| it.is_stale && it.event > since)
    }

    /// Whether a hint that was stored during a crash has been delivered.
    pub(crate) fn has_seen_handoff(&self) -> bool {
        let (run, mut down, mut hinted) = (self.run.get(), Vec::new(), Vec::new());
        self.outages().filter_map(|it| run.trace().get(it)).any(|record| {
            match &record.event {
                TraceEvent::NodeCrashed { node } => down.push(*node),
                TraceEvent::NodeStarted { boot } => down.retain(|it| *it != boot.node),
                TraceEvent::Noted { fact: Fact::HintKept { owner, .. }, .. } => {
                    hinted.extend(down.contains(owner).then_some(*owner));
                }
                TraceEvent::Noted { fact: Fact::HintDelivered { owner, .. }, .. } => {
                    return hinted.contains(owner);
                }
                _ => {}
            }
            false
        })
    }

    /// The start of the last confirmed put that replaced siblings.
    pub(crate) fn last_merge(&self) -> Option<EventId> {
        let is_merge = |it: &RequestView| matches!(&it.started.access, Access::Put { replaces, .. } if replaces.len() > 1);
        self.view
            .requests
            .values()
            .filter(|it| is_merge(it) && is_stored(it))
            .map(|it| it.event)
            .max()
    }

    /// Whether there has been a stale read and, unless the last write wins, a merge.
    pub(crate) fn has_seen_conflict(&self) -> bool {
        self.has_stale_read(EventId(0))
            && (self.last_merge().is_some()
                || self.view.settings.config.versions == Versioning::Newest)
    }

    pub(crate) fn has_seen_data_loss(&self) -> bool {
        self.run.index().lossy_starts.iter().any(|(at, _)| *at <= self.view.moment.time)
    }
}

fn is_stored(request: &RequestView) -> bool {
    matches!(request.ended, Some((_, Ended::Stored, _)))
}
