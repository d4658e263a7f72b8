//! A random script that is written as text, in any order. Times are in milliseconds.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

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
    pub fn new(seed: u64, purpose: &'static str) -> Self {
        let head = format!("dynamo 1\n# Drawn from seed {seed}.\nsetup seed={seed}");
        Outline { draw: Draw::new(seed, purpose), head, triggers: String::new(), lines: Vec::new() }
    }

    /// Adds one of these choices to the setup.
    pub fn setup(&mut self, choices: &[&str]) {
        self.head += " ";
        self.head += self.draw.pick(choices);
    }

    pub fn at(&mut self, time: u64, command: impl Into<String>) {
        self.lines.push((time, command.into()));
    }

    pub fn when(&mut self, event: &str, command: &str) {
        self.triggers += &format!("when {event} {command}\n");
    }

    pub fn until(mut self, end: u64) -> Script {
        let mut text = format!("{}\n{}", self.head, self.triggers);
        self.lines.sort_by_key(|(time, _)| *time);
        for (time, command) in &self.lines {
            text += &format!("at {time}ms {command}\n");
        }
        text += &format!("until {end}ms\n");
        text.parse().unwrap_or_else(|error| unreachable!("{error}\n{text}"))
    }
}
