//! Questions in slices, and their charts.

use dynamo_core::wire;
use dynamo_lab::experiment::{Axis, Experiment};
use dynamo_lab::health::{self, Timeline};
use dynamo_lab::histogram::TOO_FEW_SAMPLES;
use dynamo_lab::measure::Measure;
use dynamo_lab::picture::picture;
use dynamo_lab::questions::{LabQuestion, QUESTIONS, Shows, question};
use dynamo_lab::result::{CellResult, none_played};
use dynamo_lab::study::{Batch, Sweep};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Run, Time};

fn experiment(question: &LabQuestion) -> Experiment {
    let axes = question.axes.iter().map(|axis| axis.parse().expect("an axis"));
    let run = question.run.parse().expect("a run");
    Experiment::new(&run, &axes.collect::<Vec<Axis>>()).expect("an experiment")
}

fn studied(question: &LabQuestion, seeds: u64, slice: u32) -> Vec<CellResult> {
    let mut study = Sweep::new(experiment(question));
    while study.seeds() < seeds {
        study.step(slice, seeds);
    }
    study.results().to_vec()
}

#[test]
fn slices_of_any_size_and_whole_runs_show_the_same() {
    let question = &QUESTIONS[0];
    let experiment = experiment(question);
    let mut whole = none_played(&experiment);
    for (result, cell) in whole.iter_mut().zip(&experiment.cells) {
        result.play(&cell.script, 0..20).expect("new seeds");
    }
    assert_eq!(studied(question, 20, 777), whole);
    assert_eq!(studied(question, 20, 1_000_000), whole);
}

#[test]
fn batches_in_any_order_and_slices_take_over_from_each_other() {
    let question = &QUESTIONS[0];
    let mut study = Sweep::new(experiment(question));
    study.step(5_000, 20);
    let first = study.runs();
    assert!((1..30).contains(&first), "{first}");
    let mut finished = Vec::new();
    for (runs, done) in [(31..32, first), (45..50, first), (first..31, 32), (32..45, 50)] {
        let batch: Batch = wire::read(&wire::bytes(&study.batch(runs))).expect("a batch");
        finished.push(batch.run().expect("valid scripts"));
        study.add(&mut finished);
        assert_eq!(study.runs(), done);
    }
    study.step(u32::MAX, 20);
    assert_eq!(study.results(), studied(question, 20, 777));
}

#[test]
fn every_question_has_a_chart_whose_points_open_a_run() {
    for question in &QUESTIONS {
        let results = studied(question, 1, 1_000_000);
        let picture = picture(question.shows, &results, question.published);
        let name = question.name;
        assert_eq!(picture.chart.lines.len(), picture.places.len(), "{name}");
        let curves = picture.chart.lines.iter().map(|line| &line.name);
        for text in curves.chain([&picture.chart.x.title]) {
            let has_keyword = text.replace(" = ", "").contains('=');
            assert!(!has_keyword && !text.starts_with(char::is_lowercase), "{name}: {text}");
        }
        let places: Vec<_> = picture.places.iter().flatten().collect();
        assert!(places.len() >= 2, "{name} has {} points", places.len());
        let place = places[places.len() - 1];
        let run = Run::new(results[place.cell].script(place.example.seed).expect("a run"));
        assert!(run.trace().get(EventId(place.example.event)).is_some(), "{name}");
        for line in &picture.chart.lines {
            assert!(line.marks.windows(2).all(|two| two[0].x < two[1].x), "{name}: left to right");
            let within = |it: &dynamo_scene::chart::Mark| it.low <= it.y && it.y <= it.high;
            assert!(line.marks.iter().all(within), "{name}: {:?}", line.marks);
        }
        let has_published = matches!(question.shows, Shows::Staleness) || name == "coordinators";
        assert!(
            question.published.is_empty() || has_published && !picture.chart.published.is_empty()
        );
    }
}

#[test]
fn a_chart_of_what_succeeded_says_how_much_failed() {
    let run = "dynamo 1\nsetup nodes=3 mode=strict\nat 0s crash n3\n\
               at 1s workload reads=0 length=1s\nuntil 2s\n";
    let axes = vec!["w=2..3".parse().expect("an axis")];
    let experiment = Experiment::new(&run.parse().expect("a run"), &axes).expect("an experiment");
    let mut study = Sweep::new(experiment);
    study.step(1_000_000, 2);
    let took = picture(Shows::Percentiles(Measure::Put), study.results(), &[]);
    let csv = dynamo_lab::csv::points(Shows::Percentiles(Measure::Put), &took, study.results());
    assert!(csv.starts_with("w,runs,metric,") && csv.contains(",Write latency p50,"), "{csv}");
    let says = format!("Failed or timed-out writes: 100% with W = 3. {TOO_FEW_SAMPLES}");
    assert_eq!(took.failed, Some(says));
    let points = took.chart.lines.iter().map(|line| line.marks.len());
    assert_eq!(points.collect::<Vec<_>>(), [1, 0, 0], "enough samples for the median only");
    let failed = picture(Shows::Failed(Measure::Put), study.results(), &[]).chart;
    assert_eq!(failed.lines[0].marks.iter().map(|mark| mark.y).collect::<Vec<_>>(), [0.0, 1.0]);
}

/// The page is held to the same file by `tests/browser/analysis/laboratory.test.mjs`.
#[test]
fn the_numbers_are_the_same_here_and_in_a_browser() {
    let question = question("read-latency").expect("a question");
    let results = studied(question, question.seeds, 1_000_000);
    let items = picture(question.shows, &results, question.published).chart.items(600.0);
    let points = items.iter().filter(|item| item.id.starts_with("point."));
    let said: Vec<&str> = points.filter_map(|item| item.title.as_deref()).collect();
    assert_eq!(said.join("\n") + "\n", include_str!("read-latency.txt"));
}

#[test]
fn no_observed_stale_read_is_not_plotted_as_a_rate() {
    let results = studied(&QUESTIONS[0], 50, 1_000_000);
    let chart = picture(Shows::Staleness, &results, &[]).chart;
    assert_eq!(chart.y.ticks[0], (chart.y.from, "none".into()), "zero has a row of its own");
    let overlapping = chart.lines.iter().position(|it| it.name == "R = 2, W = 2").expect("a line");
    for mark in &chart.lines[overlapping].marks {
        assert!(mark.title.contains(": none observed in "), "{}", mark.title);
    }
    let has_line = |line| chart.items(600.0).iter().any(|it| it.id == format!("line.{line}"));
    assert!(has_line(0) && !has_line(overlapping));
}

#[test]
fn every_question_but_the_published_models_can_use_the_current_cluster() {
    for cluster in [
        "nodes=7 n=5 positions=even\nat 0s set latency=constant-30ms\nat 0s leave n3",
        "nodes=6 n=4 mode=local-quorum zones=\"a: n1-n3, b: n4-n6\" latency=constant-30ms",
    ] {
        let text =
            format!("dynamo 1\nsetup answer-within=1s deadline=2s client-timeout=4s {cluster}");
        let run = Run::new(format!("{text}\nuntil 30s\n").parse().expect("a run"));
        let mut cursor = run.cursor();
        cursor.seek(&run, dynamo_sim::Moment::at(run.script().horizon()));
        for question in QUESTIONS.iter().filter(|it| it.fits_any_cluster()) {
            let name = question.name;
            let (script, axes) =
                question.about_cluster(&run.script().setup, cursor.view()).expect(name);
            assert!(!script.to_string().contains("zone=home"), "{script}");
            assert_eq!(dynamo_sim::script::misreading(&script.to_string()), None, "{name}");
            let about = dynamo_lab::cluster::cluster(&script, &axes);
            assert!(about.starts_with("6 nodes") && about.contains("constant-30ms"), "{about}");
            let mut experiment = Experiment::new(&script, &axes).expect(name);
            assert!(experiment.cells.len() > 1, "{name}");
            experiment.cells.truncate(1);
            let mut study = Sweep::new(experiment);
            study.step(u32::MAX, 1);
            assert!(study.results()[0].script(0).is_ok(), "{name}");
            let places = picture(question.shows, study.results(), &[]).places;
            assert!(places.iter().any(|line| !line.is_empty()), "{name}");
        }
    }
}

#[test]
fn a_fault_that_shares_a_row_does_not_seem_to_end_the_one_before() {
    let faults = "at 1s crash n1\nat 2s crash n2\nat 5s crash n3\nat 7s restart n1\nat 8s crash n4";
    let run = Run::new(format!("setup nodes=6\n{faults}\nuntil 10s\n").parse().expect("a run"));
    let end = Time(10_000_000);
    let timeline = Timeline::of(&run, end, health::interval_for(end));
    let svg = health::chart::svg(&[(String::new(), timeline)], "", &|_| "black".into());
    for label in ["n1 down", "n2 down", "+ n3 down", "n4 down"] {
        assert!(svg.contains(&format!(">{label}</text>")), "{label}");
    }
}
