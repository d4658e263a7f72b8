//! "Choose N, R and W": the recommendation and the sortable table.

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_lab::study::Study;
use dynamo_lab::tune::{Figure, Figures, Input, Row, Tuning, Verdict};
use dynamo_words::{lab, tune as say};
use yew::prelude::*;

use crate::kit::sort::InOrder;
use crate::panels::laboratory::open::open;
use crate::run::store::use_dispatch;

/// The columns before the figures.
const CONFIGURATION: usize = 0;
const VERDICT: usize = 1;

/// An experiment and its runs so far.
#[derive(Clone)]
pub struct Runs {
    pub tuning: Rc<Tuning>,
    pub study: Rc<RefCell<Study>>,
}

/// The props of [`Results`].
#[derive(Properties)]
pub struct ResultsProps {
    pub runs: Runs,
    /// How many runs are finished.
    pub count: u64,
    /// Verdicts wait for the end, so that rows stay in place while they fill in.
    pub is_going: bool,
    /// Called before an example run is opened.
    pub on_open: Callback<()>,
}

impl PartialEq for ResultsProps {
    /// The table is not computed again while the current run plays.
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.runs.study, &other.runs.study)
            && (self.count, self.is_going) == (other.count, other.is_going)
    }
}

/// The table, at first with the best rows on top.
#[component]
pub fn Results(props: &ResultsProps) -> Html {
    let order = use_state_eq(|| (VERDICT, false));
    let dispatch = use_dispatch();
    let (tuning, study) = (&props.runs.tuning, props.runs.study.borrow());
    let (rows, summary) = match props.is_going {
        true => (tuning.rows(&study), String::new()),
        false => {
            let table = tuning.table(&study);
            (table.rows, table.summary)
        }
    };
    let percentile = tuning.inputs().text(Input::Percentile);
    let (read, write) = (say::read_latency(&percentile), say::write_latency(&percentile));
    let titles =
        [say::CONFIGURATION, say::VERDICT, &read, &write, say::FAILED, lab::STALE, lab::LOST];
    let (sorted_by, is_descending) = *order;
    let heading = |(column, title): (usize, &str)| {
        let direction = if is_descending { "descending" } else { "ascending" };
        let (order, next) = (order.setter(), (column, column == sorted_by && !is_descending));
        html! {
            <th scope="col" aria-sort={(column == sorted_by).then_some(direction)}>
                <button type="button" onclick={move |_| order.set(next)}>{ title }</button>
            </th>
        }
    };
    let body = |row: &Row| {
        let name = row.configuration.to_string();
        let onclick = {
            let (study, dispatch) = (props.runs.study.clone(), dispatch.clone());
            let (cell, example, name, on_open) =
                (row.cell, row.example, name.clone(), props.on_open.clone());
            move |_| {
                let Some(example) = example else { return };
                let run = study.borrow().results()[cell].run.clone();
                on_open.emit(());
                open(&run, example, &name, &dispatch);
            }
        };
        let class = classes!(
            row.verdict.is_marked().then_some("is-marked"),
            (row.verdict == Verdict::Recommended).then_some("is-best"),
        );
        html! {
            <tbody key={row.cell} {class}>
                <tr>
                    <th scope="row">
                        <button type="button" class="link" title={say::open(&name)} disabled={row.example.is_none()} {onclick}>{ &name }</button>
                    </th>
                    <td class="tune-verdict">
                        { row.verdict.label() }
                        if let Verdict::Beaten(by) = row.verdict {
                            <small>{ say::beaten_by(rows[by].configuration) }</small>
                        }
                    </td>
                    { cells(&row.figures, &row.figures.medians) }
                </tr>
                { for row.sides.iter().map(|(name, figures)| html! {
                    <tr class="tune-side"><th scope="row" colspan="2">{ *name }</th>{ cells(figures, &[]) }</tr>
                }) }
            </tbody>
        }
    };
    html! {
        <>
            <p class="tune-summary" aria-live="polite">{ summary }</p>
            <table class="tune-table" aria-label={say::RESULTS} aria-busy={props.is_going.to_string()}>
                <caption class="hint">{ tuning.description() }</caption>
                <thead><tr>{ for titles.into_iter().enumerate().map(heading) }</tr></thead>
                { for rows.iter().in_order(|row| key(row, sorted_by, is_descending)).map(body) }
            </table>
            <p class="hint">{ say::RULES }{ " " }{ say::OPEN_HINT }</p>
        </>
    }
}

/// The first cells also show these medians.
fn cells(figures: &Figures, medians: &[Figure]) -> Html {
    let cells = figures.columns.iter().enumerate().map(|(column, figure)| {
        html! {
            <td>
                { &figure.text }{ " " }<small>{ &figure.uncertainty }</small>
                if let Some(median) = medians.get(column).filter(|it| it.value.is_some()) {
                    <div class="tune-median">{ say::median(&median.text) }</div>
                }
            </td>
        }
    });
    cells.collect()
}

/// Rows without an estimate come last in both directions.
fn key(row: &Row, column: usize, is_descending: bool) -> u64 {
    let key = match column {
        CONFIGURATION => Some(row.cell as u64),
        VERDICT => Some(row.verdict.rank()),
        // Floats that are not negative have the order of their bits.
        _ => row.figures.columns[column - 2].value.map(f64::to_bits),
    };
    key.map_or(u64::MAX, |key| if is_descending { u64::MAX - 1 - key } else { key })
}
