//! The group of faults, membership changes and traffic. Each button has a fixed place.

use std::rc::Rc;

use dynamo_analysis::condition::has_departed;
use dynamo_core::Key;
use dynamo_session::commands::offers;
use dynamo_session::commands::presets::Preset;
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::{Action, Select};
use dynamo_session::shown::Shown;
use dynamo_session::status::ClusterStatus;
use dynamo_sim::script::Workload;
use dynamo_sim::{Command, english};
use yew::prelude::*;

use super::new_cluster::NewCluster;
use super::offer::{Offer, Press};
use super::{ClusterProps, Part, group};
use crate::cluster::bar::FaultButton;
use crate::kit::lock::for_command;
use crate::kit::tag;
use crate::state::store::Dispatch;
use crate::status::{Place, StatusPanel};
use crate::words::CREATE_A_CONFLICT;

#[derive(PartialEq)]
pub(crate) struct Breaking {
    offers: Vec<Offer>,
    status: Option<Rc<ClusterStatus>>,
    traffic: Traffic,
    can_reset: bool,
    /// Whether the sliders of Traffic state the rate.
    has_sliders: bool,
}

impl Breaking {
    pub(crate) fn of(props: &ClusterProps, key: &Key) -> Breaking {
        let ClusterProps { shown, can_reset, part, topic, bar } = props;
        let view = &shown.view;
        let preset = |name: &str, preset| Offer::preset(name, shown, key, preset);
        let has = |fault| match bar {
            Some(bar) => bar.has_fault(fault) == (*part == Part::Faults),
            // On a phone, the status has only small buttons.
            None if fault == FaultButton::Restart => *part == Part::Faults,
            None => *part != Part::Rest,
        };
        let mut all = Vec::new();
        if has(FaultButton::Crash) {
            all.push(crash(shown, key));
        }
        if has(FaultButton::Restart) {
            all.push(restart(shown));
        }
        if *can_reset && props.is_grouped() {
            let none =
                || Press::Blocked("Every primary replica of this key is slow or down.".into());
            let slow = offers::slow_replica(view, key).map_or_else(none, Press::Do);
            all.push(Offer::new("Slow a replica", slow).shortened("Slow"));
        }
        if has(FaultButton::Partition) {
            all.push(partition(shown, key));
        }
        if has(FaultButton::Conflict) && *topic == Topic::OneKey {
            all.push(preset(CREATE_A_CONFLICT, Preset::Conflict).shortened("Conflict"));
        }
        if props.is_grouped() && *topic == Topic::OneKey {
            all.push(preset("Add node", Preset::AddNode));
        }
        Breaking {
            offers: all,
            status: shown.status.clone(),
            traffic: Traffic::of(shown),
            can_reset: *can_reset,
            has_sliders: *topic == Topic::Traffic,
        }
    }

    pub(crate) fn buttons(&self, dispatch: &Dispatch) -> Html {
        self.offers.iter().map(|it| it.html(dispatch)).collect()
    }

    pub(crate) fn html(&self, dispatch: &Dispatch) -> Html {
        let reset = html! { if self.can_reset { <NewCluster /> } };
        // Beside the heading it takes no room from the buttons.
        let rate = self
            .traffic
            .running
            .filter(|_| !self.has_sliders)
            .map(|traffic| self.rate(traffic, dispatch));
        let body = html! {
            <>
                <div class="cluster-actions">
                    { self.buttons(dispatch) }
                    { self.traffic.switch(dispatch) }
                </div>
                <StatusPanel status={self.status.clone()} place={if self.can_reset { Place::Column } else { Place::Embed }} />
            </>
        };
        group("Break it", html! { <>{ rate }{ reset }</> }, body)
    }

    /// The rate of the running traffic. In free play it leads to the sliders that change it.
    fn rate(&self, traffic: Workload, dispatch: &Dispatch) -> Html {
        let whole =
            format!("{} requests/s, {}", traffic.rate, english::counted(traffic.keys, "key"));
        if !self.can_reset {
            return tag::hint(whole);
        }
        let onclick = dispatch.callback::<MouseEvent>(Select::Topic(Topic::Traffic));
        html! {
            <button type="button" class="link" aria-label={whole} title="Change the traffic" {onclick}>{ traffic.rate }{ " requests/s" }</button>
        }
    }
}

pub(crate) fn crash(shown: &Shown, key: &Key) -> Offer {
    Offer::preset("Crash a replica", shown, key, Preset::CrashReplica).shortened("Crash")
}

pub(crate) fn restart(shown: &Shown) -> Offer {
    let view = &shown.view;
    let down = view.nodes.iter().find(|(id, node)| !node.is_up() && !has_departed(view, **id));
    let press = match down {
        Some((id, _)) => Press::Do(Command::Restart(*id)),
        None => Press::Blocked("No node is down.".into()),
    };
    Offer::new("Restart a node", press).shortened("Restart")
}

/// Partition, or Heal while there is one.
pub(crate) fn partition(shown: &Shown, key: &Key) -> Offer {
    if shown.view.links.cuts.is_empty() {
        Offer::preset("Partition", shown, key, Preset::Partition)
    } else {
        Offer::new("Heal", Press::Do(Command::Heal))
    }
}

/// The switch for traffic.
#[derive(PartialEq)]
pub(crate) struct Traffic {
    running: Option<Workload>,
    /// The workload that it would start.
    next: Workload,
}

impl Traffic {
    pub(crate) fn of(shown: &Shown) -> Traffic {
        let loads = &shown.run.index().loads;
        let now = shown.view.moment;
        Traffic { running: loads.at(now), next: shown.run.next_traffic(now) }
    }

    pub(crate) fn start_button(&self, dispatch: &Dispatch) -> Html {
        let start = Action::in_turn(Command::Workload(self.next));
        tag::command_button(
            "button is-main",
            "Switch it on",
            dispatch.callback::<MouseEvent>(start),
        )
    }

    pub(crate) fn switch(&self, dispatch: &Dispatch) -> Html {
        let is_on = self.running.is_some();
        let other = if is_on { Workload::off() } else { self.next };
        let onclick = dispatch.callback::<MouseEvent>(Action::in_turn(Command::Workload(other)));
        for_command(html! {
            <button type="button" class="button" role="switch" aria-checked={is_on.to_string()} title="Steady gets and puts" {onclick}>{ "Traffic" }</button>
        })
    }
}
