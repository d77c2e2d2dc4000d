//! Draws the goals of a part, with their buttons, their hints, and the reason why an attempt has failed.

use super::article::RunState;
use super::part::LessonPart;
use crate::web::action::{LessonCommand, UiAction};
use crate::web::widgets::icon::{self, icon};
use quorarium_core::language::tr;
use quorarium_core::lesson::player::Goal;
use quorarium_core::lesson::prose::filled;
use yew::prelude::*;

/// The icon of Show me.
pub(super) const EYE: &str =
    "M3 12s3.500-6 9-6 9 6 9 6-3.500 6-9 6-9-6-9-6zM12 9.500a2.500 2.500 0 1 0 .1 0z";
/// The icon of a hint.
pub(super) const BULB: &str =
    "M9.500 17.500c0-2-3-3.500-3-7.300a5.500 5.500 0 1 1 11 0c0 3.800-3 5.300-3 7.300zM10 20.500h4";

impl LessonPart {
    pub(super) fn goals(&self, state: &RunState, act: &Callback<UiAction>) -> Html {
        let goals: Vec<(usize, &Goal)> = self.now.drawn.goals().collect();
        let open = goals.iter().position(|(_, goal)| !goal.is_reached);
        let title = match (goals.len(), open) {
            (1, Some(_)) => tr!("Your goal").to_string(),
            (all, Some(open)) => tr!("Goal {number} of {all}", number = open + 1, all),
            (1, None) => tr!("Goal reached").to_string(),
            (_, None) => tr!("Goals reached").to_string(),
        };
        let goal = |(place, (at, goal)): (usize, &(usize, &Goal))| {
            let class = match goal.is_reached {
                true => Some("done"),
                false => (open == Some(place)).then_some("now"),
            };
            html! { <li {class}>{ self.task(*at, goal, state, act) }{ self.help(*at, goal, act) }</li> }
        };
        html! {
            <section class="goals" aria-labelledby="goals">
                <h2 id="goals">{ title }</h2>
                <ul>{ for goals.iter().enumerate().map(goal) }</ul>
                if open.is_none() && goals.iter().any(|(_, goal)| goal.was_shown) {
                    <p class="dim">{ tr!("That was one way to reach the goal. Step back to review the solution, or restart this part and try to reach the goal yourself.") }</p>
                }
                if self.now.solution.1.is_some() {
                    <button type="button" class="btn quiet" data-do={LessonCommand::SaveSolution} title={tr!("Save your actions to a file that you can hand in")}>{ tr!("Save solution") }</button>
                }
            </section>
        }
    }

    fn task(&self, at: usize, goal: &Goal, state: &RunState, act: &Callback<UiAction>) -> Html {
        let button = |(place, (says, moves)): (usize, &(String, String))| {
            html! {
                <button type="button" class={classes!("btn", is_set(moves, state).then_some("on"))} data-do={LessonCommand::Press(at, place)}>{ self.own(says) }</button>
            }
        };
        html! {
            <>
                <div class="task">
                    <span class="gk">if goal.is_reached { { icon(icon::TICK) } }</span>
                    <span>
                        { self.text(at, &goal.task.goal, act) }
                        <span class="sr">{ if goal.is_reached { tr!(" (reached)") } else { tr!(" (not reached yet)") } }</span>
                        if !goal.is_reached {
                            { " " }<button type="button" class="show-me" data-do={LessonCommand::ShowSolution(at)}>{ tr!("Show me") }</button>
                        }
                    </span>
                </div>
                if !goal.task.buttons.is_empty() {
                    <div class="tries">{ for goal.task.buttons.iter().enumerate().map(button) }</div>
                }
                if !goal.task.reading.is_empty() {
                    <p class="tried" role="status">{ self.text(at, &filled(&goal.task.reading, state.facts, &mut Vec::new()), act) }</p>
                }
            </>
        }
    }

    /// Draws the reason why the attempt has failed, or else the latest hint.
    fn help(&self, at: usize, goal: &Goal, act: &Callback<UiAction>) -> Html {
        let hint = goal.task.hints[..goal.hints].last().filter(|_| !goal.is_reached);
        // One mistake may put several goals out of reach, and one reason is enough.
        let first_lost = self.now.drawn.goals().find(|(_, goal)| goal.is_lost).map(|it| it.0);
        html! {
            if first_lost == Some(at) {
                <p class="astray" role="status">
                    if goal.reason.is_empty() {
                        { tr!("You can no longer reach this goal. ") }
                    } else {
                        <b>{ tr!("You can no longer reach this goal:") }</b>{ " " }{ self.text(at, &goal.reason, act) }{ " " }
                    }
                    if let Some(place) = &goal.in_reach {
                        <button type="button" class="show-me" data-do={format!("do {}", place.statement())}>
                            { tr!("Rewind to step {step}", step = place.step) }
                        </button>
                    }
                </p>
            } else if let Some(hint) = hint.filter(|_| first_lost.is_none()) {
                <p class="hint" role="status">
                    <b>{ icon(BULB) }{ tr!("Hint {hint} of {all}", hint = goal.hints, all = goal.task.hints.len()) }</b>
                    { " " }{ self.text(at, hint, act) }
                </p>
            }
        }
    }
}

/// True if the option that these statements set last has that value now.
fn is_set(moves: &str, state: &RunState) -> bool {
    let last = moves.lines().rev().find_map(|line| line.strip_prefix("set ")?.split_once(' '));
    last.is_some_and(|(name, text)| {
        state
            .options
            .iter()
            .any(|(option, value)| option.name == name && option.parse(text).as_ref() == Ok(value))
    })
}
