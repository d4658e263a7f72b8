//! Bugs in how members come and go.

use dynamo_core::id::{Subject, Task, TaskKind};
use dynamo_core::message::{News, NotMine};
use dynamo_core::{
    Boot, Config, Effect, Effects, Fact, History, Input, LocalTime, Message, NodeId, Operation,
    Shared, Store,
};

use super::{Tamper, ack_of, heard};

/// Keeps to itself what it knows of the members.
#[derive(Clone, Default)]
pub struct KeepsNewsToItself;

impl Tamper for KeepsNewsToItself {
    fn effect(&mut self, effect: Effect, _: &mut Vec<Input>) -> Vec<Effect> {
        match effect {
            Effect::Send { message: Message::History(_), .. } => vec![],
            other => vec![other],
        }
    }
}

/// Says that what it is to bring to other nodes is there, and brings nothing.
#[derive(Clone, Default)]
pub struct GivesNothing;

impl Tamper for GivesNothing {
    fn effect(&mut self, effect: Effect, further: &mut Vec<Input>) -> Vec<Effect> {
        match effect {
            Effect::Send { to, message: Message::Write(write) }
                if matches!(&write.subject, Subject::Task(_)) =>
            {
                further.push(heard(to, ack_of(&write)));
                vec![]
            }
            other => vec![other],
        }
    }
}

/// Says to whoever reads that its keys are not its own any more.
#[derive(Clone, Default)]
pub struct DisownsItsKeys;

impl Tamper for DisownsItsKeys {
    fn input(&mut self, input: Input, effects: &mut Effects) -> Vec<Input> {
        match input {
            Input::Received { from, message: Message::Read(read) }
                if read.slot.store == Store::Main =>
            {
                let subject = Subject::Request(read.request);
                effects.send(from, Message::NotMine(NotMine { subject, slot: read.slot }));
                vec![]
            }
            other => vec![other],
        }
    }
}

/// Never hears that somebody wants the ranges that it is to give.
#[derive(Clone, Default)]
pub struct NeverGives;

impl Tamper for NeverGives {
    fn input(&mut self, input: Input, _: &mut Effects) -> Vec<Input> {
        match input {
            Input::Received { message: Message::RangeConfirm(_), .. } => vec![],
            other => vec![other],
        }
    }
}

/// Does not listen to administrators.
#[derive(Clone, Default)]
pub struct IgnoresOrders;

impl Tamper for IgnoresOrders {
    fn input(&mut self, input: Input, _: &mut Effects) -> Vec<Input> {
        if matches!(input, Input::Told(_)) { vec![] } else { vec![input] }
    }
}

/// Announces every change that it is told, whether it can be or not.
#[derive(Clone, Default)]
pub struct AcceptsEveryChange {
    boot: Option<Boot>,
    history: History,
}

impl Tamper for AcceptsEveryChange {
    fn boot(&mut self, boot: Boot, _: &mut Config) {
        self.boot = Some(boot);
    }

    fn input(&mut self, input: Input, _: &mut Effects) -> Vec<Input> {
        let (Input::Told(change), Some(boot)) = (&input, self.boot) else { return vec![input] };
        self.history.announce(LocalTime(0), boot.node, change.clone());
        let task = Task { boot, kind: TaskKind::Gossip(boot.node), firing: 0 };
        let news = News { task, history: Shared::new(self.history.clone()) };
        vec![heard(boot.node.into(), Message::History(news))]
    }

    fn effect(&mut self, effect: Effect, _: &mut Vec<Input>) -> Vec<Effect> {
        if let Effect::Disk { operation: Operation::Keep { history }, .. } = &effect {
            self.history.merge(history);
        }
        vec![effect]
    }
}

/// Takes the initial ring for the current one after it has lost its disk.
#[derive(Clone, Default)]
pub struct AssumesTheInitialRing;

impl Tamper for AssumesTheInitialRing {
    fn input(&mut self, input: Input, _: &mut Effects) -> Vec<Input> {
        match input {
            Input::StartedEmpty { .. } => vec![Input::Started { kept: None }],
            other => vec![other],
        }
    }
}

/// Never stores a fence, so it waits for former members for ever.
#[derive(Clone, Default)]
pub struct NeverFences {
    has_fenced: bool,
}

impl Tamper for NeverFences {
    fn effect(&mut self, effect: Effect, _: &mut Vec<Input>) -> Vec<Effect> {
        self.has_fenced |= matches!(effect, Effect::Note(Fact::Fences { .. }));
        match effect {
            Effect::Disk { operation: Operation::Keep { .. }, .. } if self.has_fenced => vec![],
            other => vec![other],
        }
    }
}

/// Collects tombstones without the nodes that its history does not mention.
#[derive(Clone, Default)]
pub struct AsksOnlyKnownNodes;

impl Tamper for AsksOnlyKnownNodes {
    fn discover(&mut self, _: Vec<NodeId>) -> Vec<NodeId> {
        Vec::new()
    }
}
