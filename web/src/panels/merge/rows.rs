//! The rows of the merge table: a choice among the siblings' cells, and its result.

use dynamo_session::merge::{Cell, Choice, Comparison, Draft, Edit, Row, Rule, Verdict};
use yew::prelude::*;

use crate::kit::fields::on_type;
use crate::kit::hooks::focus_first;
use crate::kit::tag;
use crate::parts::Chip;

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
    pub fn row(&self, row: &Row, result: Option<&Cell>, verdict: &Verdict) -> Html {
        let (id, options) = (row.id, self.comparison.options(row));
        let (changes, total) = (self.comparison.changes(row), self.comparison.total(row));
        let picked = match (self.draft.choice(row), self.comparison.rule(self.draft)) {
            (Some(&Choice::Sibling(column)), _) | (None, Some(Rule::Keep(column))) => Some(column),
            _ => None,
        };
        // Where the siblings agree, nothing has been chosen.
        let others = changes.iter().map(|it| it.column).chain(options.clone());
        let others = self.comparison.differs(row).then_some(others).into_iter().flatten();
        let gives_result = |it: &usize| options.contains(it) && Some(&row.cells[*it]) == result;
        let chosen = picked.into_iter().chain(others).find(gives_result);
        let cell = |column: usize| {
            let is_same = |it: &&usize| {
                **it == column || self.is_stacked && row.cells[**it] == row.cells[column]
            };
            let group: Vec<&usize> = options.iter().filter(is_same).collect();
            if group.first() != Some(&&column) {
                return span("merge-cell is-void", Html::default());
            }
            let change = changes.iter().find(|it| group.contains(&&it.column));
            let edit = change.map(|change| match change.edit {
                _ if self.ancestor.is_none() => String::new(),
                Edit::Added => "added".into(),
                Edit::Removed if !row.is_key() => "removed".into(),
                Edit::Changed => total.as_ref().and(change.step(row)).unwrap_or("changed".into()),
                Edit::Removed | Edit::Written => String::new(),
            });
            let chosen = chosen.filter(|it| group.contains(&it));
            let (checked, hue) = (chosen.is_some(), self.chips[chosen.unwrap_or(column)].hue);
            let (draft, choose) = (self.draft.clone(), self.choose.clone());
            let onchange = move |_| choose.emit(draft.with(id, Choice::Sibling(column)));
            let names = group.iter().map(|it| self.chips[**it].with(Html::default())).collect();
            let parts = [
                content(row, &row.cells[column]),
                span("merge-tag", edit.unwrap_or_default().into()),
            ];
            html! {
                <label class={classes!("merge-cell", hue)}>
                    <input type="radio" name={format!("merge-{id}")} {checked} {onchange} />
                    { span("merge-names", names) }{ span("merge-content", Html::from_iter(parts)) }
                </label>
            }
        };
        let cells = (0..self.chips.len()).map(cell).collect();
        let class = match (result, &verdict.losses[..]) {
            (None, _) => "merge-row is-open",
            (_, []) if verdict.miscount.is_none() => "merge-row",
            _ => "merge-row is-warned",
        };
        let was = self.ancestor.map(|it| content(row, &row.cells[it]));
        let note = match verdict.losses.first() {
            Some(loss) => &loss.tag,
            None if verdict.is_total => "all changes added",
            None if verdict.miscount.is_some() => "not the sum",
            None => "",
        };
        // A warning has this button itself.
        let add_up = (!verdict.is_total && verdict.miscount.is_none()).then(|| self.add_up(row));
        let result =
            [self.result(row, result), span("merge-tag", note.into()), add_up.unwrap_or_default()];
        let content =
            plain(class, row.label()[row.indent..].into(), was, cells, Html::from_iter(result));
        html! {
            <div key={id} data-row={id.to_string()} role="group" class={(row.indent > 0).then_some("is-nested")} aria-label={row.label().to_string()}>{ content }</div>
        }
    }

    /// The button that takes the sum of a row's changes, if they have one.
    pub fn add_up(&self, row: &Row) -> Html {
        let Some(total) = self.comparison.total(row) else { return Html::default() };
        let (id, next) = (row.id, self.draft.with(row.id, Choice::Typed(total)));
        let onclick = self.choose.reform(move |click: MouseEvent| {
            // The button is about to go. After a tap, the field would open the keyboard.
            if click.detail() == 0 {
                focus_first(&format!("[data-row='{id}'] textarea"));
            }
            next.clone()
        });
        tag::button("link", "Add up the changes", onclick)
    }

    fn result(&self, row: &Row, result: Option<&Cell>) -> Html {
        let (value, placeholder) = match (self.draft.choice(row), result.map(|it| row.show(it))) {
            _ if !row.is_editable() => {
                let open = || span("merge-text is-description", "choose one".into());
                return result.map_or_else(open, |it| content(row, it));
            }
            (_, Some(Err(description))) => (String::new(), description),
            (Some(Choice::Typed(text)), _) => (text.clone(), ""),
            (_, Some(Ok(text))) => (text, ""),
            (_, None) => (String::new(), "choose or type"),
        };
        let (draft, choose, id) = (self.draft.clone(), self.choose.clone(), row.id);
        let oninput = on_type(move |text| choose.emit(draft.with(id, Choice::Typed(text))));
        // An invisible copy gives the field its size, in every browser.
        let copy = if value.is_empty() { placeholder.into() } else { value.clone() };
        html! {
            <span class="merge-field" data-copy={copy}>
                <textarea rows="1" dir="auto" spellcheck="false" aria-label={format!("Result for {}", row.subject())} {placeholder} {value} {oninput} />
            </span>
        }
    }
}
