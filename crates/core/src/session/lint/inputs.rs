//! What a scenario sends to its cluster. A command, a key or a client that is not among its inputs never appears in a run.

use crate::scenario::command::CommandText;
use crate::scenario::phrase::{GivenValue, MultiRaftVerb};
use crate::scenario::section::Section;
use crate::scenario::spelling::given::folded;
use crate::scenario::statement::{RECIPE, Scenario, Statement};
use quorarium_engine::model_checker::VALUES;
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::protocol::given::timestamp_key;
use quorarium_engine::state_machine::key_value::WORD_KEY;
use std::collections::BTreeSet;

/// The inputs of all lines of a scenario, wherever they are.
#[derive(Clone, Default)]
pub(crate) struct Inputs {
    /// The commands of the key-value store, with the keys and the values that they write.
    pub(super) commands: BTreeSet<String>,
    pub(super) keys: BTreeSet<String>,
    pub(super) values: BTreeSet<String>,
    /// The words of all commands, which stand in for the keys and the values of a service.
    pub(super) words: BTreeSet<String>,
    pub(super) clients: BTreeSet<String>,
    /// The nodes that join later.
    pub(super) added: BTreeSet<String>,
    /// The highest `currentTerm` that a `given` line states.
    pub(super) given_term: u64,
    /// The code that the nodes run, or its recording.
    pub(super) section: Option<Section>,
    /// True if a load or a reader sends commands that the text does not show.
    pub(super) has_other_commands: bool,
    /// True if any client may send a request.
    pub(super) has_other_clients: bool,
    /// True if a recipe, Kubernetes or a sequential znode makes up keys and values.
    pub(super) makes_up_keys: bool,
    /// True if Multi-Raft may create further ranges.
    pub(super) splits: bool,
    /// True if the cluster may have more nodes than the text shows.
    pub(super) may_grow: bool,
}

impl Inputs {
    pub fn of(scenario: &Scenario) -> Inputs {
        let mut inputs = Inputs { section: scenario.section.clone(), ..Inputs::default() };
        scenario.statements().for_each(|(_, statement)| inputs.add(statement));
        inputs
    }

    /// The same with the writes and the proposals of the model checker.
    pub fn with_search(mut self) -> Inputs {
        (1..=u8::MAX).for_each(|number| self.add_command(&format!("x={number}")));
        VALUES.iter().for_each(|value| self.add_command(value));
        self
    }

    /// The same with the clients of random runs, which send whatever a condition names.
    pub fn with_random_runs(mut self) -> Inputs {
        self.clients.extend((1..=5).map(|number| format!("c{number}")));
        Inputs { has_other_commands: true, ..self }
    }

    /// The same with whatever a reader of a lesson or the runs of an experiment may do.
    pub fn with_anything(self) -> Inputs {
        Inputs { splits: true, may_grow: true, ..self.with_random_runs() }
    }

    /// The inputs of a session that a program drives, which can still send anything from any client.
    pub fn unknown() -> Inputs {
        Inputs { has_other_clients: true, ..Inputs::default().with_anything() }
    }

    pub fn add(&mut self, statement: &Statement) {
        match statement {
            Statement::In { statement, .. } | Statement::Addressed { request: statement, .. } => {
                self.add(statement)
            }
            Statement::Request { command, client, .. } => {
                self.clients.insert(client.as_ref().map_or("c1", |it| &it.text).to_string());
                match command {
                    CommandText::Words(words) => {
                        words.iter().for_each(|it| self.add_words(&it.text))
                    }
                    command => self.add_command(&command.to_string()),
                }
            }
            Statement::Propose { value, .. } => self.add_word_command(&value.text),
            // Next to a timestamp, every other name is a key.
            Statement::Given { values, .. }
                if values.iter().any(|(name, _)| timestamp_key(&name.text).is_some()) =>
            {
                for (name, value) in values.iter().filter(|it| timestamp_key(&it.0.text).is_none())
                {
                    let key = name.text.trim_start_matches("stored.");
                    value
                        .words()
                        .iter()
                        .for_each(|it| self.add_command(&format!("{key}={}", it.text)));
                }
            }
            Statement::Given { values, .. } => {
                values.iter().for_each(|(name, value)| self.add_given(&name.text, value));
            }
            Statement::Add { server, .. } => _ = self.added.insert(server.text.clone()),
            Statement::Reconfigure(nodes) => {
                self.added.extend(nodes.iter().map(|it| it.text.clone()))
            }
            Statement::Set { option, .. } => {
                let is_load = matches!(&*option.text, "clients" | "rate");
                self.has_other_commands |= is_load;
                self.splits |= is_load || matches!(&*option.text, "split-size" | "value-size");
            }
            Statement::MultiRaft(verb, _) => self.splits |= *verb == MultiRaftVerb::Split,
            Statement::Change { .. } => self.has_other_commands = true,
            Statement::Kubernetes(_) => self.makes_up_keys = true,
            _ => {}
        }
    }

    fn add_given(&mut self, name: &str, value: &GivenValue) {
        for text in value.words().iter().map(|word| &*word.text) {
            match (&*folded(name), text.split_once(':')) {
                ("currentterm" | "term", _) => {
                    self.given_term = self.given_term.max(text.parse().unwrap_or(0));
                }
                ("accepted", Some((_, value))) => self.add_word_command(value),
                ("log" | "history", Some((_, command))) => self.add_command(command),
                _ if text.contains('=') => self.add_command(text),
                _ => {}
            }
        }
    }

    fn add_command(&mut self, text: &str) {
        match text.parse() {
            Ok(Operation::Put { key, value }) => {
                self.add_write(&format!("{key}={value}"), &key, &value)
            }
            Ok(Operation::Word(word)) => self.add_word_command(&word),
            _ => _ = self.commands.insert(text.to_string()),
        }
        self.add_words(text);
    }

    fn add_word_command(&mut self, word: &str) {
        self.add_write(word, WORD_KEY, word);
    }

    fn add_write(&mut self, command: &str, key: &str, value: &str) {
        self.commands.insert(command.to_string());
        self.keys.insert(key.to_string());
        // A condition may write a value in typographic quotes as a quoted word.
        let unquoted = value.trim_matches(|c: char| !c.is_ascii() && !c.is_alphanumeric());
        self.values.extend([value, unquoted].map(String::from));
    }

    /// Adds a word of a service's command, each part of it, and the ancestors of each path.
    fn add_words(&mut self, text: &str) {
        self.makes_up_keys |= matches!(text, RECIPE | "sequential");
        for word in text.split([' ', '=', '←', '!', '<', '>', '(', ')', ',', ';']).chain([text]) {
            let ancestors = word.match_indices('/').map(|(at, _)| &word[..at]);
            self.words.extend(ancestors.chain([word]).map(String::from));
        }
    }
}
