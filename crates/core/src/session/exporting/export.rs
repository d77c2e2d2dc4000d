//! A history as the text of a scenario: its set-up, its moves by message number, and the steps between them.

use crate::scenario::command::CommandText;
use crate::scenario::number::Rate;
use crate::scenario::parse::first_word;
use crate::scenario::phrase::{
    GivenValue, Joins, Link, LinkEnd, LocalOption, MessageVerb, NodeVerb, Selector,
};
use crate::scenario::section;
use crate::scenario::statement::{Place, Statement};
use crate::scenario::word::{Mode, Switch, Word};
use crate::session::resolving::resolve;
use crate::text::normalize;
use quorarium_engine::protocol::cluster::{Cluster, NodeId};
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocol::membership::{AdminRequest, JoinAs};
use quorarium_engine::protocol::options::OptionValue;
use quorarium_engine::protocol::time::{Micros, display_range};
use quorarium_engine::sim::action::{Action, oracle_recipients};
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::history::{Annotation, AnnotationKind, History, HistoryPoint, NOBODY};
use quorarium_engine::sim::local::Local;
use std::fmt::Write;

/// The history up to the present state, after these set-up lines, as a scenario that replays to the same fingerprint.
///
/// Steps after the present one are left out: what is shared is what is seen.
pub fn scenario(history: &History, set_up: &str) -> String {
    let mut exporter = Exporter::new(history, set_up);
    exporter.tell_present_branch(None);
    exporter.text
}

/// The same with an annotation at a point of it; none if the present state is before that point.
pub(crate) fn annotated(
    history: &History,
    set_up: &str,
    annotation: &Annotation,
) -> Option<String> {
    let mut exporter = Exporter::new(history, set_up);
    exporter.tell_present_branch(Some(annotation));
    (annotation.at <= HistoryPoint::of(history.world())).then_some(exporter.text)
}

/// A text, and how much of a history it tells.
pub struct Written {
    /// The text before its section.
    pub(crate) text: String,
    /// The section, which has to stay at the end.
    pub(crate) section: String,
    /// The name of each branch, its end, and the number of its annotations.
    pub(crate) branches: Vec<(String, HistoryPoint, usize)>,
    /// The branch at whose end the text ends; none if it ends in the past.
    line: Option<usize>,
}

impl Written {
    /// The text that a history has just come from.
    pub(crate) fn new(history: &History, text: &str) -> Written {
        let branches = history.branches().iter();
        let (text, section) = section::split(text);
        Written {
            text: text.to_string(),
            section: section.to_string(),
            branches: branches.map(|it| (it.name.clone(), it.ends(), it.remarks().len())).collect(),
            line: (!history.is_in_the_past()).then(|| history.current()),
        }
    }

    /// True if the text opens the branch with this name.
    pub fn has_branch(&self, name: &str) -> bool {
        self.branches.iter().any(|(known, ..)| known == name)
    }

    /// True if nothing was added to the history.
    pub(in crate::session) fn is_all(&self, history: &History) -> bool {
        self.branches == Written::new(history, "").branches
    }
}

/// A text's statements with what was added to its history since; none if a branch of it was deleted or renamed.
pub fn continued(history: &History, written: &Written, has_position: bool) -> Option<String> {
    if written.is_all(history) {
        return Some(written.text.clone());
    }
    let (mut exporter, mut cursors) = (Exporter::new(history, ""), Vec::new());
    for (line, (name, end, remarks)) in written.branches.iter().enumerate() {
        history.branches().get(line).filter(|it| it.name == *name && it.ends() >= *end)?;
        let mut cursor = Cursor::at_the_start_of(history, line);
        exporter.go_on(&mut cursor, *end);
        exporter.tell_steps(&mut cursor);
        (cursor.remarks == *remarks).then(|| cursors.push(cursor))?;
    }
    exporter.text = format!("{}\n\n", written.text.trim_end());
    exporter.line = written.line;
    Some(all_branches(exporter, cursors, has_position))
}

/// The whole history: all branches in the order in which they were opened, and then, with `has_position`, the present step.
///
/// A branch is written no further than it had come when another one was opened. So a branch that left the end of its
/// parent leaves the end of it again, with all settings that were made there, and one that left its past without them
/// does too.
pub fn whole(history: &History, set_up: &str, has_position: bool) -> String {
    let cursors = vec![Cursor::at_the_start_of(history, 0)];
    all_branches(Exporter::new(history, set_up), cursors, has_position)
}

/// Where a point is in the history that [`whole`] replays to, which lacks the actions that did nothing.
pub(in crate::session) fn point_in_text(
    history: &History,
    branch: &str,
    at: HistoryPoint,
) -> HistoryPoint {
    let mut exporter = Exporter::new(history, "");
    let mut next = history.branches().iter().position(|it| it.name == branch);
    let mut end = at;

    while let Some(line) = next {
        exporter.go_on(&mut Cursor::at_the_start_of(history, line), end);
        end = end.min(history.branches()[line].begins());
        next = history.branches()[line].parent;
    }

    HistoryPoint { actions: at.actions - exporter.left_out, ..at }
}

/// The text with a `seed` line after its `cluster` line, unless it already has one.
pub fn with_seed(text: String, seed: u32) -> String {
    let normalized = normalize(&text);
    let (lines, section) = section::split(&normalized);
    if lines.lines().any(|line| first_word(line).0.starts_with("seed")) {
        return text;
    }
    let mut seeded = String::new();
    for line in lines.lines() {
        let _ = writeln!(seeded, "{line}");
        if first_word(line).0 == "cluster" {
            let _ = writeln!(seeded, "{}", Statement::Seed(seed));
        }
    }
    seeded + section
}

/// Writes the rest of the branches that have cursors, and all others.
fn all_branches(mut exporter: Exporter, mut cursors: Vec<Cursor>, has_position: bool) -> String {
    let history = exporter.history;
    for (line, branch) in history.branches().iter().enumerate().skip(cursors.len()) {
        let Some(parent) = branch.parent else { continue };
        let begins = branch.begins();
        exporter.switch_to(parent);
        let cursor = &mut cursors[parent];
        let settings_are_told =
            cursor.step == begins.step && cursor.moves(history) > begins.actions;
        let end = if settings_are_told { after(history, cursor, begins.step) } else { begins };
        exporter.go_on(cursor, end);
        exporter.tell_steps(cursor);
        exporter.push(Statement::Branch { name: Word::new(&branch.name), at: begins.step });
        exporter.line = Some(line);
        cursors.push(Cursor::at_the_start_of(history, line));
    }
    let others = (0..cursors.len()).filter(|line| *line != history.current());
    for line in others.chain([history.current()]) {
        let end = history.branches()[line].ends();
        let cursor = &mut cursors[line];
        if cursor.is_before_the_end(history) || line == history.current() {
            exporter.switch_to(line);
        }
        exporter.go_on(cursor, end);
        exporter.tell_steps(cursor);
    }
    if has_position && history.is_in_the_past() {
        let name = Word::new(&history.branches()[history.current()].name);
        exporter.push(Statement::Switch { name, at: Some(history.world().steps()) });
    }
    exporter.text
}

/// The point behind the step that follows this one.
fn after(history: &History, cursor: &Cursor, step: u64) -> HistoryPoint {
    let branch = &history.branches()[cursor.line];
    let moves = branch.actions().partition_point(|(at, _)| *at <= step);
    HistoryPoint { step: step + 1, actions: branch.begins().actions + moves as u64 }
}

/// The position up to which a branch is written.
#[derive(Clone)]
struct Cursor {
    line: usize,
    /// The number of the branch's own moves that are written.
    acts: usize,
    /// The number of its own annotations that are written.
    remarks: usize,
    /// The number of steps, with those before the branch began.
    step: u64,
    /// The number of last steps that are not in the text yet.
    untold: u64,
    /// The instant that all steps lead to.
    clock: Micros,
    /// The nodes by then: others may have joined since.
    cluster: Cluster,
}

impl Cursor {
    fn at_the_start_of(history: &History, line: usize) -> Cursor {
        let branch = &history.branches()[line];
        let first = branch.first_world();
        let (clock, cluster) = (first.now(), first.cluster().clone());
        Cursor { line, acts: 0, remarks: 0, step: branch.begins().step, untold: 0, clock, cluster }
    }

    /// Servers that an operator's request started are there from now on, unless it was refused.
    fn let_join(&mut self, history: &History, action: &Action) {
        let record = history.branches()[self.line].record(self.step + 1);
        let is_refused = record.is_some_and(|record| record.kind == EventKind::Refuse);
        if let Action::Admin { started, .. } = action
            && !is_refused
        {
            started.iter().for_each(|name| self.cluster.join(name.clone()));
        }
    }

    /// The leader at this point.
    fn leader(&self, history: &History) -> Option<NodeId> {
        let branch = &history.branches()[self.line];
        match branch.record(self.step).filter(|_| self.step > branch.begins().step) {
            Some(record) => (record.leader != NOBODY).then_some(NodeId(record.leader)),
            None => branch.first_world().leader(),
        }
    }

    fn moves(&self, history: &History) -> u64 {
        history.branches()[self.line].begins().actions + self.acts as u64
    }

    fn is_before_the_end(&self, history: &History) -> bool {
        let branch = &history.branches()[self.line];
        let told = HistoryPoint { step: self.step, actions: self.moves(history) };
        told < branch.ends() || self.remarks < branch.remarks().len()
    }

    /// Goes on to a step; a move that does nothing must not part the steps before it from those after.
    fn step_to(&mut self, history: &History, step: u64) {
        self.untold += step.saturating_sub(self.step);
        self.step = self.step.max(step);
        if let Some(record) = history.branches()[self.line].record(self.step) {
            self.clock = self.clock.max(record.time);
        }
    }
}

struct Exporter<'e> {
    history: &'e History,
    text: String,
    /// True once the set-up has ended.
    moving: bool,
    /// The branch at whose end the scenario is.
    line: Option<usize>,
    /// The number of actions that got no statement.
    left_out: u64,
}

impl<'e> Exporter<'e> {
    fn new(history: &'e History, set_up: &str) -> Exporter<'e> {
        Exporter { history, text: set_up.to_string(), moving: false, line: Some(0), left_out: 0 }
    }

    /// Writes the way to the present state, with one further annotation.
    fn tell_present_branch(&mut self, mut further: Option<&Annotation>) {
        let history = self.history;
        let here = HistoryPoint::of(history.world());
        let mut cursor = Cursor::at_the_start_of(history, 0);
        for (line, shared) in history.ancestry().into_iter().rev() {
            cursor = Cursor { line, acts: 0, remarks: 0, ..cursor };
            if let Some(annotation) = further.take_if(|it| it.at <= shared.min(here)) {
                self.go_on(&mut cursor, annotation.at);
                self.tell_remark(&mut cursor, annotation);
            }
            self.go_on(&mut cursor, shared.min(here));
        }
        self.tell_steps(&mut cursor);
    }

    /// Writes a branch's own moves and annotations up to a point, and counts the steps up to there.
    fn go_on(&mut self, cursor: &mut Cursor, end: HistoryPoint) {
        let history = self.history;
        let branch = &history.branches()[cursor.line];
        loop {
            let actions = cursor.moves(history);
            let action = branch.actions().get(cursor.acts).filter(|_| actions < end.actions);
            // An invitation is valid only directly above its action, so it waits for that.
            let is_due = |annotation: &&Annotation| {
                annotation.at < end
                    || (annotation.at == end && annotation.kind != AnnotationKind::Invite)
            };
            let annotation = branch.remarks().get(cursor.remarks).filter(is_due);
            match (action, annotation) {
                (Some((at, action)), annotation)
                    if annotation.is_none_or(|it| HistoryPoint { step: *at, actions } < it.at) =>
                {
                    self.tell_act(cursor, *at, action);
                }
                (_, Some(annotation)) => {
                    self.tell_remark(cursor, annotation);
                    cursor.remarks += 1;
                }
                (_, None) => break,
            }
        }
        cursor.step_to(history, end.step);
    }

    fn tell_act(&mut self, cursor: &mut Cursor, at: u64, action: &Action) {
        cursor.step_to(self.history, at);
        if let Some(statement) = self.statement(action, cursor) {
            self.tell_steps(cursor);
            self.keep_apart(&statement);
            self.push(statement);
        } else {
            self.left_out += 1;
        }
        cursor.let_join(self.history, action);
        match action {
            Action::Wait(until) => cursor.clock = cursor.clock.max(*until),
            action if action.is_event() => cursor.step += 1,
            _ => {}
        }
        cursor.acts += 1;
    }

    fn tell_remark(&mut self, cursor: &mut Cursor, annotation: &Annotation) {
        cursor.step_to(self.history, annotation.at.step);
        self.tell_steps(cursor);
        let gap = if annotation.text.is_empty() { "" } else { " " };
        let _ = writeln!(self.text, "{}{gap}{}", annotation.kind.word(), annotation.text);

        // An invitation ends the setup, and nothing may stand between it and its action.
        self.moving |= annotation.kind == AnnotationKind::Invite;
    }

    /// A setting at step 0 is not part of the setup, because the nodes started before it. A check separates the two.
    fn keep_apart(&mut self, next: &Statement) {
        if next.place() == Place::Anywhere && !self.moving {
            self.text.push_str("expect time = 0ms\n");
            self.moving = true;
        }
    }

    fn push(&mut self, statement: Statement) {
        let _ = writeln!(self.text, "{statement}");
        self.moving = true;
    }

    fn switch_to(&mut self, line: usize) {
        if self.line != Some(line) {
            let name = Word::new(&self.history.branches()[line].name);
            self.push(Statement::Switch { name, at: None });
            self.line = Some(line);
        }
    }

    fn tell_steps(&mut self, cursor: &mut Cursor) {
        while cursor.untold > 0 {
            let some = u32::try_from(cursor.untold).unwrap_or(u32::MAX);
            self.push(Statement::Step(some));
            cursor.untold -= u64::from(some);
        }
    }

    /// The statement for an action; none if it does nothing.
    fn statement(&self, action: &Action, cursor: &Cursor) -> Option<Statement> {
        match action {
            Action::Wait(until) => {
                (*until > cursor.clock).then(|| Statement::Run(until.saturating_sub(cursor.clock)))
            }
            Action::Cut(directions) if let Some(sides) = sides(&cursor.cluster, directions) => {
                Some(Statement::Partition(sides))
            }
            action => {
                let protocol = self.history.world().protocol();
                statement_under(cursor.leader(self.history), protocol, &cursor.cluster, action)
            }
        }
    }
}

/// Like [`statement`], but an operator's request names its receiver unless that is the current leader.
pub(in crate::session) fn statement_under(
    leader: Option<NodeId>,
    protocol: &dyn AnyProtocol,
    cluster: &Cluster,
    action: &Action,
) -> Option<Statement> {
    let statement = statement(protocol, cluster, action)?;
    Some(match action {
        Action::Admin { to, .. } if leader != Some(*to) => {
            Statement::Addressed { request: Box::new(statement), to: Word::new(cluster.name(*to)) }
        }
        _ => statement,
    })
}

/// The statement for an action on these nodes; none if only the clock moves, or at a rate that none can say.
pub fn statement(
    protocol: &dyn AnyProtocol,
    cluster: &Cluster,
    action: &Action,
) -> Option<Statement> {
    let name = |node: &NodeId| Word::new(cluster.name(*node));
    let verb = |verb: NodeVerb, node: &NodeId| Statement::Node(verb, name(node));
    let message = |verb, number: &u64| Statement::Message(verb, Selector::Number(*number));
    Some(match action {
        Action::Deliver(number) => message(MessageVerb::Deliver, number),
        Action::Drop(number) => message(MessageVerb::Drop, number),
        Action::Duplicate(number) => message(MessageVerb::Duplicate, number),
        Action::Hold(number) => message(MessageVerb::Hold, number),
        Action::Release(number) => message(MessageVerb::Release, number),
        Action::Delay(number, by) => {
            Statement::Delay { messages: Selector::Number(*number), by: *by }
        }
        Action::Fire(node, timer) => {
            let timer = Some(Word::new(protocol.timer(*timer).name));
            Statement::Timeout { node: name(node), timer }
        }
        Action::Sync(node) => verb(NodeVerb::Sync, node),
        Action::Crash(node) => verb(NodeVerb::Crash, node),
        Action::Restart(node) => verb(NodeVerb::Restart, node),
        Action::Wipe(node) => verb(NodeVerb::Wipe, node),
        Action::Pause(node) => verb(NodeVerb::Pause, node),
        Action::Resume(node) => verb(NodeVerb::Resume, node),
        Action::Cut(directions) => Statement::Cut(links(cluster, directions)),
        Action::Heal(directions) => Statement::Heal(links(cluster, directions)),
        Action::Request { client, operation, to } => Statement::Request {
            command: CommandText::Operation(operation.clone()),
            client: Some(Word::new(client.to_string())),
            to: Some(name(to)),
        },
        Action::Propose { proposer, value, round } => Statement::Propose {
            proposer: name(proposer),
            value: Word::new(value.to_string()),
            round: *round,
        },
        Action::Elect { leader, followers } => Statement::Elect {
            leader: name(leader),
            followers: oracle_recipients(*leader, followers).iter().map(name).collect(),
        },
        Action::Admin { request, started, .. } => admin(cluster, request, started),
        Action::Disk(action) => {
            Statement::Disk(crate::session::resolving::recovery::statement(cluster, *action))
        }
        Action::Backup(it) => {
            Statement::Disk(crate::session::resolving::recovery::backup_statement(cluster, it))
        }
        Action::Tell(told) => crate::session::resolving::tell::statement(cluster, told),
        Action::Snapshot(node) => verb(NodeVerb::Snapshot, node),
        Action::Byzantine(node) => verb(NodeVerb::Byzantine, node),
        Action::Change(number, lie) => Statement::Change {
            messages: Selector::Number(*number),
            field: Word::new(&lie.field),
            value: GivenValue::Word(Word::new(&lie.value)),
        },
        // The node that a client asks again follows from the state of the world.
        Action::Retry { client, .. } => Statement::Retry(Word::new(client.to_string())),
        Action::Set { option, value } => {
            Statement::Set { option: Word::new(option), value: Word::new(value) }
        }
        Action::SetLocal(setting) => {
            let (option, value) = local(cluster, setting);
            Statement::SetLocal(option, Word::new(value))
        }
        Action::Clock(node, rate) => {
            Statement::SetClock { node: name(node), rate: Rate::of(*rate)? }
        }
        Action::Rule(rule, on) => {
            Statement::Rule(if *on { Switch::On } else { Switch::Off }, Word::new(rule.id))
        }
        Action::TimersManual(manual) => Statement::Timers(mode(*manual)),
        Action::NetworkManual(manual) => Statement::Network(mode(*manual)),
        Action::Wait(_) => return None,
    })
}

/// The statement for what an operator asks of the leader, with the names of the servers that are started for it.
fn admin(cluster: &Cluster, request: &AdminRequest, started: &[String]) -> Statement {
    let mut cluster = cluster.clone();
    started.iter().for_each(|name| cluster.join(name.clone()));
    let name = |node: &NodeId| Word::new(cluster.name(*node));
    match request {
        AdminRequest::Add(server, joins) => {
            let joins = match joins {
                JoinAs::Member => None,
                JoinAs::Learner => Some(Joins::Learner),
                JoinAs::Voter => Some(Joins::Voter),
            };
            Statement::Add { server: name(server), joins }
        }
        AdminRequest::Promote(server) => Statement::Node(NodeVerb::Promote, name(server)),
        AdminRequest::Remove(server) => Statement::Node(NodeVerb::Remove, name(server)),
        AdminRequest::Reconfigure(voters) => {
            Statement::Reconfigure(voters.iter().map(|node| name(&node)).collect())
        }
        AdminRequest::Transfer(server) => Statement::Transfer(name(server)),
    }
}

/// The option and the value of a local setting.
pub fn local(cluster: &Cluster, local: &Local) -> (LocalOption, String) {
    let name = |node: &NodeId| Word::new(cluster.name(*node));
    match local {
        Local::Latency(from, to, delay) => {
            (LocalOption::Latency(links(cluster, &[(*from, *to)]).remove(0)), display_range(delay))
        }
        Local::Loss(from, to, share) => {
            let link = links(cluster, &[(*from, *to)]).remove(0);
            (LocalOption::Loss(link), OptionValue::Share(*share).to_string())
        }
        Local::ElectionTimeout(node, range) => {
            (LocalOption::ElectionTimeout(name(node)), display_range(range))
        }
        Local::Disk(node, length) => (LocalOption::Disk(name(node)), length.to_string()),
        Local::Region(node, region) => (LocalOption::Region(name(node)), region.name().to_string()),
    }
}

fn mode(manual: bool) -> Mode {
    if manual { Mode::Manual } else { Mode::Auto }
}

/// Directions as links: both directions of a pair are one link.
fn links(cluster: &Cluster, directions: &[(NodeId, NodeId)]) -> Vec<Link> {
    let mut links = Vec::new();
    for (from, to) in directions {
        let both_ways = directions.contains(&(*to, *from));
        if !both_ways || from < to {
            let end = |node: &NodeId| LinkEnd::Node(Word::new(cluster.name(*node)));
            links.push(Link { from: end(from), to: end(to), both_ways });
        }
    }
    links
}

/// The two sides of the partition that cuts exactly these directions, if there is one. A few links are clearer as a list.
fn sides(cluster: &Cluster, directions: &[(NodeId, NodeId)]) -> Option<Vec<Vec<Word>>> {
    let (first, _) = *directions.first().filter(|_| directions.len() > 4)?;
    let affected = cluster.nodes().filter(|node| directions.iter().any(|(from, _)| from == node));
    let (far, near): (Vec<_>, Vec<_>) =
        affected.partition(|node| directions.contains(&(first, *node)));
    let names = |side: Vec<NodeId>| side.iter().map(|it| Word::new(cluster.name(*it))).collect();
    let sides = vec![names(near), names(far)];
    (resolve::between(cluster, &sides).ok()? == directions).then_some(sides)
}
