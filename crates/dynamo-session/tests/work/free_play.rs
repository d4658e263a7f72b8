//! No button replaces the run that the user is playing with by an older one.

use dynamo_session::course::study::Reader;
use dynamo_session::session::{Action, Navigate, Select, Session, Touring};
use dynamo_session::tool::Tool;

use super::browser::Tab;
use super::{EXAMPLE, PUT, titles};

const LESSON: &str = "#lesson=n-r-and-w&step=2";

/// A tab with an older run in free play, in which somebody's link is open.
fn at_a_link() -> Tab {
    let link = Tab::first().command("crash n4").session.link();
    let mut tab = Tab::first();
    tab.command("crash n1").act(Navigate::OpenLink(Box::new(link)));
    tab
}

fn lines(tab: &Tab) -> Vec<String> {
    let run = tab.session.document.run.get();
    run.script().lines.iter().map(|line| line.command.to_string()).collect()
}

#[test]
fn a_new_cluster_is_the_run_of_free_play_wherever_it_was_made() {
    let ways: [fn(&mut Tab) -> &mut Tab; 4] = [
        |tab| tab.act(Navigate::NewCluster(7)),
        |tab| tab.follow(EXAMPLE).act(Navigate::Reset),
        |tab| tab.act(Navigate::NewRun(Box::new(Session::blank().setup))),
        |tab| tab.follow("#chapter=handoff").act(Touring::Leave),
    ];
    for way in ways {
        let mut tab = at_a_link();
        let made = lines(way(&mut tab).command(PUT));
        assert_eq!(lines(tab.act(Navigate::FreePlay)), made);
        assert_eq!(lines(tab.follow(LESSON).act(Action::Read(Reader::Leaves))), made);
        assert_eq!(lines(&tab.another()), made);
        assert_eq!(titles(&tab)[1..], ["crash n1"]);
    }
}

#[test]
fn free_play_takes_along_a_link_or_a_lesson_that_the_user_has_played_with() {
    let ways: [fn(&mut Tab) -> &mut Tab; 2] =
        [|tab| tab, |tab| tab.follow(LESSON).act(Action::Read(Reader::PlaysFreely(true)))];
    for way in ways {
        let mut tab = at_a_link();
        let made = lines(way(&mut tab).command(PUT));
        tab.act(Select::Tool(Some(Tool::Lessons))).act(Navigate::FreePlay);
        assert!(tab.session.is_own() && tab.session.overlays.tool().is_none());
        assert_eq!(lines(&tab), made);
        assert_eq!(lines(&tab.another()), made);
        assert_eq!(titles(&tab)[1..], ["crash n1"]);
        assert_eq!(tab.editing(), None);
    }
}

#[test]
fn free_play_leads_out_of_what_the_user_has_only_opened_and_so_does_back() {
    assert_eq!(lines(at_a_link().act(Navigate::FreePlay)), ["crash n1"]);
    assert_eq!(lines(at_a_link().command(PUT).act(Navigate::OwnRun)), ["crash n1"]);
}
