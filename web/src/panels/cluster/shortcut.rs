//! N, R and W on a phone, where their controls are below the first screen.

use dynamo_core::Quorum;

use crate::kit::hooks::{find, focus_first};
use crate::kit::icons::Icon;
use crate::kit::pane::reveal_start;
use crate::kit::prelude::*;

/// The first control below the first screen.
const REST: &str = ".write .more > summary";

/// A button that shows the three numbers, and scrolls to the quorum and the rest of the panel.
pub fn quorum_button(quorum: Quorum) -> Html {
    let (n, r, w) = quorum.into();
    let numbers = format!("N{n} R{r} W{w}");
    let onclick = |_| {
        focus_first(REST);
        find(REST).inspect(reveal_start);
    };
    html! {
        <button type="button" class="button quorum-button" aria-label={format!("{numbers}: go to the quorum and more controls")} {onclick}>
            { numbers.clone() }{ Icon::Unfold.html() }
        </button>
    }
}
