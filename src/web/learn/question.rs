//! Draws a question with its choices, and then the feedback on the reader's choice.

use super::part::PartView;
use crate::web::action::LessonCommand;
use crate::web::icons;
use crate::web::widgets::icon::icon;
use quorarium_core::lesson::Choice;
use quorarium_core::lesson::passage::Kind;
use quorarium_core::lesson::player::{Outcome, Question, ShownBlock};
use quorarium_engine::translation::tr;
use yew::prelude::*;

impl PartView<'_> {
    /// The question in a block that the reader has come to.
    pub(super) fn question_in(&self, block: usize) -> Option<&Question> {
        match self.reading.shown().seen().get(block)? {
            ShownBlock::Question(question) => Some(question),
            _ => None,
        }
    }

    /// The question that waits for the reader, with its block.
    pub(super) fn open_question(&self) -> Option<(usize, &Question)> {
        match self.reading.passage().kind {
            Kind::Question(block) => Some((block, self.question_in(block)?)),
            _ => None,
        }
    }

    pub(super) fn question(&self, block: usize, question: &Question) -> Html {
        let choice = |(index, choice): (usize, &Choice)| {
            let is_chosen = question.chosen == Some(index);
            html! {
                <li>
                    <label class={classes!("opt", is_chosen.then_some("on"))}>
                        <input type="radio" name={format!("answer-{block}")} checked={is_chosen}
                            aria-keyshortcuts={(index + 1).to_string()} data-do={LessonCommand::Choose(index)} />
                        <span>{ self.text(block, &choice.says) }</span>
                    </label>
                </li>
            }
        };
        html! {
            <section class="ask open" aria-labelledby={format!("ask-{block}")}>
                <h2 id={format!("ask-{block}")}>{ self.text(block, &question.predict.ask) }</h2>
                <ol>{ for question.predict.choices.iter().enumerate().map(choice) }</ol>
            </section>
        }
    }

    /// The right answer with its reason. After a wrong choice, the reason against that one has the most weight.
    pub(super) fn feedback(&self, block: usize, question: &Question) -> Html {
        let Some(Outcome::Right(index)) = question.outcome else {
            return html! {
                <p class="astray">{ tr!("You changed the run, so none of these answers applies. Restart this part to see the answer.") }</p>
            };
        };
        let (choices, text) = (&question.predict.choices, |words| self.text(block, words));
        let is_correct = question.chosen == Some(index);
        let verdict = if is_correct { tr!("Correct") } else { tr!("Right answer") };
        let right = html! {
            <><b class="judged right">{ icon(icons::TICK) }{ verdict }{ ":" }</b>{ " " }{ text(&choices[index].says) }</>
        };
        let reason = text(&choices[index].why);

        // The lesson goes on from the right answer's reason, so only a line, which has no room for both, folds it.
        match question.chosen.filter(|_| !is_correct).and_then(|chosen| choices.get(chosen)) {
            Some(wrong) => html! {
                <div class="feedback">
                    <p class="mistake">
                        <b class="judged">{ icon(icons::CROSS) }<span class="sr">{ tr!("Incorrect") }{ ". " }</span>{ tr!("You chose:") }</b>
                        { " " }{ text(&wrong.says) }
                    </p>
                    <p class="weighty">{ text(&wrong.why) }</p>
                    <p class="correction">{ right }{ " " }if self.has_line { { self.more_button(block, tr!("Why?")) } }</p>
                    if !self.has_line {
                        <p>{ reason }</p>
                    } else if self.unfolded == Some(block) {
                        <p class="unfolded">{ reason }</p>
                    }
                </div>
            },
            None => html! {
                <div class="feedback"><p class="weighty correction">{ right }</p><p>{ reason }</p></div>
            },
        }
    }
}
