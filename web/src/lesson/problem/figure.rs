//! The ring of a practice problem: as it is asked, and with its answer marked on it.

use std::cell::Cell;

use dynamo_core::NodeId;
use dynamo_lessons::practice::{Figure, PracticeProblem, Solution};
use dynamo_session::course::study::Study;
use dynamo_session::session::Session;
use yew::prelude::*;

/// The radius of the ring, in the units of the picture.
const RADIUS: u32 = 116;

/// What is marked on a ring.
#[derive(Default)]
struct Answer {
    /// The positions of the tokens and keys that belong to it.
    positions: Vec<usize>,
    /// The position of a fallback's token.
    fallback: Option<usize>,
    /// The position at which a walk begins, and its length.
    walk: Option<(usize, usize)>,
    /// The lines in the middle.
    lines: Vec<String>,
}

/// Only what the statement gives: unlike the picture of the run, it marks no range and no replica.
pub(super) fn question(problem: &PracticeProblem) -> Option<Html> {
    // With N, the ring has every given, also once the statement has scrolled away.
    let lines = vec![format!("N = {}", problem.script.setup.quorum.n())];
    let label = "The tokens and keys of the statement on a ring".into();
    Some(ring(problem.figure.as_ref()?, &Answer { lines, ..Answer::default() }, label))
}

/// The ring of the open problem, for the stage, which has no run until the problem is answered.
pub(crate) fn asked(session: &Session) -> Html {
    let ring = session.document.lesson().and_then(Study::problem).and_then(question);
    html! { if let Some(ring) = ring { <div class="problem-asked">{ ring }</div> } }
}

/// The ring of the open problem with the answer, once that is given. A small stage shows it in
/// place of the run, whose nodes, ranks and positions would all look alike there, unless the
/// student replays that.
#[hook]
pub(crate) fn use_answered(session: &Session) -> Option<Html> {
    let is_replayed = use_replay(session);
    if session.is_asking() || session.is_lecture() {
        return None;
    }
    let ring = answered(session.document.lesson()?)?;
    // `practice.css` simplifies the picture of a run that is replayed on a small stage.
    let class = if is_replayed { "problem-replayed" } else { "problem-answered" };
    Some(html! { <div {class}>{ ring }</div> })
}

/// Whether the student has taken over the run. It first plays by itself, and pauses or goes back only
/// on request.
#[hook]
fn use_replay(session: &Session) -> bool {
    let step = session.document.lesson().map(|study| study.step);
    let now = session.playhead().time;
    let before = use_mut_ref(|| now).replace(now);
    let is_taken_over = use_memo(step, |_| Cell::new(false));
    if now >= session.document.run.horizon() {
        is_taken_over.set(false);
    } else if now < before || !session.player.is_playing() {
        is_taken_over.set(true);
    }
    is_taken_over.get()
}

fn answered(study: &Study) -> Option<Html> {
    let (_, problem) = study.practice.as_ref()?.problems.get(study.step)?;
    let figure = problem.figure.as_ref()?;
    let answer = match figure.solution.as_ref()? {
        Solution::Walk { primaries, fallback } => walk(figure, primaries, *fallback),
        Solution::Moves { is_join, others } => moves(figure, *is_join, others),
    };
    let label = format!("The ring of the problem with its answer: {}", answer.lines.join("; "));
    Some(ring(figure, &answer, label))
}

/// The walk from the key to the first token of each primary and of the fallback.
fn walk(figure: &Figure, primaries: &[NodeId], holder: Option<NodeId>) -> Answer {
    let start = figure.keys.first().map_or(0, |(position, _)| *position);
    let distance = |position: &usize| (position + 100 - start) % 100;
    let first_token = |wanted: NodeId| {
        let own = figure.tokens.iter().filter(|(_, node)| *node == wanted);
        own.map(|(position, _)| *position).min_by_key(distance)
    };
    let positions: Vec<usize> = primaries.iter().copied().filter_map(first_token).collect();
    let fallback = holder.and_then(first_token);
    let length = positions.iter().chain(&fallback).map(distance).max().unwrap_or(0);
    let names: Vec<String> = primaries.iter().map(NodeId::to_string).collect();
    let mut lines = vec![names.join(", ")];
    lines.extend(holder.map(|node| format!("hint on {node}")));
    Answer { positions, fallback, walk: Some((start, length)), lines }
}

/// The keys that a membership change moves.
fn moves(figure: &Figure, is_join: bool, others: &[Option<NodeId>]) -> Answer {
    let direction = if is_join { "from" } else { "to" };
    let mut answer = Answer::default();
    for ((position, key), other) in figure.keys.iter().zip(others) {
        if let Some(other) = other {
            answer.positions.push(*position);
            answer.lines.push(format!("{key} {direction} {other}"));
        }
    }
    answer
}

fn ring(figure: &Figure, answer: &Answer, label: String) -> Html {
    // The parts are rotated about the centre, and then upright again.
    let at = |position: usize, radius: u32| {
        let angle = position as f64 * 3.6;
        format!("rotate({angle:.1}) translate(0 -{radius}) rotate(-{angle:.1})")
    };
    let number = |position: usize| html! { <text class="is-position" transform={at(position, 142)}>{ position }</text> };
    let role = |position: usize| match answer.positions.contains(&position) {
        true => Some("is-answer"),
        false => (answer.fallback == Some(position)).then_some("is-fallback"),
    };
    let (marked, word) = figure.marked;
    let token = |&(position, node): &(usize, NodeId)| {
        html! {
            <>
                <g class={classes!("is-token", (node == marked).then_some("is-marked"), role(position))} transform={at(position, RADIUS)}>
                    <circle r="13" /><text>{ node.to_string() }</text>
                </g>
                { number(position) }
            </>
        }
    };
    let key = |(position, key): &(usize, String)| {
        html! {
            <g class={classes!("is-key", role(*position))}>
                <path d="M0 -7 7 0 0 7 -7 0Z" transform={at(*position, RADIUS)} />
                <text transform={at(*position, 90)}>{ key }</text>
                { number(*position) }
            </g>
        }
    };
    let line = |(index, text): (usize, &String)| html! { <text y={(12 + 20 * index).to_string()}>{ text }</text> };
    let lines: Vec<String> =
        std::iter::once(format!("{marked} {word}")).chain(answer.lines.iter().cloned()).collect();
    html! {
        <svg class="problem-ring" viewBox="-155 -155 310 310" role="img" aria-label={label}>
            <circle r={RADIUS.to_string()} />
            if let Some((start, length)) = answer.walk {
                // A circle begins at three o'clock.
                <circle class="is-walk" r={RADIUS.to_string()} pathLength="100" stroke-dasharray={format!("{length} 100")}
                    transform={format!("rotate({:.1})", start as f64 * 3.6 - 90.0)} />
            }
            <g transform={format!("translate(0 -{})", 10 * answer.lines.len())}>
                <text class="is-position" y="-12">{ "clockwise ↻" }</text>
                { for lines.iter().enumerate().map(line) }
            </g>
            { for figure.tokens.iter().map(token) }
            { for figure.keys.iter().map(key) }
        </svg>
    }
}
