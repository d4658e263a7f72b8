//! The settings that can change while a node runs.
//!
//! The storage engine and the kind of versions cannot change, since they decide what is on the
//! disks. N changes as the members do, see [`Change`](crate::Change).

use core::fmt;

use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};

use crate::config::{Config, CoordinatorChoice, Detector};
use crate::time::Duration;

/// A duration in a [`Config`].
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    VariantArray,
    IntoStaticStr,
)]
#[strum(serialize_all = "kebab-case", const_into_str)]
pub enum Interval {
    /// [`Config::answer_within`].
    AnswerWithin,
    /// [`Config::probe_every`].
    ProbeEvery,
    /// [`Config::hint_scan_every`].
    HintScanEvery,
    /// [`Config::gossip_every`].
    GossipEvery,
    /// [`Config::transfer_retry`].
    TransferRetry,
    /// [`Config::flush_every`].
    FlushEvery,
    /// [`Config::ring_poll_every`].
    RingPollEvery,
    /// [`Config::tombstone_life`].
    TombstoneLife,
    /// [`Config::foreground_target`].
    ForegroundTarget,
    /// [`Config::health_window`].
    HealthWindow,
}

impl Interval {
    /// The name in scripts.
    pub const fn name(self) -> &'static str {
        self.into_str()
    }

    /// The setting itself.
    pub fn of(self, config: &mut Config) -> &mut Duration {
        match self {
            Interval::AnswerWithin => &mut config.answer_within,
            Interval::ProbeEvery => &mut config.probe_every,
            Interval::HintScanEvery => &mut config.hint_scan_every,
            Interval::GossipEvery => &mut config.gossip_every,
            Interval::TransferRetry => &mut config.transfer_retry,
            Interval::FlushEvery => &mut config.flush_every,
            Interval::RingPollEvery => &mut config.ring_poll_every,
            Interval::TombstoneLife => &mut config.tombstone_life,
            Interval::ForegroundTarget => &mut config.foreground_target,
            Interval::HealthWindow => &mut config.health_window,
        }
    }
}

/// A setting and its new value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum NodeSetting {
    /// A duration.
    Interval(Interval, Duration),
    /// [`Config::exchange_every`].
    ExchangeEvery(Option<Duration>),
    /// [`Config::detector`].
    Detector(Detector),
    /// [`Config::coordinator`].
    Coordinator(CoordinatorChoice),
    /// [`Config::background_slices`].
    BackgroundSlices(u16),
}

impl Config {
    /// Changes one setting.
    pub fn turn(&mut self, node_setting: NodeSetting) {
        match node_setting {
            NodeSetting::Interval(interval, length) => *interval.of(self) = length,
            NodeSetting::ExchangeEvery(period) => self.exchange_every = period,
            NodeSetting::Detector(detector) => self.detector = detector,
            NodeSetting::Coordinator(choice) => self.coordinator = choice,
            NodeSetting::BackgroundSlices(slices) => self.background_slices = slices,
        }
    }
}

impl fmt::Display for NodeSetting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            NodeSetting::Interval(interval, length) => write!(f, "{}={length}", interval.name()),
            NodeSetting::ExchangeEvery(None) => f.write_str("exchange-every=never"),
            NodeSetting::ExchangeEvery(Some(period)) => write!(f, "exchange-every={period}"),
            NodeSetting::Detector(detector) => write!(f, "detector={detector}"),
            NodeSetting::Coordinator(choice) => write!(f, "coordinator={choice}"),
            NodeSetting::BackgroundSlices(slices) => write!(f, "background-slices={slices}"),
        }
    }
}
