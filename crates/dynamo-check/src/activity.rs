//! How much happened that the checks look at, so that an `ok` can say what it covers.

use dynamo_core::message::{Compare, Places};
use dynamo_core::{Fact, Message, RequestId, Store};
use dynamo_sim::machine::MachineFault;
use dynamo_sim::trace::{Access, Ended, Record};
use dynamo_sim::{Command, TraceEvent};

use crate::oracle::{Oracle, StoreCause, StoreChange};

#[derive(Clone, Debug, Default)]
pub(crate) struct Activity {
    pub(crate) writes: u32,
    pub(crate) deletes: u32,
    pub(crate) acknowledged: u32,
    pub(crate) rejected_writes: u32,
    pub(crate) unknown_writes: u32,
    pub(crate) reads: u32,
    pub(crate) stale_reads: u32,
    pub(crate) reads_with_siblings: u32,
    pub(crate) failed: u32,
    pub(crate) hints: u32,
    pub(crate) changes: u32,
    pub(crate) repairs: u32,
    pub(crate) completed_repairs: u32,
    pub(crate) exchanges: u32,
    pub(crate) has_clone: bool,
    pub(crate) has_corruption: bool,
}

impl Activity {
    pub(crate) fn see(&mut self, record: &Record, oracle: &Oracle, changes: &[StoreChange]) {
        for StoreChange { place: (_, store), cause, .. } in changes {
            self.hints += u32::from(*store != Store::Main && *cause == StoreCause::Write);
        }
        match &record.event {
            TraceEvent::OperationStarted(started) => {
                if let Access::Put { value, .. } = &started.access {
                    self.writes += 1;
                    self.deletes += u32::from(value.is_none());
                }
            }
            TraceEvent::OperationEnded { request, ended } => self.end(*request, ended, oracle),
            TraceEvent::CommandApplied { command, .. } => match command {
                Command::Membership { .. } => self.changes += 1,
                Command::Repair(_) => self.repairs += 1,
                Command::Machine(_, MachineFault::Reuse) => self.has_clone = true,
                _ => {}
            },
            TraceEvent::MessageSent { message, .. } => {
                let begins =
                    matches!(**message, Message::Compare(Compare { at: Places::Roots(_), .. }));
                self.exchanges += u32::from(begins);
            }
            TraceEvent::Noted { fact: Fact::RepairEnded { failed: None, .. }, .. } => {
                self.completed_repairs += 1
            }
            TraceEvent::MessageAltered { .. } => self.has_corruption = true,
            _ => {}
        }
    }

    fn end(&mut self, request: RequestId, ended: &Ended, oracle: &Oracle) {
        let written = oracle.puts.key_of(request);
        match ended {
            Ended::Stored => self.acknowledged += 1,
            Ended::Found { siblings } => {
                let stale = oracle.read(siblings).and_then(|it| it.stale());
                self.reads += 1;
                self.stale_reads += u32::from(stale.is_some());
                self.reads_with_siblings += u32::from(siblings.len() > 1);
            }
            Ended::Failed(_) => {
                self.failed += 1;
                self.rejected_writes += u32::from(written.is_some());
            }
            Ended::Unknown(_) => {
                self.failed += 1;
                self.unknown_writes += 1;
            }
        }
    }

    /// The requests that have ended.
    pub(crate) fn requests(&self) -> u32 {
        self.acknowledged + self.reads + self.failed
    }
}
