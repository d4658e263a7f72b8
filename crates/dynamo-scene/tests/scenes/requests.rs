//! Messages, hints and partitions, as shapes and in words.

use super::*;

#[test]
fn a_put_travels_as_a_chip_from_its_client_to_its_coordinator() {
    let run = run(HINT);
    let start = run.view_at(Moment { time: Time(2_000_000), after: u32::MAX });
    let (id, flight) = start.flights.first().expect("the put is on its way");
    let mut distances = Vec::new();
    let length = flight.due.as_micros() - flight.sent.as_micros();
    for percent in [0, 25, 50, 99] {
        let time = Time(flight.sent.as_micros() + length * percent / 100);
        let view = run.view_at(Moment { time, after: u32::MAX });
        let items = stage(&view, Some(&key("cart")), None);
        let name = format!("message.{}", id.0);
        let item = items.iter().find(|item| item.id == name).expect("it is drawn");
        assert_eq!(item.pick(), Some(&Pick::Message(*id)));
        assert!(items.iter().any(|it| it.id.starts_with(&name) && it.shape.text() == Some("milk")));
        let to = |id: &str| {
            circle(items.iter().find(|it| it.id == id).expect(id)).distance(circle(item))
        };
        distances.push(to("node.n1") - to("client.c1"));
    }
    assert!(distances.is_sorted_by(|a, b| a > b) && distances[0] > 0.0 && distances[3] < 0.0);
}

#[test]
fn a_loss_of_another_key_fades_over_400_ms() {
    let run = run(HINT);
    let lost = run.view_at(Moment::at(Time(2_030_000))).losses.pop().expect("n5 is down");
    let faded = |after: u64| {
        let view = run.view_at(Moment::at(Time(lost.at.as_micros() + after)));
        let name = format!("faded.{}", lost.id.0);
        stage(&view, None, None).iter().find(|item| item.id == name).map(|item| item.faded)
    };
    assert_eq!([faded(1_000), faded(200_000), faded(400_000)], [Some(0), Some(50), None]);
}

/// The items whose id starts so, one a line.
fn told(items: &[Item], starts: &[&str]) -> String {
    let chosen = |item: &&Item| starts.iter().any(|start| item.id.starts_with(start));
    let line = |item: &Item| {
        let text = item.shape.text().map(|text| format!(" {text:?}")).unwrap_or_default();
        format!("{} [{}]{text}\n", item.id, item.class)
    };
    items.iter().filter(chosen).map(line).collect()
}

#[test]
fn a_hint_travels_home_and_is_gone() {
    let run = run(HINT);
    let view = run.view_at(Moment::at(Time(6_000_000)));
    let items = stage(&view, Some(&key("cart")), None);
    expect![""].assert_eq(&told(&items, &["node.n2.hint"]));
    let view = run.view_at(Moment::at(Time(8_000_000)));
    let items = stage(&view, Some(&key("cart")), None);
    expect![[r#"
        node.n1.value0 [chip v0]
        node.n1.value0.letter [chip-letter v0] "A"
        node.n1.value0.value [value v0] "milk"
        node.n5.value0 [chip v0]
        node.n5.value0.letter [chip-letter v0] "A"
        node.n5.value0.value [value v0] "milk"
        stop.key [stop]
        stop.n1 [stop]
        stop.n2 [stop]
        stop.n3 [stop]
        stop.n4 [stop]
        stop.n5 [stop]
        stop.c1 [stop]
    "#]]
    .assert_eq(&told(&items, &["node.n1.value", "node.n2.value", "node.n5.value", "stop."]));
}

#[test]
fn a_node_says_its_state_in_words() {
    let run = run(HINT);
    let view = run.view_at(Moment::at(Time(2_050_000)));
    let items = stage(&view, Some(&key("cart")), None);
    let told: Vec<&str> = items
        .iter()
        .filter(|item| item.is_stop)
        .map(|item| item.title.as_deref().unwrap_or_default())
        .collect();
    expect![[r#"
        Position of the key cart. Clockwise from it: n4, n5 and n1
        n1: up; 3rd in the preference list of cart; stores version A; suspects n5; W = 2: reached ✓
        n2: up; not a primary replica of cart, fallback for n5; stores hints for n5
        n3: up; not a primary replica of cart, possible fallback
        n4: up; 1st in the preference list of cart; stores version A
        n5: up; 2nd in the preference list of cart; stores no version of cart; suspected by n1
        c1: a client. c1.1 writes cart = "milk". Put succeeded: a write quorum acknowledged it. It holds the context A."#]]
    .assert_eq(&told.join("\n"));
}

#[test]
fn the_story_of_a_hint_in_captions() {
    let run = run(HINT);
    let view = run.view_at(Moment::at(Time(8_000_000)));
    let told: Vec<String> =
        run.trace().iter().filter_map(|(id, _)| record_label(run.trace(), &view, id)).collect();
    expect![[r#"
        n5 crashes.
        c1 writes cart.
        n1 coordinates c1's request for cart: 2 of n4, n5 and n1 must respond.
        n1 stores version A of cart on disk: “milk”.
        n4 stores version A of cart on disk.
        The write of cart from n1 to n5 is lost. The receiver is down.
        Quorum reached: n1 has 2 responses for c1's request.
        c1: Put succeeded: 2 replicas acknowledged it (W = 2).
        n1 suspects that n5 is down: no response to c1's request.
        n5 does not respond, so n2 is its fallback.
        Sloppy quorum: n2 stores version A of cart as a hint for n5.
        Sloppy quorum: n2 stores cart as a hint for n5.
        n5 starts.
        n1 receives a message from n5 and no longer suspects it.
        n5 stores version A of cart on disk.
        Anti-entropy synchronized cart on n4 and n5.
        Anti-entropy between n4 and n5 repaired 1 key (1 hash, 125 bytes sent).
        n2 sends its hinted replica of cart to n5 (hinted handoff).
        Hinted handoff: n2 delivers cart to n5.
        Hint delivered: n5 acknowledges cart to n2.
        Handoff complete: n5 already has cart, and n2 deletes its hint."#]]
    .assert_eq(&told.join("\n"));
}

#[test]
fn a_redirected_hint_is_not_called_handed_off() {
    let run = run("dynamo 1\nsetup nodes=5 positions=even\nat 0s c1 put basket milk\n\
        at 0.1s crash n2\nat 0.1s crash n3\n\
        at 0.2s c1 put basket tea via n1\nat 1s restart n2\nat 4s remove n3\nuntil 12s\n");
    let view = run.view_at(Moment::at(Time(12_000_000)));
    let texts = run.trace().iter().filter_map(|(id, _)| record_label(run.trace(), &view, id));
    let deletions: Vec<String> = texts.filter(|text| text.contains("deletes its hint")).collect();
    expect![[r#"
        Handoff complete: n2 already has basket, and n4 deletes its hint.
        n5 deletes its hint for n3, because it has passed the data on to other nodes."#]]
    .assert_eq(&deletions.join("\n"));
}

#[test]
fn a_cut_is_one_torn_line_that_heals_at_a_touch() {
    let run = run(TROUBLE);
    let cut = stage(&run.view_at(Moment::at(Time(2_400_000))), None, None);
    assert_eq!(cut.iter().filter(|item| item.class == "tear").count(), 1);
    let heal = cut.iter().find(|item| item.touch == Some(Touch::Heal)).expect("it can be healed");
    let words = "Network partition: n1 and n2 on one side, n3, n4 and n5 on the other. \
                 Press to heal the network.";
    assert_eq!(heal.title.as_deref(), Some(words));
    let healed = stage(&run.view_at(Moment::at(Time(4_000_000))), None, None);
    assert!(healed.iter().all(|item| item.touch != Some(Touch::Heal) && item.class != "tear"));
    let one_way = stage(&run.view_at(Moment::at(Time(6_500_000))), None, None);
    assert!(one_way.iter().any(|item| item.id == "cut.link.n1.n3.head"));
}

#[test]
fn keys_and_values_never_become_markup() {
    let run = run(TROUBLE);
    let focus = key("<b>&\"key\"</b>");
    for moment in moments(&run).into_iter().step_by(5) {
        let items = stage(&run.view_at(moment), Some(&focus), None);
        let document = svg::document(&items, "<title>", ".a > .b {}");
        assert!(!document.contains("<b>") && !document.contains("<script"));
        assert_eq!(document.matches("<title>").count(), document.matches("</title>").count());
    }
}

#[test]
fn a_scene_in_a_file_names_its_place() {
    let below = svg::Picture { items: Vec::new(), width: WIDTH / 2.0, height: 100.0 };
    let two = svg::document_above(&[], Some(&below), "A run", "");
    assert!(two.contains("viewBox=\"0 0 350 100\""), "{two}");
    assert_eq!(svg::height_above(Some(&below)) - svg::height_above(None), 200.0);
    let document = svg::document(&[], "A run", "");
    expect![[r#"
        <svg xmlns="http://www.w3.org/2000/svg" class="stage standalone" role="img" width="700" height="620" viewBox="0 0 700 620" aria-label="A run">
        <title>A run</title>
        <rect class="paper" width="700" height="620"/>
        </svg>
    "#]].assert_eq(&document);
    assert_eq!(number(0.5), "0.5");
}

#[test]
fn whoever_is_no_member_is_drawn_outside_and_says_how_it_stands() {
    let run = run("dynamo 1\nsetup nodes=3 n=2 r=1 w=2 seed=7 partitions=16 gossip-every=200ms\n\
                   at 1s join n4 via n1\nat 9s leave n1 via n2\nuntil 20s\n");
    let node = |time: u64, name: &str| {
        let view = run.view_at(Moment::at(Time(time * 1_000)));
        let items = stage(&view, None, None);
        let item = items.into_iter().find(|item| item.id == format!("node.{name}")).expect("drawn");
        (item.class.contains("outside"), item.title.unwrap_or_default())
    };
    assert_eq!(node(1_100, "n4"), (true, "n4: joining".into()));
    assert_eq!(node(8_000, "n4"), (false, String::new()));
    assert_eq!(node(8_000, "n1"), (false, String::new()));
    assert_eq!(node(19_000, "n1"), (true, "n1: has left".into()));
}
