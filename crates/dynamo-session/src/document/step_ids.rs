//! The identity of steps: each line of each run has an ID, which stays with it through every edit.
//!
//! A script has no place for IDs, so they are kept beside the tree. A branch shares those of the
//! lines that it inherits.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use dynamo_core::wire;
use dynamo_explain::steps::lines;
use dynamo_sim::history::{BranchTree, Place};
use dynamo_sim::script::Line;
use serde::{Deserialize, Serialize};

use super::Document;

/// Names a line within its document, for as long as the page is loaded. A step goes by the ID of
/// its first line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct StepId(u32);

/// Where a step is in one revision of a document. This is how storage names it.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct StepLocation {
    /// The name of the branch, which is empty for the original.
    branch: String,
    line: usize,
}

/// The IDs of a document's lines.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct StepIds {
    /// By the name of a run, in the order of its lines.
    runs: BTreeMap<String, Rc<[StepId]>>,
    next: u32,
}

fn run_name(tree: &BranchTree, place: Place) -> &str {
    tree.branch(place).map_or("", |branch| &branch.name)
}

/// For each new line, the index of the old line that it continues.
///
/// An edit changes a line's time or its command, and leaves the other lines as they are. So lines
/// pair by both, then by command, then by time. `Edit::Postpone` delays many lines but keeps their
/// order, and so needs no pairing.
fn predecessors(old: &[Line], new: &[Line]) -> Vec<Option<usize>> {
    let is_same =
        |(old, new): &(&Line, &Line)| old.trigger == new.trigger && old.command == new.command;
    // Most edits append a line, and then nothing has to be hashed.
    let common = old.iter().zip(new).take_while(is_same).count();
    let mut found: Vec<_> = (0..new.len()).map(|line| (line < common).then_some(line)).collect();
    let mut unpaired: Vec<usize> = (common..old.len()).collect();

    let by_both = |line: &Line| wire::hash(&(&line.trigger, &line.command)).0;
    let by_command = |line: &Line| wire::hash(&line.command).0;
    let by_trigger = |line: &Line| wire::hash(&line.trigger).0;
    for key in [by_both, by_command, by_trigger] {
        let mut candidates = BTreeMap::<u64, VecDeque<usize>>::new();
        for line in unpaired {
            candidates.entry(key(&old[line])).or_default().push_back(line);
        }
        for (line, predecessor) in new.iter().zip(&mut found) {
            if predecessor.is_none() {
                *predecessor = candidates.get_mut(&key(line)).and_then(VecDeque::pop_front);
            }
        }
        unpaired = candidates.into_values().flatten().collect();
        unpaired.sort_unstable();
    }
    found
}

impl StepIds {
    /// New IDs for all lines of a tree.
    pub(super) fn new(tree: &BranchTree) -> StepIds {
        let mut ids = StepIds::default();
        ids.assign("", &vec![None; tree.trunk().lines.len()], &[]);
        // A parent comes before its children.
        for (index, branch) in tree.branches().iter().enumerate() {
            let inherited = ids.of_run(tree, branch.parent);
            let own = tree.script(Place::Branch(index)).lines;
            let parent = tree.script(branch.parent).lines;
            let mut sources = predecessors(&parent, &own);
            // No edit has led from the parent to the branch, so an equal time is a coincidence.
            for (line, source) in own.iter().zip(&mut sources) {
                source.take_if(|index| parent[*index].command != line.command);
            }
            ids.assign(&branch.name, &sources, &inherited);
        }
        ids
    }

    fn of_run(&self, tree: &BranchTree, place: Place) -> Rc<[StepId]> {
        self.runs.get(run_name(tree, place)).cloned().unwrap_or_default()
    }

    /// Gives each line of a run the ID of the old line that it continues, or else a new one.
    fn assign(&mut self, run: &str, predecessors: &[Option<usize>], old_ids: &[StepId]) {
        let mut ids = Vec::with_capacity(predecessors.len());
        for predecessor in predecessors {
            match predecessor.and_then(|line| old_ids.get(line)) {
                Some(id) => ids.push(*id),
                None => {
                    ids.push(StepId(self.next));
                    self.next += 1;
                }
            }
        }
        self.runs.insert(run.into(), ids.into());
    }

    /// Keeps new lines from getting this ID, or an earlier one.
    pub(super) fn reserve(&mut self, id: StepId) {
        self.next = self.next.max(id.0 + 1);
    }

    /// Whether any run has this step.
    pub(crate) fn contains(&self, id: StepId) -> bool {
        self.runs.values().any(|ids| ids.contains(&id))
    }

    /// Where a step is in each run that has it.
    pub(crate) fn locations(&self, id: StepId) -> Vec<StepLocation> {
        let locate = |(branch, ids): (&String, &Rc<[StepId]>)| {
            let line = ids.iter().position(|other| *other == id)?;
            Some(StepLocation { branch: branch.clone(), line })
        };
        self.runs.iter().filter_map(locate).collect()
    }

    /// The step at a location.
    pub(crate) fn at(&self, location: &StepLocation) -> Option<StepId> {
        self.runs.get(&location.branch)?.get(location.line).copied()
    }
}

impl Document {
    pub(crate) fn step_ids(&self) -> &Rc<StepIds> {
        &self.0.step_ids
    }

    /// The IDs of the lines of the step with this index. An automatic step has none.
    pub(super) fn line_ids(&self, index: usize) -> Vec<StepId> {
        let Some(step) = self.run.index().steps.all().get(index) else { return Vec::new() };
        let ids = self.step_ids.of_run(&self.tree, self.place);
        lines(self.run.get().trace(), step).filter_map(|line| ids.get(line).copied()).collect()
    }

    /// The identity of the step with this index, which is that of its first line.
    pub fn step_id(&self, index: usize) -> Option<StepId> {
        self.line_ids(index).first().copied()
    }

    /// Gives the steps of all runs the IDs that they have in an earlier state.
    pub(super) fn inherit_ids_in_all_runs(&mut self, old: &Document) {
        let all = self.tree.places().into_iter().map(|(place, _)| place).collect();
        self.inherit_ids_in(all, old);
    }

    /// Gives steps the IDs that they had before commands were added, which changes only the shown
    /// run and new branches.
    pub(super) fn follow_added_steps(&mut self, old: &Document) {
        let new_branches = old.tree.branches().len()..self.tree.branches().len();
        let mut changed: Vec<Place> = new_branches.map(Place::Branch).collect();
        if !changed.contains(&self.place) {
            changed.push(self.place);
        }
        self.inherit_ids_in(changed, old);
    }

    fn inherit_ids_in(&mut self, places: Vec<Place>, old: &Document) {
        for place in places {
            // A new branch continues the run that was shown.
            let source = match self.tree.branch(place) {
                Some(branch) => old.tree.named(&branch.name).unwrap_or(old.place),
                None => Place::Trunk,
            };
            self.continue_run(place, old, source);
        }
        self.forget_dropped_runs();
    }

    /// Gives the steps of the shown run the IDs that they have in the run that `other` shows.
    pub(super) fn inherit_ids_in_shown_run(&mut self, other: &Document) {
        self.continue_run(self.place, other, other.place);
    }

    fn continue_run(&mut self, place: Place, old: &Document, source: Place) {
        let new_lines = self.tree.script(place).lines;
        let old_lines = old.tree.script(source).lines;
        let old_ids = old.step_ids.of_run(&old.tree, source);
        let ids = Rc::make_mut(&mut self.0.step_ids);
        ids.next = ids.next.max(old.step_ids.next);
        ids.assign(run_name(&self.0.tree, place), &predecessors(&old_lines, &new_lines), &old_ids);
    }

    /// Keeps the IDs of a branch that has got another name.
    pub(super) fn follow_renamed_run(&mut self, place: Place, old: &Document) {
        let name = run_name(&self.tree, place).to_string();
        Rc::make_mut(&mut self.0.step_ids).runs.insert(name, old.step_ids.of_run(&old.tree, place));
        self.forget_dropped_runs();
    }

    pub(super) fn forget_dropped_runs(&mut self) {
        let runs = &mut Rc::make_mut(&mut self.0.step_ids).runs;
        runs.retain(|name, _| name.is_empty() || self.0.tree.named(name).is_some());
    }
}
