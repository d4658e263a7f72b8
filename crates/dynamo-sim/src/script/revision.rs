//! How a script differs from an earlier one, so that its run can resume where the two part.

use super::{Command, Line, MAX_TIME, Script, Trigger};
use crate::time::Moment;

/// A line that is given at a moment: its index, the moment, the command.
pub(crate) type TimedLine = (u32, Moment, Command);

/// The lines that a later script keeps, and those that it adds.
#[derive(Debug)]
pub(crate) struct Revision {
    /// For each line of the earlier script, its index in the later one, unless it is dropped.
    kept: Vec<Option<u32>>,
    /// The lines that only the later script has.
    pub added: Vec<TimedLine>,
    /// The first moment at which the two runs can differ.
    pub parting: Moment,
}

impl Revision {
    /// Keeps the lines up to the first difference, in the order in which they are given.
    /// Returns `None` if the runs can differ from their start.
    pub(crate) fn between(earlier: &Script, later: &Script) -> Option<Revision> {
        if earlier.setup != later.setup {
            return None;
        }
        let (old_conditional, old_timed) = in_order(earlier);
        let (new_conditional, new_timed) = in_order(later);
        let is_same = |(old, new): &(&usize, &usize)| {
            is_same_line(&earlier.lines[**old], &later.lines[**new])
        };

        // A `when` line can match at any time.
        let conditional_pairs = old_conditional.iter().zip(&new_conditional);
        if old_conditional.len() != new_conditional.len()
            || !conditional_pairs.clone().all(|pair| is_same(&pair))
        {
            return None;
        }
        let common = old_timed.iter().zip(&new_timed).take_while(is_same).count();
        let timed_pairs = old_timed.iter().zip(&new_timed).take(common);
        let mut kept = vec![None; earlier.lines.len()];
        for (old, new) in conditional_pairs.chain(timed_pairs) {
            kept[*old] = Some(*new as u32);
        }
        // Lines that are due together are given in the order of the script, so that must stay.
        if !kept.iter().flatten().is_sorted() {
            return None;
        }

        let timed_line = |index: &usize| {
            let line = &later.lines[*index];
            Some((*index as u32, moment(line)?, line.command.clone()))
        };
        let added: Vec<TimedLine> = new_timed[common..].iter().filter_map(timed_line).collect();
        // A dropped line may have been given before its `+k`, at the end of a short instant. So the
        // runs part at the start of that instant.
        let first_dropped = old_timed.get(common).and_then(|index| moment(&earlier.lines[*index]));
        let first_dropped = first_dropped.map(|at| Moment::at(at.time));
        let first_added = added.first().map(|(_, at, _)| *at);
        let parting = first_dropped.into_iter().chain(first_added).min();
        let parting = parting.unwrap_or(Moment::end_of(MAX_TIME));
        Some(Revision { kept, added, parting })
    }

    /// Whether the later script has this line of the earlier one.
    pub(crate) fn keeps(&self, line: u32) -> bool {
        self.kept[line as usize].is_some()
    }

    /// The index of a kept line in the later script. No world or record has a dropped one.
    pub(crate) fn index_of(&self, line: u32) -> u32 {
        self.kept[line as usize].unwrap_or(line)
    }

    /// The first kept line whose index changes.
    pub(crate) fn first_moved(&self) -> Option<u32> {
        let mut indexes = (0..).zip(&self.kept);
        indexes.find(|(old, new)| new.is_some_and(|new| new != *old)).map(|(old, _)| old)
    }
}

/// The indexes of the `when` lines, and those of the others in the order in which they are given.
fn in_order(script: &Script) -> (Vec<usize>, Vec<usize>) {
    let moment_of = |index: &usize| moment(&script.lines[*index]);
    let (conditional, mut timed): (Vec<usize>, Vec<usize>) =
        (0..script.lines.len()).partition(|index| moment_of(index).is_none());
    timed.sort_by_key(moment_of);
    (conditional, timed)
}

fn moment(line: &Line) -> Option<Moment> {
    match line.trigger {
        Trigger::At(moment) => Some(moment),
        Trigger::When(_) => None,
    }
}

/// Comments never change a trace.
fn is_same_line(one: &Line, other: &Line) -> bool {
    one.trigger == other.trigger && one.command == other.command
}
