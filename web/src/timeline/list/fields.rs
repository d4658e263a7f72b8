//! Controls that change the session at once, so that nothing has to be saved.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use yew::prelude::*;

use crate::kit::fields::on_type;
use crate::run::outline::one_line;
use crate::run::session::Session;
use crate::run::store::Dispatch;

/// The session after a press.
type Press = Rc<dyn Fn(&Session) -> Session>;
/// The session after a text was typed, which may continue the last change.
pub type Typing = Rc<dyn Fn(&Session, String, bool) -> Session>;

/// Makes those controls.
#[derive(Clone)]
pub struct Fields {
    pub dispatch: Dispatch,
    /// The ID and the text of the field that was last typed in. The script drops spaces at the ends.
    typed: Rc<RefCell<(String, String)>>,
    /// Where the focus goes after a press: selectors, the best first.
    focus: &'static str,
    due: Rc<Cell<Option<&'static str>>>,
}

impl PartialEq for Fields {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Fields {
    pub fn new(dispatch: Dispatch) -> Self {
        Fields { dispatch, typed: Rc::default(), focus: "", due: Rc::default() }
    }

    /// For a control that its own press moves or removes.
    pub fn focusing(&self, focus: &'static str) -> Self {
        Fields { focus, ..self.clone() }
    }

    pub fn take_focus(&self) -> Option<&'static str> {
        self.due.take().filter(|it| !it.is_empty())
    }

    pub fn apply(&self, change: &dyn Fn(&Session) -> Session) {
        self.typed.take();
        self.due.set(Some(self.focus));
        self.dispatch.replace(change(&self.dispatch.session()));
    }

    pub fn callback(&self, press: Press) -> Callback<MouseEvent> {
        let fields = self.clone();
        Callback::from(move |_| fields.apply(&*press))
    }

    pub fn button(&self, name: &'static str, class: &'static str, press: Press) -> Html {
        html! { <button type="button" {class} onclick={self.callback(press)}>{ name }</button> }
    }

    /// A text field. The keys that are typed in a row are one change for Undo.
    pub fn input(&self, id: &str, value: &str, placeholder: &str, typing: Typing) -> Html {
        let (own, stored) = (id.to_string(), value.to_string());
        let draft = move |typed: &(String, String)| {
            (typed.0 == own && one_line(&typed.1) == stored).then(|| typed.1.clone())
        };
        let value = draft(&self.typed.borrow()).unwrap_or_else(|| value.into());
        let (fields, own) = (self.clone(), id.to_string());
        let oninput = on_type(move |text| {
            let continues = draft(&fields.typed.replace((own.clone(), text.clone()))).is_some();
            fields.dispatch.replace(typing(&fields.dispatch.session(), text, continues));
        });
        html! {
            <input id={id.to_string()} class="input" maxlength="240" autocomplete="off" placeholder={placeholder.to_string()} {value} {oninput} />
        }
    }
}
