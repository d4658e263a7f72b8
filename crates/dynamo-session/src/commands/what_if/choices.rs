//! The other settings under which a request can be replayed. Listing them simulates nothing.

use dynamo_core::{Change, RequestId, Strictness, Versioning};
use dynamo_sim::script::Setting;
use dynamo_sim::trace::Access;
use dynamo_sim::trace::loads::has_workload;
use dynamo_sim::{Command, Moment, Script, View};

use super::{WhatIf, option_of};
use crate::commands::quorum::QuorumState;
use crate::trace::shared::SharedRun;

/// A row has all numbers up to this. Above it, it has only those next to the request's own, a majority, and all.
const MOST_LISTED: u8 = 7;

/// A setting of the menu.
#[derive(Clone, Debug, PartialEq)]
pub struct SettingChoices {
    /// Its name.
    pub name: &'static str,
    /// The value that the request had.
    pub own: String,
    /// The other values.
    pub choices: Vec<Choice>,
}

/// Another value of a setting.
#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    /// The value.
    pub value: String,
    /// What follows "What if": `R had been 3`.
    pub clause: String,
    /// What to replay with.
    pub what_if: WhatIf,
}

/// A setting with a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Alternative {
    R(u8),
    W(u8),
    N(u8),
    Sloppy(bool),
    Local,
    LastWriteWins(bool),
    ReadRepair(bool),
    Handoff(bool),
    /// Tombstones wait for every replica. The menu does not list this.
    NoGrace,
}

/// The settings that have another possible value for a request of a run.
pub fn menu(run: &SharedRun, request: RequestId) -> Vec<SettingChoices> {
    let view = run.get().view_at(Moment::end_of(run.known_until()));
    Conditions::of(run, &view, request).map(|conditions| conditions.rows()).unwrap_or_default()
}

/// The settings under which a request began.
pub(crate) struct Conditions {
    script: Script,
    request: RequestId,
    /// The state at its start.
    view: View,
    /// N, R and W. The request's own R or W takes the place of the setting.
    pub(crate) quorum: (u8, u8, u8),
    strictness: Strictness,
}

impl Conditions {
    /// The conditions of a request of a run, given a view in which the request has begun.
    pub(crate) fn of(run: &SharedRun, view: &View, request: RequestId) -> Option<Conditions> {
        let state = view.requests.get(&request)?;
        let run = run.get();
        let view = run.view_at(run.trace().get(state.event)?.moment);
        let (n, r, w) = view.quorum().into();
        let quorum = match state.started.access {
            Access::Get { .. } => (n, state.started.needed, w),
            Access::Put { .. } => (n, r, state.started.needed),
        };
        let strictness = state.started.strictness;
        Some(Conditions { script: run.script().clone(), request, view, quorum, strictness })
    }

    fn rows(&self) -> Vec<SettingChoices> {
        use Alternative::{Handoff, LastWriteWins, Local, N, R, ReadRepair, Sloppy, W};
        let (n, r, w) = self.quorum;
        let config = &self.view.settings.config;
        let members = u8::try_from(self.view.ring.members().len()).unwrap_or(u8::MAX);
        let mode = Setting::Mode(self.strictness).describe().1;
        let switch = |name, is_on: bool, alternative: fn(bool) -> Alternative| {
            self.row(name, on_or_off(is_on).into(), vec![alternative(!is_on)])
        };
        let mut rows = vec![
            self.row("R", r.to_string(), numbers(r, n, R)),
            self.row("W", w.to_string(), numbers(w, n, W)),
            self.row("N", n.to_string(), numbers(n, members, N)),
            self.row("Quorum", mode, vec![Sloppy(true), Sloppy(false), Local]),
            switch("Last write wins", config.versions == Versioning::Newest, LastWriteWins),
            switch("Read repair", config.read_repair, ReadRepair),
            switch("Hinted handoff", config.hinted_handoff, Handoff),
        ];
        rows.retain(|row| !row.choices.is_empty());
        rows
    }

    fn row(
        &self,
        name: &'static str,
        own: String,
        alternatives: Vec<Alternative>,
    ) -> SettingChoices {
        SettingChoices {
            name,
            own,
            choices: alternatives.iter().filter_map(|it| self.choice(*it)).collect(),
        }
    }

    /// The choice of a value, unless the request has it already, or the run cannot have it.
    pub(crate) fn choice(&self, alternative: Alternative) -> Option<Choice> {
        if self.has(alternative) {
            return None;
        }
        let mut what_if = self.what_if(alternative)?;
        what_if.request = Some(self.request);
        // The two runs of traffic are named by their settings, which one request does not change.
        let is_comparable = !what_if.is_option || !has_workload(&self.script);
        let is_possible = is_comparable && what_if.apply(&self.script).is_ok();
        let (subject, value) = words(alternative);
        let clause = match (alternative, self.strictness) {
            // That quorum is sloppy already.
            (Alternative::Sloppy(true), Strictness::Primaries(_)) => {
                "the sloppy quorum had required no primaries".into()
            }
            (Alternative::Sloppy(_) | Alternative::Local, _)
                if let [_, (_, r), (_, w), ..] = &what_if.fields[..] =>
            {
                format!("{subject} had been {value}, with R = {r} and W = {w}")
            }
            _ => format!("{subject} had been {value}"),
        };
        is_possible.then_some(Choice { value, clause, what_if })
    }

    fn has(&self, alternative: Alternative) -> bool {
        let (n, r, w) = self.quorum;
        let config = &self.view.settings.config;
        match alternative {
            Alternative::R(other) => other == r,
            Alternative::W(other) => other == w,
            Alternative::N(other) => other == n,
            Alternative::Sloppy(true) => self.strictness == Strictness::Sloppy,
            Alternative::Sloppy(false) => self.strictness == Strictness::Strict,
            Alternative::Local => self.strictness == Strictness::Local,
            Alternative::LastWriteWins(is_on) => is_on == (config.versions == Versioning::Newest),
            Alternative::ReadRepair(is_on) => is_on == config.read_repair,
            Alternative::Handoff(is_on) => is_on == config.hinted_handoff,
            Alternative::NoGrace => config.gc_grace.is_none(),
        }
    }

    fn what_if(&self, alternative: Alternative) -> Option<WhatIf> {
        let (_, value) = words(alternative);
        let name = match alternative {
            Alternative::R(_) => "r",
            Alternative::W(_) => "w",
            Alternative::N(_) => "n",
            Alternative::Sloppy(_) | Alternative::Local => "mode",
            Alternative::LastWriteWins(is_on) => return Some(WhatIf::last_write_wins(is_on)),
            Alternative::ReadRepair(_) => "read-repair",
            Alternative::Handoff(_) => "hinted-handoff",
            Alternative::NoGrace => "gc-grace",
        };
        let what_if = WhatIf::setting(name, &value);
        if option_of(&self.script, self.request, name).is_some() {
            let what_if = WhatIf { is_option: true, ..what_if };
            return (alternative != Alternative::Local).then_some(what_if);
        }
        let in_mode = |mode| WhatIf::mode(&self.script, &QuorumState::of(&self.view), mode);
        match alternative {
            Alternative::R(needed) | Alternative::W(needed) => {
                Some(self.with_room_for(needed, what_if))
            }
            Alternative::Sloppy(true) => in_mode(Strictness::Sloppy),
            Alternative::Sloppy(false) => in_mode(Strictness::Strict),
            Alternative::Local => in_mode(Strictness::Local),
            _ => Some(what_if),
        }
    }

    /// Completes the change of an R or a W. If N is ever below the `needed` number, the request's
    /// N holds from the start.
    fn with_room_for(&self, needed: u8, mut what_if: WhatIf) -> WhatIf {
        let first = self.script.setup.quorum.n();
        let lowers_n = |command: &Command| matches!(command, Command::Membership { change: Change::Replicas(n), .. } if *n < needed);
        if needed > first || self.script.lines.iter().any(|line| lowers_n(&line.command)) {
            what_if.fields.insert(0, ("n", self.quorum.0.to_string()));
        }
        what_if
    }
}

/// The values of a row of numbers.
fn numbers(own: u8, most: u8, alternative: fn(u8) -> Alternative) -> Vec<Alternative> {
    let is_listed = |number: &u8| {
        *number <= MOST_LISTED || number.abs_diff(own) == 1 || [most / 2 + 1, most].contains(number)
    };
    (1..=most).filter(is_listed).map(alternative).collect()
}

/// The setting in a sentence, and the value.
fn words(alternative: Alternative) -> (&'static str, String) {
    match alternative {
        Alternative::R(r) => ("R", r.to_string()),
        Alternative::W(w) => ("W", w.to_string()),
        Alternative::N(n) => ("N", n.to_string()),
        Alternative::Sloppy(true) => ("the quorum", "sloppy".into()),
        Alternative::Sloppy(false) => ("the quorum", "strict".into()),
        Alternative::Local => ("the quorum", "local".into()),
        Alternative::LastWriteWins(is_on) => ("last write wins", on_or_off(is_on).into()),
        Alternative::ReadRepair(is_on) => ("read repair", on_or_off(is_on).into()),
        Alternative::Handoff(is_on) => ("hinted handoff", on_or_off(is_on).into()),
        Alternative::NoGrace => ("gc-grace", "off".into()),
    }
}

fn on_or_off(is_on: bool) -> &'static str {
    if is_on { "on" } else { "off" }
}
