//! Takes a line apart: the tool that it addresses, its command, its arguments, its flags and its servers.

use super::{Form, Line, LineKind, Plan, Terminal};
use crate::scenario::word::unknown;
use crate::services::shell::{self, SHELL_SYNTAX};
use crate::services::words::without_usage;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::translation::tr;

/// A command with its arguments and flags.
#[derive(Default)]
pub(crate) struct Call {
    /// The name of the command's form. It is empty if there is none, and then the arguments are all words except flags.
    pub name: &'static str,
    pub(super) usage: &'static str,
    pub arguments: Vec<String>,
    /// Each flag with its value, which is `true` for a switch, and `None` if it is missing.
    pub(super) flags: Vec<(String, Option<String>)>,
    /// The servers that the user named.
    pub servers: Vec<NodeId>,
    /// The lines that say how the simulation differs from the real tool for this call.
    pub(super) remarks: Vec<Line>,
}

impl Call {
    /// The values of a flag that can be repeated.
    pub fn values(&self, flag: &str) -> Vec<&str> {
        self.flags.iter().filter(|it| it.0 == flag).filter_map(|it| it.1.as_deref()).collect()
    }

    /// The last value of a flag.
    pub fn value(&self, flag: &str) -> Option<&str> {
        self.values(flag).pop()
    }

    /// True if a switch is on.
    pub fn has(&self, flag: &str) -> bool {
        self.value(flag) == Some(ON)
    }

    pub fn remark(&mut self, text: impl Into<String>) {
        self.remarks.push(LineKind::Remark.line(text));
    }

    /// The only argument.
    pub fn only(&self) -> Result<&str, String> {
        match &self.arguments[..] {
            [only] => Ok(only),
            _ => Err(tr!("{command} takes exactly one argument", command = self.name)),
        }
    }

    /// The server that gets the request. A real client also skips the servers in its list that are down.
    pub fn server(&self, terminal: &Terminal) -> Option<NodeId> {
        self.servers.iter().copied().min_by_key(|it| terminal.world.host(*it).process.is_none())
    }

    /// The request that consists of these words in a scenario's syntax. Empty options are left out.
    pub fn request(
        &self,
        words: &[&str],
        options: &[&str],
        terminal: &Terminal,
    ) -> Result<Plan, String> {
        let mut words = words.to_vec();
        words.extend(options.iter().filter(|it| !it.is_empty()));
        // The error of a scenario ends with the scenario's syntax, but the console shows the tool's.
        terminal.request(&words, self).map_err(|(_, error)| without_usage(&error).to_string())
    }

    /// The arguments, after a verb.
    pub fn words<'a>(&'a self, verb: &'a str) -> Vec<&'a str> {
        verb.split_whitespace().chain(self.arguments.iter().map(String::as_str)).collect()
    }

    /// A flag's value as a scenario's option, such as `rev=3`. It is empty if the flag is absent.
    pub fn option(&self, flag: &str, option: &str) -> String {
        self.value(flag).map_or_else(String::new, |value| format!("{option}={value}"))
    }

    /// The scenario's word for a switch. It is empty if the switch is off.
    pub fn switch(&self, flag: &str, word: &'static str) -> &'static str {
        if self.has(flag) { word } else { "" }
    }
}

/// The value of a switch that is on.
const ON: &str = "true";

pub(crate) fn not_simulated(name: &str) -> String {
    tr!("\"{name}\" is not simulated", name = name.replace(SHELL_SYNTAX, ""))
}

/// The flags and the arguments of a usage, each with its placeholder. An argument has no flag, and a switch has no placeholder.
pub(super) fn slots(usage: &'static str) -> Vec<(&'static str, &'static str)> {
    let bare = |token: &'static str| token.trim_matches(['[', ']']);
    let (mut all, mut tokens) = (Vec::new(), usage.split_whitespace());
    while let Some(token) = tokens.next() {
        all.push(match bare(token).split_once('=') {
            _ if !bare(token).starts_with('-') => ("", bare(token)),
            Some(slot) => slot,
            None if token.ends_with(']') => (bare(token), ""),
            None => (bare(token), tokens.next().map_or("", bare)),
        });
    }
    all
}

/// Finds a flag in a list such as `--debug --cert=`, and returns whether it takes a value.
pub(super) fn listed(flag: &str, list: &str) -> Option<bool> {
    list.split(' ').find(|it| it.trim_end_matches('=') == flag).map(|it| it.ends_with('='))
}

/// The flag for a variable such as `ETCDCTL_CACERT=ca.crt`, or `None` if the word sets no variable. `ETCDCTL_API=3` is the
/// default, so its flag is empty.
fn flag_of_variable(word: &str) -> Option<Result<String, String>> {
    let (name, value) = word.split_once('=')?;
    let is_name = name.len() > 1
        && name.starts_with(char::is_alphabetic)
        && name.bytes().all(|it| matches!(it, b'A'..=b'Z' | b'0'..=b'9' | b'_'));
    is_name.then(|| match name.strip_prefix("ETCDCTL_") {
        Some("API") if value == "3" => Ok(String::new()),
        Some("API") | None => Err(not_simulated(word)),
        Some(flag) => Ok(format!("--{}={value}", flag.to_ascii_lowercase().replace('_', "-"))),
    })
}

impl<'w> Terminal<'w> {
    /// The terminal that runs a tool, which may be named by its path.
    fn running(&self, program: &str) -> Option<Terminal<'w>> {
        let name = program.rsplit('/').next().filter(|_| !program.contains('='))?;
        let mut all = [*self].into_iter().chain(Terminal::all(self.world));
        all.find(|it| it.tool.syntax().names.contains(&name))
    }

    /// Splits a line, and removes what precedes the command: a prompt, variables and the tool's name. Returns the terminal that
    /// runs the tool, if the line names one.
    pub(super) fn split(&self, line: &str) -> Result<(Option<Terminal<'w>>, Vec<String>), String> {
        let line = shell::without_prompt(line);
        let first = line.split_whitespace().next().unwrap_or_default();
        if self.tool.syntax().has_own_prompt && first != "sudo" && self.running(first).is_none() {
            return Ok((None, shell::as_zkcli(line)?));
        }
        let (mut words, mut at) = (shell::as_shell(line)?, 0);
        while let Some(word) = words.get(at) {
            let is_prefix = matches!(&**word, "sudo" | "env" | "export");
            match flag_of_variable(word).transpose()? {
                None if !is_prefix => break,
                Some(flag) if !flag.is_empty() => (words[at], at) = (flag, at + 1),
                _ => drop(words.remove(at)),
            }
        }
        let named = words.get(at).and_then(|it| self.running(it));
        words.drain(at..at + usize::from(named.is_some()));
        Ok((named, words))
    }

    fn standard<'a>(&self, word: &'a str) -> &'a str {
        self.tool.syntax().aliases.iter().find(|it| it.0 == word).map_or(word, |it| it.1)
    }

    pub(super) fn server_flag(&self) -> &'static str {
        self.tool.syntax().server_flag.trim_end_matches(['=', ' '])
    }

    /// Whether a flag takes a value, or `None` if no command has that flag.
    fn takes_value(&self, flag: &str) -> Option<bool> {
        let (syntax, flag) = (self.tool.syntax(), self.standard(flag));
        let forms = syntax.forms.iter().filter(|form| form.1.contains(flag));
        let mut slots = forms.flat_map(|form| slots(form.1));
        let in_form = slots.find(|it| it.0 == flag).map(|it| !it.1.is_empty());
        let lists = [syntax.global_flags, syntax.ineffective_flags, "-h --help"];
        let in_list = || lists.into_iter().find_map(|list| listed(flag, list));
        in_form.or_else(in_list).or((flag == self.server_flag()).then_some(true))
    }

    /// Separates the flags, which may stand anywhere, from the command and its arguments. Nothing is checked yet.
    pub(super) fn call(&self, mut words: Vec<String>) -> Call {
        let mut call = Call::default();
        while !words.is_empty() {
            let word = words.remove(0);
            if word.len() < 2 || !word.starts_with('-') {
                call.arguments.push(word);
                continue;
            }
            let (mut flag, mut value) =
                word.split_once('=').map_or((&*word, None), |(flag, value)| (flag, Some(value)));
            // A short flag can be followed by its value or by more short flags, as in `-v3` and `-es`.
            if self.takes_value(flag).is_none()
                && let Some((short, rest)) = word.split_at_checked(2)
                && let Some(takes_value) = self.takes_value(short)
            {
                (flag, value) = (short, takes_value.then_some(rest));
                words.splice(..0, (!takes_value).then(|| format!("-{rest}")));
            }
            let value = match (self.takes_value(flag), value) {
                (Some(true), None) => (!words.is_empty()).then(|| words.remove(0)),
                (Some(true), value) => value.map(str::to_string),
                (_, None | Some("1" | "t" | "T" | "true" | "True" | "TRUE")) => {
                    Some(ON.to_string())
                }
                (_, Some("0" | "f" | "F" | "false" | "False" | "FALSE")) => Some(String::new()),
                // This is an unknown flag, because a switch has no other values.
                (Some(false), _) => {
                    flag = &word;
                    None
                }
                (None, _) => None,
            };
            if flag == "--" {
                call.arguments.append(&mut words);
            }
            call.flags.push((self.standard(flag).to_string(), value));
        }
        // A scenario's commands ignore case, so `DELETE a*` would otherwise be read as one of them.
        if let Some(first) = call.arguments.first_mut()
            && let name = self.standard(&first.to_ascii_lowercase()).to_string()
            && !self.usages(&name).is_empty()
        {
            *first = name;
        }
        let length = |form: &Form| form.0.split(' ').count();
        let is_named = |it: &&Form| {
            call.arguments.get(..length(it)).is_some_and(|name| name.join(" ") == it.0)
        };
        if let Some(form) = self.forms().into_iter().find(is_named) {
            (call.name, call.usage) = *form;
            call.arguments.drain(..length(form));
        }
        call
    }

    /// Finds the servers in the value of the server flag. An address selects a server only if its host is a server's name.
    pub(super) fn choose_servers(&self, call: &mut Call) -> Result<(), String> {
        let list = call.values(self.server_flag()).join(",");
        let servers = self.servers();
        let names: Vec<&str> = servers.iter().map(|it| self.name_of(*it)).collect();
        let mut has_address = false;
        for endpoint in list.split_terminator(',') {
            let address = endpoint.split_once("://").map_or(endpoint, |(_, address)| address);
            // In ZooKeeper, a path after the address would become the root of all other paths.
            if address.trim_end_matches('/').contains('/') {
                return Err(not_simulated(endpoint));
            }
            let host = address.split(':').next().unwrap_or_default();
            match names.iter().position(|it| it.eq_ignore_ascii_case(host)) {
                Some(index) => call.servers.push(servers[index]),
                None if host == "localhost" || endpoint.contains([':', '.', SHELL_SYNTAX]) => {
                    has_address = true;
                }
                None => return Err(unknown("server", endpoint, &names)),
            }
        }
        if has_address {
            call.remark(format!("{} {}", tr!("Addresses are ignored."), self.server_advice()));
        }
        Ok(())
    }

    pub(super) fn server_advice(&self) -> String {
        let server = self.servers().last().map_or("", |it| self.name_of(*it));
        let flag = format!("{}{server}", self.tool.syntax().server_flag);
        tr!("To choose a server, add {flag}.", flag)
    }
}
