//! What tokens and weights do to the nodes' shares of the ring, in words (4.2).

use dynamo_analysis::overview::rebalance::Rebalance;
use dynamo_analysis::overview::shares::{
    Shares, fair_share, has_hashed_tokens, most_listed, poor_gain, with_one_hashed_token,
};
use dynamo_analysis::overview::{share, share_range};
use dynamo_core::ring::ScaleSetting;
use dynamo_core::{Member, Ring, Strategy};
use dynamo_sim::{Setup, View, english};

/// The smallest and the largest share, such as "17–24%".
pub fn spread(ring: &Ring) -> String {
    match share_range(ring) {
        [least, most] if least == most => format!("{most}%"),
        [least, most] => format!("{least}–{most}%"),
    }
}

/// What sets a ring apart from others with the same members, such as "8 tokens".
pub fn name(ring: &Ring) -> String {
    match ring.strategy() {
        Strategy::RandomRanges { tokens: 1 } if ring.layout().even => "1, spaced by hand".into(),
        Strategy::RandomRanges { tokens } if usize::from(tokens) == most_listed(ring) => {
            "Listed tokens".into()
        }
        Strategy::RandomRanges { tokens: 1 } if has_hashed_tokens(ring) => "1 hashed token".into(),
        Strategy::RandomRanges { tokens } => english::counted(tokens, "token"),
        Strategy::RandomOwners { .. } => "Strategy 2".into(),
        Strategy::EqualShares { .. } => "Strategy 3".into(),
    }
}

/// Names the scale if it only follows from the listed tokens, because their shares depend on it.
pub fn automatic_scale(setup: &Setup) -> Option<String> {
    if setup.layout.tokens.is_empty() || setup.layout.given_bounds().is_some() {
        return None;
    }
    let scale = setup.layout.bounds();
    let text = format!("The automatic scale is {}..{}.", scale.first, scale.last);
    // Tokens this large probably come from Cassandra, whose ring may be longer.
    if scale.last <= u32::MAX.into() || scale.first == i64::MIN {
        return Some(text);
    }
    let mut signed = setup.clone();
    signed.layout.scale = ScaleSetting::Range(i64::MIN, i64::MAX);
    let ring = signed.ring();
    let largest =
        ring.members().iter().map(|member| member.node).max_by_key(|it| ring.share(*it))?;
    Some(format!(
        "{text} On the signed 64-bit ring, scale={}..{}, {} starts with {}%.",
        i64::MIN,
        i64::MAX,
        ring.layout().name(largest),
        share(&ring, largest)
    ))
}

/// The caption of a completed change.
pub(crate) fn caption(shares: Shares<'_>, view: &View, rebalance: &Rebalance) -> String {
    let [old, new] = &rebalance.rings;
    match shares {
        Shares::All => tokens_caption(old, new),
        Shares::Of(member) => weight_caption(view, new, member, rebalance.gain(member.node)),
    }
}

fn tokens_caption(old: &Ring, new: &Ring) -> String {
    let width = |ring| {
        let [least, most] = share_range(ring);
        most - least
    };
    let now = spread(new);
    match (new.strategy(), &with_one_hashed_token(new)) {
        (Strategy::RandomRanges { tokens: 1 }, Some(hashed)) if new.layout().even => {
            format!(
                "These tokens are spaced by hand. Hashed ones, as in Dynamo, would own {}.",
                spread(hashed)
            )
        }
        // The reader has just seen other virtual nodes, whose shares may have been more even.
        (Strategy::RandomRanges { tokens }, _)
            if let Strategy::RandomRanges { tokens: earlier @ 2.. } = old.strategy() =>
        {
            let is_unlucky = tokens > earlier && width(new) > width(old);
            let note = if is_unlucky { " This random draw is less even." } else { "" };
            let each = english::counted(tokens, "token");
            format!("With {each} each, nodes own {now}; with {earlier}, {}.{note}", spread(old))
        }
        (Strategy::RandomRanges { tokens: 2.. }, Some(hashed)) => {
            let verdict = match width(new) < width(hashed) {
                true => "Virtual nodes even out the shares",
                false => "This random draw is no more even",
            };
            // The user has just seen better shares than either of these.
            let was_by_hand =
                old.layout().even && old.strategy() == Strategy::RandomRanges { tokens: 1 };
            let note = if was_by_hand { " The start was spaced by hand." } else { "" };
            let single = spread(hashed);
            format!("{verdict}: {now}, against {single} with one hashed token each.{note}")
        }
        _ => format!("With the new tokens, nodes own {now} of the ring; before, {}.", spread(old)),
    }
}

fn weight_caption(view: &View, ring: &Ring, member: &Member, new_keys: i64) -> String {
    let (name, weight, owned) = (view.name(member.node), member.weight, share(ring, member.node));
    let fair = (fair_share(ring, weight) + 5_000) / 10_000;
    let tokens =
        if ring.marks_of(member.node).count() == 2 { "second token" } else { "new tokens" };
    match poor_gain(ring, member) {
        // A token also makes its node a replica of the ranges before it, however short its own is.
        Some(_) if new_keys > 0 => format!(
            "{name} owns only {owned}%, but stores {} as a replica. Weights need many tokens.",
            english::counted(new_keys, "more key")
        ),
        Some(0) => format!(
            "{name} gained nothing: its {tokens} fell into its own range. Weights need many tokens."
        ),
        Some(_) => format!(
            "{name} gained little: its {tokens} cut off only a short range. Weights need many tokens."
        ),
        None => format!(
            "With weight {weight}, {name} owns {owned}% of the ring. Its fair share is {fair}%."
        ),
    }
}
