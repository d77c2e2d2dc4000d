//! The names that earlier releases had for items of the web app, kept as deprecated aliases. `quorarium-core` and the engine
//! each have a file like this one.

pub mod web;
