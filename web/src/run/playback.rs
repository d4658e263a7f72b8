//! The playback state: the current simulation time, and how it advances.

use std::collections::VecDeque;

use dynamo_core::RequestId;
use dynamo_sim::until::Condition;
use dynamo_sim::{Command, EventId, Moment, Time};
use dynamo_words as say;

use crate::run::outcome::Outcome;

/// The only part of the state that changes with every frame.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Playback {
    /// The current moment.
    pub playhead: Moment,
    /// Whether playback runs.
    pub playing: bool,
    /// The chosen speed.
    pub speed: Speed,
    /// The rate at which time passes now.
    pub rate: Rate,
    /// The running search for an event to stop at.
    pub search: Option<Search>,
    /// The result that playback runs to.
    pub outcome: Option<Outcome>,
    /// The later stages of a compound action. Each starts once the previous one has had all its
    /// effects.
    pub queue: VecDeque<Vec<Command>>,
    /// The user's last request, and the end of its effects. Until then its result is the one shown.
    pub request: Option<(RequestId, Moment)>,
    /// The record whose caption is being read.
    pub(super) caption: Option<EventId>,
    /// The time left to read it, in milliseconds.
    pub(super) reading: f64,
}

impl Playback {
    /// Moves to a moment and stops waiting for a result.
    pub(super) fn jump(&mut self, moment: Moment) {
        self.playhead = moment;
        (self.outcome, self.request) = (None, None);
        self.queue.clear();
        (self.caption, self.reading) = (None, 0.0);
    }

    /// The moment at which the next stage is due, or else playback pauses.
    pub(super) fn next_stop(&self) -> Option<Moment> {
        self.outcome.as_ref().map(|it| it.end)
    }
}

/// A search for the next event that fulfils a condition.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Search {
    /// The condition.
    pub condition: Condition,
    /// The time at which the search began.
    pub from: Time,
    /// The time at which it ends without a result.
    pub bound: Time,
    /// How many records have been searched.
    pub(super) read: usize,
}

/// The speed of playback.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Speed {
    /// Slow near events, fast where nothing happens.
    #[default]
    Automatic,
    /// Seconds of the run, and the real seconds that they take.
    Fixed(u32, u32),
}

impl Speed {
    /// The choices, the fastest last.
    pub const ALL: [Speed; 11] = [
        Speed::Automatic,
        Speed::Fixed(1, 5_000),
        Speed::Fixed(1, 1_000),
        Speed::Fixed(1, 200),
        Speed::Fixed(1, 100),
        Speed::Fixed(1, 50),
        Speed::Fixed(1, 20),
        Speed::Fixed(1, 5),
        Speed::Fixed(1, 1),
        Speed::Fixed(10, 1),
        Speed::Fixed(60, 1),
    ];

    /// Its name in the list of speeds.
    pub fn name(self) -> String {
        match self {
            Speed::Automatic => say::time::AUTOMATIC.to_string(),
            Speed::Fixed(run, real) => format!("{run}:{real}"),
        }
    }
}

/// Simulated seconds per real second.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Rate(pub(super) f64);

impl Default for Rate {
    fn default() -> Self {
        Rate(1.0 / SLOWEST)
    }
}

impl Rate {
    /// Whether a message between nodes lasts only a frame or two.
    pub fn is_fast(self) -> bool {
        self.0 >= 0.2
    }

    /// The rate as `1:50` or `3:1`, rounded to one digit because it changes with every frame.
    pub fn name(self) -> String {
        let round = |ratio: f64| {
            let mut unit = 1.0;
            while ratio / unit >= 9.5 {
                unit *= 10.0;
            }
            ((ratio / unit).round() * unit) as u64
        };
        if self.0 < 1.0 {
            format!("1:{}", round(1.0 / self.0))
        } else {
            format!("{}:1", round(self.0))
        }
    }
}

/// How long a still picture stays when the person prefers reduced motion, in milliseconds.
pub const STILL_FRAME: u32 = 900;

/// Next to an event, one second of the run takes this many real seconds.
pub(super) const SLOWEST: f64 = 90.0;
