//! Every claim about every request of random runs is checked as a value, before it becomes text.

use dynamo_analysis::account::{Account, Claim, End, Statement};
use dynamo_check::Known;
use dynamo_check::audit::Audit;
use dynamo_check::diagnosis::{Cause, causes_of_flag};
use dynamo_core::Fact;
use dynamo_explain::claims::Words;
use dynamo_sim::trace::EventId;
use dynamo_sim::{Run, TraceEvent, View};

use super::proofs::Proof;
use super::raw::Raw;
use super::{Verdicts, runs};

const SEEDS: u64 = 50;

#[derive(Default)]
struct Audited {
    verdicts: Verdicts,
    /// The failed and flagged requests.
    asked: usize,
    /// The failed and flagged requests without a cause.
    unexplained: Vec<String>,
    /// The quorums that were met, and those of them whose nodes are not known.
    met: usize,
    unnamed: usize,
}

impl Audited {
    fn check(&mut self, raw: &Raw<'_>, account: &Account, view: &View, statement: &Statement) {
        let request = account.started.request;
        let is_true = Proof { raw, request, statement }.holds();
        let text = format!(
            "{request}: {} {statement:?}",
            Words::of(account, view).sentence(&statement.claim)
        );
        self.verdicts.judge(kind(&statement.claim), &text, is_true);
    }

    fn explained(&mut self, is_explained: bool, what: String) {
        self.asked += 1;
        self.unexplained
            .extend((!is_explained).then(|| format!("{}: {what}", self.verdicts.place)));
    }

    /// Checks all that the page can say about a request in a view. Returns the reasons of a failure.
    fn request(&mut self, raw: &Raw<'_>, account: &Account, view: &View) -> Option<Vec<Statement>> {
        let (trace, request) = (raw.run.trace(), account.started.request);
        let now = EventId(trace.count_until(view.moment) as u32);
        for attempt in &account.attempts {
            let (by, at) = (attempt.coordinator, attempt.end.map_or(now, |(end, _)| end));
            let has_responded = |node, at| !raw.responses(request, (node, by), at).is_empty();
            let (quorum, responders) = (account.quorum(attempt), attempt.responders());
            let is_met = matches!(attempt.end, Some((_, End::Met)));
            let is_true = responders.iter().all(|contact| has_responded(contact.replica.node, at))
                && attempt.latecomers().all(|node| has_responded(node, now))
                && quorum
                    .iter()
                    .all(|slot| responders.iter().any(|it| it.replica.node == slot.node))
                && (!is_met || quorum.is_empty() || quorum.len() >= account.started.needed.into());
            self.verdicts.judge("quorum", &format!("{request} at {by}: {quorum:?}"), is_true);
            self.met += usize::from(is_met);
            self.unnamed += usize::from(is_met && quorum.is_empty());
            for detour in account.detours(trace, view, attempt) {
                self.check(raw, account, view, &detour.reason);
                detour.setbacks.iter().for_each(|setback| self.check(raw, account, view, setback));
                let is_chosen = |node| raw.fallbacks(request, now).contains(&(node, detour.node));
                self.verdicts.judge(
                    "fallback",
                    &format!("{request}: {detour:?}"),
                    detour.fallback.is_none_or(is_chosen),
                );
            }
            if let Some(rings) = account.rings(attempt).filter(|_| is_met) {
                let claim = Claim::Rings { by, rings, is_rejected: false };
                self.check(raw, account, view, &Statement { claim, proof: at, at });
            }
        }
        let absences = account.decisive().into_iter().flat_map(|attempt| {
            view.nodes.keys().filter_map(move |node| account.absence(trace, view, attempt, *node))
        });
        for statement in absences.chain(account.approach(trace, view)) {
            self.check(raw, account, view, &statement);
        }
        let journey = account.success().map(|_| {
            [account.faults_of_absent_nodes(trace, view), account.journey(trace, view)].concat()
        });
        let unhinted =
            account.unhinted(trace, view).map(|it| [it.faults, vec![it.reason]].concat());
        for statement in journey.iter().chain(&unhinted).flatten() {
            self.check(raw, account, view, statement);
        }
        let failure = account.failure(trace, view)?;
        failure
            .all
            .iter()
            .chain(&failure.causes)
            .for_each(|statement| self.check(raw, account, view, statement));
        let is_part = |it: &Statement| failure.all.iter().any(|other| other.claim == it.claim);
        self.verdicts.judge(
            "decisive",
            &format!("{request}"),
            failure.decisive.iter().all(is_part),
        );
        Some(failure.decisive)
    }

    fn run(&mut self, run: &Run) {
        let (raw, trace, setup) = (&Raw::new(run), run.trace(), &run.script().setup);
        let mut audit = Audit::new(setup);
        audit.follow(trace);
        let last_flag = audit.flags().last().map(|flag| flag.event);
        let (mut view, mut known) = (View::new(setup, setup.ring().into()), Known::new(setup));
        let mut failed = Vec::new();
        for (id, record) in trace.iter() {
            view.apply(id, record);
            if Some(id) <= last_flag {
                known.see(id, record);
            }
            let account = match &record.event {
                TraceEvent::OperationEnded { request, .. }
                | TraceEvent::Noted { fact: Fact::WriteMissed { request, .. }, .. } => {
                    Account::of(trace, &view, *request)
                }
                TraceEvent::Noted { fact: Fact::HintKept { .. }, .. } => {
                    Account::behind(trace, &view, id)
                }
                _ => None,
            };
            if let Some(account) = account
                && let Some(reasons) = self.request(raw, &account, &view)
                && matches!(record.event, TraceEvent::OperationEnded { .. })
            {
                let request = account.started.request;
                self.explained(
                    reasons.iter().any(|it| it.claim.is_cause()),
                    format!("{request} {reasons:?}"),
                );
                failed.push(request);
            }
            let flags: Vec<_> = audit.flags().iter().filter(|flag| flag.event == id).collect();
            if let Some(first) = flags.first() {
                let causes = |flag| causes_of_flag(run, &audit, (&view, &known), flag);
                // Like a diagnosis, this examines the last three flags of an event.
                let mut all: Vec<_> =
                    flags.iter().rev().take(3).copied().flat_map(causes).collect();
                all.retain(|cause| {
                    cause.explains_anomaly()
                        || matches!(cause, Cause::Quorums { .. } | Cause::RingChanged)
                });
                for ground in &all {
                    let is_true = flags.iter().any(|flag| super::grounds::holds(raw, flag, ground));
                    self.verdicts.judge(kind(ground), &format!("{ground:?} of {first:?}"), is_true);
                }
                self.explained(all.iter().any(Cause::explains_anomaly), format!("{first:?}"));
            }
        }
        // The result card stays while the run goes on.
        for request in failed.into_iter().take(5) {
            self.request(raw, &Account::of(trace, &view, request).expect("an account"), &view);
        }
    }
}

/// Judges the claims about the requests of one run, of which every failure must have a cause.
pub fn judge(run: &Run, verdicts: &mut Verdicts) {
    let mut audited = Audited { verdicts: std::mem::take(verdicts), ..Audited::default() };
    audited.run(run);
    *verdicts = audited.verdicts;
    verdicts.judge("has a cause", &audited.unexplained.join("; "), audited.unexplained.is_empty());
}

/// The name of a value's variant, and that of its `why`.
fn kind(value: &dyn std::fmt::Debug) -> String {
    let text = format!("{value:?}");
    let word = |text: &str| {
        text.split(|letter: char| !letter.is_alphabetic()).next().unwrap_or_default().to_string()
    };
    word(&text)
        + &text.split_once("why: ").map(|(_, why)| format!(": {}", word(why))).unwrap_or_default()
}

#[test]
fn every_claim_is_proved_by_the_trace_and_nearly_every_failure_has_a_cause() {
    let mut audited = Audited::default();
    // A corrupted reply confirms a get as if it were a put; a put is released to a paused node;
    // a put with a corrupted key loses by timestamp.
    let random = dynamo_seeds::seeds_with(SEEDS, &[88_123_844, 5_401_092, 1_242])
        .map(|seed| (format!("script {seed}"), runs::random(seed)));
    for (name, script) in runs::cases().chain(random) {
        audited.verdicts.place = name;
        audited.run(&Run::new(script));
    }
    let Audited { verdicts, asked, unexplained, met, unnamed } = audited;
    println!(
        "{} of {asked} without a cause: {unexplained:#?}\nstated: {:#?}",
        unexplained.len(),
        verdicts.seen
    );
    verdicts.assert_none_is_false();
    println!("{unnamed} of {met} quorums without their nodes");
    assert!(unnamed * 200 < met);
    // One run can have many, so a small sample needs some slack.
    assert!(asked > 200 && unexplained.len() < asked / 100 + 10);
}
