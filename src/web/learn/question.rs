//! Draws a question: its choices, and then which one was right and why.

use super::part::LessonPart;
use crate::web::action::{LessonCommand, UiAction};
use crate::web::widgets::icon::{self, icon};
use quorarium_core::language::tr;
use quorarium_core::lesson::player::{Outcome, Question};
use yew::prelude::*;

impl LessonPart {
    pub(super) fn question(
        &self,
        at: usize,
        question: &Question,
        is_moving: bool,
        act: &Callback<UiAction>,
    ) -> Html {
        let name = format!("answer-{at}");
        let is_open = question.outcome.is_none();
        let choice = |(place, choice): (usize, &quorarium_core::lesson::Choice)| {
            let is_chosen = question.chosen == Some(place);
            let is_right = question.outcome == Some(Outcome::Right(place));
            let is_wrong =
                is_chosen && !is_right && matches!(question.outcome, Some(Outcome::Right(_)));
            let class = match (is_open, is_chosen, is_right) {
                (true, true, _) => "opt on",
                (false, _, true) => "opt right",
                (false, true, false) => "opt on other",
                _ => "opt",
            };
            html! {
                <li>
                    <label {class}>
                        if is_right {
                            <span class="sign">{ icon(icon::TICK) }</span>
                        } else if is_wrong {
                            <span class="sign">{ icon(icon::CROSS) }</span>
                        } else {
                            <input type="radio" name={name.clone()} checked={is_chosen} disabled={!is_open || is_moving}
                                aria-keyshortcuts={(place + 1).to_string()} data-do={LessonCommand::Choose(place)} />
                        }
                        <span>{ self.text(at, &choice.says, act) }</span>
                        if is_right { <b class="judgment">{ if is_chosen { tr!("Correct") } else { tr!("Right answer") } }</b> }
                        if is_wrong { <b class="judgment">{ tr!("Incorrect") }</b> }
                        if is_open { <kbd aria-hidden="true">{ place + 1 }</kbd> }
                    </label>
                    if !is_open && (is_right || is_chosen) {
                        <p class="answer">{ self.text(at, &choice.why, act) }</p>
                    }
                </li>
            }
        };
        html! {
            <section class={if is_open { "ask open" } else { "ask" }} aria-labelledby={format!("ask-{at}")}>
                <h2 id={format!("ask-{at}")}>{ self.text(at, &question.predict.ask, act) }</h2>
                <ol>{ for question.predict.choices.iter().enumerate().map(choice) }</ol>
                if question.outcome == Some(Outcome::Astray) {
                    <p class="astray" role="status">
                        { tr!("You changed the run, so none of these answers applies. Restart this part to see the answer.") }
                    </p>
                }
            </section>
        }
    }
}
