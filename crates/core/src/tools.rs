//! The tools beside the labs and the lessons. Each has its own page or command.

pub mod can_this_happen;
pub mod compare;
pub mod editor_help;
pub mod exercise;
pub mod experiment;
pub mod find_bug;
pub mod practice;
pub mod trace;
