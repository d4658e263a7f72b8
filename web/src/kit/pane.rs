//! A body that scrolls, and shows that it does, above a footer that does not; see `pane.css`.

use yew::prelude::*;

/// A pane whose body has this class. An empty footer takes no room.
pub(crate) fn pane(class: &'static str, body: Html, footer: Html) -> Html {
    html! {
        <div class="pane">
            <div class={classes!("pane-body", class)}>{ body }</div>
            <div class="pane-foot">{ footer }</div>
        </div>
    }
}

/// Scrolls a text back to its heading. At high zoom it is the document that has scrolled.
pub(crate) fn rewind(text: &NodeRef) {
    let body =
        text.cast::<web_sys::Element>().and_then(|it| it.query_selector(".pane-body").ok()?);
    std::iter::successors(body, |it| it.parent_element()).for_each(|it| it.set_scroll_top(0));
}

/// Scrolls an element to the top of its pane, or as near as the pane allows.
pub(crate) fn reveal_start(element: &web_sys::Element) {
    let Ok(Some(body)) = element.closest(".pane-body") else { return };
    let below = element.get_bounding_client_rect().top() - body.get_bounding_client_rect().top();
    body.set_scroll_top(body.scroll_top() + below as i32);
}

/// How far an element reaches below the visible part of its pane, in pixels.
pub(crate) fn hidden_below(element: &web_sys::Element) -> f64 {
    let Ok(Some(body)) = element.closest(".pane-body") else { return 0.0 };
    element.get_bounding_client_rect().bottom() - body.get_bounding_client_rect().bottom()
}

/// Scrolls toward the end of an element, but never past a line that could not be read yet.
pub(crate) fn page_down_to(element: &web_sys::Element) {
    /// The line at the edge, which may be cut; in pixels.
    const LAST_LINE: i32 = 24;
    /// The space that is left below the end.
    const GAP: i32 = 8;
    let Ok(Some(body)) = element.closest(".pane-body") else { return };
    let height = body.client_height();
    let page = (height - LAST_LINE).max(height / 2);
    let rest = hidden_below(element).ceil() as i32 + GAP;
    body.set_scroll_top(body.scroll_top() + rest.min(page));
}

/// Scrolls an element's pane down to its end. `scrollIntoView` would also move an embed's host page.
pub(crate) fn reveal_end(element: &web_sys::Element) {
    /// Clears the shadow at the edge of the pane; in pixels.
    const MARGIN: i32 = 16;
    let Ok(Some(body)) = element.closest(".pane-body") else { return };
    let hidden = hidden_below(element);
    if hidden > 0.0 {
        body.set_scroll_top(body.scroll_top() + hidden.ceil() as i32 + MARGIN);
    }
}

/// Scrolls an element into its pane from either side, clear of a sticky head.
pub(crate) fn reveal(element: &web_sys::Element) {
    /// In pixels.
    const HEAD: f64 = 48.0;
    reveal_end(element);
    let Ok(Some(body)) = element.closest(".pane-body") else { return };
    let hidden =
        body.get_bounding_client_rect().top() + HEAD - element.get_bounding_client_rect().top();
    body.set_scroll_top(body.scroll_top() - hidden.max(0.0) as i32);
}
