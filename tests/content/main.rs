//! Tests of what ships with the program: lessons, built-in scenarios, languages and generated docs, and the files of earlier releases.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../support/files.rs"]
mod files;
#[path = "../support/full_run.rs"]
mod full_run;
#[path = "../support/generated.rs"]
mod generated;
#[allow(dead_code)]
#[path = "../support/noise.rs"]
mod noise;
#[path = "../support/program.rs"]
mod program;

mod frozen;
mod headlines;
mod languages;
mod lessons;
mod manual;
mod pictures;
mod presets;
mod reference;
mod rule_sources;
mod rule_table;
mod sentences;
mod summaries;
