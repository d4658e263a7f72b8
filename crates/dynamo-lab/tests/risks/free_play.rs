//! Demonstrations from random states of free play, with faults and requests still open.

use dynamo_core::Duration;
use dynamo_sim::hold::{HOLD, reference};
use dynamo_sim::randomness::Seed;
use dynamo_sim::{Command, Moment, Run};

use super::{check_demonstrations, script};

fn random_state(seed: u64) -> Run {
    let mut run = Run::begin(script(&format!("seed={seed}")));
    let mut count = 0u32;
    let mut draw = |below: u64| {
        count += 1;
        Seed(seed).draw("click", &count).below(below)
    };
    for click in 1..=3 + draw(10) {
        let (node, client, number) = (draw(5) + 1, draw(3) + 1, draw(3) + 1);
        let text = match draw(16) {
            0..=3 => format!("c{client}.{click} put basket v{click}"),
            4 => format!("c{client}.{click} get basket"),
            5 => format!("c{client}.{click} delete basket"),
            6 | 7 => format!("crash n{node}"),
            8 => format!("restart n{node}"),
            9 => format!("cut c2 n{node} from c1 n{} n{}", node % 5 + 1, (node + 1) % 5 + 1),
            10 => format!("set r={number}"),
            11 => format!("set w={number}"),
            12 => "set mode=strict".into(),
            13 => ["join n6", "leave n5", "replicas 4"][number as usize - 1].into(),
            14 => format!("{} n{node}", ["wipe", "pause", "fill"][number as usize - 1]),
            _ => {
                ["set loss=0.2", "workload rate=20 length=20s", "heal"][number as usize - 1].into()
            }
        };
        let command: Command = text.parse().unwrap_or_else(|error| panic!("{text}: {error}"));
        let mut script = run.script().clone();
        let now = run.known_until() + Duration::millis(1);
        let flights = run.view_at(Moment::end_of(run.known_until())).flights;
        if let Some(message) = flights.values().find_map(|it| reference(&it.name)) {
            script.insert(Moment::at(now), Command::Message(message, HOLD));
        }
        script.insert(Moment::at(now), command);
        run = Run::begin(script);
        run.extend_to(now + Duration::millis([6, 100, 700][draw(3) as usize]));
    }
    run
}

#[test]
fn each_demonstration_has_its_result_from_random_states() {
    for seed in dynamo_seeds::seeds_with(40, &[912_302, 7_340_145, 583_270_356]) {
        let run = random_state(seed);
        check_demonstrations(run.script(), run.known_until());
    }
}
