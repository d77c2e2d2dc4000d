//! Tests of what ships with the program: lessons, built-in scenarios, languages and generated docs, and the files of earlier releases.

mod frozen;
mod headlines;
mod languages;
mod lessons;
mod manual;
mod map;
mod pictures;
mod presets;
mod reference;
mod rule_sources;
mod rule_table;
mod sentences;
mod summaries;
