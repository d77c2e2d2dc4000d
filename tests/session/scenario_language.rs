//! The scenario language: its parser, its printer and its conditions.

mod conditions;
mod fuzz;
mod round_trip;
mod statements;
