//! The trace proposes a cause for every exempt result, and that cause is in the script.

use dynamo_sim::{Finding, Run, Status, TraceEvent};

/// The words of a cause, and the commands of which its sentence must cite one.
const CITED: [(&str, &[&str]); 9] = [
    ("was wiped", &["wipe"]),
    ("a wipe destroyed", &["wipe"]),
    ("clock skew", &["clock"]),
    ("backup", &["restore", "misplace", "rot", "tear"]),
    ("lost the record", &["restore", "misplace", "rot", "tear"]),
    ("write buffer", &["crash", "tear", "misplace", "restore", "wipe"]),
    ("side of a partition", &["cut"]),
    ("former member", &["leave", "remove", "replace", "wipe"]),
    ("removed", &["leave", "remove", "replace", "wipe"]),
];

/// The words of a cause that needs no citation, and what the script must then contain.
const NAMED: [(&str, &[&str]); 6] = [
    ("forged", &["context forged"]),
    ("after gc-grace", &["gc-grace="]),
    ("shorter than messages", &["gc-grace=", "tombstone-life="]),
    ("vector clock", &["versions=clocks"]),
    ("timestamp", &["versions=lww"]),
    ("local quorum", &["local-quorum"]),
];

fn between<'a>(text: &'a str, before: &str, after: &str) -> Option<&'a str> {
    Some(text.split_once(before)?.1.split_once(after)?.0)
}

/// Whether the script has this command and the run applied it at this time.
fn was_applied(cited: &str, time: &str, run: &Run) -> bool {
    let (script, print) = (run.script(), |it| run.script().setup.print_command(it));
    run.trace().iter().any(|(_, record)| {
        matches!(&record.event, TraceEvent::CommandApplied { line, command }
            if record.moment.time.to_string() == time
                && print(command) == cited
                // The simulator fills in the nodes of a zone and the node that gets an order.
                && print(&script.lines[*line as usize].command).split(' ').next()
                    == cited.split(' ').next())
    })
}

/// Whether a message or disk operation took exactly this long.
fn has_delay(delay: &str, run: &Run) -> bool {
    run.trace().iter().any(|(_, record)| {
        let (from, to) = match &record.event {
            TraceEvent::MessageSent { due, .. } | TraceEvent::DiskAsked { due, .. } => {
                (record.moment.time, *due)
            }
            TraceEvent::MessageArrived { sent } => {
                let mut sent = run.trace().get(*sent).expect("a record");
                while let TraceEvent::MessageCopied { original, .. } = sent.event {
                    sent = run.trace().get(original).expect("a record");
                }
                (sent.moment.time, record.moment.time)
            }
            _ => return false,
        };
        to.since(from).to_string() == delay
    })
}

/// Whether the run shows a cause that follows from its requests.
fn follows_from_requests(sentence: &str, run: &Run) -> bool {
    let events = || run.trace().iter().map(|(_, record)| &record.event);
    let has_fallback = || {
        events().any(|event| match event {
            TraceEvent::Noted { fact, .. } | TraceEvent::ClientNoted { fact, .. } => match fact {
                dynamo_core::Fact::Coordinates { replicas, .. } => {
                    replicas.iter().any(|it| it.hint().is_some())
                }
                _ => fact.name() == "stands-in",
            },
            _ => false,
        })
    };
    let needs = |count: Option<&str>| {
        events().any(|event| {
            matches!(event, TraceEvent::OperationStarted(it) if Some(&*it.needed.to_string()) == count)
        })
    };
    if sentence.contains("fallback") {
        // A future primary can be a fallback without a hint.
        has_fallback()
            || events().any(
                |it| matches!(it, TraceEvent::Noted { fact, .. } if fact.name() == "change-heard"),
            )
    } else if sentence.contains("need not overlap with N") {
        needs(between(sentence, "R = ", " ")) && needs(between(sentence, "W = ", " "))
    } else if sentence.contains("does not exceed") {
        needs(between(sentence, "R + W = ", " "))
    } else if sentence.contains("its client retried") {
        events().any(|it| matches!(it, TraceEvent::OperationRetried { .. }))
    } else if sentence.contains("the network duplicated") {
        events().any(|it| matches!(it, TraceEvent::MessageCopied { .. }))
    } else {
        let races =
            ["reached a quorum", "coordinated twice", "concurrent", "see the ", "stood still"];
        races.iter().any(|it| sentence.contains(it))
    }
}

pub fn assert_cause_is_in_script(found: &Finding, run: &Run) {
    if !matches!(found.status, Status::Counted(_) | Status::Excused) {
        return;
    }
    let sentence = found.to_string();
    let script = run.script().to_string();
    let cause = found.statement.as_deref().expect("a statement");
    assert!(found.remedy.is_some(), "{sentence}");
    let citation = between(cause, "(possible cause: `", ")");
    let command = citation.and_then(|it| it.split_once("` at "));
    let delay = between(cause, "(after a delay of ", ")");
    let named = NAMED.iter().filter(|(words, _)| cause.contains(words));
    let mut is_cited = match (command, citation, delay) {
        (Some((command, time)), ..) => was_applied(command, time, run),
        (_, Some(setting), _) => run.script().setup.to_string().contains(setting.trim_matches('`')),
        (.., Some(delay)) => has_delay(delay, run),
        _ => named.clone().count() > 0 || follows_from_requests(&sentence, run),
    };
    for (_, texts) in named {
        is_cited &= texts.iter().any(|it| script.contains(it));
    }
    for (_, verbs) in CITED.iter().filter(|(words, _)| cause.contains(words)) {
        is_cited &= command.is_some_and(|(it, _)| verbs.iter().any(|verb| it.starts_with(verb)));
    }
    assert!(is_cited, "{sentence}\n{script}");
}
