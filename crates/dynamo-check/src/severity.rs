//! How severe it is that a property is broken. A custom check declares its exceptions with these
//! types; the built-in checks need evidence for each (`causes.rs`).

use dynamo_core::{Detector, Duration, Interval, Key, Knob, NodeId, Versioning};
use dynamo_sim::disk::DiskFault;
use dynamo_sim::script::Setting;
use dynamo_sim::{Command, Record, Setup, Time, TraceEvent};

/// How severe a breach is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Severity {
    /// The property had to hold.
    Violated,
    /// The protocol does not promise the property here; breaches are counted.
    Counted,
    /// A fault destroyed the last good copy.
    Excused,
}

/// What happened to a put that may explain a breach.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// A disk lost something of the key, or went back to an older state of it.
    Disk(DiskFault),
    /// A write of the key was on its way for longer than tombstones live.
    OldWrite,
    /// A disk accepted a forged context that claims the put.
    ForgedContext,
    /// A process that started after a write was refused took a late copy of it for new.
    ForgottenRefusal,
    /// Its tombstone was collected while `tombstone-life` was shorter than messages travel.
    ShortTombstoneLife,
    /// A former member still had it when its tombstone was collected.
    FormerMember,
    /// Its tombstone was collected after `gc-grace` while this node still had it, or after a fault.
    GraceExpired(Option<NodeId>),
}

/// A case in which a check does not call a breach a violation.
pub struct Exception {
    applies: fn(&Setup, Option<Fault>) -> bool,
    pub(crate) severity: Severity,
    /// Whether the reference model of the versioning scheme must lose the put too.
    pub(crate) needs_model: bool,
}

impl Exception {
    /// Breaches are counted.
    pub const fn counted(applies: fn(&Setup, Option<Fault>) -> bool) -> Self {
        Exception { applies, severity: Severity::Counted, needs_model: false }
    }

    /// Breaches are excused.
    pub const fn excused(applies: fn(&Setup, Option<Fault>) -> bool) -> Self {
        Exception { applies, severity: Severity::Excused, needs_model: false }
    }
}

/// A checksum tells a damaged context from a whole one, but not a forged one from a true one.
pub const FORGED_CONTEXT: Exception =
    Exception::counted(|_, fault| fault == Some(Fault::ForgedContext));

/// Plain clocks and timestamps lose writes by design (4.4). It covers only writes that another
/// clock wrongly covers, or that clock skew, a partition or a duplicate has overruled.
pub const VERSIONS_WITHOUT_DOTS: Exception = Exception {
    needs_model: true,
    ..Exception::counted(|setup, _| setup.config.versions != Versioning::Dotted)
};

/// The conditions under which breaches are judged, as far as a run has shown them.
#[derive(Clone, Debug)]
pub struct Conditions {
    /// The setup, with the shortest life of tombstones that may still have an effect.
    setup: Setup,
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
            command: Command::Set(Setting::Knob(Knob::Interval(Interval::TombstoneLife, life))),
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

    /// How severe a breach is after this fault: the first exception that applies decides. No key
    /// is exempt as a whole.
    pub fn severity(
        &self,
        exceptions: &[Exception],
        _key: Option<&Key>,
        fault: Option<Fault>,
    ) -> Severity {
        self.exception(exceptions, fault).map_or(Severity::Violated, |it| it.severity)
    }

    pub(crate) fn exception<'a>(
        &self,
        exceptions: &'a [Exception],
        fault: Option<Fault>,
    ) -> Option<&'a Exception> {
        exceptions.iter().find(|it| (it.applies)(&self.setup, fault))
    }
}

/// Whether this detector suspects healthy nodes on purpose.
pub fn is_wrong_on_purpose(detector: Detector) -> bool {
    matches!(detector, Detector::Contrary | Detector::Erratic)
}
