//! A card for each sibling and one for the result. The markup goes line by line across the cards,
//! so that their lines align and a screen reader meets one choice at a time.

use std::cell::Cell;
use std::rc::Rc;

use dynamo_merge::{CardLine, Comparison, Draft, Rule, Start};
use dynamo_sim::english;
use yew::prelude::*;

use super::layout::Layout;
use super::listing::Entry;
use super::markup::{all, div, one_line, span, wrapped};
use super::outlook::Outlook;
use crate::kit::fields::on_type;
use crate::parts::Chip;

/// The characters of a sibling above stacked lines, until it is opened.
const EXCERPT: usize = 72;

/// What the cards are drawn from.
pub(crate) struct Cards<'a> {
    pub comparison: &'a Rc<Comparison>,
    pub draft: &'a Rc<Draft>,
    /// One for each sibling.
    pub chips: &'a [Chip],
    /// The version that the merge creates.
    pub merged: &'a Chip,
    pub outlook: Option<&'a Outlook>,
    pub layout: Layout,
    pub choose: Callback<Draft>,
    /// The first line of each fold that is open.
    pub unfolded: &'a [usize],
    pub on_fold: Callback<usize>,
    /// The number of the next warning, on all pages. The footer leads to them by number.
    pub next_warning: Cell<usize>,
}

/// The cells of one line, before the layout places them.
#[derive(Default)]
struct Strip {
    key: String,
    class: &'static str,
    /// The name of its radio group.
    label: Option<String>,
    depth: usize,
    sides: Vec<Html>,
    result: Html,
}

impl Strip {
    fn html(&self, label: Option<String>, cells: Vec<Html>) -> Html {
        let indent = self.depth.min(4).to_string();
        html! {
            <div key={self.key.as_str()} class={classes!("merge-line", self.class)} data-indent={indent}
                role={label.as_ref().map(|_| "group")} aria-label={label}>{ all(cells) }</div>
        }
    }
}

impl Cards<'_> {
    /// All cards, with the entries of one page. `cautions` are about the whole result, and their
    /// numbers begin with `first_caution`.
    pub(crate) fn html(
        &self,
        entries: &[Entry<'_>],
        cautions: &[String],
        first_caution: usize,
    ) -> Html {
        let mut strips = vec![self.heads()];
        if self.draft.is_text {
            strips.push(self.as_text(entries));
        } else {
            strips.extend(entries.iter().map(|entry| match entry.folded {
                Some(count) => self.fold(entry.at, entry.line, count),
                None => self.line(entry.at, entry.line),
            }));
        }
        self.next_warning.set(first_caution);
        let result = cautions.iter().map(|text| self.warning(text, Html::default())).collect();
        strips.push(self.strip("is-end", &|_| Html::default(), result));

        let (mut upper, mut lower) = (Vec::new(), Vec::new());
        for strip in &strips {
            let side =
                |(side, chip): (&Html, &Chip)| div("merge-side", chip.hue, vec![side.clone()]);
            let mut cells: Vec<Html> = strip.sides.iter().zip(self.chips).map(side).collect();
            let result = div("merge-result", self.merged.hue, vec![strip.result.clone()]);
            let label = strip.label.clone();
            match self.layout {
                Layout::SecondRun { .. } => {
                    cells.push(result);
                    upper.push(strip.html(label, cells));
                }
                // Only the heads of the siblings stay above the result.
                Layout::Stacked if !upper.is_empty() => {
                    cells.push(result);
                    lower.push(strip.html(label, cells));
                }
                Layout::Stacked | Layout::Below => {
                    upper.push(strip.html(label, cells));
                    lower.push(strip.html(None, vec![result]));
                }
            }
        }
        all(vec![div("merge-cards", None, upper), div("merge-lower", None, lower)])
    }

    fn strip(&self, class: &'static str, side: &dyn Fn(usize) -> Html, result: Html) -> Strip {
        let sides = (0..self.chips.len()).map(side).collect();
        Strip { key: class.into(), class, sides, result, ..Strip::default() }
    }

    fn value(&self, column: usize) -> Option<&str> {
        self.comparison.ancestry.sibling(column).value.as_deref()
    }

    fn heads(&self) -> Strip {
        let head = |chip: &Chip, author: String, clock: Option<&String>, control: Html| {
            let clock = span("dot", clock.map_or("", String::as_str).into());
            let about = span("merge-author", all(vec![author.into(), " ".into(), clock]));
            div("merge-head", None, vec![chip.with(Html::default()), about, control])
        };
        let values: Vec<&str> = (0..self.chips.len()).filter_map(|at| self.value(at)).collect();
        let side = |column: usize| {
            let author = format!(" by {}", self.comparison.ancestry.sibling(column).put.client);
            let clock = self.outlook.and_then(|outlook| outlook.siblings.get(column));
            let keep = self.layout.has_keep_in_heads().then(|| self.rule(Rule::Keep(column)));
            let mut parts =
                vec![head(&self.chips[column], author, clock, keep.unwrap_or_default())];
            if self.layout == Layout::Stacked {
                parts.push(one_line(self.value(column), &values, EXCERPT));
            }
            all(parts)
        };
        let clock = self.outlook.map(|outlook| match (outlook.replaces_all, self.chips.len()) {
            (false, _) => outlook.clock.clone(),
            (true, 2) => format!("{} replaces\u{a0}both", outlook.clock),
            (true, _) => format!("{} replaces\u{a0}all", outlook.clock),
        });
        let root = self.comparison.lists().iter().position(|list| list.label.is_empty());
        let result = head(self.merged, " your merge".into(), clock.as_ref(), self.matching(root));
        self.strip("is-head", &side, result)
    }

    fn line(&self, at: usize, line: &CardLine) -> Strip {
        let row = line.row.map(|row| &self.comparison.rows()[row]);
        let class = match (line.is_choice, line.is_open) {
            (false, _) => "is-common",
            (true, false) => "is-choice",
            (true, true) => "is-choice is-open",
        };
        Strip {
            key: row.filter(|_| !line.is_continuation).map_or(at as u64, |row| row.id).to_string(),
            label: row.filter(|_| line.is_choice).map(|row| row.label().into()),
            depth: line.depth,
            ..self.strip(class, &|column| self.side(line, column), self.result(line))
        }
    }

    /// Every card shows the fold, but the keyboard stops at only one of them.
    fn fold(&self, at: usize, first: &CardLine, count: usize) -> Strip {
        let label = english::counted(count, "equal row");
        let button = |is_copy: bool| {
            html! {
                <button type="button" class="merge-fold" aria-expanded={self.unfolded.contains(&at).to_string()}
                    tabindex={is_copy.then_some("-1")} aria-hidden={is_copy.then_some("true")}
                    onclick={self.on_fold.reform(move |_| at)}>{ &label }</button>
            }
        };
        let side = |column: usize| match first.sides[column] {
            Some(_) => button(first.result.is_some()),
            None => Html::default(),
        };
        let result = if first.result.is_some() { button(false) } else { Html::default() };
        Strip {
            key: format!("fold {at}"),
            depth: first.depth,
            ..self.strip("is-fold", &side, result)
        }
    }

    /// Each value as one text. While a row is open, the result has what is settled so far.
    fn as_text(&self, entries: &[Entry<'_>]) -> Strip {
        let (draft, choose) = (self.draft.clone(), self.choose.clone());
        let oninput = on_type(move |text| choose.emit(draft.starting(Start::Typed(text))));
        let (value, placeholder) = match self.comparison.text(self.draft) {
            Ok(Some(text)) => (text, ""),
            Ok(None) => (String::new(), "Keeping the tombstone deletes the key."),
            Err(_) => (
                self.comparison.settled_text(self.draft),
                "Type the merged value, or start from a sibling with Keep.",
            ),
        };
        let field = html! {
            <textarea id="merge-text" class="input mono" rows="6" spellcheck="false" autocapitalize="none" autocorrect="off" aria-label="Merged value" {placeholder} {value} {oninput} />
        };
        let warnings = entries.iter().map(|entry| self.warnings(entry.line)).collect();
        let side = |column| self.value(column).map_or_else(|| one_line(None, &[], 0), wrapped);
        self.strip("is-text", &side, all(vec![field, warnings]))
    }
}
