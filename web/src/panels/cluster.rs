//! The main controls of free play: N, R, W, membership and the most common faults.

mod ailing;
mod versioning;

use dynamo_core::{Key, NodeId, Quorum, Strategy, Strictness, Versioning};
use dynamo_scene::Pick;
use dynamo_scene::members::change_named;
use dynamo_scene::words::Names;
use dynamo_sim::script::{Setting, Workload};
use dynamo_sim::view::NodeView;
use dynamo_sim::{Command, View};
use dynamo_words as say;
use itertools::Itertools;
use yew::prelude::*;

use super::ring::{RingProps, RingSettings};
use crate::kit::fields::{NumberChoice, switch};
use crate::kit::tag;
use crate::panels::merge::CreateConflict;
use crate::run::commands::offers::{self, obstacle};
use crate::run::commands::presets::Preset;
use crate::run::selection::Mode;
use crate::run::selection::tool::Tool;
use crate::run::session::Action;
use crate::run::shown::Shown;
use crate::run::storage::store::use_dispatch;
use crate::run::trace::cluster::{is_changing, unreachable};
use crate::run::trace::index::FIRST_WORKLOAD_KEY;
use crate::words;

/// How many keys one press adds.
const BATCH: u16 = 48;

const SLOW: &str = "Slow a replica";

/// Which controls are shown. A phone has the most common faults directly below the ring.
#[derive(Clone, Copy, Default, PartialEq)]
pub enum Part {
    /// All controls.
    #[default]
    All,
    /// Crash, or Restart for the first node that is down, and Partition or Heal.
    Faults,
    /// Adding and removing keys and nodes, in the modes that are about that.
    Members,
    /// The others.
    Rest,
}

/// The props of [`ClusterControls`].
#[derive(PartialEq, Properties)]
pub struct ClusterProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// Whether this is free play, which has Reset and a few more controls. A lesson or an embed keeps
    /// its author's setup.
    pub can_reset: bool,
    /// Which controls are shown.
    #[prop_or_default]
    pub part: Part,
}

/// The controls. They are rendered again only when what they show changes.
#[component]
pub fn ClusterControls(ClusterProps { shown, can_reset, part }: &ClusterProps) -> Html {
    let (view, is_playing) = (&shown.view, use_dispatch().session().player.is_playing());
    let loads = &shown.run.index().loads;
    let Some(key) = shown.focus.clone().or_else(|| Key::new(FIRST_WORKLOAD_KEY).ok()) else {
        return Html::default();
    };
    let nodes = |is_it: fn(&NodeView) -> bool| {
        let nodes = view.nodes.iter().filter(|(_, node)| is_it(node));
        nodes.map(|(id, _)| (*id, view.name(*id))).collect()
    };
    let selected = if let Some(Pick::Node(node)) = shown.pick { Some(node) } else { None };
    let removable = offers::removable(view, selected).filter(|_| shown.mode != Mode::Key);
    // A change back to the N in effect is the one most likely to be refused.
    let other_n = [view.ring.replicas(view.founding.n()), 1]
        .into_iter()
        .find(|n| *n != view.settings.quorum.n());
    let other_n = Preset::Replicas(other_n.unwrap_or(2));
    let last = removable.map_or(Preset::Conflict, Preset::RemoveNode);
    let presets = [Preset::CrashReplica, Preset::Partition, Preset::AddNode, other_n, last];
    let props = ControlsProps {
        quorum: view.settings.quorum,
        strictness: view.settings.strictness,
        is_lww: view.settings.config.versions == Versioning::Newest,
        limits: offers::quorum_limits(view),
        obstacles: presets.map(|preset| obstacle(&shown.run, view, &key, preset)),
        slow_replica: offers::slow_replica(view, &key),
        removable: removable.map(|id| (id, view.name(id))),
        mode: shown.mode,
        is_scaling: *can_reset && is_scaling(shown),
        ring: ring_settings(shown, &key, is_playing),
        is_partitioned: !view.links.cuts.is_empty(),
        down: nodes(|node| !node.is_up()),
        slow: nodes(|node| node.is_up() && node.machine.slow > 1),
        change: change_status(view),
        traffic: loads.at(view.moment),
        next_traffic: loads.next_traffic(view.moment),
        can_reset: *can_reset,
        part: *part,
    };
    html! { <Controls ..props /> }
}

/// Whether a phone has [`Part::Members`] directly below the stage. Under traffic, faults matter more.
pub fn is_scaling(shown: &Shown) -> bool {
    shown.mode != Mode::Key && shown.report.is_none()
}

/// What the lists of All keys apply to.
fn ring_settings(shown: &Shown, key: &Key, is_playing: bool) -> Option<RingProps> {
    let (view, members) = (&shown.view, shown.view.ring.members());
    let selected = members.iter().find(|it| shown.pick == Some(Pick::Node(it.node)));
    let member = selected.or(members.last()).filter(|_| shown.mode == Mode::Keys)?;
    let strategy = offers::requested_strategy(view);
    let in_use = [strategy, view.ring.strategy()];
    let tokens = (1..=3).find(|&tokens| !in_use.contains(&Strategy::RandomRanges { tokens }))?;
    let others = [Preset::Tokens(tokens), Preset::Weight(member.node, 0)];
    Some(RingProps {
        strategy,
        is_even: view.ring.layout().even,
        node: (member.node, view.name(member.node), member.weight),
        is_busy: is_playing || is_changing(view),
        obstacles: others.map(|preset| obstacle(&shown.run, view, key, preset)),
    })
}

/// The membership change in progress, and what blocks it.
fn change_status(view: &View) -> Option<String> {
    let newest = view.newest();
    let (_, last) = newest.history.iter().next_back().filter(|_| is_changing(view))?;
    let change = change_named(
        newest.pending.as_ref().map_or(&last.change, |it| &it.change),
        Names::of(view),
    );
    let missing = unreachable(view).into_iter().map(|node| view.name(node)).join(", ");
    Some(match missing.is_empty() {
        true => say::controls::in_progress(change),
        false => say::controls::blocked(words::capital(&change), missing),
    })
}

#[derive(PartialEq, Properties)]
struct ControlsProps {
    quorum: Quorum,
    strictness: Strictness,
    is_lww: bool,
    /// The highest N, and the highest R or W.
    limits: [u8; 2],
    /// What prevents a crash, a partition, a new node, another N, and a removal or else a conflict.
    obstacles: [Option<String>; 5],
    slow_replica: Option<Command>,
    /// The node that Remove applies to, in the modes that have it.
    removable: Option<(NodeId, String)>,
    mode: Mode,
    is_scaling: bool,
    ring: Option<RingProps>,
    is_partitioned: bool,
    down: Vec<(NodeId, String)>,
    slow: Vec<(NodeId, String)>,
    change: Option<String>,
    /// The running workload, and the one that the switch would start.
    traffic: Option<Workload>,
    next_traffic: Workload,
    can_reset: bool,
    part: Part,
}

#[component]
fn Controls(props: &ControlsProps) -> Html {
    let dispatch = use_dispatch();
    let send = {
        let dispatch = dispatch.clone();
        Callback::from(move |action| dispatch.dispatch(action))
    };
    let set = send.reform(|setting| Action::Do(Command::Set(setting)));
    let preset = send.reform(Action::Preset);
    // A button that cannot work keeps its place, and says why.
    let offer = |text: &str, label: Option<String>, action: Action, obstacle: &Option<String>| {
        let onclick = dispatch.callback::<MouseEvent>(obstacle.clone().map_or(action, Action::Say));
        html! {
            <button type="button" class="button" aria-label={label} aria-disabled={obstacle.as_ref().map(|_| "true")}
                title={obstacle.clone()} {onclick}>{ text }</button>
        }
    };
    let button = |text: &str, preset, obstacle| offer(text, None, Action::Preset(preset), obstacle);
    let [no_crash, no_partition, no_join, no_other_n, no_last] = &props.obstacles;
    let (n, r, w) = props.quorum.into();
    let is_sloppy = matches!(props.strictness, Strictness::Sloppy | Strictness::Primaries(_));
    let mode =
        |is_sloppy| Setting::Mode(if is_sloppy { Strictness::Sloppy } else { Strictness::Strict });
    let network = match props.is_partitioned {
        true => offer(say::controls::HEAL, None, Action::Do(Command::Heal), &None),
        false => button(say::controls::PARTITION, Preset::Partition, no_partition),
    };
    let crash = button(say::controls::CRASH, Preset::CrashReplica, no_crash);
    let add = button(say::controls::ADD_NODE, Preset::AddNode, no_join);
    let remove = props
        .removable
        .as_ref()
        .map(|(node, name)| button(&format!("Remove {name}"), Preset::RemoveNode(*node), no_last));
    let members = match remove {
        Some(remove) if props.mode == Mode::Keys => {
            vec![offer("Add keys", None, Action::AddKeys(BATCH), &None), add, remove]
        }
        Some(remove) => vec![remove, add],
        None if no_last.is_some() => {
            vec![button(say::controls::CONFLICT, Preset::Conflict, no_last), add]
        }
        None => vec![html! { <CreateConflict /> }, add],
    };
    if props.part == Part::Members {
        return html! { <div class="quick-faults" role="group" aria-label={say::controls::CLUSTER}>{ for members }</div> };
    }
    if props.part == Part::Faults {
        let process = match props.down.first() {
            Some((id, name)) => offer(
                &say::next::restart(name),
                Some(say::next::restart(name)),
                Action::Do(Command::Restart(*id)),
                &None,
            ),
            None => offer(
                "Crash",
                Some(say::controls::CRASH.into()),
                Action::Preset(Preset::CrashReplica),
                no_crash,
            ),
        };
        return html! { <div class="quick-faults" role="group" aria-label={say::toolbox::FAULTS}>{ process }{ network }</div> };
    }
    let (slow, no_slow) = match props.slow_replica.clone() {
        Some(command) => (Action::Do(command), None),
        None => (Action::Pause, Some("Every primary replica of this key is slow or down.".into())),
    };
    // Under traffic, the quorum decides what clients experience in any mode.
    let has_quorum = props.mode == Mode::Key || props.traffic.is_some();
    let [most_n, most] = props.limits;
    let replicas = |label: &'static str| {
        html! {
            <NumberChoice {label} about={say::controls::N} now={n} most={most_n} is_costly=true
                obstacle={no_other_n.clone()} on_choose={preset.reform(Preset::Replicas)} />
        }
    };
    let has_faults = props.part == Part::All;
    let next = props.next_traffic;
    let traffic =
        move |is_on| Action::Do(Command::Workload(if is_on { next } else { Workload::off() }));
    html! {
        <section class="cluster" aria-label={say::controls::NAME}>
            <p class="cluster-status" data-say="text">{ for props.change.clone() }</p>
            { ailing::ailing(&dispatch, props.down.get(usize::from(!has_faults)..).unwrap_or_default(), &props.slow) }
            if has_quorum {
                <h2>{ say::controls::QUORUM }</h2>
                <div class="quorum-numbers">
                    { replicas("N") }
                    <NumberChoice label="R" about={say::controls::R} now={r} {most} on_choose={set.reform(Setting::R)} />
                    <NumberChoice label="W" about={say::controls::W} now={w} {most} on_choose={set.reform(Setting::W)} />
                </div>
                { switch(say::controls::SLOPPY, is_sloppy, set.reform(mode)) }
                if props.can_reset { { versioning::last_write_wins(&dispatch, props.is_lww) } }
                { tag::button("button open-risks", Tool::Risks.name(), dispatch.callback::<MouseEvent>(Action::Tool(Some(Tool::Risks)))) }
            } else if let Some(ring) = props.ring.clone() {
                <div class="ring-settings"><RingSettings ..ring />{ replicas("Replicas (N)") }</div>
            }
            <h2>{ say::controls::CLUSTER }</h2>
            <div class="cluster-actions">
                <div class="cluster-faults">
                    if has_faults || !props.down.is_empty() { { crash } }
                    if props.can_reset { { offer(if has_faults { "Slow" } else { SLOW }, Some(SLOW.into()), slow, &no_slow) } }
                    if has_faults { { network } }
                </div>
                if has_faults || !props.is_scaling { { for members } }
            </div>
            <div class="traffic" title={say::traffic::ABOUT}>
                { switch(say::traffic::NAME, props.traffic.is_some(), send.reform(traffic)) }
                if let Some(Workload { rate, keys, .. }) = props.traffic {
                    if props.can_reset {
                        <button type="button" class="link traffic-rate" title={say::traffic::CHANGE} onclick={dispatch.callback::<MouseEvent>(Action::Tool(Some(Tool::Load)))}>
                            { say::traffic::rate(rate, say::number::keys(keys)) }
                        </button>
                    } else {
                        <p class="traffic-rate">{ say::traffic::rate(rate, say::number::keys(keys)) }</p>
                    }
                }
                if props.can_reset {
                    <button type="button" class="button is-small is-quiet" title="Start again with a new cluster" onclick={dispatch.callback::<MouseEvent>(Action::Reset)}>{ say::controls::RESET }</button>
                }
            </div>
        </section>
    }
}
