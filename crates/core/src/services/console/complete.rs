//! Completes the last word of a line with commands, flags, and the keys, paths, leases and objects that exist.

use super::call::slots;
use super::{Call, Form, Terminal};
use crate::services::shell::{quoted, quoted_for_zkcli};

impl Terminal<'_> {
    /// Returns the part of the line before its last word, and the candidates for that word. A candidate ends in a space if
    /// nothing can be appended to it.
    pub fn complete<'l>(&self, line: &'l str) -> (&'l str, Vec<String>) {
        let (before, partial) = line.split_at(line.rfind(' ').map_or(0, |at| at + 1));
        let mut candidates = Vec::new();
        if let Ok((named, words)) = self.split(before) {
            let (terminal, is_first) =
                (named.unwrap_or(*self), named.is_none() && words.is_empty());
            let is_shell = named.is_some() || !self.tool.syntax().has_own_prompt;
            let mut all = terminal.candidates(&terminal.call(words), partial, is_shell);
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

    fn candidates(&self, call: &Call, partial: &str, is_shell: bool) -> Vec<String> {
        let mut slots = slots(call.usage);
        slots.push((self.server_flag(), "SERVER"));
        let of_flag = |flag: &str| slots.iter().find(|it| it.0 == flag).map_or("", |it| it.1);
        let (prefix, placeholder) = match (call.flags.last(), partial.split_once('=')) {
            (Some((flag, None)), _) => ("", of_flag(flag)),
            (_, Some((flag, _))) if flag.starts_with('-') => {
                (&partial[..=flag.len()], of_flag(flag))
            }
            _ if partial.starts_with('-') => {
                let spelled = |(flag, value): &(&str, &str)| {
                    format!(
                        "{flag}{}",
                        if flag.starts_with("--") && !value.is_empty() { '=' } else { ' ' }
                    )
                };
                return slots.iter().map(spelled).collect();
            }
            _ if matches!(call.name, "" | "help") => return self.command_words(&call.arguments),
            _ => {
                let mut arguments = slots.iter().filter(|it| it.0.is_empty()).map(|it| it.1);
                let repeated = call.usage.strip_suffix('…').filter(|it| !it.contains(' '));
                ("", repeated.or_else(|| arguments.nth(call.arguments.len())).unwrap_or_default())
            }
        };
        let quote =
            |value: &String| if is_shell { Some(quoted(value)) } else { quoted_for_zkcli(value) };
        let values = self.values(placeholder, &call.arguments);
        values.iter().filter_map(quote).map(|it| format!("{prefix}{it} ")).collect()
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
        match token {
            "NODE" => cluster.names().to_vec(),
            "MEMBER" | "SERVER" => {
                self.servers().iter().map(|it| cluster.name(*it).into()).collect()
            }
            _ if token.starts_with(|it: char| it.is_ascii_lowercase()) => {
                token.split('|').map(str::to_string).collect()
            }
            _ => self.tool.values(token, before, self),
        }
    }
}
