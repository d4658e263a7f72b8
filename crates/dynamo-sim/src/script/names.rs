//! Prints commands with display names instead of node IDs.

use super::aliases::{COMMANDS, standard};
use super::values::node;
use super::{Command, Line, Setup, Trigger, home_zone};

/// The fields of protocol events whose value is a node.
pub(super) const NODE_FIELDS: [&str; 6] = ["by", "node", "for", "to", "from", "with"];

impl Setup {
    /// A command with this setup's display names: `crash B`. [`Setup::parse_command`] reads it.
    pub fn print_command(&self, command: &Command) -> String {
        let text = command.to_string();
        if self.layout.names.is_empty() {
            return text;
        }
        let mut words: Vec<String> = text.split(' ').map(str::to_string).collect();
        // Keys, values and zones may look like node IDs.
        let nodes = match command {
            Command::Operation(operation) => {
                let via = operation.via.and(words.iter().rposition(|word| word == "via"));
                via.map_or(0..0, |via| via..words.len())
            }
            Command::Rot(..) | Command::Misplace(..) => 1..2,
            Command::CrashZone(_) | Command::RestartZone(_) => 0..0,
            _ => 0..words.len(),
        };
        let mut is_zone_name = false;
        for word in &mut words[nodes] {
            if !is_zone_name {
                self.rename(word);
            }
            is_zone_name = !is_zone_name && word == "zone";
        }
        words.join(" ")
    }

    /// A command for a message, with the term that the manual lists: `corrupt` for `rot`.
    #[doc(hidden)]
    pub fn quote_command(&self, command: &Command) -> String {
        let mut text = self.print_command(command);
        let first = text.split(' ').next();
        if let Some((_, keyword)) = COMMANDS.iter().find(|(_, keyword)| first == Some(keyword)) {
            text = format!("{}{}", standard(keyword, COMMANDS), &text[keyword.len()..]);
        }
        text
    }

    /// A line for a message, with the terms that the manual lists.
    #[doc(hidden)]
    pub fn quote_line(&self, line: &Line) -> String {
        self.with_trigger(line, &self.quote_command(&line.command))
    }

    /// A line with this setup's display names.
    pub(crate) fn print_line(&self, line: &Line) -> String {
        let command = home_zone::spell_out(self.print_command(&line.command), &line.command, self);
        self.with_trigger(line, &command)
    }

    fn with_trigger(&self, line: &Line, command: &str) -> String {
        match line.trigger.clone() {
            Trigger::At(moment) => format!("at {moment} {command}"),
            Trigger::When(mut pattern) => {
                for (field, value) in &mut pattern.fields {
                    if NODE_FIELDS.contains(&field.as_str()) {
                        self.rename(value);
                    }
                }
                format!("when {pattern} {command}")
            }
        }
    }

    /// Replaces the node IDs in a text that contains no keys or values.
    pub(crate) fn with_names(&self, text: &str) -> String {
        let is_separator = |c: char| !c.is_alphanumeric();
        let mut named = String::new();
        for piece in text.split_inclusive(is_separator) {
            let mut word = piece.trim_end_matches(is_separator).to_string();
            let separator = &piece[word.len()..];
            self.rename(&mut word);
            named = named + &word + separator;
        }
        named
    }

    fn rename(&self, word: &mut String) {
        if let Some(node) = node(word).filter(|node| node.to_string() == *word) {
            *word = self.name(node);
        }
    }
}
