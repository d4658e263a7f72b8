//! What the cards of a merge say.

use super::*;

const CART: &str = "milk, tea | milk, tea, jam | milk";
const PROFILE: &str = "{'user':'kai','city':'Oslo','likes':7,'items':['milk','tea'],'tags':[]} \
    | {'user':'kai','city':'Lima','likes':8,'items':['milk','tea'],'tags':[]} \
    | {'user':'kai','city':'Oslo','likes':8,'items':['milk'],'tags':[]}";

/// A line across all cards, with what can be chosen in brackets, and then its warnings.
fn printed(line: &CardLine) -> String {
    let phrase = |phrase: &Option<Phrase>| {
        let Phrase { before, value, after, note, .. } = phrase.clone().unwrap_or_default();
        let value = if line.is_choice { format!("[{value}]") } else { value };
        format!("{before}{value}{after} {note}").trim_end().to_string()
    };
    let cards = line.sides.iter().chain([&line.result]).map(phrase).join(" | ");
    let warnings = line.warnings.iter().map(|warning| format!(" ! {}", warning.label)).join("");
    format!("{}{cards}{warnings}", "  ".repeat(line.depth))
}

fn cards(values: &str, draft: &Draft) -> Vec<String> {
    fork(values, draft).lines(draft).iter().map(printed).collect()
}

#[test]
fn a_line_shows_the_item_itself_and_the_result_fills() {
    let draft = Draft::default();
    assert_eq!(
        cards(CART, &draft),
        [
            "milk | milk | milk",
            "[tea] | [no tea] removed | [tea?]",
            "[jam] added | [no jam] | [jam?]"
        ]
    );
    assert_eq!(fork(CART, &draft).open_rows(&draft).as_deref(), Some("2 rows are open: tea, jam."));
    assert_eq!(
        cards(PROFILE, &by(Union)),
        [
            "user: kai | user: kai | user: kai",
            "city: [Lima] was Oslo | city: [Oslo] | city: [choose or type]",
            "likes: [8] +1 | likes: [8] +1 | likes: [8] ! Add up the changes",
            "items: | items: | items:",
            "  milk | milk | milk",
            "  [tea] | [no tea] removed | [tea] ! Leave it out",
            "tags: | tags: | tags:",
        ]
    );
}

#[test]
fn words_that_differ_are_read_in_their_sentence_or_line() {
    let first = |values| {
        let lines = cards(values, &Draft::default());
        lines.iter().filter_map(|line| line.split(" | ").next()).join(" / ")
    };
    assert_eq!(
        first(
            "| Hi. Meet at 9:30, in room 4 today. Bye. | Hi. Meet at 9:45, in room 5 today. Bye."
        ),
        "Hi. / Meet at [9:30], / in room [4] today. / Bye."
    );
    assert_eq!(
        first("| web:\n  replicas: 3\n  port: 80\n  tls: on | web:\n  replicas: 5\n  port: 80"),
        "web: /   replicas: [3] /   port: 80 /   [tls: on]"
    );
}

#[test]
fn each_card_has_the_whole_of_a_text() {
    let words = [" a", " bé", ".", ",", "\n", "\n  c", " 9:30", "。", "茶"];
    let ink = |text: &str| text.replace([' ', '\n', '␣', '↵'], "");
    for seed in dynamo_seeds::seeds(300) {
        let draw = |at: (u8, u8), end| random(seed, "word", &at, end) as usize;
        let texts = [1, 2, 3].map(|version| {
            let source = |at| if draw((version + 3, at), 6) == 0 { version } else { 0 };
            format!("So: {}", (0..14).map(|at| words[draw((source(at), at), 9)]).join(""))
        });
        let draft = by(Keep(0)).matching("", plain::WORDS);
        let lines = fork(&texts.join("|"), &draft).lines(&draft);
        for (card, text) in [&texts[1], &texts[2], &texts[1]].into_iter().enumerate() {
            let phrases =
                lines.iter().flat_map(|line| line.sides.get(card).unwrap_or(&line.result));
            let shown = phrases.map(Phrase::text).join("").replace("(nothing)", "");
            assert_eq!(ink(&shown), ink(text), "seed {seed}");
        }
    }
}

#[test]
fn long_common_runs_fold_but_not_the_headings_of_a_difference() {
    let value = |n| format!("{{'a':1,'b':[1,2],'c':3,'d':{{'e':1,'f':['x','{n}']}},'g':1}}");
    let draft = Draft::default();
    let lines = fork(&format!("| {} | {}", value(1), value(2)), &draft).lines(&draft);
    assert_eq!(folds(&lines).into_iter().flatten().collect_vec(), [1, 2, 3, 4]);
    let lists = lines.iter().filter(|line| line.list.is_some());
    assert_eq!(lists.map(printed).collect_vec(), ["  f: | f: | f:"]);
}

#[test]
fn without_the_ancestor_no_card_says_what_changed() {
    for values in [CART, PROFILE, "tea | | tea, jam", "Call me now. | Call me. | Text me now."] {
        for (is_exercise, rule) in [false, true].into_iter().cartesian_product([Keep(0), Keep(1)]) {
            let draft = Draft { hides_ancestor: !is_exercise, ..by(rule) };
            for line in Comparison::of(&ancestry(values), &draft, is_exercise).lines(&draft) {
                assert!(line.sides.iter().flatten().all(|side| side.note.is_empty()), "{values}");
                assert!(line.total.is_none() && (!is_exercise || line.warnings.is_empty()));
                for Warning { sentence, .. } in line.warnings {
                    assert!(!["added", "removed", "was"].iter().any(|it| sentence.contains(it)));
                }
            }
        }
    }
}

#[test]
fn a_remedy_inside_a_deleted_value_restores_that_value() {
    let (values, draft) = ("tea | | tea, jam", by(Keep(0)));
    assert_eq!(
        cards(values, &draft),
        ["[key deleted] | [key kept] | [key deleted]", " | tea | ", " | jam added |  ! Use c2’s"]
    );
    let restored = fork(values, &draft).choose(&draft, 2, 1);
    assert!(outcome(values, &restored).starts_with("tea, jam |"));
}

#[test]
fn the_fields_of_a_changed_line_stand_under_its_first_field() {
    assert_eq!(
        cards("id,to\nAda,Rome | id,to\nAda,Oslo | id,to\nAda,Rome\nBob,Ely", &by(ThreeWay)),
        [
            "id,to | id,to | id,to",
            "Ada: | Ada: | Ada:",
            "  field 1: Ada | field 1: Ada | field 1: Ada",
            "  field 2: [Oslo] was Rome | field 2: [Rome] | field 2: [Oslo]",
            "[no Bob,Ely] | [Bob,Ely] added | [Bob,Ely]",
        ]
    );
}

#[test]
fn the_result_card_lists_items_in_the_order_in_which_they_are_stored() {
    for values in [
        "2 apples, bread, coffee | 3 apples, bread, coffee | 2 apples, coffee, soap",
        "milk | milk, tea | milk, bread",
        "a, b, c | c, a, b | a, d, b, c",
        "['a','b','c'] | ['x','b','c'] | ['a','y','c']",
    ] {
        for rule in [Keep(0), Keep(1), Union, ThreeWay] {
            let comparison = fork(values, &by(rule));
            let choices = (0..comparison.rows().len()).cartesian_product(0..2);
            let drafts = choices.map(|(row, column)| comparison.choose(&by(rule), row, column));
            for draft in drafts.chain([by(rule)]) {
                let Ok(Some(stored)) = comparison.text(&draft) else { continue };
                let results = comparison.lines(&draft).into_iter().filter_map(|line| line.result);
                let items =
                    results.filter(|it| it.wording == Wording::Literal && it.before != "order: ");
                let stored = stored.split(',').map(|item| item.trim_matches([' ', '[', ']', '"']));
                assert_eq!(items.map(|item| item.value).collect_vec(), stored.collect_vec());
            }
        }
    }
}

#[test]
fn a_placeholder_stands_apart_from_the_words_around_it() {
    assert_eq!(
        cards("| Bring a pen. | Bring a pen, please.", &Draft::default()),
        ["Bring a pen [(nothing)]. | Bring a pen[, please]. | Bring a pen [choose or type]."]
    );
    assert_eq!(
        cards("| 我喝茶 | 我喝绿茶", &by(Keep(1))),
        ["我喝 [(nothing)] 茶 | 我喝[绿]茶 | 我喝[绿]茶"]
    );
}

/// The user's own text on the card of a sibling, without the row of the order.
fn listed(lines: &[CardLine], column: usize) -> Vec<String> {
    let phrases = lines.iter().filter_map(|line| line.sides[column].as_ref());
    let own = phrases.filter(|it| it.wording == Wording::Literal && it.before != "order: ");
    own.map(Phrase::text).collect()
}

#[test]
fn a_card_lists_its_items_in_its_own_order() {
    let chores = "['wash','dry','fold','pack'] | ['dry','wash','fold','pack'] \
        | ['wash','fold','dry','pack']";
    assert_eq!(
        cards(chores, &Draft::default())[..4],
        ["dry | wash | dry", "wash | fold | wash", "fold | dry | fold", "pack | pack | pack"]
    );
    // A choice stays in one line.
    assert_eq!(
        cards("a, b | a, x, b | b, a", &by(Keep(0)))[..3],
        ["a | b | a", "[x] added | [no x] | [x]", "b | a | b"]
    );
    let records = "{'l':[{'id':1,'n':1},{'id':2,'n':1}]} | {'l':[{'id':1,'n':5},{'id':2,'n':1}]} \
        | {'l':[{'id':2,'n':7},{'id':1,'n':1}]}";
    let lines = fork(records, &Draft::default()).lines(&Draft::default());
    assert_eq!(listed(&lines, 0), ["l:", "1:", "id: 1", "n: 5", "2:", "id: 2", "n: 1"]);
    assert_eq!(listed(&lines, 1), ["l:", "2:", "id: 2", "n: 7", "1:", "id: 1", "n: 1"]);
}

#[test]
fn every_card_keeps_its_order_under_every_rule() {
    for seed in dynamo_seeds::seeds(200) {
        let list = |version: u64| {
            let items = ["a", "b", "c", "d", "e", "f"].into_iter();
            let kept = items.filter(|it| *it == "a" || random(seed, "kept", &(version, it), 4) > 0);
            kept.sorted_by_key(|it| random(seed, "rank", &(version, it), 3)).collect_vec()
        };
        let lists = (0..3 + seed % 2).map(list).collect_vec();
        let values = lists.iter().map(|list| list.join(", ")).join(" | ");
        for draft in [Draft::default(), by(Keep(1)), by(Union), by(ThreeWay), typed("f, z, a")] {
            let draft = draft.matching("", Whole);
            let comparison = fork(&values, &draft);
            let lines = comparison.lines(&draft);
            for (column, own) in lists[1..].iter().enumerate() {
                assert_eq!(listed(&lines, column), *own, "{values}");
            }
            let results = |lines: &[CardLine]| {
                lines
                    .iter()
                    .filter_map(|it| Some((it.row, it.result.as_ref()?.text())))
                    .collect_vec()
            };
            assert_eq!(results(&lines), results(&comparison.lines_of_result(&draft)), "{values}");
        }
    }
}

#[test]
fn reordered_items_are_not_folded_as_equal_rows() {
    let draft = Draft::default();
    let lines = fork("| a, b, c, d, e, f | f, e, d, c, b, a", &draft).lines(&draft);
    assert_eq!(folds(&lines), []);
}
