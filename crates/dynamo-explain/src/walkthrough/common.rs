//! The steps that a put and a get have in common.

use dynamo_analysis::account::{
    Attempt, Claim, Contact, End, Forwarding, Halt, MessageObstacle, RingCount, Skip,
};
use dynamo_analysis::condition::refuses_writes;
use dynamo_analysis::quorums::Quorums;
use dynamo_core::message::MessageKind::{GetReply, PutReply};
use dynamo_core::{Endpoint, NodeId, Strictness};
use dynamo_sim::script::FaultKind;
use dynamo_sim::trace::{Loss, timeouts};

use super::{State, WhyLine, WhyStep, Writer};
use crate::phrases::shortened;

/// The characters of a key that fit beside its replicas.
const KEY_SHOWN: usize = 20;

impl Writer<'_> {
    pub(super) fn hash(&self) -> WhyStep {
        let count = self.primaries.len();
        let mut step = self.step(
            "Hash the key and go clockwise",
            "From the key’s hash, walk clockwise to get its preference list.",
        );
        let key = shortened(self.account.started.key.as_str(), KEY_SHOWN);
        let template = format!("{{}} → next N = {count}: {{}}");
        step.say(&template, &[WhyLine::text(&key), self.nodes(&self.primaries, "")]);
        let rings = self.rings();
        for (index, ring) in rings.iter().enumerate() {
            if ring.primaries != self.primaries {
                let name = WhyLine::text(&ring_name(&rings, index));
                step.say("{}: {}", &[name, self.nodes(&ring.primaries, "")]);
            }
        }
        WhyStep { state: State::Done, record: Some(self.account.began), ..step }
    }

    /// The rings on which a put needs its quorum, if a membership change makes them several.
    fn rings(&self) -> Vec<RingCount> {
        self.attempt.and_then(|attempt| self.account.rings(attempt)).unwrap_or_default()
    }

    /// How the request reached its coordinator. `rest` continues the line that names that.
    pub(super) fn coordinate(&self, mut step: WhyStep, rest: WhyLine) -> WhyStep {
        self.approach(&mut step);
        let Some(attempt) = self.attempt else {
            // The request ends here, so no later step tells how.
            self.tell_failure(&mut step);
            let state = if self.result().is_some() { State::Failed } else { State::Open };
            return WhyStep { state, record: self.result(), ..step };
        };
        let mut earlier = WhyLine::default();
        let mut forwarders = WhyLine::default();
        let mut others = WhyLine::default();
        let (attempts, mut seen) = (&self.account.attempts, vec![attempt.coordinator]);
        for rival in attempts.iter().map(|other| other.coordinator) {
            if !seen.contains(&rival) {
                seen.push(rival);
                let mut own = attempts.iter().filter(|other| other.coordinator == rival);
                let was_earlier = own.all(|own| own.began < attempt.began && has_rejected(own));
                let line = if was_earlier {
                    &mut earlier
                } else if self.has_forwarded(rival) {
                    &mut forwarders
                } else {
                    &mut others
                };
                line.push(self.endpoint(rival));
            }
        }
        if !earlier.is_empty() {
            step.say("{} rejected it without asking a replica", &[earlier]);
        }
        let coordinator = self.endpoint(attempt.coordinator);
        (step.state, step.record) = (State::Done, Some(attempt.began));
        if has_rejected(attempt) {
            step.state = State::Failed;
            // A forward has asked a replica already.
            let template = match self.has_forwarded(attempt.coordinator) {
                true => "{} then rejected it",
                false => "{} rejected it without asking a replica",
            };
            step.say(template, &[coordinator]);
            let mut avoided = self.primaries.clone();
            for claim in &self.failure {
                if let Claim::Skipped { node, .. } = claim
                    && !avoided.contains(node)
                {
                    avoided.push(*node);
                }
            }
            // A node that has only failed to coordinate may well be healthy.
            avoided.retain(|node| {
                !matches!(self.absence(*node), None | Some(Claim::Skipped { why: Skip::Tried, .. }))
            });
            self.roll_call(&mut step, "It had given up on {}", &avoided);
            for claim in self.failure.iter().filter(|_| self.was_rejected()) {
                self.name_fault(&mut step, "It had not noticed {}", claim);
            }
        } else {
            step.say("{} got it{}", &[coordinator, rest]);
            if let Endpoint::Node(node) = attempt.coordinator
                && !self.primaries.contains(&node)
                && self.rings().iter().any(|ring| ring.is_new && ring.primaries.contains(&node))
            {
                step.say("It is a future primary, on the new ring", &[]);
            }
        }
        let verb = self.verb();
        if !forwarders.is_empty() {
            let template =
                format!("{{}} heard of no success, so it finally tried the {verb} itself");
            step.say(&template, &[forwarders]);
        }
        if !others.is_empty() {
            step.say(
                &format!("The {verb} also reached {{}}, which tried to complete it too"),
                &[others],
            );
        }
        step
    }

    fn has_forwarded(&self, endpoint: Endpoint) -> bool {
        let statements = self.account.approach(self.trace, self.view);
        statements
            .iter()
            .any(|it| matches!(it.claim, Claim::Forwarded { by, .. } if endpoint == by.into()))
    }

    /// The forwards and retries in one line, followed by what else made them necessary.
    fn approach(&self, step: &mut WhyStep) {
        let statements = self.account.approach(self.trace, self.view);
        let claims = || statements.iter().map(|statement| &statement.claim);
        let target = |to: NodeId| {
            let fault = claims().find(|it| matches!(it, Claim::Faulty { node, .. } if *node == to));
            self.troubled(to, "", fault)
        };
        let (mut line, mut retries) = (WhyLine::default(), 0);
        for claim in claims() {
            match *claim {
                Claim::Retried { .. } => retries += 1,
                Claim::Forwarded { to, .. } if !line.is_empty() => {
                    line.add(", then {}", &[target(to)]);
                }
                Claim::Forwarded { by, to, why } => {
                    let template = match why {
                        Forwarding::NoReplica => "{} is no replica: it forwarded to {}",
                        Forwarding::NoMember => "{} is not on the ring: it forwarded to {}",
                        Forwarding::First => "{} forwarded to the first replica, {}",
                        Forwarding::Fastest => "{} forwarded to the fastest replica, {}",
                        _ => "{} forwarded to {}",
                    };
                    line.add(template, &[self.node(by, ""), target(to)]);
                    if why == Forwarding::DiskFull {
                        self.note(
                            step,
                            &Claim::Halted { node: by, why: Halt::Fault(FaultKind::DiskFull) },
                        );
                    }
                }
                _ => {}
            }
        }
        if !line.is_empty() {
            step.lines.push(line);
        }
        claims().filter(|claim| claim.is_cause()).for_each(|claim| self.note(step, claim));
        let client = self.account.started.request.client;
        match retries {
            0 => {}
            1 => step.say(&format!("{client} retried"), &[]),
            _ => step.say(&format!("{client} retried {retries} times"), &[]),
        }
    }

    pub(super) fn absence(&self, node: NodeId) -> Option<Claim> {
        use MessageObstacle::{Down, Lost, Paused};
        let attempt = self.attempt?;
        match self.account.absence(self.trace, self.view, attempt, node)?.claim {
            // The node did respond, and it was the coordinator that had stopped.
            Claim::Undelivered { to, why: Down | Lost(Loss::ReceiverDown) | Paused, .. }
                if to == attempt.coordinator =>
            {
                None
            }
            claim => Some(claim),
        }
    }

    /// A line with some nodes, if there are any, and the reason for each that was absent.
    fn roll_call(&self, step: &mut WhyStep, template: &str, nodes: &[NodeId]) {
        let (mut line, mut troubles) = (WhyLine::default(), Vec::new());
        for &node in nodes {
            let owner = self.attempt.and_then(|attempt| attempt.contact(node)?.replica.hint());
            let remark = owner.map(|owner| format!(" for {}", self.view.name(owner)));
            let trouble = self.absence(node);
            line.push(self.troubled(node, &remark.unwrap_or_default(), trouble.as_ref()));
            troubles.extend(trouble);
        }
        if !line.is_empty() {
            step.say(template, &[line]);
        }
        for trouble in troubles {
            // The line has said that the coordinator had given up on the node.
            if !matches!(trouble, Claim::Skipped { why: Skip::Suspected | Skip::Tried, .. }) {
                self.note(step, &trouble);
            }
        }
    }

    /// Names the other primaries. Returns whether a message has gone to any of them.
    pub(super) fn ask(&self, step: &mut WhyStep, attempt: &Attempt, template: &str) -> bool {
        let primaries = attempt.contacts.iter().filter(|contact| contact.replica.hint().is_none());
        let mut asked = ids(&primaries.collect::<Vec<_>>());
        asked.retain(|node| self.account.delivery(attempt, *node).is_some());
        let mut skipped = self.primaries.clone();
        skipped.retain(|node| attempt.contact(*node).is_none());
        self.roll_call(step, template, &asked);
        self.roll_call(step, "It had given up on {}", &skipped);
        self.show_deliveries(step, attempt, &asked);
        !asked.is_empty()
    }

    /// Chooses the picture in which these nodes have got it. If possible, that is before
    /// the verdict, which has a step of its own.
    fn show_deliveries(&self, step: &mut WhyStep, attempt: &Attempt, nodes: &[NodeId]) {
        let records = || nodes.iter().filter_map(|node| self.account.delivery(attempt, *node));
        let early = records().filter(|id| attempt.end.is_none_or(|(end, _)| *id < end)).max();
        step.record = early.or(records().max()).or(step.record);
    }

    pub(super) fn fallbacks(&self, rule: &'static str) -> WhyStep {
        let strictness = self.account.started.strictness;
        let kind = if strictness == Strictness::Local { "Local" } else { "Sloppy" };
        let mut step = self.step(&format!("{kind} quorum: use fallbacks"), rule);
        if strictness == Strictness::Strict {
            let text = match self.view.settings.strictness {
                Strictness::Strict => "Skipped: this quorum is strict",
                _ => "Skipped: this request was strict, unlike the current setting",
            };
            return step.ending(State::Skipped, text);
        } else if !self.view.settings.config.hinted_handoff {
            return step.ending(State::Skipped, "Skipped: hinted handoff is off");
        }
        let Some(attempt) = self.attempt else { return step };
        let chosen: Vec<&Contact> =
            attempt.contacts.iter().filter(|contact| contact.replica.hint().is_some()).collect();
        let restriction = self.account.ruled_out(self.trace, self.view, attempt);
        let is_answered_get = self.account.is_get() && self.account.success().is_some();
        if let Some(first) = chosen.first() {
            let template = match attempt.end {
                Some((end, End::Met)) if end < first.asked => "{} after the success",
                _ if attempt.contact(first.replica.place()).is_some_and(|it| it.has_timed_out) => {
                    "{} after a timeout"
                }
                _ => "{}",
            };
            step.record = Some(first.asked);
            self.roll_call(&mut step, template, &ids(&chosen));
            self.show_deliveries(&mut step, attempt, &ids(&chosen));
        } else if self.primaries.iter().all(|node| has_responded(attempt, *node))
            && !(is_answered_get && attempt.contacts.iter().any(|it| it.has_timed_out))
        {
            return step.ending(State::Skipped, "Not needed: every replica responded");
        } else if is_answered_get {
            return step.ending(State::Skipped, "Not needed: enough replicas responded");
        } else if self.primaries.iter().all(|node| self.absence(*node).is_none()) {
            return step;
        }
        let has_served = |contact: &&Contact| {
            contact.response.is_some()
                || self.account.stored(attempt, contact.replica.node).is_some()
        };
        if chosen.iter().any(has_served) {
            step.state = State::Done;
        } else if step.state != State::Open || restriction.is_some() {
            step.state = State::Failed;
        }
        if let Some(restriction) = restriction {
            self.note(&mut step, &restriction.claim);
        } else if step.state == State::Failed && chosen.is_empty() {
            step.say("It reached no fallback", &[]);
        }
        step
    }

    /// The responses that counted, and the others. `response` shows one, given whether it counted.
    pub(super) fn quorum(
        &self,
        mut step: WhyStep,
        quorums: &Quorums,
        response: &dyn Fn(&Contact, bool) -> WhyLine,
    ) -> WhyStep {
        if self.attempt.is_none() && self.has_failed() {
            return WhyStep { state: State::Skipped, ..step };
        }
        step.record = self.result();
        step.picture.quorums = quorums.clone();
        step.state = match &self.account.ended {
            None => State::Open,
            Some(_) if self.has_failed() => State::Failed,
            Some(_) => State::Done,
        };
        match self.account.started.strictness {
            Strictness::Primaries(count) => step.title += &format!(", {count} from primaries"),
            Strictness::Local => step.title += " from its zone",
            Strictness::Sloppy | Strictness::Strict => {}
        }
        if let Some(attempt) = self.attempt {
            self.count(&mut step, attempt, response);
        }
        self.tell_failure(&mut step);
        for &(node, why) in self.delay.iter().flat_map(|delay| &delay.awaited) {
            self.note(&mut step, &Claim::faulty(node, why));
        }
        if self.was_rejected() && self.has_failed() && step.lines.is_empty() {
            (step.state, step.record) = (State::Skipped, None);
        }
        step
    }

    /// What else has kept the request from a success, and how its client learned that.
    fn tell_failure(&self, step: &mut WhyStep) {
        for claim in &self.failure {
            // A refused write belongs to the step in which it was to be stored.
            let has_stopped = matches!(
                claim,
                Claim::Halted { why: Halt::Fault(kind), .. } if !refuses_writes(*kind)
            );
            let is_other_reason = matches!(
                claim,
                Claim::Uncounted { .. }
                    | Claim::TooFewReplicas { .. }
                    | Claim::Halted { why: Halt::Fenced, .. }
                    | Claim::Undelivered { kind: GetReply | PutReply, .. }
                    | Claim::Altered { .. }
                    | Claim::Stored { .. }
                    | Claim::Unsure(_)
                    | Claim::NoRing
                    | Claim::GaveUp(_)
            );
            if has_stopped || is_other_reason {
                self.note(step, claim);
            } else {
                // Only another coordinator has run into this fault.
                self.name_fault(step, "Missing: {}", claim);
            }
        }
        if self.account.has_lacked_only_time(self.trace, self.view) {
            let (settings, began) = (&self.view.settings, self.account.began);
            for warning in timeouts::request_warnings(settings, self.trace, began) {
                step.lines.push(WhyLine::text(&warning));
            }
        }
    }

    /// Gives a node's fault a line, unless it has been mentioned.
    fn name_fault(&self, step: &mut WhyStep, template: &str, claim: &Claim) {
        if let Claim::Faulty { node, .. } = claim
            && !self.was_said(claim)
        {
            step.say(template, &[self.troubled(*node, "", Some(claim))]);
        }
    }

    /// Whether it has reached coordinators, but none of them has asked a replica.
    fn was_rejected(&self) -> bool {
        self.attempt.is_some() && self.account.attempts.iter().all(has_rejected)
    }

    fn count(
        &self,
        step: &mut WhyStep,
        attempt: &Attempt,
        response: &dyn Fn(&Contact, bool) -> WhyLine,
    ) {
        let (quorum, mut line) = (self.account.quorum(attempt), WhyLine::default());
        if let Some(rings) = self.account.rings(attempt) {
            step.title += " on each ring";
            for (index, ring) in rings.iter().enumerate() {
                let mut line = WhyLine::text(&format!("{}:", ring_name(&rings, index)));
                line.push(self.nodes(&ring.counted, " ✓"));
                if !ring.missing.is_empty() {
                    line.add(" without {}", &[self.nodes(&ring.missing, "")]);
                }
                step.lines.push(line);
            }
        } else {
            for contact in attempt.responders() {
                line.push(response(
                    contact,
                    quorum.iter().any(|it| it.node == contact.replica.node),
                ));
            }
        }
        for (index, late) in attempt.latecomers().filter_map(|it| attempt.contact(it)).enumerate() {
            if index == 0 {
                line.add(if line.is_empty() { "Later" } else { " and later" }, &[]);
            }
            line.push(response(late, false));
        }
        if !line.is_empty() {
            step.lines.push(line);
        }
    }
}

/// The rings are in the order of their age, and several changes can be pending.
fn ring_name(rings: &[RingCount], index: usize) -> String {
    match index {
        0 => "Old ring".into(),
        _ if rings.len() == 2 => "New ring".into(),
        _ => format!("New ring {index}"),
    }
}

/// Whether a coordinator has rejected the request at once.
fn has_rejected(attempt: &Attempt) -> bool {
    matches!(attempt.end, Some((_, End::Rejected(_)))) && attempt.contacts.is_empty()
}

fn has_responded(attempt: &Attempt, node: NodeId) -> bool {
    attempt.contact(node).is_some_and(|contact| contact.response.is_some())
}

fn ids(contacts: &[&Contact]) -> Vec<NodeId> {
    contacts.iter().map(|contact| contact.replica.node).collect()
}
