//! A node that has lost its disk fetches the membership history before it serves anything. The
//! initial ring may be outdated, and the node would answer for keys that it no longer owns.
//!
//! ```text
//! n2 -> n1   gossip         to every contact, every `probe_every`: n2 has no history
//! n1 -> n2   history        n2 merges every reply
//! n2  ?      disk: keep     once all members have replied, or a `deadline` after the first did
//! ```
//!
//! While a membership change is in progress the node waits for all members, because any of them may
//! know of a stage that the node had confirmed before. If every contact has lost its disk too, no
//! history is left, and the initial ring applies. A change that only wiped nodes knew is lost, and
//! data that was written to its future primaries returns to the current ones.
//!
//! A removed node may have an outdated ring, so it is not a contact. It can still supply that ring
//! if every contact was wiped, or if it is removed after this node has started.

use crate::collections::Set;
use crate::effect::{Effects, Fact, Input, Timer};
use crate::id::{Endpoint, NodeId};
use crate::membership::{BadChange, Membership};
use crate::message::{Message, News};
use crate::node::Node;
use crate::node::admission::Admission;
use crate::node::disk::Continuation;
use crate::shared::Shared;
use crate::storage::Operation;
use crate::wire::Hash;

/// The digest of a node without a history. It matches no history, so every peer replies.
const NO_HISTORY: Hash = Hash(0);

/// What a node has learned since it started with an empty disk.
#[derive(Clone, Debug)]
pub(super) struct Bootstrap {
    contacts: Set<NodeId>,
    known: Membership,
    replied: Set<NodeId>,
    /// Peers that have no history either.
    empty: Set<NodeId>,
    is_storing: bool,
}

impl Bootstrap {
    fn is_silent(&self, node: &NodeId) -> bool {
        !self.replied.contains(node) && !self.empty.contains(node)
    }

    /// A reply of a node outside the ring proves nothing: membership changes do not wait for it.
    /// A node that is not a contact may have been removed without knowing it, so it is believed only
    /// if no contact is left to ask.
    fn has_heard_a_member(&self) -> bool {
        let is_gone = |node: &NodeId| self.known.is_removed(*node) || self.known.has_left(*node);
        let awaits_contact = self.contacts.iter().any(|it| self.is_silent(it) && !is_gone(it));
        let is_believed = |node: &NodeId| self.contacts.contains(node) || !awaits_contact;
        self.known.participants().iter().any(|it| self.replied.contains(it) && is_believed(it))
    }

    /// A contact that the history does not mention may have replaced the members that replied.
    fn awaits_unknown_contact(&self) -> bool {
        let known = self.known.everybody();
        self.may_skip_silent_members()
            && self.contacts.iter().any(|node| !known.contains(node) && self.is_silent(node))
    }

    fn is_complete(&self) -> bool {
        match self.has_heard_a_member() {
            true => {
                !self.known.participants().iter().any(|node| self.is_silent(node))
                    && !self.awaits_unknown_contact()
            }
            false => !self.contacts.iter().any(|node| self.is_silent(node)),
        }
    }

    fn may_skip_silent_members(&self) -> bool {
        self.has_heard_a_member() && self.known.pending.is_none()
    }
}

impl Node {
    pub(super) fn begin_bootstrap(&mut self, contacts: Set<NodeId>, effects: &mut Effects) {
        let (known, empty) = (self.membership.clone(), Set::from([self.id()]));
        let bootstrap =
            Bootstrap { contacts, known, replied: Set::new(), empty, is_storing: false };
        self.bootstrap = Some(bootstrap.into());
        effects.note(Fact::FetchesRing);
        self.ask_for_history(effects);
        self.check_bootstrap(false, effects);
    }

    /// Until it has the ring, the node ignores everything but gossip, as if it were still down.
    pub(super) fn step_bootstrap(&mut self, input: Input, effects: &mut Effects) {
        let Some(bootstrap) = &mut self.bootstrap else { return };
        match input {
            Input::Done { ticket, outcome } => self.disk_answered(ticket, outcome, effects),
            Input::Turned(node_setting) => Shared::make_mut(&mut self.config).turn(node_setting),
            Input::Told(change) => {
                let why = BadChange::RingUnknown(self.id());
                effects.note(Fact::ChangeRefused { change, why });
            }
            _ if bootstrap.is_storing => {}
            Input::Received { from: Endpoint::Node(from), message: Message::Gossip(digest) } => {
                if digest.history == NO_HISTORY {
                    bootstrap.empty.insert(from);
                    self.check_bootstrap(false, effects);
                } else {
                    self.send_hash(from, NO_HISTORY, effects);
                }
            }
            Input::Received { from: Endpoint::Node(from), message: Message::History(news) } => {
                self.merge_reply(from, news, effects);
            }
            Input::Fired { timer: Timer::Gossip, .. } => {
                if bootstrap.may_skip_silent_members() {
                    self.check_bootstrap(true, effects);
                } else {
                    self.ask_for_history(effects);
                }
            }
            _ => {}
        }
    }

    fn ask_for_history(&mut self, effects: &mut Effects) {
        let Some(bootstrap) = &self.bootstrap else { return };
        let mut peers = bootstrap.known.participants();
        peers.extend(bootstrap.contacts.iter().copied());
        peers.retain(|node| *node != self.id() && !bootstrap.replied.contains(node));
        for peer in peers {
            self.send_hash(peer, NO_HISTORY, effects);
        }
        effects.arm(Timer::Gossip, self.config.probe_every);
    }

    fn merge_reply(&mut self, from: NodeId, news: News, effects: &mut Effects) {
        let Some(bootstrap) = &mut self.bootstrap else { return };
        let could_skip = bootstrap.may_skip_silent_members();
        let mut history = (*bootstrap.known.history).clone();
        history.merge(&news.history);
        bootstrap.known = bootstrap.known.with_work(history, &mut effects.work);
        // A reply to an earlier process may be arbitrarily old.
        if news.task.boot == self.boot {
            bootstrap.replied.insert(from);
        }
        if !could_skip && bootstrap.may_skip_silent_members() {
            effects.arm(Timer::Gossip, self.config.deadline);
        }
        self.check_bootstrap(false, effects);
    }

    /// Stores the history if it is complete. An empty one is stored too, to mark the disk as in use.
    fn check_bootstrap(&mut self, has_timed_out: bool, effects: &mut Effects) {
        let me = self.id();
        let Some(bootstrap) = &mut self.bootstrap else { return };
        if !has_timed_out && !bootstrap.is_complete() {
            return;
        }
        bootstrap.is_storing = true;
        let known =
            bootstrap.known.seen_by(me, (*bootstrap.known.history).clone(), &mut effects.work);
        let history = known.history.clone();
        effects.disarm(Timer::Gossip);
        self.ask_disk(
            Operation::Keep { history },
            Continuation::Bootstrapped(known.into()),
            effects,
        );
    }

    pub(super) fn bootstrapped(&mut self, known: Membership, effects: &mut Effects) {
        self.bootstrap = None;
        // Settings may have changed meanwhile.
        self.detector.set_kind(self.config.detector);
        self.admission = Admission::new(&self.config);
        effects.note(Fact::RingFetched { epoch: known.ring.epoch() });
        self.start(Some(known.history), effects);
    }
}
