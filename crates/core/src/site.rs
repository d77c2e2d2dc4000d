//! What makes a site of the program: static pages, summaries, the manual, and the data for other sites.

pub mod chunks;
#[cfg(not(target_arch = "wasm32"))]
pub mod figure_stills;
pub mod npm;
#[cfg(not(target_arch = "wasm32"))]
pub mod reference;
pub mod reference_pages;
pub mod start_cluster;
#[cfg(not(target_arch = "wasm32"))]
pub mod static_pages;
pub mod summaries;
