//! The settings under which a breach is judged.

use dynamo_core::Duration;
use dynamo_core::config::Detector;
use dynamo_core::node_setting::{Interval, NodeSetting};
use dynamo_sim::script::Setting;
use dynamo_sim::trace::Record;
use dynamo_sim::{Command, Setup, Time, TraceEvent};

/// The conditions under which breaches are judged, as far as a run has shown them.
#[derive(Clone, Debug)]
pub struct Conditions {
    /// The setup, with the shortest life of tombstones that may still have an effect.
    pub(crate) setup: Setup,
    /// A longer life that was set, and when the rounds of votes under the shorter one are over.
    longer_life: Option<(Duration, Time)>,
}

impl Conditions {
    /// For a run with this setup.
    pub fn new(setup: &Setup) -> Self {
        Conditions { setup: setup.clone(), longer_life: None }
    }

    /// Takes the next event.
    pub fn see(&mut self, record: &Record) {
        let (now, shortest) = (record.moment.time, &mut self.setup.config.tombstone_life);
        if let Some((life, _)) = self.longer_life.take_if(|(_, from)| *from <= now) {
            *shortest = life;
        }
        if let TraceEvent::CommandApplied {
            command:
                Command::Set(Setting::NodeSetting(NodeSetting::Interval(Interval::TombstoneLife, life))),
            ..
        } = &record.event
        {
            *shortest = (*shortest).min(*life);
            self.longer_life = Some((*life, now + Duration::micros(3 * life.as_micros())));
        }
    }

    /// The shortest life of tombstones that may still have an effect.
    pub fn tombstone_life(&self) -> Duration {
        self.setup.config.tombstone_life
    }
}

/// Whether this detector suspects healthy nodes on purpose.
pub(crate) fn is_wrong_on_purpose(detector: Detector) -> bool {
    matches!(detector, Detector::Contrary | Detector::Erratic)
}
