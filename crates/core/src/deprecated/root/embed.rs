//! Its functions call those of [`crate::api`] and convert their errors to the old type.

use crate::api;
use crate::deprecated::Reading;
use crate::scenario::diagnostic::{Diagnostic, ErrorKind};
use crate::session::Session;
use crate::session::reporting::json::{State, Step};

/// A [`Diagnostic`] in which an unknown line or column is `None` instead of 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Complaint {
    pub message: String,
    pub kind: ErrorKind,
    pub line: Option<u32>,
    pub column: Option<u32>,
}

impl Complaint {
    pub fn wrong(message: impl Into<String>) -> Complaint {
        Diagnostic::at(0, message).into()
    }
}

impl From<Diagnostic> for Complaint {
    fn from(Diagnostic { line, column, message, kind, .. }: Diagnostic) -> Complaint {
        let line = (line > 0).then_some(line);
        let column = (column > 0 && kind == ErrorKind::Invalid).then_some(column);
        Complaint { message, kind, line, column }
    }
}

pub type Answer<T> = Result<T, Complaint>;
pub type Check = api::Check;
pub type Still = api::Still;
pub type Verdict = api::Verdict;

pub fn too_long() -> Complaint {
    api::too_long().into()
}

pub fn open(text: &str) -> Answer<Reading> {
    Ok(Reading::new(api::open(text)?))
}

pub fn named(name: &str) -> Answer<Reading> {
    Ok(Reading::new(api::named(name)?))
}

pub fn step(session: &mut Session) -> Option<Step> {
    api::step(session)
}

pub fn back(session: &mut Session) -> bool {
    api::back(session)
}

pub fn seek(session: &mut Session, step: u64) -> Answer<()> {
    Ok(api::seek(session, step)?)
}

pub fn perform(session: &mut Session, statement: &str) -> Answer<()> {
    Ok(api::perform(session, statement)?)
}

pub fn check(session: &Session, condition: &str) -> Answer<Check> {
    Ok(api::check(session, condition)?)
}

pub fn tell(session: &Session, from: u64, to: u64) -> Answer<Vec<Step>> {
    Ok(api::tell(session, from, to)?)
}

pub fn state(session: &Session) -> State {
    api::state(session)
}

pub fn still(session: &mut Session, form: Still, step: Option<u64>) -> Answer<String> {
    Ok(api::still(session, form, step)?)
}

pub fn run(text: &str) -> Answer<Verdict> {
    Ok(api::run(text)?)
}

/// The old name of [`crate::api::lists`].
pub mod lists {
    use crate::api::lists;
    use crate::session::Session;

    pub type Branch = lists::Branch;
    pub type Choice = lists::Choice;
    pub type Invariant = lists::Invariant;
    pub type Problem = lists::Problem;
    pub type Protocol = lists::Protocol;
    pub type Rule = lists::Rule;

    #[deprecated(note = "use `quorarium::api::lists::Breach`")]
    pub type Broken = lists::Breach;
    #[deprecated(note = "use `quorarium::api::lists::TimelineEvent`")]
    pub type Event = lists::TimelineEvent;
    #[deprecated(note = "use `quorarium::api::lists::BranchPoint`")]
    pub type Left = lists::BranchPoint;
    #[deprecated(note = "use `quorarium::api::lists::NamedScenario`")]
    pub type Named = lists::NamedScenario;

    pub fn protocols() -> Vec<Protocol> {
        lists::protocols()
    }

    pub fn scenarios() -> Vec<lists::NamedScenario> {
        lists::scenarios()
    }

    pub fn events(
        session: &Session,
        from: u64,
        to: u64,
    ) -> super::Answer<Vec<lists::TimelineEvent>> {
        Ok(lists::events(session, from, to)?)
    }

    pub fn branches(session: &Session) -> Vec<Branch> {
        lists::branches(session)
    }

    pub fn invariants(session: &Session) -> Vec<Invariant> {
        lists::invariants(session)
    }

    pub fn rules(session: &Session) -> Vec<Rule> {
        lists::rules(session)
    }

    pub fn options(session: &Session) -> Vec<Choice> {
        lists::options(session)
    }
}
