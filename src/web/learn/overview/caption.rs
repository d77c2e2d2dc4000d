//! Draws what stands above an overview's picture: a caption, a question, its feedback, the goal or the summary.

use super::Overview;
use crate::web::action::{LessonCommand, UiAction};
use crate::web::lab::view::named_nodes::with_marks;
use crate::web::language::authored;
use crate::web::widgets::icon::{self, icon};
use quorarium_core::language::tr;
use quorarium_core::lesson::Block;
use quorarium_core::lesson::overview::{Kind, Stop};
use quorarium_core::lesson::player::{Outcome, Question, ShownBlock};
use quorarium_core::lesson::prose::plain;
use quorarium_core::link::lesson_source::LessonSource;
use yew::prelude::*;

/// The most characters of a headline or a question in large type.
const SHORT: usize = 58;

impl Overview {
    pub(super) fn caption(&self, act: &Callback<UiAction>) -> Html {
        let part = &self.lesson.part;
        let Stop { kind, block, .. } = self.stop();
        let words = match (kind, part.now.drawn.seen().get(block)) {
            _ if self.lesson.has_taken_over => self.of_free_run(),
            (Kind::Goal, _) => part.goals(&self.lesson.run_state(), act),
            (Kind::Slider, _) => part.slider(act),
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
        let live = if self.lesson.has_taken_over { "off" } else { "polite" };
        let opened = part.now.opened.as_ref().map(|(block, _)| part.opened(*block));
        let length = match part.now.drawn.seen().get(block) {
            Some(ShownBlock::Question(question)) => plain(&question.predict.ask).len(),
            _ => part.now.drawn.headline_of(block).map_or(0, str::len),
        };
        html! {
            <section class={classes!("overview-caption", (length > SHORT).then_some("wordy"))} aria-labelledby="part">
                <div id="caption" role="status" aria-live={live}><div key={self.at}>{ words }</div></div>
                { opened.unwrap_or_default() }
                if !part.now.problem.is_empty() { <p class="astray" role="status">{ &part.now.problem }</p> }
            </section>
        }
    }

    /// The paragraphs of a caption: those of its line, and those behind More.
    fn paragraphs(&self, act: &Callback<UiAction>) -> (Vec<Html>, Vec<Html>) {
        let part = &self.lesson.part;
        let Stop { block, end, .. } = self.stop();
        let paragraph = |(at, seen): (usize, &ShownBlock)| match seen {
            ShownBlock::Plain(Block::Prose(prose)) => Some(part.prose(at, prose, act)),
            ShownBlock::Plain(Block::Shows(shown)) => Some(
                html! { <p>{ for shown.iter().map(|(_, says)| html! { <>{ part.text(at, says, act) }{ " " }</> }) }</p> },
            ),
            _ => None,
        };
        let mut line = Vec::from_iter(
            part.now.drawn.seen().iter().enumerate().take(end).skip(block).filter_map(paragraph),
        );

        // An overview without settings may have been written for a release that had no More.
        let more = if part.lesson.layout().is_some() && !line.is_empty() {
            line.split_off(1)
        } else {
            Vec::new()
        };
        (line, more)
    }

    fn more_button(&self, label: &'static str) -> Html {
        html! {
            <button type="button" class="btn unfold" aria-expanded={self.shows_more.to_string()} data-do={LessonCommand::More}>{ label }</button>
        }
    }

    /// The further text of a caption, or the reason for the right answer. The live region is there before its words.
    pub(super) fn more(&self, act: &Callback<UiAction>) -> Html {
        let part = &self.lesson.part;
        let block = self.stop().block;
        let words = match part.now.drawn.seen().get(block) {
            _ if !self.shows_more => Vec::new(),
            Some(ShownBlock::Question(Question {
                predict,
                outcome: Some(Outcome::Right(right)),
                ..
            })) => {
                vec![html! { <p>{ part.text(block, &predict.choices[*right].why, act) }</p> }]
            }
            _ => self.paragraphs(act).1,
        };
        html! { <div class="further" role="status" tabindex={self.shows_more.then_some("0")}>{ for words }</div> }
    }

    fn headline_and_line(&self, act: &Callback<UiAction>) -> Html {
        let part = &self.lesson.part;
        let (line, more) = self.paragraphs(act);
        let headline = part.now.drawn.headline_of(self.stop().block).unwrap_or_default();
        html! {
            <>
                <h1 class="headline">{ authored(&part.lesson.lang, with_marks(headline, &self.lesson.lab.state.node_marks)) }</h1>
                <div class="line">
                    if self.follows_goal() { <b class="judged right">{ icon(icon::TICK) }{ tr!("Goal reached") }</b> }
                    { for line }
                    if !more.is_empty() { { self.more_button(tr!("More")) } }
                    if self.follows_goal() { { part.save_button() } }
                </div>
            </>
        }
    }

    /// The right answer with its reason. A wrong choice comes first, with the reason against it.
    fn feedback(&self, question: &Question, act: &Callback<UiAction>) -> Html {
        let text = |words| self.lesson.part.text(self.stop().block, words, act);
        let choices = &question.predict.choices;
        let Some(Outcome::Right(right)) = question.outcome else { return Html::default() };
        let wrong = question.chosen.filter(|chosen| *chosen != right).map(|it| &choices[it]);
        let verdict =
            if question.chosen == Some(right) { tr!("Correct") } else { tr!("Right answer") };
        html! {
            <>
                if let Some(wrong) = wrong {
                    <div class="mistake">
                        <p><b class="judged">{ icon(icon::CROSS) }<span class="sr">{ tr!("Incorrect") }{ ". " }</span>{ tr!("You chose:") }</b>{ text(&wrong.says) }</p>
                        <p class="answer">{ text(&wrong.why) }</p>
                    </div>
                }
                <h1 class="headline feedback">
                    <b class="judged right">{ icon(icon::TICK) }{ verdict }{ ":" }</b>{ text(&choices[right].says) }
                    if wrong.is_some() { { " " }{ self.more_button(tr!("Why?")) } }
                </h1>
                if wrong.is_none() { <div class="line"><p class="answer">{ text(&choices[right].why) }</p></div> }
            </>
        }
    }

    /// What is happening in a run that the reader has taken over.
    fn of_free_run(&self) -> Html {
        let scene = self.lesson.lab.state.on_stage().0;
        html! {
            <>
                <h1 class="headline">{ with_marks(&self.lesson.part.lesson.with_names(&scene.headline), &self.lesson.lab.state.node_marks) }</h1>
                <div class="line"><p>{ tr!("You control the cluster now. Use the buttons, and then click Play.") }</p></div>
            </>
        }
    }
}
