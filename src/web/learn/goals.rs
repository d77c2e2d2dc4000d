//! Draws the goals of a part, with their buttons, their hints, and the ways out of an attempt that has gone wrong.

use super::part::{PartView, RunState};
use crate::web::action::LessonCommand;
use crate::web::icons;
use crate::web::lab::view::named_nodes::with_marks;
use crate::web::widgets::icon::icon;
use quorarium_core::lesson::passage::Passage;
use quorarium_core::lesson::player::{Goal, Setback};
use quorarium_core::lesson::prose::filled;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// The icon of a hint.
const BULB: &str =
    "M9.500 17.500c0-2-3-3.500-3-7.300a5.500 5.500 0 1 1 11 0c0 3.800-3 5.300-3 7.300zM10 20.500h4";

impl PartView<'_> {
    /// The goals of a passage. They are numbered among all goals of the part.
    pub(super) fn goals(&self, passage: &Passage, state: &RunState) -> Html {
        let (shown, all) = (self.reading.shown(), self.lesson.parts[self.at].goals());
        let open = shown.goals().enumerate().find(|(_, (_, goal))| !goal.is_reached);
        let title = match open {
            Some(_) if all == 1 && self.reading.player.is_in_ladder() => {
                tr!(
                    "Challenge {number} of {all}",
                    number = self.at + 1,
                    all = self.lesson.own_parts()
                )
            }
            Some(_) if all == 1 => tr!("Your goal").to_string(),
            Some((index, _)) => tr!("Goal {number} of {all}", number = index + 1, all),
            None if shown.was_shown() => tr!("Solution shown").to_string(),
            None => tr!("Goal reached").to_string(),
        };

        let goal = |(block, goal): (usize, &Goal)| {
            let class = match goal.is_reached {
                true => Some("done"),
                false => open.filter(|(_, (first, _))| *first == block).map(|_| "now"),
            };
            html! { <li {class}>{ self.task(block, goal, state) }{ self.help(block, goal) }</li> }
        };
        let goals = shown.goals().filter(|(block, _)| passage.blocks().contains(block));
        html! {
            <section class="goals" aria-labelledby="goals">
                <h2 id="goals">{ title }</h2>
                <ul>{ for goals.map(goal) }</ul>
                if !self.reading.follows_goal() { { self.save_button() } }
            </section>
        }
    }

    pub(super) fn save_button(&self) -> Html {
        html! {
            if self.reading.solution().is_some() {
                <button type="button" class="btn quiet" data-do={LessonCommand::SaveSolution} title={tr!("Save your actions to a file that you can hand in")}>{ tr!("Save solution") }</button>
            }
        }
    }

    fn task(&self, at: usize, goal: &Goal, state: &RunState) -> Html {
        let button = |(place, (says, moves)): (usize, &(String, String))| {
            html! {
                <button type="button" class={classes!("btn", is_set(moves, state).then_some("on"))} data-do={LessonCommand::Press(at, place)}>{ self.own(says) }</button>
            }
        };
        html! {
            <>
                <div class="task">
                    <span class="gk">if goal.is_reached { { icon(icons::TICK) } }</span>
                    <span>
                        { self.text(at, &goal.task.goal) }
                        <span class="sr">{ if goal.is_reached { tr!(" (reached)") } else { tr!(" (not reached yet)") } }</span>
                        if !goal.is_reached {
                            { " " }<button type="button" class="show-me" data-do={LessonCommand::ShowSolution(at)}>{ tr!("Show me") }</button>
                        }
                    </span>
                </div>
                if let Some(line) = state.turn.filter(|_| self.reading.open_goal() == Some(at)) {
                    <p class="turn">
                        if line.is_empty() { { self.opening(state) } } else { { with_marks(line, state.marks) } }
                        if self.reading.player.offers_explanation() && !state.is_replaying {
                            { " " }<button type="button" class="btn explain" data-do={LessonCommand::ShowSolution(at)}>{ tr!("Show the explanation") }</button>
                        }
                    </p>
                }
                if !goal.task.buttons.is_empty() {
                    <div class="tries">{ for goal.task.buttons.iter().enumerate().map(button) }</div>
                }
                if !goal.task.reading.is_empty() {
                    <p class="tried" role="status">{ self.text(at, &filled(&goal.task.reading, state.facts, &mut Vec::new())) }</p>
                }
            </>
        }
    }

    /// Draws what has gone wrong, and the latest hint unless the attempt has to start again.
    fn help(&self, at: usize, goal: &Goal) -> Html {
        let drawn = self.reading.shown();
        let hint = goal.task.hints[..goal.hints].last().filter(|_| !goal.is_reached);
        // The live region is there before its words, because screen readers ignore what a new region holds.
        html! {
            <div role="status">
                if let Some(setback) = drawn.setback().filter(|it| it.block == at) {
                    { self.setback(setback) }
                }
                if let Some(hint) = hint.filter(|_| !drawn.is_stuck()) {
                    <p class="hint">
                        <b>{ icon(BULB) }{ tr!("Hint {hint} of {all}", hint = goal.hints, all = goal.task.hints.len()) }</b>
                        { " " }{ self.text(at, hint) }
                    </p>
                }
            </div>
        }
    }

    fn setback(&self, setback: &Setback) -> Html {
        let verdict = match (setback.is_lost, setback.reason.is_empty()) {
            (true, true) => tr!("You can no longer reach this goal. "),
            (true, false) => tr!("You can no longer reach this goal:"),
            (false, true) => tr!("This attempt is stalled."),
            (false, false) => tr!("This attempt is stalled:"),
        };
        let button = |command: LessonCommand, label: &str| {
            html! { <>{ " " }<button type="button" class="show-me way-out" data-do={command}>{ label.to_string() }</button></> }
        };

        html! {
            <p class="astray">
                <b>{ verdict }</b>{ " " }{ self.text(setback.block, &setback.reason) }
                { for setback.repair.iter().map(|it| button(LessonCommand::Repair, &it.label)) }
                { for setback.rewind.iter().map(|it| button(LessonCommand::Rewind, &it.label)) }
            </p>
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
