//! A scenario that is run while it is being written. A generator reads its answer from the run, and the text becomes the
//! answer's "Show me", so the two cannot disagree.

use super::problem::Reason;
use crate::scenario::parse::parse_statement;
use crate::session::Session;
use crate::session::reporting::runner::end_of_scenario;
use quorarium_engine::protocol::invariant;
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::protocol::value::Value;

/// A run and its text so far.
pub(super) struct Play {
    session: Session,
    text: String,
    /// The stop at the current step, which is not in the text yet.
    stop: Stop,
}

/// The words of a stop. A step has only one stop, because playback would skip a second one.
#[derive(Clone, Default)]
struct Stop {
    sentences: Vec<String>,
    subject: Option<String>,
}

impl Stop {
    fn lines(&self) -> String {
        if self.sentences.is_empty() {
            return String::new();
        }
        let about = self.subject.as_ref().map(|subject| format!("about {subject}\n"));
        format!("note {}\n{}", self.sentences.join(" "), about.unwrap_or_default())
    }
}

impl Play {
    /// Runs the first lines of a scenario, which include its setup.
    pub(super) fn start(text: &str) -> Result<Play, String> {
        let session = end_of_scenario(text, "practice").map_err(|outcome| outcome.complaint)?;
        Ok(Play { session, text: format!("{}\n", text.trim_end()), stop: Stop::default() })
    }

    /// Performs one statement, and adds it to the text.
    pub(super) fn run(&mut self, line: &str) -> Result<(), String> {
        let step = self.session.position();
        parse_statement(line)
            .and_then(|statement| self.session.perform(&statement))
            .map_err(|error| error.in_file(line))?;

        if self.session.position() > step {
            self.text += &std::mem::take(&mut self.stop).lines();
        }
        self.text += &format!("{line}\n");
        Ok(())
    }

    /// Drops the messages in flight for which this is true of the sender, the receiver and the type, so that they do not
    /// distract from the message that a caption is about.
    pub(super) fn drop_where(
        &mut self,
        is_stray: impl Fn(&str, &str, &str) -> bool,
    ) -> Result<(), String> {
        let world = self.session.world();
        let stray = world.in_flight().iter().filter(|it| {
            is_stray(&world.endpoint_name(it.from), &world.endpoint_name(it.to), it.body.kind())
        });
        let lines: Vec<String> = stray.map(|it| format!("drop #{}", it.number)).collect();
        lines.iter().try_for_each(|line| self.run(line))
    }

    /// Adds a caption for the current step. A scenario is not translated, so the caption must be in English.
    pub(super) fn note(&mut self, caption: &str) {
        self.stop.sentences.push(caption.to_string());
    }

    /// Names the subject of the caption at the current step, in the words of an `about` line.
    pub(super) fn about(&mut self, subject: &str) {
        self.stop.subject = Some(subject.to_string());
    }

    /// The run so far.
    pub(super) fn session(&self) -> &Session {
        &self.session
    }

    /// The value of a node's variable, or `Value::None` if there is no such node or variable.
    pub(super) fn value(&self, node: &str, variable: &str) -> Value {
        let facts = self.session().facts();
        let node = facts.borrowed_names().iter().position(|name| name == node);
        node.and_then(|node| facts.variable(node, variable)).unwrap_or(Value::None)
    }

    /// True if the last statement applied the rule with this id.
    pub(super) fn cited(&self, id: &str) -> Result<bool, String> {
        self.session().facts().cited(id)
    }

    /// The protocol's rule with this id.
    pub(super) fn rule(&self, id: &str) -> Result<&'static Rule, String> {
        let mut rules = self.session().rules().into_iter().map(|(rule, _)| rule);
        rules.find(|rule| rule.id == id).ok_or_else(|| format!("there is no rule {id}"))
    }

    /// The protocol's invariant with this name.
    pub(super) fn property(&self, name: &str) -> Result<Reason, String> {
        let found = self.session().invariants().into_iter().find(|it| it.name == name);
        let found = found.ok_or_else(|| format!("there is no invariant {name}"))?;
        Ok(Reason {
            name: invariant::title(found.name),
            section: found.section,
            says: found.says,
            rule: None,
        })
    }

    /// The scenario so far with a last caption, for one of several parts that share a run.
    pub(super) fn ending_with(&self, caption: &str) -> String {
        let mut stop = self.stop.clone();
        stop.sentences.push(caption.to_string());
        format!("{}{}", self.text, stop.lines())
    }

    /// The scenario.
    pub(super) fn into_text(self) -> String {
        self.text + &self.stop.lines()
    }
}
