//! The dialog for assigning a practice set.

use std::rc::Rc;

use dynamo_session::address::practice_link;
use dynamo_session::course::hand_in;
use dynamo_session::course::task::Practice;
use yew::prelude::*;

use super::builder::Builder;
use super::copy::line;
use super::exports::{LIMIT_ATTEMPTS, package_size};
use super::{LINK, local, teaching};
use crate::adapters::address;
use crate::adapters::embed_code::{Embedding, Kind};
use crate::adapters::package::Package;
use crate::kit::dialog::Dialog;
use crate::kit::fields::switch;
use crate::kit::tag;
use crate::parts::withheld;
use crate::platform::location::Form;
use crate::platform::manual;
use crate::platform::release::use_site;
use crate::state::store::use_dispatch;

const NEW_PROBLEMS: &str =
    "In Moodle, “Number of attempts” is unlimited by default. Each attempt has new problems.";

/// The props of [`SharePractice`].
#[derive(PartialEq, Properties)]
pub(crate) struct SharePracticeProps {
    /// The open set.
    pub practice: Rc<Practice>,
    /// Whether its answers are withheld.
    pub is_withheld: bool,
    /// Begins to present.
    pub on_present: Callback<MouseEvent>,
    /// Called when the dialog closes.
    pub on_close: Callback<()>,
}

/// The dialog for assigning a practice set.
#[component]
pub(crate) fn SharePractice(props: &SharePracticeProps) -> Html {
    let SharePracticeProps { practice, is_withheld, on_present, on_close } = props;
    const TITLE: &str = "Practice problems";
    let (dispatch, is_same, copied) =
        (use_dispatch(), use_state_eq(|| false), use_state_eq(|| None));
    let site = use_site(true);
    let fragment = if *is_same { practice.fragment() } else { practice_link::assignment(practice) };
    let on_change = {
        let (is_same, copied) = (is_same.setter(), copied.setter());
        move |on| {
            is_same.set(on);
            copied.set(None);
        }
    };
    let package = |name: &'static str, package: Package| {
        tag::button("button", name, package.download(TITLE, &format!("#{fragment}"), &dispatch))
    };
    let mark = if *is_same {
        format!("seed={}", practice.seed)
    } else {
        format!("Assignment: {}", practice_link::assignment_salt(practice))
    };
    let embedding = Ok(Embedding::new(Kind::Practice, &fragment, TITLE));
    html! {
        <Dialog id="share" title="Share" on_close={on_close.clone()}>
        <div class="share" aria-busy={site.is_pending.to_string()}>
            { teaching::section(&dispatch.session(), on_present.clone(), None) }
            <section>
                { switch("Same problems for everyone", *is_same, on_change.into()) }
                { tag::hint(if *is_same { "On: Everyone gets the problems that are open now." } else { "Off: Each student gets different problems of these kinds." }) }
            </section>
            <section>
                { tag::heading("Link") }
                { local::warning(Some(Package::Html.download(TITLE, &format!("#{fragment}"), &dispatch))) }
                { line(LINK, "Link to these problems", &Ok(format!("{}#{fragment}", site.address)), &copied) }
            </section>
            { teaching::results(&hand_in::practice_code(practice), Some(mark)) }
            <section>
                { tag::heading("Files and paper") }
                { tag::hint("The SCORM package reports each answer and the score to your platform; links and HTML files report nothing. A determined student can look up the answers, so use paper for exams.") }
                <div class="actions">
                    { package("SCORM package", Package::Scorm) }
                    { package("HTML file", Package::Html) }
                    if !is_withheld { <a class="button" href={address::with_fragment(Form::Paper, &practice.fragment())} target="_blank" rel="noopener">{ "Printable sheet and key" }</a> }
                </div>
                { package_size() }
                { tag::hint(if *is_same { LIMIT_ATTEMPTS } else { NEW_PROBLEMS }) }
            </section>
            if *is_withheld { { withheld::section(&dispatch.session(), &dispatch, |_| {}) } }
            <Builder {embedding} site={site.address.clone()} copied={copied.clone()} />
            { manual::link("grades.html#practice-problems", "Manual: assigning and grading practice problems") }
        </div>
        </Dialog>
    }
}
