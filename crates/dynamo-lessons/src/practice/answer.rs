//! The parts of an answer, and how a student's response to each is read.

/// One thing that a problem asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Part {
    /// What is asked.
    pub label: String,
    /// How the student responds.
    pub input: Input,
    /// The items to select from, or the nodes of a clock.
    pub options: Vec<String>,
    /// The right response, in the form that [`Part::read`] returns.
    pub answer: String,
}

/// How a student responds. Selected items are separated by commas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Input {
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
    pub(super) fn new(label: &str, input: Input, options: Vec<String>, answer: &str) -> Self {
        let part = Part { label: label.into(), input, options, answer: String::new() };
        Part { answer: part.read(answer).expect("the engine's answer is a valid response"), ..part }
    }

    /// A response in its canonical form.
    ///
    /// # Errors
    ///
    /// What to enter instead.
    pub fn read(&self, response: &str) -> Result<String, String> {
        if self.input == Input::Clock {
            return self.read_clock(response);
        }
        let position = |item: &str| self.options.iter().position(|it| it == item.trim());
        let mut selected: Vec<usize> = response.split(',').filter_map(position).collect();
        if self.input != Input::Sequence {
            selected.sort_unstable();
        }
        let selected: Vec<&str> = selected.iter().map(|it| self.options[*it].as_str()).collect();
        match self.input {
            Input::One if selected.len() != 1 => Err("Select one option.".into()),
            _ if selected.is_empty() => Err("Select at least one option.".into()),
            _ => Ok(selected.join(", ")),
        }
    }

    /// Accepts `[n1:2, n3:1]`, `(N3,1) (N1,2)` and `2 0 1`, with any punctuation.
    fn read_clock(&self, text: &str) -> Result<String, String> {
        let words = text.split(|it: char| !it.is_alphanumeric() && it != '-');
        let words: Vec<&str> = words.filter(|it| !it.is_empty()).collect();
        let nodes = self.options.join(", ");
        let is_vector = words.iter().all(|it| it.starts_with(|it: char| it.is_ascii_digit()));
        let pairs: Vec<(&str, &str)> = match is_vector {
            true if words.len() == self.options.len() => {
                self.options.iter().map(String::as_str).zip(words).collect()
            }
            true => {
                return Err(format!(
                    "Enter pairs of node and counter, or one counter for each of {nodes}."
                ));
            }
            false => words.chunks(2).map(|it| (it[0], it.get(1).copied().unwrap_or(""))).collect(),
        };
        let mut counters = vec![None; self.options.len()];
        for (name, counter) in pairs {
            let index = self.options.iter().position(|it| it.eq_ignore_ascii_case(name));
            let index = index.ok_or_else(|| format!("“{name}” is not a node. Use {nodes}."))?;
            let counter = counter.parse::<u8>();
            let counter =
                counter.map_err(|_| format!("Enter a counter from 0 to 255 for {name}."))?;
            if counters[index].replace(counter).is_some() {
                return Err(format!("{name} appears twice. Enter one counter for each node."));
            }
        }
        let entries = self.options.iter().zip(counters).filter_map(|(node, counter)| {
            counter.filter(|it| *it > 0).map(|counter| format!("{node}:{counter}"))
        });
        Ok(format!("[{}]", entries.collect::<Vec<_>>().join(", ")))
    }
}
