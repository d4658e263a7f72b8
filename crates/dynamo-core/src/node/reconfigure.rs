//! A setting of a running node changes.
//!
//! Requests that are under way keep the time limits that they began with. A periodic timer is set
//! anew, so that a change from minutes to seconds works at once. It first fires at a moment of the
//! new period that differs from node to node, as after a start.

use crate::effect::{Effects, Timer};
use crate::node::Node;
use crate::node_setting::{Interval, NodeSetting};
use crate::shared::Shared;
use crate::time::Duration;

impl Node {
    pub(super) fn reconfigure(&mut self, node_setting: NodeSetting, effects: &mut Effects) {
        Shared::make_mut(&mut self.config).turn(node_setting);
        match node_setting {
            NodeSetting::Interval(interval, length) => {
                self.restart_timer(interval, length, effects)
            }
            NodeSetting::ExchangeEvery(period) => {
                if period.is_none() {
                    effects.disarm(Timer::Exchange);
                }
                self.schedule_exchange(self.boot.nonce >> 20, effects);
            }
            NodeSetting::Detector(detector) => {
                self.detector.set_kind(detector);
                self.restart_heartbeats(effects);
            }
            NodeSetting::Coordinator(_) | NodeSetting::BackgroundSlices(_) => {}
        }
    }

    fn restart_timer(&mut self, interval: Interval, length: Duration, effects: &mut Effects) {
        match interval {
            Interval::ProbeEvery => {
                for node in self.detector.suspects() {
                    effects.arm(Timer::Probe(node), length);
                }
                self.restart_heartbeats(effects);
            }
            Interval::HintScanEvery => self.schedule_hint_scan(self.boot.nonce, effects),
            Interval::GossipEvery => self.schedule_gossip(effects),
            Interval::TransferRetry if self.transfer.is_sending() => {
                effects.arm(Timer::Transfer, length);
            }
            Interval::FlushEvery if self.flush.is_scheduled() => {
                effects.arm(Timer::Flush, length);
            }
            Interval::TombstoneLife
                if self.reaping.is_waiting() && self.config.gc_grace.is_none() =>
            {
                effects.arm(Timer::Reap, length);
            }
            // The others have no timer, or none that is set.
            _ => {}
        }
    }
}
