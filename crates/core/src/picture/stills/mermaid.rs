//! Writes a Mermaid sequence diagram of the messages between nodes and clients, and of their effects.
//!
//! An arrow is placed where its message arrived or was lost, so that the lines are in the order of the steps.

use super::still::heading;
use crate::scene::MessageEnd;
use crate::scene::space_time::{Delivery, LaneEvent, MessagePath, SpaceTime};
use crate::session::Session;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::translation::{displayed, tr};
use std::fmt::Write;

/// The keywords of Mermaid's sequence diagrams, in lower case. A node with one of these names gets an alias.
#[rustfmt::skip]
const RESERVED: &[&str] = &[
    "accdescr", "acctitle", "activate", "actor", "alt", "and", "as", "autonumber", "box", "break", "create", "critical",
    "deactivate", "destroy", "details", "else", "end", "left", "link", "links", "loop", "note", "off", "opt", "option",
    "over", "par", "participant", "properties", "rect", "right", "title",
];

/// A diagram of the steps from `from` to the current one. Each message is an arrow, and notes mark role changes, commits
/// and user actions. Messages that are still in flight come last.
pub fn sequence(session: &Session, from: u64) -> String {
    let _names = session.use_display_names();
    let to = session.position();
    let space_time = session.space_time(from, to);
    let mut clients: Vec<&str> = Vec::new();
    for end in space_time.messages.iter().flat_map(|flight| [&flight.from, &flight.to]) {
        if let MessageEnd::Client(name) = end
            && !clients.contains(&&**name)
            && !space_time.names.contains(name)
        {
            clients.push(name);
        }
    }
    clients.sort_unstable();
    let mut diagram = Diagram {
        weave: &space_time,
        has_clients: !clients.is_empty(),
        text: "sequenceDiagram\n".to_string(),
    };
    diagram.line("accTitle: ", heading(session));
    let actors = clients.iter().map(|name| ("actor", *name));
    for (kind, name) in
        actors.chain(space_time.names.iter().map(|name| ("participant", name.as_str())))
    {
        diagram.participant(kind, name, &displayed(name));
    }
    let first = space_time.steps.first().map_or(0, |event| event.step);
    let mut ended = vec![Vec::new(); space_time.steps.len()];
    for flight in &space_time.messages {
        if let Delivery::Arrived(step) | Delivery::Lost(step) = flight.delivery {
            ended[(step - first) as usize].push(flight);
        }
    }
    for (event, ended) in space_time.steps.iter().zip(&ended) {
        diagram.step(event, ended);
    }
    for flight in space_time.messages.iter().filter(|flight| flight.delivery == Delivery::Open) {
        diagram.arrow(flight, ")", tr!(", in flight"));
    }
    diagram.text
}

/// A diagram under construction.
struct Diagram<'a> {
    weave: &'a SpaceTime,
    has_clients: bool,
    text: String,
}

impl Diagram<'_> {
    fn line(&mut self, start: &str, words: &str) {
        let _ = writeln!(self.text, "    {start}{}", escaped(words));
    }

    fn participant(&mut self, kind: &str, name: &str, shown: &str) {
        let known = known_as(name);
        let alias = if known == shown { String::new() } else { format!(" as {}", escaped(shown)) };
        let _ = writeln!(self.text, "    {kind} {known}{alias}");
    }

    fn name(&self, end: &MessageEnd) -> String {
        match end {
            MessageEnd::Node(place) => {
                self.weave.names.get(*place).map_or_else(String::new, |it| known_as(it))
            }
            MessageEnd::Client(name) => known_as(name),
        }
    }

    /// Adds the messages that arrived or were lost in a step, and the step's effects.
    fn step(&mut self, event: &LaneEvent, ended: &[&MessagePath]) {
        let step = event.step;
        let ended =
            |end: Delivery| ended.iter().copied().filter(move |flight| flight.delivery == end);
        // A reply that reaches its client immediately is an effect of the step.
        let (answers, asks): (Vec<_>, Vec<_>) = ended(Delivery::Arrived(step))
            .partition(|flight| flight.number == 0 && flight.is_reply);
        asks.into_iter().for_each(|flight| self.arrow(flight, ">>", ""));
        ended(Delivery::Lost(step)).for_each(|flight| self.arrow(flight, "x", ""));
        if let Some(words) = note(event, self.has_clients) {
            let node = self.name(&MessageEnd::Node(event.node));
            self.line(&format!("Note over {node}: "), words);
        }
        answers.into_iter().for_each(|flight| self.arrow(flight, ">>", ""));
    }

    fn arrow(&mut self, flight: &MessagePath, head: &str, after: &str) {
        let line = if flight.is_reply { "--" } else { "-" };
        let (from, to) = (self.name(&flight.from), self.name(&flight.to));
        let words = format!("{} {}", flight.kind, flight.summary);
        self.line(&format!("{from}{line}{head}{to}: "), &format!("{}{after}", words.trim_end()));
    }
}

/// The text of a note, if the arrows alone do not explain the step.
fn note(event: &LaneEvent, has_clients: bool) -> Option<&str> {
    let is_said = match event.kind {
        // A transaction's client is not in the diagram, so its retry has no arrow.
        EventKind::Retry => has_clients,
        kind => matches!(kind, EventKind::Request | EventKind::Lose | EventKind::Delay),
    };

    match &*event.label {
        _ if is_said => None,
        "" if event.kind.is_intervention() => event.says.trim_end_matches('.').split(". ").next(),
        "" => None,
        label => Some(label),
    }
}

/// The identifier of a node or a client in the diagram.
fn known_as(name: &str) -> String {
    let is_reserved = RESERVED.contains(&&*name.to_ascii_lowercase());
    if is_reserved { format!("{name}_") } else { name.to_string() }
}

/// Escapes Mermaid's syntax: `;` would end the line, `#` would start an entity code, and anything that looks like an HTML
/// tag would be parsed as one.
fn escaped(words: &str) -> String {
    let mut text = String::with_capacity(words.len());
    for letter in words.trim().chars() {
        match letter {
            '#' | ';' | '<' | '>' | '&' | '%' => {
                let _ = write!(text, "#{};", u32::from(letter));
            }
            _ if letter.is_control() => text.push(' '),
            _ => text.push(letter),
        }
    }
    text
}

/// The default maximum number of steps in a diagram. A longer diagram is unreadable on a page.
const RECENT: u64 = 30;

/// The last steps up to the present one, as a fenced block of Markdown.
pub fn block(session: &Session) -> String {
    format!("```mermaid\n{}```\n", sequence(session, session.position().saturating_sub(RECENT) + 1))
}

/// Mermaid's default `maxTextSize`, in UTF-16 code units. It refuses to draw a longer diagram.
const TEXT_MAX: usize = 50_000;

/// A warning if a diagram of this session is too long for Mermaid. It names the earliest first step that fits, after
/// `option`, which is how the user sets that step.
pub fn size_warning(session: &Session, diagram: &str, option: &str) -> Option<String> {
    let length = |diagram: &str| diagram.encode_utf16().count();
    let (actual, to) = (length(diagram), session.position());
    if actual <= TEXT_MAX {
        return None;
    }
    // The search grows from the last step, so that it never writes a diagram much longer than the limit.
    let fits = |steps: u64| steps <= to && length(&sequence(session, to + 1 - steps)) <= TEXT_MAX;
    let (mut steps, mut stride) = (1, 1);
    while fits(steps + stride) {
        (steps, stride) = (steps + stride, stride * 2);
    }
    while stride > 1 {
        stride /= 2;
        steps += if fits(steps + stride) { stride } else { 0 };
    }
    Some(format!(
        "this diagram has {actual} characters, and Mermaid draws at most {TEXT_MAX} by default. \
         Use {option}{}, or raise Mermaid's maxTextSize.",
        to + 1 - steps
    ))
}
