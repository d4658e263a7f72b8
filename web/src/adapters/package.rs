//! Downloads a lesson together with the page. `web/assets/package.js` builds the files.

use dynamo_session::session::Action;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::adapters::files;
use crate::kit::hooks::find;
use crate::state::store::Dispatch;

#[wasm_bindgen(js_namespace = dynamoPackage)]
extern "C" {
    #[wasm_bindgen(catch)]
    async fn html(lesson: &str) -> Result<JsValue, JsValue>;

    #[wasm_bindgen(catch)]
    async fn scorm(title: &str, page: JsValue) -> Result<JsValue, JsValue>;
}

/// The size of a SCORM package in bytes, without its lesson. Only a published page knows it.
pub(crate) fn scorm_size() -> Option<u32> {
    find("meta[name=package-size]")?.get_attribute("content")?.parse().ok()
}

/// A file that plays a lesson without this site.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Package {
    /// One HTML file.
    Html,
    /// A SCORM 1.2 package around that file.
    Scorm,
}

impl Package {
    async fn build(self, title: &str, lesson: &str) -> Result<(&'static str, JsValue), JsValue> {
        let page = html(lesson).await?;
        Ok(match self {
            Package::Html => ("html", page),
            Package::Scorm => ("zip", scorm(title, page).await?),
        })
    }

    /// A click handler that downloads a lesson in this format.
    pub(crate) fn download(
        self,
        title: &str,
        lesson: &str,
        dispatch: &Dispatch,
    ) -> Callback<MouseEvent> {
        let captured = (title.to_string(), lesson.to_string(), dispatch.clone());
        Callback::from(move |_| {
            let (title, lesson, dispatch) = captured.clone();
            spawn_local(async move {
                dispatch.dispatch(match self.build(&title, &lesson).await {
                    Ok((ending, file)) => files::save_as(&title, ending, file.unchecked_ref()),
                    Err(_) => Action::Fail(
                        "The page could not read its own files. Check your \
                        connection, open the playground in its own tab from a web server, and try \
                        again."
                            .into(),
                    ),
                });
            });
        })
    }
}
