//! What a new user learns from the program itself.

use dynamo_sim::script::{COMMANDS, SETTINGS};
use dynamo_sim::{Script, Setup};

use super::dynamo;

#[test]
fn the_scripts_in_the_help_run_without_a_rejected_line() {
    let help = dynamo(&["--help"], "").1;
    let scripts: Vec<_> = help.split("\n\n").filter(|block| block.starts_with("    ")).collect();
    assert_eq!(scripts.len(), 2);
    for script in scripts {
        let (code, output, error) = dynamo(&["check", "-"], script);
        assert!(code == 0 && !output.contains("” was rejected"), "{output}{error}");
    }
}

#[test]
fn the_lists_of_commands_and_settings_are_complete_and_valid() {
    let commands = dynamo(&["commands"], "").1;
    assert!(COMMANDS.iter().all(|spec| commands.contains(spec.example())));
    for line in commands.lines().filter(|line| !line.starts_with(' ')) {
        format!("dynamo 1\n{line}").parse::<Script>().expect(line);
    }
    assert!(commands.contains("isolate n3"));
    let settings = dynamo(&["settings"], "").1;
    let headings = settings.lines().filter(|line| !line.starts_with(' '));
    let defaults: Vec<_> = headings.filter_map(|line| line.split_once("  (")).collect();
    assert_eq!(defaults.len(), SETTINGS.len());
    for (default, places) in defaults {
        for place in places.trim_end_matches(')').split(" or ") {
            let script: Script = format!("{place} {default}").parse().expect(default);
            assert_eq!(script.setup, Setup::default(), "{default}");
        }
    }
}

#[test]
fn the_legend_has_the_marks_of_a_transcript() {
    let legend = dynamo(&["run", "--help"], "").1;
    let transcript = dynamo(&["run", "-"], "crash n1\nrestart n1\nput basket a\ndelete basket").1;
    for mark in ["  >  ", "c1 =", " -> ", "n1  !", "n1  =", "n1  x", "n1  +", "†"] {
        assert!(legend.contains(mark) && transcript.contains(mark), "{mark}");
    }
}

#[test]
fn check_names_lines_that_were_rejected_or_never_ran() {
    for arguments in [&["check", "-"][..], &["check", "-", "--json"]] {
        let (code, output, _) = dynamo(arguments, "put x 1\nc2 delete x\nget x\nuntil 5s");
        assert_eq!(code, 0);
        assert!(output.contains("“at 3s c2.1 delete x” was rejected: the client"), "{output}");
        assert_eq!(output.matches("“at 6s c1.2 get x” had no effect").count(), 1, "{output}");
    }
}

#[test]
fn a_file_in_place_of_a_subcommand_gets_a_tip() {
    let (code, _, error) = dynamo(&["basket.txt"], "");
    assert!(code == 2 && error.contains("`dynamo explain basket.txt`"), "{error}");
    assert!(dynamo(&["chek"], "").2.contains("'check'"));
}

#[test]
fn run_refuses_a_doubtful_line_and_warns_of_rejected_ones_only_on_standard_error() {
    for arguments in [&["run", "-"][..], &["run", "-", "--json"]] {
        let (code, _, error) = dynamo(arguments, "put k =v");
        assert!(code == 2 && error.contains("expected `put k v`"), "{error}");
        let (code, output, error) =
            dynamo(arguments, "put k v\nrestart n1\nc2 delete k\nget k r=4");
        assert_eq!((code, error.matches("” was rejected").count()), (0, 3), "{error}");
        assert!(!output.contains("” was rejected"));
    }
}

#[test]
fn slow_links_get_one_piece_of_advice_that_works() {
    let script = "set latency=50ms\nput basket milk\nget basket";
    let advice = "replica-timeout=200ms deadline=480ms client-timeout=2s";
    for verb in ["run", "check"] {
        let output = dynamo(&[verb, "-"], script).1;
        assert!(output.contains(&format!("use {advice} ")), "{output}");
        assert!(output.contains(&format!("Try {advice}.")), "{output}");
    }
    let output = dynamo(&["check", "-"], &format!("setup {advice}\n{script}")).1;
    assert!(output.contains("no failed requests") && !output.contains("Try"), "{output}");
}
