//! Ordinary Markdown works in a lesson.

use dynamo_lessons::{Block, Inline, Lesson, LessonStep};

const START: &str = "```dynamo\ndynamo 1\nsetup nodes=3\n```\n## Step\n";

fn step(text: &str) -> LessonStep {
    let parse = |text: String| text.parse::<Lesson>().expect("a lesson").steps.remove(0);
    let text = format!("# Title\n{START}{text}\n");
    assert_eq!(parse(text.replace('\n', "\r\n")), parse(text.clone()));
    assert_eq!(parse(text.replace('\n', "\r")), parse(text.clone()));
    parse(text)
}

fn paragraph(text: &str) -> Block {
    Block::Paragraph(vec![Inline::Text(text.into())])
}

#[test]
fn front_matter_can_give_the_title_and_keeps_line_numbers() {
    let lesson: Lesson =
        format!("\u{feff}---\r\ntitle: \"Übung\"\r\n---\r\n{START}").parse().unwrap();
    assert_eq!((lesson.title.as_str(), lesson.steps[0].line), ("Übung", 8));
}

#[test]
fn unicode_spaces_after_markers_and_cr_line_ends_change_nothing() {
    let text = format!("#_Title\n{START}a\n##_Two\n1._b\n\n-_[_]_no\n-_[x]_yes\n__-_why\n\n>_c\n");
    let expected: Lesson = text.replace('_', " ").parse().unwrap();
    assert_eq!((expected.steps.len(), expected.steps[1].prediction.len()), (2, 2));
    for space in ["\u{a0}", "\u{202f}", "\u{3000}"] {
        for end in ["\n", "\r\n", "\r"] {
            let text = text.replace('_', space).replace('\n', end);
            assert!(dynamo_lessons::is_lesson(&text), "{text:?}");
            assert_eq!(text.parse().as_ref(), Ok(&expected), "{text:?}");
        }
    }
    for kept in ["10\u{a0}ms", "Why\u{a0}?"] {
        assert_eq!(step(kept).text, [paragraph(kept)]);
    }
}

#[test]
fn comments_are_hidden_everywhere_but_in_code() {
    for text in [
        "a <!-- secret --> b",
        "<!-- one\n\n## secret\n--> b",
        "### a <!-- secret -->",
        "*a <!-- secret -->*",
        "- [x] a <!-- secret -->\n- [ ] b",
        "| a <!-- secret --> |\n|-|",
        "<details><summary>a</summary><!-- secret --></details>",
        "<!-- secret, never closed",
    ] {
        assert!(!format!("{:?}", step(text)).contains("secret"), "{text}");
    }
    assert!(format!("{:?}", step("`<!-- shown -->`")).contains("shown"));
}

#[test]
fn details_work_in_every_layout() {
    for text in [
        "<details><summary>Antwort</summary>Ja</details>",
        "<DETAILS open>\n<summary>Antwort</summary>\n\nJa\n\n</details>",
        "Warum? <details><summary>Antwort</summary>Ja</details>",
        "<details><summary>Antwort</summary>\n\nJa\n\n## Next step",
    ] {
        let last = step(text).text.pop().expect(text);
        let expected = Block::Details { summary: "Antwort".into(), body: vec![paragraph("Ja")] };
        assert_eq!(last, expected, "{text}");
    }
}

#[test]
fn a_list_keeps_its_first_number_and_options_may_have_blank_lines() {
    assert!(matches!(step("3. a").text[0], Block::List { start: Some(3), .. }));
    let options = step("- [ ] a\n\n- [x] b").prediction;
    assert_eq!(options.iter().map(|it| it.is_right).collect::<Vec<_>>(), [false, true]);
}

#[test]
fn a_link_cannot_run_a_script() {
    for url in ["javascript:x", "JavaScript:x", "< java&#9;script:x>", "data:text/html,x"] {
        assert_eq!(step(&format!("[a]({url})")).text, [paragraph("a")], "{url}");
    }
}

#[test]
fn deeply_nested_html_is_read_without_overflowing_the_stack() {
    for tag in ["<details>", "<!<!---->--", "<details>> "] {
        assert_eq!(step(&tag.repeat(8_000)).title, "Step");
    }
}
