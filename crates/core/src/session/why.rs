//! Traces the causes of a step, a variable's value or a log entry back through the history.
//!
//! Every event records its cause: the step that sent its message, set its timer or issued its disk write. An event that
//! reached a quorum also records the nodes that it counted, and the search looks up their replies in earlier steps.

use crate::language::{lookup, tr};
use crate::protocol::cluster::NodeId;
use crate::protocol::command::written;
use crate::protocol::fact::Counted;
use crate::protocol::inspect::{LogCell, Vocabulary};
use crate::protocol::sort::sort_by_number;
use crate::sim::event::{Cause, Event, EventKind};
use crate::sim::history::{CHECKPOINT_EVERY, History};
use crate::sim::network::Endpoint;
use crate::sim::trace::{Sentence, TraceLine};
use crate::sim::world::World;

/// The longest chain of causes that is shown.
const DEPTH: usize = 6;

/// The maximum total number of causes that are shown.
const SHOWN: usize = 24;

/// The subject of the question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum About {
    /// A step.
    Step(u64),
    /// A variable at the current step: the node's index, and the variable's index among those that the inspector shows.
    Variable(usize, usize),
    /// A log entry at the current step: the node's index, and the log index.
    Cell(usize, u64),
}

/// An explanation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Why {
    /// The subject and its reason, in sentences.
    pub sentences: Vec<Sentence>,
    /// The step whose rules give more detail, or `None` if the cause is the setup.
    pub line: Option<TraceLine>,
    /// The steps that led to the subject, each followed by its own causes.
    pub reasons: Vec<Reason>,
    /// The number of earlier causes that are not listed.
    pub earlier: usize,
}

/// A step that led to another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reason {
    /// The distance from the subject. A direct cause has depth 0.
    pub depth: usize,
    /// The step; 0 is the set-up.
    pub step: u64,
    /// The index of the node at which the step happened, if any.
    pub node: Option<usize>,
    /// The event, in words.
    pub says: String,
    /// How the step contributed, such as "sent the AppendEntriesReply".
    pub how: String,
    /// True if the user triggered the step.
    pub by_hand: bool,
    /// True if the step's causes are already listed above.
    pub is_above: bool,
}

/// A set of nodes that was large enough to make a decision.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quorum {
    /// Their decision: "elected A".
    pub decided: String,
    /// The step in which they decided.
    pub step: u64,
    /// The indexes of the nodes.
    pub nodes: Vec<usize>,
}

/// Explains something at the current step. Returns `None` if there is no such step, variable or entry.
pub fn why(history: &History, about: About) -> Option<Why> {
    let mut search = Search::new(history);
    let why = match about {
        About::Step(step) => {
            let line = search.line(step)?.clone();
            search.explain(step, 0);
            Why::new(line.sentences.clone(), Some(line))
        }
        About::Variable(node, place) => {
            let (node, world) = (node_id(node), history.world());
            if node.index() >= world.cluster().size() {
                return None;
            }
            let shown = world.variables(node).into_iter().nth(place)?;
            let is_same =
                |past: &World| past.variable(node, shown.name).as_ref() == Some(&shown.value);
            // Writes are not recorded for variables that belong to the node's environment.
            let written_in = match shown.written_in {
                0 => history.last_became_true(world.steps(), &is_same)?,
                step => step,
            };
            search.grow(vec![(written_in, tr!("set this value").to_string())], 0);
            let says = tr!(
                "{node}'s {variable} is {value}.",
                node = world.cluster().name(node),
                variable = shown.name,
                value = shown.value
            );
            Why::new(vec![Sentence::what(&says)], search.line(written_in).cloned())
        }
        About::Cell(node, index) => search.of_cell(node_id(node), index)?,
    };
    Some(Why { reasons: search.reasons, earlier: search.earlier, ..why })
}

/// The quorums that elected the current leader and committed the last command, oldest first.
pub fn quorums(history: &History) -> Vec<Quorum> {
    let mut search = Search::new(history);
    let present = history.world().steps();
    let last =
        |is_it: fn(&History, u64) -> bool| (1..=present).rev().find(|step| is_it(history, *step));
    let elected = last(|history, step| history.record(step).is_some_and(|record| record.elected));
    let committed =
        last(|history, step| history.record(step).is_some_and(|record| record.committed));
    let mut steps = vec![elected.unwrap_or(0), committed.unwrap_or(0), present];
    sort_by_number(&mut steps, |step| *step);
    steps.dedup();
    let mut quorums = Vec::new();
    for step in steps {
        let Some(line) = search.line(step) else { continue };
        quorums.extend(counted(&line.event).map(|counted| Quorum {
            decided: counted.decided.clone(),
            step,
            nodes: counted.nodes.iter().map(NodeId::index).collect(),
        }));
    }
    let surplus = quorums.len().saturating_sub(2);
    quorums.split_off(surplus)
}

fn counted(event: &Event) -> impl Iterator<Item = &Counted> {
    event.citations.iter().filter_map(|citation| citation.counted.as_ref())
}

fn node_id(place: usize) -> NodeId {
    NodeId(u8::try_from(place).unwrap_or(u8::MAX))
}

impl Why {
    fn new(sentences: Vec<Sentence>, line: Option<TraceLine>) -> Why {
        Why { sentences, line, reasons: Vec::new(), earlier: 0 }
    }
}

/// A backward search through the history.
struct Search<'a> {
    history: &'a History,
    /// The traced parts of the branch, by checkpoint number. They are cached because each part costs one replay.
    parts: Vec<(u64, Vec<TraceLine>)>,
    reasons: Vec<Reason>,
    earlier: usize,
    seen: Vec<u64>,
}

impl<'a> Search<'a> {
    fn new(history: &'a History) -> Search<'a> {
        Search { history, parts: Vec::new(), reasons: Vec::new(), earlier: 0, seen: Vec::new() }
    }

    /// The description of a step, or `None` for the setup.
    fn line(&mut self, step: u64) -> Option<&TraceLine> {
        let before = step.checked_sub(1)?;
        let part = before / CHECKPOINT_EVERY;
        if self.parts.iter().all(|(number, _)| *number != part) {
            let first = part * CHECKPOINT_EVERY;
            // Nothing after the present step is a cause.
            let last = (first + CHECKPOINT_EVERY).min(self.history.world().steps().max(step));
            self.parts.push((part, self.history.trace(first + 1, last)));
        }
        let (_, lines) = self.parts.iter().find(|(number, _)| *number == part)?;
        lines.get(usize::try_from(before % CHECKPOINT_EVERY).ok()?)
    }

    fn kind(&self, step: u64) -> Option<EventKind> {
        self.history.record(step).map(|record| record.kind)
    }

    /// The direct causes of a step, in order, each with how it contributed.
    fn causes(&mut self, step: u64) -> Vec<(u64, String)> {
        let Some(line) = self.line(step) else { return Vec::new() };
        let event = line.event.clone();
        let mut causes = Vec::new();
        if let Cause::Step(cause) = event.cause {
            causes.push((cause, relation(&event)));
        }
        for counted in counted(&event) {
            for voter in counted.nodes.iter().filter(|voter| Some(*voter) != event.node) {
                let answer = self.answer(&event, voter, counted);
                let is_new = |(step, _): &(u64, String)| causes.iter().all(|(it, _)| it != step);
                causes.extend(answer.filter(is_new));
            }
        }
        sort_by_number(&mut causes, |(cause, _)| *cause);
        causes
    }

    /// The step that sent the reply of a counted node. The cause of the event's own message is already known.
    fn answer(&mut self, event: &Event, voter: NodeId, counted: &Counted) -> Option<(u64, String)> {
        for step in (1..=event.step).rev() {
            let record = self.history.record(step)?;
            if Some(record.node) != event.node.map(|node| node.0)
                || record.kind != EventKind::Deliver
            {
                continue;
            }
            let Some(line) = self.line(step) else { continue };
            let Some(message) = &line.event.message else { continue };
            let mut citations = line.event.citations.iter();
            let is_counted = message.from == Endpoint::Node(voter)
                && citations.any(|citation| std::ptr::eq(citation.rule, counted.through));
            if is_counted {
                let Cause::Step(made_in) = line.event.cause else { return None };
                let how =
                    tr!("sent the {kind} that arrived in step {step}", kind = message.kind, step);
                return (step < event.step).then_some((made_in, how));
            }
        }
        None
    }

    /// Records causes recursively.
    fn grow(&mut self, causes: Vec<(u64, String)>, depth: usize) {
        for (step, how) in causes {
            if depth >= DEPTH || self.reasons.len() >= SHOWN {
                self.pass_over(step);
                continue;
            }
            let is_above = step > 0 && self.seen.contains(&step);
            let mut reason = Reason {
                depth,
                step,
                node: None,
                says: tr!("The cluster starts.").to_string(),
                how,
                by_hand: false,
                is_above,
            };
            if let Some(line) = self.line(step) {
                reason.node = line.event.node.map(NodeId::index);
                reason.says = line.says.clone();
                reason.by_hand = line.event.by_hand;
            }
            self.reasons.push(reason);
            if !is_above {
                self.seen.push(step);
                self.explain(step, depth + 1);
            }
        }
    }

    /// Records the causes of a step. If the leader replicated an entry late, the replies do not lead back to the client's
    /// request, so for a commit this also records the step that created the entry.
    fn explain(&mut self, step: u64, depth: usize) {
        let causes = self.causes(step);
        self.grow(causes, depth);
        if let Some((made, how)) = self.committed_entry(step)
            && !self.seen.contains(&made)
        {
            self.grow(vec![(made, how)], depth);
        }
    }

    /// The step that created the last entry that `step` committed, if `step` committed it by counting a quorum.
    fn committed_entry(&mut self, step: u64) -> Option<(u64, String)> {
        let event = &self.line(step)?.event;
        counted(event).next()?;
        let node = event.node?;
        let last =
            |world: &World| world.node_view(node)?.log.into_iter().rfind(|cell| cell.committed);
        let entry = last(&self.history.world_at(step))?;
        if last(&self.history.world_at(step - 1)).as_ref() == Some(&entry) {
            return None;
        }
        let made = self.made_in(step, &entry)?;
        (made < step).then(|| (made, tr!("created entry {index}", index = entry.index)))
    }

    /// Counts a step that is not shown, and its chain of causes.
    fn pass_over(&mut self, step: u64) {
        let mut step = step;
        while step > 0 && !self.seen.contains(&step) {
            self.seen.push(step);
            self.earlier += 1;
            step = self.history.record(step).map_or(0, |record| u64::from(record.cause));
        }
    }

    /// The causes of an entry: where it came from, and how its node learned that it is committed.
    fn of_cell(&mut self, node: NodeId, index: u64) -> Option<Why> {
        let history = self.history;
        let (world, present) = (history.world(), history.world().steps());
        let cell = cell(world, node, index)?;
        let is_it = |other: LogCell| other.number == cell.number;
        let has = |past: &World, node| self::cell(past, node, index).is_some_and(is_it);
        let put = self.put_in(present, &|past| has(past, node))?;
        let made = self.made_in(put, &cell)?;
        let name = world.cluster().name(node);
        let mut causes = vec![(put, tr!("added the entry to its log").to_string())];
        if made < put {
            causes.push((made, tr!("created the entry").to_string()));
        }
        let Vocabulary { epoch, place, decided, .. } = world.protocol().profile().vocabulary;
        let [epoch, place, decided] = [epoch, place, decided].map(lookup);
        let mut known =
            tr!("As far as {name} knows, this entry is not {decided} yet.", name, decided);
        if cell.committed {
            let is_known = |past: &World| {
                self::cell(past, node, index).is_some_and(|it| it.committed && is_it(it))
            };
            let learnt = history.last_became_true(present, &is_known)?;
            causes.push((learnt, tr!("learned that the entry is {decided}", decided)));
            known = tr!("{name} knows that this entry is {decided}.", name, decided);
        }
        // A step that is a cause in two ways is listed once.
        causes.dedup_by(|next, first| {
            let is_same = next.0 == first.0;
            if is_same {
                first.1 = tr!("{first}, and {second}", first = first.1, second = next.1);
            }
            is_same
        });
        self.grow(causes, 0);
        let LogCell { number, label, .. } = &cell;
        let says = tr!(
            "{name} has {command} from {epoch} {number} at {place} {index}.",
            name,
            command = written(label),
            epoch,
            number,
            place,
            index
        );
        Some(Why::new(
            vec![Sentence { what: says, why: known, rule: None }],
            self.line(put).cloned(),
        ))
    }

    /// The step in which an entry first appeared in any log.
    fn made_in(&self, to: u64, entry: &LogCell) -> Option<u64> {
        let has = |past: &World, node| {
            cell(past, node, entry.index).is_some_and(|other| other.number == entry.number)
        };
        self.put_in(to, &|past| past.cluster().nodes().any(|node| has(past, node)))
    }

    /// The step in which `is_so` became true. A restart only reloads the log from disk, so this looks past restarts for the
    /// step that wrote it.
    fn put_in(&self, to: u64, is_so: &dyn Fn(&World) -> bool) -> Option<u64> {
        let mut step = self.history.last_became_true(to, is_so)?;
        while self.kind(step) == Some(EventKind::Restart)
            && let Some(before) = self.history.last_became_true(step - 1, is_so)
        {
            step = before;
        }
        Some(step)
    }
}

fn cell(world: &World, node: NodeId, index: u64) -> Option<LogCell> {
    if node.index() >= world.cluster().size() {
        return None;
    }
    world.node_view(node)?.log.into_iter().find(|cell| cell.index == index)
}

/// Describes how an event's cause led to the event.
fn relation(event: &Event) -> String {
    match (&event.message, event.timer, event.kind) {
        (Some(message), ..) => tr!("sent the {kind}", kind = message.kind),
        (None, Some(timer), _) => tr!("set the {timer} timer", timer = lookup(timer)),
        (None, None, EventKind::Sync) => tr!("wrote the data that is now on disk").to_string(),
        (None, None, _) => tr!("led to this request").to_string(),
    }
}
