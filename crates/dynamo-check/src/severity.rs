//! How severe it is that a property is broken. A custom check declares its exceptions with these
//! types; the built-in checks need evidence for each (`causes.rs`).

use dynamo_core::{Key, Versioning};
use dynamo_sim::Setup;

pub use crate::conditions::{Conditions, Fault, is_wrong_on_purpose};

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

impl Conditions {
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
