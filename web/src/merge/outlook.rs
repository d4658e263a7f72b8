//! What a merge will store. Runs are deterministic, so the put is simply played on a copy.

use dynamo_analysis::inspect::history::{Version, VersionHistory};
use dynamo_analysis::replicas::Notation;
use dynamo_core::{ClientId, Key, RequestId, Value};
use dynamo_explain::phrases::clocks::version_clock;
use dynamo_session::session::{Action, Session};
use dynamo_sim::View;
use dynamo_sim::trace::Trace;

/// The version that a merge creates, whatever its value.
#[derive(Debug, PartialEq)]
pub(crate) struct Outlook {
    /// Its number, which gives its name and colour.
    pub number: usize,
    pub clock: String,
    /// The clocks of the siblings, in the same notation.
    pub siblings: Vec<String>,
    /// Whether those have dots.
    pub is_dotted: bool,
    /// False if its clock is truncated so that it misses a sibling.
    pub replaces_all: bool,
}

impl Outlook {
    /// The outcome of a merge that is submitted now. `None` if no node would store it.
    pub(crate) fn of(
        session: &Session,
        client: ClientId,
        key: &Key,
        siblings: &[RequestId],
    ) -> Option<Outlook> {
        let next = session.reduce(Action::now(session.merge_put(client, key, Value::new("").ok())));
        let end = next.player.stop()?.end;
        let run = next.document.run.get();
        let view = run.view_at(end);
        let merge =
            RequestId { client, operation: run.script().next_operation(client).checked_sub(1)? };
        // A put that waits in the queue is not in the script yet.
        view.requests.get(&merge).filter(|it| it.at >= session.playhead().time)?;
        let history = since(run.trace(), &view, key, siblings);
        let new = history.versions.iter().find(|it| it.put == merge)?;
        let mut concurrent = new.in_conflict.iter().map(|at| history.versions[*at].put);
        let mut clocks = Outlook::clocks(run.trace(), &view, key, &[siblings, &[merge]].concat());
        Some(Outlook {
            number: new.number,
            is_dotted: clocks.iter().any(|it| it.1),
            clock: clocks.pop()?.0,
            siblings: clocks.into_iter().map(|it| it.0).collect(),
            replaces_all: !concurrent.any(|it| siblings.contains(&it)),
        })
    }

    /// The clocks with which these puts were stored, and whether each has a dot.
    fn clocks(trace: &Trace, view: &View, key: &Key, puts: &[RequestId]) -> Vec<(String, bool)> {
        let (history, notation) = (since(trace, view, key, puts), Notation::of(trace, view, key));
        let text = |version: &Version| {
            let (versions, dot) = version.births.first().map(|it| (&it.versions, &it.dot))?;
            Some((
                version_clock(&notation, versions, dot),
                notation.dotted(versions, dot).is_some(),
            ))
        };
        let find = |put: &RequestId| history.versions.iter().find(|it| it.put == *put);
        puts.iter().map(|put| find(put).and_then(text).unwrap_or_default()).collect()
    }
}

/// The history from the oldest of these puts on.
fn since(trace: &Trace, view: &View, key: &Key, puts: &[RequestId]) -> VersionHistory {
    let all = view.minted.get(key).map_or(&[][..], |all| all);
    VersionHistory::of(trace, view, key, all.iter().skip_while(|it| !puts.contains(it)).count())
}

#[cfg(test)]
mod tests {
    use dynamo_session::session::{Jump, Navigate};
    use dynamo_sim::trace::Ended;
    use dynamo_sim::{Moment, Time};

    use super::*;

    const CLIENT: ClientId = ClientId(3);

    fn key() -> Key {
        Key::new("cart").expect("a key")
    }

    /// A session in which c3 has read two siblings, and their puts.
    fn conflict(setup: &str, second: &str, then: &str) -> (Session, Vec<RequestId>) {
        let script = format!(
            "dynamo 1\nsetup nodes=4 n=3 r=3 w=2 positions=even key-positions=\"cart: 10\" {setup}\n\
             at 0s c1 put cart milk via n1\nat 100ms c2 get cart\nat 200ms c1 put cart tea via n1\n\
             at 300ms c2 put cart eggs via {second}\nat 400ms c3 get cart\n{then}\nuntil 1s\n"
        );
        let session =
            Session::default().reduce(Navigate::Open(Box::new(script.parse().expect("a script"))));
        let session = session.reduce(Jump::PauseAt(Moment::at(Time(900_000))));
        let view = session.document.run.get().view_at(session.playhead());
        let Some((_, Ended::Found { siblings }, _)) =
            &view.requests.last_of(CLIENT).expect("a get").1.ended
        else {
            panic!("the get failed");
        };
        let mut puts: Vec<_> = siblings.iter().map(|it| it.request).collect();
        puts.sort_unstable();
        (session, puts)
    }

    #[test]
    fn the_outlook_is_what_the_engine_then_stores() {
        let mut clocks = std::collections::BTreeSet::new();
        for seed in 0..24 {
            let setup = ["", "versions=clocks", "coordinator=fastest"][seed % 3];
            let then = [
                "",
                "at 500ms crash n1",
                "at 500ms crash n1\nat 600ms restart n1",
                "at 950ms c4 get cart",
            ][seed % 4];
            let second = if seed % 6 == 0 { "n1" } else { "n3" };
            let (session, siblings) = conflict(&format!("seed={seed} {setup}"), second, then);
            let outlook = Outlook::of(&session, CLIENT, &key(), &siblings).expect("an outlook");
            assert!(outlook.replaces_all && siblings.len() == 2, "seed {seed}");

            let value = Value::new("tea, eggs").ok().filter(|_| seed % 5 != 0);
            let merged =
                session.reduce(Action::now(session.merge_put(CLIENT, &key(), value.clone())));
            let merged = merged.reduce(Jump::PauseAt(Moment::at(Time(1_500_000))));
            let run = merged.document.run.get();
            let view = run.view_at(merged.playhead());
            let stored = view.nodes[&dynamo_core::NodeId(2)].replica(&key()).expect("a replica");
            let [(dot, sibling)] = stored.siblings().collect::<Vec<_>>()[..] else {
                panic!("seed {seed}")
            };
            assert_eq!(
                (&sibling.value, sibling.request),
                (&value, view.minted[&key()][outlook.number])
            );
            assert_eq!(
                version_clock(&Notation::of(run.trace(), &view, &key()), stored, dot),
                outlook.clock,
                "seed {seed}"
            );
            clocks.insert(outlook.clock);
        }
        assert!(
            clocks.contains("[n1:3, n3:1]") && clocks.contains("[n1:2, n2:1, n3:1]"),
            "{clocks:?}"
        );
        assert!(clocks.iter().any(|it| it.starts_with("dot")), "{clocks:?}");
    }

    #[test]
    fn nothing_is_promised_that_will_not_happen() {
        let (session, siblings) = conflict("versions=clocks clock-pairs=1", "n3", "");
        assert!(
            !Outlook::of(&session, CLIENT, &key(), &siblings).expect("an outlook").replaces_all
        );
        let all_down = "at 500ms crash n1\nat 500ms crash n2\nat 500ms crash n3\nat 500ms crash n4";
        let (session, siblings) = conflict("", "n3", all_down);
        assert_eq!(Outlook::of(&session, CLIENT, &key(), &siblings), None);
    }
}
