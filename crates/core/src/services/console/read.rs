//! Checks a typed line, translates it into a statement, and explains what is wrong with it.

use super::call::{listed, not_simulated, slots};
use super::{Call, Form, LineKind, Plan, Rejection, Terminal};
use crate::scenario::command::joined;
use crate::scenario::statement::KUBECTL;
use crate::scenario::word::{did_you_mean, distance};
use crate::services::shell::SHELL_SYNTAX;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::tr;

/// The commands that every terminal has, because they control the simulation.
const COMMON: &[Form] = &[
    ("sleep", "SECONDS"),
    ("crash", "NODE…"),
    ("restart", "NODE…"),
    ("pause", "NODE…"),
    ("resume", "NODE…"),
    ("wipe", "NODE…"),
    ("request", "WORDS…"),
    ("help", "[COMMAND…]"),
];

impl Plan {
    /// True if the statement acts on nodes, as `crash` does.
    pub fn is_fault(&self) -> bool {
        let verb = self.statement.split(' ').next().unwrap_or_default();
        COMMON.contains(&(verb, "NODE…"))
    }
}

/// The longest `sleep`, because the page is unresponsive while it runs.
const SLEEP_MAX: Micros = Micros::from_millis(120_000);

/// The most characters in a line. Even with escapes, its statement then fits in a line of a scenario.
const LINE_MAX: usize = 1_500;

/// Advice in the errors of statements, with its wording for the console.
const ADVICE: &[(&str, &str)] = &[
    ("`run until leader != none`", "`sleep 1`"),
    ("`backup`", "`snapshot save FILE`"),
    (
        ". `restore` rebuilds the whole cluster: write `restart A` for a node, or `heal` for the network",
        "",
    ),
    ("`cluster zookeeper 3`", "the ZooKeeper lab"),
];

impl From<String> for Rejection {
    fn from(message: String) -> Rejection {
        let message = ADVICE.iter().fold(message, |message, (old, new)| message.replace(old, new));
        Rejection { message, forms: Vec::new() }
    }
}

fn usage((name, rest): &Form) -> String {
    format!("{name} {rest}").trim_end().to_string()
}

impl Terminal<'_> {
    pub(super) fn forms(&self) -> Vec<&'static Form> {
        self.tool.syntax().forms.iter().chain(COMMON).collect()
    }

    /// The usage of every command whose name is `name` or starts with the word `name`.
    pub(super) fn usages(&self, name: &str) -> Vec<String> {
        let is_meant = |it: &&Form| it.0 == name || it.0.split(' ').next() == Some(name);
        self.forms().into_iter().filter(is_meant).map(usage).collect()
    }

    /// Translates a typed line.
    pub fn read(&self, line: &str) -> Result<Plan, Rejection> {
        if line.chars().count() > LINE_MAX {
            return Err(tr!(
                "the line is too long: the limit is {most} characters",
                most = LINE_MAX
            )
            .into());
        }
        let (named, words) = self.split(line)?;
        let terminal = named.unwrap_or(*self);
        let call = &mut terminal.call(words);
        let plan = if call.has("-h") || call.has("--help") {
            Ok(terminal.help(call.name))
        } else if call.name.is_empty() {
            terminal.read_other(call, named.is_some())
        } else {
            terminal.read_form(call)
        };
        let mut plan = plan.map_err(|mut rejection| {
            if rejection.forms.is_empty() {
                rejection.forms = terminal.usages(call.name);
            }
            rejection
        })?;
        plan.lines.append(&mut call.remarks);
        Ok(plan)
    }

    /// Reads a line that matches one of the forms.
    fn read_form(&self, call: &mut Call) -> Result<Plan, Rejection> {
        let name = call.name;
        let most = match call.usage.contains('…') {
            true => None,
            false => Some(slots(call.usage).iter().filter(|(flag, _)| flag.is_empty()).count()),
        };
        self.check(call, most)?;
        if name == "request" || self.tool.is_scenario_form(call) {
            let words = call.words(if name == "request" { "" } else { name });
            return self.request(&words, call).map_err(|(_, message)| message.into());
        }
        if let Some(extra) = most.and_then(|most| call.arguments.get(most)) {
            // In `set /a two words`, the last word is no version.
            let fits = |form: &str| !form.ends_with("VERSION") || extra.parse::<i64>().is_ok();
            let is_longer_form = |it: &&(&str, &str)| {
                it.1 == name && it.0.starts_with(&format!("{name} ")) && fits(it.0)
            };
            let longer = self.tool.syntax().equivalents.iter().find(is_longer_form);
            return Err(longer.and_then(|it| self.unsimulated(it.0)).unwrap_or_else(|| {
                tr!("\"{extra}\" is one argument too many. Put quotes around a value that has spaces", extra).into()
            }));
        }
        Ok(match name {
            "help" => self.help(&call.arguments.join(" ")),
            "sleep" => sleep(call.only()?)?,
            _ if COMMON.iter().any(|it| it.0 == name) => Plan::statement(&call.words(name)),
            _ => self.tool.plan(call, self)?,
        })
    }

    /// Checks the flags and the shell's syntax, and chooses the servers. `most` is the number of arguments that the real
    /// command takes, or `None` for a command in a scenario's syntax.
    fn check(&self, call: &mut Call, most: Option<usize>) -> Result<(), Rejection> {
        let (syntax, own) = (self.tool.syntax(), slots(call.usage));
        // A scenario's `to B` selects a server, unless the real tool would read these words as arguments.
        if let [.., to, name] = &call.arguments[..]
            && to == "to"
            && call.arguments.len() > most.unwrap_or(2)
            && self.servers().iter().any(|it| self.name_of(*it) == name)
        {
            call.flags.push((self.server_flag().to_string(), call.arguments.pop()));
            call.arguments.pop();
        }
        // In a scenario's syntax, a word such as `;` or `<` is no operator of the shell.
        for word in call.arguments.iter_mut().filter(|it| most.is_none() && it.len() == 2) {
            if word.ends_with([';', '<', '>']) {
                word.retain(|it| it != SHELL_SYNTAX);
            }
        }
        let is_own = |flag: &str| own.iter().any(|it| it.0 == flag);
        let values = call.flags.iter().filter(|it| is_own(&it.0)).filter_map(|it| it.1.as_ref());
        if let Some(word) = call.arguments.iter().chain(values).find(|it| it.contains(SHELL_SYNTAX))
        {
            return Err(tr!(
                "\"{word}\" has shell syntax, such as a variable or a pipe, which is not simulated. If it is part of a key or a value, put it in single quotes",
                word = word.replace(SHELL_SYNTAX, "")
            ).into());
        }
        for (flag, value) in &call.flags.clone() {
            let is_global =
                listed(flag, syntax.global_flags).is_some() || flag == self.server_flag();
            if listed(flag, syntax.ineffective_flags).is_some() {
                call.remark(tr!("{flag} has no effect in the simulation.", flag));
            } else if !(is_own(flag) || is_global || flag == "--") {
                return Err(self.unknown_flag(call, flag));
            } else if value.is_none() {
                return Err(tr!("{flag} needs a value", flag).into());
            }
        }
        self.tool.check_global_flags(call)?;
        Ok(self.choose_servers(call)?)
    }

    fn unknown_flag(&self, call: &Call, flag: &str) -> Rejection {
        // Real flags differ from ours in more than one letter, unless they are short.
        let is_meant = |it: &&str| it.starts_with("--") && distance(it, flag) <= 1;
        if let Some(meant) =
            slots(call.usage).iter().map(|it| it.0).chain([self.server_flag()]).find(is_meant)
        {
            return (tr!("unsupported flag \"{flag}\"", flag)
                + &format!(", did you mean \"{meant}\"?"))
                .into();
        }
        if flag[1..].starts_with(|it: char| it.is_ascii_digit()) {
            return tr!(
                "\"{flag}\" is read as a flag. To use it as a value, put -- before it",
                flag
            )
            .into();
        }
        let name = format!("{} {flag}", call.name);
        self.unsimulated(&name).unwrap_or_else(|| not_simulated(name.trim_start()).into())
    }

    /// Reads a line that matches none of the tool's forms, but may use a scenario's syntax.
    fn read_other(&self, call: &mut Call, names_tool: bool) -> Result<Plan, Rejection> {
        let checked = self.check(call, None);
        let Some(first) = call.arguments.first() else {
            checked?;
            return match call.servers.is_empty() {
                true if names_tool => Ok(self.help("")),
                true => Ok(Plan::print(Vec::new())),
                false => Err(tr!("a server is chosen for one command at a time: add the command")
                    .to_string()
                    .into()),
            };
        };
        let (words, forms) = (call.words(""), self.usages(first));
        let request = self.request(&words, call);
        if checked.is_ok()
            && let Ok(plan) = request
        {
            return Ok(plan);
        }
        let name = words[..words.len().min(if forms.is_empty() { 1 } else { 2 })].join(" ");
        let mut with_flags = call.flags.iter().map(|(flag, _)| format!("{name} {flag}"));
        if let Some(rejection) =
            with_flags.find_map(|it| self.unsimulated(&it)).or_else(|| self.unsimulated(&name))
        {
            return Err(rejection);
        }
        if first == KUBECTL {
            let message = tr!(
                "This cluster does not run Kubernetes. In the etcd lab, open Scenarios and choose a Kubernetes scenario"
            );
            return Err(message.to_string().into());
        }
        // An unknown flag before a command makes its value look like the command.
        let is_hidden =
            first.contains(SHELL_SYNTAX) || words[1..].iter().any(|it| !self.usages(it).is_empty());
        match request {
            Err((0, _)) if checked.is_ok() || !is_hidden => {}
            Err(_) if !forms.is_empty() => {}
            other => return checked.and_then(|()| other.map_err(|(_, message)| message.into())),
        }
        let name = name.replace(SHELL_SYNTAX, "");
        let names = self.forms().into_iter().flat_map(|it| [Some(it.0), it.0.split(' ').next()]);
        let guess = did_you_mean(&name, names.flatten());
        let forms = match guess.split('"').nth(1) {
            Some(nearest) => self.usages(nearest),
            None if forms.is_empty() => self.usages("help"),
            None => forms,
        };
        Err(Rejection { message: tr!("unknown command \"{name}\"", name) + &guess, forms })
    }

    /// Rejects a real command or flag that is known not to be simulated, and names its nearest equivalent if it has one.
    fn unsimulated(&self, name: &str) -> Option<Rejection> {
        let syntax = self.tool.syntax();
        if syntax.unsimulated.split(',').any(|it| it == name) {
            return Some(not_simulated(name).into());
        }
        let (_, nearest) = syntax.equivalents.iter().find(|it| it.0 == name)?;
        let message = tr!("\"{name}\" is not simulated. The nearest equivalent is:", name);
        Some(Rejection { message, forms: self.usages(nearest) })
    }

    /// Checks a command in a scenario's syntax, and builds the statement that sends it.
    pub(super) fn request(&self, words: &[&str], call: &Call) -> Result<Plan, (usize, String)> {
        if let Some(service) = self.world.protocol().service() {
            service.parse(self.client, words)?;
        }
        let to =
            call.server(self).map_or_else(String::new, |it| format!(" to {}", self.name_of(it)));
        let statement = match self.name() {
            KUBECTL => format!("{KUBECTL} {}{to}", joined(words)),
            client => format!("request {} as {client}{to}", joined(words)),
        };
        Ok(Plan { client: Some(self.node), statement, lines: Vec::new() })
    }

    /// Lists the commands with this name, or all commands if none has it.
    fn help(&self, name: &str) -> Plan {
        let mut usages = self.usages(name);
        if usages.is_empty() {
            usages = self.forms().into_iter().map(usage).collect();
        }
        let mut lines: Vec<_> = usages.into_iter().map(|it| LineKind::Output.line(it)).collect();
        lines.push(LineKind::Remark.line(self.server_advice()));
        Plan::print(lines)
    }
}

/// Reads a duration. A number without a unit is in seconds.
pub(crate) fn seconds(text: &str) -> Result<Micros, String> {
    let duration = format!("{text}s").parse().or_else(|_| text.parse());
    duration.map_err(|_: String| tr!("\"{text}\" is not a number of seconds", text))
}

fn sleep(text: &str) -> Result<Plan, String> {
    match seconds(text)? {
        length if length > SLEEP_MAX => Err(tr!("the longest sleep is {most}", most = SLEEP_MAX)),
        length => Ok(Plan::statement(&["run", &length.to_string()])),
    }
}
