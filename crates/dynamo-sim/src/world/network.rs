//! The network: when each message arrives, whether it is lost and whether it arrives twice.
//!
//! Latency, loss and copies are drawn when a message is sent. Cuts and crashes count when it arrives.

use dynamo_core::Duration;
use dynamo_core::collections::Map;
use dynamo_core::message::MessageName;

use crate::hold::reference;
use crate::links::Links;
use crate::randomness::RandomBits;
use crate::rate::Rate;
use crate::script::settings::Settings;
use crate::script::{MessageFault, MessageRef, Setup};
use crate::time::Time;
use crate::trace::Loss;

/// When a message arrives, or how it is lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Delivery {
    /// When it arrives if the link and the receiver are up then, or would have arrived.
    pub due: Time,
    /// When and why it is lost on its way, if it is.
    pub loss: Option<(Time, Loss)>,
    /// Chooses the bit that flips on its way, if one does.
    pub flip: Option<RandomBits>,
}

impl Delivery {
    /// It arrives at this time.
    pub fn at(due: Time) -> Self {
        Delivery { due, loss: None, flip: None }
    }

    /// It is sent now and lost half-way.
    pub fn lost(self, now: Time, why: Loss) -> Self {
        let half = Duration::micros(self.due.since(now).as_micros() / 2);
        Delivery { loss: Some((now + half, why)), ..Delivery::at(self.due) }
    }
}

/// The state of the network.
#[derive(Clone, Debug, Default)]
pub struct Network {
    /// What commands have made of its links.
    pub links: Links,
    /// Faults of messages that are still to be sent.
    faults: Map<MessageRef, MessageFault>,
}

impl Network {
    /// Applies a fault to the next message of this name.
    pub(crate) fn fault_next(&mut self, message: MessageRef, fault: MessageFault) {
        self.faults.insert(message, fault);
    }

    /// The delivery of a message that is sent now, and the arrival of its copy if it has one.
    /// `attempt` counts the client's tries; `slow` is how many times as long a slow machine takes.
    pub fn decide(
        &mut self,
        setup: &Setup,
        now: Time,
        settings: &Settings,
        name: &MessageName,
        attempt: u32,
        slow: u16,
    ) -> (Delivery, Option<Time>) {
        if self.fault_of(name) == Some(MessageFault::Deliver) {
            self.take_fault(name);
            return (Delivery::at(now), None);
        }
        let rule = self.links.rule(name.from, name.to);
        let usual = || setup.latency_of(settings.latency, name);
        let latency = rule.and_then(|rule| rule.latency).unwrap_or_else(usual);
        let far = setup.delay_of(name).as_micros();
        let slowed = |delay: Duration| Duration::micros(delay.as_micros() * u64::from(slow) + far);
        // Names do not tell attempts apart, but each attempt has chances of its own.
        let chance = match attempt {
            1 => setup.seed.draw("fate", name),
            _ => setup.seed.draw("fate-again", &(name, attempt)),
        };
        let due = now + slowed(latency.sample(chance));
        let chance = chance.next().next();
        let loss = rule.and_then(|rule| rule.loss).unwrap_or(settings.loss);
        if loss != Rate::NEVER && loss.hits(chance.bits()) {
            return (Delivery::at(due).lost(now, Loss::Dropped), None);
        }
        let chance = chance.next();
        let copies = rule.and_then(|rule| rule.copies).unwrap_or(settings.copies);
        let copied = copies != Rate::NEVER && copies.hits(chance.bits());
        let copy = copied.then(|| {
            let late = match settings.late.as_micros() {
                0 => 0,
                most => setup.seed.draw("late", &(name, attempt)).below(most + 1),
            };
            let delay = slowed(latency.sample(chance.next()));
            now + delay + Duration::micros(late)
        });
        let flip = (settings.corruption != Rate::NEVER)
            .then(|| setup.seed.draw("corruption", &(name, attempt)))
            .filter(|chance| settings.corruption.hits(chance.bits()))
            .map(RandomBits::next);
        // A message that chance has dropped above leaves the fault to the next of its name.
        match self.take_fault(name) {
            None | Some(MessageFault::Deliver) => (Delivery { flip, ..Delivery::at(due) }, copy),
            Some(MessageFault::Lose) => (Delivery::at(due).lost(now, Loss::Taken), None),
            Some(MessageFault::Delay(by)) => (Delivery::at(due + by), copy),
            Some(MessageFault::Copy(after)) => (Delivery::at(due), Some(due + after)),
        }
    }

    fn fault_of(&self, name: &MessageName) -> Option<MessageFault> {
        if self.faults.is_empty() {
            return None;
        }
        self.faults.get(&reference(name)?).copied()
    }

    fn take_fault(&mut self, name: &MessageName) -> Option<MessageFault> {
        self.fault_of(name)?;
        self.faults.remove(&reference(name)?)
    }
}
