//! The slides of a lesson's part: its title, its stops, its questions and its goals.

use super::figure::Figure;
use super::lesson::LabLesson;
use super::part::LessonPart;
use crate::web::action::{Commands, LessonCommand, UiAction};
use crate::web::browser::lazy::lazy;
use crate::web::lab::live::deck::{self, Extras, Stride};
use crate::web::lab::state::LabState;
use crate::web::player::presenter::{self, Deck, NewPresenter, present};
use crate::web::player::{Playable, find};
use crate::web::present::command::Command;
use crate::web::present::font_size::{fit, fit_choices};
use crate::web::present::notes::NotesUpdate;
use crate::web::present::slide::words;
use crate::web::present::slides::{Click, Round, Slide, Slides};
use crate::web::present::visit_presenting;
use crate::web::widgets::icon::{self, icon};
use quorarium_core::language::{is_translating, tr};
use quorarium_core::lesson::Block;
use quorarium_core::lesson::player::{Outcome, Pending, Question, ShownBlock};
use quorarium_core::lesson::prose::{Prose, plain};
use quorarium_core::session::bookmark::Bookmark;
use yew::prelude::*;

lazy!(CODE: NewPresenter, present_after_learn, "", |remote| present(remote, Box::new(LessonDeck(None))));

/// The slides that have been shown, once there are any.
struct LessonDeck(Option<Slides>);

impl Deck for LessonDeck {
    fn slide(
        &mut self,
        page: &mut dyn Playable,
        _: Option<&str>,
        is_frozen: bool,
    ) -> Option<presenter::Slide> {
        let lesson: &LabLesson = find(page)?;
        let (part, state) = (&lesson.part, &lesson.lab.state);
        let slides = self.0.get_or_insert_with(|| Slides::new(state.run.place()));
        let is_at_stop = slides.mark().step == state.run.step()
            && state.run.bookmark.is_none()
            && !state.playback.is_replaying();
        let slide = is_at_stop.then(|| slides.page());
        let extras = Extras {
            words: slide
                .and_then(|it| part.slide_words(it, state))
                .unwrap_or_else(|| deck::step_words(state)),
            status: html! { if let Some(Slide::Ask(_, round)) = slide { <p class="round">{ round.says() }</p> } },
            figure: lesson.figure(Figure::below_stage),
            offers: part.goal_buttons(),
            ..Extras::default()
        };
        Some(deck::slide(&lesson.lab, extras, part.speaker_notes(state, slides, is_frozen)))
    }

    fn run(
        &mut self,
        page: &mut dyn Playable,
        command: Command,
        is_frozen: bool,
    ) -> Result<(), String> {
        let Some(lesson) = find::<LabLesson>(page) else { return Ok(()) };
        if let Some((is_forward, stride)) = deck::run_on_lab(&mut lesson.lab.state, &command) {
            self.turn(lesson, is_forward, stride, is_frozen);
        } else if let Command::Choose(answer) = command {
            lesson.run(LessonCommand::Choose(answer));
        }
        Ok(())
    }

    fn apply(&mut self, page: &mut dyn Playable, action: UiAction) -> Result<(), String> {
        let Some(lesson) = find::<LabLesson>(page) else { return Ok(()) };
        let (command, state) = (LessonCommand::of(&action), &lesson.lab.state);
        let waits =
            lesson.part.waits() && state.run.bookmark.is_none() && !state.playback.is_playing;
        match (command, action) {
            (Some(LessonCommand::NextPart), _) => visit_presenting(&lesson.part.next().0),
            (Some(LessonCommand::Restart), _) | (_, UiAction::Reset) => {
                self.0 = None;
                lesson.run(LessonCommand::Restart);
            }
            (Some(command), _) => lesson.run(command),
            (_, UiAction::StepBy(1) | UiAction::TogglePlay) if waits => {
                self.turn(lesson, true, Stride::Step, false)
            }
            (_, action) => return deck::apply(page, action),
        }
        Ok(())
    }

    fn fit(&self, page: &mut dyn Playable) {
        deck::fit(page);
    }
}

impl LessonDeck {
    /// Goes to the next or the previous slide.
    fn turn(&mut self, lesson: &mut LabLesson, is_forward: bool, stride: Stride, is_frozen: bool) {
        let state = &mut lesson.lab.state;
        if state.playback.is_replaying() {
            // A click during a replay ends it at once.
            state.playback.end_replay(&mut state.run);
            if is_forward {
                return;
            }
        }
        let here = state.run.place();
        let slides = self.0.get_or_insert_with(|| Slides::new(here.clone()));
        if is_forward && slides.is_last() && lesson.part.waits() {
            go(state, slides.mark());
        }
        let pending = lesson.part.now.player.pending();
        match if is_forward {
            slides.next(pending, stride != Stride::Step)
        } else {
            slides.previous()
        } {
            Click::Turn => {}
            Click::To(bookmark) => go(state, &bookmark),
            Click::GoOn => {
                lesson.run(LessonCommand::Continue);
                let run = &lesson.lab.state.run;
                slides.arrive(Bookmark { step: run.session().last_step(), ..run.place() });
            }
            // Leaving this part would lose the frozen picture.
            Click::Leave if is_frozen => {}
            Click::Leave => {
                lesson.part.neighbor(is_forward).iter().for_each(|it| visit_presenting(it))
            }
        }
    }
}

fn go(state: &mut LabState, bookmark: &Bookmark) {
    let here = state.run.place();
    if here.branch != bookmark.branch {
        state.apply(UiAction::go_to(bookmark));
    } else if here.step != bookmark.step {
        state.apply(UiAction::Seek(bookmark.step));
    }
}

impl LessonPart {
    fn part_title(&self) -> &str {
        self.lesson.parts.get(self.at).map_or("", |part| &part.title)
    }

    /// The lesson's title, and this part's position in it.
    fn subtitle(&self) -> String {
        let place = if is_translating() { self.place() } else { self.place().to_ascii_lowercase() };
        format!("{}, {place}", self.lesson.title)
    }

    fn goal_texts(&self) -> String {
        Vec::from_iter(self.now.player.goals().map(|(_, goal)| plain(&goal.task.goal))).join(" ")
    }

    /// The question in a block that the reader has reached.
    fn question_in(&self, block: usize) -> Option<&Question> {
        match self.now.player.seen().get(block)? {
            ShownBlock::Question(question) => Some(question),
            _ => None,
        }
    }

    /// The words of a slide, unless it only shows a step.
    fn slide_words(&self, slide: Slide, state: &LabState) -> Option<Html> {
        let lang = self.lesson.lang.clone();
        match slide {
            Slide::Title => Some(words(self.part_title(), &self.subtitle(), "")),
            Slide::Goals => Some(words(tr!("Try it yourself."), &self.goal_texts(), "")),
            Slide::Ask(block, _) => Some(question(self.question_in(block)?, lang)),
            Slide::Answer(block) => {
                let at_answer = self.now.player.up_to_answer(block);
                let headline = at_answer.headline(state.run.shown.fingerprint);
                answer(
                    self.question_in(block)?,
                    headline.unwrap_or(&state.run.shown.scene.headline),
                    lang,
                )
            }
            Slide::Moves => {
                Some(words(self.now.player.headline(state.run.shown.fingerprint)?, "", ""))
            }
        }
    }

    fn goal_buttons(&self) -> Html {
        let buttons = self.now.player.goals().flat_map(|(block, goal)| {
            goal.task.buttons.iter().enumerate().map(move |(index, (label, _))| {
                html! { <button type="button" class="btn" data-do={LessonCommand::Press(block, index)}>{ label }</button> }
            })
        });
        let buttons: Vec<Html> = buttons.collect();
        html! { if !buttons.is_empty() { <p class="goal-buttons">{ buttons }</p> } }
    }

    fn speaker_notes(&self, state: &LabState, slides: &Slides, is_frozen: bool) -> NotesUpdate {
        let blocks = self.lesson.parts.get(self.at).map_or(&[][..], |part| &part.blocks);
        let notes = blocks.iter().flat_map(|block| match block {
            Block::Note(notes) => &notes[..],
            _ => &[],
        });
        let mut asked = (0..blocks.len()).filter(|block| slides.round(*block).is_some());
        let ahead = match state.run.bookmark {
            Some(_) => deck::next_step(state),
            None => self.next_slide(slides, is_frozen),
        };
        NotesUpdate {
            title: self.part_title().to_string(),
            part: self.subtitle(),
            notes: notes.flat_map(Prose::texts).map(plain).collect(),
            question: asked
                .find_map(|block| self.question_in(block))
                .map(|it| (plain(&it.predict.ask), choices(it))),
            ..deck::notes(state, ahead)
        }
    }

    /// Describes what the next click will do.
    fn next_slide(&self, slides: &Slides, is_frozen: bool) -> String {
        match self.now.player.pending() {
            _ if !slides.is_last() => {
                tr!("The next click goes to a slide that you have already shown.").to_string()
            }
            Pending::Question(block) if let Some(round) = slides.round(block) => round
                .next()
                .map_or(tr!("The next click reveals the answer."), Round::says)
                .to_string(),
            Pending::Question(block) => {
                self.question_in(block).map(|it| plain(&it.predict.ask)).unwrap_or_default()
            }
            Pending::Moves(_) => tr!("The run continues.").to_string(),
            Pending::Goals if slides.page() != Slide::Goals => self.goal_texts(),
            _ if is_frozen => {
                tr!("The next part starts after you unfreeze the picture.").to_string()
            }
            Pending::Goals | Pending::Nothing => tr!("Next: {title}", title = self.next().1),
        }
    }
}

fn choices(question: &Question) -> Vec<String> {
    question.predict.choices.iter().map(|choice| plain(&choice.says)).collect()
}

fn letters(text: &str) -> usize {
    text.chars().count()
}

/// A question, while its answer is hidden. `lang` is the language of the lesson.
fn question(asked: &Question, lang: String) -> Html {
    let (ask, choices) = (plain(&asked.predict.ask), choices(asked));
    let size = fit_choices(letters(&ask), &Vec::from_iter(choices.iter().map(|it| letters(it))));
    let choice = |(index, says): (usize, &String)| {
        let is_chosen = asked.chosen == Some(index);
        html! {
            <li class={is_chosen.then_some("on")}>
                <span class="number">{ index + 1 }</span>
                <span>{ says }if is_chosen { <span class="sr">{ tr!(" (selected)") }</span> }</span>
            </li>
        }
    };
    html! {
        <div class={format!("said asks fit-{size}")} {lang}>
            <h1 class="big">{ ask }</h1>
            <ol>{ for choices.iter().enumerate().map(choice) }</ol>
        </div>
    }
}

/// The headline above the correct answer, if the run has shown one to be correct.
fn answer(asked: &Question, headline: &str, lang: String) -> Option<Html> {
    let Some(Outcome::Right(index)) = asked.outcome else { return None };
    let choice = asked.predict.choices.get(index)?;
    let (answer, why) = (plain(&choice.says), plain(&choice.why));
    let size = fit(letters(headline), letters(&answer) + letters(&why) + 8);
    Some(html! {
        <div class={format!("said fit-{size}")}>
            <h1 class="big">{ headline }</h1>
            <p class="why right" {lang}>
                <span class="sign">{ icon(icon::TICK) }</span><span class="sr">{ tr!("Correct answer: ") }</span>
                <b>{ format!("{}. {}:", index + 1, answer.trim_end_matches('.')) }</b>{ " " }{ why }
            </p>
        </div>
    })
}
