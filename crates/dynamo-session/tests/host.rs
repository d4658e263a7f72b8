//! A page that drives its embed.

use dynamo_session::host::{Reported, RequestResult, act, act_verbatim};
use dynamo_session::session::{Jump, Session, Transport};
use dynamo_sim::{Moment, Time};

use crate::integration::driver::{asked, opened, script, submitted};

fn results(reported: &mut Reported, session: &Session) -> String {
    let text = |RequestResult { request, operation, key, outcome, values }: RequestResult| {
        format!("{request} {operation} {key} {outcome} [{}]", values.join(" "))
    };
    reported.advance(session).into_iter().map(text).collect::<Vec<_>>().join("; ")
}

fn at(session: &Session, seconds: u64) -> Session {
    session.reduce(Transport::Seek(Moment::at(Time(seconds * 1_000_000))))
}

#[test]
fn a_command_plays_as_a_click_and_its_result_waits_for_the_playhead() {
    let mut session = opened("setup sloppy=off");
    let reported = &mut Reported::at(&session);
    for (line, expected) in [
        ("put basket milk", "c1.1 put basket ok [milk]"),
        ("c2 get basket", "c2.1 get basket ok [milk]"),
        ("c2 delete basket", "c2.2 delete basket ok []"),
        ("get basket", "c1.2 get basket ok []"),
        ("crash n2", ""),
        ("put basket tea via n1 w=3", "c1.3 put basket unknown [tea]"),
        ("get basket via n1 r=3", "c1.4 get basket failed []"),
    ] {
        let (next, clicked) = (act(&session, line).expect(line), session.reduce(submitted(line)));
        assert_eq!(script(&next), script(&clicked));
        assert_eq!(next.player.is_playing(), clicked.player.is_playing());
        assert_eq!(results(reported, &next), "");
        session = next.reduce(Jump::ToResult);
        assert_eq!(results(reported, &session), expected);
    }
}

#[test]
fn a_result_is_reported_each_time_that_the_playhead_passes_it() {
    let session = opened("put x 1\nget x\nworkload length=1s");
    let reported = &mut Reported::at(&session);
    let (put, get) = ("c1.1 put x ok [1]", "c1.2 get x ok [1]");
    for (seconds, expected) in [(1, put), (2, ""), (9, get), (2, ""), (4, get)] {
        assert_eq!(results(reported, &at(&session, seconds)), expected);
    }
}

#[test]
fn a_wrong_line_says_why() {
    for (line, reason) in [
        ("crash n1 n9", "there is no n9"),
        ("crahs n1", "Example: `crash"),
        ("crash n1\nn2", "one line"),
    ] {
        let error = act(&opened("heal"), line).expect_err(line);
        assert!(error.contains(reason), "{error}");
    }
}

#[test]
fn lessons_and_practice_sets_take_no_commands_and_report_no_results() {
    for hash in ["#lesson=the-hint-that-comes-home", "#practice=quorum:1&seed=1"] {
        let session = Session::default().reduce(asked(hash).expect(hash));
        assert!(act(&session, "crash n1").is_err_and(|error| error.contains("takes no commands")));
        assert_eq!(results(&mut Reported::at(&session), &at(&session, 5)), "");
    }
}

#[test]
fn a_caption_that_reads_like_a_short_command_stays_a_caption() {
    use dynamo_explain::steps::notes::Note;
    for caption in ["# crash n3", "# at 2s put basket milk", "# at 2s crash n1 n2"] {
        assert!(Note::parse(caption).is_some(), "{caption}");
    }
    assert!(Note::parse("# at 2s c1 put basket milk").is_none());
}

#[test]
fn a_verbatim_line_may_name_several_nodes_and_keeps_its_time_route_and_number() {
    let mut session = at(&opened("put x 1 via n1"), 2);
    for line in ["crash n4 n5", "c1.7 get x", "get x", "c2 put x two"] {
        session = act_verbatim(&session, line).expect(line);
        assert!(session.playhead().time == Time(2_000_000) && !session.player.is_playing());
    }
    let text = script(&session);
    for line in ["crash n4\n", "crash n5\n", "c1.7 get x\n", "c1.8 get x\n", "c2.1 put x \"two\"\n"]
    {
        assert!(text.contains(line), "{line}{text}");
    }
}
