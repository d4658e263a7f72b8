//! The runs whose statements are judged: known cases, and random scripts.

use dynamo_core::Duration;
use dynamo_sim::hold::{HOLD, reference};
use dynamo_sim::script::MessageFault;
use dynamo_sim::{Command, Run, Script, Time, TraceEvent};

use crate::integration::picture::Dice;

const ACTIONS: usize = 12;

/// Runs in which the page once stated something false.
const CASES: [(&str, &str); 13] = [
    (
        "two nodes coordinate one put",
        "nodes=5 seed=54 positions=even gossip-every=200ms; at 500ms crash n1; at 500ms remove n1; \
         at 900ms c2.3 put basket v3; at 900ms delay taken c2.3 n4 n5 by 3600s; \
         at 903ms cut c1 n1 n2 from c2 n3 n4 n5",
    ),
    (
        "a forwarded put has one acknowledgement",
        "nodes=5 mode=strict positions=even; at 2ms crash n2; at 3ms crash n3; \
         at 4ms c1 put basket milk via n5",
    ),
    (
        "a read goes back",
        "nodes=5 r=1 w=3 mode=strict positions=even anti-entropy=off; at 0s c1 put basket old; \
         at 100ms crash n2; at 100ms crash n3; at 200ms c1 put basket new via n1; \
         at 400ms c1 get basket via n1; at 500ms crash n1; at 500ms restart n2; \
         at 600ms c1 get basket via n2; at 800ms c2 get basket via n2",
    ),
    (
        "a put fails after a confirmed one",
        "nodes=5 positions=even; at 1ms c1 put basket a; at 45ms crash n2; at 45ms crash n3; \
         at 45ms crash n4; at 45ms crash n5; at 65ms c1 put basket b via n1",
    ),
    (
        "the response of a met quorum is dropped",
        "nodes=5 positions=even; at 0s drop put-reply c1.1 n1 c1; at 0s c1 put basket milk via n5",
    ),
    (
        "replicas acknowledge a write and keep another",
        "nodes=5 positions=even versions=lww; at 6s c1 put basket milk; at 7s clock n1 -5s; \
         at 8s c1 put basket tea via n1",
    ),
    (
        "a handoff follows the put",
        "nodes=5 positions=even; at 0s c1 put basket milk; at 1s crash n2; \
         at 2s c1 put basket tea; at 3s restart n2",
    ),
    (
        "a client has read and found nothing",
        "nodes=5 positions=even; at 0s c1 put basket milk; at 1s crash n1; at 1s crash n2; \
         at 1s crash n3; at 2s c1 get basket; at 3s c1 put basket tea",
    ),
    (
        "a key is only on a removed node",
        "nodes=5 n=1 r=1 w=1 positions=even; at 0s c1 put basket milk; at 1s crash n1; \
         at 2s remove n1; at 6s restart n1",
    ),
    (
        "a later timestamp is not descent",
        "nodes=3 versions=lww; at 0s clock n1 +5s; at 100ms c1 put basket first via n1; \
         at 200ms c2 get basket via n2; at 300ms c2 put basket second via n2",
    ),
    (
        "a write is only in a message",
        "nodes=3 w=1 n=2 positions=even hinted-handoff=off; at 0s delay write c1.1 n1 n2 by 3s; \
         at 0s c1 put basket milk via n1; at 1s wipe n1; at 2s crash n3",
    ),
    (
        "every copy is wiped",
        "nodes=3; at 0s c1 put basket milk; at 1s wipe n1; at 2s wipe n2; at 3s wipe n3",
    ),
    (
        "a handoff overlaps requests",
        "nodes=4 w=1 seed=37 positions=even gossip-every=200ms; at 0s c4.1 put k1 x; \
         at 1ms c5.1 put k2 y; at 100ms crash n1; at 500ms c2.2 put basket v2; \
         at 2s c2.3 get basket; at 2.8s pause n2; at 4.3s restart n1; \
         at 4.7s c1.7 put basket v7; at 4.703s c2.8 get basket; at 4.706s c2.9 put basket v9",
    ),
];

fn parse(text: &str) -> Script {
    text.parse().unwrap_or_else(|error| panic!("{error}\n{text}"))
}

/// The known cases and this many random runs, each with a name.
pub fn all(seeds: u64) -> impl Iterator<Item = (String, Script)> {
    let cases = CASES.into_iter().map(|(name, lines)| {
        (name.into(), parse(&format!("dynamo 1\nsetup {}\nuntil 9s\n", lines.replace("; ", "\n"))))
    });
    cases.chain(
        dynamo_seeds::seeds_with(seeds, &[912_334, 5_521_767, 8_800_017])
            .map(|seed| (format!("script {seed}"), random(seed))),
    )
}

/// A script that is being written.
struct Draft {
    dice: Dice,
    text: String,
    now: Time,
    nodes: usize,
    /// The commands that end a fault.
    remedies: Vec<String>,
}

fn random(seed: u64) -> Script {
    let mut dice = Dice(seed);
    let (nodes, n) = (3 + dice.below(4), dice.pick(&[1, 2, 3, 3, 3]));
    let (r, w) = (1 + dice.below(n), 1 + dice.below(n));
    let versions = ["dotted", "lww", "dotted", "lww", "clocks"][seed as usize % 5];
    let option = dice.pick(&["", "", "", "retries=1", "mode=strict", "driven=client"]);
    let text = format!(
        "dynamo 1\nsetup nodes={nodes} n={n} r={r} w={w} seed={seed} versions={versions} \
         positions=even gossip-every=200ms {option}\nat 0s c4 put k1 x\nat 1ms c5 put k2 y\n"
    );
    let mut draft = Draft { dice, text, now: Time(100_000), nodes, remedies: Vec::new() };
    for number in 1..=ACTIONS {
        draft.act(number);
        draft.now = draft.now + Duration::millis(draft.dice.pick(&[3, 400, 400, 400, 400, 1_500]));
    }
    parse(&format!("{}until {}us\n", draft.text, draft.now.as_micros() + 1_000_000))
}

impl Draft {
    fn add(&mut self, at: Time, command: &str) {
        self.text += &format!("at {}us {command}\n", at.as_micros());
    }

    fn act(&mut self, number: usize) {
        let (now, client) = (self.now, self.dice.pick(&["c1", "c1", "c2", "c2", "c3"]));
        match self.dice.below(12) {
            0..=4 => self.request(&format!("{client}.{number} put basket v{number}")),
            5..=7 => self.request(&format!("{client}.{number} get basket")),
            8 if number > 6 => self.request(&format!("{client}.{number} delete basket")),
            8 | 9 if !self.remedies.is_empty() => {
                let remedy = self.remedies.remove(self.dice.below(self.remedies.len()));
                self.add(now, &remedy);
            }
            _ => self.fault(now),
        }
    }

    /// A request, of which half meet a fault on their way.
    fn request(&mut self, command: &str) {
        let now = self.now;
        self.add(now, command);
        let fault = match self.dice.below(8) {
            0 => MessageFault::Lose,
            1 | 2 => HOLD,
            3 => {
                let during = now + Duration::millis(2 + self.dice.below(14) as u64);
                return self.fault(during);
            }
            _ => return,
        };
        let run = Run::new(parse(&format!("{}until {}us\n", self.text, now.as_micros() + 60_000)));
        let records = run.trace().iter().filter(|(_, record)| record.moment.time >= now);
        let sent = records.filter_map(|(_, record)| match &record.event {
            TraceEvent::MessageSent { name, .. } => Some((record.moment, reference(name)?)),
            _ => None,
        });
        let sent: Vec<_> = sent.collect();
        if sent.is_empty() {
            return;
        }
        let (moment, message) = self.dice.pick(&sent);
        self.text += &format!("at {moment} {}\n", Command::Message(message, fault));
        if fault == HOLD {
            self.remedies.push(Command::Message(message, MessageFault::Deliver).to_string());
        }
    }

    fn fault(&mut self, at: Time) {
        // The first nodes are the key's replicas.
        let among = self.dice.pick(&[2, 3, self.nodes]);
        let node = 1 + self.dice.below(among);
        let list = |from, to| (from..=to).map(|it| format!(" n{it}")).collect::<String>();
        let (fault, remedy) = match self.dice.below(8) {
            0 | 1 => (format!("crash n{node}"), format!("restart n{node}")),
            2 => (format!("wipe n{node}"), format!("restart n{node}")),
            3 => {
                self.add(at, &format!("crash n{node}"));
                (format!("remove n{node}"), format!("restart n{node}"))
            }
            4 | 5 if node < self.nodes => {
                let (left, right) = (list(1, node), list(node + 1, self.nodes));
                (format!("partition c1{left} from c2{right}"), "heal".into())
            }
            6 => (format!("pause n{node}"), format!("resume n{node}")),
            _ => (format!("clock n{node} +5s"), format!("clock n{node} +0s")),
        };
        self.add(at, &fault);
        self.remedies.push(remedy);
    }
}
