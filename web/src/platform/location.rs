//! The parts of the page's URL.

use js_sys::Array;
use web_sys::{Location, UrlSearchParams};

fn location() -> Option<Location> {
    Some(web_sys::window()?.location())
}

fn query() -> Option<UrlSearchParams> {
    UrlSearchParams::new_with_str(&location()?.search().ok()?).ok()
}

/// The query parameters. One without a value has an empty string.
pub fn parameters() -> Vec<(String, String)> {
    let entries = query().into_iter().flat_map(|query| query.entries()).flatten();
    let pair = |entry: Array| Some((entry.get(0).as_string()?, entry.get(1).as_string()?));
    entries.filter_map(|entry| pair(entry.into())).collect()
}

/// The value of one query parameter.
pub fn parameter(name: &str) -> Option<String> {
    query()?.get(name)
}

/// Whether the page is in a frame of another page: `?embed`.
pub fn is_embedded() -> bool {
    parameter("embed").is_some()
}

/// Whether the page is part of a site, and not a single file.
pub fn is_hosted() -> bool {
    let program = gloo_utils::document().query_selector("meta[name=program][data-wasm$=wasm]");
    program.is_ok_and(|tag| tag.is_some())
}

/// The form in which the page is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// The whole playground.
    Page,
    /// The stage and its controls, for a frame in another page.
    Embed,
    /// Lessons for printing: `?print`.
    Paper,
}

impl Form {
    /// The form that the address asks for.
    pub fn of_the_address() -> Self {
        match () {
            () if is_embedded() => Form::Embed,
            () if parameter("print").is_some() => Form::Paper,
            () => Form::Page,
        }
    }
}

/// The part of the address from the `#` on.
pub fn hash() -> String {
    location().and_then(|location| location.hash().ok()).unwrap_or_default()
}

/// The URL without query and fragment.
pub fn base() -> String {
    let text = |part: Result<String, _>| part.unwrap_or_default();
    location().map(|it| text(it.origin()) + &text(it.pathname())).unwrap_or_default()
}

/// The lesson that this page was packaged with, or the URL fragment of its practice set. It takes the
/// place of an empty hash.
pub fn packaged_lesson() -> Option<String> {
    gloo_utils::document().query_selector("meta[name=lesson]").ok()??.get_attribute("content")
}
