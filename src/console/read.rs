//! Reads a typed line: splits it as a shell does, finds its command and flags, and explains what is wrong with it.

use super::{Form, LineKind, Plan, Rejection, Terminal};
use crate::language::tr;
use crate::protocol::cluster::NodeId;
use crate::protocol::time::Micros;
use crate::scenario::command::joined;
use crate::scenario::statement::KUBECTL;
use crate::scenario::word::{did_you_mean, unknown};

/// The commands that every terminal has, because they control the simulation.
pub(super) const COMMON: &[Form] = &[
    ("sleep", "SECONDS"),
    ("crash", "NODE"),
    ("restart", "NODE"),
    ("pause", "NODE"),
    ("resume", "NODE"),
    ("help", "[COMMAND]"),
];

/// The longest `sleep`, because the page is unresponsive while it runs.
const SLEEP_MAX: Micros = Micros::from_millis(120_000);

/// A command with its arguments and flags.
pub(crate) struct Call {
    pub name: &'static str,
    pub arguments: Vec<String>,
    /// The flags, already translated into a scenario's words.
    pub flags: Vec<String>,
    /// The server that the user named, if any.
    pub server: Option<NodeId>,
}

impl Call {
    /// Removes the flag that starts with `prefix`, and returns the rest of it.
    pub fn take_flag(&mut self, prefix: &str) -> Option<String> {
        let position = self.flags.iter().position(|it| it.starts_with(prefix))?;
        Some(self.flags.remove(position)[prefix.len()..].to_string())
    }

    /// The only argument.
    pub fn only(&self) -> Result<&str, String> {
        match &self.arguments[..] {
            [only] => Ok(only),
            _ => Err(tr!("{command} takes exactly one argument", command = self.name)),
        }
    }

    /// The request that consists of this verb, the arguments and the flags.
    pub fn request(self, verb: &str, terminal: &Terminal) -> Result<Plan, String> {
        let words = verb.split(' ').map(str::to_string).chain(self.arguments).chain(self.flags);
        // The error of a scenario ends with the scenario's syntax, but the console shows the tool's.
        let without_usage = |(_, message): (usize, String)| match message.rsplit_once(" (usage: ") {
            Some((message, _)) => message.to_string(),
            None => message,
        };
        terminal.request(&words.collect::<Vec<_>>(), self.server).map_err(without_usage)
    }
}

/// Writes a word so that [`split`] reads it back.
pub(crate) fn quoted(word: &str) -> String {
    let is_special = |it: char| it.is_whitespace() || "\"'#\\".contains(it);
    match word.is_empty() || word.contains(is_special) {
        true => format!("\"{}\"", word.replace('\\', "\\\\").replace('"', "\\\"")),
        false => word.to_string(),
    }
}

/// Splits a line into words, following a shell's rules for quotes, backslashes and comments.
pub(super) fn split(line: &str) -> Result<Vec<String>, String> {
    let (mut words, mut word, mut quote) = (Vec::new(), None::<String>, None);
    // Phone keyboards insert typographic quotes and dashes.
    let line = line.replace(['“', '”'], "\"").replace(['‘', '’'], "'").replace('—', "--");
    let mut letters = line.chars();
    while let Some(letter) = letters.next() {
        match (letter, quote) {
            ('\\', None | Some('"')) => word.get_or_insert_default().extend(letters.next()),
            ('"' | '\'', None) => (quote, word) = (Some(letter), Some(word.unwrap_or_default())),
            _ if quote == Some(letter) => quote = None,
            ('#', None) if word.is_none() => break,
            (_, None) if letter.is_whitespace() => words.extend(word.take()),
            _ => word.get_or_insert_default().push(letter),
        }
    }
    words.extend(word);
    if quote.is_some() { Err(tr!("the closing quote is missing").to_string()) } else { Ok(words) }
}

fn usage((name, rest): &Form) -> String {
    format!("{name} {rest}").trim_end().to_string()
}

/// The flags that a form's usage mentions.
pub(super) fn flags_of(form: &Form) -> Vec<&'static str> {
    let words = form.1.split([' ', '[', ']', '=']);
    words.filter(|it| it.starts_with('-')).collect()
}

impl<'w> Terminal<'w> {
    pub(super) fn forms(&self) -> Vec<&'static Form> {
        self.tool.syntax().forms.iter().chain(COMMON).collect()
    }

    /// The usage of every command whose name is `name` or starts with the word `name`.
    fn usages(&self, name: &str) -> Vec<String> {
        let is_meant = |it: &&Form| it.0 == name || it.0.split(' ').next() == Some(name);
        self.forms().into_iter().filter(is_meant).map(usage).collect()
    }

    /// Removes a leading tool name, and returns the terminal that runs that tool.
    pub(super) fn addressed(&self, words: &mut Vec<String>) -> Terminal<'w> {
        let first = words.first().cloned().unwrap_or_default();
        let mut all = [*self].into_iter().chain(Terminal::all(self.world));
        let named = all.find(|it| it.tool.syntax().names.contains(&&*first));
        words.drain(..usize::from(named.is_some()));
        named.unwrap_or(*self)
    }

    /// Removes the name of a command, and returns its form.
    pub(super) fn take_form(&self, words: &mut Vec<String>) -> Option<&'static Form> {
        let length = |form: &Form| form.0.split(' ').count();
        let is_named =
            |it: &&Form| words.get(..length(it)).is_some_and(|name| name.join(" ") == it.0);
        let form = self.forms().into_iter().find(is_named)?;
        words.drain(..length(form));
        Some(form)
    }

    /// Removes the words that select a server: the tool's flag, or a scenario's `to B`.
    pub(super) fn take_server(&self, words: &mut Vec<String>) -> Result<Option<NodeId>, String> {
        let flag = self.tool.syntax().server_flag.trim_end_matches(['=', ' ']);
        let servers = self.servers();
        let names: Vec<&str> = servers.iter().map(|it| self.name_of(*it)).collect();
        if let [_, .., to, name] = &mut words[..]
            && to == "to"
            && names.contains(&name.as_str())
        {
            *to = flag.to_string();
        }
        let Some(at) = words.iter().position(|it| it.split('=').next() == Some(flag)) else {
            return Ok(None);
        };
        let name = flag_value(&words.remove(at), words, at)?;
        let index = names.iter().position(|it| it.eq_ignore_ascii_case(&name));
        index.map(|it| Some(servers[it])).ok_or_else(|| unknown("server", &name, &names))
    }

    /// Translates a typed line.
    pub fn read(&self, line: &str) -> Result<Plan, Rejection> {
        let plain = |message| Rejection { message, forms: Vec::new() };
        let words = &mut split(line).map_err(plain)?;
        let terminal = self.addressed(words);
        let server = terminal.take_server(words).map_err(plain)?;
        let Some(form) = terminal.take_form(words) else {
            return terminal.read_other(words, server);
        };
        if words.iter().any(|it| it == "--help" || it == "-h") {
            return Ok(terminal.help(form.0));
        }
        let call = terminal.call(form, std::mem::take(words), server)?;
        let plan = match form.0 {
            "help" => Ok(terminal.help(&call.arguments.join(" "))),
            "sleep" => call.only().and_then(sleep),
            name if COMMON.contains(form) => {
                call.only().map(|node| Plan::Statement(joined(&[name, node])))
            }
            _ => terminal.tool.plan(call, &terminal),
        };
        plan.map_err(|message| Rejection { message, forms: vec![usage(form)] })
    }

    /// Separates a command's flags from its arguments.
    fn call(
        &self,
        form: &Form,
        mut words: Vec<String>,
        server: Option<NodeId>,
    ) -> Result<Call, Rejection> {
        let mut call = Call { name: form.0, arguments: Vec::new(), flags: Vec::new(), server };
        let rejection = |message| Rejection { message, forms: vec![usage(form)] };
        let (allowed, mut translations) = (flags_of(form), self.tool.syntax().flags.to_vec());
        translations.retain(|(flag, _)| allowed.contains(flag));
        while !words.is_empty() {
            let word = words.remove(0);
            let flag = word.split('=').next().unwrap_or_default();
            match translations.iter().find(|(known, _)| *known == flag) {
                _ if word == "--" => call.arguments.append(&mut words),
                Some((_, prefix)) if prefix.ends_with('=') => {
                    let value = flag_value(&word, &mut words, 0).map_err(rejection)?;
                    call.flags.push(format!("{prefix}{value}"));
                }
                Some(_) if word.ends_with("=false") => {}
                Some((_, translation)) => call.flags.push(translation.to_string()),
                None if word.len() > 1 && word.starts_with('-') => {
                    let guess = did_you_mean(flag, &allowed);
                    return Err(self.equivalent(&format!("{} {flag}", form.0)).unwrap_or_else(
                        || rejection(tr!("unsupported flag \"{flag}\"", flag) + &guess),
                    ));
                }
                None => call.arguments.push(word),
            }
        }
        Ok(call)
    }

    /// Reads a line that matches none of the tool's forms, but may use a scenario's syntax.
    fn read_other(&self, words: &[String], server: Option<NodeId>) -> Result<Plan, Rejection> {
        let Some(first) = words.first().filter(|it| *it != "--help" && *it != "-h") else {
            return Ok(self.help(""));
        };
        let plain = |message| Rejection { message, forms: Vec::new() };
        let forms = self.usages(first);
        match self.request(words, server) {
            Ok(plan) => return Ok(plan),
            Err((1.., message)) if forms.is_empty() => return Err(plain(message)),
            Err(_) if first == KUBECTL => {
                let message = tr!(
                    "This cluster does not run Kubernetes. In the etcd lab, open Scenarios and choose a Kubernetes scenario"
                );
                return Err(plain(message.to_string()));
            }
            Err(_) => {}
        }
        let name = words[..words.len().min(if forms.is_empty() { 1 } else { 2 })].join(" ");
        if let Some(rejection) = self.equivalent(&name) {
            return Err(rejection);
        }
        let names = self.forms().into_iter().flat_map(|it| [Some(it.0), it.0.split(' ').next()]);
        let guess = did_you_mean(&name, names.flatten());
        let forms = match guess.split('"').nth(1) {
            Some(nearest) => self.usages(nearest),
            None if forms.is_empty() => self.usages("help"),
            None => forms,
        };
        Err(Rejection { message: tr!("unknown command \"{name}\"", name) + &guess, forms })
    }

    /// Names the nearest equivalent of a real command that is not simulated.
    fn equivalent(&self, name: &str) -> Option<Rejection> {
        let (_, nearest) = self.tool.syntax().equivalents.iter().find(|it| it.0 == name)?;
        let message = tr!("\"{name}\" is not simulated. The nearest equivalent is:", name);
        Some(Rejection { message, forms: self.usages(nearest) })
    }

    /// Checks a command in a scenario's syntax, and builds the statement that sends it.
    fn request(&self, words: &[String], server: Option<NodeId>) -> Result<Plan, (usize, String)> {
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        if let Some(service) = self.world.protocol().service() {
            service.parse(self.client, &words)?;
        }
        let to = server.map_or_else(String::new, |it| format!(" to {}", self.name_of(it)));
        let statement = match self.name() {
            KUBECTL => format!("{KUBECTL} {}{to}", joined(&words)),
            client => format!("request {} as {client}{to}", joined(&words)),
        };
        Ok(Plan::Request(self.node, statement))
    }

    /// Lists the commands with this name, or all commands if none has it.
    fn help(&self, name: &str) -> Plan {
        let mut usages = self.usages(name);
        if usages.is_empty() {
            usages = self.forms().into_iter().map(usage).collect();
        }
        let mut lines: Vec<_> = usages.into_iter().map(|it| LineKind::Output.line(it)).collect();
        let server = self.servers().last().map_or("", |it| self.name_of(*it));
        let flag = format!("{}{server}", self.tool.syntax().server_flag);
        lines.push(LineKind::Remark.line(tr!("To choose a server, add {flag}.", flag)));
        Plan::Print(lines)
    }
}

/// The value of a flag, which either follows an `=` or is the word at `next`.
fn flag_value(flag: &str, words: &mut Vec<String>, next: usize) -> Result<String, String> {
    match flag.split_once('=') {
        Some((_, value)) => Ok(value.to_string()),
        None if next < words.len() => Ok(words.remove(next)),
        None => Err(tr!("{flag} needs a value", flag)),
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
        length => Ok(Plan::Statement(format!("run {length}"))),
    }
}
