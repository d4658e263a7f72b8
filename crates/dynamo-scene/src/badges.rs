//! Where every drawn kind of thing comes from: the paper, our choice, or the picture alone.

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
            Origin::Paper(section) => format!("paper {section}"),
            Origin::Ours => "not in the paper".into(),
            Origin::Drawn => "visual aid".into(),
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
    badge(
        &["vnode", "vnode-base"],
        "A range of the ring and the node responsible for it",
        Origin::Paper("4.2, 6.2"),
    ),
    badge(
        &["walk", "place", "key-mark", "key-name", "key-word", "key-plate"],
        "A key, its range, and the clockwise walk that builds its preference list",
        Origin::Paper("4.2, 4.3"),
    ),
    badge(
        &["node", "name", "standing", "tether", "tint", "slot", "role", "remark"],
        "A node, with its role for the key and what it stores",
        Origin::Drawn,
    ),
    badge(
        &["cross", "down-word", "power", "power-sign"],
        "A node that is down, whether or not others have detected it",
        Origin::Drawn,
    ),
    badge(
        &["belief", "belief-line", "arrow timeout", "arrow reply"],
        "Failure detection: a line from the selected node to each one that it suspects",
        Origin::Paper("4.8.3"),
    ),
    badge(
        &["chip tombstone", "chip-letter tombstone"],
        "A tombstone, which marks a deletion",
        Origin::Ours,
    ),
    badge(
        &["chip unflushed", "chip-letter unflushed", "condition buffer", "timer flush"],
        "Buffered writes and the time until the next flush",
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
        "A version, with its name and colour; hollow once it is superseded",
        Origin::Paper("4.4"),
    ),
    badge(
        &["hint-chip", "hint-owner", "timer scan"],
        "A hint: a version that a fallback holds for another node",
        Origin::Paper("4.6"),
    ),
    badge(&["timer gossip", "told"], "Time until the next gossip round", Origin::Paper("4.8.1")),
    badge(&["timer exchange"], "Time until the next anti-entropy round", Origin::Paper("4.7")),
    badge(&["timer"], "Time until a request times out", Origin::Ours),
    badge(
        &["gather", "ack"],
        "R or W, and the nodes that count toward it, the coordinator included",
        Origin::Paper("4.5"),
    ),
    badge(&["transfer", "move"], "Ranges being transferred to a new replica", Origin::Paper("4.9")),
    badge(&["condition slices"], "The rate limit for background tasks", Origin::Paper("6.5")),
    badge(&["condition", "disk"], "A machine fault", Origin::Ours),
    badge(
        &["message", "message-letter", "way", "way-target", "count", "count-number", "note"],
        "A message and its path, in the colour of the version that it carries",
        Origin::Drawn,
    ),
    badge(&["lost"], "A lost message", Origin::Drawn),
    badge(
        &["sign", "outcome", "outcome-sign"],
        "The result of a request: succeeded, failed or timed out",
        Origin::Ours,
    ),
    badge(
        &["client", "client-name", "client-icon", "context-word"],
        "A client, with its last result and its context: the versions that its next put replaces",
        Origin::Paper("4.4"),
    ),
    badge(
        &["tear", "broken", "broken-bar", "broken-head", "shut", "region", "region-name"],
        "The sides of a network partition; a blocked link",
        Origin::Ours,
    ),
    badge(
        &["eyes", "eyes-note", "differs", "differs-word"],
        "A node's local view and where it differs from the actual state",
        Origin::Drawn,
    ),
    badge(
        &["stop", "heal", "heal-word", "knife", "knife-side", "lasso"],
        "Selectable items, and a partition being drawn",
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
