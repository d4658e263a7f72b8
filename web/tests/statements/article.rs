//! The article's figures, for more choices than a browser has time for.

use dynamo_session::address::options::with_options;
use dynamo_session::course::topics::topics;
use dynamo_session::host::RequestResult;
use dynamo_session::host::queue::{Next, Queue};
use dynamo_session::session::Session;
use dynamo_web::risks::quorums::drawing;
use itertools::Itertools;

use super::{parts, read};
use crate::integration::driver::{caption, opened, shown};

const ARTICLE: &str = include_str!("../../example/chapter.html");

/// Plays the lines of a button, and returns the result of its request.
fn press(session: &mut Session, lines: &str) -> Option<RequestResult> {
    let mut queue = Queue::default();
    queue.push(session, lines).expect(lines);
    loop {
        match queue.advance(session, false).expect("the call ends") {
            Next::Show(next) => *session = *next,
            Next::Settle(results) => return results.expect(lines).pop(),
            Next::Read | Next::Switched => {}
        }
    }
}

#[test]
fn the_quorums_drawing_agrees_with_the_read_for_every_r_and_w() {
    let pattern = r#"<figure id="quorum"*data-queue="get *"*script='*'"#;
    let [_, get, _, script] = parts(ARTICLE, pattern).expect("the figure");
    let text = |session: &Session| read(&drawing(&shown(session, session.playhead()), true));
    for (r, w, is_n1_down) in itertools::iproduct!(1..=3, 1..=3, [false, true]) {
        let script = script.replace("r=2 w=2", &format!("r={r} w={w}"));
        let mut session = with_options(opened(&script), "#t=end");
        let promise = match (r, w) {
            (_, 3) => "> 3, but the put timed out",
            _ if r + w > 3 => "> 3, so the two always meet",
            _ => "≤ 3, so the get can miss the put",
        };
        let before = text(&session);
        assert!(before.contains(&format!("{w} + {r} {promise}")), "{before}");

        if is_n1_down {
            press(&mut session, "crash n1");
        }
        let result = press(&mut session, &format!("get {get}")).expect("a result");
        let after = text(&session);
        // n3 coordinates, and its own reply is the first.
        let expected: &[&str] = match r {
            1 => &["milk"],
            3 if is_n1_down => &[],
            _ => &["milk, tea"],
        };
        assert_eq!(result.values, expected, "{after}");
        assert_eq!(after.contains("The get failed"), result.outcome != "ok", "{after}");
        assert_eq!(after.contains("The put timed out: 2 of W = 3"), w == 3, "{after}");
        assert_eq!(after.contains("n3A→B"), r < 3 || !is_n1_down, "{after}");
        let has_met = after.contains("the two met in");
        assert!(!has_met || result.values == ["milk, tea"], "{after}");
        assert!(has_met || r + w <= 3 || w == 3 || result.outcome != "ok", "{after}");
    }
}

#[test]
fn a_node_joins_the_ring_with_every_number_of_tokens() {
    let [_, controls, script] =
        parts(ARTICLE, r#"<figure id="ring"*<select*script='*'"#).expect("the figure");
    let choices: Vec<_> = controls.lines().filter_map(|it| parts(it, r#"value="*""#)).collect();
    assert_eq!(choices.len(), 4);
    let spreads = choices.iter().map(|[tokens]| {
        let script = script.replace("tokens=1 ", &format!("tokens={tokens} "));
        let mut session = with_options(opened(&script), "#t=end&mode=keys");
        let state = shown(&session, session.playhead());
        let placement = state.run.placement(&state.view, None).clone();
        assert!(placement.rebalance.is_none(), "nothing has moved before the join");
        press(&mut session, "join n6");
        assert!(caption(&session).starts_with("n6 got"), "{}", caption(&session));
        let loads = || state.view.nodes.keys().map(|node| placement.inventory.load(*node).keys);
        loads().max().unwrap_or(0) - loads().min().unwrap_or(0)
    });
    let spreads: Vec<u32> = spreads.collect();
    assert!(spreads[3] < spreads[0], "the text says that keys spread more evenly: {spreads:?}");
}

#[test]
fn the_quorums_figure_has_fallbacks_once_its_quorum_is_sloppy() {
    let [_, script] = parts(ARTICLE, r#"<figure id="quorum"*script='*'"#).expect("the figure");
    let mut session = with_options(opened(script), "#t=end");
    let result = press(&mut session, "crash n1 n2\nset mode=sloppy\nput basket jam via n3");
    assert_eq!(result.expect("a result").outcome, "ok");
}

#[test]
fn the_script_of_the_figures_knows_every_field_of_a_setup() {
    let [list] = parts(include_str!("../../example/article.js"), "const SETTINGS = `*`").unwrap();
    let fields = dynamo_sim::script::SETTINGS.iter().filter(|spec| spec.field.is_some());
    let expected = fields.flat_map(|spec| spec.keywords()).chain(["sloppy"]);
    assert_eq!(list.split_whitespace().sorted().collect_vec(), expected.sorted().collect_vec());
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
