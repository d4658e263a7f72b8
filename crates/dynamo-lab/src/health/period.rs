//! The period of a run whose requests are counted, and its name.

use dynamo_check::audit::health::{Band, BandKind, FaultName, with_whole_centres};
use dynamo_explain::phrases::text::instant;
use dynamo_sim::time::duration;
use dynamo_sim::{Time, english};

/// A choice of what is counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Period {
    /// From the start of the latest fault to the current time. Faults that overlap count from the
    /// first of them.
    Latest,
    /// The duration of a fault, given by its index among the run's faults.
    Fault(usize),
    /// All of the run that the chart shows.
    WholeRun,
    /// From a time to the current one. The runs of the advice count only what follows their warm-up.
    From(Time),
}

/// The times of a period. Both are included.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Span {
    /// Its start.
    pub from: Time,
    /// Its end.
    pub until: Time,
    /// Such as "since the partition". A chart marks only a span that has a name.
    pub name: Option<String>,
}

impl Span {
    /// From the start of a run, without a name.
    pub fn up_to(until: Time) -> Span {
        Span { from: Time::ZERO, until, name: None }
    }
}

impl Period {
    /// Its name in a link.
    pub fn link_name(self) -> String {
        match self {
            Period::Latest => "latest".into(),
            Period::Fault(index) => format!("fault-{}", index + 1),
            Period::WholeRun => "all".into(),
            Period::From(time) => format!("from-{}", time.since(Time::ZERO)),
        }
    }

    /// The period with this name in a link.
    pub fn named(link_name: &str) -> Option<Period> {
        match link_name {
            "latest" => Some(Period::Latest),
            "all" => Some(Period::WholeRun),
            _ if let Some(time) = link_name.strip_prefix("from-") => {
                Some(Period::From(Time(duration(time).ok()?.as_micros())))
            }
            _ => {
                let number: usize = link_name.strip_prefix("fault-")?.parse().ok()?;
                Some(Period::Fault(number.checked_sub(1)?))
            }
        }
    }

    /// The duration of a band, if that is a fault. Faults with the same times share one period.
    pub fn of_band(band: &Band, bands: &[Band]) -> Option<Period> {
        // A chart's band has no end while that is still ahead, so its name identifies it. The band of
        // a whole data centre begins with that of its last node.
        let pressed = band.fault.as_ref()?;
        let is_of_centre = |other: &Band| {
            let own = other.fault.as_ref().filter(|own| own.noun == pressed.noun);
            let centre = own.and_then(|own| own.centre.as_ref());
            centre.is_some_and(|centre| Some(&centre.name) == pressed.node.as_ref())
        };
        let mut begun = faults(bands).filter(|other| other.from == band.from);
        let fault = begun.find(|other| other.label == band.label || is_of_centre(other))?;
        faults(bands).position(|it| has_same_times(it, fault)).map(Period::Fault)
    }

    /// The band of the chosen fault, if the run has that fault.
    pub fn band(self, bands: &[Band]) -> Option<&Band> {
        match self {
            Period::Fault(index) => faults(bands).nth(index),
            Period::Latest | Period::WholeRun | Period::From(_) => None,
        }
    }

    /// Its times and its name, on a chart that is drawn up to `end`.
    pub fn span(self, bands: &[Band], now: Time, end: Time) -> Span {
        if self == Period::WholeRun {
            return Span { from: Time::ZERO, until: end, name: Some("in the whole run".into()) };
        }
        if let Period::From(from) = self {
            let name = format!("from {} on", instant(from));
            return Span { from, until: now, name: Some(name) };
        }
        if let Some(chosen) = self.band(bands) {
            let together: Vec<&Band> =
                faults(bands).filter(|it| has_same_times(it, chosen)).collect();
            // A wipe has no duration, so all that follows it counts.
            let (preposition, until) = match chosen.kind {
                BandKind::Instant => ("since", end),
                _ => ("during", chosen.until.unwrap_or(end)),
            };
            let name = format!("{preposition} {}", names(&together));
            return Span { from: chosen.from, until, name: Some(name) };
        }
        let latest = latest_faults(bands, now);
        let (from, name) = match latest.first() {
            Some(first) => (first.from, format!("since {}", names(&latest))),
            None => (Time::ZERO, "since the start".into()),
        };
        Span { from, until: now, name: Some(name) }
    }
}

/// The bands that are faults, in the order in which they began.
pub fn faults(bands: &[Band]) -> impl Iterator<Item = &Band> {
    bands.iter().filter(|band| band.fault.is_some())
}

fn has_same_times(one: &Band, other: &Band) -> bool {
    one.from == other.from && one.until == other.until
}

/// The latest fault that has begun, with all that are connected to it by overlaps.
fn latest_faults(bands: &[Band], now: Time) -> Vec<&Band> {
    let mut group: Vec<&Band> = Vec::new();
    for fault in faults(bands).take_while(|fault| fault.from <= now) {
        let overlaps = |earlier: &&Band| {
            earlier.from == fault.from || earlier.until.is_none_or(|until| until > fault.from)
        };
        if !group.iter().any(overlaps) {
            group.clear();
        }
        group.push(fault);
    }
    group
}

/// Such as "the crash of n2 and n3 and the partition". Each kind of fault is named once.
fn names(bands: &[&Band]) -> String {
    let mut kinds: Vec<(&str, Vec<&str>)> = Vec::new();
    let bands: Vec<Band> = bands.iter().copied().cloned().collect();
    let bands = with_whole_centres(&bands);
    let all = || bands.iter().filter_map(|band| band.fault.as_ref());
    // A data centre stands for its nodes, also for those whose faults have lasted longer.
    let is_in_named_centre = |fault: &FaultName| {
        let centre = fault.centre.as_ref().map(|centre| &centre.name);
        centre.is_some()
            && all().any(|other| other.noun == fault.noun && other.node.as_ref() == centre)
    };
    for fault in all().filter(|fault| !is_in_named_centre(fault)) {
        if kinds.iter().all(|(noun, _)| *noun != fault.noun) {
            kinds.push((fault.noun, Vec::new()));
        }
        let Some(node) = fault.node.as_deref() else { continue };
        for (noun, nodes) in &mut kinds {
            if *noun == fault.noun && !nodes.contains(&node) {
                nodes.push(node);
            }
        }
    }
    let name = |(noun, nodes): &(&str, Vec<&str>)| match nodes.len() {
        0 => format!("the {noun}"),
        1..=3 => format!("the {noun} of {}", english::listed(nodes)),
        many => format!("the {noun} of {many} nodes"),
    };
    english::listed(&kinds.iter().map(name).collect::<Vec<_>>())
}
