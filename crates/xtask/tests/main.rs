//! The integration tests, in one binary because each binary is linked with every dependency.

mod compiler;
mod git_history;
mod imports;
mod install;
mod layout;
mod vocabulary;
mod workflow;
