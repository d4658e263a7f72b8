//! Released items that this project no longer uses. Each is exported at its old path.
#![allow(deprecated, reason = "these items use each other")]

#[deprecated = "The page draws the messages of an exchange instead."]
pub mod descent;
#[deprecated = "The page fits whole requests into the diagram instead."]
pub mod ladder;
#[deprecated = "Compute percentiles from `View::requests`, or run `dynamo timeline`."]
pub mod percentiles;
#[deprecated = "The page lays out the version history in levels instead."]
pub mod rail;
#[deprecated = "The page no longer uses this."]
pub mod stage;
#[deprecated = "The page no longer uses this. Prefer the `_named` variant if there is one."]
pub mod words;
