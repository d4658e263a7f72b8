//! A hint waits until its holder scans its hints, or probes the owner that it suspects.

use dynamo_analysis::causality::causes;
use dynamo_analysis::wait::TimerWait;
use dynamo_core::{Endpoint, Timer};
use dynamo_sim::{Command, Moment, TraceEvent, View};

use super::{Passage, Passages, Plot, Recovery, armed, behind};
use crate::phrases::Names;
use crate::steps::handoff::is_handoff;
use crate::steps::narrator::nodes;
use crate::steps::timeline::{At, Timeline};

/// Enough causes to lead from a handoff through a scan, a pong and a ping to the probe.
const MOST_CAUSES: usize = 16;

/// Only a handoff that arrives tells which timer the hint was waiting for.
pub(super) fn see(passages: &mut Passages, line: &Timeline, at: &At<'_>) -> Option<()> {
    let TraceEvent::MessageArrived { sent } = at.record.event else { return None };
    let (name, message) = at.trace.message(sent).filter(|(_, message)| is_handoff(message))?;
    let Endpoint::Node(owner) = name.to else { return None };
    let (fired, firing) = causes(at.trace, sent).take(MOST_CAUSES).last()?;
    let TraceEvent::TimerFired { node, timer } = firing.event else { return None };
    let due = firing.moment.time;
    let is_awaited = timer == Timer::HintScan || timer == Timer::Probe(owner);
    if !is_awaited || passages.waits.last().is_some_and(|last| last.due >= due) {
        return None;
    }
    let before = line.steps.last().filter(|step| behind(step.end.time).time < due)?;
    let (record, started) = armed(at.trace, fired)?;
    let recovery = match at.trace.get(before.record)?.event {
        _ if started > before.end.time => None,
        TraceEvent::NodeStarted { .. } if before.nodes.contains(&owner) => {
            Some(Recovery::Restart(before.nodes.clone()))
        }
        TraceEvent::CommandApplied { command: Command::Heal, .. } => Some(Recovery::Heal),
        _ => None,
    };
    let start = if recovery.is_some() { before.end } else { behind(before.end.time.max(started)) };
    let key = message.key()?.clone();
    let wait = TimerWait { node, peers: Vec::from([owner]), key, timer, start: start.time, due };
    passages.add_wait(&wait);
    let end = Moment::at(at.trace.get(sent)?.moment.time);
    passages.add(Passage { record, start, end, plot: Plot::HintWaits { wait, recovery } });
    Some(())
}

pub(super) fn waiting(view: &View, wait: &TimerWait, recovery: Option<&Recovery>) -> String {
    let names = Names::of(view);
    let news = match recovery {
        Some(Recovery::Restart(all)) if all.len() > 1 => {
            format!("{} are back. ", nodes(names, all))
        }
        Some(Recovery::Restart(one)) => format!("{} is back. ", nodes(names, one)),
        Some(Recovery::Heal) => "The network heals. ".into(),
        None => String::new(),
    };
    let holder = view.name(wait.node);
    match wait.timer {
        Timer::Probe(owner) => {
            format!("{news}{holder} suspects {} until its next probe.", view.name(owner))
        }
        _ => format!("{news}{holder} waits for its next hint scan."),
    }
}
