//! Tests that see all layers, each file one topic.

mod always_on;
mod checks_can_fail;
mod conversations;
mod deletes;
mod detectors;
mod execution;
mod faults;
mod healthy_clusters;
mod hostile_worlds;
mod incidents;
mod live;
mod membership;
mod pitfalls;
mod planted;
mod released;
mod replay;
mod tables;
mod text_form;
mod textbook;
mod transcripts;
mod workload;
