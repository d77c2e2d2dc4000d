//! The tools beside the labs and the lessons. Each has its own page or command.

pub mod compare;
pub mod experiment;
pub mod find_bug;
