//! The scripts of `bench large` and `bench limits`.

const LARGE_RING: &str = "nodes=40 strategy=1 tokens=256";

fn script(setup: &str, lines: &[&str], seconds: u32) -> String {
    format!("dynamo 1\nsetup {setup}\n{}until {seconds}s\n", lines.concat())
}

/// Numbered commands from a time on and at an interval, both in milliseconds.
fn repeated(count: usize, from: usize, every: usize, command: impl Fn(usize) -> String) -> String {
    (0..count).map(|index| format!("at {}ms {}\n", from + index * every, command(index))).collect()
}

fn alternating(count: usize, from: usize, every: usize, commands: [&str; 2]) -> String {
    repeated(count, from, every, |index| commands[index % 2].into())
}

fn joins(count: usize) -> String {
    repeated(count, 1_000, 1_000, |index| format!("join n{}", 41 + index))
}

fn blind_puts(count: usize, padding: usize) -> String {
    let padding = "x".repeat(padding);
    repeated(count, 0, 20, |index| {
        format!("c{} put k1 v{index}{padding} context none", index % 3 + 1)
    })
}

fn traffic(from: u32, clients: u32, rate: u32, reads: f64, keys: u32) -> String {
    let load = format!("clients={clients} rate={rate} reads={reads} keys={keys}");
    format!("at {from}s workload {load} skew=0 length=unlimited\n")
}

pub fn four_joins() -> String {
    script(LARGE_RING, &[&joins(4)], 60)
}

pub fn siblings() -> String {
    script("nodes=5", &[&blind_puts(500, 0)], 20)
}

/// It ends at the limit of a million events.
pub fn ordinary() -> String {
    script("nodes=5", &[&traffic(0, 4, 50, 0.5, 50)], 3_600)
}

pub fn corners() -> Vec<(&'static str, String)> {
    let ring = |nodes: u32| format!("nodes={nodes} strategy=1 tokens=256");
    let at_once = repeated(24, 1_000, 0, |index| format!("join n{0} via n{0}", 41 + index));
    let changes = alternating(9_000, 1, 100, ["join n64", "leave n64"]);
    let tokens = alternating(5_000, 1, 1, ["strategy 1 tokens=255", "strategy 1 tokens=256"]);
    let restarts = alternating(9_000, 30_000, 10, ["crash n3", "restart n3"]);
    let large = [blind_puts(240, 4_000), traffic(5, 16, 1_000, 1.0, 1)].concat();
    let backups = repeated(800, 0, 6, |index| format!("snapshot n{}", index % 16 + 1));
    let damage = alternating(2_000, 6_000, 100, ["corrupt n1 k1", "crash n1"])
        + &repeated(1_000, 6_110, 200, |_| "restart n1".into());
    let small =
        alternating(9_000, 1, 300, ["join n5", "leave n5"]) + &traffic(0, 16, 10, 0.5, 1_000);
    let logs = "nodes=16 n=9 engine=log";
    vec![
        (
            "24 joins and traffic",
            script(LARGE_RING, &[&joins(24), &traffic(0, 16, 200, 0.5, 1_000)], 600),
        ),
        ("24 joins at once", script(LARGE_RING, &[&at_once], 600)),
        ("9,000 joins and leaves", script(&ring(63), &[&changes], 1_000)),
        ("5,000 changes of tokens", script(&ring(64), &[&tokens], 1_000)),
        ("4,500 restarts after joins", script(LARGE_RING, &[&joins(8), &restarts], 200)),
        ("2,000 siblings, N = 64", script("nodes=64 n=64", &[&blind_puts(2_000, 0)], 60)),
        ("traffic, N = 64", script(&(ring(64) + " n=64"), &[&traffic(0, 64, 1_000, 0.5, 20)], 600)),
        (
            "traffic with a latency of 20 s",
            script(
                "nodes=5 latency=constant-20s client-timeout=600s",
                &[&traffic(0, 16, 1_000, 0.5, 1_000)],
                600,
            ),
        ),
        ("reads of large siblings", script("nodes=5", &[&large], 600)),
        ("large siblings in logs", script(logs, &[&large], 600)),
        ("backups of large logs", script(logs, &[&large, &backups], 600)),
        (
            "damage to large logs",
            script(
                "nodes=3 engine=log",
                &[&blind_puts(220, 4_000), &damage, &traffic(5, 4, 20, 1.0, 1)],
                600,
            ),
        ),
        ("2,000 siblings in logs", script(logs, &[&blind_puts(2_000, 30)], 60)),
        ("9,000 changes of a small ring", script("nodes=4", &[&small], 3_000)),
    ]
}
