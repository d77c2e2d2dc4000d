//! Tests of the command line, and of the deprecated Rust API.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../support/files.rs"]
mod files;
#[path = "../support/full_run.rs"]
mod full_run;
#[path = "../support/program.rs"]
mod program;
#[path = "../support/serving.rs"]
mod serving;

mod ask;
mod class_lists;
mod cli;
mod deprecated;
mod embed_folder;
mod figures;
mod handouts;
mod input;
mod manual;
mod own_node;
mod own_process;
mod practice;
mod released_scenarios;
mod stills;
mod subjects;
mod typed_history;
mod waiting;
