//! Explains a failed request whose timeouts are shorter than its round trips.

use dynamo_session::shown::Shown;
use dynamo_sim::script::{SettingSpec, setting_name};
use dynamo_sim::trace::EventId;
use dynamo_sim::trace::timeouts::Advice;
use itertools::Itertools;
use yew::prelude::*;

use crate::kit::tag;

/// The props of [`TimeoutHint`].
#[derive(PartialEq, Properties)]
pub(crate) struct TimeoutHintProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// The event that started the request.
    pub started: EventId,
}

/// The timeouts that are too short for a request, with better values.
#[component]
pub(crate) fn TimeoutHint(TimeoutHintProps { shown, started }: &TimeoutHintProps) -> Html {
    let inputs = (shown.run.clone(), shown.view.settings.clone(), *started);
    let advice = use_memo(inputs, |(run, settings, started)| {
        Advice::of_request(settings, run.get().trace(), *started)
    });
    let Some(advice) = &*advice else { return Html::default() };
    let mut labels = advice.estimate.iter().filter_map(|(name, _)| {
        Some(format!("“{}” ({name})", SettingSpec::find(setting_name(name)?)?.label()))
    });
    tag::hint(format!("{} See Tools › Settings: {}.", advice.sentence(None), labels.join(", ")))
}
