//! A run and its branches.
//!
//! A command in the past of a run makes a branch: the same run with one more line. Later lines stay.
//! `saved.rs` has the form of a tree as a file.

mod rewrite;

use crate::script::{Command, Line, MAX_COMMANDS, MAX_TIME, Script, Trigger};
use crate::time::Moment;
use dynamo_core::{Duration, Shared};

/// The most branches of a run.
const MAX_BRANCHES: usize = 64;
/// The longest name of a branch, in characters.
const MAX_NAME: usize = 60;

/// A run with its branches.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BranchTree {
    trunk: Shared<Script>,
    /// Whether commands at its end are added to the trunk itself.
    trunk_grows: bool,
    // A parent stands before its children.
    branches: Vec<Branch>,
    /// For each branch, the moment from which its own lines replace the timed ones of its parent.
    replacing: Vec<Option<Moment>>,
}

/// A run that differs from another by some commands of its own.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Branch {
    /// Its name, which no other branch has.
    pub name: String,
    /// The run that it branches from.
    pub parent: Place,
    /// Its own commands, in the order in which they were added. Empty only if it replaces its parent's.
    pub lines: Vec<Line>,
}

/// Which run of a tree.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Place {
    /// The run that was opened.
    #[default]
    Trunk,
    /// A branch, by its index.
    Branch(usize),
}

/// Why a tree cannot be changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BranchError {
    /// It has the most branches that it may have.
    #[error("{}", format!("at most {MAX_BRANCHES} branches (delete one first)"))]
    TooMany,
    /// The run has the most commands that it may have.
    #[error("{}", format!("at most {MAX_COMMANDS} actions in a run"))]
    TooManyActs,
    /// The name is empty, too long, or taken.
    #[error("{}", format!("a unique branch name of 1 to {MAX_NAME} characters"))]
    Name,
}

fn moment(line: &Line) -> Moment {
    match line.trigger {
        Trigger::At(moment) => moment,
        Trigger::When(_) => Moment::default(),
    }
}

impl Branch {
    /// Where it leaves its parent: at its first own command.
    pub fn at(&self) -> Moment {
        self.lines.iter().map(moment).min().unwrap_or_default()
    }

    /// The moment of its last own command.
    pub fn last(&self) -> Moment {
        self.lines.last().map(moment).unwrap_or_default()
    }
}

impl BranchTree {
    /// An opened run. Commands never change it but make branches.
    pub fn new(trunk: Script) -> Self {
        BranchTree {
            trunk: Shared::new(trunk),
            trunk_grows: false,
            branches: Vec::new(),
            replacing: Vec::new(),
        }
    }

    /// A run that is being made. Commands at its end are added to it.
    pub fn begin(trunk: Script) -> Self {
        BranchTree { trunk_grows: true, ..BranchTree::new(trunk) }
    }

    /// This tree with another title and description, to be continued like a run that is being made.
    pub fn titled(&self, about: Vec<String>) -> Self {
        let trunk = Script { about, ..self.trunk().clone() };
        BranchTree { trunk: Shared::new(trunk), trunk_grows: true, ..self.clone() }
    }

    /// Whether it is being made, and was not just opened.
    pub fn is_begun(&self) -> bool {
        self.trunk_grows
    }

    /// The run that was opened or begun.
    pub fn trunk(&self) -> &Script {
        &self.trunk
    }

    /// Adds comments at the end of the text.
    pub(super) fn close(&mut self, comments: Vec<String>) {
        if !comments.is_empty() {
            Shared::make_mut(&mut self.trunk).closing.extend(comments);
        }
    }

    /// Replaces the comments at the end of the text, which all its runs share.
    pub fn set_closing(&mut self, comments: Vec<String>) {
        Shared::make_mut(&mut self.trunk).closing = comments;
    }

    /// Replaces the comments above a line of a run, in whichever branch has that line.
    pub fn comment(&mut self, place: Place, line: &Line, comments: Vec<String>) {
        for place in self.ancestry(place) {
            let lines = match place {
                Place::Trunk => &mut Shared::make_mut(&mut self.trunk).lines,
                Place::Branch(index) => &mut self.branches[index].lines,
            };
            if let Some(own) = lines.iter_mut().find(|it| *it == line) {
                own.comments = comments;
                return;
            }
        }
    }

    /// Delays the commands from a moment on, and `until`. This applies to all branches, so that each
    /// keeps the order of its commands.
    pub fn postpone(&mut self, from: Moment, by: Duration) {
        let trunk = Shared::make_mut(&mut self.trunk);
        trunk.until = trunk.until.map(|it| if it < from.time { it } else { MAX_TIME.min(it + by) });
        for moment in self.replacing.iter_mut().flatten().filter(|it| **it >= from) {
            moment.time = MAX_TIME.min(moment.time + by);
        }
        for line in self.branches.iter_mut().flat_map(|it| &mut it.lines).chain(&mut trunk.lines) {
            if let Trigger::At(moment) = &mut line.trigger
                && *moment >= from
            {
                moment.time = MAX_TIME.min(moment.time + by);
            }
        }
    }

    /// All branches.
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// A branch, if the place is one.
    pub fn branch(&self, place: Place) -> Option<&Branch> {
        match place {
            Place::Trunk => None,
            Place::Branch(index) => self.branches.get(index),
        }
    }

    /// The whole script of a run of the tree.
    pub fn script(&self, place: Place) -> Script {
        match self.branch(place) {
            None => Script::clone(&self.trunk),
            Some(branch) => {
                let mut script = self.script(branch.parent);
                script.lines.retain(|it| self.inherits(place, it));
                for line in &branch.lines {
                    let index = script.insert(moment(line), line.command.clone());
                    script.lines[index].comments.clone_from(&line.comments);
                }
                script
            }
        }
    }

    /// The moment from which a branch has none of its parent's timed lines.
    pub(super) fn replacing(&self, place: Place) -> Option<Moment> {
        if let Place::Branch(index) = place { *self.replacing.get(index)? } else { None }
    }

    fn inherits(&self, place: Place, line: &Line) -> bool {
        !matches!((&line.trigger, self.replacing(place)), (Trigger::At(at), Some(from)) if *at >= from)
    }

    /// The lines of a run, each with the run that it comes from.
    fn lines(&self, place: Place) -> Vec<(Place, &Line)> {
        let branch = self.branch(place);
        let mut all = branch.map(|it| self.lines(it.parent)).unwrap_or_default();
        all.retain(|it| self.inherits(place, it.1));
        let (source, own) =
            branch.map_or((Place::Trunk, &self.trunk.lines), |it| (place, &it.lines));
        all.extend(own.iter().map(|it| (source, it)));
        all
    }

    /// For each of two runs, the commands that the other does not have.
    pub fn apart(&self, one: Place, other: Place) -> [Vec<&Line>; 2] {
        [(one, other), (other, one)].map(|(here, there)| {
            let ancestry = self.ancestry(there);
            let is_shared = |(source, line): &(Place, &Line)| {
                let mut heirs = ancestry.iter().take_while(|it| *it != source);
                ancestry.contains(source) && heirs.all(|it| self.inherits(*it, line))
            };
            self.lines(here).into_iter().filter(|it| !is_shared(it)).map(|it| it.1).collect()
        })
    }

    /// A run, its parent, and so on up to the trunk.
    fn ancestry(&self, place: Place) -> Vec<Place> {
        let mut all = Vec::from([place]);
        let mut place = place;
        while let Some(branch) = self.branch(place) {
            place = branch.parent;
            all.push(place);
        }
        all
    }

    /// How many commands a run has.
    fn acts(&self, place: Place) -> usize {
        match self.branch(place) {
            None => self.trunk.lines.len(),
            Some(branch) => self.acts(branch.parent) + branch.lines.len(),
        }
    }

    /// Adds a command, and returns the run that has it. That is the shown run if the command comes after
    /// all of its own and nothing branches from it. Otherwise it is a new branch, named after the
    /// command.
    pub fn act(
        &mut self,
        shown: Place,
        at: Moment,
        command: Command,
    ) -> Result<Place, BranchError> {
        let has_children = self.branches.iter().any(|branch| branch.parent == shown);
        let grows = !has_children && at >= self.last(shown);
        match shown {
            _ if self.acts(shown) >= MAX_COMMANDS => Err(BranchError::TooManyActs),
            Place::Trunk if grows && self.trunk_grows => {
                Shared::make_mut(&mut self.trunk).insert(at, command);
                Ok(shown)
            }
            Place::Branch(index) if grows => {
                let line = Line { comments: Vec::new(), trigger: Trigger::At(at), command };
                self.branches[index].lines.push(line);
                Ok(shown)
            }
            _ => self.fork(shown, at, command),
        }
    }

    /// The moment of a run's last own command.
    fn last(&self, place: Place) -> Moment {
        match self.branch(place) {
            None => self.trunk.lines.iter().map(moment).max().unwrap_or_default(),
            Some(branch) => branch.last(),
        }
    }

    /// A branch that begins with this command, even if the command could be added to the run itself.
    pub fn fork(
        &mut self,
        parent: Place,
        at: Moment,
        command: Command,
    ) -> Result<Place, BranchError> {
        if self.acts(parent) >= MAX_COMMANDS {
            return Err(BranchError::TooManyActs);
        }
        let name = self.free_name(&command.to_string());
        let line = Line { comments: Vec::new(), trigger: Trigger::At(at), command };
        self.add_branch(Branch { name, parent, lines: Vec::from([line]) }, None)
    }

    /// Adds a branch.
    pub(super) fn add_branch(
        &mut self,
        branch: Branch,
        replacing: Option<Moment>,
    ) -> Result<Place, BranchError> {
        if self.branches.len() >= MAX_BRANCHES {
            return Err(BranchError::TooMany);
        }
        if !is_name(&branch.name) || self.named(&branch.name).is_some() {
            return Err(BranchError::Name);
        }
        self.branches.push(branch);
        self.replacing.push(replacing);
        Ok(Place::Branch(self.branches.len() - 1))
    }

    /// Adds a line to the newest branch.
    pub(super) fn add_line(&mut self, line: Line) -> Result<(), BranchError> {
        let last = self.branches.len().saturating_sub(1);
        if self.acts(Place::Branch(last)) >= MAX_COMMANDS {
            return Err(BranchError::TooManyActs);
        }
        self.branches.iter_mut().skip(last).for_each(|branch| branch.lines.push(line.clone()));
        Ok(())
    }

    /// The own lines of the newest branch.
    pub(super) fn newest_lines(&mut self) -> &mut [Line] {
        self.branches.last_mut().map_or(&mut [], |branch| &mut branch.lines)
    }

    /// The wanted name, with a number behind it if another branch has it.
    fn free_name(&self, wanted: &str) -> String {
        // Leaves room for a number.
        let stem: String = wanted.chars().take(MAX_NAME - 5).collect();
        let numbered = (2..).map(|number| format!("{stem} ({number})"));
        std::iter::once(stem.clone())
            .chain(numbered)
            .find(|name| self.named(name).is_none())
            .unwrap_or_default()
    }

    /// Drops a branch and all that branch from it. Returns where `shown` is now; if it was dropped, the
    /// parent of the branch.
    pub fn drop_branch(&mut self, index: usize, shown: Place) -> Place {
        let Some(parent) = self.branches.get(index).map(|branch| branch.parent) else {
            return shown;
        };
        let mut shown = shown;
        // Children have higher indexes, so that the index of the parent stays.
        let is_child = |branch: &Branch| branch.parent == Place::Branch(index);
        while let Some(child) = self.branches.iter().position(is_child) {
            shown = self.drop_branch(child, shown);
        }
        self.branches.remove(index);
        self.replacing.remove(index);
        for branch in &mut self.branches {
            branch.parent = after_drop(branch.parent, index);
        }
        if shown == Place::Branch(index) { parent } else { after_drop(shown, index) }
    }

    /// Gives a branch another name.
    pub fn rename(&mut self, index: usize, name: &str) -> Result<(), BranchError> {
        let name = name.trim();
        let is_taken = self.named(name).is_some_and(|at| at != Place::Branch(index));
        if is_taken || !is_name(name) {
            return Err(BranchError::Name);
        }
        if let Some(branch) = self.branches.get_mut(index) {
            branch.name = name.to_string();
        }
        Ok(())
    }

    /// The branch of this name.
    pub fn named(&self, name: &str) -> Option<Place> {
        self.branches.iter().position(|branch| branch.name == name).map(Place::Branch)
    }

    /// Every run and its depth, parents before their children.
    pub fn places(&self) -> Vec<(Place, usize)> {
        let mut places = Vec::new();
        self.collect(Place::Trunk, 0, &mut places);
        places
    }

    fn collect(&self, place: Place, depth: usize, into: &mut Vec<(Place, usize)>) {
        into.push((place, depth));
        for (index, branch) in self.branches.iter().enumerate() {
            if branch.parent == place {
                self.collect(Place::Branch(index), depth + 1, into);
            }
        }
    }
}

fn is_name(name: &str) -> bool {
    (1..=MAX_NAME).contains(&name.chars().count())
}

/// The new place of a run after the branch of this index was dropped.
fn after_drop(place: Place, dropped: usize) -> Place {
    match place {
        Place::Branch(index) if index > dropped => Place::Branch(index - 1),
        other => other,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::time::Time;
    use dynamo_core::NodeId;

    const TEXT: &str = "dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=7\nat 1s c1.1 put a \"x\"\n\
                        at 3s crash n1\nuntil 8s\n";

    fn tree() -> BranchTree {
        BranchTree::new(TEXT.parse().unwrap())
    }

    fn at(seconds: u64) -> Moment {
        Moment::at(Time(seconds * 1_000_000))
    }

    fn crash(node: u16) -> Command {
        Command::Crash(NodeId(node))
    }

    fn lines(tree: &BranchTree, place: Place) -> Vec<String> {
        tree.script(place).lines.iter().map(ToString::to_string).collect()
    }

    #[test]
    fn the_opened_run_survives_the_first_act_and_later_acts_stay() {
        let mut tree = tree();
        let shown = tree.act(Place::Trunk, at(2), crash(2)).unwrap();
        assert_eq!(tree.script(Place::Trunk).to_string(), TEXT);
        let with = ["at 1s c1.1 put a \"x\"", "at 2s crash n2", "at 3s crash n1"];
        assert_eq!(lines(&tree, shown), with);
        assert_eq!(tree.branch(shown).unwrap().name, "crash n2");
    }

    #[test]
    fn a_run_that_was_begun_takes_acts_at_its_end_and_branches_in_its_past() {
        let mut tree = BranchTree::begin(TEXT.parse().unwrap());
        assert_eq!(tree.act(Place::Trunk, at(4), crash(2)), Ok(Place::Trunk));
        let branch = tree.act(Place::Trunk, at(2), crash(3)).unwrap();
        assert_ne!(branch, Place::Trunk);
        assert_eq!(tree.trunk().lines.len(), 3);
        // What others branch from does not change any more.
        assert_ne!(tree.act(Place::Trunk, at(5), crash(3)), Ok(Place::Trunk));
    }

    #[test]
    fn a_fork_is_a_branch_even_at_the_end_of_a_run_that_grows() {
        let mut tree = BranchTree::begin(TEXT.parse().unwrap());
        let fork = tree.fork(Place::Trunk, at(9), crash(2)).unwrap();
        assert_eq!(tree.branch(fork).unwrap().parent, Place::Trunk);
        assert_eq!(tree.trunk().to_string(), TEXT);
        assert_eq!(tree.script(fork).lines.len(), 3);
    }

    #[test]
    fn later_acts_extend_a_branch_and_earlier_ones_begin_another() {
        let mut tree = tree();
        let first = tree.act(Place::Trunk, at(2), crash(2)).unwrap();
        assert_eq!(tree.act(first, at(4), crash(3)), Ok(first));
        let second = tree.act(first, at(1), crash(4)).unwrap();
        assert_ne!(second, first);
        assert_eq!(tree.branch(second).unwrap().parent, first);
        assert_eq!(tree.script(second).lines.len(), 5);
        assert_ne!(tree.act(first, at(7), crash(5)), Ok(first));
    }

    #[test]
    fn what_only_one_of_two_runs_has_is_what_it_did_since_they_parted() {
        let mut tree = tree();
        let first = tree.act(Place::Trunk, at(2), crash(2)).unwrap();
        let child = tree.act(first, at(1), crash(4)).unwrap();
        let other = tree.act(Place::Trunk, at(2), crash(5)).unwrap();
        let apart = |one, other| {
            tree.apart(one, other).map(|lines| {
                lines.into_iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
            })
        };
        assert_eq!(apart(Place::Trunk, first), ["", "at 2s crash n2"]);
        assert_eq!(apart(child, first), ["at 1s crash n4", ""]);
        assert_eq!(apart(child, other), ["at 2s crash n2, at 1s crash n4", "at 2s crash n5"]);
        assert_eq!(apart(first, first), ["", ""]);
    }

    #[test]
    fn dropping_a_branch_drops_what_branches_from_it_and_keeps_the_others() {
        let mut tree = tree();
        let first = tree.act(Place::Trunk, at(2), crash(2)).unwrap();
        let other = tree.act(Place::Trunk, at(2), crash(5)).unwrap();
        let child = tree.act(first, at(1), crash(4)).unwrap();
        let grandchild = tree.act(child, at(0), crash(3)).unwrap();
        let text = tree.script(other).to_string();
        let mut twin = tree.clone();
        assert_eq!(twin.drop_branch(0, grandchild), Place::Trunk);
        let place = tree.drop_branch(0, other);
        assert_eq!(tree.branches().len(), 1);
        assert_eq!(tree.script(place).to_string(), text);
        assert_eq!(tree.drop_branch(7, place), place, "there is no such branch");
    }

    #[test]
    fn lines_are_postponed_in_all_branches_and_removed_in_one() {
        let mut tree = tree();
        let first = tree.act(Place::Trunk, at(4), crash(2)).unwrap();
        let child = tree.act(first, at(2), crash(4)).unwrap();
        tree.postpone(at(3), Duration::seconds(2));
        assert_eq!(
            lines(&tree, child)[1..],
            ["at 2s crash n4", "at 5s crash n1", "at 6s crash n2"]
        );
        assert_eq!(tree.trunk().until, Some(at(10).time));
        let mut script = tree.script(child);
        let removed = script.lines.remove(3);
        let (mut tree, child) = tree.rewritten(child, script).unwrap();
        assert!(tree.apart(first, child)[0].contains(&&removed));
        tree.postpone(at(2), Duration::seconds(1));
        assert_eq!(lines(&tree, child)[1..], ["at 3s crash n4", "at 6s crash n1"]);
        assert_eq!(lines(&tree, first)[1..], ["at 6s crash n1", "at 7s crash n2"]);
    }

    #[test]
    fn names_are_free_fit_and_are_told_apart() {
        let mut tree = tree();
        let first = tree.act(Place::Trunk, at(2), crash(2)).unwrap();
        let second = tree.act(Place::Trunk, at(2), crash(2)).unwrap();
        assert_eq!(tree.branch(second).unwrap().name, "crash n2 (2)");
        assert_eq!(tree.rename(0, "crash n2 (2)"), Err(BranchError::Name));
        assert_eq!(tree.rename(0, " "), Err(BranchError::Name));
        assert_eq!(tree.rename(0, &"x".repeat(61)), Err(BranchError::Name));
        assert_eq!(tree.rename(0, " two die "), Ok(()));
        assert_eq!(tree.named("two die"), Some(first));
    }

    #[test]
    fn there_are_at_most_so_many_branches_and_acts() {
        let mut tree = tree();
        for _ in 0..MAX_BRANCHES {
            tree.act(Place::Trunk, at(2), crash(2)).unwrap();
        }
        assert_eq!(tree.act(Place::Trunk, at(2), crash(2)), Err(BranchError::TooMany));
        let mut script: Script = TEXT.parse().unwrap();
        script.lines = vec![script.lines[0].clone(); MAX_COMMANDS];
        let mut full = BranchTree::new(script);
        assert_eq!(full.act(Place::Trunk, at(2), crash(2)), Err(BranchError::TooManyActs));
    }

    #[test]
    fn every_run_is_listed_before_what_branches_from_it() {
        let mut tree = tree();
        let first = tree.act(Place::Trunk, at(2), crash(2)).unwrap();
        let other = tree.act(Place::Trunk, at(2), crash(5)).unwrap();
        let child = tree.act(first, at(1), crash(4)).unwrap();
        assert_eq!(tree.places(), [(Place::Trunk, 0), (first, 1), (child, 2), (other, 1)]);
    }
}
