//! Nodes on threads. A seed fixes the faults, but not their timing, so the tests wait for conditions.

use std::collections::BTreeSet;
use std::process::Command;
use std::sync::mpsc::{self, Receiver, Sender};
use std::time::{self, Instant};
use std::{fs, thread};

use dynamo_core::{Change, ClientId, Config, ContextToken, Duration, NodeId, Versioning};
use dynamo_redb::{Client, Cluster, Settings};
use fastrand::Rng;
use tempfile::TempDir;

use crate::for_seeds;

const PATIENCE: time::Duration = time::Duration::from_secs(120);

/// Short intervals, so that timeouts, handoff and anti-entropy all occur during a test.
fn found(versions: Versioning) -> (TempDir, Cluster) {
    let config = Config {
        versions,
        answer_within: Duration::millis(100),
        deadline: Duration::millis(400),
        probe_every: Duration::millis(100),
        hint_scan_every: Duration::millis(300),
        exchange_every: Some(Duration::millis(300)),
        gossip_every: Duration::millis(200),
        transfer_retry: Duration::millis(200),
        ..Settings::default().config
    };
    let folder = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
    let cluster = Cluster::found(folder.path(), Settings { config, ..Settings::default() });
    (folder, cluster.unwrap())
}

fn eventually(what: &str, mut holds: impl FnMut() -> bool) {
    let deadline = Instant::now() + PATIENCE;
    while !holds() {
        assert!(Instant::now() < deadline, "never happened: {what}");
        thread::sleep(time::Duration::from_millis(20));
    }
}

/// The items of all siblings.
fn items(carts: &[String]) -> BTreeSet<&str> {
    carts.iter().flat_map(|cart| cart.split(' ')).collect()
}

/// Adds unique items to shared carts and to new keys, and reports the acknowledged ones until
/// nobody listens. Returns them all.
fn write(mut client: Client, mut rng: Rng, progress: Sender<()>) -> Vec<(String, String)> {
    let mut acknowledged = Vec::new();
    let deadline = Instant::now() + 2 * PATIENCE;
    while Instant::now() < deadline {
        let item = format!("{:x}", rng.u64(..));
        // A new key has no later put that could restore a lost item.
        let key = if rng.bool() { format!("cart{}", rng.u8(..32)) } else { item.clone() };
        let Ok((carts, context)) = client.get(NodeId(rng.u16(1..=5)), &key) else { continue };
        let cart = Vec::from_iter(items(&carts).into_iter().chain([item.as_str()])).join(" ");
        if client.put(NodeId(rng.u16(1..=5)), &key, &cart, context).is_ok() {
            acknowledged.push((key, item));
            if progress.send(()).is_err() {
                break;
            }
        }
    }
    acknowledged
}

fn await_writes(progress: &Receiver<()>, count: usize) {
    progress.try_iter().for_each(drop);
    (0..count).for_each(|_| progress.recv_timeout(PATIENCE).expect("writes succeed"));
}

#[test]
fn no_acknowledged_write_is_lost_while_nodes_restart_and_join() {
    for_seeds(1, |mut rng| {
        let (_folder, mut cluster) = found(Versioning::Dotted);
        let mut acknowledged = Vec::new();
        // The second time, the clients and all nodes have restarted.
        for joins in [true, false] {
            let (sender, progress) = mpsc::channel();
            let writers = [1, 2, 3, 4].map(|id| {
                let (client, rng) = (cluster.client(ClientId(id)).unwrap(), rng.fork());
                let sender = sender.clone();
                thread::spawn(move || write(client, rng, sender))
            });
            await_writes(&progress, 10);
            if joins {
                cluster.start(NodeId(6)).unwrap();
                cluster.order(NodeId(1), &Change::Join(NodeId(6).into()));
                cluster.wait_for("n1 change-heard").unwrap();
            }
            for _ in 0..3 {
                let down = rng.choose_multiple((1..=6).map(NodeId), 2);
                for node in &down {
                    cluster.stop(*node).unwrap();
                    await_writes(&progress, rng.usize(1..6));
                }
                down.iter().for_each(|node| cluster.start(*node).unwrap());
                await_writes(&progress, rng.usize(1..10));
            }
            if joins {
                cluster.wait_for("n6 change-in-effect").unwrap();
            }
            drop(progress);
            acknowledged.extend(writers.into_iter().flat_map(|writer| writer.join().unwrap()));
            (1..=6).for_each(|node| cluster.stop(NodeId(node)).unwrap());
            (1..=6).for_each(|node| cluster.start(NodeId(node)).unwrap());
        }

        // A sloppy read may miss a write until its hints are handed off.
        let mut reader = cluster.client(ClientId(5)).unwrap();
        for (key, item) in acknowledged {
            eventually(&format!("{item} is read from {key}"), || {
                let read = reader.get(NodeId(rng.u16(1..=6)), &key);
                read.is_ok_and(|(carts, _)| items(&carts).contains(item.as_str()))
            });
        }
    });
}

/// A clock or a request ID that started again with its process would lose the second write.
#[test]
fn the_last_write_wins_after_everything_has_restarted() {
    let (_folder, mut cluster) = found(Versioning::Newest);
    for value in ["old", "new"] {
        let mut client = cluster.client(ClientId(1)).unwrap();
        eventually("a put", || client.put(NodeId(1), "cart", value, ContextToken::none()).is_ok());
        eventually(value, || client.get(NodeId(2), "cart").is_ok_and(|read| read.0 == [value]));
        (1..=5).for_each(|node| cluster.stop(NodeId(node)).unwrap());
        (1..=5).for_each(|node| cluster.start(NodeId(node)).unwrap());
    }
}

#[test]
fn a_node_that_lost_its_file_fetches_the_ring_before_it_serves() {
    let (_folder, mut cluster) = found(Versioning::Dotted);
    cluster.stop(NodeId(3)).unwrap();
    fs::remove_file(cluster.file(NodeId(3))).unwrap();
    cluster.start(NodeId(3)).unwrap();
    cluster.wait_for("n3 ring-fetched").unwrap();
}

#[test]
fn a_node_with_another_initial_ring_does_not_start() {
    let (_folder, mut cluster) = found(Versioning::Dotted);
    let advice = "must be as when the cluster was founded, on every node: \
                  found n1 n2 n3 n4 n5 n6, expected n1 n2 n3 n4 n5";
    cluster.settings.founders.push(NodeId(6));
    let error = cluster.start(NodeId(6)).unwrap_err().to_string();
    assert!(error.starts_with("n1 refuses n6") && error.ends_with(advice), "{error}");

    (1..=5).for_each(|node| cluster.stop(NodeId(node)).unwrap());
    let error = cluster.start(NodeId(1)).unwrap_err().to_string();
    assert!(error.contains("n1.redb") && error.ends_with(advice), "{error}");

    cluster.settings.founders.pop();
    (1..=6).for_each(|node| cluster.start(NodeId(node)).unwrap());
}

#[test]
fn the_command_shows_a_handoff_a_join_and_a_merge() {
    let run = Command::new(env!("CARGO_BIN_EXE_cluster")).output().unwrap();
    assert!(run.status.success(), "{run:?}");
    let output = String::from_utf8(run.stdout).unwrap();
    let mut lines = output.lines().filter(|line| line.starts_with("  "));
    for part in [
        "\"milk\"",
        "hint-kept",
        "hint-delivered",
        "hint-forgotten",
        "n6 change-in-effect change=join node=n6",
        "\"eggs, milk\"",
        "\"bread, eggs, milk\", \"eggs, milk, tea\"",
        "\"bread, eggs, milk, tea\"",
    ] {
        assert!(lines.next().is_some_and(|line| line.contains(part)), "no {part} in\n{output}");
    }
}
