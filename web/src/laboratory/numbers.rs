//! The numbers of a chart as a table, and published ones beside ours.

use dynamo_lab::experiment::name;
use dynamo_lab::measure::Measure;
use dynamo_lab::picture::{Picture, combination, percent, time};
use dynamo_lab::questions::Published;
use dynamo_lab::result::CellResult;
use yew::prelude::*;

use crate::kit::tag;

const COMPARISON_TITLE: &str = "Comparison with published results";

/// Every point with what stands there.
pub(crate) fn numbers(picture: &Picture) -> Html {
    html! {
        <table class="table">
            <caption class="hidden">{ "Data table" }</caption>
            <thead><tr><th scope="col">{ "Series" }</th><th scope="col">{ "Point" }</th></tr></thead>
            <tbody>
                { for picture.chart.lines.iter().flat_map(|line| line.marks.iter().map(|mark| html! {
                    <tr>
                        <th scope="row">{ &line.name }</th>
                        <td>{ &mark.title }</td>
                    </tr>
                })) }
            </tbody>
        </table>
    }
}

/// A row for each combination that was published, too.
pub(crate) fn published(results: &[CellResult], theirs: &[Published]) -> Html {
    let rows = theirs.iter().filter_map(|it| {
        let ours = results.iter().find(|result| name(&result.cell) == it.cell)?;
        let took = |measure, theirs: u64| {
            let point = ours.of(measure).estimate(999)?;
            let ours = point.value.map_or("∞".into(), |value| time(value as f64));
            Some(format!("{ours} / {}", time(theirs as f64)))
        };
        let fresh = it.fresh.map(|fresh| {
            let stale = ours.stale_after(fresh);
            format!("{}: {} stale", time(fresh as f64), stale.map_or("–".into(), percent))
        });
        Some(html! {
            <tr key={it.cell}>
                <th scope="row">{ combination(&ours.cell) }</th>
                <td>{ took(Measure::Get, it.get) }</td>
                <td>{ took(Measure::Put, it.put) }</td>
                if let Some(fresh) = fresh { <td>{ fresh }</td> }
            </tr>
        })
    });
    let rows: Vec<Html> = rows.collect();
    if rows.is_empty() {
        return html! {};
    }
    html! {
        <section>
            { tag::heading(COMPARISON_TITLE) }
            <div class="scroll-x"><table class="table">
                <caption class="hidden">{ COMPARISON_TITLE }</caption>
                <thead><tr>
                    <th scope="col">{ "Combination" }</th>
                    <th scope="col">{ "Reads, p99.9" }</th>
                    <th scope="col">{ "Writes, p99.9" }</th>
                    if theirs.iter().any(|it| it.fresh.is_some()) { <th scope="col">{ "Consistent after" }</th> }
                </tr></thead>
                <tbody>{ for rows }</tbody>
            </table></div>
            { tag::hint("Simulated / published. Crosses in the chart mark published values.") }
        </section>
    }
}
