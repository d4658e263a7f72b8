//! The causal graph as chips with their clocks, and where a clock misrepresents history.

use dynamo_analysis::inspect::history::{Birth, Version, VersionHistory};
use dynamo_analysis::letters::is_own_label;
use dynamo_analysis::replicas::{Notation, merged};
use dynamo_check::audit::Discard;
use dynamo_core::{Key, Operation, RequestId, Versioning, Versions};
use dynamo_explain::excerpt;
use dynamo_explain::phrases::clocks::version_clock;
use dynamo_explain::phrases::{Names, conflicts};
use dynamo_scene::palette::hue;
use dynamo_session::shown::written;
use dynamo_sim::trace::Trace;
use dynamo_sim::{TraceEvent, View, english};
use itertools::Itertools;
use yew::prelude::*;

use super::levels::{Cell, levels};
use super::seen::Seen;
use crate::kit::text::value;
use crate::parts::Chip;

/// The most characters of a value in the graph.
const SHORT: usize = 40;

/// The selected puts, and what selects or deselects one.
pub(crate) type Selection<'a> = (&'a [RequestId], &'a Callback<RequestId>);

/// The history of a key in one run.
pub(crate) struct Graph<'a> {
    trace: &'a Trace,
    pub view: &'a View,
    pub history: VersionHistory,
    pub notation: Notation<'a>,
    pub seen: Seen,
    /// Whether a version has the context of its put in place of its clock.
    pub shows_contexts: bool,
    /// The label of the version that a merge would write.
    pub next_label: Option<String>,
    /// With last write wins, the same versions as their timestamps order them.
    by_timestamp: Vec<Version>,
    latest: Versions,
}

impl<'a> Graph<'a> {
    pub(crate) fn new(
        trace: &'a Trace,
        view: &'a View,
        key: &Key,
        mut history: VersionHistory,
        notation: Notation<'a>,
    ) -> Self {
        let (seen, mut by_timestamp) = (Seen::of(view, &history), Vec::new());
        // Timestamps order all versions, so there a line shows what a write was based on.
        if view.settings.config.versions == Versioning::Newest {
            by_timestamp = std::mem::take(&mut history.versions);
            history.versions = seen.relate(&by_timestamp);
        }
        let latest = merged(view, key);
        Graph {
            trace,
            view,
            history,
            notation,
            seen,
            shows_contexts: false,
            next_label: None,
            by_timestamp,
            latest,
        }
    }

    pub(crate) fn name(&self, it: &Version) -> String {
        Names::of(self.view).version(it.put, it.number)
    }

    /// Names in a sentence: `A, B and C`.
    pub(crate) fn names(&self, versions: &[&Version]) -> String {
        let names = versions.iter().map(|it| self.name(it)).collect_vec();
        english::listed(&names)
    }

    /// How a version relates to the others, in clauses.
    pub(crate) fn relations(&self, it: &Version) -> Vec<String> {
        let (bases, unseen): (Vec<_>, Vec<_>) =
            self.at(&it.newer_than).partition(|old| self.seen.has(it, old));
        let own = self.by_timestamp.iter().filter(|ranked| ranked.put == it.put);
        let outranked = own.flat_map(|ranked| &ranked.newer_than).map(|at| &self.by_timestamp[*at]);
        let clauses = [
            ("descends from", bases),
            ("overwrites", unseen),
            ("concurrent with", self.at(&it.in_conflict).collect()),
            (
                "has a later timestamp than",
                outranked.filter(|old| !self.seen.has(it, old)).collect(),
            ),
        ];
        let clauses = clauses.into_iter().filter(|(_, others)| !others.is_empty());
        clauses.map(|(relation, others)| format!("{relation} {}", self.names(&others))).collect()
    }

    /// Whether a node stores it, and none stores a version that replaces it.
    pub(crate) fn is_current(&self, it: &Version) -> bool {
        self.latest.dot_of(it.put).is_some()
    }

    pub(crate) fn chip(&self, it: &Version) -> Chip {
        Chip { name: self.name(it), hue: Some(hue(it.number)), is_hollow: !self.is_current(it) }
    }

    /// The versions at these places of the history.
    pub(crate) fn at<'s>(&'s self, places: &'s [usize]) -> impl Iterator<Item = &'s Version> {
        places.iter().map(|at| &self.history.versions[*at])
    }

    /// A put that two coordinators stored has two clocks.
    pub(crate) fn clocks(&self, it: &Version) -> Html {
        if self.shows_contexts {
            let context = match self.names(&self.at(&it.newer_than).collect_vec()) {
                names if names.is_empty() => "no context".into(),
                names => format!("context: {names}"),
            };
            return html! { <>{ " " }<span class="hint">{ context }</span></> };
        }
        let text = |birth: &Birth| version_clock(&self.notation, &birth.versions, &birth.dot);
        it.births
            .iter()
            .map(|birth| html! { <>{ " " }<code class="dot">{ text(birth) }</code></> })
            .collect()
    }

    /// The levels are rows of equally wide cells, so the lines need no measurements. The siblings in
    /// `merging` lead to a version that is not yet put.
    pub(crate) fn draw(&self, selection: Option<Selection<'_>>, merging: &[RequestId]) -> Html {
        let merged =
            self.history.versions.iter().positions(|it| merging.contains(&it.put)).collect_vec();
        let mut parents =
            self.history.versions.iter().map(|it| it.newer_than.as_slice()).collect_vec();
        parents.extend((!merged.is_empty()).then_some(merged.as_slice()));
        let levels = levels(&parents);
        let x = |at: usize, of: usize| format!("{:.2}%", (at as f64 + 0.5) / of as f64 * 100.0);
        let level = |(depth, cells): (usize, &Vec<Cell>)| {
            let below = levels.get(depth + 1).map_or(&[][..], Vec::as_slice);
            let lines = below
                .iter()
                .enumerate()
                .flat_map(|(to, cell)| cell.above.iter().map(move |from| (*from, to)));
            let goes_on = |at: usize| below.iter().any(|it| it.above.contains(&at));
            html! {
                <>
                    <div class="level">{ for cells.iter().enumerate().map(|(at, it)| self.cell(it, goes_on(at), selection)) }</div>
                    if !below.is_empty() {
                        <svg class="descent-lines" aria-hidden="true">
                            { for lines.map(|(from, to)| html! { <line x1={x(from, cells.len())} x2={x(to, below.len())} y2="100%" /> }) }
                        </svg>
                    }
                </>
            }
        };
        html! { <div class="levels">{ for levels.iter().enumerate().map(level) }</div> }
    }

    /// The values that a version's own must differ from.
    pub(crate) fn values(&self, it: &Version) -> Vec<dynamo_core::Value> {
        let put = self.view.requests.get(&it.put);
        put.map(|put| excerpt::values(self.view, &put.started.key)).unwrap_or_default()
    }

    fn cell(&self, cell: &Cell, goes_on: bool, selection: Option<Selection<'_>>) -> Html {
        let class = classes!("level-cell", goes_on.then_some("goes-on"));
        if cell.is_line {
            return html! { <div {class} /> };
        }
        let Some(it) = self.history.versions.get(cell.version) else {
            let number = self.history.older + cell.version;
            let chip = Chip {
                name: self
                    .next_label
                    .clone()
                    .unwrap_or_else(|| Names::of(self.view).unlabelled(number)),
                hue: Some(hue(number)),
                is_hollow: false,
            };
            return html! { <div {class}><div class="graph-node">{ chip.with(html! {}) }{ " " }<span class="hint">{ "not yet put" }</span></div></div> };
        };
        let fits = excerpt::within_characters(SHORT);
        let short = |text: String| match excerpt::Fields::of(self.view, it.put) {
            Some(fields) => fields.fitted(&fits),
            None => excerpt::of(&text, &self.values(it), &fits),
        };
        let text = value(written(self.view, it.put).map(short).as_deref());
        let tombstone = it.is_tombstone.then_some("is-tombstone");
        let chip = self.chip(it);
        let is_named_by_value = is_own_label(&chip.name, &text);
        let content = html! {
            <>
                { chip.with(html! { if !is_named_by_value { { " " }<span class={classes!("value", tombstone)}>{ text }</span> } }) }
                { self.clocks(it) }
                <span class="hidden">{ self.relations(it).iter().flat_map(|clause| [", ", clause]).collect::<String>() }</span>
            </>
        };
        let put = it.put;
        html! {
            <div {class}>
                if let Some((selected, toggle)) = selection {
                    <button type="button" class="graph-node" aria-pressed={selected.contains(&put).to_string()}
                        onclick={toggle.reform(move |_: MouseEvent| put)}>{ content }</button>
                } else {
                    <div class="graph-node">{ content }</div>
                }
            </div>
        }
    }

    /// Where the order of the versions differs from what their clients had seen.
    pub(crate) fn notes(&self, discards: &[Discard]) -> Html {
        let name = |put: RequestId| {
            let version = self.history.versions.iter().find(|it| it.put == put);
            version.map_or_else(|| put.to_string(), |it| self.name(it))
        };
        let mut lines = Vec::new();
        for it in &self.history.versions {
            let others = |places, is_seen: bool| {
                let found = self.at(places).filter(|other| self.seen.has(it, other) == is_seen);
                Some(found.map(|other| self.name(other)).join(", ")).filter(|it| !it.is_empty())
            };
            let dropped = it.births.first().and_then(|birth| dropped(self.trace, self.view, birth));
            let notes = [
                discards
                    .iter()
                    .rfind(|discard| discard.write == it.put)
                    .map(|it| conflicts::discard(it, &name)),
                dropped.map(|entries| format!("Truncation dropped {entries}.")),
                others(&it.in_conflict, true)
                    .map(|it| format!("False conflict: its client had read {it}.")),
                others(&it.newer_than, false).map(|it| {
                    format!("Lost update: replaces {it}, which its client had not read.")
                }),
            ];
            let note = notes.into_iter().flatten().join(" ");
            if !note.is_empty() {
                lines.push(html! { <p class="is-anomaly">{ self.chip(it).with(html! {}) }{ " " }{ note }</p> });
            }
        }
        lines.into_iter().collect()
    }
}

/// The entries that truncation dropped from the clock of a new version, as `n1:2`.
fn dropped(trace: &Trace, view: &View, birth: &Birth) -> Option<String> {
    let TraceEvent::DiskCompleted { asked, .. } = &trace.get(birth.event)?.event else {
        return None;
    };
    let Operation::Update { context, .. } = trace.operation(*asked)? else { return None };
    let entries = birth.versions.truncated(context, &birth.dot);
    let mut names =
        entries.iter().map(|it| format!("{}:{}", view.name(it.actor.node()), it.counter));
    (!entries.is_empty()).then(|| names.join(", "))
}
