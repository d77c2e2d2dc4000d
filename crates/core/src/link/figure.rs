//! A figure that an author has written as text in a page of their own.

use super::LINK_MAX;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::statement::Scenario;
use crate::session::opening::open::open_with_capacity;
use crate::session::running::capacity::LAB_STEPS_MAX;

/// The longest `s` parameter of a figure. The rest of the address is left for the embed's options.
pub const PACKED_MAX: usize = LINK_MAX - 200;

/// The error for a figure that exceeds [`PACKED_MAX`].
pub const TOO_LONG: &str = "this scenario is too long for a figure: save it next to the web app, and embed it with ?file=NAME";

/// The start of a line that sets an option of the embed. To a scenario, such a line is a comment.
pub const OPTION: &str = "#|";

/// An option's name and its value, or the error about a line that has no such pair.
pub type Setting<'t> = Result<(&'t str, &'t str), &'static str>;

/// The lines of a text that set an option, each with its index.
pub fn options(text: &str) -> impl Iterator<Item = (usize, Setting<'_>)> {
    text.lines().enumerate().filter_map(|(index, line)| {
        let pair = line.trim().strip_prefix(OPTION)?.split_once([':', '=']);
        let pair = pair.map(|(name, value)| (name.trim(), value.trim().trim_matches('"')));
        Some((index, pair.ok_or("expected an option, such as `#| controls: step`")))
    })
}

/// The stop at which a story rests until its reader does something. It is the parameter `stop` of an address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RestingStop {
    Last,
    /// The stop with this number, counted from 1.
    Numbered(usize),
}

impl RestingStop {
    pub const PARAMETER: &str = "stop";

    /// The error for an option that [`RestingStop::parse`] rejects.
    pub const INVALID: &str = "stop must be `last` or the number of a stop, counted from 1";

    /// Reads `last` or a stop's number.
    pub fn parse(text: &str) -> Option<RestingStop> {
        match text {
            "last" => Some(RestingStop::Last),
            _ => text.parse().ok().filter(|number| *number > 0).map(RestingStop::Numbered),
        }
    }
}

/// The name of built-in content, such as `raft/figure-8`, if the text has nothing else but options.
pub fn name(text: &str) -> Option<&str> {
    let mut lines =
        text.lines().map(str::trim).filter(|it| !it.is_empty() && !it.starts_with(OPTION));
    let only = lines.next()?;
    (only.contains('/') && !only.contains(char::is_whitespace) && lines.next().is_none())
        .then_some(only)
}

/// The path of the page that shows a scenario, unless that page is a lab.
pub fn page_of(scenario: &Scenario) -> Option<&'static str> {
    match scenario {
        it if it.is_multi_raft() => Some("multi-raft"),
        it if it.is_comparison() => Some("compare"),
        it if it.is_experiment() => Some("speed"),
        _ => None,
    }
}

/// Fails if a lab's run has more steps than the page plays. Call this first, because the command line's own limit is twenty
/// times as high. Any other error in the text is left to the run.
pub fn check_steps(text: &str) -> Result<(), Diagnostic> {
    let Ok(opened) = open_with_capacity(text, LAB_STEPS_MAX) else { return Ok(()) };
    let Some(last) = opened.problems.last().filter(|_| opened.is_truncated) else { return Ok(()) };

    let message = format!(
        "this figure is too long, because the page plays at most {LAB_STEPS_MAX} steps: shorten its run"
    );
    Err(Diagnostic::impossible(message).on_line(last.line))
}
