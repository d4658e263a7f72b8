//! The main job says nothing false or foreign about the user's own values and settings.

use dynamo_core::{ClientId, Key};
use dynamo_session::commands::proposal;
use dynamo_session::host;

use crate::integration::driver::{caption, clicked, command, opened, view};

#[test]
fn after_a_delete_the_proposed_value_is_still_the_users() {
    let deleted = view(&clicked(&["c1 put name Alice", "c1 delete name"]));
    for client in [1, 2].map(ClientId) {
        assert_eq!(proposal::value(&deleted, &Key::new("name").expect("a key"), client), "Alice");
    }
}

#[test]
fn a_slow_coordinator_is_not_said_to_be_waited_for() {
    let said = |r, get| caption(&clicked(&["c1 put basket Ada", r, "slow n3 3", get]));
    assert_eq!(
        said("set r=1", "c1 get basket via n3"),
        "c1 gets A late: its coordinator n3 is slow."
    );
    assert_eq!(said("set r=3", "c1 get basket via n1"), "c1 gets A, after waiting for slow n3.");
}

#[test]
fn only_the_users_own_command_announces_its_branch() {
    let figure = opened("dynamo 1\nsetup textbook\nat 1s c1 put pet dog\n");
    let directed = host::act(&figure, "crash n1").expect("a command");
    assert_eq!((directed.document.tree.branches().len(), directed.notice().cloned()), (1, None));
    assert!(figure.reduce(command("crash n1")).notice().is_some());
}
