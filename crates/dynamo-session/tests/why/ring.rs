//! While a request is explained, the ring draws only that request, its key and its client.

use std::collections::BTreeSet;

use dynamo_analysis::causality::Question;
use dynamo_analysis::overview::Mode;
use dynamo_analysis::pick::Pick;
use dynamo_core::RequestId;
use dynamo_core::id::Subject;
use dynamo_scene::shape::{Item, Touch};
use dynamo_session::session::{Explain, Select, Session, Transport};
use dynamo_session::shown::ring_data::RingData;
use dynamo_sim::{Moment, Time};

use super::{STALE, answer, ask};
use crate::integration::driver::{clicked, opened, view};

const TRAFFIC: &str = "setup nodes=6
at 0s workload clients=6 rate=500 keys=8 length=1s
at 300ms slow n3 10";

fn ring(session: &Session) -> RingData {
    RingData::of(session, session.playhead())
}

/// The names of the clients that have a tile.
fn clients(items: &[Item]) -> Vec<String> {
    let ids = items.iter().filter_map(|item| item.id.strip_prefix("client."));
    let names: BTreeSet<&str> = ids.filter_map(|id| id.split('.').next()).collect();
    names.into_iter().map(String::from).collect()
}

fn has_other_keys(items: &[Item]) -> bool {
    let counts_keys = |text: &str| text.ends_with(" keys") || text.ends_with(" other key");
    items
        .iter()
        .any(|item| item.id.starts_with("key.dot.") || item.shape.text().is_some_and(counts_keys))
}

/// Checks the exported picture, which is drawn from the same data as the page.
#[track_caller]
fn assert_draws_only(session: &Session, request: RequestId) {
    let items = ring(session).exported();
    assert_eq!(clients(&items), [request.client.to_string()]);
    assert!(!has_other_keys(&items));
    let run = session.pictured_run().get();
    for item in &items {
        if let Some(Touch::Pick(Pick::Message(sent))) = item.touch
            && let Subject::Request(id) = run.trace().message(sent).expect("a message").0.subject
        {
            assert_eq!(id, request, "{}", item.id);
        }
        if let Some(title) = item.title.as_ref().filter(|_| item.id.starts_with("timer.")) {
            assert!(title.starts_with(&format!("{request} ")), "{title}");
        }
    }
}

#[test]
fn under_traffic_each_step_draws_only_its_request() {
    let session = opened(TRAFFIC).reduce(Transport::Seek(Moment::at(Time(600_000))));
    let now = view(&session);
    let ended = now.requests.values().filter(|request| !request.replicas.is_empty());
    let results = ended.filter_map(|request| Some(request.ended.as_ref()?.2));
    let reading = session.reduce(Explain::Why(Question::Event(results.max().expect("a result"))));
    assert!(view(&reading).under_way.len() > 1, "other requests are in flight");

    assert_draws_only(&reading, ring(&reading).explained.expect("a request"));
    for (index, step) in answer(&reading).steps().iter().enumerate() {
        if let Some(request) = step.picture.request {
            assert_draws_only(&reading.reduce(Explain::Step(index)), request);
        }
    }

    // Closing returns to All keys, which draws no clients.
    let closed = reading.reduce(Select::CloseWhy).reduce(Select::Mode(Mode::Key));
    let items = ring(&closed).exported();
    assert!(clients(&items).len() > 1 && has_other_keys(&items));
}

#[test]
fn a_story_draws_the_clients_of_each_step() {
    let reading = ask(&clicked(&STALE), "c1.1");
    let at_step = |index| ring(&reading.reduce(Explain::Step(index))).exported();
    // The partition, the put, and the get that has missed it.
    assert_eq!(clients(&at_step(0)), ["c1", "c2"]);
    assert_eq!(clients(&at_step(1)), ["c2"]);
    assert_eq!(clients(&at_step(2)), ["c1"]);
}

#[test]
fn playing_past_the_request_or_marking_a_partition_brings_the_others_back() {
    let session = clicked(&["c1 put basket a", "c2 get basket"]);
    let reading = ask(&session, "c1.1");
    assert_eq!(clients(&ring(&reading).exported()), ["c1"]);
    let later = RingData::of(&reading, session.playhead());
    assert_eq!(clients(&later.exported()), ["c1", "c2"]);
    assert_eq!(ring(&reading.reduce(Select::Cutting(true))).explained, None);
}
