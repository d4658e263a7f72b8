//! Where every drawn kind of thing comes from: the paper, our choice, or the picture alone.

use dynamo_words as say;

/// Where something comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// From these sections of the paper.
    Paper(&'static str),
    /// The protocol has it, and the paper does not say how: ours.
    Ours,
    /// The picture has it, the protocol does not.
    Drawn,
}

impl Origin {
    /// In two words.
    pub fn words(self) -> String {
        match self {
            Origin::Paper(section) => say::badge::paper(section),
            Origin::Ours => say::badge::OUR_CHOICE.into(),
            Origin::Drawn => say::badge::ONLY_DRAWN.into(),
        }
    }
}

/// A kind of thing that is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Badge {
    /// The classes that its shapes have; all words of one of them.
    pub classes: &'static [&'static str],
    /// What it is.
    pub what: &'static str,
    /// Where it comes from.
    pub origin: Origin,
}

const fn badge(classes: &'static [&'static str], what: &'static str, origin: Origin) -> Badge {
    Badge { classes, what, origin }
}

/// Every kind; the first that fits counts.
pub const BADGES: [Badge; 23] = [
    badge(&["vnode", "vnode-base"], say::badge::VIRTUAL_NODE, Origin::Paper("4.2, 6.2")),
    badge(
        &["walk", "place", "key-mark", "key-name", "key-word", "key-plate"],
        say::badge::KEY,
        Origin::Paper("4.2, 4.3"),
    ),
    badge(
        &["node", "name", "standing", "tether", "tint", "slot", "role", "remark"],
        say::badge::NODES,
        Origin::Drawn,
    ),
    badge(&["cross", "down-word", "power", "power-sign"], say::badge::DOWN, Origin::Drawn),
    badge(
        &["belief", "belief-line", "arrow timeout", "arrow reply"],
        say::badge::BELIEF,
        Origin::Paper("4.8.3"),
    ),
    badge(&["chip tombstone", "chip-letter tombstone"], say::badge::TOMBSTONE, Origin::Ours),
    badge(
        &["chip unflushed", "chip-letter unflushed", "condition buffer", "timer flush"],
        say::badge::BUFFER,
        Origin::Paper("6.1"),
    ),
    badge(
        &[
            "chip",
            "chip-letter",
            "value",
            "vector",
            "current",
            "stale",
            "conflict-plate",
            "conflict-text",
        ],
        say::badge::VERSION,
        Origin::Paper("4.4"),
    ),
    badge(&["hint-chip", "hint-owner", "timer scan"], say::badge::HINT, Origin::Paper("4.6")),
    badge(&["timer gossip", "told"], say::badge::GOSSIP, Origin::Paper("4.8.1")),
    badge(&["timer exchange"], say::badge::EXCHANGE, Origin::Paper("4.7")),
    badge(&["timer"], say::badge::DEADLINE, Origin::Ours),
    badge(&["gather", "ack"], say::badge::ANSWERS, Origin::Paper("4.5")),
    badge(&["transfer", "move"], say::badge::TRANSFER, Origin::Paper("4.9")),
    badge(&["condition slices"], say::badge::BACKGROUND, Origin::Paper("6.5")),
    badge(&["condition", "disk"], say::badge::MACHINE, Origin::Ours),
    badge(
        &["message", "message-letter", "way", "way-target", "count", "count-number", "note"],
        say::badge::MESSAGE,
        Origin::Drawn,
    ),
    badge(&["lost"], say::badge::LOST, Origin::Drawn),
    badge(&["sign", "outcome", "outcome-sign"], say::badge::OUTCOME, Origin::Ours),
    badge(
        &["client", "client-name", "client-icon", "context-word"],
        say::badge::CLIENT,
        Origin::Paper("4.4"),
    ),
    badge(
        &["tear", "broken", "broken-bar", "broken-head", "shut", "region", "region-name"],
        say::badge::CUT,
        Origin::Ours,
    ),
    badge(&["eyes", "eyes-note", "differs", "differs-word"], say::badge::EYES, Origin::Drawn),
    badge(
        &["stop", "heal", "heal-word", "knife", "knife-side", "lasso"],
        say::badge::PRESSED,
        Origin::Drawn,
    ),
];

/// The kind of a shape with these classes.
pub fn badge_of(class: &str) -> Option<&'static Badge> {
    let words: Vec<&str> = class.split(' ').collect();
    // This runs for every shape, and the first test rules out most kinds cheaply.
    let may_fit = |kind: &str| words.iter().any(|word| kind.starts_with(word));
    let fits = |kind: &&str| may_fit(kind) && kind.split(' ').all(|word| words.contains(&word));
    BADGES.iter().find(|badge| badge.classes.iter().any(fits))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_narrower_kind_comes_first() {
        let origin = |class| badge_of(class).map(|badge| badge.origin);
        assert_eq!(origin("chip v0"), Some(Origin::Paper("4.4")));
        assert_eq!(origin("chip v0 tombstone"), Some(Origin::Ours));
        assert_eq!(origin("timer"), Some(Origin::Ours));
        assert_eq!(origin("timer gossip"), Some(Origin::Paper("4.8.1")));
        assert_eq!(origin("chipped"), None);
    }
}
