//! What is true of a run, as values. `dynamo-explain` turns them into sentences.
#![deny(unreachable_pub)]

pub mod account;
pub mod belief;
pub mod causality;
pub mod changes;
pub mod compare;
pub mod condition;
pub mod effects;
pub mod gossip;
pub mod inspect;
pub mod letters;
pub mod messages;
pub mod network;
pub mod overview;
pub mod pick;
pub mod quorums;
pub mod replicas;
pub mod replies;
pub mod requests;
pub mod timeouts;
pub mod wait;
pub mod writes;
