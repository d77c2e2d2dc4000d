//! A story is a run with stops and captions: a lecture, a figure or a built-in scenario.

pub mod figure_form;
pub mod handout;
pub mod order;
pub mod script;
pub mod stops;
