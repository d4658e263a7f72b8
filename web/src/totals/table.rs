//! The figures of the counted period as a table. Whatever has gone wrong leads to "Why?".

use std::rc::Rc;

use dynamo_check::audit::health::ClientOutcome;
use dynamo_core::ClientId;
use dynamo_lab::health::figures::{FigureCell, FigureRow, Figures, RowRank};
use dynamo_session::shown::health::{Report, WHY_LATEST};
use dynamo_sim::english;
use yew::prelude::*;

use super::period;
use crate::state::store::{Dispatch, use_dispatch};

/// The failed requests and the stale reads, which matter most.
const HEADLINES: usize = 2;

/// The whole table below a caption, and its notes.
pub(super) fn whole(report: &Report, caption: String, dispatch: &Dispatch) -> Html {
    table(&report.figures(), report, caption, dispatch)
}

/// The table of some clients alone.
pub(crate) fn of_clients(report: &Report, clients: &[ClientId], dispatch: &Dispatch) -> Html {
    table(
        &Figures::of_clients(&report.runs, clients),
        report,
        period::caption(report, false),
        dispatch,
    )
}

fn table(figures: &Figures, report: &Report, caption: String, dispatch: &Dispatch) -> Html {
    html! {
        <>
            <table class="totals-table">
                <caption>{ caption }</caption>
                { head(&figures.columns) }
                <tbody>{ for figures.rows.iter().map(|figure| row(figure, report, dispatch)) }</tbody>
            </table>
            <p class="hint">{ figures.notes.join(" ") }</p>
        </>
    }
}

/// The props of [`Headlines`].
#[derive(PartialEq, Properties)]
pub(crate) struct HeadlinesProps {
    /// The health of the runs.
    pub report: Rc<Report>,
}

/// The table's first headlines, for a stage that has no room for more.
#[component]
pub(crate) fn Headlines(HeadlinesProps { report }: &HeadlinesProps) -> Html {
    let (dispatch, figures) = (use_dispatch(), report.figures());
    let rows =
        figures.rows.iter().filter(|figure| figure.rank == RowRank::Headline).take(HEADLINES);
    html! {
        <table class="totals-table is-headlines" aria-label="Main figures">
            { head(&figures.columns) }
            <tbody>{ for rows.map(|figure| row(figure, report, &dispatch)) }</tbody>
        </table>
    }
}

fn head(names: &[String]) -> Html {
    // A line must not break within `R = 2`.
    let column = |name: &String| html! { <th scope="col">{ english::capitalized(name).replace(" = ", "\u{a0}=\u{a0}") }</th> };
    html! { if !names.is_empty() { <thead><tr><td />{ for names.iter().map(column) }</tr></thead> } }
}

fn row(figure: &FigureRow, report: &Report, dispatch: &Dispatch) -> Html {
    let class = match figure.rank {
        RowRank::Headline => "is-headline",
        RowRank::Part => "is-part",
        RowRank::Plain => "is-plain",
    };
    let cells = figure.cells.iter().enumerate().map(|(run, figure)| {
        // The ring does not show traffic that a lesson has added.
        let example = figure.example.filter(|_| !report.is_added);
        cell(figure, example.map(|event| dispatch.callback(report.why(run, event))))
    });
    html! {
        <tr {class}>
            <th scope="row">{ &figure.label }if !figure.detail.is_empty() { { " " }<small>{ figure.detail }</small> }</th>
            { for cells }
        </tr>
    }
}

fn cell(figure: &FigureCell, why: Option<Callback<MouseEvent>>) -> Html {
    let class = figure
        .harm
        .map(|harm| if harm == ClientOutcome::Failed { "is-failed" } else { "is-stale" });
    let text = html! {
        <><span>{ &figure.value }</span>if !figure.detail.is_empty() { { " " }<small>{ format!("({})", figure.detail) }</small> }</>
    };
    match why {
        Some(onclick) => {
            html! { <td {class}><button type="button" class="totals-why" title={WHY_LATEST} {onclick}>{ text }</button></td> }
        }
        None => html! { <td {class}>{ text }</td> },
    }
}
