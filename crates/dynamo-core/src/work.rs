//! What a step costs beyond its input and effects, so that a simulator can limit the work of a run.
//!
//! A unit is roughly a nanosecond of native code. Work is counted and never timed, so it is the same
//! on every machine.

/// A token that a new ring takes over. This also pays for its memory.
pub(crate) const KEPT_TOKEN: u64 = 96;
/// A token that is hashed and sorted.
pub(crate) const NEW_TOKEN: u64 = 400;
/// A token that a walk passes.
pub(crate) const PASSED_TOKEN: u64 = 8;
/// A member of a new ring.
pub(crate) const MEMBER: u64 = 100;
/// A ring in use, which an input may consult.
pub(crate) const RING: u64 = 50;
/// A change in a history that is merged.
pub(crate) const CHANGE: u64 = 40;
/// A request or disk operation that is under way, in the sorted lists of a node and its host.
pub(crate) const OPEN: u64 = 3;
/// An entry of a list that is searched.
pub(crate) const ENTRY: u64 = 4;

/// The work of making a value. It does not affect whether two values are equal.
#[derive(Clone, Copy, Debug, Default, Eq)]
pub(crate) struct Spent(pub u64);

impl PartialEq for Spent {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}
