//! What students do with a step, and how its note stores that.

use super::one_line;

/// What students do with a step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum StepRole {
    /// They watch it.
    #[default]
    Watch,
    /// They predict it, and then watch it.
    Predict,
    /// They reach its result themselves.
    Exercise,
}

/// An option of a prediction or a graded question.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Choice {
    /// Whether students should choose it.
    pub is_right: bool,
    /// Its text. Students get no option without one.
    pub text: String,
}

impl Choice {
    /// An option with this text.
    pub fn new(is_right: bool, text: impl Into<String>) -> Self {
        Choice { is_right, text: text.into() }
    }
}

/// The question of a step. It keeps the parts of other roles, in case the author returns to one.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StepQuestion {
    /// What students do.
    pub role: StepRole,
    /// The question or the task.
    pub prompt: String,
    /// The options of a prediction.
    pub options: Vec<Choice>,
    /// The goal of an exercise, as `dynamo-require` lines.
    pub goal: String,
    /// Its tip.
    pub hint: String,
    /// Whether the solution of the next exercise begins with this step.
    pub(super) begins: bool,
}

impl StepQuestion {
    pub(super) fn read(parts: &[(String, String)]) -> StepQuestion {
        let mut it = StepQuestion::default();
        for (name, text) in parts.iter().cloned() {
            match name.as_str() {
                "predict" => (it.role, it.prompt) = (StepRole::Predict, text),
                "task" => (it.role, it.prompt) = (StepRole::Exercise, text),
                "right" | "wrong" => it.options.push(Choice::new(name == "right", text)),
                "draft" => it.prompt = text,
                "goal" => it.goal = format!("{}\n{text}", it.goal).trim().into(),
                "hint" => it.hint = text,
                "solution" => it.begins = true,
                _ => {}
            }
        }
        it
    }

    pub(super) fn parts(&self) -> Vec<(String, String)> {
        let mut all = Vec::new();
        let mut add = |name: &str, text: &str| all.push((name.to_string(), one_line(text)));
        match self.role {
            StepRole::Watch if self.prompt.is_empty() => {}
            StepRole::Watch => add("draft", &self.prompt),
            StepRole::Predict => add("predict", &self.prompt),
            StepRole::Exercise => add("task", &self.prompt),
        }
        if self.role == StepRole::Predict || self.options.iter().any(|it| !it.text.is_empty()) {
            for Choice { is_right, text } in &self.options {
                add(if *is_right { "right" } else { "wrong" }, text);
            }
        }
        self.goal.lines().for_each(|line| add("goal", line));
        if !self.hint.is_empty() {
            add("hint", &self.hint);
        }
        if self.begins {
            add("solution", "");
        }
        all
    }
}
