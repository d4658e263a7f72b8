//! Lines that did nothing are told where only the run can tell.

use dynamo_sim::Run;
use dynamo_sim::transcript::transcript;

/// What the transcript says of lines that did nothing.
fn idle(lines: &str) -> Vec<String> {
    let text = format!("dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=7\n{lines}\n");
    let run = Run::new(text.parse().expect("a script"));
    let told = transcript(run.script(), run.trace(), run.script().horizon());
    told.lines().filter(|line| line.contains("had no effect")).map(String::from).collect()
}

#[test]
fn a_line_that_did_nothing_is_told_in_the_transcript() {
    let put = "at 0s crash n3\nat 1s c1.1 put basket \"milk\" via n1";
    assert_eq!(
        idle(&format!("{put}\nwhen hint-kept for=n4 restart n3\nuntil 4s")),
        [
            "“when hint-kept for=n4 restart n3” had no effect: no matching protocol event occurred by 4s."
        ]
    );
    assert_eq!(
        idle(&format!("{put}\nat 5s restart n3\nuntil 4s")),
        ["“at 5s restart n3” had no effect: the run ends earlier, at 4s."]
    );
    for late in ["at 1s lose write c1.2 n1 n3", "at 3s delay put c1.1 c1 n1 by 1s"] {
        let said =
            format!("“{late}” had no effect: no matching message was in flight then or later.");
        assert_eq!(idle(&format!("{put}\n{late}\nuntil 4s")), [said]);
    }
    // Before the message is sent, and while it is under way.
    let acts = "at 0s lose put c1.1 c1 n1\nat 1001ms lose put c1.2 c2 n1\nat 1s c2.1 get basket via n2\n\
                at 1001ms lose get c2.1 c2 n2\nwhen hint-kept for=n3 restart n3\nat 2s c1.3 put basket \"x\" via n1\nat 4s heal";
    assert_eq!(idle(&format!("{put}\n{acts}\nuntil 4s")).len(), 1, "only c1.2 was never sent");
}

/// Stored runs have such lines, so they open.
#[test]
fn a_field_that_a_fact_never_has_is_named() {
    assert_eq!(
        idle("when hint-kept owner=n3 by=n4 restart n3\nuntil 4s"),
        [
            "“when hint-kept owner=n3 by=n4 restart n3” had no effect: hint-kept has no field owner. \
          Its fields are: for, key."
        ]
    );
}
