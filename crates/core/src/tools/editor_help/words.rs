//! The names that a text can use, which depend on its protocol: nodes, options, rules, variables and message types.

use super::Completion;
use super::usage::first_sentence;
use super::values::Values;
use crate::catalog::custom::is_custom;
use crate::catalog::find_protocol;
use crate::scenario::parse::{first_word, parse};
use crate::scenario::phrase::MULTI_RAFT;
use crate::scenario::section;
use crate::scenario::statement::MACHINE;
use crate::scenario::vocabulary::{HEARD, Introduced};
use crate::session::Session;
use quorarium_engine::multi_raft;
use quorarium_engine::protocol::domain::Domain;
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocol::options::OptionSpec;
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::sim::network::CLIENT_KINDS;
use quorarium_engine::translation::lookup;

pub(super) struct Words<'a> {
    pub values: &'a Values,
    /// The first word of each line.
    verbs: Vec<String>,
    /// The text's clusters before their first step. A comparison has several, and Multi-Raft has none.
    sessions: Vec<Session>,
    is_multi_raft: bool,
    is_custom: bool,
    added_nodes: Vec<String>,
    /// The client of each `request` line.
    clients: Vec<String>,
}

impl<'a> Words<'a> {
    /// Reads only the lines that define the cluster, so that errors elsewhere do not affect completion.
    pub fn of(text: &str, values: &'a Values) -> Words<'a> {
        let (text, section) = section::split(text);
        let lines: Vec<(String, &str)> = text.lines().map(first_word).collect();
        let (mut clusters, mut services) = (Vec::new(), String::new());
        for (verb, rest) in &lines {
            match (verb.as_str(), first_word(rest).0 == MACHINE) {
                ("cluster" | "compare", _) => clusters.extend(rest.split(" with").next()),
                ("set", true) | ("kubernetes", _) => services += &format!("{verb} {rest}\n"),
                _ => {}
            }
        }
        let open = |text: String| Session::open(&parse(&section::join(&text, section)).ok()?).ok();
        let session = |cluster: &&str| {
            open(format!("cluster {cluster}\n{services}"))
                .or_else(|| open(format!("cluster {cluster}")))
        };
        let client = |rest: &str| {
            let mut words = rest.split_whitespace().skip_while(|word| *word != "as");
            words.nth(1).unwrap_or("c1").to_string()
        };
        Words {
            values,
            clients: lines.iter().filter(|it| it.0 == "request").map(|it| client(it.1)).collect(),
            sessions: clusters.iter().filter_map(session).collect(),
            is_multi_raft: clusters.iter().any(|cluster| first_word(cluster).0 == MULTI_RAFT),
            is_custom: clusters.iter().any(|cluster| is_custom(&first_word(cluster).0)),
            added_nodes: Introduced::by(text).nodes,
            verbs: lines.into_iter().map(|(verb, _)| verb).collect(),
        }
    }

    /// True if the statements in this group of the reference can be used in the text.
    pub fn allows(&self, group: &str) -> bool {
        let has = |verb: &str| self.verbs.iter().any(|it| it == verb);
        match group {
            "Multi-Raft" => self.is_multi_raft,
            "Your own code" => self.is_custom,
            "Administration" => !self.is_custom,
            "Comparisons" => !has("cluster"),
            "Experiments" => has("vary") || has("measure") || !(has("cluster") || has("compare")),
            _ => true,
        }
    }

    pub fn protocols(&self) -> impl Iterator<Item = &'static dyn AnyProtocol> {
        let raft =
            find_protocol("raft").and_then(|it| it.protocol()).filter(|_| self.is_multi_raft);
        self.sessions.iter().map(|session| session.world().protocol()).chain(raft)
    }

    /// Names from the text's clusters, or from the current run if the text has no cluster that can be opened here.
    fn names(&self, of_run: &[String], of_session: fn(&Session) -> Vec<String>) -> Vec<String> {
        match self.sessions.is_empty() {
            true => of_run.to_vec(),
            false => self.sessions.iter().flat_map(of_session).collect(),
        }
    }

    /// The nodes, each with its current role.
    pub fn nodes(&self) -> Vec<Completion> {
        let names = self.names(&self.values.nodes, |session| session.facts().names());
        let node =
            |name: &String| Completion::new(name, self.values.get(&format!("{name}.role")), "");
        names.iter().chain(&self.added_nodes).map(node).collect()
    }

    /// The text's clients, unless they are nodes, as they are under a service.
    pub fn clients(&self) -> Vec<String> {
        let is_client = |name: &&String| {
            self.sessions.iter().any(|session| session.facts().field(name, HEARD).is_some())
        };
        self.clients.iter().filter(is_client).cloned().collect()
    }

    /// The variables, each with its current value at `owner` and its heading in the paper.
    pub fn variables(&self, owner: &str) -> Vec<Completion> {
        let names = self.names(&self.values.variables, |session| session.facts().variable_names());
        let worlds = self.sessions.iter().map(Session::world);
        let shown: Vec<_> = worlds
            .flat_map(|world| world.cluster().nodes().flat_map(|node| world.variables(node)))
            .collect();
        let variable = |name: &String| {
            let heading = shown.iter().find(|it| it.name == name).map_or("", |it| lookup(it.group));
            Completion::new(name, self.values.get(&format!("{owner}.{name}")), heading)
        };
        names.iter().map(variable).collect()
    }

    pub fn globals(&self) -> Vec<String> {
        self.names(&self.values.globals, |session| session.facts().global_names())
    }

    /// The values that a variable can hold, as far as they are a fixed set.
    pub fn values_of(&self, variable: &str) -> Vec<Completion> {
        match self.sessions.iter().find_map(|session| session.facts().domain(variable)) {
            Some(Domain::Word(words) | Domain::Words(words)) => {
                let quoted = |word: &str| {
                    if word.contains(' ') { format!("\"{word}\"") } else { word.into() }
                };
                words.into_iter().map(|word| Completion::word(&quoted(word))).collect()
            }
            Some(Domain::Node | Domain::Nodes) => {
                [self.nodes(), vec![Completion::word("none")]].concat()
            }
            _ => Vec::new(),
        }
    }

    /// The options, each with its default value.
    pub fn options(&self) -> Vec<(&'static OptionSpec, &'static str)> {
        let mut options = Vec::new();
        for session in &self.sessions {
            options.extend(session.options().iter().map(|(it, _)| (*it, session.default_of(it))));
        }
        // Multi-Raft has defaults of its own, which are not in the options' table.
        options.extend(
            multi_raft::options::Options::all().filter(|_| self.is_multi_raft).map(|it| (it, "")),
        );
        options
    }

    pub fn rules(&self, is_wanted: fn(&Rule) -> bool) -> Vec<Completion> {
        let own = multi_raft::rules::RULES.iter().filter(|_| self.is_multi_raft);
        let rules = own.chain(self.protocols().flat_map(|protocol| protocol.profile().rules));
        let rule = |rule: &&Rule| Completion::new(rule.id, "", first_sentence(lookup(rule.says)));
        rules.filter(|rule| is_wanted(rule)).map(rule).collect()
    }

    pub fn messages(&self) -> Vec<Completion> {
        let kinds = self.protocols().flat_map(|protocol| protocol.messages()).chain(CLIENT_KINDS);
        kinds.map(|kind| Completion::word(kind)).collect()
    }
}
