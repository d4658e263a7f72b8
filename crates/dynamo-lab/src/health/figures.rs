//! The figures of a period, as one list of rows. The page draws them as a table, a slide as shapes,
//! and `dynamo timeline` as text.

mod shapes;
mod tally;

use dynamo_check::audit::health::ClientOutcome;
use dynamo_core::ClientId;
use dynamo_sim::english;
use dynamo_sim::trace::EventId;
pub use tally::Tally;

use super::{Interval, Timeline};
use crate::histogram::samples_needed;
use crate::picture::time;

/// The most rows under a headline. The least affected clients share the last one.
const MOST_CLIENT_ROWS: usize = 4;
/// The most rows under a headline where there are data centres: as many as the page's forms offer.
const MOST_CENTRE_ROWS: usize = 5;
const MEDIAN: u64 = 500;
const P99: u64 = 990;

/// The figures of one run, or of two in a column each.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Figures {
    /// The names of the runs, if there are two.
    pub columns: Vec<String>,
    /// From top to bottom.
    pub rows: Vec<FigureRow>,
    /// What the figures count, and what they leave out.
    pub notes: Vec<String>,
}

/// One figure of each run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FigureRow {
    /// What it is.
    pub label: String,
    /// What a share is a share of, or what a pair of figures are. It may be empty.
    pub detail: &'static str,
    /// How much it matters.
    pub rank: RowRank,
    /// A cell for each run.
    pub cells: Vec<FigureCell>,
}

/// How much a row matters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RowRank {
    /// What has gone wrong for all clients together.
    Headline,
    /// The headline above it, for a data centre or a client.
    Part,
    /// A latency.
    Plain,
}

/// One figure.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FigureCell {
    /// Such as `33%`, `none` or `16 ms`.
    pub value: String,
    /// The two counts of a share, or the p99 beside a median. It may be empty.
    pub detail: String,
    /// What has gone wrong, if anything. A lost write counts as failed.
    pub harm: Option<ClientOutcome>,
    /// The latest of those cases, which "Why?" can explain.
    pub example: Option<EventId>,
}

/// Clients whose requests are counted together.
struct Group {
    name: String,
    clients: Vec<ClientId>,
}

impl Figures {
    /// The figures of the periods that these runs have counted.
    pub fn of(runs: &[(String, Timeline)]) -> Figures {
        let timelines: Vec<&Timeline> = runs.iter().map(|(_, timeline)| timeline).collect();
        let mut rows = shares(&timelines, ClientOutcome::Failed);
        rows.extend(shares(&timelines, ClientOutcome::Stale));
        rows.push(lost_writes(&timelines));
        let gets: Vec<&Interval> = timelines.iter().map(|timeline| &timeline.gets).collect();
        let puts: Vec<&Interval> = timelines.iter().map(|timeline| &timeline.puts).collect();
        rows.extend([latency("Read latency", &gets), latency("Write latency", &puts)]);

        let mut notes =
            vec![format!("{} in all. Latency leaves out those that failed.", requests(&timelines))];
        if gets.iter().chain(&puts).any(|requests| has_too_few(requests, P99)) {
            let needed = samples_needed(P99);
            notes.push(format!("With under {needed} samples, p99 is at most (≤) the slowest."));
        }
        Figures { columns: columns(runs), rows, notes }
    }

    /// The figures of some clients alone, in the same periods.
    pub fn of_clients(runs: &[(String, Timeline)], clients: &[ClientId]) -> Figures {
        let timelines = || runs.iter().map(|(_, timeline)| timeline);
        let share = |outcome| {
            let tallies: Vec<Tally> = timelines().map(|timeline| timeline.tally(clients)).collect();
            headline(&tallies, outcome)
        };
        let latencies = |timeline: &Timeline| {
            let mut sum = Interval::default();
            for own in clients.iter().filter_map(|client| timeline.by_client.get(client)) {
                sum.add_latencies(own);
            }
            sum
        };
        let sums: Vec<Interval> = timelines().map(latencies).collect();
        let rows = vec![
            share(ClientOutcome::Failed),
            share(ClientOutcome::Stale),
            latency("Latency", &Vec::from_iter(&sums)),
        ];
        let notes = vec!["Latency leaves out the requests that failed.".into()];
        Figures { columns: columns(runs), rows, notes }
    }

    /// The figures as lines of text.
    pub fn lines(&self) -> Vec<String> {
        let line = |row: &FigureRow| {
            let cells: Vec<String> = row.cells.iter().map(FigureCell::text).collect();
            let indent = if row.rank == RowRank::Part { "  " } else { "" };
            let detail =
                if row.detail.is_empty() { String::new() } else { format!(", {}", row.detail) };
            format!("{indent}{}{detail}: {}", row.label, cells.join(" against "))
        };
        self.rows.iter().map(line).chain(self.notes.iter().cloned()).collect()
    }
}

impl FigureCell {
    /// Its value with its detail: `33% (90 of 270)`.
    pub fn text(&self) -> String {
        match self.detail.is_empty() {
            true => self.value.clone(),
            false => format!("{} ({})", self.value, self.detail),
        }
    }
}

/// How many requests have ended: `200 requests`, or `200 and 1,000 requests` if two runs differ.
fn requests(timelines: &[&Timeline]) -> String {
    let mut counts: Vec<_> = timelines.iter().map(|timeline| timeline.total.requests()).collect();
    counts.dedup();
    let noun = if counts == [1] { "request" } else { "requests" };
    let numbers: Vec<String> = counts.into_iter().map(english::thousands).collect();
    format!("{} {noun}", numbers.join(" and "))
}

fn columns(runs: &[(String, Timeline)]) -> Vec<String> {
    runs.iter().filter(|_| runs.len() > 1).map(|(name, _)| name.clone()).collect()
}

/// The share of an outcome in each run.
fn headline(tallies: &[Tally], outcome: ClientOutcome) -> FigureRow {
    let (label, detail) = match outcome {
        ClientOutcome::Failed => ("Failed requests", "of all requests"),
        _ => ("Stale reads", "of reads of written keys"),
    };
    let cells = tallies.iter().map(|tally| tally.cell(outcome)).collect();
    FigureRow { label: label.into(), detail, rank: RowRank::Headline, cells }
}

/// The headline of an outcome, and below it who is affected.
fn shares(timelines: &[&Timeline], outcome: ClientOutcome) -> Vec<FigureRow> {
    let totals: Vec<Tally> =
        timelines.iter().map(|timeline| Tally::of([&timeline.total])).collect();
    let mut rows = vec![headline(&totals, outcome)];
    let groups = groups_with_rows(timelines, outcome);
    if groups.len() > 1 && totals.iter().any(|tally| tally.count(outcome) > 0) {
        for Group { name, clients } in groups {
            let cells =
                timelines.iter().map(|timeline| timeline.tally(&clients).cell(outcome)).collect();
            rows.push(FigureRow { label: name, detail: "", rank: RowRank::Part, cells });
        }
    }
    rows
}

/// The clients by their data centres where there are several, and otherwise one by one.
fn groups(timelines: &[&Timeline]) -> Vec<Group> {
    let mut clients: Vec<ClientId> =
        timelines.iter().flat_map(|timeline| timeline.by_client.keys().copied()).collect();
    clients.sort_unstable();
    clients.dedup();
    let home = |client: &ClientId| timelines.iter().find_map(|timeline| timeline.homes.get(client));
    let has_several_homes = clients.windows(2).any(|two| home(&two[0]) != home(&two[1]));
    let mut groups: Vec<Group> = Vec::new();
    for client in &clients {
        let name = home(client).filter(|_| has_several_homes).cloned();
        let name = name.unwrap_or_else(|| client.to_string());
        match groups.iter_mut().find(|group| group.name == name) {
            Some(group) => group.clients.push(*client),
            None => groups.push(Group { name, clients: vec![*client] }),
        }
    }
    groups
}

/// The groups in their order. If they are too many, the least affected become one.
fn groups_with_rows(timelines: &[&Timeline], outcome: ClientOutcome) -> Vec<Group> {
    let mut groups = groups(timelines);
    let has_data_centres = timelines.iter().any(|timeline| !timeline.homes.is_empty());
    let most_rows = if has_data_centres { MOST_CENTRE_ROWS } else { MOST_CLIENT_ROWS };
    if groups.len() <= most_rows {
        return groups;
    }
    let cases = |group: &Group| -> u64 {
        timelines.iter().map(|timeline| timeline.tally(&group.clients).count(outcome)).sum()
    };
    groups.sort_by_cached_key(|group| std::cmp::Reverse(cases(group)));
    let others = groups.split_off(most_rows - 1);
    groups.sort_by_key(|group| group.clients[0]);
    let clients = others.into_iter().flat_map(|group| group.clients).collect();
    groups.push(Group { name: "other clients".into(), clients });
    groups
}

fn lost_writes(timelines: &[&Timeline]) -> FigureRow {
    let cell = |timeline: &&Timeline| match timeline.lost_writes.count {
        0 => FigureCell { value: "none".into(), ..FigureCell::default() },
        count => FigureCell {
            value: english::thousands(count as u64),
            detail: String::new(),
            harm: Some(ClientOutcome::Failed),
            example: timeline.lost_writes.latest,
        },
    };
    let cells = timelines.iter().map(cell).collect();
    FigureRow { label: "Lost writes".into(), detail: "", rank: RowRank::Headline, cells }
}

fn has_too_few(requests: &Interval, thousandths: u64) -> bool {
    requests.slowest.is_some() && requests.percentile(thousandths).is_none()
}

/// The median and the p99 of one kind of request in each run.
fn latency(label: &str, runs: &[&Interval]) -> FigureRow {
    // The slowest request is an upper bound. It stands in for all runs alike, because a maximum would
    // look worse beside a percentile.
    let percentile = |requests: &Interval, thousandths| {
        let (slowest, _) = requests.slowest?;
        let needs_bound = runs.iter().any(|run| has_too_few(run, thousandths));
        Some(match requests.percentile(thousandths).filter(|_| !needs_bound) {
            Some(micros) => time(micros as f64),
            None => format!("≤ {}", time(slowest.as_micros() as f64)),
        })
    };
    let cell = |requests: &&Interval| FigureCell {
        value: percentile(requests, MEDIAN).unwrap_or_else(|| "–".into()),
        detail: percentile(requests, P99).unwrap_or_default(),
        ..FigureCell::default()
    };
    let cells = runs.iter().map(cell).collect();
    FigureRow { label: label.into(), detail: "median and p99", rank: RowRank::Plain, cells }
}

/// What has gone wrong in a run, with lost writes first and then the most frequent: `33% of
/// requests failed, all from eu-west`.
pub fn verdict(timeline: &Timeline, most_clauses: usize) -> String {
    let total = Tally::of([&timeline.total]);
    let groups = groups(&[timeline]);
    let whose = |outcome| {
        let is_affected = |group: &&Group| timeline.tally(&group.clients).count(outcome) > 0;
        match groups.iter().filter(is_affected).collect::<Vec<_>>()[..] {
            [only] if groups.len() > 1 => format!(", all from {}", only.name),
            _ => String::new(),
        }
    };
    let mut parts = Vec::new();
    // A lost write is worse than any number of the others.
    if let lost @ 1.. = timeline.lost_writes.count {
        parts.push(english::counted_as(lost, "write was lost", "writes were lost"));
    }
    for outcome in total.harms() {
        let words = if outcome == ClientOutcome::Failed {
            "of requests failed"
        } else {
            "of reads of written keys were stale"
        };
        parts.push(format!("{} {words}{}", total.percent(outcome), whose(outcome)));
    }
    parts.truncate(most_clauses);
    match timeline.total.requests() {
        _ if !parts.is_empty() => parts.join("; "),
        0 => "no request has ended yet".into(),
        _ => "no request failed, and no read was stale".into(),
    }
}

/// The names of two runs for the ends of their lines: each one's first setting if that is a word that
/// tells them apart (`local`, `strict`), and otherwise their full names.
pub fn short_names(runs: &[(String, Timeline)]) -> Vec<String> {
    let short = |name: &String| {
        let first = name.split(", ").next().unwrap_or(name);
        first.trim_end_matches(" quorum").to_string()
    };
    let names: Vec<String> = runs.iter().map(|(name, _)| short(name)).collect();
    let is_enough = names.first() != names.last() && !names.iter().any(|name| name.contains('='));
    if is_enough { names } else { runs.iter().map(|(name, _)| name.clone()).collect() }
}
