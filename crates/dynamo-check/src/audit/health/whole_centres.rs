//! Bands as people read them: those of all nodes of a data centre become one.
//!
//! The bands themselves stay one for each node, because links number a run's faults by them.

use super::bands::{Band, BandKind, FaultName};

/// The bands of a run, with one for each time in which a whole data centre has the same fault. A
/// node keeps its own band only if that lasts longer.
pub fn with_whole_centres(bands: &[Band]) -> Vec<Band> {
    let mut shown: Vec<Band> = Vec::new();
    let mut open: Vec<&Band> = Vec::new();
    for band in bands {
        shown.push(band.clone());
        let Some(fault @ FaultName { node: Some(node), centre: Some(centre), .. }) = &band.fault
        else {
            continue;
        };
        open.retain(|earlier| lasts_past_start(earlier, band));
        open.push(band);
        let band_of = |member: &String| {
            open.iter().copied().rfind(|other| is_same_fault_of(member, other, band))
        };
        let Some(members) = centre.nodes.iter().map(band_of).collect::<Option<Vec<&Band>>>() else {
            continue;
        };
        let until = members.iter().filter_map(|member| member.until).min();
        let label = band.label.replacen(node, &centre.name, 1);
        let is_replaced = |other: &Band| {
            members.contains(&other) && (other.from, other.until) == (band.from, until)
        };
        shown.retain(|other| !is_replaced(other));
        let fault =
            Some(FaultName { node: Some(centre.name.clone()), centre: None, ..fault.clone() });
        shown.push(Band { label, until, fault, ..band.clone() });
    }
    shown
}

/// A wipe has no duration, and still coincides with the others of its moment.
fn lasts_past_start(earlier: &Band, band: &Band) -> bool {
    let is_simultaneous = earlier.kind == BandKind::Instant && earlier.from == band.from;
    is_simultaneous || earlier.until.is_none_or(|until| until > band.from)
}

/// Whether `other` is a band of this node with the same kind of fault as `band`.
fn is_same_fault_of(node: &String, other: &Band, band: &Band) -> bool {
    let (Some(fault), Some(other_fault)) = (&band.fault, &other.fault) else { return false };
    other.kind == band.kind
        && other_fault.noun == fault.noun
        && other_fault.node.as_ref() == Some(node)
}
