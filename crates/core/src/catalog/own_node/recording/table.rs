//! The answers of a recording, by their question.
//!
//! A node's state is most of each question and answer, so it is kept only in the first answer that has it. Everywhere else, the
//! field `state` holds the number of that answer. The text around it is kept byte for byte, because fingerprints depend on it.

use crate::catalog::own_node::json::quoted;
use quorarium_engine::protocol::code::Fault;
use serde::Deserialize;
use serde_json::value::RawValue;
use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

/// A question and its answer, in their stored form.
pub struct Entry {
    pub question: Rc<str>,
    /// A JSON object. Any other text that the program printed is stored as a JSON string.
    pub answer: Result<String, Fault>,
    /// The state that the answer spells out, if it does.
    state: Option<Rc<str>>,
}

/// Entries are numbered from 1.
#[derive(Default)]
pub struct Table {
    entries: Vec<Entry>,
    questions: BTreeMap<Rc<str>, usize>,
    states: BTreeMap<Rc<str>, usize>,
}

impl Table {
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// The answer as the program gave it, or `None` if it was never asked this question.
    pub fn answer(&self, question: &str) -> Option<Result<String, Fault>> {
        let number = self.questions.get(self.abbreviated(question).as_str())?;
        Some(self.entries[number - 1].answer.clone().map(|stored| self.expanded(stored)))
    }

    /// Adds an answer as the program gave it.
    pub fn record(&mut self, question: &str, answer: &Result<String, Fault>) {
        let stored = |text: String| {
            let is_object =
                text.starts_with('{') && serde_json::from_str::<&RawValue>(&text).is_ok();
            match is_object && reference_in(&text).is_none() {
                true => self.abbreviated(&text),
                false => quoted(&text),
            }
        };
        let (question, answer) = (self.abbreviated(question), answer.clone().map(stored));
        self.push(&question, answer);
    }

    /// Adds an entry in its stored form.
    pub fn push(&mut self, question: &str, answer: Result<String, Fault>) {
        let number = self.entries.len() + 1;
        let state = answer.as_ref().ok().and_then(|text| Some(&text[state_in(text)?]));
        let state: Option<Rc<str>> = state.filter(|it| it.starts_with('{')).map(Rc::from);
        if let Some(state) = &state {
            self.states.entry(state.clone()).or_insert(number);
        }
        let question = Rc::<str>::from(question);
        self.questions.entry(question.clone()).or_insert(number);
        self.entries.push(Entry { question, answer, state });
    }

    /// The number in a stored text's `state`, if no entry so far has that number and a state.
    pub(crate) fn broken_reference(&self, stored: &str) -> Option<u64> {
        reference_in(stored).map(|it| it.1).filter(|number| self.state(*number).is_none())
    }

    fn state(&self, number: u64) -> Option<&str> {
        self.entries.get(usize::try_from(number).ok()?.checked_sub(1)?)?.state.as_deref()
    }

    fn abbreviated(&self, text: &str) -> String {
        let mut text = text.to_string();
        if let Some(place) = state_in(&text)
            && let Some(number) = self.states.get(&text[place.clone()])
        {
            text.replace_range(place, &number.to_string());
        }
        text
    }

    fn expanded(&self, mut stored: String) -> String {
        if let Some((place, number)) = reference_in(&stored) {
            stored.replace_range(place, self.state(number).unwrap_or("null"));
        }
        serde_json::from_str(&stored).unwrap_or(stored)
    }
}

/// The place of the field `state` in a JSON object.
fn state_in(text: &str) -> Option<Range<usize>> {
    #[derive(Deserialize)]
    struct WithState<'a> {
        #[serde(borrow)]
        state: &'a RawValue,
    }
    let state = serde_json::from_str::<WithState>(text).ok()?.state.get();
    text.substr_range(state).map(Into::into)
}

/// The place and the value of a `state` that is a number.
fn reference_in(text: &str) -> Option<(Range<usize>, u64)> {
    let place = state_in(text)?;
    Some((place.clone(), text[place].parse().ok()?))
}
