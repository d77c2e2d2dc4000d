//! What a lab does with text: it reads typed lines and changes its setup. A new lab does neither, so the page downloads this
//! code later, together with the parser.

use crate::catalog::find_protocol;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::evaluate::Facts;
use crate::scenario::parse::{parse, parse_statement};
use crate::scenario::statement::Statement;
use crate::scenario::unquoted::Unquoted;
use crate::session::Session;
use crate::session::branch_edits::{renamed, without};
use crate::session::exporting::export::Written;
use crate::session::resolving::facts::Context;
use quorarium_engine::protocol::deferred::Deferred;
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocol::quorum_sizes::SIZE_OPTIONS;
use quorarium_engine::protocols::ProtocolEntry;
use quorarium_engine::sim::history::AnnotationKind;
use quorarium_engine::sim::world::Setup;

/// The seed of every new lab.
pub const SEED: u32 = 7;

/// The number of nodes in a new lab.
fn size(protocol: &str) -> u8 {
    find_protocol(protocol).map_or(5, ProtocolEntry::lab_size)
}

#[derive(Clone, Copy)]
pub struct LineReader {
    pub(crate) facts: fn(&Context) -> &dyn Facts,
    /// Reads the statements of a line. If the flag is set, an ambiguous command is an error.
    pub read_line: fn(&Session, &str, bool) -> Result<Vec<Statement>, Diagnostic>,
    /// Opens a session from the setup lines of a scenario.
    pub open: fn(&str) -> Result<Session, String>,
    /// Opens a session whose setup differs in one line. A `cluster` line leaves out the protocol.
    pub with_setup_line: fn(&Session, &str) -> Result<Session, String>,
    /// Renames a branch in a text, given its old name and its new one.
    pub renamed: fn(&Written, &str, &str) -> Option<Written>,
    /// Removes the lines of these branches from a text.
    pub without: fn(&Written, &[String]) -> Option<Written>,
}

const FUNCTIONS: LineReader =
    LineReader { facts: |context| context, read_line, open, with_setup_line, renamed, without };

pub static READER: Deferred<LineReader> = Deferred::new(FUNCTIONS);

pub(crate) fn provide_deferred() {
    READER.provide(FUNCTIONS);
}

/// The setup lines of a new lab.
pub fn fresh_text(protocol: &str, seed: u32, options: &[(&str, &str)]) -> String {
    let options = options.iter().map(|(name, value)| format!("set {name} {value}\n"));
    format!("cluster {protocol} {}\nseed {seed}\n{}", size(protocol), String::from_iter(options))
}

/// The session of those lines, which this creates without the parser.
pub fn fresh(
    protocol: &'static dyn AnyProtocol,
    seed: u32,
    options: &[(&str, &str)],
) -> Result<Session, String> {
    let mut setup = Setup::new(protocol, protocol.cluster(size(protocol.profile().name)));
    setup.seed = seed;
    setup.options = options.iter().map(|(name, value)| ((*name).into(), (*value).into())).collect();
    Session::new(setup, fresh_text(protocol.profile().name, seed, options))
}

fn read_line(session: &Session, line: &str, is_strict: bool) -> Result<Vec<Statement>, Diagnostic> {
    let statements = session.read_line(line)?;
    Unquoted::of(line)
        .filter(|_| is_strict)
        .and_then(|it| it.ambiguity())
        .map_or(Ok(statements), Err)
}

fn open(set_up: &str) -> Result<Session, String> {
    let scenario = parse(set_up).map_err(|mut errors| errors.remove(0));
    scenario.and_then(|scenario| Session::open(&scenario)).map_err(|error| error.sentence())
}

fn with_setup_line(session: &Session, line: &str) -> Result<Session, String> {
    let line = match line.split_once(' ') {
        Some(("cluster", members)) => format!("cluster {} {members}", session.protocol()),
        _ => line.to_string(),
    };
    let new = parse_statement(&line).map_err(|error| error.sentence())?;
    let old = parse(session.set_up()).unwrap_or_default();
    let mut statements: Vec<&Statement> =
        old.statements().map(|(_, it)| it).filter(|old| !replaces(&new, old)).collect();
    let index = usize::from(!matches!(new, Statement::Cluster(_)));
    statements.insert(index.min(statements.len()), &new);
    open(&session.with_section(&String::from_iter(statements.iter().map(|it| format!("{it}\n")))))
}

/// True if a new setup statement takes the place of an old one.
fn replaces(new: &Statement, old: &Statement) -> bool {
    match (new, old) {
        (Statement::Set { option: new, .. }, Statement::Set { option: old, .. }) => {
            new.text == old.text
        }
        // The new cluster may not have the nodes that these lines name.
        (
            Statement::Cluster(_),
            Statement::Annotation(AnnotationKind::Name | AnnotationKind::Group, _),
        ) => true,
        // Quorum sizes suit only the cluster size for which they were chosen.
        (Statement::Cluster(_), Statement::Set { option, .. }) => {
            SIZE_OPTIONS.iter().any(|(it, _)| it.name == option.text)
        }
        _ => std::mem::discriminant(new) == std::mem::discriminant(old),
    }
}
