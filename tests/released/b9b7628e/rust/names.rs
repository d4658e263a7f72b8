//! The names that `docs/rust.md` and the contract in `dynamo_core::host` mention, but that no
//! program uses. This file only has to compile.
#![allow(unused)]

use dynamo_core::BadChange::{Member, RingUnknown};
use dynamo_core::Config;
use dynamo_core::Fact::{ChangeAgreed, ChangeHeard, ChangeInEffect, ChangeRefused, RingFetched};
use dynamo_core::Versioning::Newest;
use dynamo_core::byte_store::EngineError::Unreadable;
use dynamo_core::message::PutOutcome::Unknown;
use dynamo_sim::{ClientId, Run};

fn settings(config: Config) {
    let Config { background_slices, versions, .. } = config;
}

fn delete(run: &mut Run) {
    run.delete(ClientId(1), "cart");
}
