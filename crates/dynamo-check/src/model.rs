//! What happened in a run, beyond the oracle and the cluster. Nothing here names a cause.

mod io;
mod losses;
mod requests;
mod schemes;
mod transitions;

pub(crate) use io::{Flight, Io, Reply};
pub(crate) use losses::{Loss, Losses};
pub(crate) use requests::{Requests, Round, State, fired, noted};
pub(crate) use schemes::Schemes;
pub(crate) use transitions::{Transitions, departing};
