//! kubectl, which sends a request to an API server and prints the response.

use super::api::{Change, Response, Selector, Status, Verb};
use super::informer::api_timeout;
use super::object::{Id, Kind, Object, REPLICAS_MAX, is_name};
use super::rules::*;
use crate::scenario::command::joined;
use crate::services::contract::Text;
use crate::services::etcd::calls::{Calls, take};
use crate::services::etcd::message::Message;
use crate::services::etcd::{Outbox, Process};
use crate::services::transcript::Transcript;
use crate::services::words::{Parsed, Words};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::inspect::Inspect;
use quorarium_engine::protocol::service::{Instruction, Payload};
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::{msg, tr};

const FORMS: &[&str] = &[
    "apply NAME replicas=N",
    "create NAME replicas=N",
    "replace NAME replicas=N [at=VERSION]",
    "scale NAME replicas=N",
    "get pods [NAME|rv=0]",
    "delete NAME or delete pod NAME",
];

/// A request, and what follows if it succeeds.
#[derive(Clone)]
pub(crate) struct Command(pub Verb, pub Then);

#[derive(Clone, Copy)]
pub(crate) enum Then {
    /// It prints this word.
    Print(&'static str),
    /// It prints the objects.
    List,
    /// It sets the Deployment that it has fetched to this many replicas.
    Apply(u64),
}

/// The terminal in which kubectl is run.
#[derive(Clone)]
pub struct Kubectl {
    calls: Calls,
    open: Vec<(u64, (Instruction, Command))>,
    /// The last command, and when it was run.
    pub last: Option<(Instruction, Micros)>,
    /// The output of that command.
    pub printed: Option<CommandOutput>,
    pub(crate) transcript: Transcript,
}

/// What kubectl adds to its transcript: a command's last request, the response, and its short form.
pub(crate) struct Output {
    pub command: Command,
    pub response: Response,
    pub text: String,
}

/// The output of a command.
#[derive(Clone)]
pub struct CommandOutput {
    pub text: String,
    pub is_error: bool,
    pub after: Micros,
}

impl Kubectl {
    pub(crate) fn parse(all: &[&str]) -> Parsed<Payload> {
        let words = &mut Words::new(all);
        let command = match words.form("command", FORMS)? {
            "get" => {
                let kinds = ["deployments", "replicasets", "pods", "nodes", "leases"];
                let kind = Kind::ALL[words.one_of("kind", &kinds)?];
                let verb = if words.is_empty() {
                    Verb::List(Selector::Kind(kind))
                } else if words.take("rv=0") {
                    Verb::ListCached(Selector::Kind(kind))
                } else {
                    Verb::Get(name(kind, words)?)
                };
                Command(verb, Then::List)
            }
            "delete" => {
                let kind = if all.len() > 2 {
                    [Kind::Pod, Kind::Deployment][words.one_of("kind", &["pod", "deployment"])?]
                } else {
                    Kind::Deployment
                };
                Command(
                    Verb::Update(name(kind, words)?, Change::Delete, None),
                    Then::Print("deleted"),
                )
            }
            verb => {
                let id = name(Kind::Deployment, words)?;
                let replicas =
                    words.numbered("replicas=")?.ok_or_else(|| words.wanted("replicas=N"))?;
                if replicas > REPLICAS_MAX {
                    return Err(words
                        .wrong(format!("too many replicas: the simulation allows at most {REPLICAS_MAX} per Deployment")));
                }
                match verb {
                    "apply" => Command(Verb::Get(id), Then::Apply(replicas)),
                    "create" => create(id, replicas),
                    "scale" => Command(
                        Verb::Update(id, Change::Scale(replicas), None),
                        Then::Print("scaled"),
                    ),
                    _ => Command(
                        Verb::Update(id, Change::Scale(replicas), words.numbered("at=")?),
                        Then::Print("replaced"),
                    ),
                }
            }
        };
        words.finish()?;
        Ok(Payload::new(command, joined(all), None))
    }

    pub(crate) fn start(out: &Outbox) -> Kubectl {
        Kubectl {
            calls: Calls::new(out),
            open: Vec::new(),
            last: None,
            printed: None,
            transcript: Transcript::default(),
        }
    }

    pub(crate) fn run(&mut self, instruction: Instruction, out: &mut Outbox) {
        if let Operation::Service(command) = &instruction.operation
            && let Some(command) = command.open::<Command>().cloned()
        {
            self.last = Some((instruction.clone(), out.now()));
            self.printed = None;
            self.transcript.command(&instruction);
            self.ask(instruction, command, out);
        }
    }

    /// True if it waits for the reply to a request about an object.
    pub(super) fn awaits(&self, object: &Id) -> bool {
        self.open.iter().any(|(_, (_, Command(verb, _)))| verb.words().1 == Some(object))
    }

    /// True if it waits for objects that it will print.
    pub(in crate::services::etcd) fn awaits_objects(&self) -> bool {
        self.open.iter().any(|(_, (_, Command(_, then)))| matches!(then, Then::List))
    }

    /// Sends one request to an API server. kubectl never contacts etcd or a node directly.
    fn ask(&mut self, instruction: Instruction, command: Command, out: &mut Outbox) {
        let Command(request, then) = &command;
        let reason = match then {
            Then::Apply(_) => tr!("The apply command first checks whether the object exists"),
            _ => tr!("kubectl talks only to an API server, never to etcd"),
        };
        out.cite(&ASK, facts![server = instruction.to, request = Text(request), reason]);
        self.calls.server = instruction.to;
        let number = self.calls.ask_api(request.clone(), api_timeout(out), out);

        // The command says what follows the reply. For `apply`, the first request is a get, whose
        // result decides whether to create the object or to update it.
        self.open.push((number, (instruction, command)));
    }

    /// Handles the API server's response, and either sends the next request or prints the result.
    fn on_reply(&mut self, number: u64, response: Response, out: &mut Outbox) {
        let Some((instruction, command)) = take(&mut self.open, number) else { return };

        // `apply` has read the object. It creates one that is missing, and updates one that
        // differs.
        if let Command(Verb::Get(id), Then::Apply(replicas)) = &command {
            match &response {
                Err(Status::NotFound) => {
                    return self.ask(instruction, create(id.clone(), *replicas), out);
                }
                Ok(found) if found.items[0].replicas != *replicas => {
                    let update = Verb::Update(id.clone(), Change::Scale(*replicas), None);
                    return self.ask(instruction, Command(update, Then::Print("configured")), out);
                }
                _ => {}
            }
        }

        self.print(&instruction, command, response, out);
    }

    /// Prints the response to a command's last request.
    fn print(
        &mut self,
        instruction: &Instruction,
        command: Command,
        response: Response,
        out: &mut Outbox,
    ) {
        let Command(_, then) = command;
        let text = match (then, &response) {
            (_, Err(status)) => status.to_string(),

            // `apply` gets here only if the object already matched, so it wrote nothing.
            (Then::Apply(_), _) => "unchanged".to_string(),

            // A word such as "created" means only that etcd has stored the desired state. The
            // controllers, the scheduler and the kubelets act on it later.
            (Then::Print(word), _) => word.to_string(),

            (Then::List, Ok(found)) if found.items.is_empty() => "No resources found".to_string(),
            (Then::List, Ok(found)) => {
                found.items.iter().map(|it| row(it)).collect::<Vec<_>>().join(", ")
            }
        };
        out.cite(&PRINT, facts![text, reason = meaning(then, &response)]);
        out.report(instruction, &text);

        // A late response to an earlier command must not pass for the latest command's output.
        if let Some((latest, started)) = &self.last
            && latest.sequence == instruction.sequence
        {
            let is_error = response.is_err();
            let after = out.now().saturating_sub(*started);
            self.printed = Some(CommandOutput { text: text.clone(), is_error, after });
        }
        self.transcript.output(Output { command, response, text });
    }

    pub(crate) fn inspect(&self, see: &mut dyn Inspect) {
        see.group(msg!("On kubectl"));
        see.variable("heard", &self.printed.as_ref().map(|it| Text(&it.text)));
        see.variable("failed", &self.printed.as_ref().is_some_and(|it| it.is_error));
        see.variable("asked", &self.open.last().map(|(_, (_, command))| Text(&command.0)));
    }
}

impl Process for Kubectl {
    fn on_message(&mut self, _from: NodeId, message: Message, out: &mut Outbox) {
        if let Message::ApiReply(number, response) = message {
            self.calls.on_reply(number, false, out);
            self.on_reply(number, response, out);
        }
    }

    fn calls(&mut self) -> Option<&mut Calls> {
        Some(&mut self.calls)
    }
}

/// What the output of a command tells the operator.
fn meaning(then: Then, response: &Response) -> &'static str {
    match (then, response) {
        (Then::Print(_), Ok(_)) => {
            tr!("The API server has acknowledged the write, and kubectl does not wait for any pod")
        }
        (Then::Print(_), Err(Status::Etcd(_) | Status::Unanswered(_))) => {
            tr!("kubectl cannot tell whether the write has taken effect")
        }
        (Then::Apply(_), Ok(_)) => tr!("The object already matches, so there is nothing to write"),
        (Then::List, Ok(_)) => tr!("These are the objects as the API server knows them"),
        (_, Err(_)) => tr!("kubectl does not retry a request that has failed"),
    }
}

fn create(id: Id, replicas: u64) -> Command {
    Command(Verb::Create(Object { replicas, ..Object::new(id) }), Then::Print("created"))
}

fn name(kind: Kind, words: &mut Words) -> Parsed<Id> {
    let name = words.word("a name")?;
    match is_name(name) {
        true => Ok(kind.named(name)),
        false => Err(words.wrong(format!(
            "\"{name}\" is not a valid name: use lowercase letters and digits, with single hyphens between them, as in web or web-2"
        ))),
    }
}

/// An object as `get` prints it.
fn row(object: &Object) -> String {
    let name = &object.id.name;
    match object.id.kind {
        _ if object.is_deleting => format!("{name} Terminating"),
        Kind::Pod if object.is_running && !object.is_ready => format!("{name} Running (not ready)"),
        Kind::Pod | Kind::Node => format!("{name} {}", object.phase()),
        Kind::Lease => format!("{name} {}", object.owner),
        _ => format!("{name} replicas={} at={}", object.replicas, object.version),
    }
}
