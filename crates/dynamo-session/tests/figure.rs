//! An embed as a figure: its poster, its end, and commands that take turns.

use dynamo_core::NodeId;
use dynamo_session::address::options::with_options;
use dynamo_session::course::outline::StepRole;
use dynamo_session::host::figure::{self, ScriptError};
use dynamo_session::host::queue::{Next, Queue};
use dynamo_session::host::{Reported, act};
use dynamo_session::session::{Session, Transport};
use dynamo_sim::history::link::pack;
use dynamo_sim::{Command, Moment};

use crate::integration::driver::{asked, caption, script, view, waited};

const MILK: &str = "setup textbook\nput basket milk";
const HANDOFF: &str = "setup textbook\ncrash n3\nput basket milk\nrestart n3\nget basket";
const LESSON: &str = "#lesson=the-hint-that-comes-home";

fn address(text: &str, options: &str) -> String {
    format!("#run=1.{}{options}", pack(text))
}

fn embedded(hash: &str) -> Session {
    let session = Session::default().begun_by(asked(hash).expect(hash));
    figure::with_poster(with_options(session, hash), hash)
}

/// An embed with its queue, as the page drives them.
struct Embed {
    session: Session,
    queue: Queue,
    is_visible: bool,
    settled: Vec<String>,
    captions: Vec<String>,
}

impl Embed {
    fn new(text: &str, options: &str) -> Embed {
        let (session, queue) = (embedded(&address(text, options)), Queue::default());
        Embed { session, queue, is_visible: true, settled: Vec::new(), captions: Vec::new() }
    }

    fn queue(&mut self, lines: &str) {
        self.queue.push(&self.session, lines).expect(lines);
        self.render();
    }

    fn render(&mut self) {
        while let Some(next) = self.queue.advance(&self.session, self.is_visible) {
            match next {
                Next::Show(session) => self.session = *session,
                Next::Read => self.captions.push(caption(&self.session)),
                Next::Switched => {}
                Next::Settle(Err(rejection)) => self.settled.push(rejection.message),
                Next::Settle(Ok(results)) => {
                    let values = results.iter().map(|result| result.values.join("+"));
                    self.settled.push(values.collect::<Vec<_>>().join(" "));
                }
            }
        }
    }

    fn wait(&mut self, millis: usize) {
        for _ in 0..millis / 100 {
            self.session = waited(&self.session, 100);
            self.queue.end_reading();
            self.render();
        }
    }

    fn finish(&mut self) {
        for _ in 0..900 {
            if !self.queue.is_empty() {
                self.wait(100);
            }
        }
        assert!(self.queue.is_empty(), "{}", script(&self.session));
    }
}

#[test]
fn queued_lines_tell_one_story_at_any_pace_from_any_start_and_out_of_sight() {
    let handoff = ["crash n3", "put basket tea", "restart n3", "get basket r=1 via n3"];
    let conflict = [
        "partition n1 n2 from n3 n4 n5\nput basket a via n1\nc2 put basket b via n3",
        "heal",
        "# Both\r\n\r\nget basket r=3\r\nget basket r=3",
    ];
    let growth = ["join n6", "WAIT 12 s", "repair n1", "get basket"];
    let stories: [(&[&str], _); 3] = [(&handoff, "tea"), (&conflict, "b"), (&growth, "milk")];
    for (calls, value) in stories {
        let story = |options, is_visible, gap, lead| {
            let mut embed = Embed { is_visible, ..Embed::new(MILK, options) };
            if lead > 0 {
                embed.session = waited(&embed.session.reduce(Transport::Toggle), lead);
            }
            for lines in calls {
                embed.queue(lines);
                embed.wait(gap);
            }
            assert!(is_visible || embed.queue.is_empty());
            embed.finish();
            (script(&embed.session), embed.settled)
        };
        let patient = story("&t=end", true, 20_000, 0);
        assert!(patient.1[calls.len() - 1].contains(value), "{patient:?}");
        for (is_visible, gap, lead) in
            [(true, 0, 0), (true, 700, 500), (true, 0, 20_000), (false, 0, 0)]
        {
            assert_eq!(story("", is_visible, gap, lead), patient, "{is_visible} {gap} {lead}");
        }
    }
}

#[test]
fn each_line_rests_on_its_result_and_a_wait_lets_time_pass() {
    let mut embed = Embed::new(MILK, "");
    embed.queue("crash n3 n5\nput basket tea\nrestart n3\nwait 30s\nget basket\nget basket");
    assert!(!script(&embed.session).contains("crash"));
    embed.finish();
    for (index, word) in
        ["Put succeeded", "n3 and n5 crash", "hint", "Handoff"].into_iter().enumerate()
    {
        assert!(embed.captions[index].contains(word), "{:?}", embed.captions);
    }
    assert_eq!(embed.settled, ["tea tea tea"]);
    assert_eq!(script(&embed.session).matches(" get ").count(), 2);
    assert!(embed.session.playhead().time.as_micros() > 30_000_000);
}

#[test]
fn a_pause_holds_the_queue_until_play() {
    let mut embed = Embed::new(MILK, "&t=end");
    embed.queue("put basket tea\nget basket");
    embed.wait(500);
    embed.session = embed.session.reduce(Transport::Toggle);
    let moment = embed.session.playhead();
    embed.wait(10_000);
    assert!(embed.session.playhead() == moment && !embed.queue.is_running());
    embed.session = embed.session.reduce(Transport::Toggle);
    embed.finish();
    assert_eq!(embed.settled, ["tea tea"]);
}

#[test]
fn only_traffic_with_an_end_is_waited_for() {
    for (workload, is_endless) in
        [("workload rate=5 length=2s", false), ("workload rate=5 length=unlimited", true)]
    {
        for is_visible in [true, false] {
            let mut embed = Embed { is_visible, ..Embed::new(MILK, "&t=end") };
            embed.queue(&format!("{workload}\nget basket"));
            embed.finish();
            assert_eq!(embed.settled, ["milk"]);
            assert_eq!(embed.session.player.is_playing(), is_endless, "{workload}");
            assert_eq!(embed.session.playhead().time.as_micros() < 2_000_000, is_endless);
        }
    }
}

#[test]
fn a_wrong_line_ends_only_its_own_call() {
    let mut embed = Embed::new(MILK, "&t=end");
    for wrong in ["crahs n2", "wait", "at 1s crash n2"] {
        let lines = format!("crash n1\n{wrong}");
        let rejection = embed.queue.push(&embed.session, &lines).expect_err(wrong);
        assert!(rejection.message.contains("line 2") && rejection.line.as_deref() == Some(wrong));
    }
    embed.queue("crash n9\ncrash n2");
    embed.queue("get basket");
    embed.finish();
    assert!(embed.settled[0].contains("no n9") && embed.settled[1] == "milk");
    assert!(!script(&embed.session).contains("crash"));
    assert!(embed.queue.push(&embedded(LESSON), "heal").is_err());
}

#[test]
fn power_buttons_take_turns_and_never_make_a_hosts_line_fail() {
    let story = |gap| {
        let mut embed = Embed { queue: Queue::new(true), ..Embed::new(MILK, "&t=end") };
        embed.queue("put basket tea");
        for command in [Command::Crash(NodeId(1)), Command::Heal, Command::Crash(NodeId(1))] {
            embed.wait(gap);
            embed.queue.switch(command);
            embed.render();
        }
        assert!(embed.queue.waiting_nodes().is_empty(), "the earlier calls catch up");
        embed.queue("crash n1 n2\nrestart n3\nget basket");
        embed.finish();
        assert_eq!(embed.settled, ["tea", "tea"]);
        script(&embed.session)
    };
    let text = story(0);
    assert_eq!(text, story(10_000));
    let counts = ["crash n1", "crash n2", "restart", "heal"].map(|line| text.matches(line).count());
    assert_eq!(counts, [1, 1, 0, 0], "{text}");

    let mut plain = Embed::new(MILK, "&t=end");
    plain.queue("restart n3");
    plain.finish();
    assert!(plain.settled[0].contains("n3"), "without the buttons, it is the host's mistake");
}

#[test]
fn a_figure_with_quorums_rests_on_a_stale_read_and_keeps_its_times() {
    let text = "setup textbook r=1 w=1 sloppy=off\ncrash n3\nput basket milk\nrestart n3";
    let [plain, with_quorums] = [false, true].map(|has_quorums| {
        let mut embed = Embed::new(text, "&t=end");
        embed.queue.has_quorums = has_quorums;
        embed.queue("get basket via n3");
        embed.finish();
        let rest = caption(&embed.session.poster().unwrap_or(embed.session.clone()));
        embed.queue("get basket via n3");
        embed.finish();
        (rest, script(&embed.session), embed.settled)
    });
    assert!(plain.0.contains("repair"), "{}", plain.0);
    assert!(!with_quorums.0.contains("repair"), "{}", with_quorums.0);
    assert_eq!((plain.1, plain.2), (with_quorums.1, with_quorums.2));
}

#[test]
fn a_form_that_only_scripts_have_is_rejected_with_a_line_that_works() {
    let mut embed = Embed::new("setup textbook\ncrash n1 n2", "&t=end");
    for line in ["isolate n3", "restart all", "crash all"] {
        let message = embed.queue.push(&embed.session, line).expect_err(line).message;
        assert!(message.contains("only in a script"), "{message}");
        assert_eq!(act(&embed.session, line).err().as_ref(), Some(&message));
        embed.queue(message.rsplit('`').nth(1).expect("an example"));
    }
    embed.finish();
    assert_eq!(embed.settled, ["", "", ""]);
}

#[test]
fn the_poster_is_only_a_picture() {
    let session = embedded(&address(HANDOFF, ""));
    let bare = embedded(&address(HANDOFF, "&t=0s"));
    let poster = session.poster().expect("a poster");
    assert!(view(&poster).nodes.values().any(|node| node.hints().next().is_some()));
    assert!(bare.poster().is_none() && session.playhead() == bare.playhead());
    assert!(Reported::at(&bare).advance(&session).is_empty());
    let [acted, acted_bare] = [&session, &bare].map(|start| act(start, "crash n5").expect("n5"));
    assert_eq!(script(&acted), script(&acted_bare));
    let sought = session.reduce(Transport::Seek(Moment::default()));
    assert!([acted, sought, figure::play(&session)].iter().all(|next| next.poster().is_none()));
}

#[test]
fn nothing_with_a_question_shows_its_poster_and_no_lesson_its_end() {
    let plain = embedded(&address(HANDOFF, ""));
    let asking =
        plain.with_outline(&|outline| outline.items[1].question.role = StepRole::Predict, false);
    for hash in
        [LESSON, "#chapter=repair", "#practice=quorum:1&seed=1", &address(&script(&asking), "")]
    {
        assert!(embedded(hash).poster().is_none(), "{hash}");
    }
    assert_eq!(embedded(&format!("{LESSON}&t=end")).playhead(), embedded(LESSON).playhead());
}

#[test]
fn play_stops_at_the_end_and_then_starts_again() {
    let end = embedded(&address(HANDOFF, "&t=end"));
    assert!((9_000_001..10_000_000).contains(&end.playhead().time.as_micros()));
    assert!(view(&end).under_way.is_empty());
    let again = figure::play(&end);
    assert_eq!(again.playhead().time.as_micros(), 0);
    let played = waited(&again, 60_000);
    assert!(played.playhead() == end.playhead() && !played.player.is_playing());
}

#[test]
fn only_a_script_that_cannot_be_parsed_replaces_its_figure() {
    let error = ScriptError::of(&address("\n  heal\n  putt basket milk", "")).expect("an error");
    assert_eq!(error.line, "putt basket milk");
    assert!(error.message.contains("line 3") && error.message.contains("`put`"), "{error:?}");
    assert_eq!(ScriptError::of(&address("restart n1", "&t=soon")), None);
}
