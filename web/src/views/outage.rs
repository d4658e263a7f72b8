//! The keys at risk during a fault, and for how many of them a put and a get would work.

use dynamo_analysis::overview::{Inventory, Outage, Placement, Prediction, Predictions, Risk};
use dynamo_core::{Key, RequestId, Strictness};
use dynamo_explain::phrases::overview::{refuge_words, working_keys};
use dynamo_scene::palette::risk_class;
use dynamo_session::commands::quorum::counted_replicas;
use dynamo_session::session::{Action, Select, UserInput};
use dynamo_sim::script::{OperationCommand, OperationKind, Setting};
use dynamo_sim::{Command, View, english};
use strum::VariantArray;
use yew::prelude::*;

use super::bar::bar;
use crate::kit::fields::NumberChoice;
use crate::kit::hooks::focus_first;
use crate::kit::lock::for_command;
use crate::kit::tag;
use crate::parts::quorum_mode::QuorumMode;
use crate::state::store::Dispatch;
use crate::words::{R_LABEL, W_LABEL};

const MODES: [Strictness; 2] = [Strictness::Sloppy, Strictness::Strict];

/// The ways in which a request does not work, the most surprising first.
const PROBLEMS: [(Prediction, &str); 4] = [
    (Prediction::NotFound, "wrongly answers “not found”"),
    (Prediction::Stale, "returns a stale value"),
    (Prediction::Fails, "cannot reach its quorum"),
    (Prediction::Uncertain, "depends on which nodes respond first"),
];

/// Both tables, or nothing if there is no fault.
pub(crate) fn outage(view: &View, placement: &Placement, dispatch: &Dispatch) -> Html {
    let Some(outage) = &placement.outage else { return Html::default() };
    let inventory = &placement.inventory;
    html! { <div class="outage">{ risks(view, inventory, outage, dispatch) }{ working(view, inventory, outage, dispatch) }</div> }
}

/// A button that shows a key in One key, and may then send a request.
fn button(
    dispatch: &Dispatch,
    class: &'static str,
    text: String,
    name: Option<String>,
    key: &Key,
    then: Option<OperationCommand>,
) -> Html {
    let (dispatch, key, title) = (dispatch.clone(), key.clone(), format!("For example, {key}"));
    let onclick = Callback::from(move |_: MouseEvent| {
        // The button disappears with its view.
        focus_first("#view");
        let mut actions = vec![Select::Focus(key.clone()).into()];
        actions.extend(then.clone().map(|request| Action::InTurn(UserInput::Request(request))));
        dispatch.dispatch_together(actions);
    });
    html! { <button type="button" {class} {title} aria-label={name} {onclick}>{ text }</button> }
}

/// A cell with a count, which leads to a key if there is one. Several cells can have the same
/// number, so the button's name also says what is counted.
fn count(dispatch: &Dispatch, text: String, counted: &str, key: Option<&Key>) -> Html {
    let name = format!("{text} ({counted})");
    let content = match key {
        Some(key) => button(dispatch, "link", text, Some(name), key, None),
        None => text.into(),
    };
    html! { <td>{ content }</td> }
}

fn row(key: usize, name: String, [first, second]: [Html; 2]) -> Html {
    html! { <tr key={key}><th scope="row">{ name }</th>{ first }{ second }</tr> }
}

fn risks(view: &View, inventory: &Inventory, outage: &Outage, dispatch: &Dispatch) -> Html {
    let (n, mut rows) = (view.ring.replicas(view.founding.n()), Vec::new());
    let most = Risk::VARIANTS.iter().fold(0, |most, it| outage.count(*it).max(most));
    for &risk in Risk::VARIANTS {
        let keys = outage.count(risk);
        let name = match risk {
            Risk::Lost if keys > 0 => "lost for good".into(),
            Risk::Stranded if keys > 0 => format!("only {}", refuge_words(outage)),
            Risk::Unreachable => "none".into(),
            Risk::Stale if keys > 0 => "only stale".into(),
            Risk::One if n > 1 => "1".into(),
            Risk::Reduced if n == 3 => "2".into(),
            Risk::Reduced if n > 3 => format!("2 to {}", n - 1),
            Risk::Full if outage.counts_hints => n.to_string(),
            Risk::Full => format!("all {n}"),
            _ => continue,
        };
        let counted = format!("copies: {name}");
        let count = count(dispatch, keys.to_string(), &counted, outage.example(inventory, risk));
        // Rows come and go during playback, and the others keep their buttons.
        rows.push(row(risk as usize, name, [bar(risk_class(risk), keys, most), count]));
    }
    let title = match outage.is_partition {
        true => format!("Keys by copies that {} can reach", outage.client),
        false => "Keys by copies that are up".into(),
    };
    let title = if outage.counts_hints { title + ", hints included" } else { title };
    html! { <table class="load risks"><caption>{ title }</caption><tbody>{ for rows }</tbody></table> }
}

fn working(view: &View, inventory: &Inventory, outage: &Outage, dispatch: &Dispatch) -> Html {
    let (all, mode) = (outage.availability(view, inventory), view.settings.strictness);
    let ((requested, r, w), n) = (view.quorum().into(), view.ring.replicas(view.founding.n()));
    let find = |of: &Predictions, wanted| {
        Some(&inventory.spokes[of.0.iter().position(|it| *it == wanted)?].key)
    };
    let cells = |request: &str, by_mode: &[Predictions; 2]| {
        [0, 1].map(|column| {
            let predictions = &by_mode[column];
            let example =
                find(predictions, Prediction::Works).or(find(predictions, Prediction::Uncertain));
            let counted = format!("a {} {request} works", MODES[column]);
            count(dispatch, working_keys(predictions), &counted, example)
        })
    };
    let head = |it: Strictness| {
        let (class, on) = if it == mode { ("is-on", " (on)") } else { ("", "") };
        html! { <th scope="col" {class}>{ format!("{it}{on}") }</th> }
    };
    let column = usize::from(matches!(mode, Strictness::Strict | Strictness::Local));
    let (mut notes, mut example) = (String::new(), None);
    if requested != n {
        notes = format!("N stays {n} until every node has agreed to {requested}. ");
    }
    if all.puts[0].count(Prediction::Works) > all.puts[1].count(Prediction::Works) {
        notes += "In a sloppy quorum, fallback nodes stand in for replicas. ";
    }
    if all.puts[0].count(Prediction::Uncertain) > 0 {
        notes += "A put may time out before it has found enough nodes. ";
    }
    // The button follows the last sentence.
    for (problem, words) in PROBLEMS.into_iter().rev() {
        if let Some(key) = find(&all.gets[column], problem) {
            let keys = english::counted(all.gets[column].count(problem), "key");
            notes += &format!("For {keys}, a {} get {words}. ", MODES[column]);
            example = Some(key);
        }
    }
    let get = example.map(|key| {
        let request = OperationCommand {
            request: RequestId { client: outage.client, operation: 0 },
            kind: OperationKind::Get { not_found: None },
            key: key.clone(),
            via: None,
            needed: None,
            strictness: Some(MODES[column]).filter(|it| *it != mode),
        };
        for_command(button(dispatch, "button", "Get one of them".into(), None, key, Some(request)))
    });
    let send = dispatch.clone();
    let is_free = dispatch.session().offers().shortcuts;
    let set = Callback::from(move |it| send.dispatch(Action::in_turn(Command::Set(it))));
    let most = counted_replicas(view, mode, n.min(requested));
    let choice = |label: &'static str, about: &'static str, now: u8, setting: fn(u8) -> Setting| {
        html! { <NumberChoice {label} {about} {now} {most} on_choose={set.reform(setting)} /> }
    };
    html! {
        <>
            <table class="load working">
                <caption>{ format!("Keys that work now, of {}", outage.risks.len()) }</caption>
                <thead><tr><td />{ head(MODES[0]) }{ head(MODES[1]) }</tr></thead>
                <tbody>
                    { row(0, format!("put, W = {w}"), cells("put", &all.puts)) }
                    { row(1, format!("fresh get, R = {r}"), cells("get", &all.gets)) }
                </tbody>
            </table>
            <div class="outage-controls" hidden={!is_free}>
                <div class="quorum-numbers">{ choice("R", R_LABEL, r, Setting::R) }{ choice("W", W_LABEL, w, Setting::W) }</div>
                { QuorumMode::of(view).html(dispatch) }
            </div>
            { tag::hint(notes) }
            <div class="outage-controls" hidden={!is_free}>{ get.unwrap_or_default() }</div>
        </>
    }
}
