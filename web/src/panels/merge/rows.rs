//! The rows of the merge table: a choice among the siblings' cells, and its result.

use yew::prelude::*;

use crate::kit::fields::on_type;
use crate::parts::Chip;
use crate::run::merge::{Cell, Choice, Comparison, Draft, Edit, Effect, Row};

/// What all rows are drawn from.
pub struct Rows<'a> {
    pub comparison: &'a Comparison,
    pub draft: &'a Draft,
    /// One for each sibling.
    pub chips: &'a [Chip],
    /// The column of the common ancestor, if it is shown.
    pub ancestor: Option<usize>,
    /// Whether there is no room for columns. Equal cells are then drawn once.
    pub is_stacked: bool,
    pub choose: Callback<Draft>,
}

pub fn span(class: &'static str, content: Html) -> Html {
    html! { <span {class}>{ content }</span> }
}

/// A row without choices: its label, the ancestor, the siblings and the result.
pub fn plain(
    class: &'static str,
    label: Html,
    was: Option<Html>,
    cells: Html,
    result: Html,
) -> Html {
    let was = was.map(|it| span("merge-was", it));
    html! { <div {class}>{ span("merge-label", label) }{ was }{ cells }{ span("merge-result", result) }</div> }
}

/// The user's text. Compact JSON has no spaces, so a line may also end after a comma.
pub fn wrapped(text: &str) -> Html {
    html! { <bdi class="merge-text">{ for text.split_inclusive(',').map(|it| html! { <>{ it }<wbr /></> }) }</bdi> }
}

fn content(row: &Row, cell: &Cell) -> Html {
    match row.show(cell) {
        Ok(text) => wrapped(&text),
        Err(description) => span("merge-text is-description", description.into()),
    }
}

impl Rows<'_> {
    pub fn row(&self, at: usize, result: Option<&Cell>, effects: &[Effect]) -> Html {
        let row = &self.comparison.rows()[at];
        let options = self.comparison.options(row);
        let changes = self.comparison.changes(row, self.ancestor.is_some());
        let picked = match self.draft.choice(at).or(self.draft.whole.as_ref()) {
            Some(Choice::Sibling(column)) => Some(column),
            _ => None,
        };
        let gives_result = |it: &&usize| options.contains(it) && Some(&row.cells[**it]) == result;
        let chosen = picked.into_iter().chain(&options).find(gives_result);
        let cell = |column: usize| {
            let is_same = |it: &&usize| {
                **it == column || self.is_stacked && row.cells[**it] == row.cells[column]
            };
            let group: Vec<&usize> = options.iter().filter(is_same).collect();
            if group.first() != Some(&&column) {
                return span("merge-cell is-void", Html::default());
            }
            let edit = changes.iter().find(|it| group.contains(&&it.column));
            let edit = match edit.filter(|_| self.ancestor.is_some()).map(|it| it.edit) {
                Some(Edit::Added) => "added",
                Some(Edit::Removed) => "removed",
                Some(Edit::Changed) => "changed",
                Some(Edit::Written) | None => "",
            };
            let chosen = chosen.filter(|it| group.contains(it));
            let (checked, hue) = (chosen.is_some(), self.chips[*chosen.unwrap_or(&column)].hue);
            let (draft, choose) = (self.draft.clone(), self.choose.clone());
            let onchange = move |_| choose.emit(draft.with(Some(at), Choice::Sibling(column)));
            let names = group.iter().map(|it| self.chips[**it].with(Html::default())).collect();
            html! {
                <label class={classes!("merge-cell", hue)}>
                    <input type="radio" name={format!("merge-{at}")} {checked} {onchange} />
                    { span("merge-names", names) }{ content(row, &row.cells[column]) }{ span("merge-tag", edit.into()) }
                </label>
            }
        };
        let cells = (0..self.chips.len()).map(cell).collect();
        let class = match (result, effects) {
            (None, _) => "merge-row is-open",
            (_, []) => "merge-row",
            _ => "merge-row is-warned",
        };
        let was = self.ancestor.map(|it| content(row, &row.cells[it]));
        let tag = span("merge-tag", effects.first().map_or("", |it| &it.tag).into());
        let result = [self.result(at, result), tag].into_iter().collect();
        html! {
            <div key={at} role="group" aria-label={row.label().to_string()}>{ plain(class, row.label().into(), was, cells, result) }</div>
        }
    }

    fn result(&self, at: usize, result: Option<&Cell>) -> Html {
        let row = &self.comparison.rows()[at];
        let (value, placeholder) = match (self.draft.choice(at), result.map(|it| row.show(it))) {
            _ if !row.is_editable() => {
                let open = || span("merge-text is-description", "choose one".into());
                return result.map_or_else(open, |it| content(row, it));
            }
            (_, Some(Err(description))) => (String::new(), description),
            (Some(Choice::Typed(text)), _) => (text.clone(), ""),
            (_, Some(Ok(text))) => (text, ""),
            (_, None) => (String::new(), "choose or type"),
        };
        let (draft, choose) = (self.draft.clone(), self.choose.clone());
        let oninput = on_type(move |text| choose.emit(draft.with(Some(at), Choice::Typed(text))));
        html! {
            <textarea rows="1" dir="auto" spellcheck="false" aria-label={format!("Result for {}", row.subject())} {placeholder} {value} {oninput} />
        }
    }
}
