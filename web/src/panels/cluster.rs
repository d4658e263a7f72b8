//! The main controls of free play: N, R, W, membership and the most common faults.

use dynamo_core::{Change, NodeId, Quorum, Strategy, Strictness};
use dynamo_scene::Pick;
use dynamo_scene::members::change_named;
use dynamo_scene::words::Names;
use dynamo_sim::script::{Setting, Workload};
use dynamo_sim::{Command, View};
use dynamo_words as say;
use itertools::Itertools;
use yew::prelude::*;

use super::ring::{RingProps, RingSettings};
use crate::kit::fields::{NumberChoice, switch};
use crate::panels::merge::CreateConflict;
use crate::run::cluster::{is_changing, unreachable};
use crate::run::presets::Preset;
use crate::run::selection::Mode;
use crate::run::session::Action;
use crate::run::shown::Shown;
use crate::run::store::use_dispatch;
use crate::run::things::process_button;
use crate::run::tool::Tool;
use crate::words;

/// How many keys one press adds.
const BATCH: u16 = 48;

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
    /// Whether Reset is offered. In a lesson or an embed, it would discard the author's setup.
    pub can_reset: bool,
    /// Which controls are shown.
    #[prop_or_default]
    pub part: Part,
}

/// The controls. They are rendered again only when what they show changes.
#[component]
pub fn ClusterControls(ClusterProps { shown, can_reset, part }: &ClusterProps) -> Html {
    let view = &shown.view;
    let loads = &shown.run.index().loads;
    let down = view.nodes.iter().filter(|(_, node)| !node.is_up());
    let props = ControlsProps {
        quorum: view.settings.quorum,
        strictness: view.settings.strictness,
        members: u8::try_from(view.ring.members().len()).unwrap_or(u8::MAX),
        mode: shown.mode,
        is_scaling: is_scaling(shown),
        ring: ring_settings(shown),
        is_partitioned: !view.links.cuts.is_empty(),
        down: down.map(|(id, _)| (*id, view.name(*id))).collect(),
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

/// What the controls of All keys and Gossip apply to.
fn ring_settings(shown: &Shown) -> Option<RingProps> {
    let (view, members) = (&shown.view, shown.view.ring.members());
    let selected = members.iter().find(|it| shown.pick == Some(Pick::Node(it.node)));
    let member = selected.or(members.last()).filter(|_| shown.mode != Mode::Key)?;
    Some(RingProps {
        strategy: requested_strategy(view),
        is_even: view.ring.layout().even,
        node: (member.node, view.name(member.node), member.weight),
        replicas: [view.settings.quorum.n(), u8::try_from(members.len()).unwrap_or(u8::MAX)],
    })
}

/// The partitioning strategy once all membership changes are complete.
fn requested_strategy(view: &View) -> Strategy {
    let last = view.newest().history.iter().rev().find_map(|(_, entry)| match entry.change {
        Change::Strategy(strategy) => Some(strategy),
        _ => None,
    });
    last.unwrap_or(view.ring.strategy())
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
    members: u8,
    mode: Mode,
    is_scaling: bool,
    ring: Option<RingProps>,
    is_partitioned: bool,
    down: Vec<(NodeId, String)>,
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
    let button = |name: &str, action: Action| {
        html! {
            <button type="button" class="button" onclick={dispatch.callback::<MouseEvent>(action)}>{ name }</button>
        }
    };
    let (n, r, w) = props.quorum.into();
    let is_sloppy = matches!(props.strictness, Strictness::Sloppy | Strictness::Primaries(_));
    let mode =
        |is_sloppy| Setting::Mode(if is_sloppy { Strictness::Sloppy } else { Strictness::Strict });
    let network = match props.is_partitioned {
        true => button(say::controls::HEAL, Action::Do(Command::Heal)),
        false => button(say::controls::PARTITION, Action::Preset(Preset::Partition)),
    };
    let crash = button(say::controls::CRASH, Action::Preset(Preset::CrashReplica));
    let add = button(say::controls::ADD_NODE, Action::Preset(Preset::AddNode));
    // Under traffic, the quorum decides what clients experience in any mode.
    let has_quorum = props.mode == Mode::Key || props.traffic.is_some();
    let ring = props.ring.clone().filter(|_| props.mode == Mode::Keys && !has_quorum);
    let members = match &props.ring {
        Some(_) if props.mode == Mode::Keys => [button("Add keys", Action::AddKeys(BATCH)), add],
        None => [html! { <CreateConflict /> }, add],
        Some(RingProps { node: (node, name, _), .. }) => {
            [button(&format!("Remove {name}"), Action::Preset(Preset::RemoveNode(*node))), add]
        }
    };
    let remove = props.ring.as_ref().filter(|_| props.mode == Mode::Keys).map(|it| {
        button(&format!("Remove {}", it.node.1), Action::Preset(Preset::RemoveNode(it.node.0)))
    });
    if props.part == Part::Members {
        return html! { <div class="quick-faults" role="group" aria-label={say::controls::CLUSTER}>{ for members }{ for remove }</div> };
    }
    if props.part == Part::Faults {
        let (label, name, action) = match props.down.first() {
            Some((id, name)) => {
                ("Restart", say::next::restart(name), Action::Do(Command::Restart(*id)))
            }
            None => ("Crash", say::controls::CRASH.into(), Action::Preset(Preset::CrashReplica)),
        };
        return html! {
            <div class="quick-faults" role="group" aria-label={say::toolbox::FAULTS}>
                <button type="button" class="button" aria-label={name} onclick={dispatch.callback::<MouseEvent>(action)}>{ label }</button>
                { network }
            </div>
        };
    }
    let has_faults = props.part == Part::All;
    let next = props.next_traffic;
    let traffic =
        move |is_on| Action::Do(Command::Workload(if is_on { next } else { Workload::off() }));
    html! {
        <section class="cluster" aria-label={say::controls::NAME}>
            <p class="cluster-status" data-say="text">{ for props.change.clone() }</p>
            <ul class="plain cluster-down">{ for props.down.iter().skip(usize::from(!has_faults)).map(|(id, name)| html! {
                <li key={id.0}>{ say::controls::is_down(name) }{ process_button(&dispatch, *id, false) }</li>
            }) }</ul>
            if has_quorum {
                <h2>{ say::controls::QUORUM }</h2>
                <div class="quorum-numbers">
                    <NumberChoice label="N" about={say::controls::N} now={n} most={props.members.max(n)} on_choose={preset.reform(Preset::Replicas)} />
                    <NumberChoice label="R" about={say::controls::R} now={r} most={n} on_choose={set.reform(Setting::R)} />
                    <NumberChoice label="W" about={say::controls::W} now={w} most={n} on_choose={set.reform(Setting::W)} />
                </div>
                { switch(say::controls::SLOPPY, is_sloppy, set.reform(mode)) }
                <button type="button" class="button open-risks" onclick={dispatch.callback::<MouseEvent>(Action::Tool(Some(Tool::Risks)))}>{ Tool::Risks.name() }</button>
            } else if let Some(ring) = ring {
                <RingSettings ..ring />
            }
            <div class="cluster-head">
                <h2>{ say::controls::CLUSTER }</h2>
                if props.can_reset {
                    <button type="button" class="button is-small is-quiet" onclick={dispatch.callback::<MouseEvent>(Action::Reset)}>{ say::controls::RESET }</button>
                }
            </div>
            <div class="cluster-actions">
                if has_faults || !props.down.is_empty() { { crash } }
                if has_faults { { network } }
                if has_faults || !props.is_scaling { { for members }{ for remove } }
            </div>
            <div class="traffic" title={say::traffic::ABOUT}>
                if let Some(Workload { rate, keys, .. }) = props.traffic {
                    if props.can_reset {
                        <button type="button" class="link traffic-rate" title={say::traffic::CHANGE} onclick={dispatch.callback::<MouseEvent>(Action::Tool(Some(Tool::Load)))}>
                            { say::traffic::rate(rate, say::number::keys(keys)) }
                        </button>
                    } else {
                        <p class="traffic-rate">{ say::traffic::rate(rate, say::number::keys(keys)) }</p>
                    }
                }
                { switch(say::traffic::NAME, props.traffic.is_some(), send.reform(traffic)) }
            </div>
        </section>
    }
}
