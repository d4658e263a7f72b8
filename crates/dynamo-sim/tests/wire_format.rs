//! Hosts send messages as `wire::bytes`, and the simulator never does.

use std::collections::BTreeSet;

use dynamo_core::message::MessageKind;
use dynamo_core::{Message, wire};
use dynamo_sim::{Run, TraceEvent};

#[test]
fn every_kind_of_message_is_read_back_unchanged() {
    let mut kinds = BTreeSet::new();
    for setup in
        ["engine=buffered", "versions=clocks coordinator=fastest", "versions=lww driven=client"]
    {
        let script = format!(
            "dynamo 1\nsetup nodes=5 retries=3 loss=0.1 exchange-every=500ms tombstone-life=1s {setup}\n\
             at 0s workload rate=40 keys=20 deletes=0.2 length=7s\n\
             at 1s crash n3\nat 1.5s join n6\nat 2s restart n3\nat 3s set loss=0\nuntil 12s"
        );
        for (_, record) in Run::new(script.parse().unwrap()).trace().iter() {
            let TraceEvent::MessageSent { message, .. } = &record.event else { continue };
            assert_eq!(wire::read::<Message>(&wire::bytes(message)).as_ref(), Some(&**message));
            kinds.insert(message.kind());
        }
    }
    let missing: Vec<_> = MessageKind::ALL.iter().filter(|it| !kinds.contains(it)).collect();
    assert!(missing.is_empty(), "never sent: {missing:?}");
}
