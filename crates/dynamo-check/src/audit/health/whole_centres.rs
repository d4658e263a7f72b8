//! Bands as people read them: those of all nodes of a data centre become one.
//!
//! The bands themselves stay one for each node, because links number a run's faults by them.

use super::bands::{Band, CentreName, FaultName};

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
        let alike = open.iter().copied().filter(|other| is_of_same_centre(other, fault, band));
        let members: Vec<&Band> = alike.collect();
        if members.len() < centre.nodes {
            continue;
        }
        let until = members.iter().filter_map(|member| member.until).min();
        let label = band.label.replacen(node, &centre.name, 1);
        shown.retain(|other| {
            (other.from, other.until) != (band.from, until) || !members.contains(&other)
        });
        let fault =
            Some(FaultName { node: Some(centre.name.clone()), centre: None, ..fault.clone() });
        shown.push(Band { label, until, fault, ..band.clone() });
    }
    shown
}

fn lasts_past_start(earlier: &Band, band: &Band) -> bool {
    earlier.from == band.from || earlier.until.is_none_or(|until| until > band.from)
}

/// Whether `other` is a band like `band`, of a node of the same data centre.
fn is_of_same_centre(other: &Band, fault: &FaultName, band: &Band) -> bool {
    let of_other: Option<(&str, &Option<CentreName>)> =
        other.fault.as_ref().map(|other| (other.noun, &other.centre));
    other.kind == band.kind && of_other == Some((fault.noun, &fault.centre))
}
