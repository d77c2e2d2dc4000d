//! Whether a variable of some shape can ever hold a value that a condition names.

use super::Linter;
use super::shape::Shape;
use crate::scenario::condition::Literal;
use crate::scenario::section::SectionKind;
use crate::scenario::spelling::command::assignment;
use crate::scenario::spelling::quantity;
use crate::scenario::word::did_you_mean;
use quorarium_engine::protocol::domain::Numbering;
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;

/// Words that people use for the reply to a successful write.
const SUCCESS: [&str; 6] = ["done", "ok", "success", "ack", "committed", "true"];

fn require(is_possible: bool, why_not: impl FnOnce() -> String) -> Result<(), String> {
    if is_possible { Ok(()) } else { Err(why_not()) }
}

fn is_duration(text: &str) -> bool {
    let parses = |text: &str| text.parse::<Micros>().is_ok();
    parses(text) || quantity::standard(text).is_some_and(|it| it.is_ok_and(|it| parses(&it)))
}

/// True for a number as it is printed, without a sign or leading zeros.
fn is_count(text: &str) -> bool {
    text.parse::<u64>().is_ok_and(|number| number.to_string() == text)
}

fn has_revision(text: &str) -> bool {
    text.rsplit_once('@').is_some_and(|(_, revision)| is_count(revision))
}

impl Linter<'_> {
    /// Checks that a value is of the right kind to be ordered against a variable.
    pub(super) fn check_kind(&self, shape: &Shape, literal: &Literal) -> Result<(), String> {
        let text = &*literal.text;
        match shape {
            Shape::Number | Shape::Numbered(Numbering::Term) => {
                require(!literal.quoted && text.parse::<i64>().is_ok(), || {
                    format!("{literal} is not a number")
                })
            }
            Shape::Duration => require(!literal.quoted && is_duration(text), || {
                format!("{literal} is not a duration: write it with a unit, as in 100ms")
            }),
            Shape::Numbered(numbering)
            | Shape::Entry(numbering @ (Numbering::Ballot | Numbering::Zxid)) => {
                require(numbering.matches(text, |node| self.is_node(node)), || {
                    format!("{literal} does not have the form {}", numbering.form())
                })
            }
            _ => shape
                .kind()
                .map_or(Ok(()), |kind| Err(format!("{kind} cannot be compared with < or >"))),
        }
    }

    /// Checks that a variable can be equal to a value, and otherwise says why not.
    pub(super) fn check_value(&self, shape: &Shape, literal: &Literal) -> Result<(), String> {
        let text = &*literal.text;
        match shape {
            _ if literal.value() == Value::None => Ok(()),
            Shape::Any => Ok(()),
            Shape::Truth => require(matches!(literal.value(), Value::Bool(_)), || {
                format!("{literal} is neither true nor false")
            }),
            Shape::Number | Shape::Duration => self.check_kind(shape, literal),
            Shape::Member | Shape::Node if !self.is_node(text) => {
                require(self.inputs.may_grow && !is_count(text), || {
                    format!("{literal} is not a node: the nodes are {}", self.names.join(", "))
                })
            }
            Shape::Member => require(!self.is_program(text), || format!("{text} is not a member")),
            Shape::Node => Ok(()),
            Shape::Client => self.check_client(text),
            Shape::Word(words) => require(words.contains(&text), || {
                format!("{literal} is not one of {}", words.join(", "))
            }),
            Shape::Numbered(numbering) => self.check_number(*numbering, text),
            Shape::Entry(numbering) => match text.split_once(':') {
                Some((number, command)) => {
                    self.check_number(*numbering, number)?;
                    self.check_command(command, true)
                }
                None if text == "-" => Ok(()),
                None if text.starts_with(|first: char| first.is_ascii_digit()) => {
                    self.check_number(*numbering, text)
                }
                None => Err(format!("an entry has the form {}:COMMAND", numbering.form())),
            },
            Shape::Command(can_be_internal) => self.check_command(text, *can_be_internal),
            Shape::Value => self.check_written(text),
            Shape::Reply => self.check_reply(text),
            Shape::ServiceReply => self.check_service_reply(literal),
            Shape::Event => self.check_event(text),
            Shape::Own => self.check_own(text),
            Shape::List(_) => Err(format!(
                "a list is never equal to a single value: write [{literal}], or use `contains`"
            )),
            Shape::Map(..) => {
                Err("a map is never equal to a single value: name a key in brackets".to_string())
            }
        }
    }

    /// Checks an element of the list that a client of a service has received.
    pub(super) fn check_found_key(&self, literal: &Literal) -> Result<(), String> {
        let is_pair = self.dialect.is_some_and(|it| it.has_revisions) && literal.text.contains('=');
        require(!is_pair || has_revision(&literal.text), || {
            let service = self.profile.title;
            format!("{service} returns each key with its revision: write {literal}@REVISION")
        })
    }

    fn check_number(&self, numbering: Numbering, text: &str) -> Result<(), String> {
        let is_printed = match (numbering, text.split_once('.')) {
            (Numbering::Term, None) if text == "0" && !self.has_code() => {
                return Err("the terms of entries start at 1".to_string());
            }
            (Numbering::Ballot, None) if text == "0" => {
                return Err("proposal numbers start at 1, and before that it is none".to_string());
            }
            (Numbering::Term | Numbering::Ballot, None) => is_count(text),
            (Numbering::Zxid, Some((epoch, counter))) => is_count(epoch) && is_count(counter),
            (Numbering::Ballot, Some((round, node))) => {
                let number = self.profile.variables.proposals.and_then(|it| it.number);
                let proposes = number.is_none_or(|number| self.may_have(node, number));
                require(proposes, || {
                    format!("{node} is not a proposer, so no ballot has its name")
                })?;
                is_count(round)
            }
            _ => false,
        };
        require(is_printed, || format!("{text} does not have the form {}", numbering.form()))
    }

    /// True if the text shows every command and value that the run can have.
    fn knows_all_data(&self) -> bool {
        // A transaction writes keys that no line mentions.
        let has_own_writes = matches!(self.profile.workload, Workload::Transaction(_));
        !self.inputs.has_other_commands
            && !self.inputs.makes_up_keys
            && !self.has_code()
            && !has_own_writes
    }

    fn check_command(&self, text: &str, can_be_internal: bool) -> Result<(), String> {
        let commands = &self.inputs.commands;
        let is_sent = |text: &str| {
            commands.contains(text) || assignment(text).is_some_and(|it| commands.contains(&it))
        };
        let is_internal = text == "noop" || text.starts_with("config(");
        // A proposer can propose any word.
        if is_internal && !matches!(self.profile.workload, Workload::Proposals(_)) {
            return require(can_be_internal, || {
                "no-ops and configurations are not among these commands: look in a log".to_string()
            });
        }
        // A gap, an entry without a stated command, and a change of a range are not sent by any client.
        if is_sent(text)
            || matches!(text, "-" | "?")
            || (self.is_multi_raft() && text.starts_with("range"))
        {
            return Ok(());
        }
        if let Some((number, command)) = text.split_once(':')
            && number.starts_with(|first: char| first.is_ascii_digit())
        {
            return Err(format!("a command has no term or ballot here: write {command}"));
        }
        if text.replace('-', "").eq_ignore_ascii_case("noop") {
            return Err("a no-op is written noop".to_string());
        }
        require(!self.knows_all_data() || self.has_service(), || {
            format!("no client sends {text}{}", did_you_mean(text, commands))
        })
    }

    fn is_written(&self, text: &str) -> bool {
        let known = if self.has_service() { &self.inputs.words } else { &self.inputs.values };
        // A number or a duration is equal to its other spellings.
        let is_same = |known: &String| match text.parse::<i64>() {
            Ok(number) => known.parse::<i64>() == Ok(number),
            Err(_) => is_duration(known) && is_duration(text),
        };
        text.is_empty() || known.contains(text) || known.iter().any(is_same)
    }

    fn check_written(&self, text: &str) -> Result<(), String> {
        require(!self.knows_all_data() || self.is_written(text), || {
            let advice = match assignment(text).as_deref().unwrap_or(text).split_once('=') {
                Some((_, value)) => format!(": write only the value, {value}"),
                None => did_you_mean(text, &self.inputs.values),
            };
            format!("nothing writes the value {text}{advice}")
        })
    }

    fn check_reply(&self, text: &str) -> Result<(), String> {
        if text == "done" || (self.is_multi_raft() && text == "nothing") || self.is_written(text) {
            return Ok(());
        }
        require(!is_success(text), || "the reply to a write is `done`".to_string())?;
        self.check_written(text).map_err(|why| match did_you_mean(text, ["done"]) {
            meant if meant.is_empty() => {
                format!("a reply is `done` or a value that was read, and {why}")
            }
            meant => format!("no reply is {text}{meant}"),
        })
    }

    fn check_service_reply(&self, literal: &Literal) -> Result<(), String> {
        let Some(dialect) = self.dialect else { return Ok(()) };
        let text = &*literal.text;
        let mut known = (dialect.errors)();
        known.extend(dialect.successes.iter().map(|it| it.to_string()));

        let is_data = !dialect.has_revisions && (text.starts_with('/') || self.is_written(text));
        if is_data
            || known.iter().any(|it| it == text)
            || text.starts_with("deleted ")
            || is_duration(text)
        {
            return Ok(());
        }
        require(!is_success(text), || "the reply to a write is `ok`".to_string())?;
        let meant = did_you_mean(text, &known);
        require(meant.is_empty(), || format!("no reply is {literal}{meant}"))?;
        match dialect.has_revisions {
            // Every other error has several words.
            true => require(text.contains(' '), || {
                "a reply is `ok`, an error, or a list of keys such as [/a=1@2]".to_string()
            }),
            false if text.starts_with(char::is_uppercase) => Ok(()),
            false => self.check_written(text),
        }
    }

    fn check_event(&self, text: &str) -> Result<(), String> {
        let Some(dialect) = self.dialect else { return Ok(()) };
        let is_event = dialect.event_kinds.iter().any(|kind| text.starts_with(kind))
            && (!dialect.has_revisions || has_revision(text))
            && (!dialect.has_paths || text.contains(":/"));
        require(is_event, || format!("an event has {}", dialect.event_form))
    }

    /// A plain word can get into a variable only from the code, from a command or from the name of a node.
    fn check_own(&self, text: &str) -> Result<(), String> {
        let code = self.inputs.section.as_ref().filter(|it| it.kind == SectionKind::Code);
        let Some(code) = code.filter(|_| !self.inputs.has_other_commands) else { return Ok(()) };
        let is_letter = |c: char| c.is_alphabetic() || c == '-';
        let words = || code.text.split(|c| !is_letter(c));
        let is_plain = text.chars().all(is_letter) && !matches!(text, "true" | "false");
        let is_known =
            self.is_node(text) || self.inputs.words.contains(text) || words().any(|it| it == text);
        let is_role = ["leading", "following", "node"].contains(&text);
        require(!is_plain || is_known || is_role, || {
            format!("the code never uses the word {text}{}", did_you_mean(text, words()))
        })
    }
}

fn is_success(text: &str) -> bool {
    SUCCESS.iter().any(|word| word.eq_ignore_ascii_case(text))
}
