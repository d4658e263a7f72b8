//! Controls that change the session at once, so that nothing has to be saved.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use dynamo_session::course::outline::{Outline, one_line};
use dynamo_session::session::{Action, Author, Session};
use yew::prelude::*;

use crate::kit::fields::on_type;
use crate::kit::hooks::find;
use crate::state::store::Dispatch;

/// The length from which a field shows its limit.
const COUNTED: usize = 120;
/// About the characters of a line, for browsers that cannot fit a field to its text.
const LINE: usize = 40;
/// A script has a limit of its own, beyond which it could not be opened again.
const MOST_STORED: usize = 20_000;

/// The edit for a text that was typed, which may continue the last change.
pub(crate) type Typing = Rc<dyn Fn(&Session, String, bool) -> Author>;

/// Makes those controls.
#[derive(Clone)]
pub(crate) struct Fields {
    pub dispatch: Dispatch,
    /// The ID and the text of the field that was last typed in. The script drops spaces at the ends.
    typed: Rc<RefCell<(String, String)>>,
    /// Where the focus goes after a press: selectors, the best first.
    focus: &'static str,
    /// A text with more characters is marked as too long.
    limit: usize,
    due: Rc<Cell<Option<&'static str>>>,
}

impl PartialEq for Fields {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Fields {
    pub(crate) fn new(dispatch: Dispatch) -> Self {
        Fields { dispatch, typed: Rc::default(), focus: "", limit: 240, due: Rc::default() }
    }

    /// For a control that its own press moves or removes.
    pub(crate) fn focusing(&self, focus: &'static str) -> Self {
        Fields { focus, ..self.clone() }
    }

    /// For a text of several sentences.
    pub(crate) fn long(&self) -> Self {
        Fields { limit: 1_000, ..self.clone() }
    }

    /// Where the focus goes, once the press has had its effect. It stays in a field to which the user
    /// has gone meanwhile.
    pub(crate) fn take_focus(&self) -> Option<&'static str> {
        if self.dispatch.is_waiting() {
            return None;
        }
        let due = self.due.take().filter(|it| !it.is_empty())?;
        find(":is(input, textarea):focus:not(.steps *)").is_none().then_some(due)
    }

    pub(crate) fn apply(&self, action: impl Into<Action>) {
        self.typed.take();
        self.due.set(Some(self.focus));
        self.dispatch.dispatch(action);
    }

    pub(crate) fn edit_outline(&self, change: &dyn Fn(&mut Outline)) {
        self.apply(Author::outline(&self.dispatch.session(), change, false));
    }

    pub(crate) fn callback(&self, action: Action) -> Callback<MouseEvent> {
        let fields = self.clone();
        Callback::from(move |_| fields.apply(action.clone()))
    }

    pub(crate) fn button(&self, name: &'static str, class: &'static str, action: Action) -> Html {
        html! { <button type="button" {class} onclick={self.callback(action)}>{ name }</button> }
    }

    /// A callback that changes the outline, and then moves the focus if `focusing` has asked for it.
    pub(crate) fn edit_callback<E>(&self, change: impl Fn(&mut Outline) + 'static) -> Callback<E> {
        let fields = self.clone();
        Callback::from(move |_| fields.edit_outline(&change))
    }

    /// The field for the text that `locate` finds in the outline.
    pub(crate) fn outline_input(
        &self,
        id: &str,
        value: &str,
        placeholder: &str,
        locate: impl Fn(&mut Outline) -> &mut String + 'static,
    ) -> Html {
        let typing: Typing = Rc::new(move |session, text, continues| {
            Author::outline(session, &|outline| locate(outline).clone_from(&text), continues)
        });
        self.input(id, value, placeholder, typing)
    }

    /// A text field. The keys that are typed in a row are one change for Undo.
    pub(crate) fn input(&self, id: &str, value: &str, placeholder: &str, typing: Typing) -> Html {
        let (own, stored) = (id.to_string(), value.to_string());
        let draft = move |typed: &(String, String)| {
            (typed.0 == own && one_line(&typed.1) == stored).then(|| typed.1.clone())
        };
        let value = draft(&self.typed.borrow()).unwrap_or_else(|| value.into());
        let (fields, own) = (self.clone(), id.to_string());
        let limit = self.limit;
        let oninput = on_type(move |text| {
            let length = text.chars().count();
            if length > MOST_STORED {
                let why = format!(
                    "This text is not saved, because it has {length} characters. Shorten it to {limit}."
                );
                return fields.dispatch.dispatch(Action::Fail(why));
            }
            let continues = draft(&fields.typed.replace((own.clone(), text.clone()))).is_some();
            fields.dispatch.dispatch(typing(&fields.dispatch.session(), text, continues));
        });
        // A comment of the script has one line.
        let onkeydown = |key: KeyboardEvent| {
            if key.key() == "Enter" && !key.is_composing() {
                key.prevent_default();
            }
        };
        let length = value.chars().count();
        let count_id = (length > COUNTED).then(|| format!("{id}-count"));
        html! {
            <>
                <textarea id={id.to_string()} class="input is-growing" rows={(1 + length / LINE).to_string()} aria-invalid={(length > self.limit).then_some("true")}
                    aria-describedby={count_id.clone()} autocomplete="off" placeholder={placeholder.to_string()} {value} {oninput} {onkeydown} />
                if let Some(id) = count_id { { count(id, length, self.limit) } }
            </>
        }
    }
}

/// The length of a text. One that is too long stays whole, for its author to shorten.
fn count(id: String, length: usize, limit: usize) -> Html {
    let is_too_long = length > limit;
    html! {
        <p {id} class={classes!("text-count", is_too_long.then_some("is-too-long"))}>
            if is_too_long { <b data-say="text">{ "Too long:" }</b>{ " " } }
            { format!("{length} of {limit} characters") }
        </p>
    }
}
