//! Every block of a lesson file is used or reported.

use std::collections::BTreeSet;

use dynamo_lessons::{Act, Block, Lesson, obstacles, plain, warnings};

use super::{all_lessons, folder, source};

fn slip(name: &str) -> String {
    std::fs::read_to_string(folder().join(format!("../tests/cases/slips/{name}.md"))).expect(name)
}

fn opened(text: &str) -> Lesson {
    let lesson = text.parse().expect(text);
    assert_eq!(obstacles(&lesson), []);
    lesson
}

#[track_caller]
fn assert_warns(text: &str, line: usize, remedy: &str) {
    opened(text);
    let all = warnings(text);
    assert!(
        all.iter().any(|warning| warning.line == line && warning.text.contains(remedy)),
        "{all:?}\n{text}"
    );
}

#[test]
fn unambiguous_slips_are_accepted() {
    for (name, tips) in [("tips-as-list", "Press Get.|Really."), ("until-first", "Press Get.")] {
        let step = opened(&slip(name)).steps.remove(0);
        assert!(matches!(step.act, Act::Goal(_)));
        assert_eq!(step.hints.iter().map(|tip| plain(tip)).collect::<Vec<_>>().join("|"), tips);
        assert_eq!(warnings(&slip(name)), []);
    }
}

#[test]
fn other_slips_are_reported_and_renumber_nothing() {
    assert_warns(&slip("require-typo"), 22, "Mark it `dynamo-require`");
    assert_warns(&slip("two-predictions"), 16, "its own `##` heading");
    assert_warns(&slip("two-question-sections"), 16, "Move them");
    assert_eq!(opened(&slip("two-predictions")).steps.len(), 1);
    let questions = opened(&slip("two-question-sections")).questions;
    assert_eq!(plain(&questions[0].options[0].text), "right TWO");
}

#[test]
fn slips_inside_a_block_are_reported_with_their_line() {
    let start = "# T\n```dynamo\ndynamo 1\nat 2s c1 put k v\n```\n## Step\n";
    for (text, line, remedy) in [
        ("```dynamo\nuntil ended-ok\ngoal ended-ok\n```", 9, "`goal` line"),
        ("```dynamo\nuntil 1s\ngoal nonsense\n```", 9, "`goal` line"),
        ("```dynamo\ngoal ended\nfrom 1s\nfrom 2s\n```", 9, "Delete one"),
        ("```dynamo-view\nmode key\nmode keys\n```", 8, "Delete one"),
        ("```dynamo-view\nreplicas\nsolution 3\n```", 9, "earlier exercise"),
        ("```dynamo-view\nreplicas\ncompare mode=strict\n```", 9, "`traffic`"),
        ("```\nuntil ended\n```", 7, "Mark it"),
        ("- [x] a\n- [ ] b\n  ```dynamo\n  until ended\n  ```", 7, "outside any list"),
        ("- [x] a\n- [x ] b", 7, "Begin it"),
        ("##Next", 7, "a space"),
        ("<!-- note\n## Next", 7, "`-->`"),
        ("## Questions\n- Why?\n  - [ ] a\n  - [ ] b", 8, "`[x]`"),
    ] {
        assert_warns(&format!("{start}{text}\n"), line, remedy);
    }
    assert_eq!(warnings(&format!("{start}```json\n1\n```\n```\nx = 1\n```\n")), []);
}

#[test]
fn a_slip_is_not_accepted_if_the_file_would_no_longer_open() {
    let text = "# T\n```dynamo\ndynamo 1\nat 2s c1 put k v via n1\n```\n\
        ## A\n```dynamo\nuntil 1s\ngoal crashed\nsolution at 1s crash n1\n```\n\
        ## B\n```dynamo\nuntil ended-ok\n```\n";
    assert_warns(text, 9, "`goal` line");
}

/// What reaches a student: the text, and the numbers of options, views, actions and requirements.
#[derive(Debug, PartialEq)]
struct Effect {
    text: String,
    counts: [usize; 4],
}

fn effect(lesson: &Lesson) -> Effect {
    let prose = |blocks: &[Block]| {
        let shown = blocks.iter().filter(|block| !matches!(block, Block::Code(..)));
        format!("{:?}", shown.collect::<Vec<_>>())
    };
    let mut text = format!("{} {}", lesson.title, prose(&lesson.about));
    let [mut options, mut views, mut actions, mut requirements] = [0; 4];
    for step in &lesson.steps {
        text += &format!(" {} {:?} {:?}", step.title, step.prediction, step.hints);
        let blocks = [&step.text[..], &step.after].concat();
        text += &prose(&blocks);
        options += step.prediction.len();
        views += usize::from(step.view.is_some());
        actions += usize::from(step.act != Act::Read);
        if let Act::Goal(goal) = &step.act {
            requirements += goal.requirements.lines().count();
        }
    }
    for question in &lesson.questions {
        text += &format!(
            "{}{:?}{}",
            prose(&question.prompt),
            question.options,
            prose(&question.answer)
        );
        options += question.options.len();
    }
    Effect { text, counts: [options, views, actions, requirements] }
}

fn words(text: &str) -> BTreeSet<&str> {
    text.split(|letter: char| !letter.is_alphabetic()).collect()
}

/// The effect of a file about which its author is told nothing.
fn unreported(blocks: &[&str]) -> Option<Effect> {
    let text = blocks.join("\n\n");
    warnings(&text).is_empty().then(|| text.parse().ok())?.as_ref().map(effect)
}

#[test]
#[ignore = "slow"]
fn slips_that_move_double_or_misspell_a_block_lose_nothing_silently() {
    for (number, (name, lesson)) in all_lessons().enumerate() {
        let (text, whole) = (source(&name), effect(&lesson));
        assert_eq!(warnings(&text), [], "{name}");
        let shown = &words(&whole.text) & &words(&text);
        let blocks: Vec<&str> = text.trim().split("\n\n").collect();
        for (index, block) in blocks.iter().enumerate() {
            let mut doubled = blocks.clone();
            doubled.splice(index..index, [*block, "<!-- -->"]);
            assert_ne!(unreported(&doubled).as_ref(), Some(&whole), "{name}, doubled:\n{block}");

            let assert_kept = |changed: &[&str], how: &str| {
                let Some(now) = unreported(changed) else { return };
                let lost = &shown - &words(&now.text);
                assert!(
                    lost.is_empty() && now.counts == whole.counts,
                    "{name}, {how}, {lost:?}:\n{block}"
                );
            };
            let places = [2, index.saturating_sub(3), index + 1, index + 5, blocks.len()];
            for to in
                dynamo_seeds::seeds(1).map(|seed| places[(seed as usize + number) % places.len()])
            {
                let mut moved = blocks.clone();
                moved.remove(index);
                moved.insert(to.min(moved.len()), block);
                assert_kept(&moved, &format!("moved to {to}"));
            }
            for (right, wrong) in [
                ("```dynamo", "```dynmao"),
                ("```dynamo-", "```dynamo "),
                ("```dynamo-", "```"),
                ("-view", "-views"),
                ("## Questions", "## Qestions"),
                ("## ", "##"),
                ("[x]", "[y]"),
                ("> ", "> - "),
            ] {
                if block.contains(right) {
                    let (misspelled, mut changed) = (block.replace(right, wrong), blocks.clone());
                    changed[index] = &misspelled;
                    assert_kept(&changed, wrong);
                }
            }
        }
    }
}
