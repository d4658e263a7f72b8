//! The results of the checks at the current moment.

use dynamo_analysis::causality::Question;
use dynamo_explain::phrases::text::instant;
use dynamo_session::session::Transport;
use dynamo_session::shown::Shown;
use dynamo_session::trace::findings::{ChecksVerdict, Confirmation, FindingRow, Findings};
use dynamo_session::trace::problems;
use dynamo_sim::script::stopped_clocks;
use dynamo_sim::trace::EventId;
use dynamo_sim::trace::timeouts::Warnings;
use yew::prelude::*;

use crate::kit::slices::{Job, Then};
use crate::kit::tag;
use crate::kit::text::woven;
use crate::parts::{time, why};
use crate::state::shown::PanelProps;
use crate::state::store::{Dispatch, use_dispatch};
use gloo_timers::callback::Interval;

/// Milliseconds between the replays for two results.
const CONFIRM_EVERY: u32 = 100;

/// The verdict and the checks that need attention, with the others folded below. They are updated at
/// every event. A long run is read in parts.
#[component]
pub(crate) fn Checks(props: &PanelProps) -> Html {
    let shown = &props.shown;
    let dispatch = &use_dispatch();
    let findings = use_mut_ref(Findings::default);
    let again = use_force_update();
    let rows = findings.borrow_mut().at(&shown.run, &shown.view);
    let reads = rows.is_none();
    let timeouts =
        rows.as_ref().and_then(|_| findings.borrow().confirmed_timeouts(shown.view.moment));
    let store = dispatch.clone();
    let is_replaying = use_state_eq(|| false);
    use_effect_with((reads, *is_replaying), move |&(reads, replays)| {
        let step = move || {
            // A render reads the next part.
            let done = match reads {
                true => Confirmation::Found,
                false => findings.borrow_mut().confirm(store.session().player.is_playing()),
            };
            is_replaying.set(done == Confirmation::Replaying);
            if done == Confirmation::Found {
                again.force_update();
            }
            if done == Confirmation::Replaying { Then::Continue } else { Then::Yield }
        };
        let (job, timer) = match reads || replays {
            true => (Some(Job::start(step, || ())), None),
            false => (None, Some(Interval::new(CONFIRM_EVERY, move || _ = step()))),
        };
        move || drop((job, timer))
    });
    // This reads the whole trace, so it is repeated only once per simulated second.
    let now = shown.view.moment.time;
    let warnings = use_memo((shown.run.clone(), now.as_micros() / 1_000_000), |(run, _)| {
        let run = run.get();
        match run.script().setup.zones.is_empty() {
            true => Warnings::of_script(run.script()),
            false => Warnings::of(run.script(), run.trace(), now),
        }
    });
    let mut warnings = warnings.sentences(timeouts.as_deref());
    warnings.extend(stopped_clocks(shown.run.get().script()));
    warnings.extend(problems::cut_short(&shown.run));
    let list = |is_listed: &dyn Fn(&FindingRow) -> bool| {
        let listed = rows.iter().flatten().filter(|row| is_listed(row));
        html! { <ul class="plain findings">{ for listed.map(|row| finding(shown, dispatch, row)) }</ul> }
    };
    // An empty fold is only hidden, so that it stays open through playback.
    let fold = |status: &str, title: &str| {
        let count = rows.iter().flatten().filter(|row| row.status == status).count();
        html! {
            <details class="fold" hidden={count == 0}>
                <summary>{ format!("{title} ({count})") }</summary>
                { list(&|row| row.status == status) }
            </details>
        }
    };
    html! {
        <>
            if let Some(ChecksVerdict { status, title, detail }) = rows.as_deref().map(ChecksVerdict::of) {
                <p class="checks-verdict" data-status={status}><b>{ title }</b>{ " " }{ detail }</p>
            } else {
                <p class="checks-verdict" data-late="">{ "Checking the run …" }</p>
            }
            { for warnings.iter().map(|text| html! { <p class="error">{ text }</p> }) }
            { list(&FindingRow::needs_attention) }
            { fold("not-yet-due", "Too early to tell") }
            { fold("ok", "Holding so far") }
        </>
    }
}

fn finding(shown: &Shown, dispatch: &Dispatch, row: &FindingRow) -> Html {
    let (name, details) = match row.opening {
        Some(_) => (
            "Details and remedy",
            Html::from_iter([tag::hint(row.about), tag::hint(tag::with_code(&row.sentence))]),
        ),
        None => ("What it checks", tag::hint(row.about)),
    };
    html! {
        <li key={row.name} class="finding" data-check={row.name} data-status={row.status}>
            <p class="finding-head"><b>{ row.title }</b>if row.needs_attention() { <span class="pill">{ row.word }</span> }</p>
            <p>{ tag::with_code(row.opening.as_ref().unwrap_or(&row.sentence)) }</p>
            if !row.guilty.is_empty() {
                { tag::hint(woven(
                    [row.guilty.iter().map(|id| guilty(shown, dispatch, *id)).collect()],
                    |[events]| format!("Seen at {events}"),
                )) }
            }
            if row.status != "ok" { { tag::fold(name, details) } }
        </li>
    }
}

fn guilty(shown: &Shown, dispatch: &Dispatch, id: EventId) -> Html {
    let at = shown.run.get().trace().get(id).map(|record| record.moment.time).unwrap_or_default();
    let show = dispatch.clone();
    let onclick = Callback::from(move |_| show.dispatch(Transport::Show(id, None)));
    html! {
        <span key={id.0}>
            { tag::button("link", time(at), onclick) }{ " " }
            { why(dispatch, Question::Event(id), instant(at)) }{ " " }
        </span>
    }
}
