//! Workloads that run: each draws its operations one after the other.

use dynamo_core::{ClientId, Duration, Key, RequestId, Value};

use super::{Actor, QueuedEvent, World};
use crate::randomness::{RandomBits, Seed};
use crate::rate::Rate;
use crate::script::{Command, ContextChoice, OperationCommand, OperationKind, Workload};
use crate::time::Time;
use crate::trace::{EventId, Recorder, Refused, TraceEvent};

/// The number of a client's first operation in a workload: commands have the smaller ones.
const FIRST_NUMBER: u32 = 10_001;

/// A workload and its next operation.
#[derive(Clone, Copy, Debug)]
pub(super) struct RunningWorkload {
    workload: Workload,
    /// Its index in the script.
    pub(super) line: u32,
    cause: EventId,
    began: Time,
    index: u32,
}

/// The workloads that have been stopped: those that began before these records.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Stopped {
    all: u32,
    unlimited: u32,
}

impl Stopped {
    fn includes(self, running: &RunningWorkload) -> bool {
        let began = running.cause.0;
        began < self.all || running.workload.is_unlimited() && began < self.unlimited
    }
}

impl<A: Actor> World<A> {
    pub(super) fn start_workload(&mut self, line: u32, workload: Workload, cause: EventId) {
        if workload.is_off() {
            self.stopped.all = cause.0;
            return;
        }
        if workload.is_unlimited() {
            self.stopped.unlimited = cause.0;
        }
        let began = self.moment.time;
        self.schedule_next(RunningWorkload { workload, line, cause, began, index: 0 });
    }

    fn schedule_next(&mut self, running: RunningWorkload) {
        let due = self.moment.time + running.pause(self.setup.seed);
        if due <= running.began + running.workload.length {
            self.queue.schedule(due, QueuedEvent::NextOfWorkload(running));
        }
    }

    pub(super) fn next_of_workload(
        &mut self,
        running: RunningWorkload,
        recorder: &mut dyn Recorder,
    ) {
        if self.stopped.includes(&running) {
            return;
        }
        let clients = &mut self.clients;
        let operation = running.operation(self.setup.seed, |client| {
            let operation = clients.next_number(client, FIRST_NUMBER);
            RequestId { client, operation }
        });
        let Some(mut operation) = operation else { return };
        let RunningWorkload { line, cause, index, .. } = running;
        let mut checked = self.check_operation(&operation);
        if matches!(checked, Err(Refused::NothingSeen)) {
            // A delete needs a context, so the client has to read the key first.
            operation.kind = OperationKind::Get { not_found: None };
            checked = self.check_operation(&operation);
        }
        match checked {
            Ok((held, via)) => self.start_operation(operation, held, via, cause, recorder),
            Err(why) => {
                let command = Command::Operation(operation);
                let event = TraceEvent::CommandRefused { line, command, why };
                self.record(Some(cause), event, recorder);
            }
        }
        self.schedule_next(RunningWorkload { index: index + 1, ..running });
    }
}

impl RunningWorkload {
    /// Ignores `deletes`, so that varying it leaves times, clients and keys as they are.
    fn draw(&self, seed: Seed, purpose: &'static str) -> RandomBits {
        let workload = Workload { deletes: Rate::NEVER, ..self.workload };
        seed.draw(purpose, &(workload, self.began, self.index))
    }

    /// The time until the next operation: on average 1 / rate.
    fn pause(&self, seed: Seed) -> Duration {
        let longest = 2_000_000 / u64::from(self.workload.rate.max(1));
        Duration::micros(self.draw(seed, "workload-pause").below(longest + 1))
    }

    /// The next operation. `name` gives a client's operation its number.
    fn operation(
        &self,
        seed: Seed,
        name: impl FnOnce(ClientId) -> RequestId,
    ) -> Option<OperationCommand> {
        let workload = &self.workload;
        let draw = |purpose| self.draw(seed, purpose);
        let client = draw("workload-client").below(workload.clients.max(1).into()) as u16 + 1;
        let request = name(ClientId(client));
        let share = |key: u64| if workload.skew == 0 { 1 } else { 1_000_000 / key };
        let all = (1..=u64::from(workload.keys)).map(share).sum();
        let mut left = draw("workload-key").below(all);
        let key = (1..u64::from(workload.keys)).find(|key| {
            let is_here = left < share(*key);
            left = left.saturating_sub(share(*key));
            is_here
        });
        let key = Key::new(format!("k{}", key.unwrap_or(workload.keys.into()))).ok()?;
        let kind = match workload.reads.hits(draw("workload-read").bits()) {
            true => OperationKind::Get { not_found: None },
            false if workload.deletes.hits(draw("workload-delete").bits()) => {
                OperationKind::Put { value: None, context: ContextChoice::Held }
            }
            false => OperationKind::Put {
                value: Value::new(request.to_string()).ok(),
                context: ContextChoice::Held,
            },
        };
        let (via, needed, strictness) = (None, None, None);
        Some(OperationCommand { request, kind, key, via, needed, strictness })
    }
}
