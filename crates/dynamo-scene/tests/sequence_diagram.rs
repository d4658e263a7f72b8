//! The message diagram draws what the trace says.

use dynamo_analysis::letters::Letters;
use dynamo_analysis::pick::Pick;
use dynamo_core::storage::EngineKind;
use dynamo_core::{ClientId, Key, NodeId, RequestId};
use dynamo_explain::phrases::Names;
use dynamo_explain::source::Source;
use dynamo_scene::sequence_diagram::{Context, Events, Page, Scope};
use dynamo_scene::shape::Shape;
use dynamo_sim::trace::EventId;
use dynamo_sim::{Moment, Run, TraceEvent};

/// A put with a hint for n3, and its handoff.
const HINT: &str = "at 0s crash n3\nat 100ms c1 put basket milk via n1\nat 1s restart n3\n";

fn run(lines: &str) -> Run {
    let setup = "dynamo 1\nsetup nodes=5 seed=7 positions=even exchange-every=never";
    Run::new(format!("{setup}\n{lines}until 9s\n").parse().expect("a script"))
}

/// A page that is tall enough for the whole run.
fn draw(run: &Run, pick: Option<&Pick>, because: &[(EventId, Option<usize>)]) -> Page {
    let key = Key::new("basket").expect("a key");
    let (trace, view) = (run.trace(), run.view_at(Moment::end_of(run.known_until())));
    let (letters, events) = (&Letters::of(&view, Some(&key)), trace.len());
    let source = &Source { trace, lives: &[], engine: EngineKind::Memory, letters, pick, because };
    let (names, view, key) = (Names::default(), Some(&view), Some(&key));
    let context = Context { source, names, view, key, events, flag: &|_| None };
    Events::read(source, Scope::Keys, None, 0..events).page(&context, events, (500.0, 9_000.0))
}

fn with_class<'a>(page: &'a Page, class: &str) -> Vec<&'a str> {
    let items = page.picture.items.iter().filter(|item| item.class.contains(class));
    items.map(|item| item.id.as_str()).collect()
}

fn texts(page: &Page) -> Vec<&str> {
    page.picture.items.iter().filter_map(|item| item.shape.text()).collect()
}

#[test]
fn a_lost_message_ends_in_a_mark_and_a_crash_cuts_the_lifeline() {
    let page = draw(&run(HINT), None, &[]);
    let losses = page.picture.items.iter().filter(|item| item.id.starts_with("loss."));
    assert_eq!(losses.count(), 1, "the write to n3");
    assert_eq!(with_class(&page, "period fault").len(), 1, "n3 is down");
}

#[test]
fn an_event_belongs_to_one_thing() {
    let page = draw(&run(HINT), None, &[]);
    let mut all: Vec<EventId> = page.things.iter().flat_map(|it| it.events.clone()).collect();
    all.sort();
    assert!(all.len() > 7 && all.windows(2).all(|two| two[0] != two[1]), "{all:?}");
}

#[test]
fn what_is_picked_and_what_explains_is_marked() {
    let run = run(HINT);
    let put = run.trace().iter().find(|(_, record)| {
        matches!(&record.event, TraceEvent::MessageSent { name, .. } if name.kind.name() == "put")
    });
    let (id, _) = put.expect("there is a put");
    let picking = |pick| draw(&run, Some(&pick), &[]);
    assert_eq!(with_class(&picking(Pick::Message(id)), " picked"), [format!("rung.{}", id.0)]);
    assert!(with_class(&picking(Pick::Node(NodeId(4))), " picked").contains(&"name.n4"));
    let request = Pick::Request(RequestId { client: ClientId(1), operation: 1 });
    assert!(with_class(&picking(request), " picked").len() > 7, "all that belongs to it");
    let items = draw(&run, None, &[(id, Some(1))]).picture.items;
    let mut badges = items.iter().filter(|item| item.class.contains("because-number"));
    assert_eq!(badges.find_map(|item| item.shape.text()), Some("1"));
}

#[test]
fn repairs_say_what_they_are() {
    let run = run("at 0s c1 put basket milk via n5\nat 1s wipe n3\nat 1s restart n3\n\
        at 2s c1 get basket via n5\nat 3s crash n3\nat 3s c1 put basket tea via n1\n\
        at 4s restart n3\n");
    let page = draw(&run, None, &[]);
    for label in ["wiped", "read repair", "down", "hint", "handoff"] {
        assert!(texts(&page).contains(&label), "{label} is not in {:?}", texts(&page));
    }
}

#[test]
fn the_lanes_of_a_data_centre_stand_together_under_its_name() {
    let script = "dynamo 1\nsetup nodes=9 n=9 r=2 w=2 positions=even zone-delay=5ms \
        zones=\"east: n1 n4 n7, west: n2 n5 n8, south: n3 n6 n9\" client-zones=\"west: c1\"\n\
        at 0s c1 put basket milk\nuntil 1s\n";
    let page = draw(&Run::new(script.parse().expect("a script")), None, &[]);
    let shape =
        |id: String| &page.picture.items.iter().find(|it| it.id == id).expect("an ID").shape;
    for (zone, lanes) in [("east", "n1 n4 n7"), ("west", "c1 n2 n5 n8"), ("south", "n3 n6 n9")] {
        assert!(texts(&page).contains(&zone));
        let Shape::Rectangle { at, width, .. } = shape(format!("group.{zone}")) else { panic!() };
        for lane in lanes.split(' ') {
            let Shape::Line { from, .. } = shape(format!("line.{lane}")) else { panic!() };
            assert!((from.x - at.x).abs() < width / 2.0, "{lane} is outside {zone}");
        }
    }
}
