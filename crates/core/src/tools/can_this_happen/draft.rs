//! The question that the reader is putting together, from the list, from words or from a condition.

use super::plan::Plan;
use super::question::Question;
use super::search::Search;
use super::topics::Topics;
use super::words::list::List;
use super::words::{self, Reading};
use crate::link::Query;
use crate::scenario::condition::{Condition, Expr};
use crate::scenario::diagnostic::Diagnostic;
use crate::tools::find_bug::inquiry::EFFORT_MAX;
use crate::tools::find_bug::reach::bounds::Stated;
use crate::tools::find_bug::reach::{Bounds, Ending};
use quorarium_engine::protocol::headline::capitalised;
use quorarium_engine::sim::world::World;

#[derive(Default)]
pub struct Draft {
    /// The text of the field for words.
    pub words: String,
    /// The question that the reader has chosen or spelled out.
    pub question: Option<Question>,
    /// The text of the field for the condition. It is empty for a question with several conditions.
    pub condition: String,
    /// What is wrong with the condition.
    pub error: Option<String>,
    /// The bounds that the reader has set. They stay while a condition is edited.
    pub stated: Stated,
    /// After Search deeper, the bounds of the first search, and the effort of the random runs.
    pub deeper: Option<(Bounds, u8)>,
}

impl Draft {
    /// Replaces the question, and forgets everything that belonged to the old one.
    fn set(&mut self, words: &str, question: Option<Question>, condition: &str) {
        let keeps_bounds = question.is_none() || question == self.question;
        *self = Draft {
            words: words.into(),
            question,
            condition: condition.into(),
            stated: if keeps_bounds { self.stated } else { Stated::default() },
            ..Draft::default()
        };
    }

    pub fn choose(&mut self, question: Option<Question>) {
        self.set("", question, "");
    }

    pub fn type_condition(&mut self, text: &str) {
        self.set("", None, text);
    }

    /// The condition follows the words, so it always shows what a search would answer.
    pub fn type_words(&mut self, text: &str, topics: &Topics) {
        if is_condition(text) {
            return self.set(text, None, text);
        }
        match words::read(text, topics) {
            Reading::Exact(question) => self.set(text, Some(question), ""),
            Reading::Unclear(_) => self.set(text, None, ""),
        }
    }

    /// True if the reader has typed a condition instead of choosing a question.
    pub fn is_condition(&self) -> bool {
        self.question.is_none() && !self.condition.is_empty()
    }

    /// True if the field has neither a whole question nor an attempt at a condition.
    pub fn needs_choice(&self) -> bool {
        let is_spelled_out = self.question.is_some() && !self.words.is_empty();
        !is_spelled_out && is_prose(&self.words)
    }

    /// The questions that the reader can choose from.
    pub fn list(&self, topics: &Topics) -> List {
        match self.words.trim().is_empty() {
            _ if self.is_condition() => List::default(),
            true => List::unfiltered(self.question.as_ref(), topics),
            false => List::filtered(&self.words, topics),
        }
    }

    /// The name of the question in an address, or else the condition.
    pub fn id(&self, topics: &Topics) -> String {
        self.question.as_ref().map_or(self.condition.clone(), |it| it.id(topics))
    }

    /// The conditions and the bounds that suit it.
    pub fn plan(&self, topics: &Topics, world: &World) -> Plan {
        match &self.question {
            Some(question) => Plan::of(question, topics, world),
            None => Plan::of_condition(&self.condition, topics, world),
        }
    }

    /// The bounds of the first search, given those that suit the question.
    pub fn bounds(&self, suited: Bounds) -> Bounds {
        self.deeper.map_or(suited, |(bounds, _)| bounds).with(self.stated)
    }

    /// Sets all bounds, or leaves them all to the search.
    pub fn state_bounds(&mut self, bounds: Option<Bounds>) {
        self.stated = bounds.map(|it| it.values().map(Some)).unwrap_or_default();
        self.deeper = None;
    }

    /// Makes the next search go further than one that has ended, also beyond any stated bounds.
    pub fn deepen(&mut self, search: &Search) {
        let bounds = match search.report.ending {
            Some(Ending::Steps) => search.bounds().deeper(false),
            Some(Ending::Exhausted) => search.bounds().deeper(true),
            _ => search.bounds(),
        };

        self.stated = Stated::default();
        self.deeper = Some((bounds, EFFORT_MAX.min(search.task.effort.saturating_add(1))));
    }

    /// Reads the parameters of [`Search::write_bounds`].
    pub fn read_bounds(&mut self, query: &Query) {
        let bounds = query.parsed::<String>("bounds").and_then(|it| Bounds::parse(&it));
        let deeper = bounds.zip(query.parsed("deeper"));

        self.state_bounds(bounds.filter(|_| deeper.is_none()));
        self.deeper = deeper;
    }

    /// What the reader has typed and chosen, for [`Draft::resume`].
    pub fn record(&self, topics: &Topics) -> Query {
        let mut record = Query::default();
        record.push("words", &self.words);
        record
            .push(if self.question.is_some() { "question" } else { "condition" }, &self.id(topics));
        if self.stated != Stated::default() {
            record.push("bounds", &self.bounds(Bounds::default()).print());
        }

        record
    }

    /// Takes back a record. Of a question about a node or an entry that this run does not have,
    /// only the words come back.
    pub fn resume(&mut self, record: &Query, topics: &Topics) {
        let text = |name| record.parsed::<String>(name).unwrap_or_default();
        let words = text("words");
        let question = Question::named(&text("question"), topics);
        let condition = text("condition");

        if question.is_some() || !words.is_empty() || !condition.is_empty() {
            self.set(&words, question, &condition);
            self.read_bounds(record);
        }
    }

    /// Prepares for a search. Returns false if the words are not a question.
    pub fn settle(&mut self, topics: &Topics) -> bool {
        let text = self.condition.clone();
        if self.question.is_none() && text.trim().contains(' ') && is_prose(&text) {
            self.type_words(&text, topics);
        }
        if self.question.is_some() || !self.condition.is_empty() || self.words.trim().is_empty() {
            return true;
        }
        match words::read(&self.words, topics) {
            Reading::Exact(question) => self.question = Some(question),
            Reading::Unclear(doubt) if doubt.offers.is_empty() && !is_prose(&self.words) => {
                self.condition = self.words.clone();
            }
            Reading::Unclear(_) => return false,
        }
        true
    }
}

/// True if a text in the field for words is a condition. A single word such as `safe` is more likely to be English.
fn is_condition(text: &str) -> bool {
    match text.parse() {
        Ok(Condition::Truth(Expr::Path(path))) => !path.tail.is_empty(),
        Ok(Condition::Truth(Expr::Literal(_))) | Err(_) => false,
        Ok(_) => true,
    }
}

/// True if a text is not a condition, and does not look like an attempt at one.
pub fn is_prose(text: &str) -> bool {
    !is_condition(text) && !text.contains(['=', '<', '>', '[', '"']) && !text.contains("count(")
}

/// An error as a sentence, which begins with a capital letter unless it begins by quoting the condition.
pub(super) fn sentence(error: Diagnostic, condition: &str) -> String {
    let sentence = error.on_line(0).sentence();
    let is_gap = |it: char| !it.is_alphanumeric();
    let first = sentence.split(is_gap).next();
    let is_quoted = condition.split(is_gap).any(|word| Some(word) == first);
    if is_quoted { sentence } else { capitalised(&sentence) }
}
