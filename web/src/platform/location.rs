//! The parts of the page's URL.

use web_sys::Location;

fn location() -> Option<Location> {
    Some(web_sys::window()?.location())
}

/// The options after the `?`, each with its value; empty if it has none.
pub fn parameters() -> Vec<(String, String)> {
    let query = location().and_then(|it| it.search().ok()).unwrap_or_default();
    let parts = query.trim_start_matches('?').split('&').filter(|part| !part.is_empty());
    let pair = |part: &str| {
        let (name, value) = part.split_once('=').unwrap_or((part, ""));
        (name.to_string(), value.to_string())
    };
    parts.map(pair).collect()
}

/// The value of one option.
pub fn parameter(name: &str) -> Option<String> {
    parameters().into_iter().find(|(other, _)| other == name).map(|(_, value)| value)
}

/// Whether the page is in a frame of another page: `?embed`.
pub fn is_embedded() -> bool {
    parameter("embed").is_some()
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
