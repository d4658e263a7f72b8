//! The directory of this version, such as `/0.3.0/`, which the next release does not replace.
//!
//! One build is published both with and without this directory, so only the server knows whether it
//! exists.

use std::cell::Cell;

use js_sys::Promise;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

use crate::kit::hooks::find;
use crate::platform::location::{base, is_hosted};

const DIRECTORY: &str = concat!(env!("CARGO_PKG_VERSION"), "/");

thread_local! {
    /// Whether the site has the directory, once the server has said so.
    static EXISTS: Cell<Option<bool>> = const { Cell::new(None) };
}

#[wasm_bindgen]
extern "C" {
    fn fetch(url: &str) -> Promise;

    type Response;
    #[wasm_bindgen(method, getter)]
    fn ok(this: &Response) -> bool;
    #[wasm_bindgen(method)]
    fn text(this: &Response) -> Promise;
}

/// Where a shared link leads.
pub(crate) struct Site {
    /// The URL without query and fragment.
    pub address: String,
    /// Whether the server may yet confirm a permanent one.
    pub is_pending: bool,
}

/// The address of this page. If it `should_last`, that is the version's directory where the site has
/// one.
#[hook]
pub(crate) fn use_site(should_last: bool) -> Site {
    let exists = use_state_eq(|| EXISTS.get());
    let directory = if should_last { possible_directory() } else { None };
    let unconfirmed = directory.clone().filter(|_| exists.is_none());
    let is_pending = unconfirmed.is_some();
    let setter = exists.setter();
    use_effect_with(unconfirmed, move |unconfirmed| {
        let Some(directory) = unconfirmed.clone() else { return };
        spawn_local(async move {
            // Without a connection, the next dialog asks again.
            let answer = has_playground(&directory).await.ok();
            EXISTS.set(answer);
            setter.set(Some(answer == Some(true)));
        });
    });
    let address = directory.filter(|_| *exists == Some(true)).unwrap_or_else(base);
    Site { address, is_pending }
}

/// Where the directory would be, unless this page is in it or is no published build.
fn possible_directory() -> Option<String> {
    let is_published = is_hosted() && find("meta[name=program-size]").is_some();
    let page = base();
    let folder = &page[..=page.rfind('/')?];
    let is_inside = folder.ends_with(&format!("/{DIRECTORY}"));
    (is_published && !is_inside).then(|| format!("{folder}{DIRECTORY}"))
}

/// Asks for a small file that every release has.
async fn has_playground(directory: &str) -> Result<bool, JsValue> {
    let response = JsFuture::from(fetch(&format!("{directory}embed.js"))).await?;
    let response: Response = response.unchecked_into();
    let text = JsFuture::from(response.text()).await?.as_string().unwrap_or_default();
    // Some servers answer every address with their start page.
    Ok(response.ok() && !text.trim_start().starts_with('<'))
}
