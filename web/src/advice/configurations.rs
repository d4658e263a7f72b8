//! The sortable table of all configurations.

use dynamo_lab::tune::{AdviceRow, Aspect, Figure, Figures, Rating, TuneInput, Tuning};
use itertools::Itertools;
use yew::prelude::*;

/// The columns before the figures.
const VERDICT: usize = 0;
const CONFIGURATION: usize = 1;

/// `order` is twice the sorted column, plus one if it is descending. `on_watch` is told the trial
/// whose run to open.
pub(super) fn table(
    tuning: &Tuning,
    order: &UseStateHandle<usize>,
    on_watch: &Callback<(usize, Aspect)>,
) -> Html {
    let percentile = tuning.inputs().text(TuneInput::Percentile);
    let (read, write) = (format!("Read p{percentile}"), format!("Write p{percentile}"));
    let titles = [
        "Configuration",
        "Verdict",
        &read,
        &write,
        "Failed requests",
        "Stale reads",
        "Lost writes per run",
    ];
    let (sorted_by, is_descending) = (**order / 2, **order % 2 == 1);
    let heading = |(title, column): (&str, usize)| {
        let direction = if is_descending { "descending" } else { "ascending" };
        let (order, next) =
            (order.setter(), 2 * column + usize::from(column == sorted_by && !is_descending));
        html! {
            <th scope="col" aria-sort={(column == sorted_by).then_some(direction)}>
                <button type="button" onclick={move |_| order.set(next)}>{ title }</button>
            </th>
        }
    };
    let body = |row: &AdviceRow| {
        let trial = row.trial;
        let name = row.configuration.name_with_copies(tuning.inputs());
        let watched = (row.trial_index, Aspect::Failures);
        let onclick = on_watch.reform(move |_| watched);
        html! {
            <tbody key={row.configuration.text()} class={(row.verdict == Rating::Recommended).then_some("is-best")}>
                <tr>
                    <th scope="row">
                        <button type="button" class="link" title={format!("{name}: open an example run")} {onclick}>{ &name }</button>
                    </th>
                    <td class="tune-verdict">{ &row.remark }</td>
                    { cells(&trial.figures, &trial.figures.medians) }
                </tr>
                { for trial.sides.iter().map(|(name, figures)| html! {
                    <tr class="tune-side"><th scope="row" colspan="2">{ *name }</th>{ cells(figures, &[]) }</tr>
                }) }
            </tbody>
        }
    };
    html! {
        <table class="tune-table" aria-label="Configurations">
            <caption class="hint">{ "Under the chosen failure. Ranges are 95% confidence intervals, and latencies cover successful requests." }</caption>
            <thead><tr>{ for titles.into_iter().zip([CONFIGURATION, VERDICT, 2, 3, 4, 5, 6]).map(heading) }</tr></thead>
            { for tuning.rows().iter().sorted_by_cached_key(|row| key(row, sorted_by, is_descending)).map(body) }
        </table>
    }
}

/// The first cells also show these medians.
fn cells(figures: &Figures, medians: &[Figure]) -> Html {
    let cells = figures.shown().into_iter().enumerate().map(|(column, figure)| {
        html! {
            <td>
                { &figure.text }{ " " }<small>{ &figure.uncertainty }</small>
                if let Some(median) = medians.get(column).filter(|it| it.value.is_some()) {
                    <div class="tune-median">{ format!("p50 {}", median.text) }</div>
                }
            </td>
        }
    });
    cells.collect()
}

/// Rows without an estimate come last in both directions.
fn key(row: &AdviceRow, column: usize, is_descending: bool) -> u64 {
    let it = row.configuration;
    let key = match column {
        CONFIGURATION => Some(u64::from_be_bytes([0, 0, 0, 0, 0, it.n, it.r, it.w])),
        VERDICT => Some(row.rank),
        // Floats that are not negative have the order of their bits.
        _ => row.trial.figures.shown()[column - 2].value.map(f64::to_bits),
    };
    key.map_or(u64::MAX, |key| if is_descending { u64::MAX - 1 - key } else { key })
}
