//! The live view that a step shows beside the ring. The first line of its block names the view, and
//! each further line is an option. A block that only sets the mode of the stage needs no view.

use dynamo_analysis::overview::{Mode, Tab};
use dynamo_core::Versioning;
use dynamo_sim::{Command, Script};

use crate::Lesson;

const OPTIONS: &str = "expected a view option: mode key, mode keys, mode traffic, mode merkle, mode gossip, chart hashing, chart latency, clocks A vs B, \
    compare SETTING=VALUE, trees before-repair, traffic FIELD=VALUE ..., health off, \
    contexts, quorums, layout stage, layout side, solution STEP";
const SETTINGS: &str = "expected a setting to compare with: versions=dotted, versions=clocks, \
    versions=lww, clock-pairs=NUMBER, mode=sloppy, mode=strict";

/// The views that the first line of a block can name. `messages` is an option, because it may
/// stand on any line.
const NAMED_VIEWS: [Tab; 4] = [Tab::Replicas, Tab::Versions, Tab::Merkle, Tab::Gossip];

/// A `dynamo-view` block.
#[derive(Clone, Debug, PartialEq)]
pub struct ViewBlock {
    /// The view that its first line names.
    pub tab: Option<Tab>,
    /// Its other lines, in order.
    pub options: Vec<ViewOption>,
}

/// A line of a `dynamo-view` block.
#[derive(Clone, Debug, PartialEq)]
pub enum ViewOption {
    /// `messages`, `mode merkle` or a `chart`, which replace the named view.
    Tab(Tab),
    /// The mode of the stage.
    Mode(Mode),
    /// Two clocks to compare, as written.
    Clocks([String; 2]),
    /// A second run with a sloppy or a strict quorum.
    CompareQuorum {
        /// Which of the two.
        is_sloppy: bool,
    },
    /// A second way to version the key.
    CompareVersions {
        /// Dots, plain clocks or timestamps.
        versions: Versioning,
        /// The most entries of a plain clock.
        entries: u16,
    },
    /// The workload of the health chart's run.
    Traffic(Vec<Command>),
    /// The solved run of the exercise with this step number, from 1.
    Solution(usize),
    /// `layout stage` or `layout side`.
    Layout {
        /// Whether the view takes the stage.
        takes_stage: bool,
    },
    /// Contexts in place of clocks.
    Contexts,
    /// The quorums of the last put and the get after it.
    Quorums,
    /// The Merkle trees of the last repair.
    TreesBeforeRepair,
    /// No health chart.
    HealthOff,
}

impl ViewBlock {
    /// The language of the code block.
    pub const LANGUAGE: &str = "dynamo-view";

    /// Reads a block. An error has the index of its line.
    pub(crate) fn read(block: &str) -> Result<Self, (usize, String)> {
        let (index, first) = lines(block).next().unwrap_or_default();
        let tab = Tab::named(first).filter(|tab| NAMED_VIEWS.contains(tab));
        if tab.is_none() && !matches!(name_and_value(first).0.as_str(), "mode" | "messages") {
            let names = NAMED_VIEWS.map(Tab::name).join(", ");
            return Err((
                index,
                format!("expected a view: {names}, messages; or a mode, such as mode keys"),
            ));
        }
        let mut options = Vec::new();
        for (index, line) in lines(block).skip(usize::from(tab.is_some())) {
            // Traffic is stored as All keys with that view.
            if name_and_value(line) == ("mode".into(), "traffic".into()) {
                options.extend([ViewOption::Mode(Mode::Keys), ViewOption::Tab(Tab::Traffic)]);
            } else {
                options.push(option(line).map_err(|expected| (index, expected))?);
            }
        }
        Ok(ViewBlock { tab, options })
    }
}

fn lines(block: &str) -> impl Iterator<Item = (usize, &str)> {
    block.lines().map(str::trim).enumerate().filter(|(_, line)| !line.is_empty())
}

/// The name and the value of an option. Only the node names in clocks keep their case.
fn name_and_value(line: &str) -> (String, String) {
    let (name, value) = line.split_once(char::is_whitespace).unwrap_or((line, ""));
    let name = name.to_lowercase();
    let value = match name.as_str() {
        "clocks" => value.trim().to_string(),
        "compare" => value.to_lowercase().split_whitespace().collect(),
        _ => value.trim().to_lowercase(),
    };
    (name, value)
}

fn option(line: &str) -> Result<ViewOption, String> {
    let (name, value) = name_and_value(line);
    Ok(match (name.as_str(), value.as_str()) {
        ("messages", "") => ViewOption::Tab(Tab::Messages),
        ("chart", "hashing") => ViewOption::Tab(Tab::Load),
        ("chart", "latency") => ViewOption::Tab(Tab::Traffic),
        // Merkle is a tab, and no `Mode`.
        ("mode", "merkle") => ViewOption::Tab(Tab::Merkle),
        ("mode", _) if let Some(mode) = Mode::named(&value) => ViewOption::Mode(mode),
        ("clocks", _) if let Some((left, right)) = value.split_once(" vs ") => {
            ViewOption::Clocks([left.into(), right.into()])
        }
        ("compare", setting) => comparison(setting)?,
        ("traffic", fields) => {
            let lines = script(&format!("at 0s workload {fields}"))?.lines;
            ViewOption::Traffic(lines.into_iter().map(|line| line.command).collect())
        }
        ("solution", _) if let Ok(number @ 1..) = value.parse::<usize>() => {
            ViewOption::Solution(number)
        }
        ("layout", "stage") => ViewOption::Layout { takes_stage: true },
        ("layout", "side") => ViewOption::Layout { takes_stage: false },
        ("contexts", "") => ViewOption::Contexts,
        ("quorums", "") => ViewOption::Quorums,
        ("trees", "before-repair") => ViewOption::TreesBeforeRepair,
        ("health", "off") => ViewOption::HealthOff,
        _ => return Err(OPTIONS.into()),
    })
}

fn comparison(setting: &str) -> Result<ViewOption, String> {
    let setup = match setting.split_once('=') {
        Some(("mode", "sloppy")) => return Ok(ViewOption::CompareQuorum { is_sloppy: true }),
        Some(("mode", "strict")) => return Ok(ViewOption::CompareQuorum { is_sloppy: false }),
        Some(("versions", _)) => format!("setup {setting}"),
        // Only plain clocks are truncated.
        Some(("clock-pairs", _)) => format!("setup versions=clocks {setting}"),
        _ => return Err(SETTINGS.into()),
    };
    let config = script(&setup)?.setup.config;
    Ok(ViewOption::CompareVersions { versions: config.versions, entries: config.clock_pairs })
}

/// A script of one line.
fn script(line: &str) -> Result<Script, String> {
    let parsed = format!("dynamo 1\n{line}\n").parse::<Script>();
    parsed.map_err(|wrong| format!("expected {}", wrong.expected))
}

impl Lesson {
    /// The block of this step, or else of the last step before it that has one.
    pub fn view_at(&self, step: usize) -> Option<&ViewBlock> {
        self.steps.iter().take(step.saturating_add(1)).rev().find_map(|step| step.view.as_ref())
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
        let merkle = Some(Tab::Merkle);
        assert_eq!(
            [0, 1, 2, 3].map(|step| lesson.view_at(step)?.tab),
            [None, merkle, merkle, merkle]
        );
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
        assert_eq!(lesson.view_at(0), None);
        let view = lesson.view_at(2).expect("a block");
        assert_eq!(view.tab, Some(Tab::Versions));
        let clocks = ViewOption::Clocks(["[Sx:1]".into(), "[]".into()]);
        assert_eq!(view.options, [comparison("versions=lww").expect("a setting"), clocks]);
    }

    #[test]
    fn a_block_can_set_only_the_mode() {
        let lesson: Lesson = lesson("Mode Keys\nhealth off").parse().expect("a lesson");
        let options = vec![ViewOption::Mode(Mode::Keys), ViewOption::HealthOff];
        assert_eq!(lesson.view_at(1), Some(&ViewBlock { tab: None, options }));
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
