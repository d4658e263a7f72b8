//! All keys: tokens and weights.

use dynamo_analysis::overview::shares::{alternatives, poor_gain, with_one_hashed_token};
use dynamo_analysis::overview::{share, share_range};
use dynamo_core::{NodeId, Strategy};
use dynamo_explain::phrases::shares::{name, spread};

use super::*;

/// Adds keys, and gives each node 128 tokens.
pub fn first_clicks(session: &Session) -> Session {
    let before = press(session, UserInput::AddKeys(48));
    let after = press(&before, Preset::Tokens(128));
    let (cluster, text) = (view(&after), caption(&after));
    if let Some((down, _)) = cluster.nodes.iter().find(|(_, node)| !node.is_up()) {
        assert!(text.contains(&format!("waits for {down}")), "{text}");
        return after;
    }
    let [least, most] = share_range(&cluster.ring);
    assert_eq!(on_stage(&after, "moved")[0], format!("{least}–{most}%"));
    let start = match view(&before).ring.strategy() {
        Strategy::RandomRanges { tokens: 1 } => "Virtual nodes even out the shares:",
        _ => "With 128 tokens each, nodes own",
    };
    assert!(text.starts_with(&format!("{start} {least}–{most}%")), "{text}");
    let promised =
        view(&before).ring.with_strategy(Strategy::RandomRanges { tokens: 128 }).unwrap();
    for node in cluster.nodes.keys() {
        assert_eq!(promised.share(*node), cluster.ring.share(*node));
        let tile = on_stage(&after, &format!("node.{node}"));
        assert!(tile.contains(&format!("{}%", share(&cluster.ring, *node))), "{tile:?}");
    }
    after
}

#[test]
fn more_tokens_show_shares_and_compare_them_with_a_hashed_token() {
    for lines in PLAYED {
        let _case = Case(format!("{lines:?}"));
        first_clicks(&played(lines, Topic::AllKeys));
    }
}

#[test]
fn shares_need_no_keys_and_the_hashed_ring_is_the_one_of_the_replay() {
    let start = played(&[], Topic::AllKeys);
    assert_eq!(on_stage(&press(&start, Preset::Tokens(8)), "moved")[0], "17–28%");
    let hashed = with_one_hashed_token(&view(&start).ring).unwrap();
    assert_eq!(spread(&hashed), spread(&view(&press(&start, UserInput::Tokens(1))).ring));
}

#[test]
fn a_weight_without_effect_says_why_and_many_tokens_give_it_one() {
    let start = played(&[], Topic::AllKeys);
    for node in (1..=5).map(NodeId) {
        let heavy = press(&start, Preset::Weight(node, 2));
        let (ring, text) = (view(&heavy).ring, caption(&heavy));
        let owned = share(&ring, node);
        assert_eq!(on_stage(&heavy, "moved")[0], format!("{node} owns {owned}%"));
        assert_eq!(poor_gain(&ring, ring.member(node).unwrap()).is_some(), owned <= 23, "{node}");
        assert_eq!(text.ends_with("Weights need many tokens."), owned <= 23, "{text}");
        assert!(
            node != NodeId(5) || text.contains("second token fell into its own range"),
            "{text}"
        );
        let many = press(&heavy, Preset::Tokens(128));
        let owned = share(&view(&many).ring, node);
        assert!((28..=38).contains(&owned));
        assert_eq!(
            caption(&many),
            format!("With weight 2, {node} owns {owned}% of the ring. Its fair share is 33%.")
        );
    }
}

#[test]
fn one_hashed_token_can_be_tried_after_many() {
    let many = first_clicks(&played(&[], Topic::AllKeys));
    let tried = press(&many, UserInput::Tokens(1));
    assert_eq!((share_range(&view(&tried).ring), view(&tried).minted.len()), ([3, 30], 48));
    assert_eq!(tried.selection.topic(), Topic::AllKeys);
    assert_eq!(script(&tried.reduce(Action::Undo)), script(&many));
}

#[test]
fn hashed_tokens_have_shares_before_and_after_and_no_count_contradicts_them() {
    let has_shares = |session: &Session| {
        let ring = view(session).ring;
        ring.members().iter().all(|member| {
            let tile = on_stage(session, &format!("node.{}", member.node));
            tile.contains(&format!("{}%", share(&ring, member.node)))
        })
    };
    let even = press(&played(&[], Topic::AllKeys), UserInput::AddKeys(48));
    assert!(!has_shares(&even) && caption(&even).contains("Nodes store from"));
    let hashed = press(&even, UserInput::Tokens(1));
    assert_eq!(caption(&hashed), "Every replica is current. Nodes own 3–30% of the ring.");
    let many = press(&hashed, UserInput::Tokens(128));
    assert!(caption(&many).contains("17–23%, against 3–30%"), "{}", caption(&many));
    let more_keys = press(&many, UserInput::AddKeys(48));
    assert_eq!(caption(&more_keys), "Every replica is current. Nodes own 17–23% of the ring.");
    let joined = press(&hashed, Preset::AddNode);
    assert!([&hashed, &many, &more_keys, &joined].into_iter().all(has_shares));

    // More tokens are not flattered.
    let unlucky = press(&press(&hashed, UserInput::Tokens(8)), UserInput::Tokens(32));
    assert_eq!(
        caption(&unlucky),
        "With 32 tokens each, nodes own 12–24%; with 8, 17–25%. This random draw is less even."
    );
}

#[test]
fn only_the_ring_of_the_listed_tokens_has_their_name() {
    for positions in ["A: 10, B: 45, C: 72", "A: 10 60, B: 45, C: 72"] {
        let ring = view(&opened(&format!("setup nodes=3 n=2 positions=\"{positions}\"\n"))).ring;
        assert_eq!(name(&ring), "Listed tokens");
        let others: Vec<String> = alternatives(&ring).iter().map(name).collect();
        assert_eq!(others, ["1 hashed token", "8 tokens", "128 tokens"]);
    }
}
