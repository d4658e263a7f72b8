//! "Why?" can picture the variant of a comparison, but only the user's run is stored and graded.

use dynamo_analysis::overview::Mode;
use dynamo_analysis::pick::Pick;
use dynamo_core::NodeId;
use dynamo_session::course::study::Reader;
use dynamo_session::session::{
    Action, Branching, Clock, Explain, Jump, Select, Session, Transport,
};
use dynamo_session::shown::health::Report;
use dynamo_session::shown::ring_data::RingData;
use dynamo_session::trace::order::Way;
use dynamo_session::{address, files};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Moment, Time, TraceEvent};

use crate::integration::driver::{self, Case, Dice, compared_with};

const LESSON: &str = include_str!("driver/a-hint-under-traffic.md");
const LATER: Time = Time(4_000_000);

/// The lesson at its exercise, after some traffic.
fn at_exercise() -> Session {
    let open = files::opening(LESSON).expect("a lesson");
    Session::default().reduce(open).reduce(Transport::Seek(Moment::at(LATER)))
}

/// The lesson's run as a plain one.
fn plain_run() -> Session {
    driver::opened(&driver::script(&at_exercise())).reduce(Transport::Seek(Moment::at(LATER)))
}

fn percent(session: &Session) -> f64 {
    session.document.study().map_or(0.0, |study| 100.0 * session.results(study).score(study))
}

/// What a press on each bar of one run in the health chart does.
fn bars(session: &Session, run: usize) -> Vec<Action> {
    let report = Report::of(session, None).expect("traffic");
    let Some((_, timeline)) = report.runs.get(run) else { return Vec::new() };
    let slowest = timeline.intervals.iter().filter_map(|interval| interval.slowest);
    slowest.map(|(_, response)| report.why(run, response)).collect()
}

fn explaining_variant(session: &Session) -> Session {
    let compared = session.reduce(Branching::Vary(compared_with("sloppy")));
    compared.reduce(bars(&compared, 1).pop().expect("a bar"))
}

fn last_message(session: &Session) -> Option<Pick> {
    let run = session.pictured_run();
    let count = run.events_at(session.playhead());
    let run = run.get();
    let is_sent = |id: &EventId| {
        run.trace().get(*id).is_some_and(|it| matches!(it.event, TraceEvent::MessageSent { .. }))
    };
    (0..count as u32).map(EventId).rfind(is_sent).map(Pick::Message)
}

#[test]
fn a_goal_that_only_the_variant_reaches_earns_no_point() {
    for is_aside in [false, true] {
        let start = at_exercise().reduce(Action::Read(Reader::PlaysFreely(is_aside)));
        let asking = explaining_variant(&start);
        let study = asking.document.study().expect("a lesson");
        assert!(study.is_over(asking.pictured_run(), asking.playhead()), "the variant has hints");
        assert!(!asking.reading().is_step_over());

        let back = asking.reduce(Select::Close);
        assert_eq!(percent(&back), 0.0);
        assert_eq!(
            back.document.variant(),
            Some(&compared_with("sloppy")),
            "a lesson keeps its comparison"
        );

        let solved = back.reduce(driver::command("set mode=sloppy"));
        assert_eq!(percent(&solved.reduce(Jump::PauseAt(Moment::at(Time(8_000_000))))), 100.0);
    }
}

#[test]
fn the_explained_variant_is_drawn_played_and_linked_in_its_place() {
    let start = plain_run();
    let asking = explaining_variant(&start);
    let variant = &asking.document.comparison.as_ref().expect("two runs").run;
    assert!(RingData::of(&asking, asking.playhead()).run.is_same_run(variant));
    assert!(asking.explanation().is_some());

    let report = Report::of(&asking, None).expect("a report");
    assert_eq!(report.timeline_of(&start.document.run), Some(&report.runs[0].1), "it stays first");

    let stepped = asking.reduce(Transport::Step(Way::Forward));
    assert!(variant.index().told.contains(&stepped.playhead()));

    assert_eq!(asking.link().script, *variant.get().script());
    assert!(!address::fragment(&asking).expect("a link").contains("compare="));
    assert!(address::options::Screen::of(&asking).to_string().contains("compare=sloppy"));

    let own = asking.reduce(bars(&asking, 0).pop().expect("a bar"));
    assert!(own.overlays.why().is_some() && own.pictured_variant().is_none());
}

#[test]
fn a_message_of_the_variant_is_not_selected_in_the_users_run() {
    let asking = explaining_variant(&plain_run());
    let marked = asking.reduce(Select::Mark(last_message(&asking)));
    assert!(marked.selection.pick.is_some() && marked.pictured_variant().is_some());
    assert_eq!(marked.saved().bookmark.and_then(|bookmark| bookmark.pick), None);
    let exits: [Action; 4] = [
        Select::CloseWhy.into(),
        Branching::Part.into(),
        Branching::Vary(compared_with("lww")).into(),
        driver::command("restart n2"),
    ];
    for exit in exits {
        let left = marked.reduce(exit.clone());
        assert_eq!((&left.selection.pick, &left.overlays.why()), (&None, &None), "{exit:?}");
    }
}

/// An action that only looks at the run.
fn look(session: &Session, dice: &mut Dice) -> Action {
    let way = dice.pick(&[Way::Forward, Way::Back]);
    match dice.below(16) {
        0 => Branching::Vary(compared_with(dice.pick(&["sloppy", "sloppy", "lww"]))).into(),
        1 if way == Way::Back => Branching::Part.into(),
        1 => Branching::Swap.into(),
        2..=6 => {
            let mut bars = bars(session, dice.pick(&[0, 1, 1]));
            if bars.is_empty() {
                return Branching::Vary(compared_with("sloppy")).into();
            }
            bars.swap_remove(dice.below(bars.len()))
        }
        7 => Explain::Turn(way).into(),
        8 => Select::Close.into(),
        9 => Select::Mark(last_message(session)).into(),
        10 => Select::Pick(Some(Pick::Node(NodeId(1)))).into(),
        11 => Select::Mode(dice.pick(&[Mode::Key, Mode::Keys, Mode::Gossip])).into(),
        12 => Transport::Step(way).into(),
        13 => Transport::Toggle.into(),
        _ => Clock::Tick(100.0).into(),
    }
}

#[test]
fn comparing_explaining_and_selecting_change_neither_the_document_nor_a_grade() {
    let aside = at_exercise().reduce(Action::Read(Reader::PlaysFreely(true)));
    let starts = [at_exercise(), aside, plain_run()];
    let mut variants_pictured = 0;
    for seed in dynamo_seeds::seeds(9) {
        let (mut dice, mut case) = (Dice(seed), Case(format!("seed {seed}")));
        let start = &starts[seed as usize % starts.len()];
        let mut session = start.clone();
        for _ in 0..30 {
            let action = look(&session, &mut dice);
            case.0 += &format!("\n{action:?}");
            session = session.reduce(action);
            assert!(session.document.run.is_same_run(&start.document.run));
            assert_eq!(session.autosave().tree, start.autosave().tree);
            assert_eq!(session.document.identity, start.document.identity);
            assert_eq!(percent(&session), 0.0);
            variants_pictured += usize::from(session.pictured_variant().is_some());
        }
    }
    assert!(variants_pictured > 0);
}
