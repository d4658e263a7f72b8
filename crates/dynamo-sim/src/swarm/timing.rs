//! Draws timeouts, intervals, and latencies that are close to the timeouts.

use dynamo_core::collections::Set;
use dynamo_core::config::Detector;
use dynamo_core::node_setting::{Interval, NodeSetting};
use dynamo_core::{Duration, Zone};
use strum::VariantArray;

use super::draw::Draw;
use crate::latency::Model;
use crate::script::{Command, Script, Setting, Setup};
use crate::time::{Moment, Time};

/// In a third of the runs, a hop or a round trip takes about as long as some timeout.
pub(super) fn choose_timeouts(draw: &mut Draw, setup: &mut Setup) {
    if draw.percent(20) {
        let (timeout, deadline, client) =
            draw.pick(&[(10, 30, 150), (60, 150, 700), (25, 25, 60), (200, 500, 2_000)]);
        setup.config.answer_within = Duration::millis(timeout);
        setup.config.deadline = Duration::millis(deadline);
        setup.client_timeout = Duration::millis(client);
    }
    if draw.percent(30) {
        setup.latency = critical_latency(draw, setup).into();
    }
    if !setup.zones.is_empty() && draw.percent(30) {
        setup.zone_delay = Duration::millis(draw.pick(&[2, 10, 40]));
        choose_distances(draw, setup);
    }
}

/// Most pairs of zones get a delay of their own, which may exceed that of the others.
fn choose_distances(draw: &mut Draw, setup: &mut Setup) {
    let zones: Set<&Zone> = setup.zones.values().collect();
    for (index, one) in zones.iter().enumerate() {
        for other in zones.iter().skip(index + 1) {
            if draw.percent(60) {
                let delay = Duration::millis(draw.pick(&[0, 5, 20, 70]));
                setup.zone_delays.set(one.as_str(), other.as_str(), delay);
            }
        }
    }
}

fn critical_latency(draw: &mut Draw, setup: &Setup) -> Model {
    let (timeout, deadline) =
        (setup.config.answer_within.as_micros(), setup.config.deadline.as_micros());
    let edge = draw.pick(&[timeout / 2, timeout / 2, timeout, deadline / 2]);
    let near = Duration::micros(edge * draw.pick(&[80, 96, 104, 120]) / 100);
    draw.pick(&[Model::Constant(near), Model::Uniform(Duration::micros(edge / 2), near)])
}

/// In a quarter of the runs, disks and background work have other speeds.
pub(super) fn choose_intervals(draw: &mut Draw, setup: &mut Setup) {
    if draw.percent(75) {
        return;
    }
    let mut millis = |from: &[u64]| Duration::millis(draw.pick(from));
    let config = &mut setup.config;
    config.probe_every = millis(&[200, 500, 1_000]);
    config.hint_scan_every = millis(&[500, 2_000]);
    config.transfer_retry = millis(&[300, 500, 1_000]);
    config.flush_every = millis(&[50, 1_000, 3_000]);
    config.ring_poll_every = millis(&[1_000, 10_000, 60_000]);
    config.foreground_target = millis(&[2, 50]);
    config.health_window = millis(&[5_000, 60_000]);
    setup.disk_write = millis(&[1, 1, 4]).into();
    setup.disk_read = Model::Uniform(Duration::micros(100), millis(&[1, 2])).into();
    setup.buffer_write = Duration::micros(draw.pick(&[10, 50, 500])).into();
    config.background_slices = draw.pick(&[32, 128, 1_000]);
    config.read_repair = draw.percent(60);
}

/// In some runs, timing settings change while requests are in flight.
pub(super) fn change_timing(draw: &mut Draw, script: &mut Script, end: Time) {
    if draw.percent(85) {
        return;
    }
    for _ in 0..draw.between(1, 3) {
        let length = Duration::millis(draw.pick(&[200, 500]));
        let interval =
            draw.pick(&[Interval::ProbeEvery, Interval::HintScanEvery, Interval::GossipEvery]);
        let settings = [
            Setting::Latency(critical_latency(draw, &script.setup).into()),
            Setting::NodeSetting(NodeSetting::Detector(draw.pick(Detector::VARIANTS))),
            Setting::NodeSetting(NodeSetting::Interval(interval, length)),
            Setting::Retries(draw.pick(&[0, 2])),
        ];
        let at = Moment::at(Time(draw.below(end.as_micros() + 1)));
        script.insert(at, Command::Set(draw.pick(&settings)));
    }
}
