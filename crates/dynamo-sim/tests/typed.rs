//! Runs as people type and save them open like clean ones, and what stays wrong is told plainly.

use dynamo_sim::history::Saved;
use dynamo_sim::{ParseError, Script};

const CLEAN: &str = "dynamo 1\n# Käse\nsetup nodes=5 n=3 r=2 w=2 seed=7\nat 1s crash n3\n\
                     at 2s c1.1 put \"a  b\" \"“M”, N=3\" via n1\nuntil 4s\nexpect durability\n";

/// `short_forms.rs` tests the examples.
fn without_example(error: ParseError) -> String {
    ParseError { example: None, ..error }.to_string()
}

/// The line as it is printed, or what is said of it.
fn line(typed: &str) -> String {
    let text = format!("dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=7\n{typed}\n");
    match text.parse::<Script>() {
        Ok(script) => script.to_string().lines().skip(2).collect::<Vec<_>>().join("\n"),
        Err(wrong) => without_example(wrong),
    }
}

fn setup(typed: &str) -> String {
    match format!("dynamo 1\nsetup {typed}\n").parse::<Script>() {
        Ok(script) => script.setup.to_string(),
        Err(wrong) => without_example(wrong),
    }
}

#[test]
fn a_file_is_read_however_it_was_saved() {
    for (how, text) in [
        ("clean", CLEAN.to_string()),
        ("byte order mark", format!("\u{feff}{CLEAN}")),
        ("Windows", CLEAN.replace('\n', "\r\n")),
        ("converted twice", CLEAN.replace('\n', "\r\r\n")),
        ("old Mac", CLEAN.replace('\n', "\r")),
        ("separators of lines", CLEAN.replace('\n', "\u{2028}")),
    ] {
        let run = text.parse::<Script>().map(|script| script.to_string());
        assert_eq!(run.as_deref(), Ok(CLEAN), "{how}");
        let saved = text.parse::<Saved>().map(|saved| saved.to_string());
        assert_eq!(saved.as_deref(), Ok(CLEAN), "{how}, with branches");
    }
}

#[test]
fn what_can_mean_one_thing_only_is_read_and_printed_clean() {
    for (typed, printed) in [
        ("At 1S Crash N3", "at 1s crash n3"),
        ("at\u{a0}1s\u{2003}crash\u{3000}n3\u{200b}", "at 1s crash n3"),
        ("  at 1s crash n3 # why", "# why\nat 1s crash n3"),
        ("# before\nat 1s crash n3 # why", "# before\n# why\nat 1s crash n3"),
        ("at 5 sec c1.1 get Cart", "at 5s c1.1 get Cart"),
        ("at 1.5 min heal", "at 90s heal"),
        ("at .5s heal", "at 500ms heal"),
        ("at 1s, cut n1, n2 from n3, n4;", "at 1s cut n1 n2 from n3 n4"),
        ("at 1s c1.1 put “a b” „M\"“ via N1 W = 2", "at 1s c1.1 put \"a b\" \"M\\\"\" via n1 w=2"),
        ("at 1s c1.1 put it 'don't'", "at 1s c1.1 put it \"don't\""),
        ("at 1s c1.1 put größe ‘38’", "at 1s c1.1 put \"größe\" \"38\""),
        ("at 1s c1.1 put cart=Milk", "at 1s c1.1 put cart \"Milk\""),
        ("at 1s c1.1 put cart = milk via n1", "at 1s c1.1 put cart \"milk\" via n1"),
        ("at 1s c1.1 put Cart=\"a=b\" via n1", "at 1s c1.1 put Cart \"a=b\" via n1"),
        ("at 1s c1.1 put a=b \"x\"", "at 1s c1.1 put a=b \"x\""),
        ("at 1s c1.1 put = \"x\"", "at 1s c1.1 put = \"x\""),
        ("at 1s set Loss = 10 %", "at 1s set loss=0.1"),
        ("at 1s set loss=2.5%", "at 1s set loss=0.025"),
        ("at 1s set Latency=Constant–300 µs", "at 1s set latency=constant-300us"),
        ("at 1s delay Write c1.1 n1 N2 by 200 ms", "at 1s delay write c1.1 n1 n2 by 200ms"),
        ("at 1s clock n3 −5 s Drift = 200", "at 1s clock n3 -5s drift=200"),
        ("at 1s join n6 Weight = 2 zone = East via n1", "at 1s join n6 weight=2 zone=East via n1"),
        ("When Hint-Kept For = N3 Restart N3", "when hint-kept for=n3 restart n3"),
        ("when hint-kept key=Cart restart n3", "when hint-kept key=Cart restart n3"),
        ("expect durability\nexpect ring=counted", "expect durability ring=counted"),
        ("Until 4 s # the end", "until 4s\n# the end"),
        (
            "# the end\nuntil 4s\n# and\nexpect Durability = OK",
            "until 4s\nexpect durability\n# the end\n# and",
        ),
    ] {
        assert_eq!(line(typed), printed, "{typed}");
        assert_eq!(line(printed), printed, "{printed}");
    }
    let clean = "nodes=5 n=3 r=2 w=2 seed=7 zones=\"East: n1-n3, west: n4 n5\" loss=0.1";
    let typed = "Nodes = 5, N=3, R =2, W= 2, Seed=7 loss=10 % zones=“East: N1-N3, west: n4 n5”";
    assert_eq!(setup(typed), clean);
    let titled = "# one\nDynamo 1 # two\n# three\nsetup nodes=5 # four\n".parse::<Script>();
    assert_eq!(
        titled.map(|script| script.about).as_deref(),
        Ok(&["# one", "# two", "# three", "# four"].map(String::from)[..])
    );
}

#[test]
fn a_separator_inside_a_word_needs_no_quotes_but_is_printed_with_them() {
    for key in ["order:77", "User:1042:cart", "a::b", "img/1.png", "ada@example.org", "s3://b/k"] {
        for (typed, printed) in [
            ("at 1s c1.1 put KEY rope", "at 1s c1.1 put \"KEY\" \"rope\""),
            ("at 1s c1.1: put KEY=KEY via n1", "at 1s c1.1 put \"KEY\" \"KEY\" via n1"),
            ("at 1s c1.1 put KEY: rope", "at 1s c1.1 put \"KEY\" \"rope\""),
            ("at 1s c1.1 get KEY # why", "# why\nat 1s c1.1 get \"KEY\""),
            ("at 1s rot n1 KEY", "at 1s rot n1 \"KEY\""),
            ("when hint-kept key=KEY heal", "when hint-kept key=\"KEY\" heal"),
        ] {
            assert_eq!(line(&typed.replace("KEY", key)), printed.replace("KEY", key));
        }
    }
    // At the edge of a word, it could also be punctuation or a comment.
    for typed in ["put cart :milk", "put cart:\"milk\"", "put a:: b", "get cart/", "get a // why"] {
        let said = line(&format!("at 1s c1 {typed}"));
        assert!(said.contains("or text in quotes"), "{typed}: {said}");
    }
    assert!(line("at 1s c1 put cart:milk").contains("expected a value"));
}

#[test]
fn what_is_wrong_gets_the_nearest_right_form() {
    for (typed, said) in [
        ("at 1s crahs n3", "line 3, column 7: crahs is not recognized, did you mean `crash`?"),
        ("at 1s clok n3 1s", "line 3, column 7: clok is not recognized, did you mean `clock`?"),
        (
            "at 1s c1 put cart \"x\" vai n1",
            "line 3, column 23: vai is not recognized, did you mean `via`?",
        ),
        ("at 1s set los=10%", "line 3, column 11: los is not recognized, did you mean `loss`?"),
        (
            "at 1s lose wirte c1.1 n1 n2",
            "line 3, column 12: wirte is not recognized, did you mean `write`?",
        ),
        (
            "whne hint-kept restart n3",
            "line 3, column 1: whne is not recognized, did you mean `when`?",
        ),
        (
            "when hint-kpet restart n3",
            "line 3, column 6: hint-kpet is not recognized, did you mean `hint-stored`?",
        ),
        ("at 1s set loss=0,05", "line 3, column 17: expected a decimal point, as in 0.05, found ,"),
        ("at 1s set loss 0.1", "line 3, column 11: loss is not recognized, did you mean `loss=`?"),
        (
            "at 1s c1 get a=b w=2",
            "line 3, column 18: expected via NODE, r=2, mode=strict or not-found=waits, found w=2",
        ),
        (
            "at 1s c1 put cart=",
            "line 3, column 19: expected a value in quotes, such as \"milk\", found the end of the line",
        ),
        (
            "at 1s c1 put cart=milk vai n1",
            "line 3, column 24: vai is not recognized, did you mean `via`?",
        ),
        (
            "at 2 crash n3",
            "line 3, column 4: expected a simulation time, such as 2s or 2.0004s+3, found 2",
        ),
    ] {
        assert_eq!(line(typed), said);
    }
    assert_eq!(
        setup("node=5"),
        "line 2, column 7: node is not recognized, did you mean `nodes` or `mode`?"
    );
}
