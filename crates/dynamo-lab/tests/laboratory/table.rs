//! The table of the advice: its statements, its counts, its sample runs and its copies.

use std::sync::OnceLock;

use dynamo_check::audit::health::{ClientOutcome, Health};
use dynamo_core::Duration;
use dynamo_lab::health::Timeline;
use dynamo_lab::health::period::Period;
use dynamo_lab::measure::Measure;
use dynamo_lab::tune::{
    Aspect, Depth, Inputs, NamedFault, Role, Sample, Table, TableCell, Tone, TuneInput, Tuning,
};
use dynamo_sim::trace::loads::workloads;
use dynamo_sim::{Run, TraceEvent};
use strum::VariantArray;

use super::advice::advice;
use super::tune::{inputs, tuned};

const CASSANDRA: &str = "system=cassandra&percentile=95";
const SITE_LOST: &str = "nodes=9&data-centres=3&failure=data-centre-lost";

pub fn table(tuning: &Tuning, aspect: Aspect) -> Table {
    tuning.table(&tuning.advice().expect("advice"), aspect)
}

pub fn cell(tuning: &Tuning, aspect: Aspect, fault: NamedFault, column: usize) -> TableCell {
    let rows = table(tuning, aspect).rows;
    let row = rows.into_iter().find(|row| row.fault == fault).expect("a row");
    row.cells[column].clone().expect("a cell")
}

fn said(tuning: &Tuning, aspect: Aspect, fault: NamedFault, column: usize) -> [String; 2] {
    let statement = cell(tuning, aspect, fault, column).statement;
    [statement.text, statement.note]
}

/// Its columns are LOCAL_QUORUM, QUORUM, ONE, and read ONE with write ALL.
fn three_regions() -> &'static Tuning {
    static TUNING: OnceLock<Tuning> = OnceLock::new();
    let text = format!("{CASSANDRA}&nodes=9&names=us-east,us-west,eu-west&candidate=3/1/1,3/1/3");
    TUNING.get_or_init(|| tuned(&text, 1, Depth::Table))
}

#[test]
fn a_row_strikes_the_same_named_nodes_in_every_column() {
    let tuning = three_regions();
    let table = table(tuning, Aspect::Failures);
    let pairs = table.rows.iter().filter(|row| row.heading.name == "Two nodes are down");
    let notes: Vec<&str> = pairs.map(|row| &*row.heading.note).collect();
    assert_eq!(notes, ["n6 and n9 in eu-west", "n8 in us-west and n9 in eu-west"]);
    for row in &table.rows {
        // The reads that detect the fault differ, because a get reaches N nodes.
        let commands = |cell: &Option<TableCell>| -> Vec<&str> {
            let script = &tuning.trials()[cell.as_ref().expect("a cell").trial].result.run;
            script
                .lines()
                .filter(|line| !line.starts_with("setup") && !line.contains(" get "))
                .collect()
        };
        let first = commands(&row.cells[0]);
        assert!(row.cells.iter().all(|cell| commands(cell) == first), "{:?}", row.fault);
        let counted = "workload clients=9 rate=200 reads=0.5 keys=100 skew=0 length=2s";
        assert!(first.contains(&&*format!("at 1.8s {counted}")), "{first:?}");
    }
}

#[test]
fn columns_have_the_words_of_the_system_and_their_copies() {
    let columns = table(three_regions(), Aspect::Failures).columns;
    let headings: Vec<String> = columns
        .iter()
        .map(|it| format!("{}: {}", it.name, it.note.replace('\u{a0}', " ")))
        .collect();
    assert_eq!(
        headings,
        [
            "LOCAL_QUORUM: Recommended · 9 copies",
            "QUORUM: Consistent everywhere · 9 copies",
            "ONE: Yours · 3 copies",
            "Read ONE, write ALL: Yours · 3 copies"
        ]
    );
}

#[test]
fn a_cell_says_which_requests_fail_and_where() {
    let fails = |fault, column| said(three_regions(), Aspect::Failures, fault, column);
    assert_eq!(fails(NamedFault::TwoOfOneCentre, 0), ["All requests fail", "in eu-west"]);
    assert_eq!(fails(NamedFault::Partition, 1), ["All requests fail", "in eu-west"]);
    assert_eq!(fails(NamedFault::Partition, 3), ["All writes fail", "everywhere"]);
    assert_eq!(fails(NamedFault::LostDisk, 2), ["1 write lost", "on average, in eu-west"]);
    let [share, place] = fails(NamedFault::NodeDown, 3);
    assert!(share.ends_with("% of writes fail") && place == "everywhere", "{share} {place}");
}

#[test]
fn a_slow_node_is_felt_in_its_data_centre() {
    let tuning = tuned("nodes=6&names=east,west&percentile=95", 2, Depth::Table);
    assert_eq!(said(&tuning, Aspect::Latency, NamedFault::SlowNode, 0)[1], "slowest in west");
    assert_eq!(said(&tuning, Aspect::Latency, NamedFault::Healthy, 0)[1], "");
}

#[test]
fn unlike_places_and_kinds_are_not_averaged() {
    let text = "nodes=3&data-centres=3&failure=partition&percentile=95&candidate=3/2/3";
    let tuning = tuned(text, 1, Depth::Advice);
    let last = table(&tuning, Aspect::Failures).columns.len() - 1;
    assert_eq!(
        said(&tuning, Aspect::Failures, NamedFault::Partition, last),
        ["All writes fail", "everywhere; all reads fail in dc3"]
    );
    let one_sided = tuned(&text.replace("3/2/3", "3/2/1"), 2, Depth::Advice);
    let [_, note] = said(&one_sided, Aspect::Stale, NamedFault::Partition, last);
    assert_eq!(note, "in dc1 and dc2", "no read succeeds in dc3");
    let sides = tuned("failure=partition&percentile=95", 3, Depth::Advice);
    let [_, note] = said(&sides, Aspect::Failures, NamedFault::Partition, 0);
    assert!(note.starts_with("on the cut-off side; ") && note.ends_with("% elsewhere"), "{note}");
}

#[test]
fn a_cell_tells_what_cannot_happen_from_what_was_not_seen() {
    let says = |aspect, fault, column| said(three_regions(), aspect, fault, column);
    assert_eq!(says(Aspect::Failures, NamedFault::TwoNeighbours, 0), ["None fail", ""]);
    assert_eq!(says(Aspect::Failures, NamedFault::SlowNode, 1), ["None fail", ""]);
    assert_eq!(
        says(Aspect::Failures, NamedFault::SlowNode, 3),
        ["None seen", "but requests can fail"]
    );
    assert_eq!(says(Aspect::Stale, NamedFault::NodeBack, 1), ["None stale", ""]);
    assert_eq!(says(Aspect::Stale, NamedFault::LostDisk, 1), ["None seen", "but possible"]);
    assert_eq!(says(Aspect::Latency, NamedFault::CentreLost, 0)[1], "slowest in eu-west");
}

/// The figures of Traffic for a sample run, at the time at which it opens.
fn traffic(Sample { script, period, opens_at: end }: Sample) -> Timeline {
    let run = Run::new(script.to_string().parse().expect("a script that can be shared"));
    let mut health = Health::new(&script.setup);
    health.follow(run.trace(), run.trace().len());
    let mut timeline = Timeline::new(&health, run.trace(), end, Duration::seconds(1));
    assert_eq!(Period::named(&period.link_name()), Some(period));
    timeline.count(&health, run.trace(), &period.span(health.bands(), end, end));
    timeline
}

#[test]
fn traffic_counts_in_a_sample_run_what_its_cell_has_counted() {
    let overloaded =
        tuned("nodes=2&disk=5&rate=300&percentile=95&candidate=2/1/1", 1, Depth::Table);
    let mut harms = [0; 3];
    for tuning in [three_regions(), &overloaded] {
        for row in table(tuning, Aspect::Failures).rows {
            // Every second column shows all kinds of harm.
            for cell in row.cells.iter().step_by(2).flatten() {
                let total = |measure| tuning.trials()[cell.trial].result.of(measure).total();
                let shown = |aspect| traffic(tuning.sample(cell.trial, aspect).expect("a run"));
                let lost = (total(Measure::Lost) > 0).then(|| shown(Aspect::Failures).lost_writes);
                let shown = shown(Aspect::Stale);
                let counts = [
                    shown.gets.counts[ClientOutcome::Failed as usize],
                    shown.total.counts[ClientOutcome::Stale as usize],
                    lost.unwrap_or(shown.lost_writes).count as u64,
                    shown.puts.counts[ClientOutcome::Failed as usize],
                    shown.total.reads,
                    shown.gets.latencies.total(),
                    shown.puts.latencies.total(),
                ];
                use Measure::{Get, GetFailed, Lost, Put, PutFailed, Read, StaleRead};
                let expected = [GetFailed, StaleRead, Lost, PutFailed, Read, Get, Put].map(total);
                assert_eq!(counts, expected, "{:?}: {:?}", row.fault, cell.statement);
                harms = [0, 1, 2].map(|harm| harms[harm] + counts[harm]);
            }
        }
    }
    assert!(harms.iter().all(|count| *count > 0), "{harms:?}");
}

#[test]
fn a_sample_run_has_the_harm_of_its_cell_and_offers_its_workload() {
    let text =
        "nodes=3&data-centres=3&failure=data-centre-lost&percentile=95&candidate=3/1/1&rate=60";
    let tuning = tuned(text, 6, Depth::Advice);
    let last = table(&tuning, Aspect::Failures).columns.len() - 1;
    let sample = |aspect, tone| {
        let cell = cell(&tuning, aspect, NamedFault::CentreLost, last);
        assert_eq!(cell.statement.tone, tone);
        tuning.sample(cell.trial, aspect).expect("a run")
    };
    assert!(traffic(sample(Aspect::Failures, Tone::Lost)).lost_writes.count > 0);
    let stale = sample(Aspect::Stale, Tone::Stale);
    let offered = workloads(&stale.script).find(|workload| workload.is_unlimited());
    assert_eq!(offered.map(|workload| workload.rate), Some(60));
    assert!(traffic(stale).total.counts[ClientOutcome::Stale as usize] > 0);
}

#[test]
fn the_counts_of_a_cell_are_given_for_each_place_with_an_interval() {
    let tuning = three_regions();
    let trial = cell(tuning, Aspect::Failures, NamedFault::Partition, 1).trial;
    let counts = tuning.counts(trial, Aspect::Failures);
    let places: Vec<&str> = counts.rows.iter().map(|(place, _)| place.as_str()).collect();
    assert_eq!(places, ["us-east", "us-west", "eu-west", "all clients"]);
    let (failed, all) = tuning.trials()[trial].result.failed(Measure::Get);
    let failed = failed.total();
    let reads = |row: usize| &counts.rows[row].1[0];
    assert!(reads(0).starts_with("0 of ") && reads(0).contains("(up to "), "{counts:?}");
    assert!(reads(2).starts_with(&format!("{failed} of {failed}: 100% (")), "{counts:?}");
    assert!(reads(3).starts_with(&format!("{failed} of {all}: ")), "{counts:?}");
}

#[test]
fn the_timeout_is_that_of_the_system_unless_the_user_enters_one() {
    let slow = |text: &str| {
        let tuning = tuned(&format!("nodes=3&percentile=95&{text}"), 1, Depth::Table);
        (cell(&tuning, Aspect::Failures, NamedFault::SlowNode, 0).statement.tone, tuning)
    };
    let (tone, cassandra) = slow("system=cassandra");
    assert_eq!(tone, Tone::Holds);
    assert_eq!(
        cassandra.premises().replace('\u{a0}', " "),
        "3 nodes. 200 requests per second on 100 keys, 50% reads. Timeout 2 s. Each cell counts 2 s \
         of its fault, in 1 run."
    );
    assert!(Tuning::new(inputs("system=riak")).premises().contains("Timeout 60\u{a0}s."));

    let (tone, impatient) = slow("system=cassandra&timeout=80");
    assert_eq!(tone, Tone::Failed);
    let weaknesses = impatient.advice().expect("advice").picks.remove(0).weaknesses;
    assert!(weaknesses.iter().any(|it| it.0.contains("fail with a slow node")), "{weaknesses:?}");
}

#[test]
fn a_run_has_no_more_requests_with_more_keys_or_a_longer_timeout() {
    let requests = |text: &str| {
        let mut tuning = Tuning::new(inputs(&format!("failure=two-down&{text}")));
        let (study, _) = tuning.next(Depth::Advice).expect("a study");
        let run = Run::new(study.results()[0].script(0).expect("a script"));
        let is_request = |event: &TraceEvent| matches!(event, TraceEvent::OperationStarted(_));
        run.trace().iter().filter(|(_, record)| is_request(&record.event)).count()
    };
    for text in ["keys=1&timeout=1", "keys=1,000&timeout=60s", "rate=1000&timeout=60s", "rate=2"] {
        assert!((450..570).contains(&requests(text)), "{text}: {}", requests(text));
    }
}

#[test]
fn more_runs_narrow_every_cell_and_are_part_of_the_link() {
    let usual = Tuning::new(inputs("percentile=99"));
    let more = Tuning::new(usual.inputs().clone().with_runs(2 * usual.runs()));
    assert!(
        usual.premises().ends_with("at least 3 runs.")
            && more.premises().ends_with("at least 6 runs.")
    );
    assert_eq!(Inputs::from_fragment(&more.inputs().fragment()), Some(Ok(more.inputs().clone())));
}

#[test]
fn a_workload_beyond_the_limits_says_what_to_enter() {
    for (input, text, expected) in [
        (TuneInput::Rate, "5000", "Enter a whole number from 1 to 1,000."),
        (TuneInput::Rate, "1,5", "Enter a whole number from 1 to 1,000."),
        (TuneInput::Keys, "0", "Enter a whole number from 1 to 1,000."),
        (TuneInput::Timeout, "2 min", "Enter a time from 0.001 to 60000 ms."),
    ] {
        assert_eq!(Inputs::read(&[(input, text)]), Err((input, expected.into())));
    }
}

#[test]
fn copies_have_every_statement_the_premises_and_the_link() {
    let tuning = three_regions();
    let advice = tuning.advice().expect("advice");
    let link = "https://example.org/#tune&nodes=9";
    let markdown = tuning.markdown(&advice, link);
    assert!(markdown.contains(&tuning.premises()) && markdown.ends_with(&format!("<{link}>\n")));
    let tables: Vec<&str> = markdown.split("\n\n").filter(|block| block.starts_with('|')).collect();
    assert_eq!(tables.len(), 3);
    for caveat in ["Required: fresh reads, durable writes and", "synchronized clocks", "one token"]
    {
        assert!(markdown.contains(caveat), "{caveat}");
    }
    for (text, aspect) in tables.into_iter().zip(Aspect::VARIANTS) {
        let rows = table(tuning, *aspect).rows;
        assert_eq!(text.lines().count(), 2 + rows.len());
        assert!(text.lines().all(|line| line.matches('|').count() == 6), "{text}");

        let (svg, _) = tuning.image(&advice, *aspect, link, &|_| "black".into());
        let texts = svg.split("</text>").filter_map(|part| part.rsplit('>').next());
        let drawn = texts.collect::<Vec<_>>().join(" ");
        assert!(
            drawn.contains(&tuning.premises()) && drawn.contains("#tune&amp;nodes=9"),
            "{drawn}"
        );
        for (line, row) in text.lines().skip(2).zip(rows) {
            for statement in row.cells.into_iter().flatten().map(|cell| cell.statement.text) {
                assert!(line.contains(&statement) && drawn.contains(&statement), "{statement}");
            }
        }
    }
}

#[test]
fn the_closest_waits_least_and_the_safer_one_stands_beside_it() {
    let advice = advice(&format!("{CASSANDRA}&reads=90&{SITE_LOST}&target=50"), 1);
    let [closest, safer] = &advice.picks[..] else { panic!("{:?}", advice.picks) };

    assert_eq!([closest.role, safer.role], [Role::Closest, Role::Safer]);
    assert_eq!(closest.configuration.to_string(), "N=9 R=2 W=2 local-quorum");
    assert_eq!(safer.configuration.to_string(), "N=9 R=5 W=5 strict");
    assert!(closest.weaknesses.iter().any(|it| it.0.contains("can lose the latest writes")));
    assert!(safer.weaknesses.iter().any(|it| it.0.contains("wait for another data centre")));
}

#[test]
fn a_miss_is_named_in_every_cell_and_is_not_blamed_on_the_chosen_failure() {
    let tuning = tuned(&format!("{SITE_LOST}&target=100&percentile=95"), 1, Depth::Table);
    for fault in [NamedFault::Healthy, NamedFault::LostDisk, NamedFault::TwoNeighbours] {
        let statement = cell(&tuning, Aspect::Latency, fault, 0).statement;
        assert!(statement.tone == Tone::Slow && statement.note.ends_with("misses the target"));
    }
    let safe = tuning.advice().expect("advice").picks.remove(0);
    assert_eq!(safe.weaknesses[0].0, "Misses the latency target even while healthy.");
}
