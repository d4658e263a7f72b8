//! Changes one run of a tree and leaves the commands of the others as they are.

use dynamo_core::Shared;

use super::{BranchTree, Place, moment};
use crate::script::{Line, Script, Trigger};
use crate::time::Moment;

/// The timed lines in the order of their execution, and the `when` lines.
fn split(script: &Script) -> (Vec<Line>, Vec<Line>) {
    let (mut timed, mut conditional) = (Vec::new(), Vec::new());
    for line in script.lines.iter().cloned() {
        match line.trigger {
            Trigger::At(at) => timed.insert(timed.partition_point(|it| moment(it) <= at), line),
            Trigger::When(_) => conditional.push(line),
        }
    }
    (timed, conditional)
}

impl BranchTree {
    /// The tree in which one run has this script, and where that run is now. The title, the setup
    /// and the end apply to all runs. `None` if a `when` line differs, which branches can only share.
    pub fn rewritten(&self, place: Place, script: Script) -> Option<(BranchTree, Place)> {
        let (old, (wanted, conditional)) = (self.script(place), split(&script));
        if !self.branches.is_empty() && conditional != split(&old).1 {
            return None;
        }
        let mut tree = self.clone();
        let until = if script.until == old.until { self.trunk.until } else { script.until };
        let lines = if place == Place::Trunk { script.lines } else { self.trunk.lines.clone() };
        tree.trunk = Shared::new(Script { lines, until, ..script });
        if let Place::Branch(index) = place {
            let is_leaf = self.branches.iter().all(|it| it.parent != place);
            let is_redundant = split(&self.script(self.branch(place)?.parent)).0 == wanted;
            if is_leaf && is_redundant && split(&old).0 != wanted {
                let parent = tree.drop_branch(index, place);
                return Some((tree, parent));
            }
            tree.derive(index, &wanted);
        }
        for index in (0..self.branches.len()).filter(|it| self.branches[*it].parent == place) {
            tree.derive(index, &split(&self.script(Place::Branch(index))).0);
        }
        Some((tree, place))
    }

    /// Gives a branch these timed lines, of which it inherits as many as it can.
    fn derive(&mut self, index: usize, wanted: &[Line]) {
        let parent = split(&self.script(self.branches[index].parent)).0;
        let last = wanted.last().map(moment).unwrap_or_default();
        let missing = parent.iter().find(|it| !wanted.contains(it)).map_or(last, moment);
        for from in [None, Some(missing.min(last)), Some(Moment::default())] {
            let is_inherited = |line: &&Line| from.is_none_or(|from| moment(line) < from);
            let mut inherited = parent.iter().filter(is_inherited).peekable();
            let own = wanted.iter().filter(|it| inherited.next_if_eq(it).is_none());
            (self.branches[index].lines, self.replacing[index]) = (own.cloned().collect(), from);
            let is_right = split(&self.script(Place::Branch(index))).0 == wanted;
            if is_right && !self.branches[index].lines.is_empty() {
                return;
            }
        }
    }
}

#[cfg(test)]
mod tests {

    use super::*;
    use crate::history::Saved;
    use crate::{Command, Time};

    const TEXT: &str = "dynamo 1\nsetup nodes=5\nat 1s c1.1 put a x\n# Why?\nat 3s c1.2 get a\n\
        branch a at 2s\nat 2s crash n2\nbranch b at 3s of a\nat 3s heal\nbranch c at 0s\nat 0s heal\n";

    proptest::proptest! {
        #[test]
        fn only_the_named_run_changes_and_the_file_is_read_back(
            edits in proptest::collection::vec((0..4_usize, 0..5_usize, 0..7_u64), 1..10),
        ) {
            let mut saved: Saved = TEXT.parse().unwrap();
            for (row, line, second) in edits {
                let old = saved.tree.clone();
                let place = old.places()[row % old.places().len()].0;
                let mut script = old.script(place);
                let removed = (line < script.lines.len()).then(|| script.lines.remove(line).command);
                if second < 4 {
                    script.insert(Moment::at(Time(second * 1_000_000)), removed.unwrap_or(Command::Heal));
                }
                let (tree, shown) = old.rewritten(place, script.clone()).unwrap();
                assert_eq!(tree.script(shown), script);
                for (other, _) in old.places().into_iter().filter(|it| it.0 != place) {
                    let now = old.branch(other).map_or(other, |it| tree.named(&it.name).unwrap());
                    assert_eq!(tree.script(now), old.script(other));
                }
                saved.tree = tree;
                assert_eq!(saved.to_string().parse().as_ref(), Ok(&saved));
            }
        }
    }
}
