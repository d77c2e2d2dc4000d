//! A learner's code, with its declaration and the answers that it has given so far.

use super::declaration::Declaration;
use super::quickjs;
use quorarium_engine::protocol::code::{Code, Fault, SharedCode};
use quorarium_engine::protocol::digest::Digest;
use quorarium_engine::protocol::erased::AnyProtocol;
use std::cell::{Cell, LazyCell, OnceCell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The size at which the remembered answers are discarded.
const REMEMBERED_BYTES: usize = 32 << 20;

/// The end of a question that asks for a traced answer.
pub const TRACED: &str = r#","trace":true}"#;

/// The form of a question that does not ask for one.
pub fn untraced(question: &str) -> String {
    question.strip_suffix(TRACED).map_or_else(|| question.to_string(), |start| format!("{start}}}"))
}

/// A warning, if an answer of the JavaScript harness begins with the name of a top-level variable that the step has changed.
pub fn warning_in(answer: &str) -> Option<String> {
    let (name, _) = answer.strip_prefix(r#"{"lost":""#)?.split_once('"')?;
    Some(format!(
        "The top-level variable {name} is reset in every step, so what a handler stores in it is lost. Keep anything that must last in node.state."
    ))
}

/// Code that can run as a node. Copies share the remembered answers.
#[derive(Clone)]
pub struct NodeCode {
    code: Rc<Remembering>,
    declaration: Rc<Declaration>,
    source: Option<Rc<str>>,
}

impl NodeCode {
    /// Compiles JavaScript. Every test and every lab opens its own session, so the latest source is compiled only once.
    pub fn compile(source: &str) -> Result<NodeCode, Fault> {
        thread_local! {
            static LATEST: RefCell<Option<NodeCode>> = const { RefCell::new(None) };
        }
        let is_same = |it: &NodeCode| it.source() == Some(source) && it.unrepeatable().is_none();
        if let Some(latest) = LATEST.take().filter(is_same) {
            LATEST.set(Some(latest.clone()));
            return Ok(latest);
        }
        let code =
            NodeCode { source: Some(source.into()), ..NodeCode::new(quickjs::compile(source)?)? };
        LATEST.set(Some(code.clone()));
        Ok(code)
    }

    /// Asks any other code for its declaration.
    pub fn new(code: Rc<dyn Code>) -> Result<NodeCode, Fault> {
        let declaration = Declaration::read(&code.step(Declaration::QUESTION)?)?;
        let code = Remembering {
            code,
            answers: RefCell::default(),
            bytes: Cell::new(0),
            unrepeatable: RefCell::default(),
            warning: OnceCell::new(),
        };
        Ok(NodeCode { code: Rc::new(code), declaration: Rc::new(declaration), source: None })
    }

    /// The JavaScript, if that is what the code is.
    pub fn source(&self) -> Option<&str> {
        self.source.as_deref()
    }

    /// The protocol [`RAFT`](super::RAFT) or [`ANY`](super::ANY), with this code's messages and timers.
    pub fn protocol(&self, name: &str) -> Result<&'static dyn AnyProtocol, Fault> {
        self.declaration.protocol(name).map_err(|message| Fault::new(message, None))
    }

    /// The code as a setup holds it.
    pub fn shared(&self) -> SharedCode {
        SharedCode(self.code.clone())
    }

    /// The first fault that might not happen again. A run that met it proves nothing.
    pub fn unrepeatable(&self) -> Option<Fault> {
        self.code.unrepeatable.borrow().first().map(|(_, fault)| fault.clone())
    }

    /// Something that a step has done which is no error, but may well be the cause of a failure.
    pub(crate) fn warning(&self) -> Option<&str> {
        self.code.warning.get().map(String::as_str)
    }
}

/// A question after its digest, which makes comparisons short although most questions begin alike.
type Question = (u64, Box<str>);

/// Replays and the shrinker mostly ask questions that have been asked before.
struct Remembering {
    code: Rc<dyn Code>,
    answers: RefCell<BTreeMap<Question, Result<String, Fault>>>,
    bytes: Cell<usize>,
    /// The faults that might not happen again, each after the digest of its untraced question. Explaining such a step must give
    /// the same fault, and must not take as long again.
    unrepeatable: RefCell<Vec<(u64, Fault)>>,
    warning: OnceCell<String>,
}

impl Code for Remembering {
    fn step(&self, question: &str) -> Result<String, Fault> {
        let key = (Digest::of(question), Box::from(question));
        if let Some(answer) = self.answers.borrow().get(&key) {
            return answer.clone();
        }
        let digest = LazyCell::new(|| Digest::of(&untraced(question)));
        if let Some((_, fault)) = self.unrepeatable.borrow().iter().find(|it| it.0 == *digest) {
            return Err(fault.clone());
        }
        let answer = self.code.step(question);
        match &answer {
            Ok(text) => warning_in(text).into_iter().for_each(|it| _ = self.warning.set(it)),
            Err(fault) if fault.is_repeatable => {}
            Err(fault) => self.unrepeatable.borrow_mut().push((*digest, fault.clone())),
        }
        let (mut answers, size) =
            (self.answers.borrow_mut(), answer.as_ref().map_or(0, String::len));
        if self.bytes.get() > REMEMBERED_BYTES {
            answers.clear();
            self.bytes.set(0);
        }
        self.bytes.set(self.bytes.get() + question.len() + size);
        answers.insert(key, answer.clone());
        answer
    }
}
