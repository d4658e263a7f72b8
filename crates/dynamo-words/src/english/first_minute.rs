//! The first minute: what this is, writing and reading, what to try next, and the way to everything
//! else.

texts! {
    /// Over everything.
    mod top;

    SHARE = "Share";
    TOOLS = "Tools";
    UNDO = "Undo";
}

texts! {
    /// Writing and reading.
    mod play;

    WRITE_AND_READ = "Write and read";
    CLIENT = "Client";
    VALUE = "Value";
    MORE = "More options";
    PUT = "Put";
    GET = "Get";
    DELETE = "Delete";
    ANSWER = "Response";
    WAITING = "Waiting for a response …";
}

texts! {
    /// A run that tells a story.
    mod watch;

    SEEN = "Summary";
    next(title) = "Next: {title}";
}

texts! {
    /// All tools, in three places.
    mod tool;

    CHANGE = "Change the cluster";
    LOOK = "Inspect";
    RUN = "Files and help";
    FAULTS = "Faults and partitions";
    SETTINGS = "Settings";
    SEARCH = "Find a counterexample";
    LOG = "Log";
    CHECKS = "Checks";
    OPEN = "Open a file";
    SAVE = "Save as a file";
    HELP = "Help and shortcuts";
    BACK = "Tools";
}

texts! {
    /// Lessons.
    mod lesson;

    LESSONS = "Lessons";
    similar(name, near) = "There is no lesson “{name}”. Did you mean {near}?";
    unknown(name) =
        "There is no lesson “{name}”. The page for teachers (?print) lists all lessons.";
    place(step, steps) = "{step} of {steps}";
    back_to(step) = "Back to the lesson, step {step}";
    BACK = "Back";
    NEXT = "Next";
    GO_ON = "See what happens";
    FREE = "Try it yourself";
    SKIP = "Skip to free play";
    PREDICT = "What do you think?";
    RIGHT = "Correct";
    WRONG = "Incorrect";
    HINT = "Give me a tip";
    SHOW = "Show me";
    REACHED = "Goal reached.";
    QUESTIONS = "Review questions";
    ANSWER = "Answer";
    at_step(step) = "step {step}";
    DONE = "done";
    DONE_TITLE = "Lesson complete.";
    SEE = "See an example";
    FORGET = "Reset lesson progress";
}

texts! {
    /// Lessons on paper, and what teachers want to know.
    mod paper;

    PRINT = "Print";
    LINK = "For teachers: handouts, SCORM packages, embeds";
    ANSWERS = "Answers";
    TEACHERS = "Dynamo in an afternoon: for teachers";
    TEACHERS_ABOUT =
        "Each lesson is self-contained and takes about five minutes. Share its link with \
         students, or import its SCORM 1.2 package into Moodle, Canvas or another learning \
         platform as a graded activity. To embed a lesson in your own page, paste this line with \
         the lesson's name:";
    aim(aim) = "Objective: {aim}";
    PLAY = "Play";
    HANDOUT = "Handout";
    PACKAGE = "Package";
}

texts! {
    /// The terms of the field.
    mod glossary;

    GLOSSARY = "Glossary";
}
