//! The tokens on the walk from a key, when it skips a further token of a node that it has met (4.3).

use dynamo_core::{Key, NodeId, Ring};
use dynamo_scene::palette::node_class;
use dynamo_sim::View;
use itertools::Itertools;
use yew::prelude::*;

use crate::kit::tag;

/// A longer walk is not shown.
const MOST: usize = 12;

/// The owner of each token up to the last primary's, with its rank unless the token is skipped.
fn tokens(ring: &Ring, key: &Key, primaries: &[NodeId]) -> Vec<(NodeId, Option<usize>)> {
    let start = ring.token(ring.partition_of(ring.position(key))).0;
    let met = ring.met_from(key).take(primaries.len()).collect_vec();
    // Zones skip nodes for another reason, which the ring shows.
    let Some((last, _)) = met.last().filter(|_| met.iter().all(|it| primaries.contains(&it.1)))
    else {
        return Vec::new();
    };
    let all = met.iter().zip(1..).flat_map(|(&(first, node), rank)| {
        ring.marks_of(node)
            .map(move |at| (at.0.wrapping_sub(start), node, (at == first).then_some(rank)))
    });
    let passed =
        all.filter(|it| it.0 <= last.0.wrapping_sub(start)).sorted_by_cached_key(|it| it.0);
    passed.map(|(_, node, rank)| (node, rank)).collect()
}

pub(crate) fn skipped_tokens(view: &View, key: &Key, primaries: &[NodeId]) -> Html {
    let tokens = tokens(&view.ring, key, primaries);
    if tokens.len() <= primaries.len() || tokens.len() > MOST {
        return html! {};
    }
    html! {
        <div class="token-walk">
            <p id="token-walk">{ "Tokens clockwise from the key:" }</p>
            <ol class="plain" aria-labelledby="token-walk">{ for tokens.into_iter().map(|(node, rank)| html! {
                <li class={classes!(node_class(node), rank.is_none().then_some("is-skipped"))}>
                    <b>{ view.name(node) }</b>{ " " }
                    <span>{ rank.map_or("skipped".into(), |rank| format!("replica {rank}")) }</span>
                </li>
            }) }</ol>
            { tag::hint("A node counts only once, so the replicas are on different machines.") }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use dynamo_sim::{Moment, Run};

    use super::*;

    #[test]
    fn a_second_token_is_skipped_across_the_top_of_the_ring() {
        let script = "dynamo 1\nsetup nodes=4 n=3 key-positions=\"k: 85\" \
                      positions=\"n1: 90 10, n2: 5 50, n3: 20 60, n4: 30 70\"\n";
        let view = Run::new(script.parse().expect("a script")).view_at(Moment::default());
        let key = Key::new("k").expect("a key");
        let expected = [(1, Some(1)), (2, Some(2)), (1, None), (3, Some(3))];
        let expected = expected.map(|(node, rank)| (NodeId(node), rank));
        assert_eq!(tokens(&view.ring, &key, &view.primaries(&key)), expected);
    }
}
