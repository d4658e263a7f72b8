//! The totals of a workload, the choice of a second run, and the health chart as a table or a file.

mod period;
mod same_run;
pub(crate) mod table;

use std::ops::RangeInclusive;
use std::rc::Rc;

use dynamo_check::audit::Unseen;
use dynamo_core::Versioning;
use dynamo_explain::phrases::text::instant;
use dynamo_lab::csv;
use dynamo_lab::health::{Interval, chart, describe};
use dynamo_lab::picture::time;
use dynamo_session::shown::health::{ADDED, Report};
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::Time;
use dynamo_sim::trace::EventId;
use yew::prelude::*;

use crate::adapters::{files, slides};
use crate::kit::tag;
use crate::platform::theme;
use crate::state::store::{Dispatch, use_dispatch};
use crate::state::surface::Surface;
use crate::totals::same_run::SameRun;

/// About how many responses of the period explain its siblings.
const SAMPLE: usize = 500;

/// The props of [`Totals`].
#[derive(PartialEq, Properties)]
pub(crate) struct TotalsProps {
    /// The health of the runs.
    pub report: Rc<Report>,
}

/// What clients have experienced in the counted period.
#[component]
pub(crate) fn Totals(TotalsProps { report }: &TotalsProps) -> Html {
    let dispatch = use_dispatch();
    let is_open = use_state_eq(|| false);
    let save = |name: &'static str, ending: &'static str, text: fn(&Report, &str) -> String| {
        let (dispatch, report) = (dispatch.clone(), report.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            let title = dispatch
                .session()
                .document
                .title()
                .map_or("Health".into(), |title| format!("Health: {title}"));
            let report = report.exported(&dispatch.session());
            dispatch.dispatch(files::save_text(&title, ending, &text(&report, &title)));
        });
        tag::button("button is-small", name, onclick)
    };
    let session = dispatch.session();
    let is_free = session.offers().spoilers && !report.is_added;
    let surface = Surface::of(&session);
    let has_menu = surface.chooses_period(&session) && !report.is_added && !surface.is_presenting;
    // The page around an embed seldom lets it write an image to the clipboard.
    let has_copy = has_menu && !surface.is_embed;
    let copy = {
        let dispatch = dispatch.clone();
        move |_: MouseEvent| slides::copy(&dispatch.session(), None, &dispatch)
    };
    let total = &report.shown_timeline().total;
    let period = total.start..=total.end;
    let siblings = is_free.then(|| why_siblings(session.pictured_run(), period)).flatten();
    let toggle = {
        let is_open = is_open.clone();
        Callback::from(move |_: MouseEvent| is_open.set(!*is_open))
    };
    html! {
        <section class="totals" aria-label="Totals">
            if has_menu || has_copy {
                <div class="totals-head">
                    if has_menu { <period::PeriodMenu report={report.clone()} /> }
                    if has_copy { <button type="button" class="button" title="Copy the picture and its figures as a slide" onclick={copy}>{ "Copy" }</button> }
                </div>
            }
            // Above the table, whose rows come and go.
            if surface.other_runs && !report.is_added { <SameRun document={session.document.clone()} /> }
            <div class="totals-figures">{ table::whole(report, period::caption(report, has_menu), &dispatch) }</div>
            if report.is_added { { tag::hint(ADDED) } }
            if let Some(siblings) = siblings { { tag::hint(siblings) } }
            <div class="totals-more">
                <button type="button" class="fold-button" aria-expanded={is_open.to_string()} onclick={toggle}>{ "More about the chart" }</button>
                if *is_open {
                    if !report.is_added { { tag::hint("Select a spike in the chart to open one of \
                        its requests with \"Why?\".") } }
                    if has_menu { { tag::hint("Select the name of a fault to count only its \
                        duration, and again to count the whole run.") } }
                    { tag::hint("A read can be stale only if it succeeds, and if its key had been written.") }
                    <div class="actions">
                        { save("Save SVG", "svg", |report, title| chart::svg(&report.runs, title, &theme::colour)) }
                        { save("Save CSV", "csv", |report, _| as_csv(report)) }
                    </div>
                    { for (0..report.runs.len()).map(|run| intervals(report, run, &dispatch)) }
                }
            </div>
        </section>
    }
}

/// The most common reason why the puts of a period have created siblings, if any has.
fn why_siblings(run: &SharedRun, period: RangeInclusive<Time>) -> Option<&'static str> {
    let (health, run) = (run.health(), run.get());
    if run.script().setup.config.versions == Versioning::Newest {
        return None;
    }
    let (mut unread, mut overlapping, mut partitioned) = (0, 0, 0);
    let responses = health.responses(*period.end());
    let responses = &responses[responses.partition_point(|it| it.time < *period.start())..];
    // With a power of two, a growing period keeps its sample, and so the sentence does not flicker.
    let stride = responses.len().div_ceil(SAMPLE).next_power_of_two();
    for response in responses.iter().step_by(stride) {
        for version in health.audit().concurrent(response.request) {
            match version.reason {
                Unseen::Partitioned => partitioned += 1,
                Unseen::Overlapping => overlapping += 1,
                _ => unread += 1,
            }
        }
    }
    Some(match unread.max(overlapping).max(partitioned) {
        0 => return None,
        most if most == partitioned => {
            "Keys get siblings mostly because both sides of the partition write them."
        }
        most if most == overlapping => {
            "Keys get siblings mostly because their puts overlap in time."
        }
        _ => {
            "Keys get siblings mostly because these clients put without having read the latest version. A put replaces only the versions that its client has seen."
        }
    })
}

/// The rows of all runs. Two runs are told apart by a last column.
fn as_csv(report: &Report) -> String {
    let mut all = Vec::new();
    for (name, timeline) in &report.runs {
        for (index, mut row) in timeline.rows().into_iter().enumerate() {
            row.extend(
                (report.runs.len() > 1).then(|| if index == 0 { "run" } else { name }.to_string()),
            );
            if index > 0 || all.is_empty() {
                all.push(row);
            }
        }
    }
    csv::document(&all)
}

/// The text equivalent of one run's chart. Its numbers open a request, as the bars do.
fn intervals(report: &Report, run: usize, dispatch: &Dispatch) -> Html {
    let (name, timeline) = &report.runs[run];
    let row = |it: &Interval| {
        let cell = |text: String, what: &str, response: Option<EventId>| match response
            .filter(|_| !report.is_added)
        {
            Some(id) => html! {
                <td><button type="button" class="link" aria-label={format!("{text} {what} from {}: why?", instant(it.start))}
                    onclick={dispatch.callback::<MouseEvent>(report.why(run, id))}>{ text }</button></td>
            },
            None => html! { <td>{ text }</td> },
        };
        let plain = |text: String| cell(text, "", None);
        let millis = |it: Option<u64>| it.map_or("–".into(), |it| time(it as f64));
        html! {
            <tr>
                <th scope="row">{ instant(it.start) }</th>
                { plain(it.counts[0].to_string()) }
                { cell(it.counts[1].to_string(), "stale", it.examples[0]) }
                { cell(it.counts[2].to_string(), "failed", it.examples[1]) }
                { plain(millis(it.percentile(500))) }
                { cell(millis(it.slowest.map(|it| it.0.as_micros())), "slowest", it.slowest.map(|it| it.1)) }
                { plain(it.stale_replicas.to_string()) }
                { plain(it.hints.to_string()) }
            </tr>
        }
    };
    let columns = ["From", "ok", "stale", "failed", "median", "slowest", "stale replicas", "hints"];
    html! {
        <>
            if run == 0 && !timeline.bands.is_empty() {
                <ul class="plain" aria-label="Faults and changes">
                    { for timeline.bands.iter().map(|it| html! { <li>{ describe(it) }</li> }) }
                </ul>
            }
            <table class="table totals-intervals">
                <caption>{ if report.runs.len() > 1 { name } else { "Health" } }</caption>
                <thead><tr>{ for columns.map(|it| html! { <th scope="col">{ it }</th> }) }</tr></thead>
                <tbody>{ for timeline.intervals.iter().map(row) }</tbody>
            </table>
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_siblings_of_traffic_are_explained_by_what_made_them() {
        for (setup, lines, cause) in [
            ("", "workload clients=3 rate=10 reads=0 keys=1", Some("without having read")),
            ("", "workload clients=3 rate=30 reads=1 keys=5", None),
            ("versions=lww", "workload clients=3 rate=10 reads=0 keys=1", None),
            ("", "c1 put k a\nat 0s c2 put k b", Some("overlap")),
            (
                "",
                "cut n1 n2 c1 from n3 n4 n5 c2\nat 0s c1 put k a\nat 500ms c2 put k b",
                Some("partition"),
            ),
        ] {
            let script = format!("dynamo 1\nsetup nodes=5 w=1 {setup}\nat 0s {lines}\nuntil 1s\n");
            let run = SharedRun::play(script.parse().expect("a script"));
            let why = why_siblings(&run, Time(0)..=Time(1_000_000));
            assert_eq!(
                why.map(|it| it.contains(cause.unwrap_or("?"))),
                cause.map(|_| true),
                "{lines}: {why:?}"
            );
        }
    }

    #[test]
    fn the_cause_of_siblings_is_that_of_the_counted_period() {
        let script = "dynamo 1\nsetup nodes=5 w=1\nat 0s cut n1 n2 c1 from n3 n4 n5 c2\n\
                      at 0s c1 put k a\nat 1s c2 put k b\nat 2s heal\n\
                      at 3s workload clients=2 rate=200 reads=1 keys=5 length=1s\nuntil 5s\n";
        let run = SharedRun::play(script.parse().expect("a script"));
        let end = Time(5_000_000);
        let whole = why_siblings(&run, Time(0)..=end);
        assert!(whole.is_some_and(|cause| cause.contains("partition")), "{whole:?}");
        assert_eq!(why_siblings(&run, Time(2_000_000)..=end), None);
    }
}
