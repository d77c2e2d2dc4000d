//! The page that prints worksheets: a form, and beside it the sheets as they will be printed.

use super::choices::{COUNT_MAX, Choices, STUDENTS_MAX};
use super::page::manual_link;
use super::quizzes::{self, Quiz};
use crate::web::action::commands::commands;
use crate::web::action::{Commands, UiAction};
use crate::web::browser::lazy::{lazy, load_protocol};
use crate::web::browser::{StyleSheet, location};
use crate::web::dom_events;
use crate::web::pages::Draw;
use crate::web::player::address::{Keep, Snapshot};
use crate::web::player::header::crumb;
use crate::web::player::{Handle, Playable, Remote, player, unhandled};
use crate::web::storage::LocalStorage;
use crate::web::widgets::buttons::{button, segment};
use crate::web::widgets::number_field::NumberField;
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use gloo_timers::future::TimeoutFuture;
use quorarium_core::assets::live::style_sheets;
use quorarium_core::catalog::find_protocol;
use quorarium_core::link::Query;
use quorarium_core::text::language::ENGLISH;
use quorarium_core::tools::practice::Group;
use quorarium_core::tools::practice::worksheet::{
    self, Document, LONG_SEEDS, StudentSheet, to_articles,
};
use quorarium_engine::translation::{lookup, tr};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

const STYLE: &str = style_sheets!("teach.css", "worksheet.css");

lazy!(CODE: Draw, worksheet in teach_after_scenarios, STYLE, |page, _, query| {
    player(page, query, |remote, query| Box::new(Worksheets::open(remote, &query)))
});

/// The documents that each tab shows.
const TABS: [&[Document]; 3] =
    [&[Document::Questions], &[Document::Key], &[Document::Questions, Document::Key]];

commands! {
    enum Command: "worksheet" {
        /// Turns a family or a group `on` or `off`.
        Topic(id: String, switch: String) = "topic",
        Set(name: String, value: String) = "set",
        NewSeed = "new",
        /// Returns to the earlier quiz with this index.
        Reopen(quiz: usize) = "reopen",
        Show(tab: usize) = "show",
        Print = "print",
        Retry = "retry",
    }
}

struct Worksheets {
    handle: Handle<Worksheets>,
    choices: Choices,
    /// The class list as it was pasted.
    list: String,
    /// The warnings about the class list, or the reason why it cannot be used.
    list_report: Result<Vec<String>, String>,
    /// Counts the changes to the choices, so that work for earlier choices stops.
    revision: u32,
    sheets: Vec<StudentSheet>,
    problem: Option<String>,
    tab: usize,
    /// The HTML of the last complete set of sheets. It stays on the screen while the next set is generated.
    paper: AttrValue,
    wants_print: bool,
    earlier: Vec<Quiz>,
    _printing: EventListener,
    _style: StyleSheet,
}

/// A long seed gives each group a problem, so the seed alone reproduces new sheets. `Math.random` would not do, because its
/// next number can be computed from the seeds on earlier keys.
fn random_seed() -> u64 {
    let mut bytes = [0; 8];
    let crypto = gloo_utils::window().crypto().expect("every supported browser has crypto");
    crypto.get_random_values_with_u8_array(&mut bytes).expect("eight bytes are within the quota");
    worksheet::new_seed(u64::from_le_bytes(bytes))
}

impl Worksheets {
    fn open(remote: &Remote, query: &Query) -> Worksheets {
        let (choices, mistakes) = Choices::open(query, random_seed());
        remote.notify(mistakes.join(" "));
        // This takes a seed out of the address before anything is printed.
        remote.with_address(|_| async {});

        // The browser's own Print command bypasses our button.
        let printed = remote.handle::<Worksheets>().callback(|page, ()| page.note_printed());
        let mut page = Worksheets {
            handle: remote.handle(),
            choices,
            list: String::new(),
            list_report: Ok(Vec::new()),
            revision: 0,
            sheets: Vec::new(),
            problem: None,
            tab: 0,
            paper: AttrValue::default(),
            wants_print: false,
            earlier: quizzes::load(&LocalStorage),
            _printing: EventListener::new(&gloo_utils::window(), "beforeprint", move |_| {
                printed.emit(())
            }),
            _style: StyleSheet::new(&format!("#paper{{{}}}", worksheet::STYLE)),
        };
        page.restart();
        page
    }

    fn new_quiz(&mut self) {
        let choices = &mut self.choices;
        (choices.seed, choices.each_group, choices.is_seed_given) = (random_seed(), false, false);
    }

    /// Lists the quiz. Its key may be handed out from now on, so no other quiz may get its seed.
    fn note_printed(&mut self) {
        let now = js_sys::Date::new_0();
        let date =
            format!("{}-{:02}-{:02}", now.get_full_year(), now.get_month() + 1, now.get_date());
        quizzes::add(&LocalStorage, Quiz { date, parameters: self.choices.parameters() });

        self.earlier = quizzes::load(&LocalStorage);
        self.choices.is_seed_given = false;
    }

    fn reopen(&mut self, index: usize) {
        let Some(quiz) = self.earlier.get(index) else { return };
        let names = std::mem::take(&mut self.choices.names);
        self.choices = Choices::open(&quiz.parameters, 0).0;
        self.choices.names = names;

        // Without a date, the teacher still has to choose the topics that the quiz had.
        self.choices.is_seed_given = quiz.date.is_empty();
    }

    fn restart(&mut self) {
        (self.revision, self.problem, self.wants_print) = (self.revision + 1, None, false);
        self.sheets.clear();
        self.problem = self.mistake();
        if self.problem.is_none() {
            self.schedule_sheet();
        }
    }

    /// What the teacher has to change before anything can be printed.
    fn mistake(&self) -> Option<String> {
        self.list_report.clone().err().or_else(|| self.choices.problem())
    }

    /// Generates the next sheet once its protocols are here, and once the browser has had a turn.
    fn schedule_sheet(&self) {
        let (revision, topics) = (self.revision, self.choices.topics.clone());
        let download = async move {
            TimeoutFuture::new(0).await;
            for entry in topics.iter().flat_map(|it| it.protocols).flat_map(|it| find_protocol(it))
            {
                load_protocol(entry).await?;
            }
            Ok(())
        };
        self.handle.spawn(
            async move { (revision, download.await) },
            |page, (revision, download)| {
                if revision == page.revision {
                    page.problem = download.and_then(|()| page.add_sheet()).err();
                }
            },
        );
    }

    fn add_sheet(&mut self) -> Result<(), String> {
        let sheet = self.choices.sheet(self.sheets.len());
        let mut sheet = sheet.map_err(|why| tr!("Couldn't generate this sheet: {why}.", why))?;
        let is_relative = |link: &&mut String| link.starts_with('#') && location::has_folder();
        for link in sheet.problems.iter_mut().map(|it| &mut it.link).filter(is_relative) {
            link.insert_str(0, &location::page());
        }
        self.sheets.push(sheet);
        if self.is_busy() {
            self.schedule_sheet()
        } else {
            self.lay_out()
        }
        Ok(())
    }

    fn lay_out(&mut self) {
        let of_all = |kind: &Document| self.sheets.iter().zip(std::iter::repeat(*kind));
        self.paper = to_articles(&Vec::from_iter(TABS[self.tab].iter().flat_map(of_all))).into();
    }

    fn topics(&self, group: Group) -> Html {
        let tick = |id: &str, title: &'static str, checked: bool| {
            let action = Command::Topic(id.to_string(), "{}".to_string());
            html! { <label><input type="checkbox" {checked} data-do={action} />{ lookup(title) }</label> }
        };
        html! {
            <div role="group" aria-label={lookup(group.title())}>
                { tick(group.id(), group.title(), self.choices.has_all(group)) }
                { for group.families().iter().map(|it| tick(it.id, it.title, self.choices.has(it))) }
            </div>
        }
    }

    fn set_list(&mut self, text: String) {
        self.list_report = self.choices.set_names(&text);
        self.list = text;
        self.restart();
    }

    /// The pasted list, and below it the names that were read, because only the teacher can tell a stray line from a student.
    fn class_list(&self) -> Html {
        let names = &self.choices.names;
        let oninput = self.handle.callback(|page, event: InputEvent| {
            let text = dom_events::element(event.target()).map(|it| dom_events::value(&it));
            page.set_list(text.unwrap_or_default());
            page.handle.changed();
        });
        html! {
            <div class="class-list">
                <label>
                    <span>{ tr!("Class list") }</span>
                    <textarea class="field" rows="3" spellcheck="false" placeholder={tr!("One name per line, or paste a gradebook")} value={self.list.clone()} {oninput} />
                </label>
                <div class="doubts" role="status">{ for self.list_report.iter().flatten().map(|it| html! { <p>{ it }</p> }) }</div>
                if !names.is_empty() {
                    <ol tabindex="0" aria-label={tr!("Names: {count}", count = names.len())}>
                        { for names.iter().map(|name| html! { <li>{ name }</li> }) }
                    </ol>
                }
            </div>
        }
    }

    fn earlier_quizzes(&self) -> Html {
        let row = |(index, quiz): (usize, &Quiz)| {
            let command = Choices::open(&quiz.parameters, 0).0.command();
            html! {
                <li>
                    <span>{ &quiz.date }{ " " }<code>{ command.trim_start_matches("quorarium practice ") }</code></span>
                    { button("btn", tr!("Open"), Command::Reopen(index)) }
                </li>
            }
        };
        html! {
            if !self.earlier.is_empty() {
                <div class="earlier-quizzes">
                    <p>{ tr!("To print the key to an earlier quiz, open it:") }</p>
                    <ul>{ for self.earlier.iter().enumerate().map(row) }</ul>
                </div>
            }
        }
    }

    fn form(&self) -> Html {
        let Choices { students, seed, each_group, .. } = self.choices;
        let is_long = LONG_SEEDS.contains(&seed);
        let number = |label: &'static str, name: &str, value: u64, min: u32, max: u64| {
            let action = String::from(Command::Set(name.to_string(), "{}".to_string()));
            html! {
                <label>
                    <span>{ label }</span>
                    <NumberField value={value.to_string()} {min} max={max.to_string()} {action} />
                </label>
            }
        };
        html! {
            <div class="order">
                <div class="amounts">
                    { number(tr!("Problems per sheet"), "count", self.choices.count() as u64, 1, COUNT_MAX.into()) }
                    if self.choices.names.is_empty() {
                        { number(tr!("Different sheets"), "students", students.into(), 1, STUDENTS_MAX.into()) }
                    } else {
                        <p>{ tr!("Names: {count}", count = self.choices.sheets()) }</p>
                    }
                    { number(tr!("Seed"), "seed", seed, 0, *LONG_SEEDS.end()) }
                    { button("btn", tr!("New problems"), Command::NewSeed) }
                </div>
                { self.earlier_quizzes() }
                { self.class_list() }
                <fieldset><legend>{ tr!("Topics") }</legend>{ for Group::ALL.map(|it| self.topics(it)) }</fieldset>
                <label class="each-group">
                    <input type="checkbox" checked={each_group || is_long} disabled={is_long} data-do={Command::Set("each-group".to_string(), "{}".to_string())} />
                    { tr!("Give each group a problem") }
                </label>
                <div class="doubts" role="status">
                    if let Some(groups) = self.choices.missing_groups() { <p>{ tr!("These sheets have no problem on {groups}.", groups) }</p> }
                </div>
                <p>{ tr!("Each quiz gets a new seed, which only its answer key shows. Keep it secret, because the same choices and seed always give the same sheets.") }</p>
                <p>{ tr!("The command line prints these sheets too:") }</p>
                <code>{ self.choices.command() }</code>
                { manual_link("practice.html#worksheets", tr!("Worksheets in the manual")) }
            </div>
        }
    }

    fn preview(&self) -> Html {
        let names = [tr!("Worksheet"), tr!("Answer key"), tr!("Both")];
        let tab = |(tab, name)| segment(name, tab == self.tab, Some(Command::Show(tab).into()));
        let (done, all) = (self.sheets.len(), self.choices.sheets());
        html! {
            <div class="proof">
                <div class="proof-bar">
                    <div class="seg" role="group" aria-label={tr!("What to print")}>{ for names.into_iter().enumerate().map(tab) }</div>
                    <span class="dim">if self.is_busy() { { tr!("Generating sheet {number} of {all}…", number = done + 1, all) } }</span>
                    <button type="button" class="btn pri lg" disabled={self.problem.is_some()} data-do={Command::Print}>{ tr!("Print") }</button>
                </div>
                if let Some(problem) = &self.problem {
                    <div class="blank" role="alert">
                        <p>{ problem }</p>
                        if self.mistake().is_none() { { button("btn", tr!("Retry"), Command::Retry) } }
                    </div>
                } else {
                    <div id="paper" lang={ENGLISH} role="group" aria-label={names[self.tab]} tabindex="0">
                        <div class="worksheets">{ Html::from_html_unchecked(self.paper.clone()) }</div>
                    </div>
                }
            </div>
        }
    }
}

/// A click on a button leaves the focus where it is, so a number that was just typed would otherwise not count.
fn leave_field(event: MouseEvent) {
    let is_on_button = event.target_unchecked_into::<HtmlElement>().tag_name() == "BUTTON";
    let field = gloo_utils::document().active_element().filter(|_| is_on_button);
    field.and_then(|it| it.dyn_into::<HtmlElement>().ok()?.blur().ok());
}

impl Playable for Worksheets {
    fn class(&self) -> String {
        "teach-page printing".to_string()
    }

    fn view(&self) -> Html {
        html! {
            <div class="teach-body" onmousedown={leave_field}>
                <div class="teach-title">
                    { crumb("#/teach".to_string(), tr!("Teach"), Html::default()) }
                    <h1>{ tr!("Worksheets") }</h1>
                </div>
                { self.form() }
                { self.preview() }
            </div>
        }
    }

    fn snapshot(&self) -> Option<Snapshot> {
        Some(Snapshot { keep: Keep::Address, ..Snapshot::fixed(&self.choices.address()) })
    }

    fn apply(&mut self, action: UiAction) -> Result<(), String> {
        let Some(command) = Command::of(&action) else { return unhandled(&action) };
        let subject = self.choices.subject();
        match command {
            Command::Topic(id, switch) => self.choices.toggle(&id, switch == "on"),
            Command::Set(name, value) => self.choices.set(&name, &value)?,
            Command::NewSeed => self.new_quiz(),
            Command::Reopen(index) => {
                self.reopen(index);
                self.restart();
                return Ok(());
            }
            Command::Retry => {}
            Command::Show(tab) => {
                self.tab = tab.min(TABS.len() - 1);
                self.lay_out();
                return Ok(());
            }
            Command::Print => {
                self.wants_print = true;
                self.note_printed();
                return Ok(());
            }
        }

        if self.choices.subject() != subject && !self.choices.is_seed_given {
            self.new_quiz();
        }
        self.restart();
        Ok(())
    }

    fn unfinished(&self) -> Option<Query> {
        // The address cannot hold the seed, but a reload has to show the same quiz.
        let mut work = Query::default();
        work.push("seed", &self.choices.seed.to_string());
        work.push("each-group", &self.choices.each_group.to_string());
        work.push("given", &self.choices.is_seed_given.to_string());
        if !self.list.is_empty() {
            work.push("names", &self.list);
        }
        Some(work)
    }

    fn resume(&mut self, work: &Query) {
        if let Some(seed) = work.parsed("seed") {
            self.choices.seed = seed;
            self.choices.each_group = work.parsed("each-group") == Some(true);
            self.choices.is_seed_given = work.parsed("given") == Some(true);
        }
        self.set_list(work.parsed("names").unwrap_or_default());
    }

    fn is_busy(&self) -> bool {
        self.problem.is_none() && self.sheets.len() < self.choices.sheets()
    }

    fn after_render(&mut self) {
        if !self.is_busy() && std::mem::take(&mut self.wants_print) && self.problem.is_none() {
            Timeout::new(0, || drop(gloo_utils::window().print())).forget();
        }
    }
}
