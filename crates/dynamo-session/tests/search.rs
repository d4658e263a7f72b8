//! The search, without the article, which only a browser can fetch.

use dynamo_lessons::{Block, plain};
use dynamo_session::address;
use dynamo_session::course::progress::lessons;
use dynamo_session::course::search::{self, Entry, Place, Query};
use dynamo_session::course::study::Reader;
use dynamo_session::session::{Action, Session};
use dynamo_session::tour::famous::RUNS;

struct Index(Vec<Entry>);

impl Index {
    fn new() -> Index {
        Index([search::glossary(), search::lessons_and_examples()].concat())
    }

    fn find(&self, typed: &str) -> Vec<(Place, String, String)> {
        let hits = Query::new(typed).find(&self.0.iter().collect::<Vec<_>>());
        let owned = |hit: &search::Hit| {
            (hit.entry.place.clone(), hit.entry.title.clone(), hit.passage.to_string())
        };
        hits.iter().map(owned).collect()
    }

    fn first_term(&self, typed: &str) -> Option<String> {
        let (place, title, _) = self.find(typed).into_iter().next()?;
        (place == Place::Term).then_some(title)
    }
}

#[test]
fn each_term_is_the_first_hit_for_its_name() {
    let index = Index::new();
    for term in dynamo_lessons::glossary().unwrap() {
        assert_eq!(index.first_term(&term.name), Some(term.name));
    }
}

#[test]
fn the_papers_word_for_a_term_finds_it() {
    let index = Index::new();
    for (typed, term) in [
        ("divergent versions", "sibling"),
        ("hinted replica", "hint"),
        ("hash tree", "Merkle tree"),
        ("SLA", "percentile"),
        ("DHT", "ring"),
        ("optimistic replication", "eventual consistency"),
        ("always writeable", "availability"),
        ("top N nodes", "primary"),
        ("alternate node", "fallback"),
        ("timestamp based reconciliation", "last write wins"),
        ("replica synchronization", "anti-entropy"),
        ("heterogeneity", "virtual node"),
        ("data center", "zone"),
    ] {
        let hits = index.find(typed);
        assert!(hits.iter().take(3).any(|hit| hit.1 == term), "{typed}: {hits:?}");
    }
}

#[test]
fn case_plurals_hyphens_spelling_and_questions_do_not_matter() {
    let index = Index::new();
    for (typed, term) in [
        ("  Virtual NODES ", "virtual node"),
        ("anti entropy", "anti-entropy"),
        ("an", "anti-entropy"),
        ("What is a sloppy quorum?", "sloppy quorum"),
        ("merk", "Merkle tree"),
        ("hashes", "hash"),
        ("latencies", "latency"),
        ("keys", "key"),
        ("w", "W"),
    ] {
        assert_eq!(index.first_term(typed).as_deref(), Some(term), "{typed}");
    }
    assert_eq!(index.find("synchronisation"), index.find("synchronization"));
    assert_eq!(index.find("paxos <b> ünïcode"), []);
    assert!(Query::new(" ?! ").is_empty());
}

#[test]
fn a_number_is_found_as_a_whole() {
    let index = Index::new();
    assert_eq!(index.first_term("99.9").as_deref(), Some("percentile"));
    let query = Query::new("(3,2,2)");
    assert_eq!(query.count_in("The common choice was (3, 2, 2)."), 1);
    assert_eq!(query.count_in("in strategies 2 and 3, §2.3"), 0);
}

#[test]
fn each_example_and_each_lesson_is_found_once_by_its_title() {
    let index = Index::new();
    for example in RUNS {
        let hits = index.find(example.title());
        assert!(hits.iter().take(3).any(|hit| hit.0 == Place::Example(example)), "{hits:?}");
    }
    for lesson in lessons() {
        let is_lesson =
            |place: &Place| matches!(place, Place::Lesson { name, .. } if *name == lesson.name);
        let hits = index.find(&lesson.title);
        assert_eq!(hits.iter().filter(|hit| is_lesson(&hit.0)).count(), 1, "{}", lesson.title);
    }
}

#[test]
fn a_hit_names_the_step_and_quotes_the_sentence() {
    let place = Place::Lesson { name: "gossip".into(), number: 15, step: 2 };
    let sentence = "At first, each round of gossip roughly doubles the number of informed nodes.";
    assert_eq!(Index::new().find("roughly doubles"), [(place, "Gossip".into(), sentence.into())]);
}

#[test]
fn no_answer_reason_or_tip_is_quoted() {
    let index = Index::new();
    let mut count = 0;
    for listed in lessons() {
        let lesson = dynamo_lessons::named(&listed.name).unwrap().unwrap();
        for step in &lesson.steps {
            let reasons = step.prediction.iter().flat_map(|option| &option.why);
            let paragraphs = step.after.iter().chain(reasons).filter_map(|block| match block {
                Block::Paragraph(text) => Some(text),
                _ => None,
            });
            // The first sentence is enough, and one that is short may also stand elsewhere.
            let texts = paragraphs.chain(&step.hints).map(|text| plain(text));
            for hidden in texts.filter_map(|text| Some(text.split(". ").next()?.to_string())) {
                if hidden.len() > 50 {
                    let entries = format!(
                        "{:?}",
                        index
                            .0
                            .iter()
                            .filter(|entry| entry.title == lesson.title)
                            .collect::<Vec<_>>()
                    );
                    assert!(!entries.contains(&hidden), "{hidden}");
                    count += 1;
                }
            }
        }
    }
    assert!(count > 100, "{count}");
}

#[test]
fn a_step_that_is_looked_up_becomes_progress_only_once_the_reader_acts() {
    let reached = |session: &Session| session.results(session.document.study().unwrap()).step;
    let session = Session::default()
        .reduce(address::asked("#lesson=gossip&step=3&from=search", || 0).unwrap());
    assert_eq!((session.document.study().unwrap().step, reached(&session)), (2, 0));
    assert_eq!(reached(&session.reduce(Action::Read(Reader::GoesOn))), 3);
}
