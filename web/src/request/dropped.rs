//! What a put has dropped from the siblings that it replaced.

use dynamo_core::RequestId;
use dynamo_session::merge::dropped;
use dynamo_session::shown::Shown;
use yew::prelude::*;

use crate::state::store::use_dispatch;

/// Further losses are folded.
const MOST_SHOWN: usize = 2;

/// The props of [`Dropped`].
#[derive(PartialEq, Properties)]
pub(crate) struct DroppedProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// A put that has succeeded.
    pub put: RequestId,
}

/// The losses, if there are any.
#[component]
pub(crate) fn Dropped(DroppedProps { shown, put }: &DroppedProps) -> Html {
    let lost = use_memo((shown.run.clone(), *put), |_| dropped(&shown.view, *put));
    // In an exercise they would reveal the ancestor and the solution.
    let may_hint = use_dispatch().session().offers().shortcuts;
    if lost.is_empty() || !may_hint {
        return Html::default();
    }
    let (first, more) = lost.split_at(lost.len().min(MOST_SHOWN));
    html! {
        <div class="dropped is-warn">
            <p class="flag-title">{ first.join(" ") }</p>
            if !more.is_empty() {
                <details><summary>{ format!("{} more", more.len()) }</summary>{ more.join(" ") }</details>
            }
        </div>
    }
}
