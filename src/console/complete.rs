//! Completes the last word of a line with commands, flags, and the keys, paths, leases and objects that exist.

use super::read::{flags_of, quoted, split};
use super::{Form, Terminal};

impl Terminal<'_> {
    /// Returns the part of the line before its last word, and the candidates for that word. A candidate ends in a space if
    /// nothing can be appended to it.
    pub fn complete<'l>(&self, line: &'l str) -> (&'l str, Vec<String>) {
        let (before, partial) = line.split_at(line.rfind(' ').map_or(0, |at| at + 1));
        let mut candidates = Vec::new();
        if let Ok(mut words) = split(before) {
            let is_first = words.is_empty();
            let terminal = self.addressed(&mut words);
            let mut all = terminal.candidates(words, partial);
            if is_first {
                all.extend(
                    Terminal::all(self.world).iter().map(|it| format!("{} ", it.tool_name())),
                );
            }
            for candidate in all {
                if candidate.starts_with(partial) && !candidates.contains(&candidate) {
                    candidates.push(candidate);
                }
            }
        }
        (before, candidates)
    }

    fn candidates(&self, mut words: Vec<String>, partial: &str) -> Vec<String> {
        let server_flag = self.tool.syntax().server_flag;
        let servers = |prefix: &str| -> Vec<String> {
            self.servers().iter().map(|it| format!("{prefix}{} ", self.name_of(*it))).collect()
        };
        if partial.starts_with(server_flag) {
            return servers(server_flag);
        }
        if self.take_server(&mut words).is_err() {
            return servers("");
        }
        let form = self.take_form(&mut words);
        let tokens: Vec<&str> = form.map_or("", |it| it.1).split_whitespace().collect();
        let bare = |token: &'static str| token.trim_matches(['[', ']']);
        if partial.starts_with('-') {
            let mut all = Vec::new();
            for flag in tokens.iter().map(|it| bare(it)).filter(|it| it.starts_with('-')) {
                match flag.split_once('=') {
                    Some((name, value)) if partial.contains('=') => all
                        .extend(self.values(value, &words).iter().map(|it| format!("{name}={it}"))),
                    Some((name, _)) => all.push(format!("{name}=")),
                    None => all.push(format!("{flag} ")),
                }
            }
            all.push(server_flag.to_string());
            return all;
        }
        let Some(form) = form else { return self.command_words(&words) };
        // A flag's value can be a separate word, which the usage shows right after the flag.
        let (mut positional, mut is_value) = (Vec::new(), false);
        for (index, token) in tokens.iter().enumerate() {
            if is_value && words.last().is_some_and(|it| it == bare(tokens[index - 1])) {
                return self.values(bare(token), &words);
            }
            let is_flag = bare(token).starts_with('-');
            positional.extend((!is_flag && !is_value).then(|| bare(token)));
            is_value = is_flag && !token.contains(['=', ']']);
        }
        let arguments = self.arguments(form, words);
        positional.get(arguments.len()).map_or_else(Vec::new, |it| self.values(it, &arguments))
    }

    /// The words that are neither flags nor the values of flags.
    fn arguments(&self, form: &Form, words: Vec<String>) -> Vec<String> {
        let takes_value = |word: &str| {
            let mut flags = self.tool.syntax().flags.iter();
            flags_of(form).contains(&word) && flags.any(|it| it.0 == word && it.1.ends_with('='))
        };
        let (mut arguments, mut is_value) = (Vec::new(), false);
        for word in words {
            let is_argument = !is_value && !word.starts_with('-');
            is_value = takes_value(&word);
            arguments.extend(is_argument.then_some(word));
        }
        arguments
    }

    /// The words that can follow the start of a command's name.
    fn command_words(&self, start: &[String]) -> Vec<String> {
        let next = |form: &Form| {
            let mut name = form.0.split(' ');
            let matches = start.iter().all(|word| name.next() == Some(word));
            name.next().filter(|_| matches).map(|word| format!("{word} "))
        };
        self.forms().into_iter().filter_map(next).collect()
    }

    /// The candidates for a word of a usage, which is either a placeholder or a list of alternatives.
    fn values(&self, token: &str, before: &[String]) -> Vec<String> {
        let cluster = self.world.cluster();
        let values = match token {
            "COMMAND" => return self.command_words(&[]),
            "NODE" => cluster.names().to_vec(),
            "MEMBER" => cluster.running(None).iter().map(|it| cluster.name(it).into()).collect(),
            _ if token.starts_with(|it: char| it.is_ascii_lowercase()) => {
                token.split('|').map(str::to_string).collect()
            }
            _ => self.tool.values(token, before, self),
        };
        values.iter().map(|it| quoted(it) + " ").collect()
    }
}
