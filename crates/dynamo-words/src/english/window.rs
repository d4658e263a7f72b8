//! The page itself: its frame, its time, its ways in and out.

texts! {
    /// What the document says while the program is not there (`index.html`).
    mod document;

    LANGUAGE = "en";
    DESCRIPTION =
        "Amazon's Dynamo, running in your browser: write, read, break the network, and watch \
         every message.";
    LOADING = "Loading. The buttons work in a moment.";
    BROKEN =
        "The playground could not start. It needs a browser from the last two years; a reload \
         may help too.";
    NO_SCRIPT =
        "The Dynamo Playground runs a simulation in your browser: please allow JavaScript.";
}

texts! {
    /// The page as a whole.
    mod page;

    NAME = "Dynamo Playground";
    RESUMED =
        "Your last run is back.";
    changed(title) = "{title}, changed";
    OPEN_HERE = "Open in the playground";
    run_is_long(most) =
        "The run ends here: a run lasts at most {most}. Start a new run, or go back.";
    run_is_full(records, megabytes, known_until) =
        "The run is full: it may have {records} events, or {megabytes} MB of them, and \
         ends at {known_until}. Start a new run, or go back and act earlier.";
    NOTICE = "Notice";
}

texts! {
    /// The page in a frame of another one.
    mod frame;

    no_option(option) =
        "Dynamo Playground: “{option}” is no option of a frame. There are: embed, theme=light, \
         theme=dark, controls=all, controls=time, controls=none.";
}

texts! {
    /// The rooms around the stage.
    mod room;

    SELECTED = "Selected";
    STAGE = "Stage";
    STORY = "What happens";
    DISMISS = "Dismiss";
}

texts! {
    /// The buttons over the page, and its looks.
    mod header;

    SHARE = "Share";
    RUN_TEXT = "Run text";
    HELP = "Help";
    THEME = "Theme";
    KEYS = "Keys";
    SYSTEM = "system";
    LIGHT = "light";
    DARK = "dark";
}

texts! {
    /// What the page is and how it is used.
    mod help;

    WHAT =
        "A cluster as in the Dynamo paper (DeCandia and others, SOSP 2007) runs in this page: \
         real protocol code on simulated machines. Nothing is drawn that it did not do.";
    PLAY =
        "Press Play, or step from event to event. What you do, a put, a crash, a cut, happens \
         at the moment that is shown, in the past as well. An act in the past makes a branch: the \
         same run with one act more, beside the first. “Branches” lists them. “Compare two runs” \
         puts a second run beside this one: change one thing, play, and see how they differ.";
    RUN_UNTIL = "“Time and speed” also plays on to the next event of a kind, such as a hint that is stored.";
    SHARE =
        "Share copies a link that holds the whole run. “Save as a file” writes it with its branches; \
         “Open a file” reads one, and so does dropping it on the page. A reload keeps the run as it \
         is.";
    DARE =
        "“Find a counterexample” plays random runs with your settings until one goes wrong in the \
         way that you choose.";
    HUES =
        "A colour and its letter (A, B, C) stand for one version of the key that is shown.";
    TIME =
        "Messages take milliseconds and hints seconds. Automatic speed slows down near events, \
         and hurries through silence and long loads; “Time and speed” says how fast it runs.";
}

texts! {
    /// The keys of the keyboard and what they do.
    mod keyboard;

    SPACE = "Space";
    PLAY_OR_PAUSE = "play or pause";
    NEXT = "to the next event";
    BEFORE = "to the event before";
    SHIFT_RIGHT = "Shift →";
    NEXT_INTERESTING = "to the next interesting event";
    SHIFT_LEFT = "Shift ←";
    INTERESTING_BEFORE = "to the interesting event before";
    TO_START = "to the start";
    BRACKETS = "[ and ]";
    TO_BRANCH = "to the branch above, to the one below";
    FORK = "compare: a second run beside this one, from here on";
    CTRL_Z = "Ctrl Z";
    UNDO = "undo your last act";
    HELP = "this help";
    ESC = "Esc";
    CLOSE = "close what is open";
    TAB = "Tab";
    NEXT_CONTROL = "to the next control";
    X_THEN_C = "X, then C";
    MARK_AND_CUT = "on the ring: mark a node or client, cut the marked ones off";
    UP_DOWN = "↑ and ↓";
    IN_LADDER = "in the message diagram: to the event above, to the one below";
    PAGES = "Page Up, Page Down";
    SCROLL = "in the message diagram: scroll; the wheel does, too";
    PLUS_MINUS = "+ and −";
    ZOOM = "in the message diagram: zoom; Shift with the wheel does, too";
    HOME = "Home";
    PAGE_UP = "Page Up";
    PAGE_DOWN = "Page Down";
}

texts! {
    /// Files that are opened and saved.
    mod file;

    NOT_TAKEN = "The browser did not take the file.";
    NOT_DRAWN = "The browser did not draw the picture: take the SVG instead.";
    DROP_HERE = "Drop the file to open its run";
    saved_with_branches(name) = "Saved as {name}, with its branches.";
    NOT_SAVED = "The browser did not take the file: open “Run text” and copy the run from there.";
    saved(name) = "Saved as {name}.";
    too_large(bytes, most) =
        "it has {bytes} bytes, and a run has at most {most}";
    perhaps_saved(name) =
        "{name} was handed to your browser, which may keep no files from this page: another page \
         has locked it into a sandbox. If there is no file, copy the text under “Run text”.";
    not_opened(name, why) = "{name} cannot be opened: {why}. The run that is shown stays.";
    PICTURE_SVG = "Picture (SVG)";
    PICTURE_PNG = "Picture (PNG)";
    TRANSCRIPT = "Transcript";
    LOG_FOR_SHIVIZ = "Log for ShiViz";
    UNREADABLE = "the browser could not read it";
}

texts! {
    /// What can be taken along.
    mod share;

    LINK_ABOUT =
        "It carries the whole run that is shown, up to the last act, and opens it at the same \
         place. Nothing is stored anywhere.";
    EMBED_ABOUT = "The stage and the controls alone, in a frame of any size.";
    FILE_ABOUT =
        "The run as text, with all its branches. It opens here again, and “dynamo run” \
         plays it in a terminal.";
    EXPORTS_ABOUT =
        "The stage at this moment as a picture; all that happens as text, in the form of \
         tests/transcripts; every event with a vector clock, for ShiViz.";
    long_link(characters) =
        "This link has {characters} characters. Some programs, on Windows above all, cut links \
         after 2,000: where it does not open, send the file.";
    COPIED = "Copied.";
    NOT_COPIED = "The browser did not allow copying: select the text and copy it.";
    LAST_RUN = "Your last run";
    LAST_RUN_ABOUT = "As you left it in this browser, with its branches.";
    OPEN_ABOUT = "“Open” takes a saved run; so does a file dropped anywhere on this page.";
    LINK = "Link";
    LINK_TO_THIS_RUN = "Link to this run";
    EMBED = "Picture for your own page";
    LINE_OF_HTML = "Line of HTML";
    FILE = "File";
    SAVE_AS_A_FILE = "Save as a file";
    PICTURES_AND_LOGS = "Pictures and logs";
    COPY = "Copy";
}

texts! {
    /// The card after a fault in the program.
    mod trap;

    TITLE = "The playground has stopped";
    SENTENCE =
        "A fault in the program, not in your run, has stopped it. Your run is the text below: \
         copy it, reload, and open it again under “Run text”. A report with this text and the \
         line under it lets us repeat the fault.";
    RELOAD = "Reload";
}

texts! {
    /// What a script of an embedding page hears.
    mod api;

    not_whole(name, most, found) =
        "{name}: expected a whole number from 0 to {most}, found {found}";
    no_branch(name) = "there is no branch {name}; branches() lists them";
    AFTER_TOO_LARGE = "after: too large";
    NOT_ONE_ACT = "expected one act on one line";
    NO_ACT = "expected an act";
}

texts! {
    /// The time bar.
    mod time;

    TIME = "Time";
    time_runs_at(rate) = "Slow motion: time runs at {rate}.";
    TIME_STANDS_STILL = "Time stands still.";
    TRANSPORT = "Transport";
    STEP_BACK = "Step back";
    PAUSE = "Pause";
    PLAY = "Play";
    STEP_FORWARD = "Step forward";
    SPEED = "Speed";
    PLACE_IN_TIME = "Moment";
    NOW = "This moment";
    exactly(time) = "{time} ms after the start";
    STEPS = "Step";
    EVENT_BACK = "Event before";
    EVENT_ON = "Next event";
    MARK_BACK = "Mark before";
    MARK_ON = "Next mark";
    TO_START = "To the start";
    AUTOMATIC = "automatic";
}

texts! {
    /// The marks of the time bar.
    mod mark;

    ACT = "act";
    STORED = "a put succeeds";
    FOUND = "a get succeeds";
    FAILED = "an operation fails";
    CONFLICT = "versions in conflict";
    QUORUM_MISSED = "quorum missed";
    HINT_DELIVERED = "a hint is delivered";
    READ_REPAIR = "read repair";
    KEY_REPAIRED = "a key is repaired";
}

texts! {
    /// The view of two runs.
    mod compare;

    ABOUT =
        "Two runs side by side, at the same moment. Change one thing in one of them, play, and see \
         how they differ.";
    FORK = "Compare with a copy";
    with(name) = "Compare with “{name}”";
    FORKED = "Two runs, still the same. Change one thing, then play: both go on together.";
    NOT_YET = "Copy, not changed yet";
    ACTS_GO_TO = "Acts go to";
    PART = "Stop comparing";
    PART_HINT = "Both stay under “Branches”.";
    COMPARE = "Compare";
    COUNTED = "Counted so far";
    DIFFERS = "How they differ at this moment";
    COUNTER = "Count";
    DIFFERENCE = "Difference";
    WHAT = "What";
    ALIKE = "At this moment both are the same.";
    only(name) = "Only in “{name}”";
    more(left_out) = "and {left_out} more";
    since(difference, moment) = "{difference}: to {moment}, since when they differ";
}

texts! {
    /// The search for that.
    mod run_until;

    RUN_UNTIL = "Run until";
    WHAT = "What happens";
    WHOSE = "Node";
    ANY_NODE = "at any node";
    RUN = "Run";
    STOP = "Stop";
    with_node(node) = "with {node}";
    searching(known, bound) = "Nothing up to {known} of {bound}";
    reached(at, condition, event) = "{at}: {condition}{event}.";
    not_before(bound, condition, run) =
        "Not before {bound}, where this search ends: {condition}. “{run}” looks further from \
         here.";
}

texts! {
    /// What becomes of somebody's acts.
    mod act;

    NOTHING_TO_UNDO = "There is no act of yours to undo.";
    UNDONE = "Undone: back to before your last act.";
    refused(act, why) = "“{act}” was refused: {why}. Nothing has changed.";
    does_not_apply(act, why) = "“{act}” does not apply: {why}.";
    unfit(unfit) = "Not done: enter {unfit}.";
    branch_dropped(name) = "Dropped “{name}”. Undo (Ctrl Z) brings it back.";
    too_many_branches(most) = "at most {most} branches: drop one first";
    too_many_acts(most) = "at most {most} acts in a run";
    branch_name(most) = "a name of 1 to {most} characters that no other branch has";
    no_longer_apply(count) = {
        1 => "1 later act in this branch no longer applies",
        _ => "{count} later acts in this branch no longer apply",
    };
}

texts! {
    /// Branches and the gallery.
    mod runs;

    BRANCH_NAME = "Name of the branch";
    BRANCH_EDIT = "Rename or drop";
    BRANCHES = "Branches";
    BRANCHES_ABOUT = "This run and its branches";
    with(twins, name) = "{twins} with “{name}”";
    RENAME = "Rename";
    DROP = "Drop";
    from(time) = "from {time}";
    ORIGINAL = "Original run";
}
