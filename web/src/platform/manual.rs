//! Links to the article and the manual. Only the published site has a manual, and names it in a
//! `<link rel="help">`.

use yew::prelude::*;

use crate::platform::location::{is_embedded, is_hosted};

/// The address of a section such as `embedding.html#iframe`, if this copy has a manual.
pub(crate) fn address(section: &str) -> Option<String> {
    let tag = gloo_utils::document().query_selector("link[rel=help]").ok()??;
    Some(tag.get_attribute("href")? + section)
}

/// A link to a section of the manual, or nothing if this copy has no manual.
pub(crate) fn link(section: &'static str, text: &'static str) -> Html {
    let Some(href) = address(section) else { return Html::default() };
    html! { <p class="manual-link"><a {href} target="_blank">{ text }</a></p> }
}

/// Whether this copy has the article. A single file has nothing beside it.
pub(crate) fn has_article() -> bool {
    is_hosted()
}

/// A link to the start of the article, if this copy has it.
pub(crate) fn article(class: &'static str) -> Option<Html> {
    has_article().then(|| article_link(class, "", "Read how Dynamo works".into()))
}

/// A link to a fragment of the article.
pub(crate) fn article_link(class: &'static str, fragment: &str, content: Html) -> Html {
    // An embed would have no way back.
    let target = is_embedded().then_some("_blank");
    html! {
        <a class={classes!("article-link", class)} href={format!("chapter.html{fragment}")} {target}>{ content }</a>
    }
}
