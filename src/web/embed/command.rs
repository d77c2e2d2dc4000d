//! Embed commands: what the parent may ask of an embed, read as strictly as an address. Nothing of a message is ever
//! carried out but what is listed here.

use super::options::Theme;
use quorarium_core::link::{TEXT_MAX, quotable};

/// The version of the messages.
pub const VERSION: f64 = 1.0;

/// The most characters of a statement, and of an address.
const LINE_MAX: usize = 8_000;

/// The largest number that JavaScript counts exactly.
const EXACT_MAX: f64 = 9_007_199_254_740_991.0;

/// A field of a message, by its type.
#[derive(Clone, Debug, PartialEq)]
pub enum Field {
    /// A text.
    Text(String),
    /// A number.
    Number(f64),
    /// Something else.
    Other,
}

/// A command.
#[derive(Clone, Debug, PartialEq)]
pub enum EmbedCommand {
    /// Takes a step forward.
    Step,
    /// Takes a step back.
    Back,
    /// Plays.
    Play,
    /// Stops playing.
    Pause,
    /// Goes to a step.
    Seek(u64),
    /// Shows something else: the part of its address after `#/embed/`.
    Show(String),
    /// Opens the text of a scenario.
    Open(String),
    /// Performs a statement of the scenario language.
    Act(String),
    /// Makes the page light or dark.
    Theme(Theme),
    /// Reports the state.
    State,
    /// Goes to a stop of a story, or to an answer. Both are counted together, from 0.
    Cue(u64),
}

/// Reads a message of this type; `field` gives its other fields. The error says what would be right.
pub fn read(
    version: Option<&Field>,
    kind: Option<&Field>,
    field: &dyn Fn(&str) -> Option<Field>,
) -> Result<EmbedCommand, String> {
    if version != Some(&Field::Number(VERSION)) {
        return Err("The message has no supported API version. Set v: 1.".to_string());
    }
    let Some(Field::Text(kind)) = kind else {
        return Err("The message needs a type, such as \"step\".".to_string());
    };
    let text = |name: &str, most: usize| match field(name) {
        Some(Field::Text(text)) if text.len() > most => {
            Err(format!("\"{name}\" is too long. The limit is {most} characters."))
        }
        Some(Field::Text(text)) if !text.trim().is_empty() => Ok(text),
        _ => Err(format!("\"{kind}\" requires \"{name}\" to be a non-empty string.")),
    };
    let integer = |name: &str| match field(name) {
        Some(Field::Number(it)) if it.fract() == 0.0 && (0.0..=EXACT_MAX).contains(&it) => {
            Ok(it as u64)
        }
        _ => Err(format!("\"{kind}\" requires \"{name}\" to be a non-negative integer.")),
    };

    Ok(match kind.as_str() {
        "step" => EmbedCommand::Step,
        "back" => EmbedCommand::Back,
        "play" => EmbedCommand::Play,
        "pause" => EmbedCommand::Pause,
        "state" => EmbedCommand::State,
        "seek" => EmbedCommand::Seek(integer("step")?),
        "cue" => EmbedCommand::Cue(integer("cue")?),
        "load" => match ["scenario", "lesson", "text"].map(|name| field(name).is_some()) {
            [true, false, false] => EmbedCommand::Show(text("scenario", LINE_MAX)?),
            [false, true, false] => {
                EmbedCommand::Show(format!("learn/{}", text("lesson", LINE_MAX)?))
            }
            [false, false, true] => EmbedCommand::Open(text("text", TEXT_MAX)?),
            _ => {
                let words =
                    "\"load\" requires exactly one of \"scenario\", \"lesson\" or \"text\".";
                return Err(words.to_string());
            }
        },
        "act" => {
            let statement = text("statement", LINE_MAX)?;
            if statement.contains(['\n', '\r']) {
                return Err("\"statement\" must be a single line.".to_string());
            }
            EmbedCommand::Act(statement)
        }
        "theme" => match Theme::parse(&text("theme", LINE_MAX)?) {
            Some(theme) => EmbedCommand::Theme(theme),
            None => return Err("\"theme\" must be auto, light or dark.".to_string()),
        },
        other => {
            return Err(format!(
                "Unknown message type \"{}\". Use step, back, seek, cue, play, pause, load, act, theme or state.",
                quotable(other)
            ));
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn order(kind: &str, fields: &[(&str, Field)]) -> Result<EmbedCommand, String> {
        let kind = Field::Text(kind.to_string());
        let field =
            |name: &str| fields.iter().find(|(it, _)| *it == name).map(|(_, it)| it.clone());
        read(Some(&Field::Number(1.0)), Some(&kind), &field)
    }

    fn text(text: &str) -> Field {
        Field::Text(text.to_string())
    }

    #[test]
    fn what_may_be_asked_is_read() {
        assert_eq!(order("step", &[]), Ok(EmbedCommand::Step));
        assert_eq!(order("seek", &[("step", Field::Number(7.0))]), Ok(EmbedCommand::Seek(7)));
        assert_eq!(
            order("act", &[("statement", text("crash A"))]),
            Ok(EmbedCommand::Act("crash A".into()))
        );
        assert_eq!(
            order("theme", &[("theme", text("dark"))]),
            Ok(EmbedCommand::Theme(Theme::Dark))
        );
        let show = |name: &str| Ok(EmbedCommand::Show(name.to_string()));
        assert_eq!(order("load", &[("scenario", text("raft?k=1"))]), show("raft?k=1"));
        assert_eq!(order("load", &[("lesson", text("why-agree/2"))]), show("learn/why-agree/2"));
        assert_eq!(
            order("load", &[("text", text("cluster raft 3"))]),
            Ok(EmbedCommand::Open("cluster raft 3".into()))
        );
    }

    #[test]
    fn all_else_is_refused_in_a_sentence() {
        let wrong = [
            order("Step", &[]),
            order("<script>", &[]),
            order("seek", &[]),
            order("seek", &[("step", text("7"))]),
            order("act", &[("statement", text("crash A\ncrash B"))]),
            order("act", &[("statement", text("  "))]),
            order("act", &[("statement", text(&"x".repeat(LINE_MAX + 1)))]),
            order("theme", &[("theme", text("red"))]),
            order("load", &[]),
            order("load", &[("scenario", text("raft")), ("text", text("cluster raft 3"))]),
            read(None, Some(&text("step")), &|_| None),
            read(Some(&Field::Number(2.0)), Some(&text("step")), &|_| None),
            read(Some(&Field::Number(1.0)), None, &|_| None),
        ];
        for problem in wrong {
            assert!(problem.is_err_and(|says| says.ends_with('.')));
        }
        for step in [-1.0, 0.5, f64::NAN, f64::INFINITY, 1e300] {
            assert!(order("seek", &[("step", Field::Number(step))]).is_err(), "{step}");
        }
    }
}
