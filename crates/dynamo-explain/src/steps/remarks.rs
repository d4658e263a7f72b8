//! Remarks on versions that would mislead a reader who saw only their letters and clocks.

use dynamo_analysis::replicas::duplicates::{dots_of, duplicated_put, partly_stored_put};
use dynamo_analysis::replicas::stopped_clock;
use dynamo_analysis::requests::unconfirmed_puts;
use dynamo_core::{RequestId, Versions};
use dynamo_sim::view::RequestView;
use dynamo_sim::{View, english};

use super::naming::{Naming, Style};
use super::narrator::versions;

/// Says which of the versions that a get has returned come from puts that were not confirmed.
pub fn unconfirmed_writes(view: &View, get: &RequestView) -> Option<String> {
    let puts = unconfirmed_puts(view, get);
    if puts.is_empty() {
        return None;
    }
    let writes = english::form(puts.len(), "write", "writes");
    let were = english::form(puts.len(), "was", "were");
    let names = versions(view, &get.started.key, &mut puts.into_iter());
    Some(format!("The {writes} of {names} {were} not confirmed."))
}

/// Explains the timestamp of a put, if it is zero because its coordinator's clock was behind.
pub fn zero_timestamp(view: &View, put: RequestId) -> Option<String> {
    Some(zero_timestamp_line(view, put)? + ".")
}

/// Explains a put's timestamp of zero. Like `zero_timestamp`, but as a line of "Why?", which has no
/// full stop.
pub(crate) fn zero_timestamp_line(view: &View, put: RequestId) -> Option<String> {
    let node = view.name(stopped_clock(view, put)?);
    let version = Naming::new(view, Style::Letters).of_put(put);
    Some(format!("{node}’s clock was behind and cannot go below zero, so {version} has t=0 ms"))
}

/// What a replica lacks although it shows the letter: `a clock of A`.
pub fn missing_clock(view: &View, replica: &Versions, latest: &Versions) -> Option<String> {
    let put = partly_stored_put(replica, latest)?;
    Some(format!("a clock of {}", Naming::new(view, Style::Letters).of_put(put)))
}

/// What a set has of a put that several coordinators have stored: `both clocks of A`.
pub(super) fn duplicate_clocks(view: &View, set: &Versions) -> Option<String> {
    let put = duplicated_put(set)?;
    let version = Naming::new(view, Style::Letters).of_put(put);
    Some(match dots_of(&[set], put).len() {
        2 => format!("both clocks of {version}"),
        count => format!("{count} clocks of {version}"),
    })
}
