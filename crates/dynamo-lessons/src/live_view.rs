//! The live view that a step shows beside the ring. The first line of its block names the view, and
//! each further line is an option. A block that only sets the mode of the stage needs no view.

use dynamo_sim::Script;

use crate::{Block, Lesson};

const OPTIONS: &str = "expected a view option: mode key, mode keys, mode merkle, mode gossip, chart hashing, chart latency, clocks A vs B, \
    compare SETTING=VALUE, trees before-repair, traffic FIELD=VALUE ..., health off, \
    contexts, quorums, layout stage, layout side, solution STEP";
const SETTINGS: &str = "expected a setting to compare with: versions=dotted, versions=clocks, \
    versions=lww, clock-pairs=NUMBER, mode=sloppy, mode=strict";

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

    /// The view with this name, in any case. Valid options may follow on further lines.
    pub fn named(name: &str) -> Option<Self> {
        Self::read(name).ok()?
    }

    /// Reads a block. An error has the index of its line.
    pub(crate) fn read(block: &str) -> Result<Option<Self>, (usize, String)> {
        let (index, name) = lines(block).next().unwrap_or_default();
        let view = Self::ALL.into_iter().find(|view| view.name().eq_ignore_ascii_case(name));
        // `LiveView` is exhaustive, so the message diagram is read as an option.
        if view.is_none() && !matches!(option(name).0.as_str(), "mode" | "messages") {
            let names = Self::ALL.map(Self::name).join(", ");
            return Err((
                index,
                format!("expected a view: {names}, messages; or a mode, such as mode keys"),
            ));
        }
        for (index, line) in lines(block).skip(usize::from(view.is_some())) {
            let (name, value) = option(line);
            check(&name, &value).map_err(|expected| (index, expected))?;
        }
        Ok(view)
    }
}

fn lines(block: &str) -> impl Iterator<Item = (usize, &str)> {
    block.lines().map(str::trim).enumerate().filter(|(_, line)| !line.is_empty())
}

/// The name and the value of an option. Only the node names in clocks keep their case.
fn option(line: &str) -> (String, String) {
    let (name, value) = line.split_once(char::is_whitespace).unwrap_or((line, ""));
    let name = name.to_lowercase();
    let value = match name.as_str() {
        "clocks" => value.trim().to_string(),
        "compare" => value.to_lowercase().split_whitespace().collect(),
        _ => value.trim().to_lowercase(),
    };
    (name, value)
}

fn check(name: &str, value: &str) -> Result<(), String> {
    let parse = |line: String| match format!("dynamo 1\n{line}\n").parse::<Script>() {
        Ok(_) => Ok(()),
        Err(wrong) => Err(format!("expected {}", wrong.expectation())),
    };
    match (name, value) {
        ("chart", "hashing" | "latency") | ("trees", "before-repair") | ("health", "off") => Ok(()),
        ("layout", "stage" | "side") | ("mode", "key" | "keys" | "merkle" | "gossip") => Ok(()),
        ("solution", _) if value.parse::<usize>().is_ok_and(|it| it > 0) => Ok(()),
        ("messages" | "contexts" | "quorums", "") => Ok(()),
        ("clocks", _) if value.contains(" vs ") => Ok(()),
        ("traffic", _) => parse(format!("at 0s workload {value}")),
        ("compare", _) => match value.split_once('=') {
            Some(("versions" | "clock-pairs", _) | ("mode", "sloppy" | "strict")) => {
                parse(format!("setup {value}"))
            }
            _ => Err(SETTINGS.into()),
        },
        _ => Err(OPTIONS.into()),
    }
}

impl Lesson {
    /// The view that this step selects, or else the last step before it that selects one.
    pub fn view_at(&self, step: usize) -> Option<LiveView> {
        LiveView::named(self.view_block(step)?)
    }

    /// The names and values of the options of that view.
    #[doc(hidden)]
    pub fn view_options_at(&self, step: usize) -> Vec<(String, String)> {
        let block = self.view_block(step).unwrap_or_default();
        lines(block)
            .skip(usize::from(LiveView::named(block).is_some()))
            .map(|(_, line)| option(line))
            .collect()
    }

    fn view_block(&self, step: usize) -> Option<&str> {
        let steps = self.steps.iter().take(step.saturating_add(1));
        let blocks = steps.flat_map(|step| step.text.iter().chain(&step.after));
        blocks.rev().find_map(|block| match block {
            Block::Code(language, code) if language == LiveView::BLOCK => Some(code.as_str()),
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
            "line 9: expected a view: replicas, versions, merkle, gossip, messages; or a mode, such as mode keys"
        );
    }

    #[test]
    fn options_apply_with_their_view() {
        let text = lesson("versions\n\nCompare Versions = LWW\nclocks  [Sx:1] vs []");
        let lesson: Lesson = text.parse().expect("a lesson");
        assert_eq!(lesson.view_options_at(0), []);
        assert_eq!(lesson.view_at(2), Some(LiveView::Versions));
        let expected = [("compare", "versions=lww"), ("clocks", "[Sx:1] vs []")];
        assert_eq!(lesson.view_options_at(2), expected.map(|(a, b)| (a.into(), b.into())));
    }

    #[test]
    fn a_block_can_set_only_the_mode() {
        let lesson: Lesson = lesson("Mode Keys\nhealth off").parse().expect("a lesson");
        assert_eq!(lesson.view_at(1), None);
        let expected = [("mode", "keys"), ("health", "off")];
        assert_eq!(lesson.view_options_at(1), expected.map(|(a, b)| (a.into(), b.into())));
    }

    #[test]
    fn an_invalid_option_is_rejected_with_its_line() {
        for line in [
            "mode all",
            "chart pie",
            "clocks [a:1]",
            "compare n=2",
            "compare versions=x",
            "traffic rate=fast",
        ] {
            let block = format!("replicas\nhealth off\n{line}");
            let problem = lesson(&block).parse::<Lesson>().expect_err(line).to_string();
            assert!(problem.starts_with("line 11: expected "), "{problem}");
        }
    }
}
