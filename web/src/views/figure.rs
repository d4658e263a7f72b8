//! A view's picture, laid out for the size of its element.

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_scene::shape::number;
use dynamo_scene::svg::Picture;
use dynamo_session::selection::Selection;
use dynamo_session::shown::Shown;
use dynamo_session::shown::ring_data::RingData;
use yew::prelude::*;

use super::summary;
use crate::adapters::animation::Draw;
use crate::adapters::pictures::Figure;
use crate::kit::hooks::{find, use_size};
use crate::kit::shapes::element;

/// A larger picture is magnified.
const LARGEST: (f64, f64) = (780.0, 480.0);

thread_local! {
    /// The picture that was drawn last. It is global because exports contain it.
    static DRAWN: RefCell<Option<Figure>> = RefCell::default();
}

/// The picture of the open view, if it has one.
pub(crate) fn picture() -> Option<Figure> {
    find(".figure").and_then(|_| DRAWN.with_borrow(Clone::clone))
}

/// The size of the picture in an element, and its magnification.
#[hook]
pub(super) fn use_figure(node: &NodeRef) -> ((f64, f64), f64) {
    let (width, height) = use_size(node);
    let scale = (width / LARGEST.0).min(height / LARGEST.1).max(1.0);
    (((width / scale).max(220.0), (height / scale).max(160.0)), scale)
}

/// The run as a view draws it. An animated export has such a sight for each scene.
pub(super) fn sight(shown: &Shown) -> RingData {
    let selection = Selection::of(shown.mode, shown.focus.clone());
    RingData {
        pick: shown.pick.clone(),
        ..RingData::new(&shown.run, shown.view.clone(), shown.events, &selection)
    }
}

/// A picture, whose label is the summary of its view. Inside a list, the options speak for it.
pub(super) fn figure(picture: Picture, label: String, draw: Rc<Draw>, is_in_list: bool) -> Html {
    let view_box = format!("0 0 {} {}", number(picture.width), number(picture.height));
    let shapes: Html = picture.items.iter().map(element).collect();
    DRAWN.set(Some(Figure { picture, draw }));
    html! { <svg id={summary::ID} class="stage standalone" viewBox={view_box} role="img" aria-label={label}
    aria-hidden={is_in_list.then_some("true")}>{ shapes }</svg> }
}

/// A button below a picture. Without an action it is disabled, but keeps the focus.
pub(super) fn button(label: &str, onclick: Option<Callback<MouseEvent>>) -> Html {
    let disabled = onclick.is_none().then_some("true");
    html! { <button type="button" class="button is-small" aria-disabled={disabled} {onclick}>{ label }</button> }
}
