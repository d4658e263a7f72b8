//! Decides whether an edited script revises the open document or starts a new one.

use std::mem::discriminant;

use dynamo_sim::history::{BranchTree, Place, Saved};
use dynamo_sim::script::{Line, Trigger};
use dynamo_sim::{Command, Script};

use super::Document;
use crate::course::outline::graded;
use crate::document::activity::Activity;

const TIMES_DECIDE: &str = "Commands run in the order of their times, not of their lines. \
    Change the times, or move a step under Share, Edit steps.";

/// The notice when a change leaves the other branches in the old document.
pub(crate) const BRANCHES_STAY: &str =
    "The other branches do not fit this change, so it starts a new document. Undo returns to them.";

/// What an edited script makes of a document.
pub(crate) struct Revised {
    /// The script, with the branches that fit it.
    pub saved: Saved,
    /// What it is part of.
    pub activity: Activity,
    /// Whether it replaces the document. Otherwise it is a new one.
    pub is_same: bool,
    /// What the user may not have expected.
    pub notice: Option<&'static str>,
}

fn is_in_order(script: &Script) -> bool {
    let times = script.lines.iter().filter_map(|line| match line.trigger {
        Trigger::At(moment) => Some(moment),
        Trigger::When(_) => None,
    });
    times.is_sorted()
}

/// Whether a line is the other one with a detail changed, such as its value, key or node.
fn resembles(new: &Line, old: &Line) -> bool {
    new.trigger == old.trigger
        && match (&new.command, &old.command) {
            (Command::Operation(new), Command::Operation(old)) => {
                new.key == old.key || new.kind == old.kind
            }
            (new, old) => discriminant(new) == discriminant(old),
        }
}

fn texts(script: &Script) -> impl Iterator<Item = &String> {
    script.about.iter().chain(script.lines.iter().flat_map(|it| &it.comments))
}

/// Whether a script was made from another one, and not pasted over it: it has the same title, the same
/// commands, or most of its commands and texts. A command with a changed detail counts half.
fn descends(new: &Script, old: &Script) -> bool {
    let is_kept = |line: &Line| new.lines.iter().any(|it| it.command == line.command);
    let (mut halves, mut all) = (0, old.lines.len());
    for line in &old.lines {
        halves += match is_kept(line) {
            true => 2,
            false => usize::from(new.lines.iter().any(|it| resembles(it, line))),
        };
    }
    for text in texts(old) {
        halves += 2 * usize::from(texts(new).any(|it| it == text));
        all += 1;
    }
    all == 0
        || halves + usize::from(new.lines.len() <= old.lines.len()) > all
        || new.lines.len() == old.lines.len() && old.lines.iter().all(is_kept)
        || old.title().is_some_and(|it| new.title() == Some(it))
}

impl Document {
    /// The tree in which the shown run has this script, unless the other branches do not fit it.
    pub(crate) fn with_branches(&self, script: Script) -> Option<(BranchTree, Place)> {
        let (tree, shown) = self.tree.rewritten(self.place, script)?;
        let saved = Saved { tree, shown, bookmark: None, recorded: None };
        // The parser knows whether the setup still allows their commands.
        saved.to_string().parse::<Saved>().is_ok().then_some((saved.tree, shown))
    }

    /// The result of replacing the script of the shown run, or all runs if it comes with branches.
    pub(crate) fn revised(&self, mut saved: Saved) -> Revised {
        if let Some(trunk) = graded::moved_to_end(saved.tree.trunk())
            && let Some((tree, _)) = saved.tree.rewritten(Place::Trunk, trunk)
        {
            saved.tree = tree;
        }
        let (old, mut new) = (self.tree.script(self.place), saved.script());
        let is_reordered = !is_in_order(&new) && is_in_order(&old);
        let is_revision = descends(&new, &old);
        if is_revision
            && saved.tree.branches().is_empty()
            && !self.tree.branches().is_empty()
            && let Some(whole) = self.with_branches(new.clone())
        {
            (saved.tree, saved.shown) = whole;
        }
        // The shown branch goes if it no longer differs from its parent.
        let shown = self.tree.branch(self.place);
        let mut others = self.tree.branches().iter().filter(|it| Some(*it) != shown);
        let has_all = others.all(|it| saved.tree.named(&it.name).is_some())
            && (shown.is_none()
                || !saved.tree.branches().is_empty()
                || new.lines == self.tree.trunk().lines);
        // An example stays that while its commands or its cluster do.
        let is_similar =
            !new.lines.is_empty() && (old.lines == new.lines || old.setup == new.setup);
        let activity = match &self.activity {
            Activity::Own => Activity::Own,
            Activity::Opened if is_revision && !old.lines.is_empty() => Activity::Opened,
            same @ (Activity::Chapter(..) | Activity::Example(_)) if is_similar => same.clone(),
            _ => Activity::of(&saved),
        };
        activity.mark_title(&mut new);
        if new.about != saved.tree.trunk().about {
            saved.tree = saved.tree.titled(new.about);
        }
        Revised {
            saved,
            is_same: is_revision && has_all && activity == self.activity,
            activity,
            notice: if has_all {
                is_reordered.then_some(TIMES_DECIDE)
            } else {
                Some(BRANCHES_STAY)
            },
        }
    }
}
