//! The steps of the tour that need a rehearsal or a new run: a race with a held write, a put that
//! times out, and the conflict under last write wins.

use dynamo_core::{ClientId, Key, Strictness, Value, Versioning};
use dynamo_sim::script::Setting;
use dynamo_sim::{Command, EventId, Moment, Script, View};

use super::suggestion::Step;
use crate::commands::plan::Plan;
use crate::commands::proposal;
use crate::merge;
use crate::trace::shared::SharedRun;
use crate::trace::{hold, order};

const WRITER: ClientId = ClientId(1);

/// A copy of the page's state, on which commands get the times that a user's clicks would give them.
pub trait Rehearsal {
    /// The run so far, and the playhead.
    fn position(&self) -> (&SharedRun, Moment);
    /// The next step of the chapter.
    fn next_step(&self) -> Option<Step>;
    /// Starts stages of commands.
    fn give(&mut self, stages: Vec<Vec<Command>>) -> Result<(), String>;
    /// Starts a request as soon as its client is free.
    fn request(&mut self, request: Command) -> Result<(), String>;
    /// Holds the message of a record.
    fn hold_message(&mut self, sent: EventId) -> Result<(), String>;
    /// Skips to the result, and returns its moment.
    fn finish(&mut self) -> Moment;
}

fn view(rehearsal: &impl Rehearsal) -> View {
    let (run, now) = rehearsal.position();
    run.get().view_at(now)
}

/// Sets R and W, and puts with a held write. If it `reads`, a get overtakes that write.
pub fn race(
    mut rehearsal: impl Rehearsal,
    key: &Key,
    quorum: u8,
    reads: bool,
) -> Result<Plan, String> {
    let known = rehearsal.position().0.get().script().lines.len();
    rehearsal
        .give(vec![vec![Command::Set(Setting::R(quorum)), Command::Set(Setting::W(quorum))]])?;
    if let Some(write) = put_to_all(&mut rehearsal, key)? {
        rehearsal.hold_message(write)?;
        rehearsal.finish();
        if let Some((_, get)) = hold::overtaking_get(&view(&rehearsal), write).filter(|_| reads) {
            rehearsal.request(get)?;
        }
    }
    let (end, run) = (rehearsal.finish(), rehearsal.position().0.get());
    Ok(Plan {
        commands: run.script().lines[known..].iter().filter_map(order::timed).collect(),
        end,
    })
}

/// Puts through the first replica, and returns the record of its write to the last one.
fn put_to_all(rehearsal: &mut impl Rehearsal, key: &Key) -> Result<Option<EventId>, String> {
    let view = view(rehearsal);
    let replicas = view.primaries(key);
    let mut put = merge::put(WRITER, key, Value::new(proposal::value(&view, key, WRITER)).ok());
    if let Command::Operation(it) = &mut put {
        it.via = replicas.first().copied();
    }
    rehearsal.request(put)?;
    let (run, now) = rehearsal.position();
    let (first, run) = (run.events_at(now), run.get());
    Ok(run.trace().iter_from(first).map(|(id, _)| id).find(|id| {
        run.trace().message(*id).is_some_and(|(name, message)| {
            message.as_write().is_some()
                && replicas.last().is_some_and(|it| name.to == (*it).into())
        })
    }))
}

/// Crashes a replica, and at once gives a strict put that needs all of them.
pub fn timeout(view: &View, key: &Key) -> Vec<Command> {
    let replicas = view.primaries(key);
    // With the value of the race, it would be taken for that confirmed put.
    let mut put = merge::put(WRITER, key, Value::new("milk, eggs").ok());
    if let Command::Operation(put) = &mut put {
        put.via = replicas.first().copied();
        put.needed = Some(view.settings.quorum.n());
        put.strictness = Some(Strictness::Strict);
    }
    replicas.last().copied().map(Command::Crash).into_iter().chain([put]).collect()
}

/// Follows the chapter on conflicts up to its merge. Returns those commands for a cluster with last
/// write wins, and the part to play, which begins where the partition ends.
pub fn with_timestamps(mut rehearsal: impl Rehearsal) -> Result<(Script, [Moment; 2]), String> {
    let (mut start, mut last) = (rehearsal.position().1, Vec::new());
    while let Some(Step::Do(stages)) = rehearsal.next_step() {
        let now = rehearsal.finish();
        if stages == [[Command::Heal]] {
            start = now;
        }
        last.clone_from(&stages);
        rehearsal.give(stages)?;
    }
    rehearsal.finish();
    // The last get also repairs a replica. Its repetition shows only what is left.
    rehearsal.give(last)?;
    let end = rehearsal.finish();
    let mut script = rehearsal.position().0.get().script().clone();
    script.setup.config.versions = Versioning::Newest;
    Ok((script, [start, end]))
}
