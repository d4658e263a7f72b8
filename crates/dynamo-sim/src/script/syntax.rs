//! The value types of settings. Each one parses, prints and says what input a form offers.

use std::fmt::Display;

use dynamo_core::collections::Map;
use dynamo_core::{Config, Duration, Strictness, Zone};

use super::lists::{self, Listed};
use super::values::{MODES, count, interval, number, one_of, strictness};
use super::zone_delays::ZoneDelays;
use crate::latency::{FORMS, Latency};
use crate::rate::Rate;
use crate::time::duration;

/// How a value is entered.
pub(super) enum Input {
    /// As text in either case.
    Text,
    /// As text with names or keys, which keep their capital letters.
    CaseSensitive,
    /// From a list.
    Choice(Vec<String>),
}

/// The text form of a value.
pub(super) trait Syntax {
    type Value;

    /// Parses a value, given the display names of the nodes. The error says what was expected.
    fn read(&self, text: &str, names: &[String]) -> Result<Self::Value, String>;

    fn show(&self, value: &Self::Value) -> String;

    fn input(&self) -> Input {
        Input::Text
    }
}

/// A value with its own parser, printed by `Display`.
pub(super) struct Parsed<T>(pub fn(&str) -> Result<T, String>);

pub(super) const INTERVAL: Span = Span(Duration::micros(1), LONGEST, "25ms");
pub(super) const RATE: Parsed<Rate> = Parsed(Rate::parse);
pub(super) const LATENCY: Parsed<Latency> = Parsed(str::parse);

impl<T: Display> Syntax for Parsed<T> {
    type Value = T;

    fn read(&self, text: &str, _: &[String]) -> Result<T, String> {
        self.0(text)
    }

    fn show(&self, value: &T) -> String {
        value.to_string()
    }
}

/// A whole number between two inclusive bounds.
pub(super) struct Number<T>(pub T, pub T);

impl<T: Copy + Display + TryFrom<u64> + TryInto<u64>> Syntax for Number<T> {
    type Value = T;

    fn read(&self, text: &str, _: &[String]) -> Result<T, String> {
        number(text, self.0.try_into().unwrap_or(0), self.1.try_into().unwrap_or(0))
    }

    fn show(&self, value: &T) -> String {
        value.to_string()
    }
}

/// The longest interval or period. It outlasts any run, and sums of such durations do not overflow.
pub(super) const LONGEST: Duration = Duration::seconds(3_650 * 86_400);

/// A duration between two inclusive bounds, and an example for the error message.
pub(super) struct Span(pub Duration, pub Duration, pub &'static str);

impl Syntax for Span {
    type Value = Duration;

    fn read(&self, text: &str, _: &[String]) -> Result<Duration, String> {
        let Span(from, to, example) = *self;
        let length = duration(text).ok().filter(|it| (from..=to).contains(it));
        let to: &dyn Display = if to == LONGEST { &"3650d" } else { &to };
        length.ok_or_else(|| format!("a duration from {from} to {to}, such as {example}"))
    }

    fn show(&self, value: &Duration) -> String {
        value.to_string()
    }
}

/// A keyword that means `None`, such as `never`, or a value.
pub(super) struct Or<S>(pub &'static str, pub S);

impl<S: Syntax> Syntax for Or<S> {
    type Value = Option<S::Value>;

    fn read(&self, text: &str, names: &[String]) -> Result<Self::Value, String> {
        let value = (text != self.0).then(|| self.1.read(text, names));
        value.transpose().map_err(|expected| format!("{} or {expected}", self.0))
    }

    fn show(&self, value: &Self::Value) -> String {
        value.as_ref().map_or_else(|| self.0.to_string(), |value| self.1.show(value))
    }
}

/// A duration or none. None is printed as `never`; the first field says what it means.
pub(super) struct Optional(pub &'static str, pub Span);

impl Syntax for Optional {
    type Value = Option<Duration>;

    fn read(&self, text: &str, names: &[String]) -> Result<Self::Value, String> {
        let value = (text != "never" && text != self.0).then(|| self.1.read(text, names));
        value.transpose().map_err(|expected| format!("{} or {expected}", self.0))
    }

    fn show(&self, value: &Self::Value) -> String {
        value.map_or_else(|| "never".to_string(), |value| value.to_string())
    }
}

/// The anti-entropy interval: `off`, `on` for the default, or a duration.
pub(super) const ANTI_ENTROPY: Custom<Option<Duration>> = {
    const PERIOD: Optional = Optional("off", Span(Duration::millis(100), LONGEST, "5s"));
    custom(
        |text, names| match text {
            "on" => Ok(Config::default().exchange_every),
            _ => PERIOD.read(text, names),
        },
        |period| PERIOD.show(period),
    )
};

/// One of these values, by its printed name.
pub(super) struct OneOf<T: 'static>(pub &'static [T]);

impl<T: Copy + Display> Syntax for OneOf<T> {
    type Value = T;

    fn read(&self, text: &str, _: &[String]) -> Result<T, String> {
        one_of(self.0, text)
    }

    fn show(&self, value: &T) -> String {
        value.to_string()
    }

    fn input(&self) -> Input {
        Input::Choice(self.0.iter().map(T::to_string).collect())
    }
}

/// `on` or `off`.
pub(super) struct OnOff;

impl Syntax for OnOff {
    type Value = bool;

    fn read(&self, text: &str, _: &[String]) -> Result<bool, String> {
        one_of(&["on", "off"], text).map(|word| word == "on")
    }

    fn show(&self, value: &bool) -> String {
        if *value { "on" } else { "off" }.to_string()
    }

    fn input(&self) -> Input {
        OneOf(&["on", "off"]).input()
    }
}

/// A quorum mode.
pub(super) struct Mode;

impl Syntax for Mode {
    type Value = Strictness;

    fn read(&self, text: &str, _: &[String]) -> Result<Strictness, String> {
        strictness(text)
    }

    fn show(&self, value: &Strictness) -> String {
        value.to_string()
    }

    fn input(&self) -> Input {
        let modes = MODES.iter().copied().chain([1, 2].map(Strictness::Primaries));
        Input::Choice(modes.map(|mode| mode.to_string()).collect())
    }
}

/// A value with its own parser and printer.
pub(super) struct Custom<T> {
    pub read: fn(&str, &[String]) -> Result<T, String>,
    pub show: fn(&T) -> String,
    pub keeps_case: bool,
}

impl<T> Syntax for Custom<T> {
    type Value = T;

    fn read(&self, text: &str, names: &[String]) -> Result<T, String> {
        (self.read)(text, names)
    }

    fn show(&self, value: &T) -> String {
        (self.show)(value)
    }

    fn input(&self) -> Input {
        if self.keeps_case { Input::CaseSensitive } else { Input::Text }
    }
}

/// A value with its own parser and printer, in either case.
pub(super) const fn custom<T>(
    read: fn(&str, &[String]) -> Result<T, String>,
    show: fn(&T) -> String,
) -> Custom<T> {
    Custom { read, show, keeps_case: false }
}

/// Zones with their nodes or clients: `east: n1-n3, west: n4 n5`.
pub(super) const fn zones<T: Listed>() -> Custom<Map<T, Zone>> {
    Custom { read: lists::zones, show: lists::show_zones, keeps_case: true }
}

/// The delay between two zones.
pub(super) const ZONE_DELAY: Span = Span(Duration::ZERO, Duration::seconds(60), "40ms");

/// Pairs of zones with their delays: `east west: 35ms`.
pub(super) const ZONE_DELAYS: Custom<ZoneDelays> = Custom {
    read: |text, names| {
        let read_delay = |delay: &str| {
            let delay = ZONE_DELAY.read(&delay.to_ascii_lowercase(), names);
            delay.map_err(|expected| format!("pairs of zones, each with {expected}"))
        };
        ZoneDelays::parse(text, &read_delay)
    },
    show: ZoneDelays::to_string,
    keeps_case: true,
};

/// A disk latency: a constant or a distribution.
pub(super) const DISK: Custom<Latency> = custom(
    |text, _| {
        let latency = interval(text).map(Latency::from).or_else(|_| text.parse());
        latency.map_err(|_| format!("a duration, such as 1ms, or a distribution: {FORMS}"))
    },
    |latency| latency.constant().map_or_else(|| latency.to_string(), |it| it.to_string()),
);

/// A number of messages, or `any` for 0.
pub(super) const CAPACITY: Custom<u16> = custom(
    |text, _| {
        let most = count(text).and_then(|it| u16::try_from(it).ok()).filter(|it| *it > 0);
        most.or(matches!(text, "any" | "unlimited").then_some(0))
            .ok_or_else(|| "any, or a number of messages from 1 to 65535".to_string())
    },
    |most| if *most == 0 { "any".to_string() } else { most.to_string() },
);

/// A number of partitions.
pub(super) const POWER_OF_TWO: Parsed<u16> = Parsed(|text| {
    let count = number::<u16>(text, 2, 1024).ok().filter(|count| count.is_power_of_two());
    count.ok_or_else(|| "a power of two from 2 to 1024".to_string())
});
