//! Apply refuses a script that would not do what it says. A stored one opens, with that notice.

use dynamo_session::files::applying;
use dynamo_session::session::Navigate;
use dynamo_sim::Script;
use dynamo_sim::history::link::Link;

use super::browser::Tab;

const LABELS: &str = "setup nodes=2 n=1 positions=\"N20: 20, N60: 60\"\nput cart milk\n";
const RESIZED: &str = "setup rf=3 r=quorum w=quorum\nrf 5\nput cart milk\n";
const CASES: [(&str, &str); 2] = [(LABELS, "P20"), (RESIZED, "set r=3 w=3")];

#[test]
fn apply_refuses_it_with_the_remedy_also_in_a_lesson() {
    for (script, remedy) in CASES {
        let error = applying(script).expect_err(script).to_string();
        assert!(error.contains(remedy), "{error}");
        let lesson = format!("# A\n\nText.\n\n```dynamo\n{script}```\n\n## B\n\nText.\n");
        let error = applying(&lesson).expect_err(script).to_string();
        assert!(error.contains(remedy) && !error.starts_with("line 1,"), "{error}");
    }
    assert!(applying(&LABELS.replace('N', "P")).is_ok());
    assert!(applying(&RESIZED.replace("rf 5\n", "rf 5\nset r=3 w=3\n")).is_ok());
}

#[test]
fn a_file_opens_as_it_did_with_the_remedy() {
    for (text, remedy) in CASES {
        let mut tab = Tab::first();
        tab.open_file(text);
        assert!(tab.notice().contains(remedy), "{}", tab.notice());
        let script: Script = text.parse().expect("a script");
        let run = tab.session.document.run.get();
        assert_eq!((&run.script().setup, &run.script().lines), (&script.setup, &script.lines));
    }
}

#[test]
fn a_link_opens_with_the_remedy() {
    let script = LABELS.parse().expect("a script");
    let mut tab = Tab::first();
    tab.act(Navigate::OpenLink(Box::new(Link { script, bookmark: None, recorded: None })));
    assert!(tab.notice().contains("P20"), "{}", tab.notice());
}
