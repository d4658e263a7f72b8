//! Released links keep their scripts, bookmarks and inputs.

use dynamo_lab::tune::{Inputs, TuneInput};
use dynamo_sim::history::link::Link;
use dynamo_sim::history::{Bookmark, PickName, Saved};
use dynamo_sim::{Moment, Script, Time};
use dynamo_testkit::released::{sample, samples};

use super::{at, key, n};

fn read(fragment: &str) -> Link {
    Link::read(fragment).expect("a link").expect("a valid link")
}

fn link(release: &str, name: &str) -> Link {
    let links = sample(&format!("{release}/links.txt"));
    let (_, fragment) = links.rows().find(|(other, _)| *other == name).expect(name);
    read(fragment)
}

#[test]
fn links_keep_the_script_of_their_name() {
    let mut compared = 0;
    for links in samples("links.txt") {
        for (name, fragment) in links.rows() {
            let (link, path) = (read(fragment), format!("runs/{name}.txt"));
            if links.has_related(&path) {
                let script: Script = links.related(&path).parse();
                assert_eq!(link.script.without_comments(), script.without_comments(), "{name}");
                compared += 1;
            }
        }
    }
    assert!(compared >= 11, "{compared}");
}

#[test]
fn links_keep_their_time() {
    for (release, name, millis) in [
        ("0.2.0", "every-command", 1_000),
        ("0.2.0", "every-field", 1_100),
        ("0.2.0", "new-syntax", 1_200),
        ("678c2f7", "new-syntax", 1_000),
        ("678c2f7", "textbook-ring", 1_100),
    ] {
        assert_eq!(
            link(release, name).bookmark.expect(name).moment,
            at(millis),
            "{release}: {name}"
        );
    }
    for (name, fragment) in sample("c7d3a3f/links.txt").rows() {
        assert_eq!(read(fragment).bookmark.expect(name).moment.time, at(400).time, "{name}");
    }
}

#[test]
fn a_link_to_a_branch_matches_its_saved_file() {
    let (link, saved) =
        (link("0.2.0", "a-branch"), sample("0.2.0/saved/nested-branches.txt").parse::<Saved>());
    let about = vec!["# Two carts, changed".into()];
    assert_eq!(link.script, Script { about, ..saved.script().without_comments() });
    assert_eq!((link.bookmark, link.recorded), (saved.bookmark, saved.recorded));
}

#[test]
fn a_link_leads_to_its_run_and_to_where_somebody_looked() {
    let basket = |moment| Bookmark { moment, key: Some(key("basket")), ..Bookmark::default() };
    let look = link("0.1.0", "a-look-through-the-eyes-of-n2");
    let bookmark = Bookmark {
        pick: PickName::new("n4"),
        viewed_node: Some(n(2)),
        ..basket(Moment { time: Time(104_614), after: 1 })
    };
    assert_eq!(look.bookmark, Some(bookmark));
    assert_eq!(look.script.title(), Some("The write that survives"));
    assert_eq!(look.recorded.map(|recorded| recorded.version).as_deref(), Some("0.1.0"));

    let branch = link("0.1.0", "a-branch");
    assert_eq!(branch.bookmark, Some(basket(at(500))));
    let acts: Vec<String> = branch.script.lines.iter().map(ToString::to_string).collect();
    assert_eq!(acts[2], "at 500ms crash n2");
    let before: Vec<String> = look.script.lines.iter().map(ToString::to_string).collect();
    assert_eq!([&acts[..2], &acts[3..]].concat(), before);
}

#[test]
fn tune_links_keep_their_inputs() {
    for links in samples("tune-links.txt") {
        for link in links.text.lines() {
            let inputs = Inputs::from_fragment(link).expect("a tune link").expect(link);
            for (name, text) in link.split('&').filter_map(|part| part.split_once('=')) {
                let input: TuneInput = name.parse().expect(name);
                assert_eq!(inputs.text(input), text, "{link}");
            }
        }
    }
}
