//! What the cards of the topics list.

use dynamo_session::course::topics::topics;
use dynamo_session::tour::famous::RUNS;

const ARTICLE: &str = include_str!("../../../web/example/chapter.html");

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

#[test]
fn each_topic_has_sections_that_the_article_has() {
    assert_eq!(topics().len(), dynamo_lessons::syllabus().len());
    for topic in topics() {
        for (id, title) in topic.sections {
            assert!(ARTICLE.contains(&format!("<h2 id=\"{id}\">{title}</h2>")), "{title}");
        }
    }
}

#[test]
fn the_contents_of_the_article_list_its_headings() {
    let between = |start: &'static str, end: &'static str| {
        ARTICLE.split(start).skip(1).map(move |rest| rest.split(end).next().unwrap_or_default())
    };
    let headings: Vec<_> = between("<h2 id=\"", "</h2>").collect();
    assert!(headings.len() > 5);
    assert_eq!(between("<li><a href=\"#", "</a>").collect::<Vec<_>>(), headings);
}
