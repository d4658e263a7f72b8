//! Applies an edited script. What cannot be a revision of the open document becomes a new one.

use dynamo_sim::script::Trigger;
use dynamo_sim::{Command, Place, Saved, Script, Tree};

use super::Session;
use crate::run::document::Edit;
use crate::run::document::activity::Activity;

const TIMES_DECIDE: &str = "Commands run in the order of their times, not of their lines. \
    Change the times, or move a step with Edit steps.";

pub(super) const BRANCHES_STAY: &str =
    "The other branches do not fit this change, so it starts a new document. Undo returns to them.";

fn is_in_order(script: &Script) -> bool {
    let times = script.lines.iter().filter_map(|line| match line.trigger {
        Trigger::At(moment) => Some(moment),
        Trigger::When(_) => None,
    });
    times.is_sorted()
}

/// Whether a script was made from another one, and not pasted over it.
fn descends(new: &Script, old: &Script) -> bool {
    let is_kept = |command: &Command| new.lines.iter().any(|it| it.command == *command);
    let kept = old.lines.iter().filter(|it| is_kept(&it.command)).count();
    old.lines.is_empty()
        || 2 * kept > old.lines.len()
        || old.title().is_some_and(|it| new.title() == Some(it))
}

impl Session {
    /// The tree in which the shown run has this script, unless the other branches do not fit it.
    pub(super) fn with_branches(&self, script: Script) -> Option<(Tree, Place)> {
        let (tree, shown) = self.document.tree.rewritten(self.document.place, script)?;
        let saved = Saved { tree, shown, bookmark: None, recorded: None };
        // The parser knows whether the setup still allows their commands.
        saved.to_string().parse::<Saved>().is_ok().then_some((saved.tree, shown))
    }

    /// Replaces the script of the shown run, or all runs if it comes with branches.
    pub(super) fn edit(&mut self, mut saved: Saved) {
        let document = self.document.clone();
        let (old, mut new) = (document.tree.script(document.place), saved.script());
        let is_reordered = !is_in_order(&new) && is_in_order(&old);
        let is_revision = descends(&new, &old);
        if is_revision
            && saved.tree.branches().is_empty()
            && !document.tree.branches().is_empty()
            && let Some(whole) = self.with_branches(new.clone())
        {
            (saved.tree, saved.shown) = whole;
        }
        // The shown branch goes if it no longer differs from its parent.
        let shown = document.tree.branch(document.place);
        let mut others = document.tree.branches().iter().filter(|it| Some(*it) != shown);
        let has_all = others.all(|it| saved.tree.named(&it.name).is_some())
            && (shown.is_none()
                || !saved.tree.branches().is_empty()
                || new.lines == document.tree.trunk().lines);
        // An example stays that while its commands or its cluster do.
        let is_similar =
            !new.lines.is_empty() && (old.lines == new.lines || old.setup == new.setup);
        let activity = match &document.activity {
            Activity::Own => Activity::Own,
            Activity::Opened if is_revision && !old.lines.is_empty() => Activity::Opened,
            same @ (Activity::Chapter(..) | Activity::Example(_)) if is_similar => same.clone(),
            _ => Activity::of(&saved),
        };
        activity.mark_title(&mut new);
        if new.about != saved.tree.trunk().about {
            saved.tree = saved.tree.titled(new.about);
        }
        let is_same = is_revision && has_all && activity == document.activity;
        self.open_work(saved, activity);
        if is_same {
            self.document_mut().identity_mut().handle = document.identity.handle;
            self.note_own();
        }
        if self.notice.is_none() && !has_all {
            self.say(BRANCHES_STAY.into(), false);
        } else if self.notice.is_none() && is_reordered {
            self.say(TIMES_DECIDE.into(), false);
        }
    }

    /// Starts a new document with a run that the user has made.
    pub(super) fn open_as_new(&mut self, saved: Saved) {
        self.open_work(saved, if self.is_own() { Activity::Own } else { Activity::Opened });
    }

    fn open_work(&mut self, saved: Saved, activity: Activity) {
        self.open(saved, activity.clone());
        self.change(Edit::Adopt(activity, self.opened));
        self.document_mut().identity_mut().is_work = true;
    }
}
