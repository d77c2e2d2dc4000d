//! The page's state, and what its buttons do.

use super::attempt::Attempt;
use super::record::{Keeper, Outcome, Record};
use super::visit::{Planner, Return, Visit};
use super::{parts, result, topics};
use crate::web::action::commands::commands;
use crate::web::action::{Commands, UiAction};
use crate::web::browser::lazy::{lazy, load_protocol};
use crate::web::browser::{self, files, location};
use crate::web::player::address::{Snapshot, packed};
use crate::web::player::header::Toolbar;
use crate::web::player::page::{Mode, Page};
use crate::web::player::{Caption, Handle, Playable, Remote, player, unhandled};
use crate::web::present::visit_presenting;
use crate::web::storage::LocalStorage;
use crate::web::widgets::measured::Measured;
use crate::web::widgets::still_buttons::Stills;
use quorarium_core::assets::live::style_sheets;
use quorarium_core::catalog::find_protocol;
use quorarium_core::link::{Link, Query};
use quorarium_core::picture::markup::stylesheet::{Theme, stylesheet};
use quorarium_core::picture::stills::still::COLUMN;
use quorarium_core::scenario::parse::parse;
use quorarium_core::tools::practice::problem::{Figure, Problem};
use quorarium_core::tools::practice::{Group, still};
use quorarium_engine::translation::{lookup, tr};
use std::cell::{Cell, RefCell};
use yew::prelude::*;

const STYLE: &str = style_sheets!("practice-pictures.css", "practice.css");

lazy!(CODE: fn(&Page, &str, &str) -> Html, practice_after_scenarios, STYLE, page);

fn page(page: &Page, name: &str, query: &str) -> Html {
    let name = name.to_string();
    player(page, query, move |remote, query| Box::new(Practice::open(remote, &name, query)))
}

commands! {
    pub enum Command: "practice" {
        Choose(part: usize, choice: usize) = "choose",
        Check = "check",
        /// Plays the reason for a part's answer in the lab.
        Show(part: usize) = "show",
        /// Opens the problem's cluster in the lab, with "Can this happen?".
        Ask = "ask",
        /// Opens a new problem of the same family.
        Another = "another",
        /// Opens the next problem of a mixed review.
        Review = "review",
        /// Clears the answers to this problem.
        Again = "again",
        CopyLink = "copy problem",
        /// Opens or closes the list of topics on a narrow screen.
        Topics = "topics",
        /// Retries the download of a protocol.
        Load = "load",
    }
}

thread_local! {
    static KEEPER: RefCell<Keeper> = RefCell::default();
}

fn load_record() -> Record {
    KEEPER.with_borrow_mut(|keeper| keeper.load(&LocalStorage))
}

/// Chooses problems with the current time and a new random number.
pub fn planner(record: &Record) -> Planner<'_> {
    let random = (js_sys::Math::random() * f64::from(u32::MAX)) as u32;
    Planner { record, minute: minute(), random }
}

pub fn minute() -> u64 {
    (js_sys::Date::now() / 60_000.0) as u64
}

/// Where a problem is drawn.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Place {
    Page,
    Embed,
    Slide,
}

pub struct Practice {
    handle: Handle<Practice>,
    pub visit: Visit,
    /// The problem, or why there is none. It is `None` while a protocol is being downloaded.
    problem: Option<Result<Problem, String>>,
    returned: Return,
    pub attempt: Attempt,
    pub record: Record,
    /// What the student's answer did to the record.
    pub outcome: Option<Outcome>,
    /// The result of the last button press, such as "Link copied."
    pub status: &'static str,
    pub shows_topics: bool,
    pub drawing: Measured,
    /// Where the problem was last drawn, which is also where the next problem and the lab open.
    place: Cell<Place>,
    /// The selector of the element that gets the focus once the page has been drawn.
    focus: Cell<Option<String>>,
}

impl Practice {
    fn open(remote: &Remote, name: &str, query: Query) -> Practice {
        let record = load_record();
        let (visit, returned, mistakes) = planner(&record).open(name, query);
        remote.notify(mistakes.join(" "));
        // The address gets the seed at once, so that a reload shows the same problem.
        remote.with_address(|_| async {});
        let mut page = Practice {
            handle: remote.handle(),
            visit,
            problem: None,
            returned,
            attempt: Attempt::default(),
            record,
            outcome: None,
            status: "",
            shows_topics: false,
            drawing: Measured::new(720, 0),
            place: Cell::new(Place::Page),
            focus: Cell::default(),
        };
        page.load();
        page
    }

    /// Generates the problem, after downloading the protocols that it runs.
    fn load(&mut self) {
        let entries = self.visit.family.protocols.iter().filter_map(|name| find_protocol(name));
        let missing: Vec<_> = entries.filter(|entry| entry.protocol().is_none()).collect();
        if missing.is_empty() {
            return self.generate(Ok(()));
        }
        self.problem = None;
        let download = async move {
            for entry in missing {
                load_protocol(entry).await?;
            }
            Ok(())
        };
        self.handle.spawn(download, Practice::generate);
    }

    fn generate(&mut self, download: Result<(), String>) {
        let problem = download.and_then(|()| {
            let failed = |why| tr!("Couldn't generate this problem: {why}.", why);
            self.visit.family.problem(self.visit.seed).map_err(failed)
        });
        if let Ok(problem) = &problem {
            let Return { answers, part } = std::mem::take(&mut self.returned);
            let restored = answers.as_ref().map(|code| Attempt::restore(problem, code));
            if restored == Some(None) {
                self.handle.notify(tr!(
                    "The answers in this link do not fit the problem, so they were ignored."
                ));
            }
            self.attempt = restored.flatten().unwrap_or_else(|| Attempt::new(problem));
            // The control that led here is gone, so a keyboard user would have to start again at the header.
            let page = &self.handle.page;
            let heading = (page.visit > 1 && page.mode == Mode::Alone).then(|| ".ask-head".into());
            self.focus.set(part.map(|part| format!("#part-{part}")).or(heading));
        }
        self.problem = Some(problem);
        if self.attempt.is_revealed {
            self.reveal();
        }
    }

    pub fn problem(&self) -> Option<&Problem> {
        self.problem.as_ref()?.as_ref().ok()
    }

    /// Changes the stored record. It is read again first, because another tab may have changed it.
    fn change_record<T>(&mut self, change: impl FnOnce(&mut Record) -> T) -> T {
        self.record = load_record();
        let result = change(&mut self.record);
        let is_stored = KEEPER.with_borrow_mut(|keeper| keeper.save(&LocalStorage, &self.record));
        if !is_stored && !location::is_embed() {
            self.handle.notify(tr!("Your results will be forgotten when you leave, because the browser couldn't store them."));
        }
        result
    }

    /// Shows the answers without marking the student's.
    fn reveal(&mut self) {
        let id = self.visit.id();
        self.attempt.is_revealed = true;
        self.change_record(|record| record.reveal(&id, minute()));
    }

    fn check(&mut self) {
        let Some(problem) = self.problem().filter(|_| !self.attempt.is_revealed) else { return };
        if let Some(part) = self.attempt.first_blank() {
            self.status = tr!("Answer every part first.");
            return self.focus.set(Some(format!("#part-{part} input")));
        }
        let (id, mistake) = (self.visit.id(), self.attempt.mistakes(problem).first().copied());
        self.attempt.is_revealed = true;
        self.outcome = Some(self.change_record(|it| it.check(&id, mistake.is_none(), minute())));
        self.focus.set(Some(mistake.map_or(".score".into(), |part| format!("#part-{part}"))));
    }

    /// Opens the scenario of a part in its lab, which links back to this problem with the student's answers. If
    /// the student `asks`, it waits at its start with the list of questions.
    fn show(&self, part: usize, asks: bool) -> Option<()> {
        let problem = self.problem().filter(|_| self.attempt.is_revealed)?;
        let text = problem.parts.get(part)?.show.clone();
        let path = format!("#/lab/{}", parse(&text).ok()?.protocols().first()?);
        let from = self.visit.address_with(&self.attempt.code(), part);
        let (remote, place) = (self.handle.clone(), self.place.get());
        let link = Link {
            step: Some(0),
            from: Some(from.clone()),
            is_played: place != Place::Slide && !asks,
            shows_history: matches!(problem.figure, Figure::History { .. }).then_some(true),
            ..Link::default()
        };
        yew::platform::spawn_local(async move {
            let link = match packed(&text, link).await {
                Ok(link) => link,
                Err(problem) => return remote.notify(lookup(problem)),
            };
            // The browser's Back button keeps the answers too.
            match place {
                Place::Page => location::set_address(&from, false),
                Place::Slide => location::set_address(&format!("{from}&present=1"), false),
                Place::Embed => {}
            }

            let mut query = link.query();
            if asks {
                query.push("ask", "");
            }
            go(&remote, place, &query.address(&path));
        });
        Some(())
    }

    fn go_on(&mut self, is_review: bool) {
        self.record = load_record();
        let (planner, family) = (planner(&self.record), self.visit.family);
        let next = if is_review { planner.review(Some(family)) } else { planner.fresh(family) };
        match next.address() == self.visit.address() {
            true => self.command(Command::Again),
            false => go(&self.handle, self.place.get(), &next.address()),
        }
    }

    fn command(&mut self, command: Command) {
        self.status = "";
        match command {
            Command::Choose(part, choice) => {
                if let Some(Ok(problem)) = &self.problem {
                    self.attempt.choose(problem, part, choice);
                }
            }
            Command::Check => self.check(),
            Command::Show(part) => self.show(part, false).unwrap_or_default(),
            Command::Ask => self.show(0, true).unwrap_or_default(),
            Command::Another => self.go_on(false),
            Command::Review => self.go_on(true),
            Command::Again => {
                self.attempt = self.problem().map(Attempt::new).unwrap_or_default();
                (self.outcome, self.shows_topics) = (None, false);
                self.focus.set(Some(".ask-head".into()));
            }
            Command::CopyLink => {
                let address = Visit { is_review: false, ..self.visit }.address();
                self.handle.spawn(files::copy(&(location::page() + &address)), |page, is_copied| {
                    page.status = match is_copied {
                        true => tr!("Link copied."),
                        false => tr!("The browser blocked access to the clipboard. Copy the link from the address bar instead."),
                    };
                });
            }
            Command::Topics => self.shows_topics ^= true,
            Command::Load => self.load(),
        }
    }

    /// The family's title with its group, such as "Raft: Election restriction".
    fn topic(&self) -> String {
        let family = self.visit.family;
        match family.group {
            Group::Foundations => lookup(family.title).to_string(),
            group => format!("{}: {}", lookup(group.title()), lookup(family.title)),
        }
    }

    /// The figure, the parts and the buttons below them.
    fn form(&self, place: Place) -> Html {
        self.place.set(place);
        match &self.problem {
            None => html! { <p class="pending" role="status">{ tr!("Loading the problem…") }</p> },
            Some(Err(why)) => html! {
                <div class="pending">
                    <p role="alert">{ why }</p>
                    <button type="button" class="btn" data-do={Command::Load}>{ tr!("Retry") }</button>
                </div>
            },
            Some(Ok(problem)) => html! {
                <form class={classes!("problem", self.attempt.is_revealed.then_some("revealed"))} data-do={Command::Check}>
                    { parts::figure_and_parts(problem, &self.attempt, &self.drawing) }
                    { result::footer(self, problem, place) }
                </form>
            },
        }
    }
}

/// Opens a problem or a lab in the same place: in the window, inside the embed, or in the presentation.
fn go(remote: &Remote, place: Place, address: &str) {
    match (remote.page.embedding(), place) {
        (Some(embedding), _) => location::replace(&embedding.showing(address)),
        (None, Place::Slide) => visit_presenting(address),
        (None, _) => location::visit(address),
    }
}

impl Playable for Practice {
    fn class(&self) -> String {
        format!("practice{}", if self.shows_topics { " choosing" } else { "" })
    }

    fn view(&self) -> Html {
        let (topic, problem) = (self.topic(), self.problem());
        html! {
            <>
                { topics::sidebar(self) }
                <section class="exercise">
                    <div class="ask-head" tabindex="-1">
                        <p class="kicker">{ if self.visit.is_review { tr!("Mixed review · {topic}", topic) } else { topic } }</p>
                        <h1>{ problem.map_or(tr!("Practice"), |it| &it.question) }</h1>
                        if let Some(problem) = problem { <p class="given">{ &problem.assumptions }</p> }
                        { result::reminder(self) }
                    </div>
                    { self.form(Place::Page) }
                </section>
            </>
        }
    }

    fn figure(&self) -> Html {
        let is_embed = self.handle.page.embedding().is_some();
        html! { <div class="exercise">{ self.form(if is_embed { Place::Embed } else { Place::Slide }) }</div> }
    }

    fn toolbar(&self) -> Option<Toolbar> {
        Some(Toolbar { title: topics::menu_button(self), ..Toolbar::default() })
    }

    fn caption(&self) -> Option<Caption> {
        let (title, problem) = (self.topic(), self.problem());
        Some(Caption {
            protocol: "practice",
            headline: problem.map_or(title.clone(), |it| it.question.clone()),
            why: problem.map(|it| it.assumptions.clone()).unwrap_or_default(),
            title,
            cite: String::new(),
        })
    }

    fn snapshot(&self) -> Option<Snapshot> {
        Some(Snapshot { path: self.visit.path(), own: self.visit.query(), ..Snapshot::default() })
    }

    fn unfinished(&self) -> Option<Query> {
        let mut work = Query::default();
        if self.attempt.choices.iter().any(Option::is_some) {
            work.push("answers", &self.attempt.code());
            work.push("revealed", &self.attempt.is_revealed.to_string());
        }

        Some(work)
    }

    fn resume(&mut self, work: &Query) {
        if let Some((problem, code)) = self.problem().zip(work.parsed::<String>("answers"))
            && let Some(attempt) = Attempt::restore(problem, &code)
        {
            self.attempt =
                Attempt { is_revealed: work.parsed("revealed") == Some(true), ..attempt };
        }
    }

    fn stills(&self) -> Option<Stills> {
        let problem = self.problem()?;
        let picture = still::picture(problem, COLUMN, &stylesheet(Theme::Auto));
        Some(Stills { picture, diagram: None, caption: problem.question.clone() })
    }

    fn apply(&mut self, action: UiAction) -> Result<(), String> {
        match &action {
            _ if let Some(command) = Command::of(&action) => self.command(command),
            UiAction::Close => self.shows_topics = false,
            _ => {}
        }
        unhandled(&action)
    }

    /// The first slide asks the question, the second answers it, and the third is the next problem.
    fn turn(&mut self, is_forward: bool, _: bool) -> Result<(), String> {
        match (is_forward, self.attempt.is_revealed) {
            _ if self.problem().is_none() => {}
            (true, false) => self.reveal(),
            (true, true) => self.go_on(self.visit.is_review),
            (false, _) => (self.attempt.is_revealed, self.outcome) = (false, None),
        }
        Ok(())
    }

    fn is_busy(&self) -> bool {
        self.problem.is_none()
    }

    fn after_render(&mut self) {
        if let Some(selector) = self.focus.take().filter(|_| self.place.get() != Place::Slide) {
            browser::focus(&selector);
            browser::scroll_to(&selector);
        }
    }

    fn measure(&mut self) -> bool {
        self.drawing.measure()
    }
}
