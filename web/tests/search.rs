//! The search, over the same texts as on the page.

use std::sync::LazyLock;

use dynamo_lessons::Act;
use dynamo_lessons::practice::ProblemKind;
use dynamo_session::address;
use dynamo_session::course::progress::lessons;
use dynamo_session::course::search::{self, Correction, Hit, Index, Place, SearchEntry};
use dynamo_session::course::study::Reader;
use dynamo_session::session::{Action, Jump, Session, Touring};
use dynamo_session::tour::chapter::Chapter;
use dynamo_session::tour::examples::RUNS;
use dynamo_sim::script::{COMMANDS, SETTINGS, standard_term};
use regex_lite::Regex;
use strum::VariantArray;

static INDEX: LazyLock<Index> = LazyLock::new(|| Index::new(&article()));

/// The sections of the article, as `web/assets/article-text.js` finds them.
fn article() -> Vec<SearchEntry> {
    let regex = |pattern: &str| Regex::new(pattern).unwrap();
    let page = include_str!("../example/chapter.html");
    let asides = r"(?s)^.*<main>|<figure.*?</figure>|<nav.*?</nav>|<thead.*?</thead>|<footer.*|<strong>The price</strong>";
    let main = regex(asides).replace_all(page, "");
    let main = regex(r"</dt>\s*<dd>").replace_all(&main, ":\t");
    let marked = regex(r#"<h[12](?: id="(\w+)")?>"#).replace_all(&main, "\0$1\n");
    let text = regex("<[^>]*>").replace_all(&marked, "");
    let text = text.replace("&nbsp;", "\u{a0}").replace("&gt;", ">");
    let section = |section: &str| {
        let (id, rest) = section.split_once('\n').unwrap();
        let (title, text) = rest.split_once('\n').unwrap();
        SearchEntry::of_article(id, title, text.trim())
    };
    text.split('\0').skip(1).map(section).collect()
}

/// Such as "term hint", "article repair" or "lesson 4".
fn name(hit: &Hit) -> String {
    let name = match &hit.place {
        Place::Term => format!("term {}", hit.title),
        Place::Article(id) => format!("article {id}"),
        Place::Chapter(chapter) => format!("chapter {}", chapter.number()),
        Place::Lesson { number, .. } => format!("lesson {number}"),
        Place::Practice(kind) => format!("practice {}", kind.name()),
        Place::Example(example) => format!("example {}", example.name),
    };
    name.trim().into()
}

fn names(typed: &str) -> Vec<String> {
    INDEX.find(typed).hits.iter().map(name).collect()
}

fn first_three(typed: &str) -> Vec<String> {
    names(typed).into_iter().take(3).collect()
}

#[track_caller]
fn assert_among_first(typed: &str, place: &str) {
    assert!(first_three(typed).iter().any(|name| name == place), "{typed}: {:?}", names(typed));
}

#[track_caller]
fn assert_first_term(typed: &str, term: &str) {
    assert_eq!(names(typed).first(), Some(&format!("term {term}")), "{typed}: {:?}", names(typed));
}

#[test]
fn four_in_five_of_a_strangers_queries_have_their_answer_among_the_first_three_hits() {
    let lines = include_str!("search/queries.txt").lines().filter(|line| !line.starts_with('#'));
    let mut misses = Vec::new();
    for line in lines.clone() {
        let (typed, answers) = line.split_once(" | ").unwrap();
        let first = first_three(typed);
        if !answers.split(" | ").any(|answer| first.iter().any(|name| name == answer)) {
            misses.push(format!("{typed}: {first:?}"));
        }
    }
    assert!(misses.len() * 5 <= lines.count(), "{misses:#?}");
}

#[test]
fn each_term_is_the_first_hit_for_its_name() {
    for term in dynamo_lessons::glossary().unwrap() {
        assert_first_term(&term.name, &term.name);
    }
}

#[test]
fn the_papers_word_for_a_term_finds_it() {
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
        assert_among_first(typed, &format!("term {term}"));
    }
}

#[test]
fn case_plurals_hyphens_spelling_and_questions_do_not_matter() {
    for (typed, term) in [
        ("  Virtual NODES ", "virtual node"),
        ("anti entropy", "anti-entropy"),
        ("antientropy", "anti-entropy"),
        ("an", "anti-entropy"),
        ("What is a sloppy quorum?", "sloppy quorum"),
        ("how does gossip work", "gossip"),
        ("merk", "Merkle tree"),
        ("hashes", "hash"),
        ("latencies", "latency"),
        ("keys", "key"),
        ("w", "W"),
        ("hand-off", "hinted handoff"),
        ("quorom", "quorum"),
        ("tombstnoe", "tombstone"),
    ] {
        assert_first_term(typed, term);
    }
    assert_eq!(names("synchronisation"), names("synchronization"));
    assert!(!search::has_words(" ?! "));
}

#[test]
fn an_abbreviation_or_another_systems_word_finds_its_term() {
    for (typed, term) in [
        ("LWW", "last write wins"),
        ("clock skew", "last write wins"),
        ("gc-grace", "tombstone"),
        ("gc_grace", "tombstone"),
        ("zombie", "tombstone"),
        ("zombei", "tombstone"),
        ("vnodes", "virtual node"),
        ("p99", "percentile"),
    ] {
        assert_first_term(typed, term);
    }
}

#[test]
fn the_site_has_each_phrase_that_a_synonym_stands_for() {
    let lines = include_str!("../../crates/dynamo-session/src/course/search/synonyms.txt").lines();
    for line in lines.filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let (_, written) = line.split_once('=').expect(line);
        for phrase in written.split(',') {
            assert!(INDEX.has_phrase(phrase), "{phrase}");
        }
    }
}

#[test]
fn each_keyword_of_scripts_finds_something() {
    let commands = COMMANDS.iter().map(|command| standard_term(command.name));
    let settings = SETTINGS.iter().map(|setting| standard_term(setting.name));
    let is_unknown = |keyword: &&str| {
        let found = INDEX.find(keyword);
        found.hits.is_empty() || !found.missing.is_empty() || !found.corrections.is_empty()
    };
    assert_eq!(commands.chain(settings).filter(is_unknown).collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn a_word_that_the_site_lacks_is_named_and_spoils_no_hit() {
    let found = INDEX.find("Merkle tree Zebra");
    assert_eq!(found.missing, ["Zebra"]);
    assert_eq!(found.hits, INDEX.find("merkle tree").hits);

    let correction = Correction { typed: "Quorom".into(), meant: "quorum".into() };
    assert_eq!(INDEX.find("Quorom").corrections, [correction]);

    let found = INDEX.find("<ünïcode> İİİİİİİ 数据库数据库");
    assert_eq!(found.hits, []);
    assert_eq!(found.missing, ["ünïcode", "İİİİİİİ", "数据库数据库"]);
}

#[test]
fn a_number_is_found_as_a_whole() {
    assert_among_first("99.9", "term percentile");
    assert_eq!(names("(3,2,2)")[0], "article practice");
    let hits = INDEX.find("10").hits;
    let pieces = hits.iter().flat_map(|hit| &hit.quote);
    let matches: Vec<_> = pieces.filter(|piece| piece.is_match).collect();
    assert!(!matches.is_empty() && matches.iter().all(|piece| piece.text == "10"), "{matches:?}");
}

#[test]
fn each_example_and_each_lesson_is_found_once_by_its_title() {
    for example in RUNS {
        assert_among_first(example.title(), &format!("example {}", example.name));
    }
    for (index, lesson) in lessons().iter().enumerate() {
        let place = format!("lesson {}", index + 1);
        assert_among_first(&lesson.title, &place);
        assert_eq!(names(&lesson.title).iter().filter(|name| **name == place).count(), 1);
    }
}

#[test]
fn a_chapter_is_found_by_its_subjects_and_practice_by_its_kind() {
    for chapter in Chapter::all() {
        let place = format!("chapter {}", chapter.number());
        assert_among_first(&format!("tour {}", chapter.row().subjects), &place);
        for subject in chapter.row().subjects.split(',') {
            assert!(names(subject).contains(&place), "{subject}: {:?}", names(subject));
        }
    }
    for kind in ProblemKind::VARIANTS {
        assert_among_first(&format!("{} quiz", kind.title()), &format!("practice {}", kind.name()));
    }
}

#[test]
fn the_article_answers_what_is_asked_about_the_paper() {
    for (typed, section, words) in [
        ("How is Dynamo different from Big Table?", "need", "Bigtable"),
        ("byzantine faults", "need", "no authentication"),
        ("why no two-phase commit", "need", "synchronous commit"),
        ("hot keys", "practice", "popular"),
        ("load imbalance at low load", "practice", "imbalance is larger"),
        ("can any node coordinate a write", "replication", "may coordinate"),
        ("higher W rejects writes", "practice", "rejects more"),
    ] {
        let hits = INDEX.find(typed).hits;
        let place = Place::Article(section.into());
        let hit = hits.iter().take(3).find(|hit| hit.place == place);
        assert!(
            hit.is_some_and(|hit| hit.passage().contains(words)),
            "{typed}: {:?} {hit:?}",
            names(typed)
        );
    }
}

#[test]
fn a_hit_names_the_step_and_quotes_the_sentence() {
    let hit = &INDEX.find("roughly doubles").hits[0];
    assert_eq!(hit.place, Place::Lesson { name: "gossip".into(), number: 15, step: 2 });
    let sentence = "At first, each round of gossip roughly doubles the number of informed nodes.";
    assert_eq!(hit.passage(), sentence);
    let by_title = &INDEX.find("gossip").hits[1];
    assert_eq!(by_title.place, Place::Lesson { name: "gossip".into(), number: 15, step: 0 });
}

#[test]
fn words_of_a_lessons_aim_lead_to_the_step_that_has_them() {
    let hits = INDEX.find("vector clock truncation").hits;
    let hit = hits.iter().find(|hit| matches!(hit.place, Place::Lesson { .. })).unwrap();
    assert!(matches!(hit.place, Place::Lesson { step: 1.., .. }), "{hit:?}");
    assert!(hit.passage().contains("runcat") || hit.is_in_conclusion, "{hit:?}");
}

#[test]
fn a_conclusion_is_found_but_not_quoted() {
    let hits = INDEX.find("clock skew").hits;
    let hit = hits.iter().find(|hit| name(hit) == "lesson 11").unwrap();
    assert!(hit.is_in_conclusion && !hit.passage().contains("skew"), "{hit:?}");
}

#[test]
fn a_hit_in_an_answer_quotes_the_question() {
    for (typed, lesson, question) in [
        ("clock skew", "lesson 11", "Your turn: make a later write lose"),
        ("21 hashes", "lesson 13", "How many hashes locate the key?"),
        ("eggs reappeared", "lesson 9", "What does its merged basket contain besides milk?"),
        ("mostly between existing nodes", "lesson 4", "from three nodes to four?"),
    ] {
        let hits = INDEX.find(typed).hits;
        let hit = hits.iter().find(|hit| name(hit) == lesson).expect(typed);
        assert!(hit.is_in_conclusion && hit.passage().ends_with(question), "{hit:?}");
    }
}

#[test]
fn a_quote_names_its_subject() {
    for (typed, section, subject) in [
        ("strongly consistent reads", "descendants", "DynamoDB"),
        ("Multi-Paxos", "descendants", "DynamoDB"),
        ("rows and columns", "descendants", "Cassandra"),
        ("Hadoop", "descendants", "Voldemort"),
        ("opaque values", "need", "Dynamo"),
        ("ACID", "need", "relational database"),
    ] {
        let hits = INDEX.find(typed).hits;
        let hit = hits.iter().find(|hit| hit.place == Place::Article(section.into())).expect(typed);
        assert!(hit.passage().contains(subject), "{}", hit.passage());
    }
}

#[test]
fn a_question_about_consistency_finds_eventual_consistency_first() {
    for typed in ["is dynamo strongly consistent?", "does dynamo offer strong consistency"] {
        assert_first_term(typed, "eventual consistency");
    }
}

#[test]
fn a_question_in_everyday_words_has_its_answer_among_the_first_three_hits() {
    for (typed, place) in [
        ("how does dynamo know a node is dead?", "term failure detection"),
        ("how is a crashed server noticed", "lesson 16"),
        ("is dynamo linearizable", "term eventual consistency"),
        ("how big can a vector clock get?", "term clock truncation"),
        ("is there a maximum size of a vector clock", "term clock truncation"),
        ("which hash function is used for keys", "term hash"),
        ("what hashing algorithm does dynamo use", "term hash"),
        ("how do I pick R and W", "lesson 6"),
        ("how to tune R and W", "lesson 6"),
        ("why not hash mod n", "lesson 4"),
    ] {
        assert_among_first(typed, place);
    }
}

fn is_instruction(hit: &Hit) -> bool {
    let Place::Lesson { name, step, .. } = &hit.place else { return false };
    let lesson = dynamo_lessons::named(name).unwrap().unwrap();
    // The review questions follow the last step.
    let is_exercise = lesson.steps.get(*step).is_none_or(|step| matches!(step.act, Act::Goal(_)));
    is_exercise && !hit.is_in_conclusion
}

#[test]
fn the_instructions_of_exercises_rank_last() {
    let mut count = 0;
    for typed in ["crash a node", "make a put fail", "suspect a node", "wipe disks", "honey"] {
        let instructions: Vec<bool> = INDEX.find(typed).hits.iter().map(is_instruction).collect();
        assert!(instructions.is_sorted(), "{typed}: {:?}", names(typed));
        count += instructions.iter().filter(|is_instruction| **is_instruction).count();
    }
    assert!(count > 0, "an instruction can still be found");
}

fn from_search(hash: &str) -> Session {
    let action = address::asked(&format!("{hash}{}", address::FROM_SEARCH), || 0);
    Session::default().reduce(action.unwrap())
}

#[test]
fn a_step_that_is_looked_up_becomes_progress_only_once_the_reader_acts() {
    let reached = |session: &Session| session.results(session.document.study().unwrap()).step;
    let session = from_search("#lesson=gossip&step=3");
    assert_eq!((session.document.study().unwrap().step, reached(&session)), (2, 0));
    assert_eq!(reached(&session.reduce(Action::Read(Reader::PlaysStep))), 3);
}

#[test]
fn a_chapter_that_is_looked_up_becomes_progress_only_once_the_reader_acts() {
    for chapter in Chapter::all() {
        let session = from_search(&format!("#chapter={}", chapter.name())).reduce(Jump::ToResult);
        assert!(session.has_only_looked(), "{chapter:?}");
        assert!(!session.reduce(Touring::Next).has_only_looked(), "{chapter:?}");
    }
    assert!(!Session::default().reduce(Touring::Chapter(Chapter::Repair)).has_only_looked());
}
