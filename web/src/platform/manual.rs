//! Links to the manual. Only the published site has one, and names it in a `<link rel="help">`.

use yew::prelude::*;

/// A link to a section such as `embedding.html#iframe`, or nothing if this copy has no manual.
pub fn link(section: &'static str, text: &'static str) -> Html {
    let tag = gloo_utils::document().query_selector("link[rel=help]").ok().flatten();
    let Some(folder) = tag.and_then(|it| it.get_attribute("href")) else { return Html::default() };
    html! { <p class="manual-link"><a href={folder + section} target="_blank">{ text }</a></p> }
}
