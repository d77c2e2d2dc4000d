//! A running node: it turns each input into a question for its code, and the answer into effects on the world.

use super::answer::{Act, Answer, AnswerChecker};
use super::disk::Saved;
use super::figure_2::Server;
use super::json::{Object, intern, quoted};
use super::message::Letter;
use super::protocol::{CHECK_DISKS, Custom};
use super::{command, telling};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::code::Fault;
use quorarium_engine::protocol::command::{Command, Origin, Reply};
use quorarium_engine::protocol::consequence::Overwrite;
use quorarium_engine::protocol::erased::{AnyMessage, AnyNode, AnyStable, Step};
use quorarium_engine::protocol::outbox::{Effect, When};
use quorarium_engine::protocol::shared_vec::SharedVec;
use quorarium_engine::sim::world::World;
use std::any::Any;
use std::rc::Rc;

/// The error that stopped a node, if any did.
pub fn fault_of(world: &World) -> Option<Fault> {
    let mut nodes = world.cluster().nodes();
    nodes.find_map(|node| Node::of(world.host(node).process.as_deref()?)?.fault.as_deref().cloned())
}

/// What makes a node take a step.
pub enum Cause<'a> {
    Start(&'a Saved),
    Timer(&'static str),
    Message(NodeId, &'a Letter),
    Request(Command),
}

#[derive(Clone)]
pub struct Node {
    pub state: Object,
    /// The variables of Figure 2, if the node is a Raft that has started without an error.
    pub raft: Option<Rc<Server>>,
    /// The state's `role`, if it has one.
    pub role: Option<&'static str>,
    /// The value that it last saved, which its disk may not hold yet.
    pub saved: Saved,
    /// The error that stopped it. A stopped node ignores all inputs.
    pub fault: Option<Rc<Fault>>,
    /// True if the option `check-disks` was on in its last step.
    pub checks_disks: bool,
    /// True if it only repeats the events of a trace.
    pub is_traced: bool,
    /// The step in which it started, which tells it from the process that it replaced.
    pub started_in: u64,
    /// The commands that clients have sent to it since then.
    pub received: SharedVec<Command>,
    /// The commands that it has applied since then, without no-ops.
    pub applied: SharedVec<Command>,
    /// The log index of the last of them.
    applied_index: u64,
}

impl Node {
    pub fn of(node: &dyn AnyNode) -> Option<&Node> {
        (node as &dyn Any).downcast_ref()
    }

    pub fn start(protocol: &Custom, saved: &Saved, step: &mut Step) -> Node {
        let mut node = Node {
            state: Object::default(),
            raft: None,
            role: None,
            saved: saved.clone(),
            fault: None,
            checks_disks: false,
            is_traced: protocol.is_trace,
            started_in: step.number,
            received: SharedVec::new(),
            applied: SharedVec::new(),
            applied_index: 0,
        };
        node.step(protocol, &Cause::Start(saved), step);
        node
    }

    pub fn step(&mut self, protocol: &Custom, cause: &Cause, step: &mut Step) {
        if self.fault.is_some() {
            return telling::stopped(step);
        }
        self.checks_disks = protocol.is_raft && step.environment.settings.is_on(&CHECK_DISKS);
        if let Cause::Request(command) = cause {
            self.received.push(command.clone());
        }
        // Only a traced answer has the line of a faulty call.
        let answer = self.ask(protocol, cause, step, step.telling).map_err(|fault| match fault {
            Fault { line: None, is_repeatable: true, .. } if !step.telling => {
                self.ask(protocol, cause, step, true).err().unwrap_or(fault)
            }
            _ => fault,
        });
        match answer {
            Ok(answer) => {
                telling::step(self, cause, &answer, protocol.timers, step);
                self.adopt(protocol, cause, answer, step);
            }
            Err(fault) => {
                telling::fault(cause, &fault, step);
                step.effects.extend((0..protocol.timers.len()).map(Effect::CancelTimer));
                self.fault = Some(Rc::new(fault));
            }
        }
    }

    fn ask(
        &self,
        protocol: &Custom,
        cause: &Cause,
        step: &Step,
        traces: bool,
    ) -> Result<Answer, Fault> {
        let Some(code) = step.code else {
            return Err(Fault::new("This run has no code for its nodes.", None));
        };
        let answer = code.0.step(&self.question(cause, step, traces))?;
        AnswerChecker { protocol, step, before: (&self.state, self.raft.as_deref()) }.read(&answer)
    }

    fn question(&self, cause: &Cause, step: &Step, traces: bool) -> String {
        let cluster = &step.environment.cluster;
        let name = |node| quoted(cluster.name(node));
        let input = match cause {
            Cause::Start(saved) => format!(r#""start","saved":{}"#, saved.text()),
            Cause::Timer(timer) => format!(r#""timer","timer":"{timer}""#),
            Cause::Message(from, letter) => {
                format!(r#""message","from":{},"message":{}"#, name(*from), letter.body.text())
            }
            Cause::Request(it) => format!(r#""request","command":{}"#, command::to_json(it)),
        };
        format!(
            r#"{{"id":{},"peers":[{}],"state":{},"input":{{"kind":{input}}}{}}}"#,
            name(step.me),
            cluster.others(step.me).map(name).collect::<Vec<_>>().join(","),
            self.state.text(),
            if traces { r#","trace":true"# } else { "" }
        )
    }

    /// Takes over the answer's state, and performs its calls.
    fn adopt(&mut self, protocol: &Custom, cause: &Cause, answer: Answer, step: &mut Step) {
        if let (Cause::Message(from, _), Some(old), Some(new)) = (cause, &self.raft, &answer.raft) {
            step.effects.extend(overwrite(step.me, *from, old, new));
        }
        if answer.state.get("role") != self.state.get("role") {
            self.role = answer.state.string("role").map(|role| intern(&role));
        }
        (self.state, self.raft) = (answer.state, answer.raft.map(Rc::new));
        for (act, _) in answer.calls {
            let effect = match act {
                Act::Save(saved) if saved.text() != self.saved.text() => {
                    step.last_write.0 += 1;
                    self.saved = saved.clone();
                    Effect::Write { write: step.last_write, saved: AnyStable::new(saved) }
                }
                Act::Send(to, letter) => {
                    Effect::Send { to, letter: AnyMessage::new(letter), when: When::AfterWrite }
                }
                Act::SetTimer(timer, asked) => {
                    let after = protocol.timer_lengths(timer, asked, &step.environment.settings);
                    Effect::SetTimer { timer, after }
                }
                Act::CancelTimer(timer) => Effect::CancelTimer(timer),
                Act::Apply { command, answers } if !command.is_internal() => {
                    self.applied.push(command.clone());
                    let origin = self.origin_of_next(&command);
                    Effect::Apply { origin, command, answer: answers, sessions: true }
                }
                Act::Redirect(call, leader) => {
                    let reply = Reply::NotLeader(leader);
                    Effect::Reply { client: call.client, sequence: call.sequence, reply }
                }
                Act::Save(_) | Act::Apply { .. } | Act::Note(_) => continue,
            };
            step.effects.push(effect);
        }
    }

    /// The term and index of the command that is applied next. Outside Raft, commands are simply numbered.
    fn origin_of_next(&mut self, command: &Command) -> Origin {
        let next = self.applied_index + 1;
        let in_log = self.raft.as_ref().and_then(|server| {
            let log = &server.stable.log;
            let index = (next..=log.last_index())
                .find(|at| log.get(*at).is_some_and(|it| it.command == *command))?;
            Some(Origin { epoch: log.term(index)?, counter: index })
        });
        let origin = in_log.unwrap_or(Origin { epoch: 0, counter: next });
        self.applied_index = origin.counter;
        origin
    }
}

/// Tells the observers about the entries that a message made the node remove, so that the picture marks them.
fn overwrite(me: NodeId, from: NodeId, old: &Server, new: &Server) -> Option<Effect> {
    let (old, new) = (&old.stable.log, &new.stable.log);
    if old.is_prefix_of(new) {
        return None;
    }
    let first = (1..=old.last_index()).find(|index| old.get(*index) != new.get(*index))?;
    let overwrite = Overwrite::new(me, from, &telling::STEP, old.lost_from(first));
    let is_truncation = new.get(first).is_none();
    Some(Effect::NoteOverwrite(Box::new(Overwrite { is_truncation, ..overwrite })))
}
