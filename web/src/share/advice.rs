//! The dialog for sharing the advice on N, R and W.

use std::rc::Rc;

use dynamo_session::document::advice_page::AdvicePage;
use yew::prelude::*;

use super::copy::line;
use super::{LINK, local};
use crate::kit::dialog::Dialog;
use crate::kit::tag;
use crate::platform::location;

const ABOUT_THE_LINK: &str =
    "The link contains the inputs, and simulates the same runs again. Nothing is uploaded.";
const ABOUT_COPIES: &str = "For a document, use “Copy tables” or “Copy image” above the table.";

/// The props of [`ShareAdvice`].
#[derive(PartialEq, Properties)]
pub(crate) struct ShareAdviceProps {
    /// The inputs and the table that is shown.
    pub page: Rc<AdvicePage>,
    /// Called when the dialog closes.
    pub on_close: Callback<()>,
}

/// The link to the advice.
#[component]
pub(crate) fn ShareAdvice(props: &ShareAdviceProps) -> Html {
    let copied = use_state_eq(|| None);
    let link = format!("{}#{}", location::base(), props.page.fragment());
    html! {
        <Dialog id="share" title="Share" on_close={props.on_close.clone()}>
            <div class="share">
                <section>
                    { tag::heading("Link") }
                    { local::warning(None) }
                    { tag::hint(ABOUT_THE_LINK) }
                    { line(LINK, "Link to this advice", &Ok(link), &copied) }
                    { tag::hint(ABOUT_COPIES) }
                </section>
            </div>
        </Dialog>
    }
}
