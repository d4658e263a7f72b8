//! The user's own candidates in "Choose N, R and W".

use dynamo_lab::tune::{Aspect, Depth, Inputs, Requirement, TuneInput, Tuning};

use super::advice::advice;
use super::tune::{inputs, simulate, tuned};

const SMALL: &str = "nodes=3&percentile=95";

#[test]
fn a_candidate_is_judged_and_leaves_the_advice_as_it_is() {
    // In the second, the first choice misses the target, so that trials decide.
    for cluster in [SMALL, "nodes=3&data-centres=3&target=30&percentile=95"] {
        let without = advice(cluster, 1);
        let with = advice(&format!("{cluster}&candidate=3/3/1,2/2/2/sloppy"), 1);

        assert_eq!(format!("{:?}", with.picks), format!("{:?}", without.picks));
        assert_eq!(with.reason, without.reason);
        assert_eq!(with.candidates.len(), 2);
        assert!(with.candidates[0].unmet.has(Requirement::Durable));
    }
}

#[test]
fn a_candidate_has_the_figures_of_the_same_row_and_is_listed_once() {
    let own = tuned(SMALL, 1, Depth::All);
    let with = tuned(&format!("{SMALL}&candidate=3/1/1,1/1/1,3/2/2"), 1, Depth::All);
    let advice = with.advice().expect("advice");
    let names: Vec<String> = advice.candidates.iter().map(|it| it.configuration.text()).collect();
    assert_eq!(names, ["3/1/1", "1/1/1"], "the recommendation has a column already");
    let table = with.table(&advice, Aspect::Failures);
    assert!(table.rows.iter().flat_map(|row| &row.cells).all(Option::is_some));

    let rows = own.rows();
    let row = rows.iter().find(|it| it.configuration == advice.candidates[0].configuration);
    let healthy = table.rows[0].cells[advice.picks.len()].as_ref().expect("a cell");
    assert_eq!(
        format!("{:?}", with.trials()[healthy.trial].figures),
        format!("{:?}", row.expect("a row").trial.figures)
    );
    assert_eq!(with.rows().len(), rows.len() + 1);
}

#[test]
fn all_configurations_name_the_candidates_right_after_the_advice() {
    let tuning = tuned(&format!("{SMALL}&candidate=3/1/1,1/1/1,3/2/2"), 1, Depth::Advice);
    let mut rows = tuning.rows();
    rows.sort_by_key(|row| row.rank);
    rows.retain(|row| row.remark.starts_with("Your candidate"));
    let listed: Vec<_> = rows.iter().map(|row| (row.configuration.text(), &*row.remark)).collect();
    assert_eq!(
        listed,
        [
            ("3/2/2".into(), "Your candidate: recommended"),
            ("3/1/1".into(), "Your candidate: can lose writes"),
            ("1/1/1".into(), "Your candidate: can lose writes")
        ]
    );
}

#[test]
fn adding_and_removing_a_candidate_keeps_the_trials() {
    let mut tuning = tuned(SMALL, 1, Depth::Table);
    let without = tuning.inputs().clone();
    let before = tuning.trials().len();
    let mut with = without.clone();
    with.add_candidate("3/1/1").expect("a valid candidate");
    assert!(tuning.take_candidates_of(&with) && !tuning.has_whole_table());
    let waiting = tuning.table(&tuning.advice().expect("the advice stays"), Aspect::Failures);
    assert!(waiting.rows.iter().all(|row| row.cells.last() == Some(&None)));

    simulate(&mut tuning, Depth::Table);
    assert_eq!(tuning.trials().len(), before + waiting.rows.len());

    assert!(tuning.take_candidates_of(&without) && tuning.has_whole_table());
    assert!(tuning.advice().expect("advice").candidates.is_empty());
    assert!(!tuning.take_candidates_of(&inputs("nodes=4")));
    assert_eq!(tuning.inputs(), &without);
}

#[test]
fn a_link_keeps_the_candidates() {
    let read = inputs(
        "candidate=3/1/1/strict&candidate=3/LOCAL_ONE/LOCAL_QUORUM,5/4/2/Sloppy,3/1/1&nodes=6\
         &data-centres=2",
    );
    assert_eq!(read.text(TuneInput::Candidates), "3/1/1,6/1/2/local,5/4/2/sloppy");
    assert_eq!(Inputs::from_fragment(&read.fragment()), Some(Ok(read)));
}

#[test]
fn an_impossible_candidate_is_named_with_what_to_enter() {
    for (text, expected) in [
        ("3/1", "“3/1”: Enter N/R/W such as"),
        ("0/1/1", "Enter N/R/W such as"),
        ("3/0/1", "0 is no value for R or W. Enter a number from 1"),
        ("3/1/most", "MOST is no value for R or W."),
        ("3/1/1,3/1/4", "“3/1/4”: W cannot exceed N. Enter 1 to 3"),
        ("300/1/1", "300 replicas need as many nodes. Enter an N of at most 5."),
        ("3/ONE/ONE&data-centres=2", "6 replicas need as many nodes. Enter an RF of at most 2."),
        ("3/1/1/loose", "enter /strict, /sloppy, /local or nothing"),
        ("3/1/1/local", "needs several data centres"),
        ("3/1/1/local-quorum", "needs several data centres"),
        ("3/1/1/local&data-centres=2", "a multiple of 2"),
        ("4/3/1/local&data-centres=2", "R cannot exceed the replicas in one data centre."),
        ("2/LOCAL_ONE/ALL&data-centres=2", "both R and W, or for neither"),
        ("1/1/1,2/1/1,3/1/1,4/1/1,5/1/1", "At most 4 candidates"),
    ] {
        let read = Inputs::from_fragment(&format!("tune&candidate={text}")).expect("a link");
        let error = read.expect_err(text);
        assert!(error.starts_with("candidate: ") && error.contains(expected), "{error}");
    }
}

#[test]
fn every_accepted_candidate_has_valid_scripts() {
    for cluster in ["nodes=1", "nodes=4", "nodes=5&data-centres=2&system=cassandra"] {
        for n in 1..=5 {
            for (quorum, mode) in [(1, "sloppy"), (n, "sloppy"), (n, "strict"), (n / 2, "local")] {
                let mut inputs = inputs(cluster);
                if inputs.add_candidate(&format!("{n}/{quorum}/{quorum}/{mode}")).is_err() {
                    continue;
                }
                let mut tuning = Tuning::new(inputs);
                // Studies without any run are enough to generate every script.
                while let Some((study, _)) = tuning.next(Depth::Table) {
                    tuning.add(&study);
                }
                assert!(tuning.advice().is_some());
            }
        }
    }
}

#[test]
fn a_candidate_says_if_cassandra_cannot_express_it() {
    let cluster = "system=cassandra&nodes=6&data-centres=2&percentile=95";
    let advice = advice(&format!("{cluster}&candidate=6/3/2,6/5/1,3/2/2,4/2/2/sloppy"), 1);
    let terms: Vec<&str> = advice.candidates.iter().map(|it| it.terms.as_str()).collect();
    assert_eq!(
        terms,
        [
            "RF=3 per data centre, read THREE, write TWO",
            "Cassandra has no level for 5 of 6 replicas.",
            "No equal RF per data centre gives 3 replicas in all.",
            "Cassandra has no sloppy quorum.",
        ]
    );
}
