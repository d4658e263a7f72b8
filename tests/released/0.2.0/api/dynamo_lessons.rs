//! The public items of `dynamo-lessons` 0.2.0, listed from its rustdoc output.

names! {
    dynamo_lessons: Act Answer Block Chapter Entry Event Goal Inline Lesson MAX_BYTES MAX_STEPS
        MOST_WORDS Problem Question Step Target Term glossary is_lesson named obstacles plain
        problems read_glossary syllabus term terms;
}

variants! {
    dynamo_lessons::Event: Fact{0} Other{0};
    dynamo_lessons::Target: Event{0} Check{0,1};
    dynamo_lessons::Block: Heading{0,1} Paragraph{0} List{is_numbered,items} Quote{0} Code{0,1};
    dynamo_lessons::Inline: Text{0} Code{0} Strong{0} Emphasis{0} Link{to,text} Break;
    dynamo_lessons::Act: Read Until{0} Goal{0};
}

methods! {
    dynamo_lessons::Event: parse first;
    dynamo_lessons::Goal: reached solved;
    dynamo_lessons::Target: parse;
    dynamo_lessons::Term: lesson is;
}

fields! {
    dynamo_lessons::Goal: [target from solution];
    dynamo_lessons::Chapter: [title lessons];
    dynamo_lessons::Entry: [name title aim];
    dynamo_lessons::Term: [name text script event];
    dynamo_lessons::Lesson: [title about script steps questions];
    dynamo_lessons::Step: [line title text prediction act hints after];
    dynamo_lessons::Answer: [text is_right why];
    dynamo_lessons::Question: [text answer];
    dynamo_lessons::Problem: [line text];
}
