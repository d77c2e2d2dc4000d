//! Parses a fenced block such as `quorarium scenario=raft/figure-8 step=50`, which may have a scenario as its body.

use crate::settings::Settings;
use quorarium_core::link::figure::RestingStop;
use quorarium_core::link::{Kind, Query, figure};
use quorarium_core::scenario::parse::parse_statement;
use quorarium_core::scenario::statement::Statement;
use quorarium_core::scenario::word::unknown;
use quorarium_core::text::closing_quotes;
use quorarium_engine::protocol::time::Micros;

/// The first word of the fences that this preprocessor handles.
pub const WORD: &str = "quorarium";

/// A block.
#[derive(Clone, Debug)]
pub struct Block {
    /// What it shows.
    pub subject: Subject,
    /// The step that it shows, or `None` for the last one.
    pub step: Option<u64>,
    /// The stop of its story that it shows, unless it has a step.
    pub stop: Option<RestingStop>,
    /// The simulated time that it shows, for content that is not counted in steps.
    pub time: Option<Micros>,
    /// The first step of its sequence diagram.
    pub from: Option<u64>,
    /// The embed's name for screen readers, if it is not the scenario's title.
    pub label: Option<String>,
    /// How it is shown.
    pub settings: Settings,
    /// The names of the options that the block itself sets.
    given: Vec<String>,
}

/// What a block shows.
#[derive(Clone, Debug)]
pub enum Subject {
    /// A built-in scenario, by its protocol and its name.
    Named(String, String),
    /// Any other built-in content, by the part of its address after `#/embed/`.
    Page(String),
    /// The scenario that is the block's body.
    Inline(String),
    /// A part of a lesson, `raft-roles/2`.
    Lesson(String),
}

/// True if a fence's first word is `quorarium`, whatever follows it.
pub fn is_ours(info: &str) -> bool {
    info.split([' ', '\t', ',', '{']).next() == Some(WORD)
}

impl Block {
    /// Parses a fence's info string and body. The error is a sentence without a file position.
    pub fn read(info: &str, body: &str, defaults: &Settings) -> Result<Block, String> {
        let (mut scenario, mut lesson, mut stop) = (None, None, None);
        let (mut step, mut time, mut from, mut label) = (None, None, None, None);
        let mut settings = defaults.clone();
        let mut seen: Vec<String> = Vec::new();

        let mut all = options(info)?;
        for (_, option) in figure::options(body) {
            all.push(option.map(|(name, value)| (name.to_string(), value.to_string()))?);
        }
        for (name, value) in all {
            if seen.contains(&name) {
                return Err(format!("the option {name} is given twice"));
            }
            match &*name {
                "scenario" => scenario = Some(value),
                "lesson" => lesson = Some(value),
                "step" => step = Some(number("step", &value)?),
                "stop" => stop = Some(RestingStop::parse(&value).ok_or(RestingStop::INVALID)?),
                "time" => time = Some(duration(&value)?),
                "from" => from = Some(number("from", &value)?),
                "label" => label = Some(value),
                _ if settings.take(&name, &value)? => {}
                _ => {
                    let own = ["scenario", "lesson", "step", "stop", "time", "from", "label"];
                    return Err(unknown("option", &name, &[&own[..], &Settings::names()].concat()));
                }
            }
            seen.push(name);
        }

        let is_content = |line: &str| !line.is_empty() && !line.starts_with(figure::OPTION);
        let body = Some(body).filter(|body| body.lines().map(str::trim).any(is_content));
        let subject = match (scenario, lesson, body) {
            (Some(name), None, None) => named(&name)?,
            (None, Some(name), None) => Subject::Lesson(name),
            (None, None, Some(text)) if let Some(name) = figure::name(text) => named(name)?,
            (None, None, Some(text)) => Subject::Inline(text.to_string()),
            (None, None, None) => {
                return Err("the block has nothing to show: name a scenario, such as \
                            scenario=raft/figure-8, or write one inside the block"
                    .to_string());
            }
            _ => {
                return Err("a block can show only one thing: a named scenario, a lesson, \
                            or a scenario written inside the block"
                    .to_string());
            }
        };
        if matches!(subject, Subject::Lesson(_)) && (step.is_some() || from.is_some()) {
            return Err("step and from do not apply to a lesson: choose a part instead, such as lesson=raft-roles/2".to_string());
        }
        if step.is_some() && time.is_some() {
            return Err(
                "step and time both set the starting point: give only one of them".to_string()
            );
        }
        Ok(Block { subject, step, stop, time, from, label, settings, given: seen })
    }

    /// True if the block sets this option itself, instead of inheriting it from `book.toml`.
    pub fn gives(&self, option: &str) -> bool {
        self.given.iter().any(|it| it == option)
    }

    /// The view for this kind of content. A default from `book.toml` that the content does not have is ignored.
    pub fn view(&self, kind: Kind) -> Result<Option<&str>, String> {
        let views = kind.views();
        match self.settings.attribute("view") {
            Some(view) if views.contains(&view) => Ok(Some(view)),
            Some(view) if self.gives("view") => Err(match views {
                [] => "this scenario has only one view: remove the option view".to_string(),
                _ => format!("this scenario has no view \"{view}\": use {}", views.join(" or ")),
            }),
            _ => Ok(None),
        }
    }

    /// Checks that the option `time` is given only for content that is counted in time.
    pub fn check_time(&self, kind: Kind) -> Result<(), String> {
        match self.time.is_some() && !kind.counts_time() {
            true => {
                Err("the option time applies only to Multi-Raft and to comparisons".to_string())
            }
            false => Ok(()),
        }
    }
}

fn named(name: &str) -> Result<Subject, String> {
    match name.split_once('/') {
        _ if !matches!(Kind::of(Query::split(name).0), Kind::Lab | Kind::Lesson) => {
            Ok(Subject::Page(name.to_string()))
        }
        Some((protocol, name)) => Ok(Subject::Named(protocol.to_string(), name.to_string())),
        None => Err(format!(
            "\"{name}\" is not a scenario name, such as raft/figure-8. To define your own cluster, \
             write its statements inside the block, such as `cluster {name} 5`"
        )),
    }
}

fn number(name: &str, value: &str) -> Result<u64, String> {
    value.parse().map_err(|_| format!("{name} must be a step number, not \"{value}\""))
}

fn duration(value: &str) -> Result<Micros, String> {
    match parse_statement(&format!("run {value}")) {
        Ok(Statement::Run(time)) => Ok(time),
        _ => Err(format!("time must be a duration such as 250ms or 3s, not \"{value}\"")),
    }
}

/// Parses the space-separated `name=value` options after the first word. A quoted value may contain spaces.
fn options(info: &str) -> Result<Vec<(String, String)>, String> {
    let mut rest = info.trim_prefix(WORD);
    if !rest.is_empty() && !rest.starts_with([' ', '\t']) {
        return Err(format!(
            "expected a space after `{WORD}`, followed by options such as step=50"
        ));
    }
    let mut all = Vec::new();
    loop {
        rest = rest.trim_start();
        if rest.is_empty() {
            return Ok(all);
        }
        let word = rest.split_whitespace().next().unwrap_or_default();
        let Some((name, _)) = word.split_once('=').filter(|(name, _)| !name.is_empty()) else {
            return Err(format!(
                "\"{word}\" is not a valid option: write name=value, such as step=50"
            ));
        };
        let after = &rest[name.len() + 1..];
        let closers = match after.chars().next() {
            Some('"') => &['"'],
            first => first.map_or(&[][..], closing_quotes),
        };
        let (value, behind) = match after.strip_prefix(|_| !closers.is_empty()) {
            Some(quoted) => quoted
                .split_once(closers)
                .filter(|(_, behind)| behind.is_empty() || behind.starts_with([' ', '\t']))
                .ok_or_else(|| format!("the value of {name} has no closing quote"))?,
            None => after.split_at(after.find(char::is_whitespace).unwrap_or(after.len())),
        };
        if value.is_empty() {
            return Err(format!("{name} has no value"));
        }
        all.push((name.to_string(), value.to_string()));
        rest = behind;
    }
}
