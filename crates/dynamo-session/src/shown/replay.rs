//! What an open replay shows of one command: both rings, both results, and how they differ.

use std::rc::Rc;

use dynamo_analysis::account::Account;
use dynamo_analysis::overview::Mode;
use dynamo_analysis::pick::Pick;
use dynamo_analysis::replies;
use dynamo_core::RequestId;
use dynamo_explain::phrases::flags::anomaly_title;
use dynamo_explain::phrases::{Tone, setback, tone};
use dynamo_sim::trace::Ended;
use dynamo_sim::{View, english};

use super::ring_data::{Magnifier, RingData};
use crate::document::replay::{Difference, ReplayVerdict, Replayed, latency, returned};
use crate::selection::Selection;
use crate::session::Session;
use crate::trace::shared::SharedRun;

/// What a replay cannot do for the user.
const VALUES_STAY: &str = "Puts keep the values that you typed, whatever their client has read.";

/// One command in both runs.
pub struct Comparison {
    /// What is special about it: `First difference`.
    pub heading: String,
    /// Its name on the time bar.
    pub label: String,
    /// How the runs differ, in one sentence.
    pub sentence: String,
    /// What the replay leaves as it was.
    pub note: Option<String>,
    /// The request for which the menu offers other settings.
    pub request: Option<RequestId>,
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
    pub sight: RingData,
}

impl Comparison {
    /// The comparison of the open replay, once it is simulated.
    pub fn of(session: &Session) -> Option<Comparison> {
        let open = session.overlays.replay()?;
        let (replayed, verdict) = open.result.as_ref()?;
        let (turn, count) = (&replayed.turns[open.turn], replayed.turns.len());
        let difference = replayed.difference(turn);
        let (heading, sentence) = match replayed.asked_turn() {
            Some(asked) if asked == open.turn => answer(replayed, verdict, asked, &difference),
            None if verdict.turn() == open.turn => opening(replayed, verdict, &difference),
            _ => (
                format!("Step {} of {count}", open.turn + 1),
                step(replayed, open.turn, &difference),
            ),
        };
        let key = difference.as_ref().and_then(|it| it.key.clone()).or(turn.key.clone());
        let selection = Selection::of(Mode::Key, key.or(session.selection.focus.clone()));
        let about = difference.and_then(|it| it.request).or(replayed.request_at(open.turn));
        let request = about.filter(|id| turn.requests.contains(id));
        let views = replayed.views(turn, selection.focus.as_ref()).map(Rc::new);
        let sides = [0, 1].map(|side| {
            let (run, view) = (&replayed.runs[side], &views[side]);
            let unrepaired = request.and_then(|id| before_repair(run, view, id));
            let drawn = unrepaired.map_or_else(|| view.clone(), Rc::new);
            let events = run.events_at(drawn.moment);
            let mut sight = RingData::new(run, drawn, events, &selection);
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
            note: note(replayed, request),
            request: about,
            sides,
            neighbours: [open.turn > 0, open.turn + 1 < count],
        })
    }
}

/// The heading and the sentence for the request that the user has asked about.
fn answer(
    replayed: &Replayed,
    verdict: &ReplayVerdict,
    index: usize,
    difference: &Option<Difference>,
) -> (String, String) {
    let change = match difference {
        Some(difference) if !difference.is_stored => {
            return (
                "Your result changes".into(),
                format!("In the replay, {}.", difference.clause),
            );
        }
        Some(difference) => Some(difference.clause.clone()),
        None => replayed.change_of_latency(&replayed.turns[index]),
    };
    let mut sentence = match change {
        Some(change) => format!("The result is the same, but in the replay {change}."),
        None => {
            with_reason("The result is the same.", replayed, replayed.what_if.request.as_slice())
        }
    };
    if let ReplayVerdict::Differs(first) = *verdict
        && first != index
    {
        sentence +=
            &format!(" The runs differ at step {}, {}.", first + 1, replayed.turns[first].label);
    }
    ("Same result".into(), sentence)
}

/// The heading and the sentence for the opening turn of a replay that is about no request.
fn opening(
    replayed: &Replayed,
    verdict: &ReplayVerdict,
    difference: &Option<Difference>,
) -> (String, String) {
    let change = || replayed.change_of_latency(&replayed.turns[replayed.most_changed()]);
    let sentence = match difference {
        Some(difference) if difference.is_stored => {
            let change = change().map(|change| format!(", but {change}")).unwrap_or_default();
            format!("In the replay, {}. No result differs{change}.", difference.clause)
        }
        Some(difference) => format!("In the replay, {}.", difference.clause),
        None => match change() {
            Some(change) if matches!(verdict, ReplayVerdict::Latency(_)) => {
                format!("No result differs, but in the replay {change}.")
            }
            Some(change) => format!("Only latencies change. At most, {change}."),
            None => {
                let all = Vec::from_iter(replayed.turns.iter().flat_map(|it| it.requests.clone()));
                with_reason("Both runs have the same results and latencies.", replayed, &all)
            }
        },
    };
    let heading = match verdict {
        ReplayVerdict::Differs(_) => "First difference",
        ReplayVerdict::Latency(_) | ReplayVerdict::Same(_) => "Same results",
    };
    (heading.into(), sentence)
}

/// Adds why nothing differs for some requests.
fn with_reason(sentence: &str, replayed: &Replayed, requests: &[RequestId]) -> String {
    match replayed.reason_for_sameness(requests) {
        Some(reason) => format!("{sentence} {reason}"),
        None => sentence.into(),
    }
}

/// The view in which the nodes of a wrong get still have what they replied, if they have been
/// repaired since.
fn before_repair(run: &SharedRun, end: &View, get: RequestId) -> Option<View> {
    run.audit().flag(get, run.events_at(end.moment))?;
    let played = run.get();
    let account = Account::of(played.trace(), end, get).filter(Account::is_get)?;
    let mut view = played.view_at(replies::moment(&played, end, &account, run.start())?);
    // Both rings name the versions alike.
    view.minted = end.minted.clone();
    Some(view)
}

/// The sentence for any other turn.
fn step(replayed: &Replayed, index: usize, difference: &Option<Difference>) -> String {
    match (difference, replayed.change_of_latency(&replayed.turns[index])) {
        (Some(difference), _) => format!("In the replay, {}.", difference.clause),
        (None, Some(change)) => {
            format!("The result is the same. {}.", english::capitalized(&change))
        }
        (None, None) => "This step ends in the same way in both runs.".into(),
    }
}

fn note(replayed: &Replayed, shown: Option<RequestId>) -> Option<String> {
    // The replay's script has the options that are left after a lower N.
    let exception = replayed.what_if.exception(replayed.runs[1].get().script(), shown);
    let values = replayed.has_stale_values().then(|| VALUES_STAY.to_string());
    [exception, values].into_iter().flatten().reduce(|first, second| format!("{first} {second}"))
}

fn result(run: &SharedRun, view: &View, id: RequestId) -> Option<(Tone, String)> {
    let request = view.requests.get(&id)?;
    let (end, ended, _) = request.ended.as_ref()?;
    let took = latency(end.since(request.at));
    let flag = run.audit().flag(id, run.events_at(view.moment)).map(|flag| flag.anomaly);
    let text = match (ended, returned(view, id)) {
        (_, Some(versions)) => format!("Returned {versions} in {took}"),
        (Ended::Stored, _) => format!("Succeeded in {took}"),
        _ => format!("{} after {took}", english::capitalized(setback(ended)?)),
    };
    Some(match flag {
        Some(anomaly) => (Tone::Unknown, format!("{}. {text}", anomaly_title(anomaly))),
        None => (tone(ended), text),
    })
}
