//! "Choose N, R and W": the sortable table of all configurations.

use dynamo_lab::tune::{AdviceRow, Figure, Figures, Rating, TuneInput, Tuning};
use itertools::Itertools;
use yew::prelude::*;

use crate::laboratory::open::Opener;

/// The columns before the figures.
const VERDICT: usize = 0;
const CONFIGURATION: usize = 1;

/// `order` is twice the sorted column, plus one if it is descending.
pub(crate) fn table(tuning: &Tuning, order: &UseStateHandle<usize>, opener: &Opener) -> Html {
    let percentile = tuning.inputs().text(TuneInput::Percentile);
    let (read, write) = (format!("Read p{percentile}"), format!("Write p{percentile}"));
    let titles = [
        "Configuration",
        "Verdict",
        &read,
        &write,
        "Failed requests",
        "Stale reads",
        "Lost writes",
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
        let (name, trial) = (row.configuration.to_string(), row.trial);
        let (opener, run, example, title) =
            (opener.clone(), trial.result.run.clone(), trial.example, name.clone());
        let onclick = move |_| example.into_iter().for_each(|it| opener(&run, it, &title));
        html! {
            <tbody key={&*name} class={(row.verdict == Rating::Recommended).then_some("is-best")}>
                <tr>
                    <th scope="row">
                        <button type="button" class="link" title={format!("{name}: open an example run")} disabled={example.is_none()} {onclick}>{ &name }</button>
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
    let cells = figures.columns.iter().enumerate().map(|(column, figure)| {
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
        _ => row.trial.figures.columns[column - 2].value.map(f64::to_bits),
    };
    key.map_or(u64::MAX, |key| if is_descending { u64::MAX - 1 - key } else { key })
}
