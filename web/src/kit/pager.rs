//! Shows a long list a page at a time, because building thousands of elements blocks all input.
//! A list that fits on one page gets no controls.

use std::cell::Cell;
use std::ops::Range;
use std::rc::Rc;

use web_sys::HtmlElement;
use yew::functional::UseForceUpdateHandle;
use yew::prelude::*;

use super::hooks::focus_first;
use super::tag;

/// Remembers where the reader is in a list.
#[derive(Clone)]
pub(crate) struct Pager {
    /// The index of a row on the shown page.
    row: Rc<Cell<usize>>,
    /// The selector of what takes the focus after the next render.
    due_focus: Rc<Cell<Option<String>>>,
    heading: NodeRef,
    render: UseForceUpdateHandle,
}

/// A pager that turns to `row` at first, and again whenever `subject` changes.
#[hook]
pub(crate) fn use_pager<T>(subject: T, row: usize) -> Pager
where
    T: PartialEq + 'static,
{
    let pager = Pager {
        row: use_memo(subject, |_| Cell::new(row)),
        due_focus: use_memo((), |()| Cell::new(None)),
        heading: use_node_ref(),
        render: use_force_update(),
    };
    let due_focus = pager.due_focus.clone();
    use_effect(move || {
        if let Some(selector) = due_focus.take() {
            focus_first(&selector);
        }
    });
    pager
}

impl Pager {
    /// The shown page of a list with `count` rows, of which `size` fit on a page.
    pub(crate) fn page(&self, count: usize, size: usize) -> Page {
        Page { rows: rows_around(self.row.get(), count, size), count, pager: self.clone() }
    }

    fn turn_to(&self, row: usize) {
        self.row.set(row);
        self.render.force_update();
    }
}

/// The page with this row, or the last page if the list has become too short for that.
fn rows_around(row: usize, count: usize, size: usize) -> Range<usize> {
    let start = row.min(count.saturating_sub(1)) / size * size;
    start..count.min(start + size)
}

/// The part of a list that is rendered.
#[derive(Clone)]
pub(crate) struct Page {
    /// The indices of its rows.
    pub rows: Range<usize>,
    count: usize,
    pager: Pager,
}

impl Page {
    /// Gives the focus to an element. If that is in a row, it may be on another page.
    pub(crate) fn focus(&self, row: Option<usize>, selector: &str) {
        match row {
            Some(row) if !self.rows.contains(&row) => {
                self.pager.due_focus.set(Some(selector.into()));
                self.pager.turn_to(row);
            }
            _ => _ = focus_first(selector),
        }
    }

    /// What stands above the rows: which ones they are, as in "Steps 1–100 of 250", and two buttons.
    pub(crate) fn head(&self, name: &str) -> Html {
        if self.rows.len() == self.count {
            return Html::default();
        }
        // A disabled button would hand the focus on, and one more Enter could then submit a form.
        let button = |label: &'static str, row: Option<usize>| {
            let pager = self.pager.clone();
            let onclick = row.map(|row| Callback::from(move |_: MouseEvent| pager.turn_to(row)));
            html! { <button type="button" class="button is-small" aria-disabled={row.is_none().then_some("true")} {onclick}>{ label }</button> }
        };
        let Range { start, end } = self.rows;
        html! {
            <div class="paging" role="group" aria-label="Pages">
                <p ref={self.pager.heading.clone()} tabindex="-1" data-say="text">{ format!("{name} {}–{end} of {}", start + 1, self.count) }</p>
                { button("Previous", start.checked_sub(1)) }
                { button("Next", self.next_row()) }
            </div>
        }
    }

    /// What stands below the rows: the way to the top of the next page.
    pub(crate) fn foot(&self) -> Html {
        let Some(row) = self.next_row() else { return Html::default() };
        let pager = self.pager.clone();
        let onclick = move |_| {
            if let Some(heading) = pager.heading.cast::<HtmlElement>() {
                _ = heading.focus();
            }
            pager.turn_to(row);
        };
        html! { <div class="paging">{ tag::button("button is-small", "Next page", onclick) }</div> }
    }

    fn next_row(&self) -> Option<usize> {
        (self.rows.end < self.count).then_some(self.rows.end)
    }
}

#[cfg(test)]
mod tests {
    use super::rows_around;

    #[test]
    fn a_page_has_the_wanted_row_or_else_the_last_one() {
        assert_eq!(rows_around(0, 0, 10), 0..0);
        assert_eq!(rows_around(9, 10, 10), 0..10);
        assert_eq!(rows_around(10, 25, 10), 10..20);
        assert_eq!(rows_around(99, 25, 10), 20..25);
    }
}
