//! A large run is simulated in slices, however the user comes to it.

use dynamo_session::session::{Action, Clock, Navigate, Session, Transport};
use dynamo_session::shown::health::Report;
use dynamo_session::store::{Message, Reply};
use dynamo_sim::script::{Line, Trigger};
use dynamo_sim::{Moment, Time};

use crate::integration::driver::command;
use crate::integration::slices::{press, store_of};

const LATE: Time = Time(900_000);

fn opened() -> Session {
    let busy = "dynamo 1\nsetup nodes=64 hint-scan-every=1ms\nuntil 1s\n";
    Session::default().reduce(Navigate::Open(Box::new(busy.parse().unwrap())))
}

/// The late moment was not simulated at once, and the playhead arrives there in the end.
fn arrives(mut page: Session) -> Session {
    assert!(page.document.run.known_until() < LATE);
    while page.is_loading() {
        assert!(page.playhead().time <= page.document.run.known_until());
        page = page.reduce(Clock::LoadOn);
    }
    assert_eq!(page.playhead(), Moment::at(LATE));
    page
}

#[test]
#[ignore = "slow"]
fn the_playhead_waits_for_a_far_click_after_stop_and_for_undo() {
    let page = opened();
    let stopped = page.reduce(Action::DismissNotice(page.notice().unwrap().number));
    assert!(!stopped.is_loading());
    let page = arrives(stopped.reduce(Transport::Aim(Moment::at(LATE))));
    arrives(page.reduce(Navigate::Reset).reduce(Action::Undo));
}

#[test]
#[ignore = "slow"]
fn a_command_waits_for_the_time_that_is_being_opened_and_outlasts_a_drag() {
    let mut store = store_of(&opened().reduce(Transport::Aim(Moment::at(LATE))));
    assert_eq!(press(&mut store, command("c1 put basket milk")), Reply::Waits);
    assert!(store.session().document.run.known_until() < LATE);
    assert_eq!(store.session().saved().bookmark.unwrap().moment.time, LATE, "a reload keeps it");
    // The first time has been simulated already, and the second has not.
    for time in [Time(1), Time(800_000)] {
        press(&mut store, Transport::Aim(Moment::at(time)));
        assert!(store.progress().unwrap().text.contains("your action"), "{time:?}");
    }
    store.send(Message::Finish);
    let document = &store.session().document;
    let lines = document.tree.script(document.place).lines;
    assert!(matches!(lines[..], [Line { trigger: Trigger::At(at), .. }] if at.time >= LATE));
}

#[test]
#[ignore = "slow"]
fn an_hour_of_traffic_and_its_chart_are_simulated_in_slices() {
    let hour = "workload rate=1000 keys=1000 skew=0 length=3600s";
    let page = Session::default().reduce(command(hour));
    assert!(page.is_loading());
    let simulated = page.document.run.get().known_until();
    let report = Report::of(&page, None).expect("a workload");
    assert!(report.until() <= simulated);
    assert_eq!(page.document.run.get().known_until(), simulated);
}
