//! The live view that a step shows beside the ring.

use crate::{Block, Lesson};

/// A view beside the ring.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LiveView {
    /// What each replica stores.
    #[default]
    Replicas,
    /// The causal graph of a key's versions.
    Versions,
    /// The Merkle trees of two replicas.
    Merkle,
    /// Membership gossip and failure detection.
    Gossip,
}

impl LiveView {
    /// All views, in the order of their tabs.
    pub const ALL: [LiveView; 4] = [Self::Replicas, Self::Versions, Self::Merkle, Self::Gossip];

    /// The language of the code block with which a step selects a view.
    pub const BLOCK: &str = "dynamo-view";

    /// Its name in lessons and URLs.
    pub fn name(self) -> &'static str {
        match self {
            Self::Replicas => "replicas",
            Self::Versions => "versions",
            Self::Merkle => "merkle",
            Self::Gossip => "gossip",
        }
    }

    /// The view with this name, in any case.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|view| view.name().eq_ignore_ascii_case(name.trim()))
    }
}

impl Lesson {
    /// The view that this step selects, or else the last step before it that selects one.
    pub fn view_at(&self, step: usize) -> Option<LiveView> {
        let steps = self.steps.iter().take(step.saturating_add(1));
        let blocks = steps.flat_map(|step| step.text.iter().chain(&step.after));
        blocks.rev().find_map(|block| match block {
            Block::Code(language, name) if language == LiveView::BLOCK => LiveView::named(name),
            _ => None,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lesson(view: &str) -> String {
        format!(
            "# Title\n```dynamo\ndynamo 1\nsetup nodes=3\n```\n## One\n## Two\n\
             ```dynamo-view\n{view}\n```\n## Three\n"
        )
    }

    #[test]
    fn a_view_applies_from_its_step_on() {
        let lesson: Lesson = lesson("Merkle ").replace('\n', "\r\n").parse().expect("a lesson");
        let merkle = Some(LiveView::Merkle);
        assert_eq!([0, 1, 2, 3].map(|step| lesson.view_at(step)), [None, merkle, merkle, merkle]);
    }

    #[test]
    fn an_unknown_view_is_rejected_with_its_line_and_the_valid_names() {
        let problem = lesson("trees").parse::<Lesson>().expect_err("no such view");
        assert_eq!(
            problem.to_string(),
            "line 9: expected a view: replicas, versions, merkle, gossip"
        );
    }
}
