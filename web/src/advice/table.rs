//! The table of the advice, its tabs, and the counts of the selected cell.

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_lab::tune::{
    Advice, Aspect, Configuration, Heading, NamedFault, Table, TableCell, TableRow, Tone, Tuning,
};
use strum::VariantArray;
use yew::prelude::*;

use super::{Controls, copy};
use crate::kit::dialog::focus;
use crate::kit::tabs::tab_row;
use crate::kit::tag;

const PANEL: &str = "advice-table";
const COUNTS: &str = "advice-counts";

/// A cell by its row and its column. It stays selected in the other tables.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Selected {
    fault: NamedFault,
    configuration: Configuration,
}

impl Selected {
    fn id(self) -> String {
        format!("advice-cell-{}-{}", self.fault as usize, self.configuration.text())
    }
}

type Selection = UseStateHandle<Option<Selected>>;

/// The table that is in view.
pub(super) struct Shown<'a> {
    pub tuning: &'a Rc<RefCell<Tuning>>,
    pub advice: &'a Advice,
    pub aspect: Aspect,
}

impl Shown<'_> {
    /// The tabs of the three tables, and the buttons that copy them.
    pub(super) fn toolbar(&self, controls: &Controls) -> Html {
        let tabs =
            Aspect::VARIANTS.iter().map(|aspect| (tab_id(*aspect), aspect.label())).collect();
        let on_select = {
            let controls = controls.clone();
            Callback::from(move |index: usize| controls.show(Aspect::VARIANTS[index]))
        };
        let disabled = !self.tuning.borrow().has_whole_table();
        let button = |label: &'static str, title: &'static str, copy: copy::Copier| {
            let tuning = self.tuning.clone();
            let dispatch = controls.dispatch.clone();
            let aspect = self.aspect;
            let onclick = move |_| copy(&tuning.borrow(), aspect, &dispatch);
            html! { <button type="button" class="button is-small" {title} {disabled} {onclick}>{ label }</button> }
        };
        html! {
            <div class="advice-toolbar">
                { tab_row("Tables", PANEL, tabs, self.aspect as usize, on_select) }
                <div class="actions">
                    { button("Copy tables", "All three tables, as Markdown", copy::tables) }
                    { button("Copy image", "This table, as an image", copy::image) }
                </div>
            </div>
        }
    }

    /// `on_watch` is told the trial whose run to open.
    pub(super) fn table(
        &self,
        selection: &Selection,
        on_watch: &Callback<(usize, Aspect)>,
    ) -> Html {
        let table = self.tuning.borrow().table(self.advice, self.aspect);
        let row = |row: &TableRow| {
            let cell = |(column, (selected, cell))| {
                button(&table.columns[column], selected, cell, selection)
            };
            html! {
                <tr>
                    <th scope="row">{ heading(&row.heading) }</th>
                    { for self.cells(row).enumerate().map(cell) }
                </tr>
            }
        };
        html! {
            <div id={PANEL} role="tabpanel" aria-labelledby={tab_id(self.aspect)}>
                <table class="advice-grid" aria-label={table.title.clone()}>
                    <thead><tr>
                        <td>{ (self.aspect == Aspect::Latency).then_some(&table.title) }</td>
                        { for table.columns.iter().map(|column| html! { <th scope="col">{ heading(column) }</th> }) }
                    </tr></thead>
                    <tbody>{ for table.rows.iter().map(row) }</tbody>
                </table>
                <div class="advice-counts" id={COUNTS} aria-live="polite">{ self.counts(&table, selection, on_watch) }</div>
                { tag::hint(format!("Select a cell to see its counts and to watch one of its runs. {}", table.legend)) }
            </div>
        }
    }

    /// The cells of a row, each with what selects it.
    fn cells<'a>(
        &'a self,
        row: &'a TableRow,
    ) -> impl Iterator<Item = (Selected, Option<&'a TableCell>)> {
        self.advice.columns().zip(&row.cells).map(|(pick, cell)| {
            (Selected { fault: row.fault, configuration: pick.configuration }, cell.as_ref())
        })
    }

    /// The counts of the selected cell, if the table has that cell.
    fn counts(
        &self,
        table: &Table,
        selection: &Selection,
        on_watch: &Callback<(usize, Aspect)>,
    ) -> Option<Html> {
        let selected = (**selection)?;
        let row = table.rows.iter().find(|row| row.fault == selected.fault)?;
        let trial = self.cells(row).find(|(other, _)| *other == selected)?.1?.trial;
        let tuning = self.tuning.borrow();
        let counts = tuning.counts(trial, self.aspect);
        let name = selected.configuration.name_with_copies(tuning.inputs());
        let watched = (trial, self.aspect);
        let close = {
            let selection = selection.clone();
            move |_| {
                selection.set(None);
                focus(&selected.id());
            }
        };
        Some(html! {
            <section aria-label="Counts of the selected cell">
                <header>{ format!("{name}: {}", row.heading.name.to_lowercase()) }{ " " }<small>{ &row.heading.note }</small></header>
                { tag::button("button is-small is-quiet", "Close", close) }
                <table>
                    <thead><tr><td />{ for counts.columns.iter().map(|title| html! { <th scope="col">{ title }</th> }) }</tr></thead>
                    <tbody>
                        { for counts.rows.iter().map(|(place, figures)| html! {
                            <tr><th scope="row">{ place }</th>{ for figures.iter().map(|figure| html! { <td>{ figure }</td> }) }</tr>
                        }) }
                    </tbody>
                </table>
                { tag::hint(counts.note) }
                { tag::button("button is-small is-main", "Watch a run", on_watch.reform(move |_| watched)) }
            </section>
        })
    }
}

fn tab_id(aspect: Aspect) -> String {
    format!("{PANEL}-{}", <&str>::from(aspect))
}

fn heading(heading: &Heading) -> Html {
    html! { <>{ &heading.name }{ " " }<small>{ &heading.note }</small></> }
}

/// A cell. A narrow table shows the name of its column with it.
fn button(
    column: &Heading,
    this: Selected,
    cell: Option<&TableCell>,
    selection: &Selection,
) -> Html {
    let column = format!("{}\n{}", column.name, column.note);
    let Some(TableCell { statement, .. }) = cell else {
        return html! { <td class="hint" data-column={column}>{ "…" }</td> };
    };
    let class = match statement.tone {
        Tone::Holds => "is-ok",
        Tone::Neutral => "is-neutral",
        Tone::Slow | Tone::Stale => "is-stale",
        Tone::Failed => "is-failed",
        Tone::Lost => "is-lost",
    };
    let is_selected = **selection == Some(this);
    let selection = selection.clone();
    let onclick = move |_| selection.set((!is_selected).then_some(this));
    html! {
        <td data-column={column}>
            <button type="button" id={this.id()} {class} aria-expanded={is_selected.to_string()} aria-controls={COUNTS} {onclick}>
                <b>{ unbroken(&statement.text) }</b>{ " " }<small>{ &statement.note }</small>
            </button>
        </td>
    }
}

/// Lets a narrow cell wrap only between the latency of reads and that of writes.
fn unbroken(statement: &str) -> String {
    if !statement.contains(" ms") {
        return statement.into();
    }
    let parts = statement.split(", ").map(|part| part.replace(' ', "\u{a0}"));
    parts.collect::<Vec<_>>().join(", ").replace("\u{a0}(", " (")
}
