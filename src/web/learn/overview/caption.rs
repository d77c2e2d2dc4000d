//! Draws what stands above an overview's picture: a caption, a question, its feedback, the goal or the summary.

use super::Overview;
use crate::web::action::UiAction;
use crate::web::widgets::icon::{self, icon};
use quorarium_core::language::tr;
use quorarium_core::lesson::Block;
use quorarium_core::lesson::overview::{Kind, Stop};
use quorarium_core::lesson::player::{Outcome, Question, ShownBlock};
use quorarium_core::link::lesson_source::LessonSource;
use quorarium_core::render::plain::renamed;
use yew::prelude::*;

impl Overview {
    pub(super) fn caption(&self, act: &Callback<UiAction>) -> Html {
        let part = &self.lesson.part;
        let Stop { kind, block, .. } = self.stop();
        let words = match (kind, part.now.drawn.seen().get(block)) {
            _ if self.has_taken_over => self.of_free_run(),
            (Kind::Goal, _) => part.goals(&self.lesson.run_state(), act),
            // The feedback waits for the end of the movement that justifies it.
            (Kind::Answer, Some(ShownBlock::Question(question))) if self.is_replaying() => {
                html! { <h1 class="headline">{ part.text(block, &question.predict.ask, act) }</h1> }
            }
            (Kind::Answer, Some(ShownBlock::Question(question))) => self.feedback(question, act),
            (_, Some(ShownBlock::Question(question))) => part.question(block, question, false, act),
            (_, Some(ShownBlock::Plain(Block::Remember(lines)))) => html! {
                <>
                    <h1 class="headline">{ tr!("Summary") }</h1>
                    <ol class="points">{ for lines.iter().map(|line| html! { <li>{ part.text(block, line, act) }</li> }) }</ol>
                    if matches!(part.source, LessonSource::Ours(_)) { { part.practice() } }
                </>
            },
            _ => self.headline_and_line(act),
        };

        // The generated headlines of a running cluster change too often to be read aloud.
        let live = if self.has_taken_over { "off" } else { "polite" };
        let opened = part.now.opened.as_ref().map(|(block, _)| part.opened(*block));
        html! {
            <section class="overview-caption" aria-labelledby="part">
                <div id="caption" role="status" aria-live={live}><div key={self.at}>{ words }</div></div>
                { opened.unwrap_or_default() }
                if !part.now.problem.is_empty() { <p class="astray" role="status">{ &part.now.problem }</p> }
            </section>
        }
    }

    fn headline_and_line(&self, act: &Callback<UiAction>) -> Html {
        let part = &self.lesson.part;
        let Stop { block, end, .. } = self.stop();
        let line = |(at, seen): (usize, &ShownBlock)| match seen {
            ShownBlock::Plain(Block::Prose(prose)) => part.prose(at, prose, act),
            ShownBlock::Plain(Block::Shows(shown)) => {
                html! { <p>{ for shown.iter().map(|(_, says)| html! { <>{ part.text(at, says, act) }{ " " }</> }) }</p> }
            }
            _ => Html::default(),
        };
        let lines = part.now.drawn.seen().iter().enumerate().take(end).skip(block).map(line);

        let follows_goal = self.at > 0 && self.stops[self.at - 1].kind == Kind::Goal;
        html! {
            <>
                <h1 class="headline">{ part.own(part.now.drawn.headline_of(block).unwrap_or_default()) }</h1>
                <div class="line">
                    if follows_goal { <b class="judged right">{ icon(icon::TICK) }{ tr!("Goal reached") }</b> }
                    { for lines }
                </div>
            </>
        }
    }

    /// The right answer, with the reason for it or against the reader's choice.
    fn feedback(&self, question: &Question, act: &Callback<UiAction>) -> Html {
        let part = &self.lesson.part;
        let block = self.stop().block;
        let choices = &question.predict.choices;
        let Some(Outcome::Right(right)) = question.outcome else { return Html::default() };
        let wrong = question.chosen.filter(|chosen| *chosen != right);

        let verdict = match (question.chosen, wrong) {
            (_, Some(_)) => {
                html! { <b class="judged">{ icon(icon::CROSS) }{ tr!("Incorrect") }</b> }
            }
            (Some(_), None) => {
                html! { <b class="judged right">{ icon(icon::TICK) }{ tr!("Correct") }</b> }
            }
            (None, None) => Html::default(),
        };
        html! {
            <>
                <h1 class="headline feedback">
                    <span class="lead-in">{ tr!("Right answer") }{ ": " }</span>{ part.text(block, &choices[right].says, act) }
                </h1>
                <div class="line">
                    { verdict }
                    <p class="answer">{ part.text(block, &choices[wrong.unwrap_or(right)].why, act) }</p>
                </div>
            </>
        }
    }

    /// What is happening in a run that the reader has taken over.
    fn of_free_run(&self) -> Html {
        let scene = self.lesson.lab.state.on_stage().0;
        let names = self.lesson.part.lesson.overview().map_or(&[][..], |it| &it.names);
        html! {
            <>
                <h1 class="headline">{ renamed(&scene.headline, names) }</h1>
                <div class="line"><p>{ tr!("You control the cluster now. Use the buttons, and then click Play.") }</p></div>
            </>
        }
    }
}
