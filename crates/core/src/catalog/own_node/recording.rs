//! The questions that a program was asked and the answers that it gave, which stand in for its code in a scenario.
//!
//! A [`Recorder`] writes them as the section `recording`, and a `Replayer` answers from that section without running anything.
//! `format.rs` describes the text. A recording holds only the traced answer to each question, and gives it for both forms.

mod format;
mod table;

use super::code::{TRACED, untraced};
use super::declaration::Declaration;
use super::json::shortened;
use quorarium_engine::protocol::code::{Code, Fault};
use quorarium_engine::protocol::erased::AnyProtocol;
use serde_json::Value as Json;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use table::Table;

/// Passes each distinct question on once, and remembers its answer or its fault.
pub struct Recorder {
    code: Rc<dyn Code>,
    table: RefCell<Table>,
}

impl Recorder {
    pub fn new(code: Rc<dyn Code>) -> Rc<Recorder> {
        Rc::new(Recorder { code, table: RefCell::default() })
    }

    /// The whole section, from its line `recording`.
    pub fn section(&self) -> String {
        format::write(&self.table.borrow())
    }
}

impl Code for Recorder {
    fn step(&self, question: &str) -> Result<String, Fault> {
        let question = untraced(question);
        if let Some(known) = self.table.borrow().answer(&question) {
            return known;
        }
        let answer = match question.strip_suffix('}') {
            Some(start) if question != Declaration::QUESTION => {
                self.code.step(&format!("{start}{TRACED}"))
            }
            _ => self.code.step(&question),
        };
        // An answer has to fit on one line. In valid JSON, a line break can only be white space.
        let answer = answer.map(|text| text.trim().replace(['\r', '\n'], " "));
        if answer.as_ref().err().is_none_or(|fault| fault.is_repeatable) {
            self.table.borrow_mut().record(&question, &answer);
        }
        answer
    }
}

/// Holds a description of the latest input that a recording had no answer for, such as "A starts".
pub(crate) type Unanswered = Rc<Cell<Option<String>>>;

/// Answers questions from a recording.
pub(crate) struct Replayer {
    table: Table,
    pub unanswered: Unanswered,
}

impl Replayer {
    /// Reads the text after the line `recording`. The line of a fault is counted within that text.
    pub fn read(text: &str) -> Result<Replayer, Fault> {
        Ok(Replayer { table: format::read(text)?, unanswered: Unanswered::default() })
    }

    /// The protocol with this name, with the messages and timers that the program declared.
    pub fn protocol(&self, name: &str) -> Result<&'static dyn AnyProtocol, Fault> {
        let declared = self.table.answer(Declaration::QUESTION).and_then(Result::ok);
        let missing = || Fault::new("the recording has no answer to the question `declare`", None);
        let declaration = Declaration::read(&declared.ok_or_else(missing)?)?;
        declaration.protocol(name).map_err(|message| Fault::new(message, None))
    }
}

impl Code for Replayer {
    fn step(&self, question: &str) -> Result<String, Fault> {
        self.table.answer(&untraced(question)).unwrap_or_else(|| {
            self.unanswered.set(Some(described(question)));
            let fault = Fault::new("The recording has no answer for this step.", None);
            Err(Fault { is_repeatable: false, ..fault })
        })
    }
}

/// The input of a question as a clause, such as "A receives RequestVote from B".
fn described(question: &str) -> String {
    let question: Json = serde_json::from_str(question).unwrap_or_default();
    let word = |value: &Json| shortened(value.as_str().unwrap_or_default());
    let (node, input) = (word(&question["id"]), &question["input"]);
    match input["kind"].as_str() {
        Some("timer") => format!("{node} handles its {} timer", word(&input["timer"])),
        Some("message") => {
            let (kind, from) = (word(&input["message"]["type"]), word(&input["from"]));
            format!("{node} receives {kind} from {from}")
        }
        Some("request") => format!("{node} receives {}", word(&input["command"])),
        _ => format!("{node} starts from its disk"),
    }
}
