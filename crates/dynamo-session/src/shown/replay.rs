//! What an open replay shows of one command: both rings, both results, and how they differ.

use std::rc::Rc;

use dynamo_core::RequestId;
use dynamo_scene::Pick;
use dynamo_scene::words::{Tone, tone};
use dynamo_sim::View;
use dynamo_sim::trace::Ended;

use super::sight::{Magnifier, Sight};
use crate::document::replay::{Verdict, latency, returned};
use crate::selection::{Mode, Selection};
use crate::session::{Session, VALUES_STAY};
use crate::trace::flags;
use crate::trace::shared::SharedRun;
use crate::words::capital;

/// One command in both runs.
pub struct Comparison {
    /// What is special about it: `First difference`.
    pub heading: String,
    /// Its name on the time bar.
    pub label: String,
    /// How the runs differ, in one sentence.
    pub sentence: String,
    /// What the replay cannot show.
    pub note: Option<&'static str>,
    /// The user's run, then the replay.
    pub sides: [Side; 2],
    /// Whether a command precedes it, and whether one follows.
    pub neighbours: [bool; 2],
}

/// One run at the end of a command.
pub struct Side {
    /// Its name, with its settings.
    pub title: String,
    /// The result of the command's request. A wrong one has the tone of an unknown one.
    pub result: Option<(Tone, String)>,
    /// Its ring.
    pub sight: Sight,
}

impl Comparison {
    /// That of the open replay, once it is simulated.
    pub fn of(session: &Session) -> Option<Comparison> {
        let open = session.replay()?;
        let (replayed, verdict) = open.result.as_ref()?;
        let (turn, count) = (&replayed.turns[open.turn], replayed.turns.len());
        let difference = replayed.difference(turn);
        let is_opening = verdict.turn() == open.turn;
        let heading = match verdict {
            Verdict::Differs(_) if is_opening => "First difference".into(),
            Verdict::Same(_) if is_opening => "Same results".into(),
            _ => format!("Step {} of {count}", open.turn + 1),
        };
        let sentence = match (&difference, replayed.change_of_latency(turn)) {
            (Some(difference), _) if is_opening && difference.is_stored => {
                let change = replayed.change_of_latency(&replayed.turns[replayed.most_changed()]);
                let change = change.map(|change| format!(", but {change}")).unwrap_or_default();
                format!("In the replay, {}. No result differs{change}.", difference.clause)
            }
            (Some(difference), _) => format!("In the replay, {}.", difference.clause),
            (None, Some(change)) if is_opening => {
                format!("Only latencies change. At most, {change}.")
            }
            (None, None) if is_opening => "Both runs have the same results and latencies.".into(),
            (None, Some(change)) => format!("The result is the same. {}.", capital(&change)),
            (None, None) => "This step ends in the same way in both runs.".into(),
        };
        let key = difference.as_ref().and_then(|it| it.key.clone()).or(turn.key.clone());
        let selection = Selection::of(Mode::Key, key.or(session.selection.focus.clone()));
        let request = difference.and_then(|it| it.request).or(turn.requests.last().copied());
        let views = replayed.views(turn, selection.focus.as_ref()).map(Rc::new);
        let sides = [0, 1].map(|side| {
            let (run, view) = (&replayed.runs[side], &views[side]);
            let mut sight = Sight::new(run, view.clone(), run.events_at(view.moment), &selection);
            // A repair or a handoff may have followed the request, and would replace its arrows.
            sight.pick = request.filter(|id| view.requests.get(id).is_some()).map(Pick::Request);
            sight.magnifier = Magnifier::of(session, None);
            (sight.is_result, sight.has_shortcuts) = (true, false);
            let result = request.and_then(|id| result(run, view, id));
            Side { title: replayed.titles[side].clone(), result, sight }
        });
        Some(Comparison {
            heading,
            label: turn.label.clone(),
            sentence,
            note: replayed.has_stale_values().then_some(VALUES_STAY),
            sides,
            neighbours: [open.turn > 0, open.turn + 1 < count],
        })
    }
}

fn result(run: &SharedRun, view: &View, id: RequestId) -> Option<(Tone, String)> {
    let request = view.requests.get(&id)?;
    let (end, ended, _) = request.ended.as_ref()?;
    let took = latency(end.since(request.at));
    let flag = run.audit().flag(id, run.events_at(view.moment)).map(|flag| flag.anomaly);
    let text = match (ended, returned(view, id)) {
        (_, Some(versions)) => format!("Returned {versions} in {took}"),
        (Ended::Stored, _) => format!("Succeeded in {took}"),
        (Ended::Failed(_), _) => format!("Failed after {took}"),
        _ => format!("Unconfirmed after {took}"),
    };
    Some(match flag {
        Some(anomaly) => (Tone::Unknown, format!("{}. {text}", flags::title(anomaly))),
        None => (tone(ended), text),
    })
}
