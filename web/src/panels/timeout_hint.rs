//! Explains a failed request whose timeouts are shorter than its round trips.

use dynamo_session::shown::Shown;
use dynamo_session::sort::InOrder;
use dynamo_sim::EventId;
use dynamo_sim::script::{SettingSpec, setting_name, standard_term};
use dynamo_sim::trace::timeouts;
use dynamo_words as say;
use itertools::Itertools;

use crate::kit::prelude::*;

/// The props of [`TimeoutHint`].
#[derive(PartialEq, Properties)]
pub struct TimeoutHintProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// The event that started the request.
    pub started: EventId,
}

/// The timeouts that are too short for a request, with better values.
#[component]
pub fn TimeoutHint(TimeoutHintProps { shown, started }: &TimeoutHintProps) -> Html {
    let inputs = (shown.run.clone(), shown.view.settings.clone(), *started);
    let warnings = use_memo(inputs, |(run, settings, started)| {
        timeouts::request_warnings(settings, run.get().trace(), *started)
    });
    let hint = |warning: &String| {
        let names = warning.split(' ').filter_map(|word| Some(word.split_once('=')?.0));
        let specs =
            names.in_order(|it| *it).dedup().filter_map(|it| SettingSpec::find(setting_name(it)?));
        let labels = specs
            .map(|spec| say::mismatch::labelled(spec.label(), standard_term(spec.name)))
            .join(", ");
        html! { <p class="hint">{ warning }{ " " }{ say::mismatch::in_settings(labels) }</p> }
    };
    warnings.iter().map(hint).collect()
}
