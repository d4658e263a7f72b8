//! The examples in the API reference, each wrapped in a function as rustdoc wraps it.

#[test]
fn core_lib_1() -> Result<(), impl std::fmt::Debug> {
    use std::collections::VecDeque;

    use dynamo_core::message::{Hop, Put, PutOutcome};
    use dynamo_core::{
        Boot, ClientId, Config, ContextToken, Effect, Effects, Engine, Input, Key, LocalTime,
        Message, Node, NodeId, RequestId, Ring, Shared, Strategy, Strictness, Value,
    };

    let config = Shared::new(Config { replicas: 1, ..Config::default() });
    let ring = Ring::new(&[NodeId(1).into()], Strategy::EqualShares { partitions: 8 })?;
    // The nonce is a new random number at every start of a node.
    let boot = Boot { node: NodeId(1), nonce: 2007 };
    let mut disk = Engine::new(&config, boot);
    let mut node = Node::try_new(boot, config, Shared::new(ring))?;

    let client = ClientId(1);
    let put = Message::Put(Put {
        request: RequestId { client, operation: 1 },
        key: Key::new("cart")?,
        value: Some(Value::new("milk")?),
        context: ContextToken::none(),
        needed: 1,
        strictness: Strictness::Sloppy,
        hop: Hop::Direct,
    });
    let mut inputs = VecDeque::from([
        Input::Started { kept: disk.history().cloned() },
        Input::Received { from: client.into(), message: put },
    ]);

    let now = LocalTime(0);
    let mut effects = Effects::default();
    let mut answer = None;
    while let Some(input) = inputs.pop_front() {
        node.step(now, input, &mut effects);
        for effect in effects.drain() {
            match effect {
                Effect::Disk { ticket, operation } => {
                    let outcome = disk.apply(now, operation);
                    inputs.push_back(Input::Done { ticket, outcome });
                }
                // With more nodes, other messages go over the network.
                Effect::Send { message: Message::PutReply(reply), .. } => {
                    answer = Some(reply.outcome)
                }
                Effect::Send { .. } => {}
                // A timer comes back as `Input::Fired` when it is due.
                Effect::Arm { .. } | Effect::Disarm { .. } => {}
                Effect::Note(fact) => println!("{}", fact.name()),
            }
        }
    }
    assert!(matches!(answer, Some(PutOutcome::Stored(_))));
    Ok::<(), Box<dyn std::error::Error>>(())
}

#[test]
fn core_byte_store_1() -> Result<(), impl std::fmt::Debug> {
    use std::collections::BTreeMap;

    use dynamo_core::byte_store::{ByteEngine, ByteStore};
    use dynamo_core::{Boot, Config, Key, LocalTime, NodeId, Operation, Outcome};

    struct InMemory(BTreeMap<Vec<u8>, Vec<u8>>);

    impl ByteStore for InMemory {
        type Error = std::convert::Infallible;

        fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Self::Error> {
            Ok(self.0.get(key).cloned())
        }
        fn seek(&self, from: &[u8]) -> Result<Option<Vec<u8>>, Self::Error> {
            Ok(self.0.range(from.to_vec()..).next().map(|(key, _)| key.clone()))
        }
        fn put(&mut self, key: &[u8], value: &[u8]) -> Result<(), Self::Error> {
            self.0.insert(key.to_vec(), value.to_vec());
            Ok(())
        }
        fn delete(&mut self, key: &[u8]) -> Result<(), Self::Error> {
            self.0.remove(key);
            Ok(())
        }
    }

    // The nonce is a new random number at every start of a node.
    let boot = Boot { node: NodeId(1), nonce: 2007 };
    let mut engine = ByteEngine::open(&Config::default(), boot, InMemory(BTreeMap::new()))?;
    let outcome = engine.apply(LocalTime(0), Operation::Read { key: Key::new("cart")? })?;
    assert!(matches!(outcome, Outcome::Read(versions) if versions.is_empty()));
    Ok::<(), Box<dyn std::error::Error>>(())
}

#[test]
fn sim_lib_1() -> Result<(), impl std::fmt::Debug> {
    use dynamo_sim::{Run, Script, transcript};

    let script: Script = "dynamo 1
setup nodes=5 n=3 r=2 w=2 seed=7
at 0s crash n3
at 100ms c1 put basket milk
until 1s
"
    .parse()?;
    let run = Run::new(script);
    let text = transcript::transcript(run.script(), run.trace(), run.known_until());
    assert!(text.contains("stores basket as a hint for n3"), "{text}");
    Ok::<(), dynamo_sim::ParseError>(())
}

#[test]
fn sim_lib_2() -> Result<(), impl std::fmt::Debug> {
    use dynamo_sim::{ClientId, Run, Script};

    let mut run = Run::begin("dynamo 1\nsetup nodes=5 seed=7\n".parse()?);
    run.put(ClientId(1), "basket", "milk")?;
    run.put(ClientId(2), "basket", r#"a 12" pizza"#)?;

    // The writes are concurrent, so a read returns both as siblings.
    let siblings = run.get(ClientId(3), "basket")?;
    assert_eq!(siblings.len(), 2);
    run.put(ClientId(3), "basket", &siblings.join(" and "))?;

    // The commands are recorded as a script that reproduces the run.
    let script: Script = run.script().to_string().parse()?;
    assert_eq!(script.lines.len(), 4);
    Ok::<(), Box<dyn std::error::Error>>(())
}

#[test]
fn check_lib_1() -> Result<(), impl std::fmt::Debug> {
    use dynamo_sim::{Run, Status};

    let run = Run::new("dynamo 1\nsetup nodes=5 seed=7\nat 1s c1 put basket milk\n".parse()?);
    for finding in dynamo_check::findings(&run) {
        assert_ne!(finding.status, Status::Violated, "{finding}");
    }
    Ok::<(), dynamo_sim::ParseError>(())
}

#[test]
fn check_lib_2() -> Result<(), impl std::fmt::Debug> {
    use dynamo_check::{Check, Checks, Step};
    use dynamo_sim::trace::Ended;
    use dynamo_sim::{Run, Status, TraceEvent};

    /// No read returns a conflict.
    #[derive(Clone)]
    struct Agreement;

    impl Check for Agreement {
        fn name(&self) -> &'static str {
            "agreement"
        }

        fn see(&mut self, step: &mut Step) {
            if let TraceEvent::OperationEnded { ended: Ended::Found { siblings }, .. } =
                &step.record.event
                && siblings.len() > 1
            {
                step.report(None, step.breach());
            }
        }
    }

    let run = Run::new(
        "dynamo 1
setup nodes=5 n=3 r=2 w=2 seed=7
at 1s c1 put basket milk
at 1s c2 put basket bread
at 2s c3 get basket
"
        .parse()?,
    );
    let mut checks = Checks::of(&run.script().setup, vec![Box::new(Agreement)]);
    for (id, record) in run.trace().iter() {
        checks.see(id, record);
    }
    let findings = checks.findings(run.known_until());
    assert_eq!(findings[0].status, Status::Violated);
    Ok::<(), dynamo_sim::ParseError>(())
}

#[test]
fn scene_lib_1() -> Result<(), impl std::fmt::Debug> {
    use dynamo_scene::{STYLE, stage, svg};
    use dynamo_sim::{Moment, Run, Time};

    let run = Run::new("dynamo 1\nsetup nodes=5 seed=7\nat 1s c1 put basket milk\n".parse()?);
    let view = run.view_at(Moment::at(Time(1_010_000)));
    // A complete SVG file, with the page's colours.
    let picture = svg::document(&stage(&view, None, None), "A write", STYLE);
    assert!(picture.starts_with("<svg") && picture.contains(".stage {"), "{picture}");
    Ok::<(), dynamo_sim::ParseError>(())
}

#[test]
fn lab_lib_1() -> Result<(), impl std::fmt::Debug> {
    use dynamo_core::Fact;
    use dynamo_sim::{Run, Script, TraceEvent, swarm};

    // Run all checks on a random script.
    let verdict = dynamo_lab::judge(&swarm::script(7));
    assert_eq!(verdict.violation(), None);

    // Minimize a script for as long as it still stores a hint.
    let script: Script = "dynamo 1
setup nodes=5 seed=7
at 0s crash n3
at 100ms c1 put basket milk
at 200ms c2 get basket
at 1s restart n3
"
    .parse()?;
    let keeps_hint = |script: &Script| {
        Run::new(script.clone()).trace().iter().any(|(_, record)| {
            matches!(record.event, TraceEvent::Noted { fact: Fact::HintKept { .. }, .. })
        })
    };
    let small = dynamo_lab::shrink(script, 200, keeps_hint);
    assert_eq!(small.lines.len(), 2, "{small}");
    Ok::<(), dynamo_sim::ParseError>(())
}
