//! Fetches the text of the article, with `web/assets/article-text.js`.

use dynamo_session::course::search::SearchEntry;
use js_sys::Array;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = dynamoArticleText, catch)]
    async fn article_text() -> Result<JsValue, JsValue>;
}

/// An entry of the search for each section. Without a connection there are none.
pub(crate) async fn sections() -> Vec<SearchEntry> {
    let Ok(sections) = article_text().await else { return Vec::new() };
    let entry = |section: JsValue| {
        let section = section.as_string()?;
        let (id, rest) = section.split_once('\n')?;
        let (title, text) = rest.split_once('\n')?;
        Some(SearchEntry::of_article(id, title, text))
    };
    sections.unchecked_into::<Array>().iter().filter_map(entry).collect()
}
