//! The parts of an answer, and how a student's response to each is read.

use crate::typed_clock;

/// One thing that a problem asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    /// What is asked.
    pub label: String,
    /// How the student responds.
    pub input: ResponseKind,
    /// The items to select from, or the nodes of a clock.
    pub options: Vec<String>,
    /// The right response, in the form that [`Part::read`] returns.
    pub answer: String,
}

/// How a student responds. Selected items are separated by commas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ResponseKind {
    /// Selects one item.
    One,
    /// Selects items in any order.
    Subset,
    /// Selects items in the right order.
    Sequence,
    /// Types a vector clock.
    Clock,
}

impl Part {
    pub(super) fn new(
        label: &str,
        input: ResponseKind,
        options: Vec<String>,
        answer: &str,
    ) -> Self {
        let part = Part { label: label.into(), input, options, answer: String::new() };
        Part { answer: part.read(answer).expect("the engine's answer is a valid response"), ..part }
    }

    /// A response in its canonical form.
    ///
    /// # Errors
    ///
    /// What to enter instead.
    pub fn read(&self, response: &str) -> Result<String, String> {
        if self.input == ResponseKind::Clock {
            return self.read_clock(response);
        }
        let position = |item: &str| self.options.iter().position(|it| it == item.trim());
        let mut selected: Vec<usize> = response.split(',').filter_map(position).collect();
        if self.input != ResponseKind::Sequence {
            selected.sort_unstable();
        }
        let selected: Vec<&str> = selected.iter().map(|it| self.options[*it].as_str()).collect();
        match self.input {
            ResponseKind::One if selected.len() != 1 => Err("Select one option.".into()),
            _ if selected.is_empty() => Err("Select at least one option.".into()),
            _ => Ok(selected.join(", ")),
        }
    }

    fn read_clock(&self, text: &str) -> Result<String, String> {
        let (typed, nodes) = (typed_clock::clock(text)?, self.options.join(", "));
        if !typed_clock::has_nodes(text) && typed.len() != self.options.len() {
            return Err(format!(
                "Enter pairs of node and counter, or one counter for each of {nodes}."
            ));
        }
        let is_node = |name: &str| self.options.iter().any(|it| typed_clock::is_same(it, name));
        if let Some((name, _)) = typed.iter().find(|(name, _)| !is_node(name)) {
            return Err(format!("“{name}” is not a node. Use {nodes}."));
        }
        let entries = self.options.iter().filter_map(|node| {
            let (_, counter) = typed.iter().find(|(name, _)| typed_clock::is_same(name, node))?;
            (*counter > 0).then(|| format!("{node}:{counter}"))
        });
        Ok(format!("[{}]", entries.collect::<Vec<_>>().join(", ")))
    }
}
