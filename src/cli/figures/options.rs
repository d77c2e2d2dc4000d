//! Checks the lines of a block that set the options of its embed, such as `#| controls: step`.

use quorarium_core::link::figure::{RestingStop, Setting, options};
use quorarium_core::scenario::diagnostic::Diagnostic;
use quorarium_core::scenario::word::unknown;

/// The options that `embed.js` reads.
const NAMES: [&str; 12] = [
    "step", "stop", "view", "theme", "controls", "faults", "panels", "layout", "loading", "height",
    "label", "lang",
];

/// The wrong options, which the page would ignore. The text begins on line `first` of its page.
pub fn errors(text: &str, first: u32) -> Vec<Diagnostic> {
    let error = |(index, option): (usize, Setting)| {
        Some(Diagnostic::of_line(first + index as u32, problem(option)?))
    };
    options(text).filter_map(error).collect()
}

/// The number that a `stop` option has, after the index of its line.
pub fn resting_stop(text: &str) -> Option<(usize, usize)> {
    options(text).find_map(|(index, option)| match option {
        Ok(("stop", value)) => Some((index, value.parse().ok()?)),
        _ => None,
    })
}

/// The value of an option. As on the page, the last line that sets it counts.
pub fn value<'t>(text: &'t str, name: &str) -> Option<&'t str> {
    let all = options(text).filter_map(|(_, option)| option.ok());
    all.filter(|(known, _)| *known == name).last().map(|(_, value)| value)
}

fn problem(option: Setting) -> Option<String> {
    let (name, value) = match option {
        Ok(pair) => pair,
        Err(why) => return Some(why.to_string()),
    };
    let choices: &[&str] = match name {
        _ if !NAMES.contains(&name) => return Some(unknown("option", name, &NAMES)),
        "step" | "height" if value.parse::<u64>().is_err() => {
            return Some(format!("{name} must be a whole number"));
        }
        "stop" if RestingStop::parse(value).is_none() => {
            return Some(RestingStop::INVALID.to_string());
        }
        "theme" => &["auto", "light", "dark"],
        "controls" => &["full", "step", "none"],
        "faults" => &["on", "off"],
        "layout" => &["page", "slide"],
        "loading" => &["lazy", "eager"],
        "panels" => &["logs", "caption", "timeline", "console", "none"],
        _ => return None,
    };
    value
        .split(|sign| sign == ',' && name == "panels")
        .find(|it| !choices.contains(it))
        .map(|it| unknown("value", it, choices))
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_script_reads_the_same_options() {
        let script = std::fs::read_to_string("static/embed.js").unwrap();
        assert!(script.contains(&format!("OPTIONS = ['{}'];", super::NAMES.join("', '"))));
    }
}
