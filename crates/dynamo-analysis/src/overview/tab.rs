//! The views beside the stage. Each mode of the stage has its own.

use strum::{EnumString, IntoStaticStr, VariantArray};

use super::Mode;

/// A view beside the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray, EnumString, IntoStaticStr)]
#[strum(ascii_case_insensitive)]
pub enum Tab {
    /// The causal graph of the focused key.
    Versions,
    /// The message diagram.
    Messages,
    /// What each node stores.
    Replicas,
    /// The Merkle trees of two replicas.
    Merkle,
    /// Who told whom, as a list.
    Gossip,
    /// The keys on each node, and what a membership change moves.
    Load,
    /// The figures and the latency of a workload. Chosen in All keys, it is the Traffic mode.
    Traffic,
}

impl Tab {
    /// Its name on the page. Links have it in any case.
    pub fn label(self) -> &'static str {
        self.into()
    }

    /// Its name in links.
    pub fn name(self) -> String {
        self.label().to_ascii_lowercase()
    }

    /// The view with this name.
    pub fn named(name: &str) -> Option<Tab> {
        name.trim().parse().ok()
    }

    /// The views of a mode, the default first. A run with a workload has Traffic, too.
    pub fn of(mode: Mode) -> &'static [Tab] {
        match mode {
            Mode::Key => &[Tab::Versions, Tab::Messages, Tab::Replicas, Tab::Merkle],
            Mode::Keys => &[Tab::Load, Tab::Replicas, Tab::Merkle],
            Mode::Gossip => &[Tab::Gossip],
        }
    }

    /// The views of a mode in free play, where Merkle is a mode of its own. All keys has no figures
    /// without traffic.
    pub fn of_free_play(mode: Mode, has_traffic: bool, is_compared: bool) -> Vec<Tab> {
        let figures = (has_traffic || mode != Mode::Keys).then_some(Tab::Traffic);
        let of_one_run = if is_compared { &[] } else { Tab::of(mode) };
        of_one_run.iter().copied().filter(|tab| *tab != Tab::Merkle).chain(figures).collect()
    }

    /// This view if a mode has it, or else the default one of that mode.
    pub fn in_mode(self, mode: Mode) -> Tab {
        if self.mode(mode) == mode { self } else { Tab::of(mode)[0] }
    }

    /// The mode in which it is shown, given the current one.
    pub fn mode(self, current: Mode) -> Mode {
        let has_it = |mode: &Mode| self == Tab::Traffic || Tab::of(*mode).contains(&self);
        std::iter::once(current)
            .chain(Mode::VARIANTS.iter().copied())
            .find(has_it)
            .unwrap_or(current)
    }
}
