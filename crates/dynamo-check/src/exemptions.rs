//! What may exempt a breach. Each exemption covers single puts, and ends when they have recovered.

mod losses;
mod transitions;

pub(crate) use losses::Losses;
pub(crate) use transitions::Transitions;
