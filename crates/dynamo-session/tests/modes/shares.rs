//! All keys: tokens and weights.

use dynamo_core::{NodeId, Strategy};
use dynamo_scene::overview::shares::{poor_gain, spread, with_one_hashed_token};
use dynamo_scene::overview::{share, share_range};

use super::*;

/// Adds keys, and gives each node 128 tokens.
pub fn first_clicks(session: &Session) -> Session {
    let before = press(session, Input::AddKeys(48));
    let after = press(&before, Preset::Tokens(128));
    let (cluster, text) = (view(&after), caption(&after));
    if let Some((down, _)) = cluster.nodes.iter().find(|(_, node)| !node.is_up()) {
        assert!(text.contains(&format!("waits for {down}")), "{text}");
        return after;
    }
    let [least, most] = share_range(&cluster.ring);
    assert_eq!(on_stage(&after, "moved")[0], format!("{least}–{most}%"));
    assert!(
        text.starts_with(&format!("Virtual nodes even out the shares: {least}–{most}%")),
        "{text}"
    );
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
    assert_eq!(spread(&hashed), spread(&view(&press(&start, Input::Tokens(1))).ring));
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
    let tried = press(&many, Input::Tokens(1));
    assert_eq!((share_range(&view(&tried).ring), view(&tried).minted.len()), ([3, 30], 48));
    assert_eq!(tried.selection.topic(), Topic::AllKeys);
    assert_eq!(script(&tried.reduce(Action::Undo)), script(&many));
}
