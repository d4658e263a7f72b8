//! The integration tests, in one binary because each binary is linked with every dependency.

mod git_history;
mod imports;
mod install;
mod layout;
mod released;
