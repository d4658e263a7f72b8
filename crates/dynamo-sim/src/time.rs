//! Simulated time, moments in it, and how people write lengths of time.

use std::fmt;
use std::ops::Add;

use dynamo_core::Duration;
use serde::{Deserialize, Serialize};

/// An instant, in microseconds from the start of the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Time(pub u64);

impl Time {
    /// The start of every run.
    pub const ZERO: Time = Time(0);

    /// Microseconds from the start.
    pub fn as_micros(self) -> u64 {
        self.0
    }

    /// How long ago `earlier` was; zero if it is not earlier.
    pub fn since(self, earlier: Time) -> Duration {
        Duration::micros(self.0.saturating_sub(earlier.0))
    }
}

impl Add<Duration> for Time {
    type Output = Time;
    fn add(self, length: Duration) -> Time {
        Time(self.0.saturating_add(length.as_micros()))
    }
}

impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Duration::micros(self.0).fmt(f)
    }
}

/// Milliseconds with three decimals.
pub fn millis(time: Time) -> String {
    format!("{}.{:03}", time.as_micros() / 1_000, time.as_micros() % 1_000)
}

/// A place among the events of an instant: after the first `after` of those that count; with 0, before
/// all. Inputs, sends and disk operations count. Facts and commands do not, so that a new one changes
/// no moment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Moment {
    /// The instant.
    pub time: Time,
    /// How many counting events of the instant come before.
    pub after: u32,
}

impl Moment {
    /// Before all events of this instant.
    pub fn at(time: Time) -> Self {
        Moment { time, after: 0 }
    }

    /// After all events of this instant.
    pub fn end_of(time: Time) -> Self {
        Moment { time, after: u32::MAX }
    }
}

impl fmt::Display for Moment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.time.fmt(f)?;
        if self.after > 0 { write!(f, "+{}", self.after) } else { Ok(()) }
    }
}

/// Reads a length of time with its unit: `2s`, `2.5ms`, `300us`, `5 sec`, `3h`. It must be a whole number of
/// microseconds.
pub fn duration(text: &str) -> Result<Duration, String> {
    let wrong = || "a time with its unit, such as 2s, 25ms or 300us".to_string();
    let split = text.find(char::is_alphabetic).ok_or_else(wrong)?;
    let (number, name) = text.split_at(split);
    let (places, times) = unit(name).ok_or_else(wrong)?;
    let number = number.trim_end();
    let (whole, rest) = number.split_once('.').unwrap_or((number, ""));
    let digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    if number.is_empty() || number.ends_with('.') || !digits(whole) || !digits(rest) {
        return Err(wrong());
    }
    if rest.len() > places {
        return Err("a time in whole microseconds".to_string());
    }
    let count = format!("{whole}{rest:0<places$}").parse::<u64>().map_err(|_| wrong())?;
    count.checked_mul(times).map(Duration::micros).ok_or_else(wrong)
}

/// The decimal places of a unit in microseconds, and how many times that power of ten it is.
pub(crate) fn unit(name: &str) -> Option<(usize, u64)> {
    Some(match name.to_lowercase().as_str() {
        "us" | "\u{b5}s" | "\u{3bc}s" | "usec" | "microsecond" | "microseconds" => (0, 1),
        "ms" | "msec" | "millisecond" | "milliseconds" => (3, 1),
        "s" | "sec" | "secs" | "second" | "seconds" => (6, 1),
        "m" | "min" | "mins" | "minute" | "minutes" => (6, 60),
        "h" | "hr" | "hour" | "hours" => (6, 3_600),
        "d" | "day" | "days" => (6, 86_400),
        _ => return None,
    })
}
