//! The standard terms of the field. Scripts accept them, and are printed with the released keywords.

/// Each alias with the keyword that it stands for.
pub(super) type Aliases = &'static [(&'static str, &'static str)];

pub(super) const LINES: Aliases = &[("sleep", "wait")];

pub(super) const COMMANDS: Aliases = &[
    ("partition", "cut"),
    ("kill", "crash"),
    ("start", "restart"),
    ("recover", "restart"),
    ("bootstrap", "join"),
    ("add", "join"),
    ("skew", "clock"),
    ("decommission", "leave"),
    ("removenode", "remove"),
    ("rf", "replicas"),
    ("hold", "clog"),
    ("drop", "lose"),
    ("duplicate", "copy"),
    ("corrupt", "rot"),
];

pub(super) const SETTINGS: Aliases = &[
    ("rf", "n"),
    ("replication-factor", "n"),
    ("num-tokens", "tokens"),
    ("anti-entropy", "exchange-every"),
    ("replica-timeout", "answer-within"),
    ("duplicates", "copies"),
    ("conflict", "versions"),
];

pub(super) const EVENTS: Aliases = &[
    ("forwarded", "hands-on"),
    ("client-routed", "drives"),
    ("coordinator-chosen", "chooses"),
    ("duplicate-ignored", "knows-already"),
    ("response-resent", "answers-again"),
    ("request-rejected", "refuses"),
    ("quorum-unreachable", "out-of-reach"),
    ("not-found", "nothing-there"),
    ("late-response", "late-answer"),
    ("write-missed", "leaves-behind"),
    ("suspected", "seems-down"),
    ("suspicion-cleared", "seems-up"),
    ("fallback-chosen", "stands-in"),
    ("hint-stored", "hint-kept"),
    ("hint-sent", "hint-offered"),
    ("hint-deleted", "hint-forgotten"),
    ("hint-updated", "hint-grew"),
    ("durable-write-requested", "asks-durably"),
    ("write-discarded", "overruled"),
    ("sector-corrupted", "sector-broken"),
    ("disk-full", "no-room"),
    ("tombstone-retained", "tombstone-stays"),
    ("tombstone-collected", "tombstone-reaped"),
    ("background-throttled", "background-slows"),
    ("anti-entropy-started", "exchange-begun"),
    ("anti-entropy-ended", "exchange-ended"),
    ("change-received", "change-heard"),
    ("change-rejected", "change-refused"),
    ("ranges-transferred", "ranges-given"),
    ("not-a-replica", "not-mine"),
    ("decommissioned", "emptied"),
    ("repair-started", "repair-begun"),
    ("ring-received", "learns-ring"),
];

/// Keywords that are standard terms although they have an alias.
const STANDARD: [&str; 9] =
    ["crash", "restart", "join", "remove", "replicas", "clock", "n", "tokens", "versions"];

/// The term that messages use for a keyword: `partition` for `cut`.
pub(super) fn standard(keyword: &'static str, aliases: Aliases) -> &'static str {
    let alias = aliases.iter().find(|it| it.1 == keyword && !STANDARD.contains(&keyword));
    alias.map_or(keyword, |it| it.0)
}

/// The standard term for a setting, command or event: `replica-timeout` for `answer-within`.
pub fn standard_term(keyword: &'static str) -> &'static str {
    [SETTINGS, COMMANDS, EVENTS].into_iter().fold(keyword, standard)
}

/// Whether a word is this name. Configuration files write `_` for `-`.
fn is(word: &str, name: &str) -> bool {
    word.bytes().map(|byte| if byte == b'_' { b'-' } else { byte }).eq(name.bytes())
}

/// The keyword among these that a word is or stands for.
pub(super) fn keyword(
    word: &str,
    keywords: &[&'static str],
    aliases: Aliases,
) -> Option<&'static str> {
    let word = aliases.iter().find(|(alias, _)| is(word, alias)).map_or(word, |(_, it)| it);
    keywords.iter().copied().find(|keyword| is(word, keyword))
}

/// The released name of a setting: `n` for `rf`.
pub fn setting_name(word: &str) -> Option<&'static str> {
    keyword(word, &super::setting::names(false), SETTINGS)
}

/// The released name of a protocol event: `hint-kept` for `hint-stored`.
pub fn event_name(word: &str) -> Option<&'static str> {
    keyword(word, &dynamo_core::Fact::NAMES, EVENTS)
}

/// The command that an alias stands for: `cut` for `partition`.
pub fn aliased_command(word: &str) -> Option<&'static str> {
    COMMANDS.iter().find(|(alias, _)| *alias == word).map(|(_, command)| *command)
}
