//! Writes the transcript of a scenario while it is played.

use super::{LONG, WORDS};
use quorarium_core::catalog::find_protocol;
use quorarium_core::scenario::statement::Statement;
use quorarium_core::scene::{self, MessageEnd, MessageScene, NodeScene, Scene};
use quorarium_core::session::{self, Session};
use quorarium_engine::protocol::digest::Digest;
use quorarium_engine::sim::trace::TraceLine;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::path::Path;

pub struct Writer {
    is_short: bool,
    text: String,
    /// The steps that the text has so far, and the scene after the last of them.
    lines: Vec<TraceLine>,
    last: Scene,
}

impl Writer {
    /// Begins with the whole state of a session that has just been opened.
    pub fn new(name: &Path, session: &Session) -> Writer {
        let last = session.scene();
        let is_short = last.service.is_some() || LONG.iter().any(|long| name == Path::new(long));

        let start = Change::between(None, &last);
        let mut text = format!("start {:08x}\n", start.fingerprint);
        for fact in start.told {
            writeln!(text, "  {fact}").unwrap();
        }
        Writer { is_short, text, lines: Vec::new(), last }
    }

    /// Adds the steps that a statement has just taken.
    pub fn add(&mut self, statement: &Statement, session: &Session) {
        if self.is_short {
            return;
        }
        if matches!(statement, Statement::Branch { .. } | Statement::Switch { .. }) {
            writeln!(self.text, "{statement}").unwrap();
            self.last = session.scene();
            return;
        }

        let end = session.position();
        session.history().visit(self.last.step + 1, end, &mut |world, event| {
            let Some(event) = event else { return };

            // Time may have passed since the statement's last step, which only the session shows.
            let now = if event.step == end { session.scene() } else { scene::scene(world, false) };
            let line = TraceLine::new(event, world.cluster());
            tell(session, &line, &Change::between(Some(&self.last), &now), &mut self.text);
            self.lines.push(line);
            self.last = now;
        });
        assert_eq!(self.last.step, end, "the replay skipped steps of `{statement}`");
    }

    /// Returns the transcript, and all the steps of the run.
    pub fn finish(mut self, session: &Session) -> (String, Vec<TraceLine>) {
        if self.is_short {
            self.lines = session.tell(1, session.position());
            self.text = excerpt(session, &self.lines);
        }
        (with_end(session, self.text), self.lines)
    }
}

/// Writes one step in the full form.
fn tell(session: &Session, line: &TraceLine, change: &Change, text: &mut String) {
    let step = session::reporting::json::step(session, line);
    assert_eq!(step.step, change.step);
    write!(text, "{} {} {}", step.step, line.event.time, step.event).unwrap();
    match (step.from, step.to) {
        (Some(from), Some(to)) => write!(text, " {from}->{to}").unwrap(),
        (_, to) => to.iter().for_each(|node| write!(text, " {node}").unwrap()),
    }
    step.kind.iter().for_each(|kind| write!(text, " {kind}").unwrap());
    writeln!(text, " [{}]", step.cited.join(" ")).unwrap();

    let changed = format!("  {:08x} {}", change.fingerprint, change.told.join(", "));
    writeln!(text, "{}", changed.trim_end()).unwrap();
    for sentence in [step.says, step.why] {
        if !sentence.is_empty() {
            writeln!(text, "{WORDS}{sentence}").unwrap();
        }
    }
}

/// The short form of a transcript. For a service, it leaves out the underlying protocol's rules.
fn excerpt(session: &Session, lines: &[TraceLine]) -> String {
    let below = find_protocol(session.protocol()).expect("a protocol").on;
    let is_own = |id: &&str| below.is_none_or(|below| !id.starts_with(below));

    let mut text = String::new();
    let mut cited = BTreeSet::new();
    for line in lines {
        let ids = line.event.citations.iter().map(|citation| citation.rule.id);
        let new: Vec<&str> = ids.filter(is_own).filter(|id| cited.insert(*id)).collect();
        if !new.is_empty() {
            writeln!(
                text,
                "{} {} [{}]\n{WORDS}{}",
                line.event.step,
                line.event.time,
                new.join(" "),
                line.text()
            )
            .unwrap();
        }
    }
    text
}

fn with_end(session: &Session, mut text: String) -> String {
    // Shared links carry this number, and one that was made long ago must find it again.
    writeln!(text, "fingerprint {:016x}", session.fingerprint()).unwrap();
    for invariant in session.invariants() {
        if let Some((step, because)) = invariant.broken {
            writeln!(text, "{} broke in step {step}\n{WORDS}{because}", invariant.name).unwrap();
        }
    }
    text
}

/// Something that can be seen of a state.
#[derive(Clone, PartialEq, Eq, Hash)]
struct Fact {
    /// What a transcript says of it; empty where the fingerprint alone covers it.
    told: String,
    /// What only the fingerprint covers.
    covered: String,
}

/// Facts of a state, by what they are about.
type Facts = BTreeMap<(&'static str, String), Fact>;

/// What can be seen, by the names that scenarios know: no type, module or order of fields has a part in it.
/// Nodes and messages that are just so in another scene are left out: what is the same need not be worded.
fn facts(scene: &Scene, other: Option<&Scene>) -> Facts {
    let mut facts = Facts::new();
    let mut add = |kind, about: String, told: String, covered: String| {
        facts.insert((kind, about), Fact { told, covered });
    };
    let node = |place: usize| scene.nodes[place].name.as_str();
    let is_new = |node: &&NodeScene| other.is_none_or(|other| !other.nodes.contains(node));
    for node in scene.nodes.iter().filter(is_new) {
        let name = &node.name;
        for shown in &node.variables {
            let variable = format!("{name}.{}", shown.name);
            let told = format!("{variable} = {}", shown.value);
            add("variable", variable, told, String::new());
        }
        for timer in &node.timers {
            let due = timer.due.to_string();
            add("timer", format!("{name} {}", timer.name), String::new(), due);
        }
        let condition = format!("{} {} {} {}", node.up, node.paused, node.synced, node.clock);
        add("node", name.clone(), String::new(), condition);
    }
    let is_new = |it: &&MessageScene| other.is_none_or(|other| !other.messages.contains(it));
    for message in scene.messages.iter().filter(is_new) {
        let (told, covered) = describe(message, &node);
        add("message", format!("{:09}", message.number), told, covered);
    }
    for (from, to) in &scene.cuts {
        add("cut", format!("{}->{}", node(*from), node(*to)), String::new(), String::new());
    }
    for client in &scene.clients {
        let heard = client.heard.as_deref().unwrap_or_default();
        let asked = format!("{} {} {heard}", client.sequence, client.command);
        add("client", client.name.clone(), String::new(), asked);
    }
    facts
}

/// What is told of a message, and what only the fingerprint covers.
fn describe<'s>(message: &'s MessageScene, node: &impl Fn(usize) -> &'s str) -> (String, String) {
    let end = |end: &'s MessageEnd| match end {
        MessageEnd::Node(place) => node(*place),
        MessageEnd::Client(name) => name,
    };
    let told = format!("{}->{} {}", end(&message.from), end(&message.to), message.kind);
    let mut covered = format!("{} {}", message.sent, message.due);
    for (name, value) in &message.fields {
        write!(covered, " {name}={value}").unwrap();
    }
    (told, covered)
}

/// What a step made of a state. Messages go without their numbers, so that one more does not change all that follow.
struct Change {
    step: u64,
    told: Vec<String>,
    fingerprint: u32,
}

impl Change {
    fn between(before: Option<&Scene>, after: &Scene) -> Change {
        let old = before.map_or_else(Facts::new, |before| facts(before, Some(after)));
        let now = facts(after, before);
        let new = |(about, fact): &(&_, &Fact)| old.get(*about) != Some(*fact);
        let new: Vec<_> = now.iter().filter(new).collect();
        let gone = old.iter().filter(|(about, _)| !now.contains_key(*about));
        let nameless = |((kind, about), fact): (&(&'static str, String), &Fact)| {
            let about = if *kind == "message" { String::new() } else { about.clone() };
            (*kind, about, fact.clone())
        };
        let told = new.iter().map(|(_, fact)| fact.told.clone()).filter(|told| !told.is_empty());
        let told = told.collect();
        let new: Vec<_> = new.into_iter().map(nameless).collect();
        let gone: Vec<_> = gone.map(nameless).collect();
        Change { step: after.step, told, fingerprint: Digest::of(&(new, gone)) as u32 }
    }
}
