//! What a link opens, also after a chat or a mail program has damaged it.

use dynamo_analysis::causality::Question;
use dynamo_explain::walkthrough::sources;
use dynamo_session::address::options::{Screen, with_options};
use dynamo_session::address::repair::Repaired;
use dynamo_session::address::{embedded_fragment, left_out};
use dynamo_session::commands::what_if::WhatIf;
use dynamo_session::overlays::Layer;
use dynamo_session::session::{Branching, Explain, Replaying, Select, Session, Transport};
use dynamo_sim::{Moment, Time};

use super::clicks::results;
use super::{assert_same_picture, followed, link, loaded, reloaded};
use crate::integration::driver::{asked, clicked, compared_with, opened, script};

fn asking_why(session: &Session) -> Session {
    let (result, _) = *results(session).last().expect("a result");
    session.reduce(Explain::Why(Question::Event(result))).reduce(Explain::Confirm)
}

/// A put that the reader sees without the crash before it.
fn without_crash() -> Session {
    let why = asking_why(&clicked(&["crash n3", "c1 put basket milk"]));
    let what_if = WhatIf::without(vec![0], Some(results(&why)[0].1));
    let replay = why.reduce(Replaying::Open(what_if)).reduce(Replaying::Simulate);
    assert_eq!(replay.layers(), [Layer::Why, Layer::Replay]);
    replay
}

fn notice(session: &Session) -> &str {
    session.notice().map_or("", |notice| &notice.text)
}

fn traffic(fields: &str, seconds: u64) -> Session {
    let run = opened(&format!("setup nodes=5\nworkload {fields}\nuntil {seconds}s"));
    loaded(run.reduce(Transport::Aim(Moment::at(Time(seconds * 1_000_000)))))
}

#[test]
fn a_replay_without_a_fault_has_a_link_and_survives_a_reload() {
    let replay = without_crash();
    assert_same_picture(&replay, &followed(&link(&replay)), "the link");
    assert_same_picture(&replay, &reloaded(&replay), "a reload");
}

#[test]
fn typing_a_title_keeps_the_explanation_and_the_replay_open_and_in_the_link() {
    let replay = without_crash();
    let titled = replay.with_title("A", "", false).with_title("A", "Look at n3.", true);
    assert!(script(&titled).contains("Look at n3."));
    assert_eq!(titled.layers(), [Layer::Why, Layer::Replay]);
    assert_same_picture(&replay, &titled, "a title");
    assert_same_picture(&replay, &followed(&link(&titled)), "the link");
}

#[test]
#[ignore = "slow"]
fn an_explanation_of_a_large_run_opens_once_that_is_loaded() {
    let busy =
        "dynamo 1\nsetup nodes=64 hint-scan-every=1ms\nat 800ms c1 put basket milk\nuntil 1s\n";
    let late = loaded(opened(busy).reduce(Transport::Aim(Moment::at(Time(900_000)))));
    let why = asking_why(&late).reduce(Explain::Step(1));
    let link = link(&why);
    assert!(Session::default().reduce(asked(&link).expect("a run")).is_loading());
    assert_same_picture(&why, &followed(&link), "the link");
}

#[test]
fn an_explanation_of_the_second_run_of_a_comparison_comes_back() {
    let compared =
        traffic("clients=1 rate=5 keys=2", 2).reduce(Branching::Vary(compared_with("r1-w1")));
    let other = compared.document.comparison.clone().expect("a second run").run;
    let is_result = |id: &_| sources::result(&other.get(), &Question::Event(*id)).is_some();
    let result = (0..).map(dynamo_sim::trace::EventId).find(is_result).expect("a result");
    let why = compared.reduce(Explain::WhyInOther(result)).reduce(Explain::Step(2));
    let again = reloaded(&why);
    assert_eq!(again.pictured_variant(), Some(&compared_with("r1-w1")));
    for (way, again) in [("a reload", again), ("the link", followed(&link(&why)))] {
        assert_eq!((again.playhead(), again.layers()), (why.playhead(), vec![Layer::Why]), "{way}");
        let [step, expected] =
            [&again, &why].map(|it| it.overlays.why().cloned().map(|it| it.step));
        assert_eq!(step, expected, "{way}");
    }
}

#[test]
fn no_option_opens_a_layer_in_a_lesson_or_an_embed_or_a_replay_under_traffic() {
    let replay = without_crash();
    let options = Screen::of(&replay).to_string();
    let lesson = followed(&format!("#lesson=the-hint-that-comes-home&step=3{options}"));
    assert_eq!(lesson.layers(), []);

    let hash = link(&replay);
    let embed = with_options(Session::default().reduce(asked(&hash).expect("a run")), &hash);
    assert_eq!(embed.layers(), []);
    let code = embedded_fragment(&replay).expect("a fragment");
    assert!(!code.contains("&why") && !code.contains("&replay"), "{code}");
    assert_eq!(
        left_out(&replay, &code).as_deref(),
        Some("This link opens without the explanation and the replay.")
    );

    let busy = traffic("clients=1 rate=5 keys=2", 1);
    let what_if = WhatIf::new(vec![("n", "2".into())]);
    let other = clicked(&["c1 get basket"]).reduce(Replaying::Open(what_if));
    let forged = followed(&format!("{}{}&tool=log", link(&busy), Screen::of(&other)));
    assert_eq!((forged.layers(), script(&forged)), (vec![], script(&busy)));
    assert!(notice(&forged).contains("“replay”"), "{}", notice(&forged));
}

#[test]
fn a_damaged_link_opens_what_was_sent() {
    let plain = clicked(&["crash n3", "c1 put basket milk"]);
    let all_keys = plain.reduce(Select::Mode(dynamo_analysis::overview::Mode::Keys));
    for shown in [plain, all_keys, without_crash()] {
        let link = link(&shown);
        let mut damaged = vec![
            link.replace('=', "%3D"),
            link.replace('=', "%3D").replace('&', "%26").replace('+', "%2B"),
            link.replace('&', "&amp;"),
            link.replace('&', "&amp;amp;"),
        ];
        damaged.extend(
            [".", ")", ").", ",", "%3E", "%22.", "]", "**"].map(|end| format!("{link}{end}")),
        );
        for hash in damaged {
            let again = followed(&hash);
            assert_same_picture(&shown, &again, &hash);
            assert_eq!(notice(&again), "", "{hash}");
        }
    }
    for hash in
        ["#lesson=gossip&amp;step=3", "#lesson=gossip&step=3.", "#lesson%3Dgossip%26step%3D3"]
    {
        assert_eq!(followed(hash).document.study().map(|study| study.step), Some(2), "{hash}");
    }
}

#[test]
fn a_link_that_is_cut_off_behind_its_run_opens_that_and_names_what_it_ignores() {
    let replay = without_crash();
    let whole = link(&replay);
    for end in whole.find('&').expect("a bookmark")..whole.len() {
        assert_eq!(script(&followed(&whole[..end])), script(&replay), "{}", &whole[..end]);
    }
    let plain = link(&clicked(&["c1 put basket milk"]));
    let cut = followed(&plain[..plain.len() - 3]);
    assert_eq!(notice(&cut), "The link’s part “by” could not be used, and was ignored.");
    assert!(notice(&followed(&format!("{plain}&why=c9.9"))).contains("“why”"));
    assert!(notice(&followed("#lesson=gossip&step=x")).contains("“step”"));
}

#[test]
fn punctuation_and_escapes_that_belong_to_a_link_stay() {
    let run = link(&clicked(&["c1 put a b", "c1 put \"f(x)\" 1"]));
    let run = run.split('&').next().expect("the run");
    for end in ["&key=f(x)", "&description=It%20ends%20(here).", "&heading=a%3Db%26amp%3B!"] {
        let hash = format!("{run}{end}");
        assert_eq!(Repaired::of(&hash), Repaired { hash, ignored: Vec::new() });
    }
    let focus = followed(&format!("{run}&key=f(x)).")).selection.focus.clone();
    assert_eq!(focus.expect("a key").as_str(), "f(x)");
}

#[test]
fn a_plain_key_before_the_run_survives_punctuation_at_the_end() {
    let link = link(&clicked(&["c1 put cart milk"]));
    let run = link[1..].split('&').next().expect("the run");
    let hash = format!("#key=cart&{run}");
    assert_eq!(Repaired::of(&format!("{hash}).")), Repaired { hash, ignored: Vec::new() });
}
