//! The table of the public API in `docs/rust.md`. This file only has to compile. The manual's
//! programs are those of b9b7628e.
#![allow(unused)]

mod core_names {
    use dynamo_core::byte_store::{ByteEngine, ByteStore, EngineError};
    use dynamo_core::host::{ClusterSettings, RequestIds};
    use dynamo_core::message::{Get, GetOutcome, GetReply, Hop, Put, PutOutcome, PutReply};
    use dynamo_core::wire::{bytes, read};
    use dynamo_core::{
        BadChange, BadRing, Boot, Change, ClientId, Config, ContextToken, Duration, Effect,
        Effects, Endpoint, Engine, Fact, Input, Key, LocalTime, Member, Message, Node, NodeId,
        NotFound, Operation, Outcome, RequestId, Ring, Shared, Sibling, Slot, Store, Strategy,
        Strictness, Timer, Value, Versioning,
    };
}

mod sim_names {
    use dynamo_sim::swarm::script;
    use dynamo_sim::trace::Ended;
    use dynamo_sim::transcript::transcript;
    use dynamo_sim::{ClientId, Moment, ParseError, Run, Script, Status, Time, TraceEvent};
}

mod check_names {
    use dynamo_check::{Check, Checks, Step, findings};
}

mod scene_names {
    use dynamo_scene::svg::document;
    use dynamo_scene::{STYLE, stage};
}

mod lab_names {
    use dynamo_lab::{judge, shrink};
}
