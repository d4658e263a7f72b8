//! The text of the tour is true of the picture, also after a detour. Its claims are judged by the
//! nodes' disks and the clients' histories.
#![cfg(not(target_arch = "wasm32"))]

use dynamo_core::{Key, NodeId};
use dynamo_session::session::{Action, Jump, Session, Touring};
use dynamo_session::tour::chapter::Chapter;
use dynamo_session::tour::insight::{Insight, Piece, pieces};
use dynamo_sim::trace::{Access, Ended};

/// The nodes that a text names.
fn named(text: &str) -> Vec<NodeId> {
    let words = text.split(|it: char| !it.is_alphanumeric());
    words.filter_map(|it| it.strip_prefix('n')?.parse().ok().map(NodeId)).collect()
}

/// Checks the insight of a paused session, and returns it.
pub fn assert_true(session: &Session) -> Insight {
    let (insight, key) =
        (session.insight().expect("an insight"), Key::new("basket").expect("a key"));
    let run = session.document.run.get();
    let (view, heading) = (run.view_at(session.playhead()), insight.heading.as_str());
    let context = format!("{insight:?} at {}\n{}", view.moment, run.script());
    let all = format!("{} {}", insight.verdict.as_ref().map_or("", |it| &it.text), insight.text);
    let words = all.split_whitespace().filter(|it| it.contains(char::is_alphanumeric)).count();
    assert!(words <= 40 && !heading.is_empty(), "{words} words: {context}");
    for piece in pieces(&insight.text) {
        let is_unknown = matches!(piece, Piece::Term(it) if dynamo_lessons::term(it).is_none());
        assert!(!is_unknown, "{piece:?} is not in the glossary");
    }

    let down: Vec<NodeId> = view.nodes.iter().filter(|it| !it.1.is_up()).map(|it| *it.0).collect();
    let has = |node: &NodeId, put| {
        view.nodes[node].replica(&key).is_some_and(|it| it.dot_of(put).is_some())
    };
    let last = view.requests.values().max_by_key(|it| it.event);
    // Of two requests that start together, the second may still be under way.
    let finished = view
        .requests
        .values()
        .filter(|it| it.ended.is_some() && Some(it.at) == last.map(|it| it.at));
    let ended = finished.max_by_key(|it| it.event).and_then(|it| it.ended.as_ref()).map(|it| &it.1);
    let found = if let Some(Ended::Found { siblings }) = ended { &siblings[..] } else { &[] };
    let puts = view.requests.values().filter(|it| matches!(it.started.access, Access::Put { .. }));
    let mut confirmed = puts
        .filter(|it| matches!(it.ended, Some((_, Ended::Stored, _))))
        .map(|it| it.started.request);
    let is_missed = |put| found.iter().all(|it| it.request != put);
    let (n, r, w) = view.settings.quorum.into();
    let is_true = match heading {
        "Every node is down" => down.len() == view.nodes.len(),
        "Only one replica is left" => {
            let mut up = view.primaries(&key);
            up.retain(|it| !down.contains(it));
            up == named(&insight.text)[..1] && view.nodes[&up[0]].suspects.is_empty()
        }
        "The network has split" => !view.links.cuts.is_empty() && down.is_empty(),
        "The network is whole again" => view.links.cuts.is_empty() && down.is_empty(),
        "A strict quorum refuses the put" => {
            matches!(ended, Some(Ended::Failed(_))) && !insight.text.contains("respond")
        }
        "The put timed out, and is not rolled back" => {
            let put = last.expect("a put").started.request;
            matches!(ended, Some(Ended::Unknown(_)))
                && named(&insight.text).iter().all(|it| has(it, put))
        }
        "A failed put can still be read" => confirmed.all(is_missed) && found.len() == 1,
        _ if heading.starts_with("With timestamps") => {
            confirmed.any(|put| !view.nodes.keys().any(|it| has(it, put)))
        }
        _ if heading.starts_with("The slow message") => {
            let is_moving = view.flights.values().any(|it| it.message.as_write().is_some());
            is_moving != heading.ends_with("has arrived")
        }
        "Neither version is the newer one" => found.len() > 1,
        "The replicas agree" => {
            let put = last.expect("a put").started.request;
            view.primaries(&key).iter().all(|it| has(it, put))
        }
        "A stale read, although R + W > N" => {
            let fallback = named(&insight.text)[0];
            confirmed.any(is_missed) && !view.primaries(&key).contains(&fallback)
        }
        "With R + W > N, the get meets the put" => {
            r + w > n && has(&named(&insight.text)[0], found[0].request)
        }
        _ if heading.ends_with("nothing is broken") => {
            confirmed.any(is_missed) && down.is_empty() && view.links.cuts.is_empty()
        }
        _ if heading.ends_with("nobody knows") => {
            named(heading) == down
                && view.nodes.values().all(|it| !it.is_up() || it.suspects.is_empty())
        }
        _ if heading.ends_with(" down") => named(heading) == down || down.len() > 3,
        _ if heading.ends_with("has noticed") => {
            !view.nodes[&named(heading)[0]].suspects.is_empty()
        }
        _ if heading.ends_with("but empty") => view.nodes[&named(heading)[0]].disk.is_empty(),
        _ if heading.ends_with("caught up") => {
            let put = *view.minted[&key].last().expect("a put");
            named(heading).iter().all(|it| has(it, put))
        }
        _ if heading.starts_with("The put succeeded without") => {
            let hints =
                |holder: &NodeId| view.nodes[holder].hints().map(|it| it.0).collect::<Vec<_>>();
            let owners: Vec<NodeId> = named(&insight.text).iter().flat_map(hints).collect();
            let put = last.expect("a put").started.request;
            let mut skipped =
                view.primaries(&key).into_iter().filter(|it| down.contains(it) && !has(it, put));
            named(heading).iter().all(|it| owners.contains(it) || !has(it, put))
                && skipped.all(|it| named(heading).contains(&it))
        }
        _ => true,
    };
    assert!(is_true, "{context}");
    insight
}

#[test]
fn the_text_follows_a_detour_and_waits_for_a_result() {
    let start =
        Session::default().reduce(Touring::Chapter(Chapter::Handoff)).reduce(Jump::ToResult);
    let crash =
        |it: Session, node| it.reduce(Action::in_turn(dynamo_sim::Command::Crash(NodeId(node))));
    assert_eq!(assert_true(&crash(start.clone(), 5)).heading, "n5 is down");
    assert_eq!(assert_true(&(1..=5).fold(start.clone(), crash)).heading, "Every node is down");

    let crashed = start.reduce(Touring::Next);
    let put =
        Action::in_turn("c1 put basket tea via n4".parse::<dynamo_sim::Command>().expect("a put"));
    let without = crash(crashed.clone(), 1).reduce(put).reduce(Jump::ToResult);
    assert_eq!(assert_true(&without).heading, "The put succeeded without n1, n2 and n3");

    let race = start
        .reduce(Touring::Chapter(Chapter::Quorums))
        .reduce(Jump::ToResult)
        .reduce(Touring::Next)
        .reduce(Jump::ToResult);
    let view = race.document.run.get().view_at(race.playhead());
    let release = dynamo_sim::hold::held(&view)
        .find_map(|(id, _)| dynamo_session::trace::hold::release(&view, id));
    let mut released =
        race.reduce(Action::in_turn(release.expect("a held write"))).reduce(Jump::ToResult);
    if released.suggestion().is_some_and(|it| it.label == "let time pass") {
        released = released.reduce(Touring::Next).reduce(Jump::ToResult);
    }
    assert_eq!(assert_true(&released).heading, "The slow message has arrived");

    let playing = crashed.reduce(Touring::Next).insight().expect("an insight");
    assert_eq!(
        (&*playing.heading, &*playing.text),
        (crashed.suggestion().expect("a step").question, "")
    );
}
