//! The reference of the scenario language, printed from the parser's table and the protocols' own lists: as Markdown, as
//! a page whose examples open in the lab, and as `llms.txt`.

use crate::catalog;
use crate::link::Link;
use crate::scenario::grammar::conditions::CONDITIONS;
use crate::scenario::grammar::forms::{GROUPS, ROWS};
use crate::scenario::parse::parse;
use crate::scenario::presets;
use crate::scenario::statement::Statement;
use crate::session::Session;
use quorarium_engine::protocol::domain::Domain;
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocol::invariant;
use quorarium_engine::protocol::lies::{Field, Form};
use quorarium_engine::sim::observer::PROPERTIES;
use quorarium_engine::sim::world::Setup;
use std::fmt::Write;

const INTRODUCTION: &str = "\
A scenario is a text file, `NAME.scenario`, that describes what happens to a cluster and what you expect as a result. It has one statement \
per line: first the setup, then actions and expectations. A `#` starts a comment unless it is followed by a digit. Durations need a unit, \
as in `250us`, `1.5ms` or `2s`. Wherever an action takes a node name, you can write `leader` for the current leader.

To check a scenario, run `quorarium run FILE`. To open it in the browser, run `quorarium open FILE` or drop the file onto a lab page. \
Common variations such as `150 ms`, `A, B, C` and `x := 1` are accepted too. \
Each protocol below lists its other names, and its words for nodes, messages and options. In the name of a protocol or a message, case, \
hyphens and underscores do not matter, so `PRE-PREPARE` is `PrePrepare`. A node's own name wins over a word such as `primary`.";

/// A cluster with a leader and one committed write: the examples of conditions are true of it.
const WRITTEN: &str = "timeout A\nsettle\nrequest x=1\nsettle";

/// The scenarios that `llms.txt` has whole.
#[rustfmt::skip]
const STORIES: [(&str, &str); 10] = [
    ("raft", "split-vote"), ("raft", "isolated-leader"), ("raft", "figure-8"), ("raft", "joint-consensus"), ("paxos", "chosen-by-three"),
    ("multi-paxos", "gaps"), ("zab", "truncate"), ("register", "two-writers"), ("etcd", "keys-and-leases"), ("zookeeper", "five-clients"),
];

/// A statement or a condition.
pub struct Entry {
    /// Its forms.
    pub usage: &'static str,
    /// Its meaning, as Markdown.
    pub says: &'static str,
    /// A whole scenario that shows it.
    pub example: String,
}

/// All entries, in groups with their titles.
pub fn entries() -> Vec<(&'static str, Vec<Entry>)> {
    let entry = |usage, says, lines: &str| {
        let has_cluster = lines.starts_with("cluster ") || lines.starts_with("compare ");
        let cluster = if has_cluster { "" } else { "cluster raft 3\n" };
        Entry { usage, says, example: format!("{cluster}{lines}\n") }
    };
    let statements = ROWS
        .iter()
        .map(|group| group.iter().map(|it| entry(it.form.usage, it.says, it.example)).collect());
    let conditions = CONDITIONS
        .iter()
        .map(|(usage, says, holds)| entry(usage, says, &format!("{WRITTEN}\nexpect {holds}")));
    GROUPS.into_iter().zip(statements).chain([("Conditions", conditions.collect())]).collect()
}

/// The address that opens a scenario, a comparison, an experiment or a Multi-Raft cluster, from its `#` on.
pub fn address(text: &str) -> String {
    let scenario = parse(text).unwrap_or_default();
    let place = match scenario.protocols().last() {
        _ if scenario.is_multi_raft() => "multi-raft".to_string(),
        _ if scenario.comparison().is_some() => "compare".to_string(),
        _ if scenario.statements().any(|(_, it)| matches!(it, Statement::Experiment(..))) => {
            "speed".to_string()
        }
        protocol => format!("lab/{}", protocol.unwrap_or(&"")),
    };
    format!("#/{place}?{}", Link::packed(text).print())
}

/// The reference as Markdown.
pub fn markdown() -> String {
    written(|_| String::new())
}

/// The reference as a page that stands beside `index.html`.
pub fn page() -> String {
    let text = written(|example| format!("[Run this example](./{})\n\n", address(example)));
    let mut body = String::new();
    let options = pulldown_cmark::Options::ENABLE_TABLES;
    pulldown_cmark::html::push_html(&mut body, pulldown_cmark::Parser::new_ext(&text, options));
    let mut contents = String::new();
    for title in text.lines().filter_map(|line| line.strip_prefix("## ")) {
        let id = title.to_ascii_lowercase().replace(' ', "-");
        body = body.replacen(&format!("<h2>{title}<"), &format!("<h2 id=\"{id}\">{title}<"), 1);
        let _ = write!(contents, "<a href=\"#{id}\">{title}</a>");
    }
    include_str!("../reference.html").replace("{{contents}}", &contents).replace("{{body}}", &body)
}

/// The reference for language models, with ten whole scenarios.
pub fn llms() -> String {
    let mut text = format!(
        "# Quorarium\n\n> Real Paxos, Raft and ZAB nodes on a simulated network, in the browser and on the command line. \
         This file contains the scenario language reference and ten examples.\n\n{}\n## Ten examples\n\n",
        markdown().split_once("\n\n").unwrap_or_default().1
    );
    for preset in STORIES.iter().filter_map(|(protocol, name)| presets::named(protocol, name)) {
        let _ = write!(text, "### {}\n\n```scenario\n{}```\n\n", preset.title(), preset.text);
    }
    text
}

fn written(after: impl Fn(&str) -> String) -> String {
    let mut text = format!("# The scenario language\n\n{INTRODUCTION}\n\n");
    for (title, entries) in entries() {
        let _ = write!(text, "## {title}\n\n");
        for Entry { usage, says, example } in entries {
            let is_one = title == "Conditions";
            let forms =
                usage.replace(", ", "`, `").replace(" or ", if is_one { " or " } else { "`, `" });
            let _ = write!(
                text,
                "### `{forms}`\n\n{says}\n\n```scenario\n{example}```\n\n{}",
                after(&example)
            );
        }
    }
    let _ = write!(
        text,
        "`holds` also accepts these properties: {}.\n\n## Protocols\n",
        PROPERTIES.join(", ")
    );
    let mut known = Vec::new();
    catalog::loaded().for_each(|protocol| describe(protocol, &mut known, &mut text));
    text
}

/// The names that a protocol brings, and those of its options that no earlier one had.
fn describe(protocol: &'static dyn AnyProtocol, known: &mut Vec<&'static str>, text: &mut String) {
    let setup = Setup::new(protocol, protocol.cluster(3));
    let Ok(session) = Session::new(setup, String::new()) else { return };
    let profile = protocol.profile();
    let _ = write!(text, "\n### {}: `cluster {}`\n\n", profile.title, profile.name);
    let timers = (0..protocol.timer_count()).map(|place| protocol.timer(place).name);
    let rules = catalog::own_rules(protocol).into_iter().filter(|rule| rule.can_be_off());
    for (title, names) in [
        ("Variables", session.facts().variable_names().join("`, `")),
        ("Messages", protocol.messages().join("`, `")),
        ("Timers", timers.collect::<Vec<_>>().join("`, `")),
        (
            "Invariants",
            session.invariants().iter().map(|it| it.name).collect::<Vec<_>>().join("`, `"),
        ),
        ("Rules that can be turned off", rules.map(|it| it.id).collect::<Vec<_>>().join("`, `")),
    ] {
        if !names.is_empty() {
            let _ = writeln!(text, "- {title}: `{names}`");
        }
    }
    let titled = session.invariants().into_iter().map(|it| (it.name, invariant::title(it.name)));
    let titled = titled.filter(|(name, title)| name != title);
    let titled: Vec<String> = titled.map(|(name, title)| format!("`{name}` as {title}")).collect();
    if !titled.is_empty() {
        let _ = writeln!(text, "- The page shows {}", titled.join(", "));
    }
    describe_words(profile.name, text);
    describe_values(&session, text);
    describe_lies(protocol, text);
    let mut head = "\n| Option (if not listed above) | Default | Effect |\n|---|---|---|\n";
    for (option, _) in session.options() {
        if !known.contains(&option.description) {
            known.push(option.description);
            let (head, default) = (std::mem::take(&mut head), session.default_of(option));
            let _ = writeln!(
                text,
                "{head}| `{}` | `{default}` | {} |",
                option.name, option.description
            );
        }
    }
}

/// The words that a protocol accepts besides the standard ones.
fn describe_words(protocol: &str, text: &mut String) {
    let Some(words) = catalog::about::words().of(protocol) else { return };
    let list = |words: &[&str]| Vec::from_iter(words.iter().map(|word| format!("`{word}`")));
    let pairs = |pairs: &[(&str, &str)]| {
        Vec::from_iter(pairs.iter().map(|(other, standard)| format!("`{other}` for `{standard}`")))
    };
    let size = |factor| format!("`cluster {protocol} f=1` chooses {factor}f + 1");

    for (title, items) in [
        ("Other names", list(words.aliases)),
        ("Size", Vec::from_iter(words.nodes_per_fault.map(size))),
        ("Words for the leader", list(words.leader)),
        ("Words for the only node with that role", list(words.members)),
        ("Other names for messages", pairs(words.messages)),
        ("Other names for options", pairs(words.options)),
        ("Also accepts the words of", list(words.built_on)),
    ] {
        if !items.is_empty() {
            let _ = writeln!(text, "- {title}: {}", items.join(", "));
        }
    }
}

/// A table of what each variable and global can hold, as far as that is a fixed set.
fn describe_values(session: &Session, text: &mut String) {
    let facts = session.facts();
    text.push_str("\n| Variable | Values, other than `none` |\n|---|---|\n");
    for name in [facts.variable_names(), facts.global_names()].concat() {
        let values = match facts.domain(&name) {
            _ if name == "violated" => "one of the invariants above".to_string(),
            _ if name == "broken" => "a list of the invariants above".to_string(),
            Some(Domain::Word(words)) if words.is_empty() => "no other value".to_string(),
            Some(Domain::Word(words) | Domain::Words(words)) => format!("`{}`", words.join("`, `")),
            Some(Domain::Node) => "a node".to_string(),
            Some(Domain::Nodes) => "a list of nodes".to_string(),
            Some(Domain::ByNode) => "a number for each node".to_string(),
            Some(Domain::Clients) => "a list of clients".to_string(),
            Some(Domain::Number(number)) => format!("`{}`", number.form()),
            Some(Domain::Entry(number)) => format!("`{}:VALUE`", number.form()),
            Some(Domain::Entries(number)) => format!("a list of `{}:COMMAND`", number.form()),
            None => continue,
        };
        let _ = writeln!(text, "| `{name}` | {values} |");
    }
}

/// A table of the fields that `change` can set, if the protocol has Byzantine nodes.
fn describe_lies(protocol: &dyn AnyProtocol, text: &mut String) {
    let fields = protocol.changeable_fields();
    if !fields.is_empty() {
        text.push_str("\n| Field of `change` | Messages | Values |\n|---|---|---|\n");
    }

    for Field { name, form, messages } in fields {
        let messages = match messages.len() == protocol.messages().len() {
            true => "all".to_string(),
            false => format!("`{}`", messages.join("`, `")),
        };
        let values = match form {
            Form::Number => "a whole number",
            Form::Truth => "`true`, `false`",
            Form::Word(word) => &format!("`{word}`"),
            Form::Node => "a node",
            Form::Nodes => "a list of nodes, such as `[A B C]`",
            Form::Command => "a command, such as `x=9`, `\"get x\"` or `noop`",
            Form::CommandOrNone => "a command, or `none`",
            Form::Value => "a value, as in `propose`",
            Form::Proposal => {
                "`NUMBER:VALUE`, such as `1.P1:tea` or `10:tea`, or `none`. A value alone gets the number that is being promised"
            }
            Form::Reply => "a value, `none` or `done`",
        };
        let _ = writeln!(text, "| `{name}` | {messages} | {values} |");
    }
}

#[cfg(test)]
mod tests {
    use crate::tools::editor_help::SCENARIOS;

    /// Types every example into the editor letter by letter, with a multibyte letter in place of each `e`.
    #[test]
    fn every_example_can_be_typed() {
        let examples = super::entries().into_iter().flat_map(|(_, entries)| entries);
        let mut lines: Vec<String> = Vec::new();
        for entry in examples {
            lines.extend(
                crate::scenario::section::split(&entry.example).0.lines().map(str::to_string),
            );
        }
        lines.sort();
        lines.dedup();
        for line in lines {
            assert!((SCENARIOS.help)(&line).is_some(), "{line}");
            let (verb, rest) = line.split_once(' ').unwrap_or((&line, ""));
            let line = format!("{verb} {}", rest.replace('e', "é"));
            for before in line.char_indices().map(|(at, _)| &line[..at]) {
                let from = (SCENARIOS.complete)("", before, &Default::default()).from;
                assert!(before.is_char_boundary(from), "{before}");
                let spans = (SCENARIOS.highlight)(before);
                assert!(
                    spans.iter().all(|span| before.get(span.range.clone()).is_some()),
                    "{before}"
                );
            }
        }
    }
}
