//! One script under two versioning schemes: what each stores, and what a get returns.

use dynamo_analysis::inspect::history::VersionHistory;
use dynamo_analysis::replicas::Notation;
use dynamo_check::audit::Discard;
use dynamo_core::{Key, Versioning};
use dynamo_session::selection::step_view::Scheme;
use dynamo_session::shown::Shown;
use dynamo_session::trace::shared::SharedRun;
use dynamo_session::words::text;
use dynamo_sim::trace::{Ended, Trace};
use dynamo_sim::{Moment, View};
use itertools::Itertools;
use strum::VariantArray;
use yew::prelude::*;

use super::graph::Graph;
use crate::kit::fields::use_select;
use crate::kit::tag;
use crate::kit::text::value;
use crate::words::not_written;

/// The most versions of each run. Below that, the stored ones are shown, or else the last two.
const MOST: usize = 6;
/// Clocks with this many entries, the paper's threshold, count as not truncated.
const WHOLE: u16 = 10;

fn name(scheme: Scheme) -> String {
    match (scheme.versions, scheme.entries) {
        (Versioning::Dotted, _) => "Dotted version vectors".into(),
        (Versioning::Newest, _) => "Last write wins".into(),
        (Versioning::Clocks, WHOLE..) => "Vector clocks".into(),
        (Versioning::Clocks, 1) => "Clocks truncated to 1 entry".into(),
        (Versioning::Clocks, entries) => format!("Clocks truncated to {entries} entries"),
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct ChoiceProps {
    pub own: Scheme,
    pub other: Option<Scheme>,
    pub on_choose: Callback<Option<Scheme>>,
}

#[component]
pub(crate) fn SchemeChoice(ChoiceProps { own, other, on_choose }: &ChoiceProps) -> Html {
    let whole =
        Versioning::VARIANTS.iter().copied().map(|versions| Scheme { versions, entries: WHOLE });
    let truncated = [2, 1].map(|entries| Scheme { versions: Versioning::Clocks, entries });
    let mut all =
        whole.into_iter().chain(truncated).filter(|it| name(*it) != name(*own)).collect_vec();
    all.extend(other.filter(|other| all.iter().all(|it| name(*it) != name(*other))));
    let names = all.iter().copied().map(name).collect_vec();
    let choose =
        on_choose.reform(move |chosen: String| all.iter().copied().find(|it| name(*it) == chosen));
    let (node, onchange) = use_select(other.map(name).unwrap_or_default(), choose);
    html! {
        <label class="labelled scheme-choice">
            { "Compare with" }
            <select ref={node} class="input" {onchange}>
                <option value="">{ "no other versioning" }</option>
                { for names.iter().map(|name| html! { <option value={name.clone()}>{ name }</option> }) }
            </select>
        </label>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct SchemesProps {
    pub shown: Shown,
    pub other: Scheme,
}

#[component]
pub(crate) fn Schemes(SchemesProps { shown, other }: &SchemesProps) -> Html {
    // The shown run, the other scheme, and the run under it.
    let last = use_mut_ref(|| None::<(SharedRun, Scheme, SharedRun)>);
    let Some(key) = &shown.focus else { return html! {} };
    let (run, now) = (shown.run.get(), shown.view.moment.time);
    let kept = last.take().filter(|(of, scheme, _)| of.is_same_run(&shown.run) && scheme == other);
    let second = kept.map_or_else(|| SharedRun::play(other.apply(run.script())), |it| it.2);
    let second = second.known_to(now);
    second.set_labels(run.labels());
    last.replace(Some((shown.run.clone(), *other, second.clone())));
    let discards = [&shown.run, &second].map(|it| {
        let events = it.events_at(Moment::end_of(now));
        it.audit().discards(events).to_vec()
    });
    let second = second.get();
    // Both at the end of the microsecond, since the two runs count its events differently.
    let [own_view, other_view] = [&run, &second].map(|it| it.view_at(Moment::end_of(now)));
    let own = format!("{} (this run)", name(Scheme::of(&run.script().setup)));
    html! {
        <>
            <h2>{ format!("The same requests for {}", text(key.as_str())) }</h2>
            <div class="schemes">
                { card(&own, run.trace(), &own_view, key, &discards[0]) }
                { card(&name(*other), second.trace(), &other_view, key, &discards[1]) }
            </div>
        </>
    }
}

fn card(title: &str, trace: &Trace, view: &View, key: &Key, discards: &[Discard]) -> Html {
    let recent = VersionHistory::of(trace, view, key, MOST).versions;
    let replaced = recent.iter().take_while(|it| it.holders.is_empty()).count();
    let history = VersionHistory::of(trace, view, key, (recent.len() - replaced).max(2));
    // The point is to see each scheme's own notation, so dots are never written as plain clocks.
    let graph = Graph::new(trace, view, key, history, Notation::stored(view, key));
    html! {
        <section class="scheme" aria-label={title.to_string()}>
            { tag::heading(title) }
            if graph.history.versions.is_empty() { { tag::hint(not_written(text(key.as_str()))) } }
            { graph.draw(None, &[]) }
            { graph.notes(discards) }
            if let Some(result) = last_get(view, key) { <p class="scheme-result">{ result }</p> }
        </section>
    }
}

fn last_get(view: &View, key: &Key) -> Option<String> {
    let gets = view.clients.values().filter_map(|it| view.requests.get(it.answers.get(key)?));
    let found = gets.filter_map(|get| match &get.ended {
        Some((_, Ended::Found { siblings }, event)) => Some((event, siblings)),
        _ => None,
    });
    let (_, siblings) = found.max_by_key(|it| it.0)?;
    Some(match siblings.as_slice() {
        [] => "The last get found no value.".into(),
        [one] => format!("The last get returned “{}”.", value(one.text())),
        all => format!("The last get returned {} siblings.", all.len()),
    })
}
