//! The helpers that the integration tests share. The unit tests, the browser tests and the benchmarks
//! include single files of this folder by their paths.

pub mod answers;
pub mod dice;
pub mod exams;
pub mod figures;
pub mod files;
pub mod generated;
pub mod histories;
pub mod json_digests;
pub mod noise;
pub mod program;
pub mod scenarios;
pub mod serving;
pub mod single_node;
pub mod standalone;
pub mod sweep;
