//! The integration tests, in one binary because each binary is linked with every dependency.

mod audit;
mod counts;
mod diagnosis;
mod figures;
mod health;
mod laboratory;
mod pictures;
mod published;
mod risks;
mod search;
mod truncation;
