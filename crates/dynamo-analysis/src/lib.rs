//! What is true of a run, as values. `dynamo-explain` turns them into sentences.
//!
//! | About | Modules |
//! |---|---|
//! | One request | `account` has its facts, each with the records that prove it. `requests`, `quorums`, `replies` and `wait` say how far it is. |
//! | One event | `causality` follows its recorded causes, and so proposes the faults that replays test. `messages` and `writes` say what it is for and what became of it. |
//! | One key | `preference`, `replicas`, `letters`, `inspect` |
//! | The cluster at one time | `condition` alone decides who is a member, what a replica lacks, what blocks a change and which faults are active. `network`, `belief`, `gossip` and `overview` add zones, local views and all keys. |
//! | A whole run | `effects`, `changes`, `timeouts`; `compare` for two runs |
//!
//! An account is built only when a text needs it, so that traffic and sweeps do not pay for it.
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
pub mod preference;
pub mod quorums;
pub mod replicas;
pub mod replies;
pub mod requests;
pub mod timeouts;
pub mod wait;
pub mod writes;
