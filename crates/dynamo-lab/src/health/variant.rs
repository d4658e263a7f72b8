//! The same traffic and faults with one setting changed.

use dynamo_core::quorum::Quorum;
use dynamo_core::{Strictness, Versioning};
use dynamo_sim::script::Setting;
use dynamo_sim::{Command, Script, Setup};

/// A setting that holds for a whole run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Variant {
    /// A sloppy or a strict quorum.
    Sloppy(bool),
    /// With or without hinted handoff.
    Handoff(bool),
    /// Last write wins, or siblings.
    LastWriteWins(bool),
    /// R and W.
    Quorum(u8, u8),
}

impl Variant {
    /// The variants that differ from a script. R and W are each one, a majority or all.
    pub fn all(script: &Script) -> Vec<Variant> {
        let mut all = Vec::new();
        for kind in [Variant::Sloppy, Variant::Handoff, Variant::LastWriteWins] {
            all.extend([kind(false), kind(true)]);
        }
        let n = script.setup.quorum.n();
        let sizes = || (1..=n).filter(|it| [1, n / 2 + 1, n].contains(it));
        all.extend(sizes().flat_map(|r| sizes().map(move |w| Variant::Quorum(r, w))));
        all.retain(|it| it.in_script(script) != Some(*it));
        all
    }

    /// Its name.
    pub fn name(self) -> String {
        match self {
            Variant::Sloppy(true) => "sloppy quorum".into(),
            Variant::Sloppy(false) => "strict quorum".into(),
            Variant::Handoff(true) => "hinted handoff".into(),
            Variant::Handoff(false) => "no hinted handoff".into(),
            Variant::LastWriteWins(true) => "last write wins".into(),
            Variant::LastWriteWins(false) => "siblings".into(),
            Variant::Quorum(r, w) => format!("R = {r}, W = {w}"),
        }
    }

    /// The value that a script has for this setting, unless it varies or has no variant.
    pub fn in_script(self, script: &Script) -> Option<Variant> {
        let Setup { quorum, strictness, config, .. } = &script.setup;
        if script.lines.iter().any(|line| self.overrides(&line.command)) {
            return None;
        }
        Some(match (self, strictness) {
            (Variant::Sloppy(_), Strictness::Sloppy) => Variant::Sloppy(true),
            (Variant::Sloppy(_), Strictness::Strict) => Variant::Sloppy(false),
            (Variant::Sloppy(_), _) => return None,
            (Variant::Handoff(_), _) => Variant::Handoff(config.hinted_handoff),
            (Variant::LastWriteWins(_), _) => {
                Variant::LastWriteWins(config.versions == Versioning::Newest)
            }
            (Variant::Quorum(..), _) => Variant::Quorum(quorum.r(), quorum.w()),
        })
    }

    /// Whether a command changes this setting, and so is left out of the variant.
    pub fn overrides(self, command: &Command) -> bool {
        matches!(
            (self, command),
            (Variant::Sloppy(_), Command::Set(Setting::Mode(_)))
                | (Variant::Quorum(..), Command::Set(Setting::R(_) | Setting::W(_)))
        )
    }

    /// The script with this setting from start to end.
    pub fn apply(self, script: &Script) -> Script {
        let mut script = script.clone();
        script.lines.retain(|line| !self.overrides(&line.command));
        script.expect.clear();
        let Setup { quorum, strictness, config, .. } = &mut script.setup;
        match self {
            Variant::Sloppy(true) => *strictness = Strictness::Sloppy,
            Variant::Sloppy(false) => *strictness = Strictness::Strict,
            Variant::Handoff(is_on) => {
                config.hinted_handoff = is_on;
                config.max_hint_window.take_if(|_| !is_on);
            }
            Variant::LastWriteWins(true) => config.versions = Versioning::Newest,
            Variant::LastWriteWins(false) => config.versions = Versioning::Dotted,
            Variant::Quorum(r, w) => *quorum = Quorum::new(quorum.n(), r, w).unwrap_or(*quorum),
        }
        script
    }
}
