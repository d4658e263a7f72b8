//! Every result is a sentence, and the output ends with what clients experienced.

use std::collections::BTreeSet;

use dynamo_check::audit::{Anomaly, Audit, AuditedTallies, Flag};
use dynamo_check::cursor::CheckCursor;
use dynamo_check::findings;
use dynamo_check::results::confirmed_findings;
use dynamo_check::summary::Summary;
use dynamo_explain::review::{Review, report};
use dynamo_lab::health::{Timeline, interval_for};
use dynamo_lab::measure::{Measure, Sample, measure};
use dynamo_sim::script::stopped_clocks;
use dynamo_sim::trace::Ended;
use dynamo_sim::trace::tally::Counter;
use dynamo_sim::trace::timeouts::{Warnings, warnings};
use dynamo_sim::{Finding, Moment, Run, Script, Status, Time, TraceEvent, swarm};

use super::citations::assert_cause_is_in_script;
use super::{finding, play};

fn assert_is_sentence(found: &Finding, script: &Script) {
    let text = found.to_string();
    let fails = |what: &str| format!("{what}: {text}\n{script}");
    let head = format!("{} {}: ", found.status.name(), found.check);
    let sentence = text.strip_prefix(&head).unwrap_or_else(|| panic!("{}", fails("no sentence")));
    assert!(
        sentence.ends_with('.') && sentence.split(' ').count() >= 6,
        "{}",
        fails("no sentence")
    );
    if found.status == Status::Holds {
        return;
    }
    assert!(sentence.contains("; "), "{}", fails("no remedy"));
    let names = [
        found.request.map(|it| it.to_string()),
        found.key.as_ref().map(|it| it.to_string()),
        found.node.map(|it| script.setup.name(it)),
        found.change.as_ref().map(|it| it.to_string()),
    ];
    let names: Vec<String> = names.into_iter().flatten().collect();
    assert!(names.iter().all(|it| sentence.contains(it)), "{}", fails("a name is missing"));
    assert!(
        !names.is_empty() || matches!(found.status, Status::NotYetDue(_)),
        "{}",
        fails("no name")
    );
}

/// Whether the missed put was its client's last acknowledged one of the key when the get began.
fn is_last_write(run: &Run, found: &Finding) -> bool {
    let (get, mut own, mut last) = (found.missed_by.unwrap(), BTreeSet::new(), None);
    for (_, record) in run.trace().iter() {
        match &record.event {
            TraceEvent::OperationStarted(it) if it.request == get => break,
            TraceEvent::OperationStarted(it)
                if it.request.client == get.client && Some(&it.key) == found.key.as_ref() =>
            {
                own.insert(it.request);
            }
            TraceEvent::OperationEnded { request, ended: Ended::Stored }
                if own.contains(request) =>
            {
                last = Some(*request)
            }
            _ => {}
        }
    }
    last == found.request
}

/// The checks, the summary, the comparison table, the chart and the laboratory agree.
fn assert_one_verdict(run: &Run, found: &[Finding], summary: &Summary) {
    let (script, end) = (run.script(), run.script().horizon());
    let records = run.trace().count_until(Moment::end_of(end));
    let mut table = AuditedTallies::new(run);
    table.follow(run);
    let count = |counter| table.tallies().at(counter, records) as usize;
    let failed = count(Counter::Failed) + count(Counter::Unknown);
    let expected = (summary.requests, summary.failed_requests, summary.stale_reads);
    assert_eq!((count(Counter::Ok) + failed, failed, count(Counter::Stale)), expected, "{script}");

    let chart = Timeline::of(run, end, interval_for(end));
    let [ok, stale, failed] = chart.total.counts.map(|it| it as usize);
    assert_eq!((ok + stale + failed, failed, stale), expected, "{script}");

    let is_stale =
        |it: &&Sample| it.measure == Measure::StaleRead && (it.event.0 as usize) < records;
    assert_eq!(measure(script).iter().filter(is_stale).count(), summary.stale_reads, "{script}");

    let mut audit = Audit::new(&script.setup);
    audit.follow(run.trace());
    for it in found.iter().filter(|it| matches!(it.status, Status::Counted(_) | Status::Excused)) {
        let is_own = it.check == "sessions" && it.to_string().contains("own write");
        // Only the client's last write makes a read stale. An earlier one is lost, or a missed sibling.
        let is_flagged = audit.flags().iter().any(|flag| match flag.anomaly {
            Anomaly::LostWrite => Some(flag.write) == it.request,
            _ => Some(flag.request) == it.missed_by,
        });
        let is_earlier = || is_flagged && !is_last_write(run, it);
        assert!(!is_own || summary.stale_reads > 0 || is_earlier(), "{it}\n{summary}\n{script}");
    }
    let was_lost = |it: &Flag| it.anomaly == Anomaly::LostWrite && (it.event.0 as usize) < records;
    let has_loss = summary.lost_writes > 0 || audit.flags().iter().any(was_lost);
    let is_ok = found.iter().any(|it| it.check == "durability" && it.status == Status::Holds);
    assert_eq!(has_loss, !is_ok, "{summary}\n{script}");
}

#[test]
fn a_missed_own_write_and_an_overwrite_by_timestamp_get_one_verdict() {
    let own = "nodes=3 r=1 w=1 exchange-every=never; at 0s partition n1 from n2 n3; \
               at 1s c1 put k mine via n1; at 2s c2 put k theirs via n2; at 3s c1 get k via n2; until 4s";
    let lww = "nodes=5 seed=7 versions=lww; \
               at 0s workload clients=3 rate=20 reads=0.5 keys=5 length=5s; until 6s";
    for (text, stale_reads) in [(own, 1), (lww, 0)] {
        let run = play(text);
        assert_eq!(Summary::of(&run).stale_reads, stale_reads);
        assert_one_verdict(&run, &findings(&run), &Summary::of(&run));
    }
}

#[test]
fn one_pause_does_not_inflate_the_timeout_advice() {
    let advice = |pause: &str| {
        let run = play(&format!(
            "nodes=3 latency=constant-15ms; at 0s workload clients=1 rate=10 keys=3 length=5s; \
             {pause}; until 40s"
        ));
        warnings(run.script(), run.trace(), run.script().horizon())
    };
    assert_eq!(advice("").len(), 1);
    assert_eq!(advice("at 1s pause n3; at 30s resume n3"), advice(""));
}

#[test]
fn a_review_while_playing_agrees_with_one_of_the_finished_trace() {
    for seed in dynamo_seeds::seeds_with(5, &[HAS_CONFIRMED_TIMEOUTS, HAS_STOPPED_CLOCK]) {
        let (run, review) = Review::play(swarm::script(seed));
        let whole = Run::new(swarm::script(seed));
        assert_eq!(run.trace().len(), whole.trace().len());
        assert_eq!(
            (review.findings, review.summary),
            (confirmed_findings(&whole), Summary::of(&whole))
        );
        let measured = Warnings::of(run.script(), whole.trace(), run.script().horizon());
        let mut expected = measured.sentences(confirmed_timeouts(&whole).as_deref());
        expected.extend(hint_window_warning(&whole));
        expected.extend(stopped_clocks(whole.script()));
        assert_eq!(review.warnings, expected);
    }
}

/// The line of a report that names a put which the hint window has made fail.
fn hint_window_warning(run: &Run) -> Option<String> {
    run.script().setup.config.max_hint_window?;
    report(run).lines().find(|line| line.contains(" did not succeed: ")).map(String::from)
}

/// A seed that sets a clock to before the start of the run.
const HAS_STOPPED_CLOCK: u64 = 7_733_023;

/// A seed whose replay confirms other timeouts than its round trips suggest.
const HAS_CONFIRMED_TIMEOUTS: u64 = 15_200_002;

/// The timeouts that the page confirms for a finished run.
fn confirmed_timeouts(run: &Run) -> Option<String> {
    let end = Moment::end_of(run.script().horizon());
    let mut cursor = CheckCursor::new(run.script());
    super::decoys::confirm_all(&mut cursor, run, end);
    cursor.confirmed_timeouts(run, end)
}

#[test]
fn a_report_suggests_only_the_timeouts_that_a_replay_has_confirmed() {
    let run = Run::new(swarm::script(HAS_CONFIRMED_TIMEOUTS));
    let confirmed = confirmed_timeouts(&run).expect("a remedy");
    let estimate = warnings(run.script(), run.trace(), run.script().horizon()).concat();
    assert!(estimate.contains("Try ") && !estimate.contains(&confirmed), "{estimate}");
    let text = report(&run);
    let suggests = |line: &&str| {
        !line.starts_with("setup")
            && line.contains("replica-timeout=")
            && line.contains("deadline=")
    };
    let suggestions: Vec<&str> = text.lines().filter(suggests).collect();
    assert!(suggestions.len() >= 2, "a warning and a finding: {suggestions:?}");
    assert!(suggestions.iter().all(|line| line.contains(&confirmed)), "{suggestions:?}");
}

#[test]
fn every_result_of_a_random_run_is_a_sentence() {
    let mut kinds = BTreeSet::new();
    for seed in dynamo_seeds::seeds_with(150, &[583_270_324]) {
        let mut script = swarm::script(seed);
        // Half of the runs end while faults are active.
        if seed % 2 == 1 {
            script.until = Some(Time(8_000_000));
        }
        let run = Run::new(script);
        let (found, summary) = (findings(&run), Summary::of(&run));
        for it in &found {
            assert_is_sentence(it, run.script());
            kinds.extend((it.status != Status::Holds).then_some((it.check, it.status.name())));
        }
        for (check, harm) in [
            ("register", summary.stale_reads),
            ("durability", summary.lost_writes),
            ("resurrection", summary.resurrected_values),
        ] {
            let is_ok = found.iter().any(|it| it.check == check && it.status == Status::Holds);
            assert!(harm == 0 || !is_ok, "seed {seed}: {check} is ok. {summary}");
        }
        assert_one_verdict(&run, &found, &summary);
        found.iter().for_each(|it| assert_cause_is_in_script(it, &run));
    }
    assert!(kinds.len() >= 12, "{kinds:?}");
}

#[test]
fn a_result_names_the_subject_the_cause_and_the_remedy() {
    let named = "nodes=3 positions=\"A: 10, B: 40, C: 70\"";
    let missed = "at 0s crash A; at 0s c1 put k v via B; at 1s restart A";
    for (text, check, expected) in [
        (
            format!("{named} exchange-every=never; {missed}; until 30s"),
            "convergence",
            "counted convergence: key k differs between A and its other replicas, because a write \
             was missed and anti-entropy is off (see `crash A` at 0s); add `repair A`, or use anti-entropy=1s.",
        ),
        (
            format!(
                "{named} r=1 exchange-every=never latency=constant-5ms; {missed}; at 1.1s c2 get k via A"
            ),
            "register",
            "counted register: get c2.1 of key k did not return put c1.1, because R = 1 and W = 2 \
             need not overlap with N = 3; use r=2.",
        ),
        (
            format!("{named}; at 0s c1 put k v; at 1s wipe A; at 1s wipe B; at 2s wipe C"),
            "durability",
            "excused durability: put c1.1 of key k was acknowledged but is on no disk, because C was \
             wiped (see `wipe A` at 1s, `wipe B` at 1s and `wipe C` at 2s); \
             let repair finish between disk faults.",
        ),
    ] {
        assert_eq!(finding(&play(&text), check).to_string(), expected);
    }
}

#[test]
fn a_report_ends_with_what_clients_experienced() {
    let run = play(
        "nodes=3; at 0s c1 put k v; at 1s wipe n1; at 1s wipe n2; at 1s wipe n3; at 2s c1 get k; \
         at 4s restart n1; at 4s restart n2; at 4s restart n3; at 6s c1 get k",
    );
    let expected = "In 3 requests, clients experienced 1 failed request, 1 stale read, 1 lost write and \
                    no resurrected values.";
    assert_eq!(report(&run).lines().last(), Some(expected));
}
