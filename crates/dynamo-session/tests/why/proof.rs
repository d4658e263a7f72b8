//! Replays test the opening of "Why?" for every request of seeded stories from free play's buttons.

use dynamo_analysis::account::Account;
use dynamo_analysis::causality::Question;
use dynamo_core::{NodeId, RequestId};
use dynamo_session::commands::what_if::WhatIf;
use dynamo_session::overlays::why::WhySubject;
use dynamo_session::session::{Replaying, Session};
use dynamo_session::tour::chapter::free_play;
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::randomness::Seed;
use dynamo_sim::trace::Ended;
use dynamo_sim::{Command, Moment, Setup, View};

use crate::integration::driver::first_clicks::Click;
use crate::integration::driver::{Case, Dice, after, command, script, view};

const SEEDS: u64 = 40;
/// Stories in which one fault hides another: a crash blocks the join of a node that is down too, a
/// coordinator or a replica is also slow, a suspicion begins just after a restart, and a node restarts
/// behind a partition.
const HIDDEN_FAULTS: [u64; 5] = [171_050_010, 171_050_017, 171_050_272, 171_050_330, 171_050_344];
const CLICKS: usize = 12;

fn story(seed: u64) -> Session {
    let dice = &mut Dice(seed);
    let mut session = Session::new(Setup { seed: Seed(seed), ..free_play() });
    for _ in 0..CLICKS {
        let view = view(&session);
        let node = dice.pick(&Vec::from_iter(view.nodes.keys().copied()));
        let client = dice.pick(&[1, 2]);
        let click = match dice.below(16) {
            0..=3 => Click::Put(client),
            4..=7 => Click::Get(client),
            8..=10 if view.nodes[&node].is_up() => Click::Crash(node),
            8..=10 => Click::Restart(node),
            11 => Click::Slow,
            12 if view.links.cuts.is_empty() => Click::Partition,
            12 => Click::Heal,
            13 => dice.pick(&[Click::Sloppy(false), Click::Sloppy(false), Click::Sloppy(true)]),
            14 => dice.pick(&[Click::AddNode, Click::Conflict, Click::Delete]),
            _ => {
                let line = dice.pick(&["set r=1", "set w=1", "set r=3", "set w=3"]);
                session = after(&session, command(line));
                continue;
            }
        };
        if let Some(action) = click.action(&session, &view) {
            session = after(&session, action);
        }
    }
    session
}

/// How a request went in one run.
#[derive(Debug, PartialEq)]
struct Course {
    /// Whether it succeeded with a result that is not flagged.
    is_right: bool,
    returned: Vec<RequestId>,
    counted: Vec<NodeId>,
    micros: u64,
}

fn end_of(run: &SharedRun) -> View {
    run.get().view_at(Moment::end_of(run.known_until()))
}

fn course(run: &SharedRun, id: RequestId) -> Option<Course> {
    let view = end_of(run);
    let request = view.requests.get(&id)?;
    let (end, ended, result) = request.ended.as_ref()?;
    let account = Account::of(run.get().trace(), &view, id)?;
    let is_flagged = run.audit().flag(id, result.0 as usize + 1).is_some();
    let quorum = account.decisive().map(|attempt| account.quorum(attempt)).unwrap_or_default();
    let mut counted = Vec::from_iter(quorum.iter().map(|replica| replica.node));
    counted.sort();
    Some(Course {
        is_right: account.success().is_some() && !is_flagged,
        returned: match ended {
            Ended::Found { siblings } => siblings.iter().map(|it| it.request).collect(),
            _ => Vec::new(),
        },
        counted,
        micros: end.since(request.at).as_micros(),
    })
}

/// The course of a request without the faults of some lines.
fn course_without(session: &Session, lines: Vec<usize>, id: RequestId) -> Option<Course> {
    let what_if = WhatIf::without(lines, Some(id));
    let open = session.reduce(Replaying::Open(what_if)).reduce(Replaying::Simulate);
    let (replayed, _) =
        open.overlays.replay().and_then(|open| open.result.as_ref()).expect("a replay");
    let [own, replay] = replayed.runs.each_ref().map(end_of);
    let entry = |view: &View| view.requests.get(&id).map(|request| request.started.via);
    // With every node down, the load balancer had no choice that a replay could keep.
    let start = session.document.run.get().trace().get(own.requests.get(&id)?.event)?.moment;
    let had_choice = session.document.run.get().view_at(start).nodes.values().any(|it| it.is_up());
    assert!(!had_choice || entry(&replay).is_none() || entry(&replay) == entry(&own));
    course(&replayed.runs[1], id)
}

/// The opening for a result, and the lines of the faults that it names.
fn opening(run: &SharedRun, view: &View, question: Question) -> (String, Vec<usize>) {
    let (text, faults) = match WhySubject::of(run, question) {
        WhySubject::Request { id, .. } => {
            let steps = run.walkthrough(view, id).expect("a request");
            (steps.answer, steps.faults)
        }
        WhySubject::Story(question) | WhySubject::Draft(question) => {
            let story = run.story(None, &question);
            (story.opening, story.faults)
        }
    };
    (text, faults.iter().map(|fault| fault.line).collect())
}

/// The lines of all faults that a request may have met: those of the network, and those of the
/// nodes that it or the writes of its key have used.
fn faults_met(run: &SharedRun, view: &View, id: RequestId) -> Vec<usize> {
    let run = run.get();
    let mut nodes = Vec::new();
    let puts = view.minted.values().flat_map(|puts| puts.iter().copied());
    for account in puts.chain([id]).filter_map(|id| Account::of(run.trace(), view, id)) {
        nodes.extend(account.primaries(run.trace(), view));
        let contacts = account.attempts.iter().flat_map(|attempt| &attempt.contacts);
        nodes.extend(contacts.map(|contact| contact.replica.node));
    }
    let is_met = |command: &Command| {
        command.started_fault().is_some()
            && command.faulty_node().is_none_or(|node| nodes.contains(&node))
    };
    let lines = run.script().lines.iter().enumerate();
    let earlier = lines.take_while(|(_, line)| line.command.request() != Some(id));
    earlier.filter(|(_, line)| is_met(&line.command)).map(|(index, _)| index).collect()
}

#[test]
fn named_faults_matter_and_a_fault_that_decides_is_named() {
    let mut named = 0;
    let mut troubled = 0;
    for seed in dynamo_seeds::seeds(SEEDS).chain(HIDDEN_FAULTS) {
        let session = &story(seed);
        let run = &session.document.run;
        let view = &end_of(run);
        for request in view.requests.values() {
            let id = request.started.request;
            let (Some((.., result)), Some(own)) = (&request.ended, course(run, id)) else {
                continue;
            };
            let (text, faults) = opening(run, view, Question::Event(*result));
            let _case = Case(format!("seed {seed}, {id}: {text}\n{}", script(session)));
            assert!(text.matches(". ").count() <= 1);
            troubled += usize::from(!own.is_right);
            if !faults.is_empty() {
                named += 1;
                assert_ne!(course_without(session, faults, id), Some(own));
            } else if !own.is_right {
                for line in faults_met(run, view, id) {
                    let replayed = course_without(session, vec![line], id);
                    assert!(!replayed.is_some_and(|it| it.is_right), "line {line} decides");
                }
            }
        }
    }
    assert!(named > 40 && troubled > 20, "{named} openings with faults, {troubled} wrong results");
}
