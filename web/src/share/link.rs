//! Share's link, and the step at which it opens a lesson.

use dynamo_session::address::left_out;
use dynamo_session::document::route::Route;
use dynamo_session::session::Session;
use dynamo_sim::history::Place;
use yew::prelude::*;

use super::copy::{Copied, line};
use super::subject::Subject;
use super::{LINK, exports, local};
use crate::kit::fields::switch;
use crate::kit::tag;
use crate::state::store::Dispatch;

/// Links up to this many characters open everywhere.
const SAFE: usize = 2_000;
const CONTAINS_ANSWERS: &str = "A lesson's links, embed code and files contain its answers. A determined student can look them up, so use paper for exams.";
const FROM_THE_START: &str =
    "The link opens the whole lesson at its first step. Nothing is uploaded.";
const ONLY_THE_BRANCH: &str = "The link contains only the branch that is shown, and opens it at the current simulation time. The file has all branches. Nothing is uploaded.";
const ONLY_THE_ORIGINAL: &str = "The link contains the original run without its branches, and opens it at the current simulation time. The file has all branches. Nothing is uploaded.";
const ONLY_THE_COPY: &str = "The link contains only this copy, and opens it at the current simulation time. Nothing is uploaded.";

/// The link as it is chosen now.
pub(crate) struct Link {
    /// Its part after the `#`, or why there is no link.
    pub fragment: Result<String, String>,
    /// The part before that.
    site: String,
    starts_here: bool,
    /// Changes `starts_here`, if there is another step than the first to start at.
    on_start: Option<Callback<bool>>,
}

/// The link to a subject on a site.
#[hook]
pub(crate) fn use_link(subject: &Subject, site: &str, copied: &Copied) -> Link {
    let starts_here = use_state_eq(|| false);
    // An author is at a later step only to edit or try it.
    let lesson = subject.session.document.custom_lesson();
    let tried = lesson.filter(|study| study.step > 0 && subject.fragment.is_ok());
    let from_start = use_memo(tried.and_then(|study| study.text.clone()), |text| {
        Some(Route::Markdown(text.clone()?, 0).fragment())
    });
    let fragment = match &*from_start {
        Some(from_start) if !*starts_here => from_start.clone(),
        _ => subject.fragment.clone(),
    };
    let on_start = tried.map(|_| {
        let starts_here = starts_here.setter();
        let copied = copied.setter();
        Callback::from(move |is_on| {
            starts_here.set(is_on);
            copied.set(None);
        })
    });
    Link { fragment, site: site.into(), starts_here: *starts_here, on_start }
}

impl Link {
    /// The link with its explanation. `shown` is the session beneath the dialog.
    pub(crate) fn section(
        &self,
        shown: &Session,
        subject: &Subject,
        copied: &Copied,
        dispatch: &Dispatch,
    ) -> Html {
        let url = self.fragment.clone().map(|fragment| format!("{}#{fragment}", self.site));
        let unlinked = url.as_ref().ok().and_then(|url| left_out(shown, url));
        let length = url.as_ref().map_or(0, String::len);
        html! {
            <section>
                { tag::heading("Link") }
                { local::warning(Some(exports::save_for_others(subject, dispatch))) }
                { tag::hint(self.explanation(subject)) }
                if subject.lesson_file().is_some() { { tag::hint(CONTAINS_ANSWERS) } }
                { line(LINK, "Link to this run", &url, copied) }
                { tag::warnings(unlinked.as_slice()) }
                if let Some(on_start) = self.on_start.clone() { { switch("Open at the current step", self.starts_here, on_start) } }
                if length > SAFE { { tag::hint(format!("This link has {length} characters. Some \
                    applications, especially on Windows, truncate links after 2,000. If it does \
                    not open, send the file instead.")) } }
            </section>
        }
    }

    fn explanation(&self, subject: &Subject) -> &'static str {
        let document = &subject.session.document;
        if subject.session.is_slide_copy() {
            ONLY_THE_COPY
        } else if !subject.is_lesson() && !document.tree.branches().is_empty() {
            if document.place == Place::Trunk { ONLY_THE_ORIGINAL } else { ONLY_THE_BRANCH }
        } else if !subject.is_lesson() {
            "The link contains the whole run and opens it at the current simulation time. Nothing \
             is uploaded."
        } else if subject.is_authored() && !self.starts_here {
            FROM_THE_START
        } else {
            "The link opens the whole lesson at the current step. Nothing is uploaded."
        }
    }
}
