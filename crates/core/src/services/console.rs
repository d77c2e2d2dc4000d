//! The command lines of etcdctl, kubectl and zkCli, as the lab's console offers them.
//!
//! A typed line is translated into a statement of the scenario language, and only that statement is recorded. In the other
//! direction, a client's transcript is printed in the real tool's syntax. Commands and their output
//! stay in English, as they do in the real tools.

mod call;
mod complete;
mod etcdctl;
mod kubectl;
mod read;
mod zkcli;

use crate::scenario::command::joined;
use crate::scenario::statement::RECIPE;
use crate::services::contract::Service;
use crate::services::layer;
use crate::services::transcript::{Entry, Transcript};
use crate::services::zookeeper::ZooKeeper;
use call::{Call, not_simulated};
use etcdctl::Etcdctl;
use kubectl::KubectlLine;
use quorarium_engine::protocol::cluster::{ClientId, NodeId};
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;
use read::seconds;
use std::any::Any;
use zkcli::ZkCli;

/// The number of transcript entries that are printed, which keeps the cost of a frame constant in a long run.
const SCROLLBACK: usize = 100;

/// A line of the console.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    pub kind: LineKind,
    pub text: String,
    /// A detail that the real tool does not print, such as the server that received a command.
    pub detail: String,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum LineKind {
    Command,
    Output,
    Event,
    Error,
    /// An explanation from the simulator, as opposed to the tool's own output.
    Remark,
}

impl LineKind {
    pub fn line(self, text: impl Into<String>) -> Line {
        Line { kind: self, text: text.into(), detail: String::new() }
    }
}

/// What a typed line asks for.
#[derive(Debug, Default)]
pub struct Plan {
    /// The statement to perform, which is empty if the line only describes the current state.
    pub statement: String,
    /// The client that sends a request, if the statement is one.
    pub client: Option<NodeId>,
    /// The lines that follow the command, unless the statement fails.
    pub lines: Vec<Line>,
}

impl Plan {
    pub fn statement(words: &[&str]) -> Plan {
        Plan { statement: joined(words), ..Plan::default() }
    }

    pub fn print(lines: Vec<Line>) -> Plan {
        Plan { lines, ..Plan::default() }
    }
}

/// Why a line is invalid, and the valid forms that are nearest to it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Rejection {
    pub message: String,
    pub forms: Vec<String>,
}

/// A command's name, and its usage after the name. In the usage, a placeholder is in capitals, and `…` marks a command
/// in a scenario's syntax, which takes any number of words.
pub(crate) type Form = (&'static str, &'static str);

/// The syntax of a command-line tool.
pub(crate) struct Syntax {
    /// The tool's names, any of which may precede a command.
    pub names: &'static [&'static str],
    /// True if the tool reads lines at a prompt of its own, so that a shell splits only those that start with its name.
    pub has_own_prompt: bool,
    pub forms: &'static [Form],
    /// Other names for commands and flags, each with the name that the forms use.
    pub aliases: &'static [(&'static str, &'static str)],
    /// The flag that selects a server, including the separator before its value.
    pub server_flag: &'static str,
    /// The flags that every command accepts, separated by spaces. A flag that takes a value ends in `=`. Most of them only
    /// say how to reach a real server.
    pub global_flags: &'static str,
    /// More such flags, which get a remark because they could change the result of a real command.
    pub ineffective_flags: &'static str,
    /// Real commands and flags that are not simulated, each with the name of the nearest command that is. An entry that
    /// extends the name of its own equivalent describes a further argument.
    pub equivalents: &'static [(&'static str, &'static str)],
    /// The real commands that have no equivalent, separated by commas.
    pub unsimulated: &'static str,
}

/// A command-line tool.
pub(crate) trait Tool {
    fn syntax(&self) -> &'static Syntax;
    /// The transcript of a client that is running.
    fn transcript<'w>(&self, terminal: &Terminal<'w>) -> Option<&'w Transcript>;
    /// Rejects the values of global flags that would change what a command does.
    fn check_global_flags(&self, _call: &Call) -> Result<(), String> {
        Ok(())
    }
    /// True if a command has the name of a form, but arguments that only a scenario's syntax allows.
    fn is_scenario_form(&self, _call: &Call) -> bool {
        false
    }
    /// Translates a command that matches one of the forms.
    fn plan(&self, call: &mut Call, terminal: &Terminal) -> Result<Plan, String>;
    /// Writes a recorded command in the tool's syntax, if the tool has an equivalent.
    fn spell(&self, operation: &Operation) -> Option<String>;
    /// Formats an output of the transcript.
    fn print(&self, output: &dyn Any, terminal: &Terminal) -> Vec<Line>;
    /// The existing values for a placeholder, given the arguments before it.
    fn values(&self, placeholder: &str, before: &[String], terminal: &Terminal) -> Vec<String>;
    /// The likely next commands, best first.
    fn suggest(&self, terminal: &Terminal) -> Vec<String>;
}

/// One client's command line at the current step.
#[derive(Clone, Copy)]
pub struct Terminal<'w> {
    pub world: &'w World,
    pub node: NodeId,
    pub client: ClientId,
    tool: &'static dyn Tool,
}

impl<'w> Terminal<'w> {
    /// The terminals of all clients, with kubectl's first. There are none without a service.
    pub fn all(world: &'w World) -> Vec<Terminal<'w>> {
        let terminal = |client: ClientId| {
            let tool: &dyn Tool = match client {
                ClientId::KUBECTL => &KubectlLine,
                _ if world.protocol().profile().name == ZooKeeper::PROFILE.name => &ZkCli,
                _ => &Etcdctl,
            };
            Some(Terminal { world, node: world.cluster().client(client)?, client, tool })
        };
        let numbered = (1..).map_while(|number| terminal(ClientId(number)));
        terminal(ClientId::KUBECTL).into_iter().chain(numbered).collect()
    }

    /// The same client's terminal in another state.
    pub(crate) fn in_world<'o>(&self, world: &'o World) -> Terminal<'o> {
        Terminal { world, node: self.node, client: self.client, tool: self.tool }
    }

    pub fn name(&self) -> &'w str {
        self.name_of(self.node)
    }

    pub(crate) fn name_of(&self, node: NodeId) -> &'w str {
        self.world.cluster().name(node)
    }

    /// The name of the real tool.
    pub fn tool_name(&self) -> &'static str {
        self.tool.syntax().names[0]
    }

    /// The process on a node that is up.
    pub(crate) fn process<S: Service>(&self, node: NodeId) -> Option<&'w S> {
        layer::process_of(self.world.host(node).process.as_deref()?)
    }

    /// The servers that this client can connect to.
    pub(crate) fn servers(&self) -> Vec<NodeId> {
        self.world.servers(self.client).iter().collect()
    }

    /// Adds the flag that selects a server to a partly typed line, or changes that flag if the line already has it. Returns
    /// `None` if the node is not one of this terminal's servers.
    pub fn addressed_to(&self, server: NodeId, line: &str) -> Option<String> {
        let (tool, flag) = (self.tool_name(), self.tool.syntax().server_flag);
        let name = self.servers().contains(&server).then(|| self.name_of(server))?;
        let command = line.trim_start();
        let (tool, command) = match command.split_once(tool) {
            Some((before, after)) if self.split(before).is_ok_and(|it| it.1.is_empty()) => {
                (&command[..before.len() + tool.len()], after)
            }
            // The tool's name would turn a line of its own prompt into one of the shell.
            _ if self.tool.syntax().has_own_prompt => ("", command),
            _ => (tool, command),
        };
        let command = format!(" {}", command.trim_start());
        let line = match command.split_once(&format!(" {flag}")) {
            Some((before, rest)) => {
                let after = rest.split_once(' ').map_or("", |(_, after)| after);
                format!("{tool}{before} {flag}{name} {after}")
            }
            None => format!("{tool} {flag}{name}{command}"),
        };
        Some(line.trim_start().to_string())
    }

    /// The number of entries in the transcript.
    pub fn entry_count(&self) -> usize {
        self.tool.transcript(self).map_or(0, |it| it.0.len())
    }

    /// The most recent entries with their positions, newest first.
    fn recent(&self) -> Vec<(usize, &'w Entry)> {
        let entries = self.tool.transcript(self).into_iter().flat_map(|it| it.0.iter().rev());
        (0..self.entry_count()).rev().zip(entries).take(SCROLLBACK).collect()
    }

    /// The most recent commands, newest first.
    pub fn operations(&self) -> Vec<&'w Operation> {
        let operation = |(_, entry): (usize, &'w Entry)| match entry {
            Entry::Command(instruction) => Some(&instruction.operation),
            Entry::Output(_) => None,
        };
        self.recent().into_iter().filter_map(operation).collect()
    }

    /// The last entry of the transcript, if it is an output.
    pub(crate) fn last_output(&self) -> Option<&'w dyn Any> {
        match self.tool.transcript(self)?.0.last()? {
            Entry::Output(output) => Some(&**output),
            Entry::Command(_) => None,
        }
    }

    /// The step of the most recent command, or 0 if there is none.
    pub fn last_used(&self) -> u64 {
        self.world.clients().get(self.client).map_or(0, |it| it.sent_in)
    }

    /// True if the last command has no reply yet.
    pub fn is_waiting(&self) -> bool {
        let client = self.world.clients().get(self.client);
        self.entry_count() > 0 && client.is_some_and(|it| it.heard.is_none())
    }

    fn spelled(&self, operation: &Operation) -> String {
        self.tool.spell(operation).unwrap_or_else(|| {
            // The tool would read these words differently if it has a command of the same name.
            let text = operation.to_string();
            let is_taken =
                |it: &Form| text.starts_with(&format!("{} ", it.0)) && !it.1.contains('…');
            if self.tool.syntax().forms.iter().any(is_taken) {
                format!("request {text}")
            } else {
                text
            }
        })
    }

    /// The most recent commands as a user would type them, oldest first.
    pub fn history(&self) -> Vec<String> {
        self.operations().into_iter().rev().map(|it| self.spelled(it)).collect()
    }

    /// The transcript's last lines, each with the position of its entry.
    pub fn lines(&self) -> Vec<(usize, Line)> {
        let mut all = Vec::new();
        for (position, entry) in self.recent().into_iter().rev() {
            let lines = match entry {
                Entry::Command(it) => vec![Line {
                    detail: if self.servers().len() > 1 {
                        format!("→ {}", self.name_of(it.to))
                    } else {
                        String::new()
                    },
                    ..LineKind::Command.line(self.spelled(&it.operation))
                }],
                Entry::Output(output) => self.tool.print(&**output, self),
            };
            all.extend(lines.into_iter().map(|line| (position, line)));
        }
        all
    }

    /// True if the client's most recent recipe command started or used a recipe.
    pub fn runs_recipe(&self) -> bool {
        let mut commands = self.operations().into_iter().map(ToString::to_string);
        commands.find(|it| it.starts_with(RECIPE)).is_some_and(|it| it != "recipe release")
    }

    /// Describes what the client is doing now, unless it is ready for the next command.
    pub fn status(&self) -> Option<String> {
        let (host, name) = (self.world.host(self.node), self.name());
        match &host.process {
            None => Some(tr!("{name} has crashed.", name)),
            Some(_) if host.paused => Some(tr!("{name} is paused.", name)),
            Some(_) if self.is_waiting() => Some(tr!("Waiting for a reply…").to_string()),
            Some(process) if self.runs_recipe() => {
                Some(format!("{name}: {}", process.view(self.world.cluster()).doing))
            }
            Some(_) => None,
        }
    }

    /// Up to three likely next commands.
    pub fn suggestions(&self) -> Vec<String> {
        let host = self.world.host(self.node);
        match &host.process {
            None => vec![format!("restart {}", self.name())],
            Some(_) if host.paused => {
                vec!["sleep 2".to_string(), format!("resume {}", self.name())]
            }
            Some(_) => self.tool.suggest(self).into_iter().take(3).collect(),
        }
    }
}

/// Aligns rows in columns. The cells of a row are separated by tabs.
pub(crate) fn table(rows: &[String]) -> Vec<Line> {
    let width = |column: usize| {
        rows.iter().filter_map(|row| row.split('\t').nth(column)).map(str::len).max().unwrap_or(0)
    };
    let line = |row: &String| {
        let mut text = String::new();
        for (column, cell) in row.split('\t').enumerate() {
            text = text + cell + &" ".repeat(width(column) + 2 - cell.len());
        }
        LineKind::Output.line(text.trim_end())
    };
    rows.iter().map(line).collect()
}
