//! A random script that is written as text, in any order. Times are in milliseconds.

use super::draw::Draw;
use crate::script::Script;

pub(super) struct Outline {
    pub draw: Draw,
    /// Everything up to the end of the `setup` line.
    head: String,
    triggers: String,
    lines: Vec<(u64, String)>,
}

impl Outline {
    pub(crate) fn new(seed: u64, purpose: &'static str) -> Self {
        let head = format!("dynamo 1\n# Drawn from seed {seed}.\nsetup seed={seed}");
        Outline { draw: Draw::new(seed, purpose), head, triggers: String::new(), lines: Vec::new() }
    }

    /// Adds one of these choices to the setup.
    pub(crate) fn setup(&mut self, choices: &[&str]) {
        self.head += " ";
        self.head += self.draw.pick(choices);
    }

    pub(crate) fn at(&mut self, time: u64, command: impl Into<String>) {
        self.lines.push((time, command.into()));
    }

    pub(crate) fn when(&mut self, event: &str, command: &str) {
        self.triggers += &format!("when {event} {command}\n");
    }

    pub(crate) fn until(self, end: u64) -> Script {
        let mut text = format!("{}\n{}{}", self.head, self.triggers, in_order(&self.lines));
        text += &format!("until {end}ms\n");
        text.parse().unwrap_or_else(|error| unreachable!("{error}\n{text}"))
    }
}

/// Commands as lines of a script, by time. Those at the same time keep their order.
pub(super) fn in_order(lines: &[(u64, String)]) -> String {
    let mut lines = lines.to_vec();
    lines.sort_by_cached_key(|(time, _)| *time);
    lines.iter().map(|(time, command)| format!("at {time}ms {command}\n")).collect()
}
