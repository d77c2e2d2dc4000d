//! Tells screen readers what is new in a part: its text, headlines, questions, verdicts, hints and goals.

use super::part::LessonPart;
use crate::web::language::authored;
use gloo_timers::callback::Timeout;
use quorarium_core::language::tr;
use quorarium_core::lesson::Block;
use quorarium_core::lesson::player::{Goal, Outcome, Question, ShownBlock};
use quorarium_core::lesson::prose::{Prose, plain};
use yew::prelude::*;

/// Screen readers ignore what a live region holds when it appears, so its first words wait this many milliseconds.
const FIRST_WORDS_MS: u32 = 200;

impl LessonPart {
    /// Everything that the part says at this point, in the order in which to hear it.
    pub(super) fn lines(&self, title: &str, headline: Option<&str>) -> Vec<String> {
        let opening = [format!("{}: {title}.", self.place())].into_iter();
        let blocks = self.now.drawn.seen().iter().flat_map(lines_of);
        opening.chain(headline.map(str::to_string)).chain(blocks).collect()
    }
}

fn lines_of(block: &ShownBlock) -> Vec<String> {
    match block {
        ShownBlock::Plain(Block::Prose(Prose::Verbatim(lines))) => vec![lines.clone()],
        ShownBlock::Plain(Block::Prose(prose)) => prose.texts().into_iter().map(plain).collect(),
        ShownBlock::Plain(Block::Shows(shown)) => shown.iter().map(|it| plain(&it.1)).collect(),
        ShownBlock::Plain(Block::Remember(points)) => {
            [format!("{}:", tr!("Summary"))].into_iter().chain(points.iter().map(plain)).collect()
        }
        ShownBlock::Plain(Block::Slider(slider)) => vec![slider.label.clone()],
        ShownBlock::Question(question) => Vec::from_iter(line_of_question(question)),
        ShownBlock::Goal(goal) => lines_of_goal(goal),
        ShownBlock::Plain(_) | ShownBlock::Moves(_) => Vec::new(),
    }
}

/// The question with its choices, or else the verdict with its reasons.
fn line_of_question(Question { predict, chosen, outcome }: &Question) -> Option<String> {
    let judged = |judgment: &str, place: usize| {
        let choice = predict.choices.get(place)?;
        Some(format!("{judgment}: {}. {}", plain(&choice.says), plain(&choice.why)))
    };
    match (*outcome, *chosen) {
        (None, _) => {
            let choices = (1..).zip(&predict.choices);
            let choices = choices.map(|(number, it)| format!(" {number}: {}.", plain(&it.says)));
            Some(plain(&predict.ask) + &choices.collect::<String>())
        }
        (Some(Outcome::Right(right)), None) => judged(tr!("Right answer"), right),
        (Some(Outcome::Right(right)), Some(chosen)) if chosen == right => {
            judged(tr!("Correct"), right)
        }
        (Some(Outcome::Right(right)), Some(chosen)) => {
            Some(judged(tr!("Incorrect"), chosen)? + " " + &judged(tr!("Right answer"), right)?)
        }
        (Some(Outcome::Astray), _) => None,
    }
}

fn lines_of_goal(goal: &Goal) -> Vec<String> {
    let state = if goal.is_reached { tr!("Goal reached") } else { tr!("Your goal") };
    vec![format!("{state}: {}", plain(&goal.task.goal))]
}

#[derive(PartialEq, Properties)]
pub struct Props {
    pub lines: Vec<String>,
    pub lang: String,
    /// True if the lines that are there from the start are news too.
    pub reads_first: bool,
}

/// The live region. It holds the lines that appeared last.
pub struct News {
    spoken: Vec<String>,
    /// The number of announcements so far. Each gets a new element, so that the same words can be announced twice.
    count: usize,
    /// The wait for the first words, until it is over.
    first_words: Option<Timeout>,
}

impl Component for News {
    /// The region has been in the document for long enough.
    type Message = ();
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link().clone();
        let wait = || Timeout::new(FIRST_WORDS_MS, move || link.send_message(()));
        News { spoken: Vec::new(), count: 0, first_words: ctx.props().reads_first.then(wait) }
    }

    fn update(&mut self, ctx: &Context<Self>, (): ()) -> bool {
        (self.spoken, self.first_words) = (ctx.props().lines.clone(), None);
        true
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let new = ctx.props().lines.iter().filter(|line| !old.lines.contains(line));
        let new: Vec<String> = new.cloned().collect();
        if new.is_empty() || self.first_words.is_some() {
            return false;
        }
        (self.spoken, self.count) = (new, self.count + 1);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let words = authored(&ctx.props().lang, self.spoken.join(" ").into());
        html! { <div class="sr" role="status" id="news"><p key={self.count}>{ words }</p></div> }
    }
}
