//! What a lesson's step asks the live views and the health chart to show.

use dynamo_analysis::overview::Tab;
use dynamo_core::Versioning;
use dynamo_lessons::{Act, Lesson, ViewOption};
use dynamo_sim::{Command, Script, Setup};

use crate::commands::what_if::WhatIf;
use crate::selection::Mode;
use crate::selection::arrangement::Arrangement;

/// A way to version a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Scheme {
    /// Dots, plain clocks or timestamps.
    pub versions: Versioning,
    /// The most entries of a plain clock.
    pub entries: u16,
}

impl Scheme {
    /// The scheme of a cluster.
    pub fn of(setup: &Setup) -> Self {
        Scheme { versions: setup.config.versions, entries: setup.config.clock_pairs }
    }

    /// A copy of a script that uses this scheme.
    pub fn apply(self, script: &Script) -> Script {
        let mut script = script.clone();
        let config = &mut script.setup.config;
        (config.versions, config.clock_pairs) = (self.versions, self.entries);
        script
    }
}

/// The options of a step's `dynamo-view` block. Outside a lesson there are none.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StepView {
    /// The step, if it has options.
    pub step: Option<usize>,
    /// Whether any step has a block. The lesson then decides which view is open.
    pub has_block: bool,
    /// The mode of the stage.
    pub mode: Mode,
    /// The view beside it.
    pub tab: Option<Tab>,
    /// The clocks that are entered in the Versions view.
    pub clocks: Option<[String; 2]>,
    /// Whether the Versions view shows contexts in place of clocks.
    pub shows_contexts: bool,
    /// Whether the ring outlines the quorums of the last put and the get after it.
    pub shows_quorums: bool,
    /// Whether the step's prediction is open, so that the entered clocks are not compared yet.
    pub is_asking: bool,
    /// The scheme that the Versions view compares the run's own with.
    pub scheme: Option<Scheme>,
    /// Whether the Merkle view keeps the last repair although the replicas differ again.
    pub before_repair: bool,
    /// Workloads that only the health chart's run has, so that they do not disturb other steps.
    pub traffic: Vec<Command>,
    /// The setting of a second run with that traffic.
    pub variant: Option<WhatIf>,
    /// Whether a script with a workload is shown without its health chart.
    pub hides_health: bool,
    /// Whether the view takes the stage, with the ring as an inset.
    pub takes_stage: bool,
    /// The earlier exercise, from 0, whose solved run a step without an action shows.
    pub solution: Option<usize>,
}

impl StepView {
    /// How the step is shown, given the reader's own choices.
    pub fn arrangement(&self, own: Arrangement) -> Arrangement {
        let view = if self.has_block { self.tab } else { own.view.map(|it| it.in_mode(self.mode)) };
        Arrangement { mode: self.mode, view, ..own }
    }

    /// The view beside a presented step. The ring shows the replicas too, and the text needs room.
    pub(crate) fn tab_on_slide(&self) -> Option<Tab> {
        self.tab.filter(|it| self.takes_stage || *it != Tab::Replicas)
    }

    /// The options at a step of a lesson.
    pub fn of(lesson: &Lesson, step: usize) -> Self {
        let mut it = StepView::default();
        let mut is_large = None;
        let mut mode = None;
        let block = lesson.view_at(step);
        it.has_block = lesson.steps.iter().any(|step| step.view.is_some());
        it.tab = block.and_then(|block| block.tab);
        for option in block.iter().flat_map(|block| &block.options) {
            it.step = Some(step);
            match *option {
                ViewOption::Tab(tab) => it.tab = Some(tab),
                ViewOption::Mode(named) => mode = Some(named),
                ViewOption::Clocks(ref clocks) => it.clocks = Some(clocks.clone()),
                ViewOption::CompareQuorum { is_sloppy } => {
                    let mode = if is_sloppy { "sloppy" } else { "strict" };
                    it.variant = Some(WhatIf::setting("mode", mode));
                }
                ViewOption::CompareVersions { versions, entries } => {
                    it.scheme = Some(Scheme { versions, entries })
                }
                ViewOption::Traffic(ref workload) => it.traffic.extend_from_slice(workload),
                ViewOption::Solution(number) => {
                    let is_read = lesson.steps.get(step).is_some_and(|it| it.act == Act::Read);
                    it.solution = (is_read && number <= step).then(|| number - 1);
                }
                ViewOption::Layout { takes_stage } => is_large = Some(takes_stage),
                ViewOption::Contexts => it.shows_contexts = true,
                ViewOption::Quorums => it.shows_quorums = true,
                ViewOption::TreesBeforeRepair => it.before_repair = true,
                ViewOption::HealthOff => it.hides_health = true,
            }
        }
        it.mode = mode.or(it.tab.map(|tab| tab.mode(Mode::Key))).unwrap_or_default();
        // The stage says all that the list of Gossip does.
        it.tab = it.tab.filter(|tab| {
            tab.mode(it.mode) == it.mode && (*tab != Tab::Gossip || is_large == Some(false))
        });
        // The stage shows none of these, so a step that selects one is about it.
        let is_subject = matches!(it.tab, Some(Tab::Messages | Tab::Merkle | Tab::Traffic))
            || it.clocks.is_some()
            || it.scheme.is_some();
        // Exercises are solved on the ring.
        let is_watched = lesson.steps.get(step).is_some_and(|it| !matches!(it.act, Act::Goal(_)));
        it.takes_stage = is_watched && it.tab.is_some() && is_large.unwrap_or(is_subject);
        it
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_view_takes_the_stage_if_the_step_is_about_it() {
        for (block, expected) in [
            ("replicas", false),
            ("versions", false),
            ("merkle", true),
            ("messages", true),
            ("gossip", false),
            ("replicas\nchart hashing", false),
            ("replicas\nchart latency", true),
            ("versions\ncompare versions=clocks", true),
            ("versions\nlayout stage", true),
            ("merkle\nlayout side", false),
        ] {
            let text = format!(
                "# Title\n```dynamo\ndynamo 1\nsetup nodes=3\n```\n## One\n## Two\n\
                 ```dynamo-view\n{block}\n```\n## Three\n"
            );
            let lesson: Lesson = text.parse().expect("a lesson");
            let steps = [0, 1, 2, 3].map(|step| StepView::of(&lesson, step).takes_stage);
            assert_eq!(steps, [false, expected, expected, false], "{block}");
        }
    }
}
