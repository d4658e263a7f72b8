//! The steps of stories: known cases, and random runs against their traces.

use std::collections::BTreeSet;

use dynamo_analysis::causality::Question;
use dynamo_analysis::replicas::Notation;
use dynamo_check::audit::Anomaly;
use dynamo_core::{Key, NodeId, Operation, RequestId};
use dynamo_explain::phrases::clocks::version_clock;
use dynamo_explain::walkthrough::{Part, Story, WhyLine, WhyStep};
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::trace::{Access, DiskFault, Ended, EventId};
use dynamo_sim::{Moment, TraceEvent, View};

use crate::integration::answers::assert_says;
use crate::integration::driver::{Case, runs};

const SEEDS: u64 = 24;

pub const CRASHES: &str = "setup textbook names=\"A B C D E\" key-positions=\"k: 10\"
    put k tea\ncrash A B\nput k milk\ncrash C D E\nrestart A B\nget k";
pub const RESURRECTION: &str = "setup textbook nodes=3 gc-grace=10s
    put list pat\ncrash n3\ndelete list\nwait 30s\nrestart n3\nrepair n3\nget list";

fn results(run: &SharedRun) -> Vec<EventId> {
    let run = run.get();
    let records = run.trace().iter();
    records
        .filter(|(_, it)| matches!(it.event, TraceEvent::OperationEnded { .. }))
        .map(|it| it.0)
        .collect()
}

fn last_story(script: &str) -> (SharedRun, Story) {
    let run = SharedRun::play(script.parse().expect("a script"));
    let last = *results(&run).last().expect("a result");
    let story = run.story(None, &Question::Event(last));
    (run, story)
}

fn outline(story: &Story) -> String {
    let step = |step: &WhyStep| {
        let lines: Vec<String> = step.lines.iter().map(WhyLine::to_string).collect();
        format!("{}: {}", step.title, lines.join(" / "))
    };
    story.steps.iter().map(step).collect::<Vec<_>>().join("\n")
}

#[test]
fn a_timestamp_of_zero_is_explained_in_a_story_and_in_the_steps_of_its_put() {
    const REASON: &str = "n1’s clock was behind and cannot go below zero, so B has t=0 ms";
    let (run, story) = last_story(
        "setup nodes=3 versions=lww\nat 1s c1 put cart milk via n1\nat 2s clock n1 -5s\n\
         at 3s c1 put cart eggs via n1\nat 4s c1 get cart via n2",
    );
    assert!(outline(&story).contains(REASON), "{}", outline(&story));

    let view = run.get().view_at(dynamo_sim::Moment::end_of(run.known_until()));
    let steps = run.walkthrough(&view, dynamo_testkit::request(1, 2)).expect("the put").steps;
    assert!(steps.iter().flat_map(|step| &step.lines).any(|line| line.to_string() == REASON));
}

/// The puts whose versions are in any slot that a node has for a key.
fn stored(view: &View, node: NodeId, key: &Key) -> BTreeSet<RequestId> {
    let slots = view.nodes[&node].disk.iter().filter(|(slot, _)| slot.key == *key);
    slots.flat_map(|(_, versions)| versions.siblings()).map(|(_, it)| it.request).collect()
}

#[test]
fn crashes_keep_their_places_around_the_put() {
    let (_, story) = last_story(CRASHES);
    assert_eq!(
        outline(&story),
        "A and B crash: They keep 1 [A:1]
c1 puts version 2: 2 [A:1, C:1] on C ✓ D for A E for B ✓ / A fallback counts toward W = 2
D and E crash: They keep 2 [A:1, C:1]
A and B restart: They have 1 [A:1]
c1’s get uses A and B: 1 [A:1] from A B / C also had version 2, but was down / The quorums do not overlap, although R + W > N"
    );
}

#[test]
fn a_deleted_value_returns_through_a_collection_and_a_repair() {
    let (_, story) = last_story(RESURRECTION);
    assert_says(
        &outline(&story),
        "n3 crashes: It keeps A [n1:1]
c1 writes tombstone B: B [n1:2] on n1 ✓ n2 ✓ / It is acknowledged with W = 2
n1 and n2 collect tombstone B: A [n1:1] is still on n3 down
Anti-entropy brings A back: A [n1:1] n3 → n1, n3 → n2
c1’s get uses n1 and n2: A [n1:1] from n1 n2",
    );
}

#[test]
fn a_lost_write_buffer_is_a_part_of_its_crash() {
    let (_, story) = last_story(&runs::case_files()["a-lost-write-buffer"]);
    let crash = "n1, n2 and n3 crash: n2 keeps A [n1:1] / n1 and n3 had unflushed writes";
    assert_says(&outline(&story), crash);
}

#[test]
fn a_stale_read_is_drawn_before_its_repair() {
    let (run, story) = last_story(
        "setup textbook nodes=3 w=1 seed=5\nput cart tea\npartition n3 from n1 n2
        put cart milk via n3\nheal\nc2 get cart via n1",
    );
    let (flag, picture) =
        (story.flag.as_ref().expect("a flag"), &story.steps.last().unwrap().picture);
    let view = run.get().view_at(picture.moment.expect("a moment"));
    for node in &picture.quorums.read.as_ref().expect("a read quorum").nodes {
        assert!(!stored(&view, *node, &flag.key).contains(&flag.write), "{node}");
    }
}

#[test]
fn a_put_that_was_never_confirmed_has_its_step() {
    let (_, story) = last_story(
        "setup textbook nodes=3 w=3 mode=strict\nc1 put k a via n1\ncrash n3\nc2 put k b via n2\nc3 get k",
    );
    assert_says(&outline(&story), "c2 puts B: B [n2:1] on n1 n2 / It timed out");
}

/// Checks the steps of one story.
struct Comparison<'a> {
    run: &'a SharedRun,
    story: &'a Story,
    /// The state at the result.
    end: View,
}

impl Comparison<'_> {
    fn order(&self) {
        let steps = &self.story.steps;
        let moments: Vec<Moment> =
            steps.iter().map(|it| it.picture.moment.expect("a moment")).collect();
        assert!(moments.is_sorted() && moments.last() <= Some(&self.end.moment));
        assert!(steps.iter().filter_map(|step| step.record).is_sorted());
        for (step, moment) in steps[..steps.len() - 1].iter().zip(moments) {
            assert!(self.run.get().trace().get(step.record.unwrap()).unwrap().moment <= moment);
        }
    }

    fn has_put(&self, put: RequestId) -> bool {
        self.story.steps.iter().any(|step| step.request == Some(put))
    }

    fn picture(&self, step: &WhyStep, key: &Key) {
        let run = self.run.get();
        let view = &run.view_at(step.picture.moment.unwrap());
        let request = step.request.map(|id| &self.end.requests.get(&id).unwrap().started);
        match request.map(|started| &started.access) {
            Some(Access::Put { .. }) => self.put(step, view, key),
            Some(Access::Get { .. }) => {}
            None if step.title.contains(" crash") => {
                let nodes = nodes_of_title(step, view, false);
                let held: BTreeSet<_> =
                    nodes.iter().flat_map(|node| stored(view, *node, key)).collect();
                let line = step.lines.iter().find(|line| line.to_string().contains(" keep"));
                assert!(versions(line).is_subset(&held));
            }
            None if step.title.contains(" restart") => _ = nodes_of_title(step, view, true),
            None => {}
        }
    }

    fn put(&self, step: &WhyStep, view: &View, key: &Key) {
        let (put, run) = (step.request.unwrap(), self.run.get());
        let holders = view.nodes.keys().filter(|node| stored(view, **node, key).contains(&put));
        let shown = step.lines[0].0.iter().filter_map(|part| match part {
            Part::Node { id, .. } => Some(id),
            _ => None,
        });
        assert!(shown.eq(holders));

        // Its clock is one that a disk has given it.
        let notation = Notation::of(run.trace(), &self.end, key);
        let mut clocks = run.trace().iter().filter_map(|(_, record)| match &record.event {
            TraceEvent::DiskCompleted { asked, outcome: dynamo_core::Outcome::Updated { dot, versions }, .. }
                if matches!(run.trace().operation(*asked), Some(Operation::Update { request, .. }) if *request == put) =>
            {
                Some(Part::Clock(version_clock(&notation, versions, dot)))
            }
            TraceEvent::DiskChanged { fault: DiskFault::Finished, slots, .. } => {
                let versions = slots.first()?.1.as_ref()?;
                Some(Part::Clock(version_clock(&notation, versions, &versions.dot_of(put)?)))
            }
            _ => None,
        });
        assert!(clocks.any(|clock| step.lines[0].0.contains(&clock)));

        let is_acknowledged = |view: &View| {
            matches!(view.requests.get(&put).unwrap().ended, Some((_, Ended::Stored, _)))
        };
        assert_eq!(step.lines[1].to_string().contains("W = "), is_acknowledged(&self.end));
        assert!(step.picture.quorums.write.is_none() || is_acknowledged(view));
    }

    /// The last step of a get lists what it returned. Says whether its picture has the same.
    fn get(&self, found: &[RequestId], key: &Key) -> bool {
        let step = self.story.steps.last().unwrap();
        let replied: BTreeSet<_> = step.lines.iter().flat_map(|it| versions(Some(it))).collect();
        assert!(found.len() > 4 || found.iter().all(|put| replied.contains(put)));
        let view = &self.run.get().view_at(step.picture.moment.unwrap());
        let read = step.picture.quorums.read.iter().flat_map(|read| &read.nodes);
        let held: BTreeSet<_> = read.flat_map(|node| stored(view, *node, key)).collect();
        let missed = self.story.flag.as_ref().map(|flag| flag.write);
        missed.is_none_or(|put| held.contains(&put) == replied.contains(&put))
    }
}

/// The nodes that a title may mean, which must be up or down as it says. If it only counts them,
/// they are all nodes in that state.
fn nodes_of_title(step: &WhyStep, view: &View, are_up: bool) -> Vec<NodeId> {
    let words = Vec::from_iter(step.title.split([' ', ',']));
    let is_in_state = |node: &NodeId| view.nodes[node].is_up() == are_up;
    let all = view.nodes.keys().copied();
    if let [count, "nodes", ..] = words[..] {
        let nodes = Vec::from_iter(all.filter(is_in_state));
        assert!(nodes.len() >= count.parse().expect("a number"));
        return nodes;
    }
    let nodes = Vec::from_iter(all.filter(|node| words.contains(&view.name(*node).as_str())));
    assert!(!nodes.is_empty() && nodes.iter().all(is_in_state));
    nodes
}

#[test]
fn a_title_counts_more_than_four_nodes_and_its_picture_has_them_down() {
    let (run, story) = last_story(
        r#"setup textbook nodes=10 n=5 r=1 w=5 key-positions="k: 10"
        put k tea
        crash n1 n2 n3 n4 n5
        get k via n6"#,
    );
    let step = story.steps.iter().find(|step| step.title == "5 nodes crash");
    let step = step.unwrap_or_else(|| panic!("{}", outline(&story)));
    assert_says(&step.lines[1].to_string(), "Every copy of A is out of reach");
    let end = run.get().view_at(Moment::end_of(run.known_until()));
    let key = &story.flag.as_ref().expect("a flag").key;
    Comparison { run: &run, story: &story, end }.picture(step, key);
}

fn versions(line: Option<&WhyLine>) -> BTreeSet<RequestId> {
    let parts = line.iter().flat_map(|line| &line.0);
    parts
        .filter_map(|it| if let Part::Version { put, .. } = it { Some(*put) } else { None })
        .collect()
}

#[test]
fn the_order_versions_and_pictures_of_a_story_agree_with_the_trace() {
    let (mut flags, mut with_cause, mut gets, mut true_pictures) = (0, 0, 0, 0);
    for (name, script) in runs::all(SEEDS) {
        let run = &SharedRun::play(script);
        let found = |id: &EventId| match &run.get().trace().get(*id).unwrap().event {
            TraceEvent::OperationEnded { ended: Ended::Found { siblings }, .. } => {
                Some(Vec::from_iter(siblings.iter().map(|sibling| sibling.request)))
            }
            _ => None,
        };
        let flagged: Vec<EventId> = run.audit().flags().iter().take(2).map(|it| it.event).collect();
        let conflict = results(run).into_iter().find(|id| found(id).is_some_and(|it| it.len() > 1));
        for id in flagged.into_iter().chain(conflict) {
            let question = Question::Event(id);
            let story = &run.story(None, &question);
            let _case = Case(format!("{name}: {}\n{}", story.opening, outline(story)));
            let key = &dynamo_session::trace::asked::key(run, &question).expect("a key");
            let moment = dynamo_session::trace::stops::explanation(run, &question).unwrap();
            let comparison = Comparison { run, story, end: run.get().view_at(moment) };
            assert!(story.opening.matches(". ").count() <= 1);
            comparison.order();
            story.steps.iter().for_each(|step| comparison.picture(step, key));
            if let Some(flag) = &story.flag {
                assert!(comparison.has_put(flag.write));
                assert!(
                    !matches!(flag.anomaly, Anomaly::Resurrected(it) if !comparison.has_put(it))
                );
                flags += 1;
                with_cause +=
                    usize::from([" because ", ": "].iter().any(|it| story.opening.contains(it)));
            } else {
                let puts = found(&id).unwrap();
                assert!(
                    puts.iter().filter(|put| comparison.has_put(**put)).count()
                        >= BTreeSet::from_iter(&puts).len().min(2)
                );
            }
            if let Some(found) = found(&id) {
                gets += 1;
                true_pictures += usize::from(comparison.get(&found, key));
            }
        }
    }
    println!("{flags} flags, {with_cause} with a cause; {true_pictures} of {gets} gets");
    assert!(flags > 10 && with_cause + 2 > flags, "{with_cause} of {flags}");
    // A get has no single true picture if one node changes before another has replied.
    assert!(gets > 10 && true_pictures * 20 >= gets * 19, "{true_pictures} of {gets}");
}
