//! What a card shows in one line: a sibling's choice, or the result with its warnings.

use dynamo_merge::{CardLine, Choice, MergeRow, Phrase, Reading, Remedy, Start, Warning, Wording};
use itertools::Itertools;
use yew::prelude::*;

use super::cards::Cards;
use super::layout::Layout;
use super::markup::{all, div, span};
use super::matching::MatchingField;
use crate::kit::fields::on_type;
use crate::kit::hooks::focus_first;
use crate::kit::tag;

/// A phrase and its note. A `field` takes the place of its value.
fn phrase(phrase: &Phrase, field: Option<Html>) -> Html {
    let Phrase { before, value, after, wording, note } = phrase;
    let class = if *wording == Wording::Literal { "merge-own" } else { "merge-own is-description" };
    let value = field.unwrap_or_else(|| span(class, value.into()));
    let text =
        html! { <bdi class="merge-text">{ all(vec![before.into(), value, after.into()]) }</bdi> };
    let note = (!note.is_empty()).then(|| span("merge-note", note.into()));
    span("merge-phrase", all(vec![text, " ".into(), note.unwrap_or_default()]))
}

impl Cards<'_> {
    pub(crate) fn side(&self, line: &CardLine, column: usize) -> Html {
        let Some(side) = &line.sides[column] else { return Html::default() };
        let Some(at) = line.row.filter(|_| line.is_choice) else { return phrase(side, None) };
        let row = &self.comparison.rows()[at];
        // Without columns, siblings that agree share one choice.
        let is_same = |other: &usize| match self.layout {
            Layout::Stacked => {
                line.sides[*other].is_some() && row.cells[*other] == row.cells[column]
            }
            _ => *other == column,
        };
        let group: Vec<usize> = (0..self.chips.len()).filter(is_same).collect();
        if group[0] != column {
            return Html::default();
        }
        let checked = line.chosen.is_some_and(|chosen| group.contains(&chosen));
        let names = group.iter().map(|it| self.chips[*it].with(Html::default())).collect();
        html! {
            <label class="merge-choice">
                <input type="radio" name={format!("merge-{}", row.id)} {checked} onchange={self.take(at, column).reform(|_| ())} />
                { all(vec![span("merge-names", names), phrase(side, None)]) }
            </label>
        }
    }

    fn take(&self, row: usize, column: usize) -> Callback<()> {
        let (comparison, draft) = (self.comparison.clone(), self.draft.clone());
        self.choose.reform(move |()| comparison.choose(&draft, row, column))
    }

    pub(crate) fn result(&self, line: &CardLine) -> Html {
        let mut parts =
            vec![Html::default(), Html::default(), self.warnings(line), self.readings(line)];
        if let Some(result) = &line.result {
            let row = line.row.map(|at| &self.comparison.rows()[at]);
            let editable = row.filter(|row| line.is_choice && row.is_editable());
            parts[0] = phrase(result, editable.map(|row| self.field(row, result)));
            parts[1] = match (row, &line.total) {
                (Some(row), Some(total)) => {
                    tag::button("link", "Add up the changes", self.add_up(row, total))
                }
                _ => self.matching(line.list),
            };
        }
        div("merge-outcome", None, parts)
    }

    fn field(&self, row: &MergeRow, result: &Phrase) -> Html {
        let (value, placeholder) = match result.wording {
            Wording::Literal => (result.value.clone(), None),
            Wording::Description => (String::new(), Some(result.value.clone())),
        };
        let (draft, choose, id) = (self.draft.clone(), self.choose.clone(), row.id);
        let oninput = on_type(move |text| choose.emit(draft.with(id, Choice::Typed(text))));
        // An invisible copy gives the field its size, in every browser.
        html! {
            <label class="merge-field" data-copy={result.value.clone()}>
                <textarea id={format!("result-{id}")} rows="1" dir="auto" spellcheck="false" autocapitalize="none" autocorrect="off" aria-label={format!("Result for {}", row.subject())} {placeholder} {value} {oninput} />
            </label>
        }
    }

    /// The choice of how the list with this index is compared.
    pub(crate) fn matching(&self, list: Option<usize>) -> Html {
        let Some(index) = list else { return Html::default() };
        let list = self.comparison.lists()[index].clone();
        let (draft, label) = (self.draft.clone(), list.label.clone());
        let on_choose = self.choose.reform(move |matching| draft.matching(&label, matching));
        html! { <MatchingField {list} {on_choose} /> }
    }

    /// A button for each way to read the siblings, which enters its result.
    fn readings(&self, line: &CardLine) -> Html {
        let button = |Reading { name, value }: &Reading| {
            let next = self.draft.starting(Start::Typed(value.clone()));
            let onclick = self.choose.reform(move |_: MouseEvent| {
                // The button is about to go.
                focus_first("#merge-put");
                next.clone()
            });
            let label = format!("As {name}: {}", value.trim_end().lines().join(" ↵ "));
            tag::button("link merge-reading", span("", label.into()), onclick)
        };
        line.readings.iter().map(button).collect()
    }

    pub(crate) fn warnings(&self, line: &CardLine) -> Html {
        let Some(at) = line.row else { return Html::default() };
        let warning = |Warning { sentence, label, remedy }: &Warning| {
            let onclick = match remedy {
                Remedy::Choose(column) => self.take(at, *column).reform(|_| ()),
                Remedy::AddUp(total) => self.add_up(&self.comparison.rows()[at], total),
            };
            self.warning(sentence, tag::button("link", label, onclick))
        };
        line.warnings.iter().map(warning).collect()
    }

    pub(crate) fn warning(&self, sentence: &str, remedy: Html) -> Html {
        let id = format!("warning-{}", self.next_warning.replace(self.next_warning.get() + 1));
        html! { <p {id} class="merge-warning" tabindex="-1" data-say="text">{ format!("{sentence} ") }{ remedy }</p> }
    }

    fn add_up(&self, row: &MergeRow, total: &str) -> Callback<MouseEvent> {
        let (id, next) = (row.id, self.draft.with(row.id, Choice::Typed(total.into())));
        self.choose.reform(move |click: MouseEvent| {
            // The button is about to go. After a tap, the field would open the keyboard.
            if click.detail() == 0 {
                focus_first(&format!("#result-{id}"));
            }
            next.clone()
        })
    }
}
