//! A search for a counterexample: random runs, seed after seed, until one reaches a goal. That one
//! is then made small. It all goes on in slices, so that the caller can show its progress and stop.

use dynamo_core::Duration;
use dynamo_sim::script::Trigger;
use dynamo_sim::swarm::{FaultGroup, script_with};
use dynamo_sim::trace::{EventId, Record, Recorder};
use dynamo_sim::world::{Progress, World};
use dynamo_sim::{Moment, Script, Setup, Time};

use crate::goal::{Goal, GoalEvent, GoalWatcher};

/// What it costs to begin a run, in events, so that slices of tiny runs are not too long.
const BEGINNING: u32 = 100;
/// How long a found run goes on after the event that reached the goal.
const AFTERWARDS: Duration = Duration::seconds(1);

/// A search for a run that reaches a goal.
#[derive(Clone, Debug)]
pub struct CounterexampleSearch {
    goal: Goal,
    setup: Setup,
    troubles: Vec<FaultGroup>,
    /// The most runs.
    bound: u32,
    tried: u32,
    state: State,
}

#[derive(Clone, Debug)]
enum State {
    Searching(Box<Play>),
    Shrinking(Box<Shrinking>),
    Ended(Option<Box<Found>>),
}

/// A found run that is being made small: commands are left out one by one, from the last to the
/// first, until none can be left out.
#[derive(Clone, Debug)]
struct Shrinking {
    best: Box<Found>,
    /// The command that is left out just now.
    next: usize,
    /// Whether a command could be left out since the last one was tried: then all are tried again.
    is_smaller: bool,
    without: Play,
}

/// A run that reaches the goal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    /// The run, from which no command can be left out.
    pub script: Script,
    /// The event that reaches the goal.
    pub event: GoalEvent,
}

/// How far a search is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SearchStatus {
    /// No run has reached the goal yet.
    Searching,
    /// One has, and is being made small.
    Shrinking,
    /// It is over. `None` if no run within the bound reached the goal.
    Ended(Option<Box<Found>>),
}

impl CounterexampleSearch {
    /// A search among `bound` runs with this setup. Their seeds follow the one of the setup, so a
    /// search in the setup of a found run goes on after it.
    pub fn new(goal: Goal, setup: Setup, troubles: Vec<FaultGroup>, bound: u32) -> Self {
        let state = State::Ended(None);
        let mut search = CounterexampleSearch { goal, setup, troubles, bound, tried: 0, state };
        if bound > 0 {
            search.state = State::Searching(Box::new(search.draw()));
        }
        search
    }

    /// How many runs did not reach the goal.
    pub fn tried(&self) -> u32 {
        self.tried
    }

    /// How far it is.
    pub fn status(&self) -> SearchStatus {
        match &self.state {
            State::Searching(_) => SearchStatus::Searching,
            State::Shrinking(_) => SearchStatus::Shrinking,
            State::Ended(found) => SearchStatus::Ended(found.clone()),
        }
    }

    fn draw(&self) -> Play {
        let seed = self.setup.seed.0.wrapping_add(u64::from(self.tried) + 1);
        let mut script = script_with(&self.setup, &self.troubles, self.goal.habits(), seed);
        self.goal.aim(&mut script, &self.troubles);
        Play::new(self.goal, script)
    }

    /// Ends the search. A run that was found stays as small as it is by now.
    pub fn stop(&mut self) {
        self.state = State::Ended(match &self.state {
            State::Searching(_) => None,
            State::Shrinking(shrinking) => Some(shrinking.best.clone()),
            State::Ended(found) => found.clone(),
        });
    }

    /// Goes on for about so many events. Slices of any size find the same.
    pub fn step(&mut self, events: u32) {
        let mut left = events;
        while left > 0 {
            match &mut self.state {
                State::Searching(play) => match play.step(&mut left) {
                    None => return,
                    Some(None) => {
                        self.tried += 1;
                        self.state = if self.tried < self.bound {
                            State::Searching(Box::new(self.draw()))
                        } else {
                            State::Ended(None)
                        };
                    }
                    Some(Some(event)) => {
                        let best = Found::cut(play.script.clone(), event);
                        self.state = shrink(self.goal, best, usize::MAX, false);
                    }
                },
                State::Shrinking(shrinking) => match shrinking.without.step(&mut left) {
                    None => return,
                    Some(event) => {
                        let Shrinking { best, next, is_smaller, without } = &**shrinking;
                        let smaller = event.map(|it| Found::cut(without.script.clone(), it));
                        let is_smaller = *is_smaller || smaller.is_some();
                        let best = smaller.unwrap_or_else(|| best.clone());
                        self.state = shrink(self.goal, best, *next, is_smaller);
                    }
                },
                State::Ended(_) => return,
            }
        }
    }
}

/// Leaves out the command before this one.
fn shrink(goal: Goal, best: Box<Found>, next: usize, is_smaller: bool) -> State {
    let commands = best.script.lines.len();
    let (next, is_smaller) = match next.min(commands) {
        0 if is_smaller => (commands, false),
        next => (next, is_smaller),
    };
    let Some(next) = next.checked_sub(1) else { return State::Ended(Some(best)) };
    let mut script = best.script.clone();
    script.lines.remove(next);
    let without = Play::new(goal, script);
    State::Shrinking(Box::new(Shrinking { best, next, is_smaller, without }))
}

impl Found {
    /// Without the commands after the event, which change nothing before it.
    fn cut(mut script: Script, event: GoalEvent) -> Box<Self> {
        let Moment { time, .. } = event.moment;
        script.lines.retain(|line| matches!(line.trigger, Trigger::At(at) if at.time <= time));
        let end = time + AFTERWARDS;
        script.until = Some(Time(end.as_micros().next_multiple_of(1_000)));
        Box::new(Found { script, event })
    }
}

/// A run that is being played.
#[derive(Clone, Debug)]
struct Play {
    script: Script,
    world: World,
    watched: Watched,
    has_begun: bool,
}

#[derive(Clone, Debug)]
struct Watched {
    watcher: GoalWatcher,
    reached: Option<GoalEvent>,
}

impl Recorder for Watched {
    fn record(&mut self, id: EventId, record: Record) {
        if self.reached.is_none() {
            self.reached = self.watcher.see(id, &record);
        }
    }
}

impl Play {
    fn new(goal: Goal, script: Script) -> Self {
        let watcher = GoalWatcher::new(goal, &script.setup);
        let mut watched = Watched { watcher, reached: None };
        let mut world = World::new(&script, &mut watched);
        // A truncated run would count as one that cannot reach the goal.
        world.lift_limits();
        Play { script, world, watched, has_begun: false }
    }

    /// Goes on while events are left. At the end of the run, returns the event that reached the
    /// goal, if one did.
    fn step(&mut self, left: &mut u32) -> Option<Option<GoalEvent>> {
        if !self.has_begun {
            self.has_begun = true;
            *left = left.saturating_sub(BEGINNING);
        }
        while *left > 0 {
            *left -= 1;
            let progress = self.world.step(self.script.horizon(), &mut self.watched);
            if self.watched.reached.is_some() || progress != Progress::Stepped {
                return Some(self.watched.reached.take());
            }
        }
        None
    }
}
