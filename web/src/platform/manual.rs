//! Links to the article and the manual. Only the published site has a manual, and names it in a
//! `<link rel="help">`.

use yew::prelude::*;

/// The address of a section such as `embedding.html#iframe`, if this copy has a manual.
pub fn address(section: &str) -> Option<String> {
    let tag = gloo_utils::document().query_selector("link[rel=help]").ok()??;
    Some(tag.get_attribute("href")? + section)
}

/// A link to such a section, or nothing.
pub fn link(section: &'static str, text: &'static str) -> Html {
    let Some(href) = address(section) else { return Html::default() };
    html! { <p class="manual-link"><a {href} target="_blank">{ text }</a></p> }
}

/// A link to the article, unless this copy is a single file and has nothing beside it.
pub fn article(class: &'static str) -> Option<Html> {
    gloo_utils::document().query_selector("meta[data-wasm$=wasm]").ok()??;
    Some(
        html! { <a class={classes!("article-link", class)} href="chapter.html">{ "Read how Dynamo works" }</a> },
    )
}
