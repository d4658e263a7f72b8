//! The page itself: its frame, its time, its ways in and out.

texts! {
    /// The page as a whole.
    mod page;

    NAME = "Dynamo Playground";
    RESUMED = "Your last run was restored.";
    changed(title) = "{title} (modified)";
    OPEN_HERE = "Open in the playground";
    run_is_long(most) = "The run has reached the time limit of {most}. Start a new run, or rewind.";
    run_is_full(records, megabytes, known_until) =
        "The run reached the limit of {records} events or {megabytes} MB at {known_until}. Start \
         a new run, or rewind.";
    run_cut_short(stopped, end, records, megabytes) =
        "The run stopped at {stopped} instead of {end}: it reached the limit of {records} events \
         or {megabytes} MB. Nothing after that was played or checked. Use fewer nodes, fewer \
         requests or a shorter run.";
    NOTICE = "Notice";
}

texts! {
    /// The page in a frame of another one.
    mod frame;

    no_option(option) =
        "Dynamo Playground: “{option}” is not an embed option. Valid options: embed, theme=light, \
         theme=dark, controls=all, controls=time, controls=none.";
}

texts! {
    /// The rooms around the stage.
    mod room;

    SELECTED = "Selected";
    STAGE = "Cluster";
    DISMISS = "Dismiss";
}

texts! {
    /// The buttons over the page, and its looks.
    mod header;

    SHARE = "Share";
    RUN_TEXT = "Script";
    HELP = "Help";
    THEME = "Theme";
    KEYS = "Keyboard shortcuts";
    SYSTEM = "system";
    LIGHT = "light";
    DARK = "dark";
}

texts! {
    /// The keys of the keyboard and what they do.
    mod keyboard;

    SPACE = "Space";
    PLAY_OR_PAUSE = "play or pause";
    NEXT = "next event";
    BEFORE = "previous event";
    TO_START = "go to the start";
    BRACKETS = "[ and ]";
    TO_BRANCH = "previous or next branch";
    CTRL_Z = "Ctrl Z";
    UNDO = "undo the last action";
    HELP = "show this help";
    ESC = "Esc";
    CLOSE = "close the open panel";
    TAB = "Tab";
    NEXT_CONTROL = "next control";
    X_THEN_C = "X, then C";
    MARK_AND_CUT = "on the ring: mark nodes or clients, then isolate them";
    UP_DOWN = "↑ and ↓";
    HOME = "Home";
}

texts! {
    /// Files that are opened and saved.
    mod file;

    NOT_TAKEN = "The browser could not save the file.";
    NOT_DRAWN = "The browser could not render the PNG: export the SVG instead.";
    DROP_HERE = "Drop the file to open its run";
    saved_with_branches(name) = "Saved as {name}, with its branches.";
    NOT_SAVED = "The browser could not save the file: open “Script” and copy the script instead.";
    saved(name) = "Saved as {name}.";
    too_large(bytes, most) = "it has {bytes} bytes and the limit is {most}";
    perhaps_saved(name) = "The download of {name} may be blocked by the site that embeds this page.";
    not_opened(name, why) = "{name} cannot be opened: {why}. The current run is unchanged.";
    PICTURE_SVG = "Image (SVG)";
    PICTURE_PNG = "Image (PNG)";
    TRANSCRIPT = "Transcript";
    LOG_FOR_SHIVIZ = "Log for ShiViz";
    UNREADABLE = "the browser could not read it";
}

texts! {
    /// What can be taken along.
    mod share;

    LINK_ABOUT =
        "The link contains the whole run and opens it at the current simulation time. Nothing is \
         uploaded.";
    FILE_ABOUT =
        "The script with all its branches. Open it here, or run it in a terminal with “dynamo \
         run”.";
    EXPORTS_ABOUT =
        "An image of the cluster at the current time, a text transcript of the run, or an event \
         log with vector clocks for ShiViz.";
    long_link(characters) =
        "This link has {characters} characters. Some applications, especially on Windows, \
         truncate links after 2,000. If it does not open, send the file instead.";
    COPIED = "Copied.";
    NOT_COPIED = "The browser did not allow copying: select the text and copy it.";
    LINK = "Link";
    LINK_TO_THIS_RUN = "Link to this run";
    EMBED = "Embed in your page";
    LINE_OF_HTML = "Embed code";
    FILE = "File";
    SAVE_AS_A_FILE = "Save as a file";
    PICTURES_AND_LOGS = "Images and logs";
    COPY = "Copy";
}

texts! {
    /// The card after a fault in the program.
    mod trap;

    TITLE = "The playground has stopped";
    SENTENCE =
        "An internal error occurred. What is stored in “Your work” is safe. To keep any other run, \
         copy the script below before you reload. Please include the script and the error message \
         in a bug report.";
    RELOAD = "Reload";
}

texts! {
    /// What a script of an embedding page hears.
    mod api;

    not_whole(name, most, found) =
        "{name}: expected a whole number from 0 to {most}, found {found}";
    no_branch(name) = "there is no branch {name}; branches() lists them";
    AFTER_TOO_LARGE = "after: too large";
    NOT_ONE_ACT = "expected one action on one line";
}

texts! {
    /// The time bar.
    mod time;

    TIME = "Time";
    TRANSPORT = "Playback controls";
    PAUSE = "Pause";
    PLAY = "Play";
    SPEED = "Speed";
    PLACE_IN_TIME = "Simulation time";
    exactly(time) = "{time} ms after the start";
    EVENT_BACK = "Previous event";
    EVENT_ON = "Next event";
    TO_START = "Go to start";
    AUTOMATIC = "automatic";
}

texts! {
    /// The marks of the time bar.
    mod mark;

    ACT = "action";
}

texts! {
    /// The view of two runs.
    mod compare;

    ACTS_GO_TO = "Apply actions to";
    PART = "Stop comparing";
    COMPARE = "Compare";
    COUNTED = "Totals so far";
    DIFFERS = "Current differences";
    COUNTER = "Metric";
    DIFFERENCE = "Difference";
    WHAT = "Item";
    ALIKE = "Both runs are in the same state.";
    only(name) = "Only in “{name}”";
    more(left_out) = "and {left_out} more";
    since(difference, moment) = "{difference}: go to {moment}, where the runs diverge";
}

texts! {
    /// The search for that.
    mod run_until;

    RUN_UNTIL = "Run until";
    WHAT = "Event";
    WHOSE = "Node";
    ANY_NODE = "at any node";
    RUN = "Run";
    STOP = "Stop";
    with_node(node) = "involving {node}";
    searching(known, bound) = "No match up to {known} of {bound}";
    reached(at, condition, event) = "{at}: {condition}{event}.";
    not_before(bound, condition, run) =
        "No match for “{condition}” up to {bound}. Press “{run}” to search further.";
}

texts! {
    /// What becomes of somebody's acts.
    mod act;

    NOTHING_TO_UNDO = "Nothing to undo.";
    UNDONE = "Last action undone.";
    refused(act, why) = "“{act}” was rejected: {why}. Nothing has changed.";
    does_not_apply(act, why) = "“{act}” does not apply: {why}.";
    unfit(unfit) = "Not applied: expected {unfit}.";
    branch_dropped(name) = "Deleted “{name}”. Undo (Ctrl Z) restores it.";
    too_many_branches(most) = "at most {most} branches (delete one first)";
    too_many_acts(most) = "at most {most} actions in a run";
    branch_name(most) = "a unique branch name of 1 to {most} characters";
    no_longer_apply(count) = {
        1 => "1 later action in this branch no longer applies",
        _ => "{count} later actions in this branch no longer apply",
    };
}

texts! {
    /// Branches.
    mod runs;

    BRANCH_NAME = "Branch name";
    BRANCH_EDIT = "Rename or delete";
    BRANCHES = "Branches";
    BRANCHES_ABOUT = "This run and its branches";
    with(twins, name) = "{twins} with “{name}”";
    RENAME = "Rename";
    DROP = "Delete branch";
    from(time) = "from {time}";
    ORIGINAL = "Original run";
}
