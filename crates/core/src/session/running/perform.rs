//! Performs each statement on a single cluster, by turning it into actions of the simulation.

use super::branch_name;
use super::checks::Watched;
use super::wait::Wait;
use crate::scenario::command::CommandText;
use crate::scenario::condition::Condition;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::evaluate::Facts;
use crate::scenario::phrase::{
    CheckVerb, GivenValue, Joins, Link, MessageVerb, NODES_MAX, NodeVerb, Selector,
};
use crate::scenario::statement::{Place, Statement};
use crate::scenario::word::{Mode, Switch, Word, check_name, unknown};
use crate::session::Session;
use crate::session::opening::setup;
use crate::session::resolving::facts::Context;
use crate::session::resolving::resolve::node;
use crate::session::resolving::typed_words::Dictionary;
use crate::session::resolving::{lie, recovery, resolve, tell};
use crate::session::typed_line::READER;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::membership::{AdminRequest, JoinAs};
use quorarium_engine::protocol::quorum_sizes::QuorumKind;
use quorarium_engine::protocol::timers::TimerKind;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::event::Event;
use quorarium_engine::sim::history::AnnotationKind;
use std::cell::Cell;

/// The cost of opening a branch or switching to one, in steps. It copies a world and replays some steps.
const BRANCH_COST: u64 = 100;

impl Session {
    /// Performs one statement.
    pub(in crate::session) fn dispatch(&mut self, statement: &Statement) -> Result<(), Diagnostic> {
        if let Some(both) = Dictionary::of(self.world()).with_second_link(statement) {
            return both.iter().try_for_each(|statement| self.dispatch(statement));
        }

        self.check_writable(statement)?;
        self.spend_on_statement(match statement {
            Statement::Branch { .. } | Statement::Switch { .. } => BRANCH_COST,
            _ => 1,
        })?;
        let statement = &Dictionary::of(self.world()).standard(statement, self.world().leader())?;
        self.branch_name.clear();
        if self.context.history.is_in_the_past() {
            self.branch_name = branch_name::branch_name(self.world(), statement);
        }
        match statement {
            Statement::Annotation(AnnotationKind::Detour, _)
                if self.context.history.current() == 0 =>
            {
                Err(Diagnostic::invalid(
                    "the first branch cannot be a detour: write `branch NAME at STEP` above this line",
                ))
            }
            Statement::Annotation(kind, text) if statement.place() != Place::SetUp => {
                self.check_picture(statement)?;
                self.context.history.annotate(*kind, text);
                Ok(())
            }
            Statement::Check(verb, condition) => self.check(*verb, condition),
            _ if statement.place() == Place::SetUp => {
                let first = statement.to_string();
                let word = first.split(' ').next().unwrap_or_default();
                let word = statement.machine().map_or(word, |_| "set machine");
                Err(Diagnostic::invalid(format!(
                    "`{word}` is a setup statement, so it must come before the first action"
                )))
            }
            _ if statement.place() == Place::Anywhere => self.apply_setting(statement),
            _ => {
                let before = std::mem::take(&mut self.context.cited);
                (self.used, self.handled) = (Vec::new(), 0);
                let outcome = self.perform_action(statement);
                let used = std::mem::take(&mut self.used);
                let nothing_happened = outcome.is_err() && self.handled == 0;
                self.context.cited = if nothing_happened { before } else { used };
                outcome
            }
        }
    }

    /// Applies a setting, which does not count as an event.
    fn apply_setting(&mut self, statement: &Statement) -> Result<(), Diagnostic> {
        let world = self.world();
        let actions = match statement {
            Statement::Set { option, value } => {
                setup::check_sense(world.protocol(), option)?;
                setup::check_option(world.settings().iter().map(|(spec, _)| spec), option)?;
                let action = Action::Set { option: option.text.clone(), value: value.text.clone() };
                world.check(&action).map_err(|message| value.error(message))?;
                vec![action]
            }
            Statement::SetLocal(option, value) => {
                resolve::locals(world.cluster(), world.settings(), option, value)?
                    .into_iter()
                    .map(Action::SetLocal)
                    .collect()
            }
            Statement::Experiment(..) => return Err(Diagnostic::invalid(setup::AN_EXPERIMENT)),
            Statement::SetClock { node: whose, rate } => {
                vec![Action::Clock(node(world.cluster(), whose)?, rate.get())]
            }
            Statement::Rule(switch, word) => {
                let rules = setup::switchable(world.protocol().profile().rules, *switch, word)?;
                rules.into_iter().map(|rule| Action::Rule(rule, *switch == Switch::On)).collect()
            }
            Statement::Timers(mode) => vec![Action::TimersManual(*mode == Mode::Manual)],
            Statement::Network(mode) => vec![Action::NetworkManual(*mode == Mode::Manual)],
            _ => Vec::new(),
        };
        actions.into_iter().try_for_each(|action| self.act(action))
    }

    fn perform_action(&mut self, statement: &Statement) -> Result<(), Diagnostic> {
        resolve::check_workload(self.world(), statement)?;
        if let Statement::RunUntil { condition, .. } = statement {
            self.context.ask(condition);
        }
        if let Some(wait) = Wait::of(statement, self.now()) {
            return wait.finish(self);
        }
        match statement {
            Statement::Message(verb, selector) => self.messages(selector, |number| match verb {
                MessageVerb::Deliver => Action::Deliver(number),
                MessageVerb::Drop => Action::Drop(number),
                MessageVerb::Duplicate => Action::Duplicate(number),
                MessageVerb::Hold => Action::Hold(number),
                MessageVerb::Release => Action::Release(number),
            }),
            Statement::Delay { messages, by } => {
                self.messages(messages, |number| Action::Delay(number, *by))
            }
            Statement::Change { messages, field, value } => self.change(messages, field, value),
            Statement::Settle => self.settle(),
            Statement::Timeout { node, timer } => self.timeout(node, timer.as_ref()),
            Statement::Node(verb, word) => self.node_action(*verb, word),
            Statement::Cut(links) => {
                let directions = resolve::directions(self.world().cluster(), links)?;
                self.cut(directions)
            }
            Statement::Heal(links) => self.heal(links),
            Statement::Partition(groups) => {
                let directions = resolve::between(self.world().cluster(), groups)?;
                self.cut(directions)
            }
            Statement::Request { command, client, to } => {
                self.send(command, client.as_ref(), to.as_ref())
            }
            Statement::Retry(client) => self.retry(client),
            Statement::Propose { proposer, value, round } => {
                let proposer = node(self.world().cluster(), proposer)?;
                self.act(Action::Propose {
                    proposer,
                    value: resolve::proposed(value)?,
                    round: *round,
                })
            }
            Statement::Elect { leader, followers } => {
                let named = |word: &Word| node(self.world().cluster(), word);
                let followers = followers.iter().map(named).collect::<Result<_, _>>()?;
                self.act(Action::Elect { leader: named(leader)?, followers })
            }
            Statement::Branch { name, at } => {
                self.context.history.branch(&name.text, *at).map_err(Diagnostic::impossible)
            }
            Statement::Switch { name, at } => {
                self.context.history.switch(&name.text, *at).map_err(Diagnostic::impossible)
            }
            Statement::Add { .. } | Statement::Reconfigure(_) | Statement::Transfer(_) => {
                self.administer(statement, None)
            }
            Statement::Addressed { request, to } => self.administer(request, Some(to)),
            Statement::Disk(disk) => self.act(recovery::action(self.world(), disk)?),
            Statement::Tell { to, from, kind, fields } => {
                self.act(tell::action(self.world(), [to, from, kind], fields)?)
            }
            Statement::MultiRaft(..) | Statement::In { .. } => {
                Err(Diagnostic::invalid(setup::MULTI_RAFT))
            }
            other => unreachable!("{other} is not an action"),
        }
    }

    /// Sends an operator's request to the named node, or to the current leader.
    fn administer(&mut self, statement: &Statement, to: Option<&Word>) -> Result<(), Diagnostic> {
        let named = |word: &Word| node(self.world().cluster(), word);
        let (request, started) = match statement {
            Statement::Add { server, joins } => {
                let (servers, started) = self.servers(std::slice::from_ref(server))?;
                let joins = match joins {
                    None => JoinAs::Member,
                    Some(Joins::Learner) => JoinAs::Learner,
                    Some(Joins::Voter) => JoinAs::Voter,
                };
                (AdminRequest::Add(servers.iter().next().unwrap_or_default(), joins), started)
            }
            Statement::Reconfigure(words) => {
                let (voters, started) = self.servers(words)?;
                (AdminRequest::Reconfigure(voters), started)
            }
            Statement::Node(NodeVerb::Promote, word) => {
                (AdminRequest::Promote(named(word)?), Vec::new())
            }
            Statement::Node(NodeVerb::Remove, word) => {
                (AdminRequest::Remove(named(word)?), Vec::new())
            }
            Statement::Transfer(word) => (AdminRequest::Transfer(named(word)?), Vec::new()),
            _ => return Err(Diagnostic::invalid("expected a membership change or a transfer")),
        };
        let to = to.map_or_else(|| self.leader_to_ask(), named)?;
        self.act(Action::Admin { request, to, started })
    }

    /// The current leader, or an error that says how to get one.
    fn leader_to_ask(&self) -> Result<NodeId, Diagnostic> {
        let (world, members) = (self.world(), self.world().membership());
        // The world has a better error for a protocol that takes no such requests.
        if world.leader().is_some() || !world.protocol().profile().is_administered {
            return Ok(world.leader().unwrap_or_default());
        }
        let voters = members.all_voters();
        let up: NodeSet =
            voters.iter().filter(|node| world.host(*node).process.is_some()).collect();
        let survivor = up.iter().chain(voters.iter()).next().unwrap_or_default();
        let message = match members.has_quorum(QuorumKind::Election, up) {
            true => "this action needs a leader, but there is none: use `run until leader != none` first".to_string(),
            false => format!(
                "this action needs a leader, but too many members are down to elect one: restart a quorum of them first or, if they are permanently lost, use `restart {} force-new-cluster`",
                world.cluster().name(survivor)
            ),
        };
        Err(Diagnostic::impossible(message))
    }

    /// The servers with these names, and the names of those that must be started first.
    fn servers(&self, words: &[Word]) -> Result<(NodeSet, Vec<String>), Diagnostic> {
        let mut cluster = self.world().cluster().clone();
        let size = cluster.size();
        for word in words.iter().filter(|word| self.world().cluster().node(&word.text).is_none()) {
            if cluster.running(None).len() >= usize::from(NODES_MAX) {
                let message = format!("cannot start another node: the limit is {NODES_MAX} nodes");
                return Err(word.error(message));
            }
            check_name(&word.text).map_err(|message| word.error(message))?;
            cluster.join(word.text.clone());
        }
        let servers = words.iter().map(|word| node(&cluster, word)).collect::<Result<_, _>>()?;
        Ok((servers, cluster.names()[size..].to_vec()))
    }

    fn node_action(&mut self, verb: NodeVerb, word: &Word) -> Result<(), Diagnostic> {
        let node = node(self.world().cluster(), word);
        self.act(match verb {
            NodeVerb::Crash => Action::Crash(node?),
            NodeVerb::Restart => Action::Restart(node?),
            NodeVerb::Wipe => Action::Wipe(node?),
            NodeVerb::Pause => Action::Pause(node?),
            NodeVerb::Resume => Action::Resume(node?),
            NodeVerb::Sync => Action::Sync(node?),
            NodeVerb::Heartbeat => return self.timeout(word, Some(&Word::new("heartbeat"))),
            NodeVerb::Isolate => return self.cut(resolve::around(self.world(), node?)),
            NodeVerb::Promote | NodeVerb::Remove => {
                return self.administer(&Statement::Node(verb, word.clone()), None);
            }
            NodeVerb::Snapshot => Action::Snapshot(node?),
            NodeVerb::Byzantine => Action::Byzantine(node?),
        })
    }

    /// Performs an action. An impossible action leaves the session unchanged.
    pub(crate) fn act(&mut self, action: Action) -> Result<(), Diagnostic> {
        let cost = self.event_cost(true);
        if action.is_event() {
            self.check_room()?;
            self.spend_on_event()?;
            self.check_answered(Some(&action))?;
        }
        match self
            .context
            .history
            .perform_as(action, &self.branch_name)
            .map_err(Diagnostic::impossible)?
        {
            Some(event) => {
                self.capacity.fill(cost);
                self.after_event(&event)
            }
            None => Ok(()),
        }
    }

    /// Makes `cited` refer to this event, and checks the goals and the watchers.
    pub(in crate::session) fn after_event(&mut self, event: &Event) -> Result<(), Diagnostic> {
        self.handled += 1;
        self.context.cited.clear();
        for rule in event.citations.iter().map(|citation| citation.rule) {
            for list in [&mut self.context.cited, &mut self.used] {
                if !list.iter().any(|known| std::ptr::eq(*known, rule)) {
                    list.push(rule);
                }
            }
        }
        self.checks.update(&self.context, self.failed_checks.as_mut())
    }

    fn check(&mut self, verb: CheckVerb, condition: &Condition) -> Result<(), Diagnostic> {
        if verb == CheckVerb::Expect {
            return self.checks.add(verb, condition, &self.context);
        }
        // For a watcher, `cited` refers to the event just handled, and a new watcher has not seen one yet.
        let cited = std::mem::take(&mut self.context.cited);
        self.context.ask(condition);
        let outcome = self.checks.add(verb, condition, &self.context);
        self.context.cited = cited;
        outcome
    }

    /// Applies an action to each selected message, in order of number. With `all`, it skips messages that an earlier
    /// action has removed.
    fn messages(
        &mut self,
        selector: &Selector,
        action: impl Fn(u64) -> Action,
    ) -> Result<(), Diagnostic> {
        let mut numbers = resolve::messages(self.world(), selector)?;
        // A held message stays the oldest on its link, and would hide the others from these two verbs.
        if let Selector::Link { link, kind, all: false } = selector
            && matches!(action(numbers[0]), Action::Hold(_) | Action::Release(_))
        {
            let every = Selector::Link { link: link.clone(), kind: kind.clone(), all: true };
            let world = self.world();
            let is_waiting = |number: &u64| {
                let mut packets = world.in_flight().iter();
                packets.any(|packet| packet.number == *number && world.is_held(packet))
            };

            // A message that is still moving is held before one that waits behind a held message.
            let matching = resolve::messages(world, &every)?.into_iter();
            let possible = matching.filter(|number| world.check(&action(*number)).is_ok());
            numbers[0] = possible.min_by_key(is_waiting).unwrap_or(numbers[0]);
        }

        let all = matches!(selector, Selector::All | Selector::Link { all: true, .. });
        for number in numbers {
            let action = action(number);
            if all && self.world().check(&action).is_err() {
                continue;
            }
            self.act(action)?;
        }
        Ok(())
    }

    /// Changes the selected messages. With `all`, it skips those that cannot be changed, unless that is all of them.
    fn change(
        &mut self,
        selector: &Selector,
        field: &Word,
        value: &GivenValue,
    ) -> Result<(), Diagnostic> {
        let lie = Box::new(lie::read(self.world().protocol(), field, value));
        let change = |number| Action::Change(number, lie.clone());
        let numbers = resolve::messages(self.world(), selector)?;
        let is_possible = |number: &&u64| self.world().check(&change(**number)).is_ok();
        match (numbers.iter().find(is_possible), numbers.first()) {
            (None, Some(first)) => self.act(change(*first)),
            _ => self.messages(selector, change),
        }
    }

    fn timeout(&mut self, word: &Word, timer: Option<&Word>) -> Result<(), Diagnostic> {
        let protocol = self.world().protocol();
        let node = node(self.world().cluster(), word)?;
        let timers: Vec<&str> =
            (0..protocol.timer_count()).map(|index| protocol.timer(index).name).collect();
        let title = protocol.profile().title;
        if timers.is_empty() {
            return Err(word.error(format!("{title} has no timers")));
        }
        let index = match timer {
            // Nodes with different member roles have different timers.
            None if self.world().cluster().role(node).is_some() => {
                let is_set = |index: &usize| self.world().host(node).timers[*index].is_some();
                let waits = |index: &usize| self.world().timer_kind(*index) != TimerKind::Heartbeat;
                (0..timers.len()).filter(waits).find(is_set)
            }
            None => Some(0),
            Some(timer) => timers.iter().position(|known| *known == timer.text),
        };
        match (index, timer) {
            (None, Some(timer)) => {
                let message = unknown("timer", &timer.text, &timers);
                // `heartbeat A` names its timer by its own first word.
                let at = if timer.column == 0 { word } else { timer };
                Err(at.error(message))
            }
            (index, _) => self.act(Action::Fire(node, index.unwrap_or_default())),
        }
    }

    fn cut(&mut self, directions: Vec<(NodeId, NodeId)>) -> Result<(), Diagnostic> {
        if directions.is_empty() {
            return Err(Diagnostic::impossible("there is no link between these groups to cut"));
        }
        self.act(Action::Cut(directions))
    }

    /// Heals the listed links, or all links. The list may include links that are not cut, because `heal B-*` is
    /// recorded as a list of all of B's links.
    fn heal(&mut self, links: &[Link]) -> Result<(), Diagnostic> {
        let cuts: Vec<_> = self.world().links().cuts().collect();
        if links.is_empty() {
            return self.act(Action::Heal(cuts));
        }
        let directions = resolve::directions(self.world().cluster(), links)?;
        match links {
            [link] if !directions.iter().any(|it| cuts.contains(it)) => {
                Err(Diagnostic::impossible(format!("{link} is not cut")))
            }
            _ => self.act(Action::Heal(directions)),
        }
    }

    /// Sends a client's request to the named node, or to the current leader.
    fn send(
        &mut self,
        command: &CommandText,
        client: Option<&Word>,
        to: Option<&Word>,
    ) -> Result<(), Diagnostic> {
        let world = self.world();
        let client = client
            .map_or(Ok(resolve::USUAL_CLIENT), |word| resolve::client(world.cluster(), word))?;
        let operation = resolve::operation(world, client, command)?;
        let to = match to {
            Some(word) => node(world.cluster(), word),
            None if !world.coordinators().is_empty() => Ok(resolve::holder_of_key(world, &operation)),
            None => world.usual_server(client).ok_or_else(|| {
                let first = world.cluster().names().first().map_or("A", String::as_str);
                let leader = world.protocol().profile().words.leader;
                Diagnostic::impossible(format!(
                    "there is no {leader}, so name the node that receives the request: request … to {first}"
                ))
            }),
        }?;
        self.act(Action::Request { client, operation, to })
    }

    /// Retries a client's request at the current leader or, if there is none, at the node that the client last tried or
    /// was redirected to.
    fn retry(&mut self, word: &Word) -> Result<(), Diagnostic> {
        let client = resolve::client(self.world().cluster(), word)?;
        self.act(Action::Retry { client, to: self.world().retry_target(client) })
    }
}

impl Watched for Context {
    fn question_step(&self) -> Option<&Cell<u64>> {
        Some(&self.asked_at)
    }

    fn facts(&self) -> &dyn Facts {
        (READER.expect().facts)(self)
    }

    fn describe_violation(&self, verb: CheckVerb, condition: &Condition) -> String {
        format!("`{verb} {condition}` was violated at step {}", self.world().steps())
    }
}
