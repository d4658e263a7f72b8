//! A batch of puts, each of a new key.

use dynamo_core::{ClientId, Duration, Key, RequestId, Value};
use dynamo_sim::script::{ContextChoice, OperationCommand, OperationKind};
use dynamo_sim::{Command, Moment};

use crate::trace::shared::SharedRun;
use crate::trace::stops::Awaited;

/// The time between two puts of a batch. All at once would queue at the disks and time out.
const PAUSE: Duration = Duration::millis(3);
/// The most keys that batches add up to.
const MOST_KEYS: usize = 1_000;

/// Puts of `k1`, `k2` and so on, one after the other.
pub(crate) struct Batch {
    /// The puts, each with its moment.
    pub commands: Vec<(Moment, Command)>,
    /// Their results.
    pub awaited: Awaited,
    /// When all have been given.
    pub end: Moment,
}

impl Batch {
    /// How long it takes to give so many puts.
    pub(crate) fn span(count: u16) -> Duration {
        Duration::micros(PAUSE.as_micros() * u64::from(count))
    }

    /// A batch that begins at a moment of a run, with the user's `own` key if that is new.
    ///
    /// # Errors
    ///
    /// The run has too many keys.
    pub(crate) fn of(
        run: &SharedRun,
        now: Moment,
        count: u16,
        own: Option<Key>,
    ) -> Result<Batch, String> {
        let (view, known, client) = (run.get().view_at(now), &run.index().keys, ClientId(1));
        if known.len() >= MOST_KEYS {
            return Err(format!("This run has {} keys. Add further ones with Put.", known.len()));
        }
        let first = run.get().script().next_operation(client);
        let keys = (1..).filter_map(|it| Key::new(format!("k{it}")).ok());
        let keys = keys.filter(|it| known.binary_search(it).is_err() && own.as_ref() != Some(it));
        let unwritten = own.clone().filter(|key| !view.minted.contains_key(key));
        let keys = unwritten.into_iter().chain(keys).take(count.into());
        let mut batch = Batch { commands: Vec::new(), awaited: Awaited::default(), end: now };
        for (operation, key) in (first..).zip(keys) {
            let value = if own.as_ref() == Some(&key) { "milk" } else { "v1" };
            let command = Command::Operation(OperationCommand {
                request: RequestId { client, operation },
                kind: OperationKind::Put {
                    value: Value::new(value).ok(),
                    context: ContextChoice::Held,
                },
                key,
                via: None,
                needed: None,
                strictness: None,
            });
            batch.awaited.add(&view, &command);
            batch.commands.push((batch.end, command));
            batch.end = Moment::at(batch.end.time + PAUSE);
        }
        Ok(batch)
    }
}
