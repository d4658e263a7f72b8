//! What the cards of the topics list.

use dynamo_session::course::topics::topics;
use dynamo_session::tour::examples::RUNS;

#[test]
fn the_cards_have_every_example_except_six_and_next_follows_them() {
    let listed: Vec<_> = topics().into_iter().flat_map(|topic| topic.examples).collect();
    let followed: Vec<_> = std::iter::successors(Some(listed[0]), |it| it.next()).collect();
    assert_eq!(followed, listed);
    let omitted: Vec<_> = RUNS.into_iter().filter(|run| !listed.contains(run)).collect();
    assert_eq!(
        omitted.iter().map(|run| run.name).collect::<Vec<_>>(),
        [
            "the-read-that-missed",
            "the-item-that-came-back",
            "the-hint-that-died-with-its-keeper",
            "two-halves-of-a-cluster",
            "strict-refuses-sloppy-accepts",
            "manual-repair",
        ]
    );
    assert!(omitted.iter().all(|run| run.next().is_some_and(|next| listed.contains(&next))));
}
