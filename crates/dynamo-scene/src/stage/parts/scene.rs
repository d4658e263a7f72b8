//! What there is to show, and where. Every painter reads this and nothing reads a painter.

use std::cell::{OnceCell, RefCell};

use dynamo_analysis::belief::Difference;
use dynamo_analysis::gossip::{Phase, Spread};
use dynamo_analysis::letters::{Letters, is_own_label};
use dynamo_analysis::overview::Overview;
use dynamo_analysis::pick::Pick;
use dynamo_analysis::preference::Walk;
use dynamo_analysis::quorums::Quorums;
use dynamo_analysis::replicas::ReplicaStatus;
use dynamo_analysis::wait::TimerWait;
use dynamo_analysis::{gossip, messages, replicas, requests};
use dynamo_check::audit::Discard;
use dynamo_core::message::{GetOutcome, MessageName};
use dynamo_core::{ClientId, Duration, Key, Message, NodeId, RequestId, Shared, Value, Versions};
use dynamo_explain::excerpt;
use dynamo_explain::phrases::Names;
use dynamo_explain::phrases::flags::ClientFlag;
use dynamo_explain::phrases::messages::{mechanism, message_title};
use dynamo_sim::view::RequestView;
use dynamo_sim::{Time, View};

use super::chip::{Chip, Source, Texts};
use crate::layout::plan::Plan;
use crate::palette::hue;

/// In how many steps something fades.
const FADES: u64 = 20;

pub(in crate::stage) struct Scene<'a> {
    pub view: &'a View,
    pub focus: Option<&'a Key>,
    pub pick: Option<&'a Pick>,
    pub plan: &'a Plan,
    pub letters: Letters,
    /// The walk from the focused key, and the merge of its replicas.
    pub walk: Option<Walk>,
    pub latest: Versions,
    /// The membership change that is not complete yet.
    pub spread: Option<Spread>,
    /// Whose view it is; nobody's is how things stand.
    pub viewed_node: Option<NodeId>,
    /// In what that view is wrong.
    pub differences: Vec<Difference>,
    /// What was wrong with the results of requests.
    pub flags: &'a [ClientFlag],
    /// The writes that last write wins has discarded.
    pub discards: &'a [Discard],
    /// The puts of the focused key in the order in which the run stores them, later ones included.
    pub puts: &'a [RequestId],
    /// Whether nodes have a button that crashes or restarts them.
    pub has_power: bool,
    /// Whether those buttons are the only way to act, as in a figure.
    pub has_only_power: bool,
    /// Whether a held message has a button that releases it.
    pub can_release: bool,
    /// Whether a held write offers a get through its receiver.
    pub has_shortcuts: bool,
    /// Whether clients and puts show their contexts.
    pub has_contexts: bool,
    /// Whether its words can be pressed, as on the page.
    pub has_links: bool,
    /// Whether it offers one token for each node, if it has no room for values.
    pub offers_one_token: bool,
    /// Whether an outage has only its headline, because a chart and a view say the rest.
    pub is_brief: bool,
    /// Whether every request of the running traffic fails.
    pub are_requests_failing: bool,
    /// Whether students have yet to predict what happens, which a label such as "Conflict" could tell.
    pub is_asking: bool,

    /// What All keys or Gossip is drawn from.
    pub overview: Option<Overview<'a>>,
    /// The quorums that an explanation outlines.
    pub quorums: Option<&'a Quorums>,
    /// The latest values of the focused key.
    pub values: Shared<[Value]>,
    /// The timer on which the next event depends.
    pub wait: Option<&'a TimerWait>,
    /// Whether messages pass too quickly to be followed.
    pub is_fast: bool,
    /// Whether it is a frame of an animation.
    pub is_animated: bool,
    /// The chips so far. Comparing documents is slow, and many tiles show the same ones.
    pub chips: RefCell<Vec<Chip>>,
    /// The texts of the versions, once the tiles have been measured.
    pub texts: OnceCell<Texts>,
}

impl<'a> Scene<'a> {
    pub(crate) fn of(
        view: &'a View,
        plan: &'a Plan,
        viewed_node: Option<NodeId>,
        focus: Option<&'a Key>,
        pick: Option<&'a Pick>,
    ) -> Self {
        let explained = plan.size.explained.and_then(|id| view.requests.get(&id));
        let request = match explained {
            Some(request) if focus == Some(&request.started.key) => Some(&**request),
            _ => focus.and_then(|key| requests::latest_request(view, key)),
        };
        let is_selected = matches!(pick, Some(Pick::Key(key)) if focus == Some(key));
        Scene {
            view,
            focus,
            pick,
            plan,
            letters: Letters::of(view, focus),
            walk: focus.map(|key| Walk::of(view, key, request, is_selected)),
            latest: focus.map(|key| replicas::merged(view, key)).unwrap_or_default(),
            // One node cannot see what the others know.
            spread: gossip::latest(view)
                .filter(|it| viewed_node.is_none() && it.phase != Phase::Complete),
            viewed_node,
            differences: Vec::new(),
            flags: &[],
            discards: &[],
            puts: &[],
            has_power: false,
            has_only_power: false,
            can_release: true,
            has_shortcuts: false,
            has_contexts: false,
            has_links: false,
            offers_one_token: false,
            is_brief: false,
            are_requests_failing: false,
            is_asking: false,
            overview: None,
            quorums: None,
            wait: None,
            values: focus.map(|key| excerpt::values(view, key)).unwrap_or_default().into(),
            is_fast: false,
            is_animated: false,
            chips: RefCell::default(),
            texts: OnceCell::new(),
        }
    }

    /// Whether the picture is about the quorums of a get and a put, and not about messages.
    pub(crate) fn compares_quorums(&self) -> bool {
        self.quorums.is_some_and(|it| it.write.is_some() && it.read.is_some())
    }

    /// Whether keys other than the focused one are drawn and counted.
    pub(crate) fn has_other_keys(&self) -> bool {
        self.plan.size.explained.is_none()
    }

    /// The request that a client shows. Under traffic, it may have sent another one since the one
    /// that is explained or selected.
    pub(crate) fn request_of(&self, client: ClientId) -> Option<&'a RequestView> {
        let own = |id: RequestId| self.view.requests.get(&id).filter(|_| id.client == client);
        let last = || Some(self.view.requests.last_of(client)?.1);
        let request = match (self.plan.size.explained, self.pick) {
            (Some(explained), _) => own(explained),
            (None, Some(Pick::Request(picked))) => own(*picked).or_else(last),
            (None, _) => last(),
        };
        request.map(|request| &**request)
    }

    /// The chip of a put of the focused key. It has its name and colour before a disk stores it.
    pub(crate) fn chip(&self, put: RequestId, value: Option<&Value>) -> Chip {
        let mut chips = self.chips.borrow_mut();
        let is_same =
            |chip: &Chip| chip.put() == Some(put) && chip.is_tombstone() == value.is_none();
        let index = chips.iter().position(is_same).unwrap_or_else(|| {
            chips.push(self.new_chip(put, value));
            chips.len() - 1
        });
        let mut chip = chips[index].clone();
        if let Some(texts) = self.texts.get() {
            chip.choose(texts);
        }
        chip
    }

    /// As much of a version's value as fits.
    pub(crate) fn excerpt(&self, source: &Source, fits: &dyn Fn(&str) -> bool) -> String {
        let label = Names::of(self.view).label(source.put).unwrap_or_default();
        match (&source.value, &source.fields) {
            (Some(value), _) if is_own_label(label, value.as_str()) => String::new(),
            (None, _) => excerpt::of("deleted", &[], fits),
            (Some(_), Some(fields)) => fields.fitted(fits),
            (Some(value), None) => excerpt::of(value.as_str(), &self.values, fits),
        }
    }

    fn new_chip(&self, put: RequestId, value: Option<&Value>) -> Chip {
        let stored = self.letters.index(put);
        let number = stored.or_else(|| self.puts.iter().position(|it| *it == put));
        let source =
            Source { put, value: value.cloned(), fields: excerpt::Fields::of(self.view, put) };
        Chip {
            name: number.map(|it| Names::of(self.view).version(put, it)).unwrap_or_default(),
            hue: number.map_or("plain", hue),
            longest: self.excerpt(&source, &excerpt::within_characters(200)),
            source: Some(source),
            chosen: None,
            // One node cannot see what has been superseded elsewhere.
            is_superseded: stored.is_some()
                && self.viewed_node.is_none()
                && self.latest.dot_of(put).is_none()
                // A tombstone that was garbage-collected is gone, but nothing has replaced it.
                && (value.is_some() || self.letters.versions(&self.latest).last() > stored.as_ref()),
            is_unflushed: false,
            padding: None,
            is_newest: self.focus.and_then(|key| self.view.minted.get(key)?.last()) == Some(&put),
        }
    }

    /// The chips of some versions, oldest first. A put that two coordinators stored is one version.
    pub(crate) fn chips<'v>(
        &self,
        siblings: impl Iterator<Item = &'v dynamo_core::Sibling>,
    ) -> Vec<Chip> {
        let numbered = siblings.map(|it| ((self.letters.index(it.request), it.request), it));
        let ordered: std::collections::BTreeMap<_, _> = numbered.collect();
        ordered.values().map(|it| self.chip(it.request, it.value.as_ref())).collect()
    }

    /// The versions of the focused key that a message carries.
    pub(crate) fn carried(&self, message: &Message) -> Vec<Chip> {
        let of = |versions: &Versions| self.chips(versions.siblings().map(|(_, it)| it));
        match message {
            _ if self.focus.is_none() || message.key() != self.focus => Vec::new(),
            Message::Put(put) | Message::PutAgain(put) => {
                Vec::from([self.chip(put.request, put.value.as_ref())])
            }
            Message::ReadReply(reply) => of(&reply.versions),
            Message::GetReply(reply) => match &reply.outcome {
                GetOutcome::Found { siblings, .. } => self.chips(siblings.iter()),
                GetOutcome::Failed(_) => Vec::new(),
            },
            _ => message.as_write().map(|it| of(&it.versions)).unwrap_or_default(),
        }
    }

    /// The names of some versions in a row: `A B`.
    pub(crate) fn spelled(&self, numbers: &[usize]) -> String {
        Names::of(self.view).versions(&self.letters, numbers).join(" ")
    }

    /// A message in a few words.
    pub(crate) fn title(&self, name: &MessageName, message: &Message, is_copy: bool) -> String {
        message_title(name, message, is_copy, &self.letters, Names::of(self.view))
    }

    /// Whether a message belongs to a client's get.
    pub(crate) fn is_of_get(&self, name: &MessageName) -> bool {
        messages::is_of_get(self.view, name)
    }

    /// The mechanism that sends a write, unless that is a client's put.
    pub(crate) fn mechanism(&self, name: &MessageName, message: &Message) -> Option<&'static str> {
        mechanism(self.view, name, message)
    }

    /// Whether what a node holds can be seen.
    pub(crate) fn sees_into(&self, node: NodeId) -> bool {
        self.viewed_node.is_none_or(|viewed_node| viewed_node == node)
    }

    /// The rank of a primary of the focused key, from 1.
    pub(crate) fn rank(&self, node: NodeId) -> Option<usize> {
        self.walk.as_ref()?.primary_rank(node)
    }

    /// The status of a node's replica of the focused key, once any node stores that key.
    pub(crate) fn status(&self, node: NodeId) -> Option<ReplicaStatus> {
        let key = self.focus.filter(|_| self.sees_into(node) && !self.latest.is_empty())?;
        Some(replicas::status(self.view.nodes.get(&node)?, key, &self.latest))
    }

    /// Display names as part of a sentence.
    pub(crate) fn names(&self, nodes: &[NodeId]) -> String {
        Names::of(self.view).nodes(nodes)
    }

    /// What was wrong with the result of a request.
    pub(crate) fn flag(&self, request: RequestId) -> Option<&'a ClientFlag> {
        self.flags.iter().find(|flag| flag.request == request)
    }

    pub(crate) fn is_picked(&self, pick: &Pick) -> bool {
        self.pick == Some(pick)
    }

    /// How much of something has faded that began at a time and is gone after a while, in percent;
    /// none if all. By steps that nobody sees, so that it need not be drawn anew with every frame.
    pub(crate) fn faded(&self, since: Time, length: Duration) -> Option<u8> {
        let (age, length) = (self.view.moment.time.since(since).as_micros(), length.as_micros());
        (age < length).then(|| (age * FADES / length * (100 / FADES)) as u8)
    }

    /// The class that marks what is picked.
    pub(crate) fn mark(&self, pick: &Pick) -> &'static str {
        if self.is_picked(pick) { " picked" } else { "" }
    }
}
