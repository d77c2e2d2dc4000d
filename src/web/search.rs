//! Finds the pages, lessons, parts, rules, glossary terms, scenarios, actions and sections of the manual that answer a question.
//!
//! [`documents`] lists what can be found, [`words`] reduces text to comparable words, and [`ranking`] orders the documents.
//! Every text is indexed in English and in the reader's language.

pub(crate) mod actions;
mod answers;
pub(crate) mod documents;
mod errors;
mod form;
mod languages;
pub(crate) mod passages;
mod protocols;
pub(crate) mod ranking;
mod score;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod vocabulary;
mod words;
