//! The page "Write a node": an exercise's task, the learner's code and its tests, next to a lab that runs the code.
//!
//! [`address`] names an exercise, [`draft`] keeps the learner's text, [`results`] follows the tests, and [`lines`] connects steps
//! to the code. None of them needs the DOM. `desk` holds the state of the code and its tests, and `exercise` puts it next to a lab.
//!
//! Only the starter of a built-in exercise runs when the page opens. All other code waits for a click, including the learner's
//! own, so that a reload always escapes from code that stalls the page.

mod address;
mod draft;
mod lines;
mod results;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

#[cfg(target_arch = "wasm32")]
mod code_pane;
#[cfg(target_arch = "wasm32")]
mod commands;
#[cfg(target_arch = "wasm32")]
mod desk;
#[cfg(target_arch = "wasm32")]
mod embedding;
#[cfg(target_arch = "wasm32")]
mod exercise;
#[cfg(target_arch = "wasm32")]
mod job;
#[cfg(target_arch = "wasm32")]
mod lab_pane;
#[cfg(target_arch = "wasm32")]
mod page;
#[cfg(target_arch = "wasm32")]
mod results_pane;
#[cfg(target_arch = "wasm32")]
mod running;
#[cfg(target_arch = "wasm32")]
mod share;
#[cfg(target_arch = "wasm32")]
mod task_pane;
#[cfg(target_arch = "wasm32")]
mod testing;
#[cfg(target_arch = "wasm32")]
mod unfinished;

#[cfg(target_arch = "wasm32")]
pub(super) use page::CODE;
