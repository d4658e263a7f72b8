//! The controls for faults, settings and membership.

use dynamo_core::{Change, ClientId, Endpoint, Member, NodeId, Strategy, Strictness};
use dynamo_explain::phrases::Names;
use dynamo_sim::script::{Cut, Line, LinkCommand, Setting, node};
use dynamo_sim::{Command, english};
use itertools::Itertools;

use super::{Control, Row};
use crate::commands::forms;
use crate::commands::offers::{is_offered, quorum_limits, requested_strategy};
use crate::commands::presets::Preset;
use crate::session::Action;
use crate::words::{crash_zone, labels, restart_zone};

fn change(change: Change) -> Action {
    Action::in_turn(Command::Membership { change, via: None })
}

impl Row<'_> {
    pub(super) fn cluster(&mut self, command: &Command) {
        let view = self.view;
        let same = Action::in_turn(command.clone());
        match command {
            Command::Set(setting) => self.setting(setting),
            Command::Cut(cut) => {
                match cut {
                    Cut::OneWay(from, to) if from.len() == 1 && to.len() == 1 => {
                        let block = |from, to| Command::Cut(Cut::OneWay(vec![from], vec![to]));
                        self.link("Block link", [from[0], to[0]], &block);
                    }
                    _ => self.partition(cut),
                }
                if !view.links.cuts.is_empty() {
                    self.button("Heal", Action::in_turn(Command::Heal));
                }
            }
            Command::Heal => self.button("Heal", same),
            Command::Workload(it) if it.is_off() => self.button("Stop traffic", same),
            Command::Workload(_) => self.button("Start traffic", same),
            Command::CrashZone(zone) => self.button(&crash_zone(view, zone), same),
            Command::RestartZone(zone) => self.button(&restart_zone(view, zone), same),
            Command::Link(link) => {
                // Dropping a message that belongs to no request changes its link twice.
                let label = if *link == LinkCommand::usual(link.from, link.to) {
                    "Restore link"
                } else {
                    "Change link"
                };
                self.link(label, [link.from, link.to], &|from, to| {
                    Command::Link(LinkCommand { from, to, ..*link })
                });
            }
            Command::Membership { change: Change::Join(member), .. } => self.join(member),
            Command::Membership { change: Change::Strategy(it), .. } => self.strategy(*it),
            Command::Membership { change: Change::Replicas(_), .. } => {
                let n = self.count("N", quorum_limits(view)[0], view.quorum().n());
                self.button("Change N", Action::in_turn(Preset::Replicas(n)));
            }
            _ => self.for_node(&command.to_string(), same),
        }
    }

    /// A command for the chosen link. Both lists start at one node, which gives nothing away.
    fn link(
        &mut self,
        label: &str,
        own: [Endpoint; 2],
        command: &dyn Fn(Endpoint, Endpoint) -> Command,
    ) {
        let nodes = self.view.nodes.keys().map(|it| Endpoint::Node(*it));
        let ends = nodes
            .chain(own.into_iter().filter(|it| matches!(it, Endpoint::Client(_))))
            .collect_vec();
        let names = ends.iter().map(|it| Names::of(self.view).endpoint(*it)).collect_vec();
        let [from, to] = ["From", "To"].map(|list| ends[self.choose(list, names.clone(), 0)]);
        let action = (from != to).then(|| Action::in_turn(command(from, to)));
        self.add(
            label,
            Control::Button(action.ok_or_else(|| "Choose two different ends first.".into())),
        );
    }

    /// A command such as `wipe n2`, for the chosen node.
    fn for_node(&mut self, command: &str, same: Action) {
        let view = self.view;
        let mut words = command.splitn(3, ' ');
        let [mut name, target, rest] = [(); 3].map(|()| words.next().unwrap_or_default());
        if node(target).is_none() || name == "clog" || name == "heal" {
            return self.button(labels::command(name), same);
        }
        let target = |it: &Line| node(it.command.to_string().split(' ').nth(1)?);
        let other =
            view.nodes.keys().position(|id| self.solution.iter().all(|it| target(it) != Some(*id)));
        let index = self.choose(
            "Node",
            view.nodes.keys().map(|it| view.name(*it)).collect(),
            other.unwrap_or(0),
        );
        let Some((id, state)) = view.nodes.iter().nth(index) else { return };
        if name == "crash" || name == "restart" {
            name = if state.is_up() { "crash" } else { "restart" };
        }
        let label = match name {
            "slow" => labels::menu_item(name, rest),
            "clock" if rest.trim_matches(['+', '-', 's']).parse::<u8>().is_ok() => {
                labels::menu_item(name, rest)
            }
            "crash" | "restart" | "wipe" | "pause" | "resume" | "restore" | "repair" | "leave"
            | "remove" | "replace" => english::capitalized(name),
            _ => labels::command(name).into(),
        };
        let rest = if rest.starts_with("via") { "" } else { rest };
        let command =
            format!("{name} {id} {rest}").parse().ok().filter(|it| is_offered(self.run, view, it));
        let why = || format!("“{label}” does not apply to {} now.", view.name(*id));
        self.add(&label, Control::Button(command.map(Action::in_turn).ok_or_else(why)));
    }

    fn setting(&mut self, setting: &Setting) {
        let view = self.view;
        let (spec, wanted) = setting.describe();
        let now = spec.current(&view.settings).map(|it| it.describe().1).unwrap_or_default();
        let (n, members) = (view.quorum().n(), view.nodes.len());
        let counts = || (1..=n).map(|it| it.to_string()).collect();
        let (label, mut values) = match setting {
            Setting::Mode(Strictness::Sloppy | Strictness::Strict) => {
                let is_on = view.settings.strictness == Strictness::Sloppy;
                let other = if is_on { Strictness::Strict } else { Strictness::Sloppy };
                let action = Action::in_turn(Command::Set(Setting::Mode(other)));
                return self.add("Sloppy quorum", Control::Switch(is_on, Some(action)));
            }
            Setting::R(_) => ("R", counts()),
            Setting::W(_) => ("W", counts()),
            _ => (spec.label(), spec.choices()),
        };
        // A setting without choices offers its value in the setup, too.
        let first = forms::value(&self.run.get().script().setup, spec.name);
        for value in [first, now.clone(), wanted] {
            if !value.is_empty() && !values.contains(&value) {
                values.push(value);
            }
        }
        let option = |value: &String| {
            let command = forms::setting(spec.name, value, n, members);
            let name =
                if spec.choices().is_empty() { value.clone() } else { labels::choice(value) };
            (name, Some(command.map_or_else(Action::Fail, Action::in_turn)))
        };
        let options: Vec<_> = values.iter().map(option).collect();
        match self.controls.iter_mut().find(|it| it.0 == label) {
            Some((_, Control::List(known, _))) => {
                let is_new = |it: &(String, _)| known.iter().all(|other| other.0 != it.0);
                known.extend(options.into_iter().filter(is_new).collect_vec());
            }
            _ => {
                let at = values.iter().position(|it| *it == now).unwrap_or(0);
                self.add(label, Control::List(options, at));
            }
        }
    }

    /// The student chooses among the solution's partition and its rotations.
    fn partition(&mut self, cut: &Cut) {
        let (view, names) = (self.view, Names::of(self.view));
        let nodes = view.nodes.keys().copied().collect_vec();
        let has = |side: &[Endpoint], client| side.contains(&ClientId(client).into());
        let sides = match cut {
            // The Partition button of free play separates c1 from c2, and offers no choice.
            Cut::Groups(sides) if !sides.iter().any(|it| has(it, 1) != has(it, 2)) => sides.clone(),
            Cut::OneWay(from, to) => vec![from.clone(), to.clone()],
            _ => Vec::new(),
        };
        let mut cuts = Vec::new();
        // Starting from the first node hides which rotation is the solution.
        let small = sides.iter().min_by_key(|it| it.len()).into_iter().flatten();
        let index = |it: &Endpoint| nodes.iter().position(|node| *it == (*node).into());
        let first = small.filter_map(index).next().unwrap_or(0);
        for turn in (0..nodes.len()).filter(|_| !sides.is_empty()) {
            let rotate = |it: &Endpoint| {
                index(it)
                    .map_or(*it, |at| nodes[(at + turn + nodes.len() - first) % nodes.len()].into())
            };
            let sides = sides.iter().map(|it| it.iter().map(rotate).collect_vec()).collect_vec();
            let name = |side: &Vec<Endpoint>| side.iter().map(|it| names.endpoint(*it)).join(", ");
            let count: usize = sides.iter().flatten().filter_map(index).count();
            cuts.push(match cut {
                Cut::OneWay(..) => (
                    sides.iter().map(name).join(" → "),
                    Cut::OneWay(sides[0].clone(), sides[1].clone()),
                ),
                _ if sides.len() == 2 && count == nodes.len() => (
                    sides.iter().min_by_key(|it| it.len()).map(name).unwrap_or_default(),
                    Cut::Groups(sides),
                ),
                _ => (sides.iter().map(name).join(" | "), Cut::Groups(sides)),
            });
        }
        // A solution can have several partitions.
        self.partitions += 1;
        let suffix =
            if self.partitions > 1 { format!(" {}", self.partitions) } else { String::new() };
        let mut cut = cut.clone();
        if !cuts.is_empty() {
            let options = cuts.iter().map(|it| it.0.clone()).collect();
            cut = cuts
                .swap_remove(self.choose(
                    &format!("Cut off{suffix}"),
                    options,
                    usize::from(first == 0 && cuts.len() > 1),
                ))
                .1;
        }
        self.button(&format!("Partition{suffix}"), Action::in_turn(Command::Cut(cut)));
    }

    fn join(&mut self, member: &Member) {
        let view = self.view;
        let weight =
            if member.weight == 1 { 1 } else { self.count("Weight", member.weight.max(4), 1) };
        let is_free = |node: &NodeId| {
            is_offered(
                self.run,
                view,
                &Command::Membership { change: Change::Join((*node).into()), via: None },
            )
        };
        let unused = (1..).map(NodeId).find(|it| !view.nodes.contains_key(it));
        let node = Some(member.node).filter(is_free).or(unused).unwrap_or(member.node);
        let join = Change::Join(Member { node, weight, zone: member.zone.clone() });
        self.button("Add node", change(join));
    }

    fn strategy(&mut self, wanted: Strategy) {
        let now = requested_strategy(self.view);
        let (mut tokens, mut partitions) = (16, 64);
        for strategy in [now, wanted] {
            match strategy {
                Strategy::RandomRanges { tokens: it } => tokens = it,
                Strategy::RandomOwners { tokens: t, partitions: q } => {
                    (tokens, partitions) = (t, q)
                }
                Strategy::EqualShares { partitions: it } => partitions = it,
            }
        }
        let mut all = vec![
            Strategy::RandomRanges { tokens },
            Strategy::RandomOwners { tokens, partitions },
            Strategy::EqualShares { partitions },
        ];
        if !all.contains(&now) {
            all.insert(0, now);
        }
        let name = |strategy: &Strategy| match strategy {
            Strategy::RandomRanges { tokens } => format!("1 (T = {tokens})"),
            Strategy::RandomOwners { tokens, partitions } => {
                format!("2 (T = {tokens}, Q = {partitions})")
            }
            Strategy::EqualShares { partitions } => format!("3 (Q = {partitions})"),
        };
        let default = all.iter().position(|it| *it == now).unwrap_or(0);
        let chosen = all[self.choose("Strategy", all.iter().map(name).collect(), default)];
        let action = (chosen != now).then(|| change(Change::Strategy(chosen)));
        let action = action.ok_or_else(|| "Choose another strategy first.".into());
        self.add("Change the strategy", Control::Button(action));
    }
}
