//! Turns the facts of a run into sentences: names, captions, steps and the answer to "Why?".
//!
//! | Module | Words |
//! |---|---|
//! | `phrases`, `excerpt` | Names and short descriptions; shortened values. Only `Names::version` names a version, because a document can replace the letters with labels such as `D3`. |
//! | `claims` | The facts of a request's account |
//! | `notes`, `causes` | The causes of a diagnosis; its chain of events |
//! | `steps` | A run as steps with captions, one file for each mechanism. A request's outcome is a list of clauses: a caption takes those that fit, and the narrative all. |
//! | `walkthrough` | "Why?" |
//! | `narrative`, `review` | `dynamo explain`; `dynamo check` and `dynamo run` |
//! | `differences` | What differs between two runs |
#![deny(unreachable_pub)]

pub mod causes;
pub mod claims;
pub mod differences;
pub mod excerpt;
pub mod narrative;
pub mod notes;
pub mod phrases;
pub mod review;
pub mod source;
pub mod steps;
pub mod walkthrough;
