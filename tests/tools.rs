//! Tests of the command line.

mod ask;
mod class_lists;
mod cli;
mod defaults;
mod embed_folder;
mod figure_stills;
mod figures;
mod handouts;
mod input;
mod manual;
mod notes;
mod own_node;
mod own_process;
mod practice;
mod released_scenarios;
mod stills;
mod story_images;
mod subjects;
mod traces;
mod typed_history;
mod waiting;
