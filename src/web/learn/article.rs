//! The text of a lesson's part: its bar, its prose, questions and goals.

use super::experiment::experiment;
use super::part::LessonPart;
use super::paths;
use crate::catalog::find_protocol;
use crate::handout::Handout;
use crate::language::{lookup, tr};
use crate::lesson::course::headword;
use crate::lesson::exercise::links::exercise_address;
use crate::lesson::player::{Goal, Outcome, Pending, Question, ShownBlock};
use crate::lesson::progress::Progress;
use crate::lesson::prose::{Inline, LinkTarget, Prose, Text, filled};
use crate::lesson::{Block, Detail, Part as Page};
use crate::link::lesson_source::LessonSource;
use crate::protocol::options::{OptionSpec, OptionValue};
use crate::protocols::ProtocolEntry;
use crate::scenario::evaluate::Facts;
use crate::web::action::{LessonCommand, UiAction};
use crate::web::language::authored;
use crate::web::player::header::Toolbar;
use crate::web::widgets::icon::{self, icon};
use yew::prelude::*;

/// The icon for "look here".
const EYE: &str = "M3 12s3.500-6 9-6 9 6 9 6-3.500 6-9 6-9-6-9-6zM12 9.500a2.500 2.500 0 1 0 .1 0z";
/// The icon of a hint.
const BULB: &str =
    "M9.500 17.500c0-2-3-3.500-3-7.300a5.500 5.500 0 1 1 11 0c0 3.800-3 5.300-3 7.300zM10 20.500h4";

/// The state of the run that the lesson's text depends on.
pub struct RunState<'a> {
    pub facts: &'a dyn Facts,
    pub options: Vec<(&'static OptionSpec, OptionValue)>,
    /// Whether the picture shows an earlier step than the last one.
    pub is_past: bool,
    /// Whether a replay is in progress.
    pub is_replaying: bool,
    /// A diagram of the run that goes below the text. It may be empty.
    pub figure: Html,
}

impl LessonPart {
    /// The lesson's part of the header. `open` is the label of the button that opens the run on its own page.
    pub(super) fn toolbar(&self, views: Html, open: &'static str) -> Toolbar {
        let place = self.place_in_course().filter(|_| self.source.sibling("").is_some());
        let now = &self.now;
        let segment = |(part, page): (usize, &Page)| {
            let class = match (part == self.at, now.progress.has(&self.lesson.id, part)) {
                (true, _) => "now",
                (false, true) => "done",
                (false, false) => "",
            };
            let done = if class == "done" { tr!(", done") } else { "" };
            let name = tr!("Part {part}: {title}{done}", part = part + 1, title = page.title, done);
            html! {
                <li>
                    <a {class} href={self.address_of(part)} aria-label={name.clone()} title={name}
                        aria-current={(part == self.at).then_some("step")}></a>
                </li>
            }
        };
        Toolbar {
            title: html! {
                <p class="crumb">
                    <a class="dim place" href={self.address_of_list()}>
                        { match place {
                            Some(place) => tr!("Lesson {number} of {of}", number = place.number, of = place.of),
                            None => tr!("Lessons").to_string(),
                        } }
                    </a>
                    <b>{ self.own(&self.lesson.title) }</b>
                </p>
            },
            center: html! {
                <>
                    <ol class="prog" aria-label={tr!("Parts")}>{ for self.lesson.parts.iter().enumerate().take(self.lesson.own_parts()).map(segment) }</ol>
                    <span class="mid count">{ self.place() }</span>
                </>
            },
            tools: html! {
                <>
                    if !self.hides(Detail::Views) { { views } }
                    if let Some(address) = self.address_outside() {
                        <a class="btn" href={address}>{ tr!("Open") }</a>
                    } else {
                        <button type="button" class="btn" data-do={LessonCommand::OpenInLab}>{ open }</button>
                    }
                </>
            },
        }
    }

    /// Draws the lesson's text up to the point that the reader has reached.
    pub(super) fn story(&self, state: &RunState, act: &Callback<UiAction>) -> Html {
        let now = &self.now;
        let page = self.lesson.parts.get(self.at).map_or("", |page| &page.title);
        let (next, title) = self.next();
        let is_own = self.lesson.parts.iter().any(|part| part.title == title);
        let title = if is_own { self.own(&title) } else { title.into() };
        let recalled = self.lesson.recalled_in(self.at);
        let waits = now.drawn.pending();
        let goals: Vec<(usize, &Goal)> = now.drawn.goals().collect();
        let first_goal = goals.first().map(|(block, _)| *block);
        let block = |(at, seen): (usize, &ShownBlock)| {
            let drawn = match seen {
                ShownBlock::Plain(Block::Prose(prose)) => self.prose(at, prose, act),
                ShownBlock::Plain(Block::Compare(name)) => compare(name),
                ShownBlock::Plain(Block::Experiment(text)) => experiment(text),
                ShownBlock::Plain(Block::Remember(lines)) => html! {
                    <section class="keep" aria-label={tr!("Summary")}>
                        <h2>{ tr!("Summary") }</h2>
                        <ol>{ for lines.iter().map(|line| html! { <li>{ self.text(at, line, act) }</li> }) }</ol>
                        { self.handout() }
                    </section>
                },
                ShownBlock::Plain(Block::Shows(shown)) => html! {
                    { for shown.iter().map(|(_, says)| html! {
                        <p class="first-seen"><b>{ tr!("New") }</b><span>{ self.text(at, says, act) }</span></p>
                    }) }
                },
                // Notes are for the lecturer.
                ShownBlock::Plain(_) | ShownBlock::Moves(true) => return Html::default(),
                ShownBlock::Moves(false) => continue_button(),
                ShownBlock::Question(question) => {
                    self.question(at, question, state.is_replaying, act)
                }
                ShownBlock::Goal(_) if Some(at) == first_goal => self.goals(&goals, state, act),
                ShownBlock::Goal(_) => return Html::default(),
            };
            html! { <>{ drawn }{ self.opened(at, &now.opened) }</> }
        };

        html! {
            <article class="story" aria-labelledby="part" tabindex="-1">
                <div class="words">
                { self.on_path(&now.progress) }
                <h1 id="part">if recalled.is_some() { { tr!("Review question") } } else { { self.own(page) } }</h1>
                { for now.drawn.seen().iter().enumerate().map(block) }
                if let Some(lesson) = recalled.filter(|_| waits == Pending::Nothing) {
                    <p class="dim">{ tr!("From ") }<a class="web" href={self.source.sibling(lesson).map(|it| it.address(0))}>{ page }</a></p>
                }
                if !now.problem.is_empty() {
                    <p class="astray" role="status">
                        { tr!("{problem} Restart this part to follow the lesson as written.", problem = sentence(&now.problem)) }
                    </p>
                }
                if state.is_past && matches!(waits, Pending::Moves(_) | Pending::Question(_)) && !state.is_replaying {
                    <p class="dim">{ tr!("You are viewing an earlier step. The lesson continues from the end of the run.") }</p>
                }
                { state.figure.clone() }
                <span class="end" />
                </div>
                <nav class="turn" aria-label={tr!("Lesson navigation")}>
                    if let Some(part) = self.before() {
                        <a class="btn quiet" href={self.address_of(part)}>
                            { icon("m15 5-7 7 7 7") }<span>{ tr!("Back") }</span>
                        </a>
                    }
                    <span class="grow" />
                    <button type="button" class="btn icon quiet" data-do={LessonCommand::Restart} aria-label={tr!("Restart part")} title={tr!("Restart part (R)")}>
                        { icon(icon::RESET) }
                    </button>
                    <a class={classes!("btn", (waits == Pending::Nothing).then_some("pri"))} href={next}>
                        <span>{ tr!("Next: ") }{ title }</span>{ icon("m9 5 7 7-7 7") }
                    </a>
                </nav>
            </article>
        }
    }

    /// Draws the path that the reader follows, with their progress along it.
    fn on_path(&self, progress: &Progress) -> Html {
        let (Some(path), Some(place)) = (&self.page.path, self.place_in_course()) else {
            return Html::default();
        };
        html! {
            <div class="on-path">
                <a class="web" href={self.address_of_list()}>{ lookup(&path.title) }</a>
                <span>{ tr!("Lesson {number} of {of}", number = place.number, of = place.of) }</span>
                { paths::bar(path, progress) }
            </div>
        }
    }

    /// Draws the link to the reference page for the lesson's protocol.
    fn handout(&self) -> Html {
        let is_ours = matches!(self.source, LessonSource::Ours(_));
        let Some(page) = Handout::after_lesson(&self.lesson.id).filter(|_| is_ours) else {
            return Html::default();
        };
        html! {
            <p class="see-also"><a class="web" href={page.address()}>{ lookup(page.title) }</a>{ ": " }{ lookup(page.description) }</p>
        }
    }

    fn prose(&self, at: usize, prose: &Prose, act: &Callback<UiAction>) -> Html {
        match prose {
            Prose::Paragraph(text) => html! { <p>{ self.text(at, text, act) }</p> },
            Prose::Verbatim(lines) => html! { <pre class="mono">{ lines }</pre> },
            Prose::List(is_numbered, items) => {
                let item = |item: &Vec<Prose>| {
                    let inside = item.iter().map(|prose| match (prose, item.len()) {
                        (Prose::Paragraph(text), 1) => self.text(at, text, act),
                        _ => self.prose(at, prose, act),
                    });
                    html! { <li>{ for inside }</li> }
                };
                html! { <@{if *is_numbered { "ol" } else { "ul" }}>{ for items.iter().map(item) }</@> }
            }
        }
    }

    /// Marks up text as being in the lesson's language.
    fn own(&self, words: &str) -> Html {
        authored(&self.lesson.lang, words.into())
    }

    fn text(&self, at: usize, text: &Text, act: &Callback<UiAction>) -> Html {
        authored(&self.lesson.lang, self.inlines(at, text, act))
    }

    fn inlines(&self, at: usize, text: &Text, act: &Callback<UiAction>) -> Html {
        let mut parts = text.iter().peekable();
        let mut drawn = Vec::new();
        while let Some(part) = parts.next() {
            let is_button = matches!(
                part,
                Inline::Link(_, LinkTarget::Look(_) | LinkTarget::Rule(_) | LinkTarget::Term(_))
            );
            let inline = self.inline(at, part, act);
            // Browsers may break a line after any button, so a button and the punctuation after it are kept together.
            drawn.push(match parts.next_if(|next| is_button && matches!(next, Inline::Words(_))) {
                Some(Inline::Words(words)) => {
                    let rest = words.trim_start_matches(['.', ',', ':', ';', '?', '!', ')']);
                    let marks = &words[..words.len() - rest.len()];
                    html! { <><span class="unbroken">{ inline }{ marks }</span>{ rest }</> }
                }
                _ => inline,
            });
        }
        drawn.into_iter().collect()
    }

    fn inline(&self, at: usize, part: &Inline, act: &Callback<UiAction>) -> Html {
        let inside = |text: &Text| self.inlines(at, text, act);
        match part {
            Inline::Words(words) => html! { words },
            Inline::Value(value) => html! { <span class="value">{ value }</span> },
            Inline::Strong(text) => html! { <b>{ inside(text) }</b> },
            Inline::Emphasis(text) => html! { <em>{ inside(text) }</em> },
            Inline::Code(text) => html! { <code class="mono">{ inside(text) }</code> },
            Inline::Link(text, LinkTarget::Look(name)) => {
                let look = |name: &str| {
                    let action = UiAction::from(LessonCommand::Look(name.to_string()));
                    let act = act.clone();
                    move || act.emit(action.clone())
                };
                let (on, off) = (look(name), look(""));
                let (on_too, off_too) = (on.clone(), off.clone());
                html! {
                    <button type="button" class="look" data-do={LessonCommand::Look(name.to_string())}
                        onmouseenter={move |_| on()} onmouseleave={move |_| off()}
                        onfocus={move |_| on_too()} onblur={move |_| off_too()}>
                        { inside(text) }
                    </button>
                }
            }
            Inline::Link(text, target @ (LinkTarget::Rule(name) | LinkTarget::Term(name))) => {
                let is_rule = matches!(target, LinkTarget::Rule(_));
                let (class, kind) = if is_rule { ("cite", "rule") } else { ("term", "term") };
                let is_open = self
                    .now
                    .opened
                    .as_ref()
                    .is_some_and(|(block, known)| *block == at && known == target);
                html! {
                    <button type="button" {class} aria-expanded={is_open.to_string()}
                        data-do={LessonCommand::Explain(at, format!("{kind}:{name}"))}>{ inside(text) }</button>
                }
            }
            Inline::Link(text, LinkTarget::Lesson(id)) => {
                html! { <a class="web" href={self.address_of_lesson(id)}>{ inside(text) }</a> }
            }
            // These two links open in a new tab, so that the reader keeps their place in the lesson.
            Inline::Link(text, LinkTarget::Write(name)) => {
                html! { <a class="web" href={exercise_address(name, &self.lesson, &self.source)} target="_blank">{ inside(text) }</a> }
            }
            Inline::Link(text, LinkTarget::Find(name)) => {
                html! { <a class="btn finds" href={crate::find::address(name)} target="_blank">{ icon(icon::SEARCH) }{ inside(text) }</a> }
            }
            Inline::Link(text, LinkTarget::Web(address)) if address.starts_with("https://") => {
                html! { <a class="web" href={address.clone()} rel="noopener" target="_blank">{ inside(text) }</a> }
            }
            Inline::Link(text, LinkTarget::Web(_)) => inside(text),
        }
    }

    /// The explanation that the reader opened in a block: a rule, or a glossary term.
    fn opened(&self, at: usize, opened: &Option<(usize, LinkTarget)>) -> Html {
        let Some((_, target)) = opened.as_ref().filter(|(block, _)| *block == at) else {
            return Html::default();
        };
        let (title, says, lines): (String, &str, &[&str]) = match target {
            LinkTarget::Rule(id) => {
                let protocol = id.split('.').next().unwrap_or_default();
                let kind = find_protocol(protocol).and_then(ProtocolEntry::protocol);
                let rules = kind.map_or(&[][..], |kind| kind.profile().rules);
                match rules.iter().find(|rule| rule.id == id) {
                    Some(rule) => (id.clone(), lookup(rule.says), rule.pseudocode),
                    None => (
                        id.clone(),
                        tr!(
                            "This rule belongs to another protocol. To read the rule, open that protocol's lab."
                        ),
                        &[],
                    ),
                }
            }
            LinkTarget::Term(name) => {
                (headword(name), self.lesson.term(name).unwrap_or_default(), &[])
            }
            _ => return Html::default(),
        };
        html! {
            <aside class="opened" role="note">
                <b>{ title }</b>
                <p>if lines.is_empty() { { self.own(says) } } else { { says } }</p>
                if !lines.is_empty() { <pre class="mono">{ lines.join("\n") }</pre> }
            </aside>
        }
    }

    fn question(
        &self,
        at: usize,
        question: &Question,
        is_moving: bool,
        act: &Callback<UiAction>,
    ) -> Html {
        let name = format!("answer-{at}");
        let is_open = question.outcome.is_none();
        let choice = |(place, choice): (usize, &crate::lesson::Choice)| {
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
                                data-do={LessonCommand::Choose(place)} />
                        }
                        <span>{ self.text(at, &choice.says, act) }</span>
                        if is_right { <b class="judgment">{ tr!("Correct") }</b> }
                        if is_wrong { <b class="judgment">{ tr!("Incorrect") }</b> }
                        if is_open { <kbd>{ place + 1 }</kbd> }
                    </label>
                    if !is_open && (is_right || is_chosen) {
                        <p class="answer">{ self.text(at, &choice.why, act) }</p>
                    }
                </li>
            }
        };
        html! {
            <section class="ask" aria-labelledby={format!("ask-{at}")}>
                <h2 id={format!("ask-{at}")}>{ self.text(at, &question.predict.ask, act) }</h2>
                <ol>{ for question.predict.choices.iter().enumerate().map(choice) }</ol>
                if is_open {
                    <div class="go">
                        <button type="button" class="btn pri lg" data-do={LessonCommand::Continue} disabled={is_moving}>
                            { icon(icon::FORWARD) }{ tr!("Run and see") }<kbd>{ "." }</kbd>
                        </button>
                        <span class="dim">{ tr!("You can change your answer until you click \"Run and see\".") }</span>
                    </div>
                } else if question.outcome == Some(Outcome::Astray) {
                    <p class="astray">
                        { tr!("You changed the run, so none of these answers applies. Restart this part to see the answer.") }
                    </p>
                }
            </section>
        }
    }

    fn goals(&self, goals: &[(usize, &Goal)], state: &RunState, act: &Callback<UiAction>) -> Html {
        let goal = |(at, goal): &(usize, &Goal)| {
            let at = *at;
            let class = if goal.is_reached { "done" } else { "" };
            let left = goal.task.hints.len() - goal.hints;
            html! {
                <li {class}>
                    <div class="task">
                        <span class="gk">if goal.is_reached { { icon(icon::TICK) } }</span>
                        <span>
                            { self.text(at, &goal.task.goal, act) }
                            <span class="sr">{ if goal.is_reached { tr!(" (reached)") } else { tr!(" (not reached yet)") } }</span>
                        </span>
                    </div>
                    if !goal.task.buttons.is_empty() {
                        <div class="tries">
                            { for goal.task.buttons.iter().enumerate().map(|(place, (says, moves))| html! {
                                <button type="button" class={classes!("btn", is_set(moves, state).then_some("on"))} data-do={LessonCommand::Press(at, place)}>{ self.own(says) }</button>
                            }) }
                        </div>
                    }
                    if !goal.task.reading.is_empty() {
                        <p class="tried" role="status">{ self.text(at, &filled(&goal.task.reading, state.facts, &mut Vec::new()), act) }</p>
                    }
                    { for goal.task.hints.iter().take(if goal.is_reached { 0 } else { goal.hints }).enumerate().map(|(place, hint)| html! {
                        <div class="hint">
                            <b>{ icon(BULB) }{ tr!("Hint {hint} of {all}", hint = place + 1, all = goal.task.hints.len()) }</b>
                            <p>{ self.text(at, hint, act) }</p>
                        </div>
                    }) }
                    if let Some(place) = goal.in_reach.as_ref().filter(|_| goal.is_lost) {
                        <p class="astray" role="status">
                            <span>
                                if goal.reason.is_empty() {
                                    { tr!("You can no longer reach this goal. ") }
                                } else {
                                    <b>{ tr!("You can no longer reach this goal:") }</b>{ " " }{ self.text(at, &goal.reason, act) }
                                }
                            </span>
                            <button type="button" class="btn" data-do={format!("do {}", place.statement())}>
                                { icon(icon::BACK) }{ tr!("Rewind to step {step}", step = place.step) }
                            </button>
                        </p>
                    }
                    if !goal.is_reached {
                        <div class="help">
                            if left > 0 {
                                <button type="button" class="btn quiet" data-do={LessonCommand::Hint(at)}>
                                    { icon(BULB) }{ if goal.hints == 0 { tr!("Hint") } else { tr!("Next hint") } }<kbd>{ "H" }</kbd>
                                </button>
                            }
                            <button type="button" class="btn quiet" data-do={LessonCommand::ShowSolution(at)}>
                                { icon(EYE) }{ tr!("Show me") }
                            </button>
                        </div>
                    } else if goal.was_shown {
                        <p class="dim">{ tr!("That was one way to reach the goal. Step back to review the solution, or restart this part and try to reach the goal yourself.") }</p>
                    }
                </li>
            }
        };
        html! {
            <section class="goals" aria-labelledby="goals">
                <h2 id="goals">{ if goals.len() == 1 { tr!("Your goal") } else { tr!("Goals") } }</h2>
                <ul>{ for goals.iter().map(goal) }</ul>
                if self.now.solution.1.is_some() {
                    <button type="button" class="btn quiet" data-do={LessonCommand::SaveSolution} title={tr!("Save your actions to a file that you can hand in")}>{ tr!("Save solution") }</button>
                }
            </section>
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

/// Draws the button that performs the lesson's pending actions.
fn continue_button() -> Html {
    html! {
        <p class="go">
            <button type="button" class="btn pri lg" data-do={LessonCommand::Continue}>{ icon(icon::FORWARD) }{ tr!("Continue") }<kbd>{ "." }</kbd></button>
        </p>
    }
}

/// A comparison, and the link to it.
fn compare(name: &str) -> Html {
    let asks = crate::compare::find_comparison(name).map(|known| known.asks());
    let (question, about) = asks.map_or((tr!("Protocol comparison"), ""), |(question, about)| {
        (lookup(question), lookup(about))
    });
    html! {
        <aside class="opened beside">
            <b>{ question }</b>
            <p>{ about }</p>
            <p><a class="btn" href={format!("#/compare/{name}")}>{ tr!("Open the comparison") }</a></p>
        </aside>
    }
}

/// Capitalizes a text and ends it with a period, unless it already ends with a period or a question mark.
fn sentence(words: &str) -> String {
    let words = crate::protocol::headline::capitalised(words);
    if words.ends_with(['.', '?']) { words } else { format!("{words}.") }
}
