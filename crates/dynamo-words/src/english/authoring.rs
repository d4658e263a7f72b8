//! Editing and publishing a lesson.

texts! {
    /// The lesson editor and its downloads.
    mod author;

    EDIT = "Edit lesson";
    ABOUT = "A lesson is Markdown with a script. Apply plays it, and Share then publishes it.";
    SOURCE = "Lesson in Markdown";
    PREVIEW = "Preview";
    LESSON_ABOUT =
        "Each file contains the whole lesson. The HTML file works offline, and the SCORM package \
         reports a grade to a learning platform.";
    LINK_ABOUT = "The link opens the whole lesson at the current step. Nothing is uploaded.";
    HTML = "HTML file";
    SCORM = "SCORM package";
    too_long(characters, most) =
        "This lesson is too long for a link: it needs {characters} characters, and the limit is \
         {most}. Use Share to download it as an HTML file.";
    NOT_PACKAGED =
        "The page could not read its own files. Check your connection, open the playground in its \
         own tab from a web server, and try again.";
}

texts! {
    /// Attempts at an exercise, and exercises that cannot be solved.
    #[doc(hidden)]
    mod exercise;

    START_OVER = "Start over";
    REWOUND = "Returned to the start of the exercise, because it cannot be solved from that time.";
    not_published(problem) = "Edit the lesson before you publish it: {problem}";
}
