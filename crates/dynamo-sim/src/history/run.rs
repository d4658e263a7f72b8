//! A run: a script, its trace so far, and the state at any moment.
//!
//! A run keeps up to 64 checkpoints. After a change of its script, it resumes from the last one
//! before the change, with the same result as a full replay. A change of the setup or of a `when`
//! line starts from zero.

use dynamo_core::{Duration, RequestId, Ring, Shared};

use super::checkpoints::{CHECKPOINT_EVERY, CHECKPOINT_EVERY_AFTER_COMMAND, Checkpoints};
use crate::script::{Command, MAX_TIME, Revision, Script};
use crate::time::{Moment, Time};
use crate::trace::{Ended, EventId, Record, Refused, Trace, TraceEvent};
use crate::view::{Labels, View};
use crate::world::{Limit, Progress, Truncation, World};

/// The most that the records of a run may weigh, in bytes (see [`Trace::weight`]). With what the page
/// keeps beside them, this stays under 512 MB.
pub const MAX_BYTES: usize = 96 << 20;

/// A simulated cluster: its script, and the trace of the events simulated so far.
#[derive(Clone, Debug)]
pub struct Run {
    script: Shared<Script>,
    world: World,
    trace: Trace,
    ring: Shared<Ring>,
    known_until: Time,
    full: bool,
    labels: Labels,
    pub(super) checkpoints: Checkpoints,
}

impl Run {
    /// Simulates a whole script, up to [`Script::horizon`].
    pub fn new(script: Script) -> Run {
        let horizon = script.horizon();
        let mut run = Run::begin(script);
        run.extend_to(horizon);
        run
    }

    /// Starts the cluster of a script and stops at time zero, ready for [`Run::act`].
    pub fn begin(script: Script) -> Run {
        Run::with_checkpoints(script, CHECKPOINT_EVERY)
    }

    fn with_checkpoints(script: Script, every: usize) -> Run {
        let mut trace = Trace::for_setup(&script.setup);
        let world = World::new(&script, &mut trace);
        let ring = world.ring().clone();
        let checkpoints = Checkpoints::new(every);
        let known_until = Time::ZERO;
        let labels = Labels::default();
        let script = Shared::new(script);
        let mut run =
            Run { script, world, trace, ring, known_until, full: false, labels, checkpoints };
        run.play_to(Time::ZERO, usize::MAX);
        run
    }

    /// Advances the simulation to `time`, unless it is already there or reaches a limit first.
    pub fn extend_to(&mut self, time: Time) {
        self.approach(time, usize::MAX);
    }

    /// Moves the horizon to `time`, unless it is later already, and simulates up to the horizon.
    #[doc(hidden)]
    pub fn prolong(&mut self, time: Time) {
        if time > self.script.horizon() {
            Shared::make_mut(&mut self.script).until = Some(time);
        }
        self.extend_to(self.script.horizon());
    }

    /// Plays on towards a time, by about this many records at most. Returns whether it has got there
    /// or is full.
    pub fn approach(&mut self, time: Time, most: usize) -> bool {
        time <= self.known_until || self.play_to(time, most)
    }

    /// Like [`Run::approach`], but until [`Run::work`] has reached a total.
    #[doc(hidden)]
    pub fn approach_within(&mut self, time: Time, most: usize, work: u64) -> bool {
        time <= self.known_until || self.play_within(time, most, work)
    }

    /// The work so far; see [`World::work`].
    #[doc(hidden)]
    pub fn work(&self) -> u64 {
        self.world.work()
    }

    /// Frees the memory of older records that were read (see [`Trace::tidy`]).
    pub fn tidy(&mut self) {
        self.trace.tidy();
    }

    fn play_to(&mut self, time: Time, most: usize) -> bool {
        self.play_within(time, most, u64::MAX)
    }

    fn play_within(&mut self, time: Time, most: usize, work: u64) -> bool {
        let end = self.trace.len().saturating_add(most);
        while self.trace.len() < end {
            if self.work() >= work {
                // The present instant may be incomplete.
                let complete = Time(self.world.moment().time.0.saturating_sub(1));
                self.known_until = self.known_until.max(complete);
                break;
            }
            let has_room = self.trace.weight() < MAX_BYTES;
            let progress =
                if has_room { self.world.step(time, &mut self.trace) } else { Progress::Full };
            match progress {
                Progress::Stepped => {}
                progress => {
                    self.full = progress == Progress::Full;
                    self.known_until = if self.full { self.world.moment().time } else { time };
                    return true;
                }
            }
            if self.checkpoints.is_due(self.trace.len()) {
                self.add_checkpoint();
            }
        }
        false
    }

    fn add_checkpoint(&mut self) {
        let records = self.trace.len();
        let mut cursor = self.cursor_near(records);
        cursor.fold_to(&self.trace, records);
        self.checkpoints.add(records, self.script.clone(), self.world.clone(), cursor.view);
    }

    /// This run with one more command. Later commands stay. Only what follows the last checkpoint
    /// before it is played again.
    pub fn with_act(&self, at: Moment, command: Command) -> Run {
        let mut script = self.script().clone();
        script.insert(at, command);
        let mut run = self.revised(script, Moment::end_of(MAX_TIME));
        run.extend_to(self.known_until.max(run.script.horizon()));
        run
    }

    /// The run of another script, resumed from the last checkpoint before the two part and before
    /// `latest`. It is played only as far as they agree.
    #[doc(hidden)]
    pub fn revised(&self, script: Script, latest: Moment) -> Run {
        let Some(revision) = Revision::between(&self.script, &script) else {
            return Run::begin(script);
        };
        let parting = revision.parting.min(latest);
        let Some(world) = self.world_before(parting, &script, &revision) else {
            return Run::with_checkpoints(script, CHECKPOINT_EVERY_AFTER_COMMAND);
        };
        let first_moved = revision.first_moved().unwrap_or(u32::MAX);
        let mut run = Run {
            script: Shared::new(script),
            trace: self.trace.prefix(world.records(), first_moved, &|line| revision.index_of(line)),
            ring: self.ring.clone(),
            // The world's own instant may be incomplete.
            known_until: Time(world.moment().time.0.saturating_sub(1)),
            full: false,
            labels: Labels::default(),
            checkpoints: self.checkpoints.up_to(world.records()),
            world,
        };
        // The next change is likely to be near this one, or to undo it.
        let agreed = Time(parting.time.0.saturating_sub(1)).min(self.known_until);
        // Stepping never goes back, so a world that is within a later instant stays there.
        if run.world.moment().time <= agreed {
            run.play_to(agreed, usize::MAX);
        }
        if run.checkpoints.make_room_at_change(run.trace.len()) {
            run.add_checkpoint();
        }
        run
    }

    /// How many of its records before `latest` the run of another script is sure to have too.
    #[doc(hidden)]
    pub fn records_in_common(&self, script: &Script, latest: Moment) -> usize {
        let revision = Revision::between(&self.script, script);
        revision.map_or(0, |revision| self.trace.count_before(revision.parting.min(latest)))
    }

    /// The latest world before a moment, for a revised script. The present one is a checkpoint too.
    fn world_before(&self, moment: Moment, script: &Script, revision: &Revision) -> Option<World> {
        if self.world.moment() >= moment {
            return self.checkpoints.earlier_than(moment)?.world(script);
        }
        let mut world = self.world.clone();
        world.revise(revision);
        Some(world)
    }

    /// Executes a command one microsecond after [`Run::known_until`]. For a client request, it
    /// advances the simulation until the client has a result, and returns that. It returns `None`
    /// for other commands, or if the run reaches a limit first.
    ///
    /// A request without a number, such as `c1 get cart`, gets the client's next one. The command is
    /// added to [`Run::script`] even if it is refused.
    ///
    /// # Errors
    ///
    /// The command is impossible in the current state, such as crashing a node that is down.
    pub fn act(&mut self, mut command: Command) -> Result<Option<Ended>, Refused> {
        if let Command::Operation(operation) = &mut command
            && operation.request.operation == 0
        {
            operation.request.operation = self.script.next_operation(operation.request.client);
        }
        let request = command.request();
        let line = self.add_line(command);
        let mut read = self.trace.len();
        let end = loop {
            let is_over = self.play_to(MAX_TIME, 1);
            let mut new = self.trace.iter_from(read);
            if let Some(end) = new.find_map(|(_, record)| end_of_command(line, request, record)) {
                break end;
            }
            if is_over {
                return Ok(None);
            }
            read = self.trace.len();
        };
        self.play_to(self.world.moment().time, usize::MAX);
        end
    }

    /// Adds a line just after what is known, and returns its index.
    fn add_line(&mut self, command: Command) -> u32 {
        let at = Moment::at(self.known_until + Duration::micros(1));
        let index = Shared::make_mut(&mut self.script).insert(at, command.clone());
        let line = index as u32;
        if index + 1 < self.script.lines.len() {
            // Lines that waited for a fact may stand behind it and have been given already.
            let index_of = |other| other + u32::from(other >= line);
            self.trace = self.trace.prefix(self.trace.len(), line, &index_of);
        }
        self.world.insert_line(line, at, command);
        line
    }

    /// Takes over the comments of a script with the same lines. Comments never change the trace.
    #[doc(hidden)]
    pub fn annotate(&mut self, from: &Script) {
        let script = Shared::make_mut(&mut self.script);
        script.about.clone_from(&from.about);
        script.closing.clone_from(&from.closing);
        for (line, other) in script.lines.iter_mut().zip(&from.lines) {
            line.comments.clone_from(&other.comments);
        }
    }

    /// Gives versions labels in place of their letters. Every view of this run then has them, so all
    /// that is drawn from one agrees. Like comments, they never change the trace.
    #[doc(hidden)]
    pub fn set_labels(&mut self, labels: Labels) {
        self.labels = labels;
    }

    /// The labels of its versions.
    #[doc(hidden)]
    pub fn labels(&self) -> &Labels {
        &self.labels
    }

    /// The script that reproduces this run, including the commands added since it began. Its text
    /// parses again within [`MAX_COMMANDS`](crate::script::MAX_COMMANDS) lines and
    /// [`MAX_TEXT_BYTES`](crate::script::MAX_TEXT_BYTES).
    pub fn script(&self) -> &Script {
        &self.script
    }

    /// What happened, up to [`Run::known_until`].
    pub fn trace(&self) -> &Trace {
        &self.trace
    }

    /// The simulation time that the run has reached.
    pub fn known_until(&self) -> Time {
        self.known_until
    }

    /// Whether the run has ended because it has [`MAX_RECORDS`] records or [`MAX_BYTES`] of them, or
    /// has reached the limit on work.
    ///
    /// [`MAX_RECORDS`]: crate::world::MAX_RECORDS
    pub fn is_full(&self) -> bool {
        self.full
    }

    /// Where and why the run reached a limit before the end of its script, if it did.
    pub fn truncation(&self) -> Option<Truncation> {
        let (at, horizon) = (self.known_until, self.script.horizon());
        let too_large = Truncation { at, horizon, limit: Limit::Bytes(MAX_BYTES) };
        self.world.truncation(horizon).or((self.full && at <= horizon).then_some(too_large))
    }

    /// A cursor before the first event.
    pub fn cursor(&self) -> Cursor {
        Cursor { view: View::new(&self.script.setup, self.ring.clone()), next: 0 }
    }

    /// A cursor at the last checkpoint that has at most this many records before it.
    fn cursor_near(&self, records: usize) -> Cursor {
        match self.checkpoints.before(records) {
            None => self.cursor(),
            Some(checkpoint) => {
                Cursor { view: checkpoint.state.1.clone(), next: checkpoint.records }
            }
        }
    }

    /// The state at a moment.
    pub fn view_at(&self, moment: Moment) -> View {
        let mut cursor = self.cursor();
        cursor.seek(self, moment);
        cursor.view
    }

    /// The moment of the previous counting event.
    pub fn previous_moment(&self, moment: Moment) -> Option<Moment> {
        let before = self.trace.count_before(moment).checked_sub(1)?;
        self.trace.get(EventId(before as u32)).map(|record| record.moment)
    }
}

/// How a command ended, if this record tells it.
fn end_of_command(
    line: u32,
    request: Option<RequestId>,
    record: &Record,
) -> Option<Result<Option<Ended>, Refused>> {
    match &record.event {
        TraceEvent::CommandRefused { line: it, why, .. } if *it == line => Some(Err(why.clone())),
        TraceEvent::CommandApplied { line: it, .. } if *it == line && request.is_none() => {
            Some(Ok(None))
        }
        TraceEvent::OperationEnded { request: it, ended } if Some(*it) == request => {
            Some(Ok(Some(ended.clone())))
        }
        _ => None,
    }
}

/// A view that moves along a run.
#[derive(Clone, Debug)]
pub struct Cursor {
    view: View,
    next: usize,
}

impl Cursor {
    /// Moves to a moment of the run for which this cursor was made.
    pub fn seek(&mut self, run: &Run, moment: Moment) {
        let target = run.trace.count_until(moment);
        let near = run.checkpoints.before(target).map_or(0, |checkpoint| checkpoint.records);
        if target < self.next || near > self.next {
            *self = run.cursor_near(target);
        }
        self.fold_to(&run.trace, target);
        self.view.moment = moment;
        self.view.requests.labels = run.labels.clone();
    }

    fn fold_to(&mut self, trace: &Trace, target: usize) {
        trace.show(self.next, target, |id, record| self.view.apply(id, record));
        self.next = target;
    }

    /// The state at its moment.
    pub fn view(&self) -> &View {
        &self.view
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use dynamo_core::{NodeId, Sibling};

    const TEXT: &str = "dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=7\n\
                        at 0s crash n3\nat 3s restart n3\n\
                        when hint-kept set latency=constant-2ms\n";

    fn act(run: &mut Run, command: &str) -> Result<Option<Ended>, Refused> {
        run.act(command.parse().unwrap())
    }

    fn read(run: &mut Run) -> Vec<Sibling> {
        match act(run, "c2 get cart") {
            Ok(Some(Ended::Found { siblings })) => siblings,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn a_client_hears_its_answer_and_the_script_plays_the_same_run_again() {
        let mut run = Run::begin(TEXT.parse().unwrap());
        for number in 0..40 {
            let put = format!("c1 put cart \"{number}\"");
            assert_eq!(act(&mut run, &put), Ok(Some(Ended::Stored)), "{number}");
            let values = read(&mut run);
            assert!(values.iter().any(|it| it.text() == Some(&*number.to_string())), "{values:?}");
            run.extend_to(run.known_until() + Duration::millis(100));
        }
        assert_eq!(act(&mut run, "crash n1"), Ok(None));
        assert_eq!(act(&mut run, "crash n1"), Err(Refused::AlreadyDown(NodeId(1))));

        let script: Script = run.script().to_string().parse().unwrap();
        assert_eq!(&script, run.script());
        let mut again = Run::begin(script);
        again.extend_to(run.known_until());
        assert_eq!(again.trace().hash(), run.trace().hash());

        // Checkpoints know of commands that were added after them.
        let at = Moment::at(Time(4_000_000));
        assert!(run.checkpoints.before(run.trace.count_before(at)).is_some());
        let command: Command = "crash n5".parse().unwrap();
        let [one, other] = [&run, &again].map(|run| run.with_act(at, command.clone()));
        assert_eq!(one.trace().hash(), other.trace().hash());
    }
}
