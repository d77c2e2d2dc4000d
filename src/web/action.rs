//! The actions of the page. Every button names its action in a `data-do` attribute.
//!
//! An action is a word or two (`step`, `seek 50`, `view tables`), or `do` followed by a statement of the scenario language
//! (`do crash A`). A control replaces `{}` with its value, and a form replaces `{name}` with the value of that field, as in
//! `do request {command}{to}`. Clicks, keys and messages to an embed therefore all produce the same actions.

mod choices;
pub(crate) mod commands;
mod tasks;

pub use choices::{EventFilter, Panel, Sheet, Spacing};
pub(crate) use tasks::CommonTask;

use super::pace::Speed;
use crate::link::View;
use crate::render::target::Target;
use crate::session::bookmark::Bookmark;

/// An action.
#[derive(Clone, Debug, PartialEq)]
pub enum UiAction {
    /// Goes so many steps forward, or back.
    StepBy(i64),
    /// Goes to a step.
    Seek(u64),
    /// Goes on until something else is true than now, or back to where something else was.
    Headline(bool),
    /// Goes to the last recorded step.
    End,
    /// Begins or stops playing.
    TogglePlay,
    /// Sets the speed.
    Speed(Speed),
    /// Goes so many speeds up or down.
    Faster(i32),
    /// Selects a target.
    Select(Target),
    /// Presses a target; the effect depends on the target.
    Press(Target),
    /// Opens the panel of a target.
    Open(Target),
    /// Opens the panel of the selected target.
    OpenSelected,
    /// Selects the target so many places further on the stage.
    MoveSelection(i32),
    /// Selects the cell so many logs further down.
    MoveSelectionDown(i32),
    /// Goes to the next event of the selected node, or the one before.
    OfNode(i32),
    /// Goes to the next election, commit or intervention, or the one before.
    Notable(i32),
    /// Does what a letter means for the selected target.
    Letter(char),
    /// Opens the sheet for a client's request to the node at this place.
    OpenRequest(usize),
    /// Closes the sheet or the panel, or ends the selection.
    Close,
    /// Shows another view.
    View(View),
    /// Shows the next view.
    NextView,
    /// Goes to the next branch.
    NextBranch,
    /// Sets the spacing of the steps in the space-time view.
    Spacing(Spacing),
    /// Opens or closes a sheet.
    Sheet(Sheet),
    /// Leaves heartbeats that change nothing out of the events, or not.
    HideHeartbeats(bool),
    /// Lists the steps that a filter lets through, or all.
    FilterEvents(Option<EventFilter>),
    /// Lists earlier events too.
    Earlier,
    /// Opens or closes a panel.
    Panel(Panel),
    /// Shows or hides the quorums that elected and committed.
    Quorum,
    /// Shows or hides our source for a rule, by the rule's id.
    Source(String),
    /// Performs a statement.
    Statement(String),
    /// Starts again, with nothing recorded.
    Reset,
    /// Restores the stashed history.
    BringBack,
    /// Starts another cluster: the line with its size or its seed.
    SetUp(String),
    /// Turns single keys on or off.
    Keys(bool),
    /// Fetches again the files that did not come.
    Fetch,
    /// A task about links, files, branches or search.
    Task(String),
    /// Opens the text of a scenario in place of the present history.
    Text(String),
    /// A command that only the host of the lab understands.
    HostCommand(String),
    /// Begins or ends presenting; with words, a command that only the presenter understands.
    Present(String),
    /// Hands the history back to its lesson.
    ToLesson,
    /// Switches between light and dark.
    Theme,
}

impl UiAction {
    /// Goes to a place in the history, whatever branch it is on.
    pub fn go_to(place: &Bookmark) -> UiAction {
        UiAction::Statement(place.statement().to_string())
    }

    /// Reads an action; none if the text is none.
    pub fn parse(text: &str) -> Option<UiAction> {
        // Leading blank lines are kept, because errors refer to line numbers.
        if let Some(scenario) = text.strip_prefix("text ") {
            return Some(UiAction::Text(scenario.to_string()));
        }
        let text = text.trim();
        let (word, rest) = text.split_once(' ').unwrap_or((text, ""));
        let rest = rest.trim();
        Some(match (word, rest) {
            ("step", "") => UiAction::StepBy(1),
            ("back", "") => UiAction::StepBy(-1),
            ("by", steps) => UiAction::StepBy(steps.parse().ok()?),
            ("seek", step) => UiAction::Seek(step.parse().ok()?),
            ("end", "") => UiAction::End,
            ("headline", "next") => UiAction::Headline(true),
            ("headline", "before") => UiAction::Headline(false),
            ("play", "") => UiAction::TogglePlay,
            ("speed", quarters) => UiAction::Speed(Speed(quarters.parse().ok()?)),
            ("faster", "") => UiAction::Faster(1),
            ("slower", "") => UiAction::Faster(-1),
            ("select", target) => UiAction::Select(target.parse().ok()?),
            ("press", target) => UiAction::Press(target.parse().ok()?),
            ("open", target) => UiAction::Open(target.parse().ok()?),
            ("ask", place) => UiAction::OpenRequest(place.parse().ok()?),
            ("notable", by) => UiAction::Notable(by.parse().ok()?),
            ("close", "") => UiAction::Close,
            ("view", view) => UiAction::View(View::parse(view)?),
            ("spacing", spacing) => UiAction::Spacing(Spacing::parse(spacing)?),
            ("sheet", sheet) => UiAction::Sheet(Sheet::parse(sheet)?),
            ("panel", panel) => UiAction::Panel(Panel::parse(panel)?),
            ("quorum", "") => UiAction::Quorum,
            ("source", rule) if !rule.is_empty() => UiAction::Source(rule.to_string()),
            ("do", statement) if !statement.is_empty() => {
                UiAction::Statement(statement.to_string())
            }
            ("heartbeats", "on") => UiAction::HideHeartbeats(true),
            ("heartbeats", "off") => UiAction::HideHeartbeats(false),
            ("only", "all") => UiAction::FilterEvents(None),
            ("only", only) => UiAction::FilterEvents(Some(only.parse().ok()?)),
            ("earlier", "") => UiAction::Earlier,
            ("task", words) if !words.is_empty() => UiAction::Task(words.to_string()),
            ("guide", words) if !words.is_empty() => UiAction::HostCommand(words.to_string()),
            ("present", words) => UiAction::Present(words.to_string()),
            ("to-lesson", "") => UiAction::ToLesson,
            ("reset", "") => UiAction::Reset,
            ("bring-back", "") => UiAction::BringBack,
            ("set-up", line) => UiAction::SetUp(line.to_string()),
            ("keys", "on") => UiAction::Keys(true),
            ("keys", "off") => UiAction::Keys(false),
            ("fetch", "") => UiAction::Fetch,
            ("theme", "") => UiAction::Theme,
            _ => return None,
        })
    }
}

/// The text of an action with the values of its controls in the places of their names.
pub fn fill<'v>(action: &str, values: impl Iterator<Item = (&'v str, &'v str)>) -> String {
    values.fold(action.to_string(), |action, (name, value)| {
        action.replace(&format!("{{{name}}}"), value)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn actions_are_parsed() {
        assert_eq!(UiAction::parse("step"), Some(UiAction::StepBy(1)));
        assert_eq!(UiAction::parse(" by -10 "), Some(UiAction::StepBy(-10)));
        assert_eq!(UiAction::parse("press node-2"), Some(UiAction::Press(Target::Node(2))));
        assert_eq!(UiAction::parse("view space-time"), Some(UiAction::View(View::SpaceTime)));
        assert_eq!(UiAction::parse("do crash A"), Some(UiAction::Statement("crash A".to_string())));
    }

    #[test]
    fn malformed_actions_are_rejected() {
        for text in
            ["", "do", "do ", "seek", "seek x", "step 3", "press body", "view", "Step", "<x>"]
        {
            assert_eq!(UiAction::parse(text), None, "{text}");
        }
    }

    #[test]
    fn placeholders_are_replaced_by_values() {
        let values = [("command", "x=1"), ("to", " to B")];
        assert_eq!(fill("do request {command}{to}", values.into_iter()), "do request x=1 to B");
        assert_eq!(fill("seek {}", [("", "12")].into_iter()), "seek 12");
    }
}
