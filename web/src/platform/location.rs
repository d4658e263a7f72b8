//! The parts of the page's URL.

use std::cell::RefCell;
use std::net::IpAddr;

use dynamo_session::address::repair::Repaired;
use js_sys::Array;
use web_sys::{Location, UrlSearchParams};

fn location() -> Option<Location> {
    Some(web_sys::window()?.location())
}

fn query() -> Option<UrlSearchParams> {
    // An editor may have escaped the address for HTML twice.
    let search = location()?.search().ok()?.replace("&amp;", "&");
    UrlSearchParams::new_with_str(&search).ok()
}

/// The query parameters. One without a value has an empty string.
pub(crate) fn parameters() -> Vec<(String, String)> {
    let entries = query().into_iter().flat_map(|query| query.entries()).flatten();
    let pair = |entry: Array| Some((entry.get(0).as_string()?, entry.get(1).as_string()?));
    entries.filter_map(|entry| pair(entry.into())).collect()
}

/// The value of one query parameter.
pub(crate) fn parameter(name: &str) -> Option<String> {
    query()?.get(name)
}

/// Whether the page is in a frame of another page: `?embed`.
pub(crate) fn is_embedded() -> bool {
    parameter("embed").is_some()
}

/// The query parameter of a page that was opened from a graded activity.
pub(crate) const UNGRADED: &str = "ungraded";

/// Whether this page has that parameter.
pub(crate) fn is_ungraded() -> bool {
    parameter(UNGRADED).is_some()
}

/// Whether the page is part of a site, and not a single file.
pub(crate) fn is_hosted() -> bool {
    let program = gloo_utils::document().query_selector("meta[name=program][data-wasm$=wasm]");
    program.is_ok_and(|tag| tag.is_some())
}

/// Whether the page's host name means "this computer", on whichever computer it is opened.
pub(crate) fn is_loopback() -> bool {
    let host = location().and_then(|location| location.hostname().ok()).unwrap_or_default();
    match host.trim_matches(['[', ']']).parse::<IpAddr>() {
        Ok(address) => address.is_loopback() || address.is_unspecified(),
        Err(_) => host == "localhost" || host.ends_with(".localhost"),
    }
}

/// The form in which the page is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Form {
    /// The whole playground.
    Page,
    /// The stage and its controls, for a frame in another page.
    Embed,
    /// Lessons for printing: `?print`.
    Paper,
}

impl Form {
    /// The form that the address asks for.
    pub(crate) fn of_the_address() -> Self {
        match () {
            () if is_embedded() => Form::Embed,
            () if parameter("print").is_some() => Form::Paper,
            () => Form::Page,
        }
    }
}

/// The part of the address from the `#` on, without the damage that a link takes on its way.
pub(crate) fn hash() -> String {
    repaired().hash
}

/// The repaired part of the address from the `#` on, with the names of the parts that had to be
/// left out.
pub(crate) fn repaired() -> Repaired {
    thread_local! {
        /// The last hash and its repair, which may have to unpack a script.
        static LAST: RefCell<(String, Repaired)> = RefCell::default();
    }
    let hash = location().and_then(|location| location.hash().ok()).unwrap_or_default();
    LAST.with_borrow_mut(|(last, repaired)| {
        if *last != hash {
            *repaired = Repaired::of(&hash);
            *last = hash;
        }
        repaired.clone()
    })
}

/// The URL without query and fragment.
pub(crate) fn base() -> String {
    let text = |part: Result<String, _>| part.unwrap_or_default();
    location().map(|it| text(it.origin()) + &text(it.pathname())).unwrap_or_default()
}

/// The lesson that this page was packaged with, or the URL fragment of its practice set. It takes the
/// place of an empty hash.
pub(crate) fn packaged_lesson() -> Option<String> {
    gloo_utils::document().query_selector("meta[name=lesson]").ok()??.get_attribute("content")
}
