//! The page of all experiments, or of one.

use super::figure::{Figure, Outcome, Room};
use super::settings;
use crate::web::action::commands::commands;
use crate::web::action::{Commands, UiAction};
use crate::web::browser::lazy::load_protocols;
use crate::web::browser::{self, deployment, files};
use crate::web::player::address::{Snapshot, text_of};
use crate::web::player::header::{Toolbar, crumb};
use crate::web::player::page::Mode;
use crate::web::player::{Caption, Handle, Playable, Remote, unhandled};
use crate::web::present::visit_presenting;
use crate::web::widgets::buttons::card;
use crate::web::widgets::editor::{Editor, Rejected};
use crate::web::widgets::loader::reload_if_outdated;
use crate::web::widgets::still_buttons::Stills;
use quorarium_core::link::{Link, Query, quotable};
use quorarium_core::picture::markup::stylesheet::{Theme, stylesheet};
use quorarium_core::picture::stills::still::WIDTH;
use quorarium_core::tools::editor_help::check::{self, Check};
use quorarium_core::tools::experiment::{Experiment, Listed, claim, still};
use quorarium_engine::translation::{lookup, tr};
use std::rc::Rc;
use yew::prelude::*;

commands! {
    pub enum Command: "experiment" {
        /// Changes the value in the `set` line with this index.
        Set(line: usize, value: String) = "set",
        /// Returns to the built-in experiment that the text was changed from.
        Restore = "restore",
    }
}

pub struct Experiments {
    handle: Handle<Experiments>,
    /// The name in the address.
    name: String,
    listed: Vec<Listed>,
    /// The text of the experiment that is shown. The overview has none.
    text: Option<AttrValue>,
    rejected: Option<Rejected>,
    /// Counts the times that a text was run, so that running the same text starts it again.
    runs: u32,
    /// The results of the main plot so far.
    outcome: Option<Rc<Outcome>>,
    on_outcome: Callback<Rc<Outcome>>,
    is_loading: bool,
}

impl Experiments {
    pub fn open(remote: &Remote, name: &str, query: &Query) -> Experiments {
        let (handle, name) = (remote.handle::<Experiments>(), name.to_string());
        let (link, problems) = Link::parse(&query.to_string());
        remote.notify(problems.join(" "));
        handle.spawn(load(name.clone(), link), |page, (listed, text)| {
            (page.listed, page.is_loading) = (listed, false);
            match text {
                Ok(text) => text.into_iter().for_each(|text| page.run(text)),
                Err(problem) => page.fail(problem),
            }
        });
        let on_outcome = handle.callback(|page, outcome| page.outcome = Some(outcome));
        Experiments {
            handle,
            name,
            listed: Vec::new(),
            text: None,
            rejected: None,
            runs: 0,
            outcome: None,
            on_outcome,
            is_loading: true,
        }
    }

    /// Reports a problem. An embed with nothing to show stays empty, instead of showing a different experiment.
    fn fail(&mut self, problem: String) {
        self.handle.notify(problem);
        if self.handle.page.mode != Mode::Alone {
            self.text.get_or_insert_default();
        }
    }

    /// Runs a text. If it has an error, the previous plot stays.
    fn run(&mut self, text: String) {
        self.is_loading = true;
        self.handle.spawn(
            async move { load_protocols(&text).await.map(|()| text) },
            |page, loaded| {
                page.is_loading = false;
                let text = match loaded {
                    Ok(text) => text,
                    Err(problem) => return page.fail(problem),
                };
                let opened = Experiment::open(&text);
                if let Ok(experiment) = &opened {
                    page.handle.notify(check::notice(&experiment.warnings(&text)));
                }
                page.rejected = opened.err().map(|error| Rejected::new(text.clone(), &[error]));
                match &page.rejected {
                    Some(rejected) if page.handle.page.mode != Mode::Alone => {
                        page.fail(rejected.summary())
                    }
                    Some(_) => drop(page.text.get_or_insert_default()),
                    None => {
                        if page.text.is_some() {
                            browser::scroll_to(".alone h1");
                            page.handle.changed();
                        }
                        (page.text, page.outcome, page.runs) =
                            (Some(text.into()), None, page.runs + 1);
                    }
                }
            },
        );
    }

    /// The experiment that is presented, embedded or saved as a picture. In the overview, it is the first one.
    fn main_text(&self) -> Option<AttrValue> {
        let text = self.text.clone().or_else(|| Some(self.listed.first()?.text.clone().into()));
        text.filter(|text| !text.is_empty())
    }

    /// The index of the built-in experiment with the same title, and whether the text differs from it.
    fn original(&self) -> Option<(usize, bool)> {
        let text = self.main_text()?;
        let index = self.listed.iter().position(|it| claim(&it.text).0 == claim(&text).0)?;
        Some((index, self.listed[index].text.trim() != text.trim()))
    }

    /// The title and the note. Those of a built-in experiment state its result, which a change may have made untrue.
    fn claim(&self) -> (String, String) {
        let text = self.main_text().unwrap_or_default();
        let (title, note) = claim(&text);
        match self.original() {
            Some((_, true)) => (
                tr!("Changed from \"{title}\"", title = lookup(title).trim_end_matches('.')),
                tr!("You changed this experiment, so its original claim may no longer hold. Edit the title line to state your own result.").to_string(),
            ),
            _ => (lookup(title).to_string(), lookup(note).to_string()),
        }
    }

    fn main_figure(&self, room: Room) -> Option<Html> {
        let (text, known) = (self.main_text()?, self.outcome.clone());
        Some(
            html! { <Figure key={self.runs} {text} {room} {known} on_outcome={&self.on_outcome} /> },
        )
    }

    fn one(&self, text: &AttrValue) -> Html {
        let (title, note) = self.claim();
        let place = format!("speed/{}", self.name);
        html! {
            <div class="alone">
                <h1>{ title }</h1>
                <p class="about">
                    { note }{ " " }
                    if matches!(self.original(), Some((_, true))) {
                        <button type="button" class="btn" data-do={Command::Restore}>{ tr!("Restore the original") }</button>
                    }
                </p>
                <div>{ self.main_figure(Room::Page) }</div>
                <div class="source">
                    { settings::fields(text) }
                    <Editor label={tr!("Experiment script")} text={text.clone()} rejected={self.rejected.clone()}
                        {place} check={check::experiment as Check} on_run={self.handle.dispatch().reform(UiAction::Text)} />
                    <p class="mid">
                        { tr!("You can vary any lab option, as well as the parameters \"nodes\", \"leader\", \"down\" and \"seed\". You can measure latency, throughput or time-to-leader. A curve's formula can use any option, as well as rtt (the round-trip time).") }
                    </p>
                </div>
            </div>
        }
    }

    /// The main plots, the first with the breakdown of a write above it, and links to the other experiments.
    fn overview(&self) -> Html {
        let figure = |it: &Listed| html! { <Figure text={it.text.clone()} room={Room::Column} name={it.name.clone()} /> };
        let link = |it: &Listed| {
            let (title, note) = claim(&it.text);
            card(format!("#/speed/{}", it.name), lookup(title), lookup(note))
        };
        html! {
            <>
                <div class="figures">
                    if let Some(first) = self.listed.first() {
                        <Figure text={first.text.clone()} room={Room::BelowStrip} name={first.name.clone()} known={self.outcome.clone()} on_outcome={&self.on_outcome} />
                    }
                    { for self.listed.iter().skip(1).filter(|it| it.is_in_front).map(figure) }
                </div>
                <section class="further" aria-labelledby="further">
                    <h2 id="further">{ tr!("More experiments") }</h2>
                    <p class="about">
                        { tr!("Each experiment is a short script that you can edit.") }{ " " }
                        <a href="#/learn/where-3-ms-go">{ tr!("The lessons on performance start with the latency of a single write.") }</a>
                    </p>
                    <ul class="cards">{ for self.listed.iter().filter(|it| !it.is_in_front).map(link) }</ul>
                </section>
            </>
        }
    }
}

/// The built-in experiments, and the text that the address names, if it names one.
async fn load(name: String, link: Link) -> (Vec<Listed>, Result<Option<String>, String>) {
    let bytes =
        files::fetch(&deployment::content("experiments/list.bin")).await.unwrap_or_default();
    let listed: Vec<Listed> = postcard::from_bytes(&bytes).unwrap_or_default();
    let text = match (link.source, listed.iter().find(|it| it.name == name)) {
        (Some(source), _) => text_of(source, |_| None).await.map(Some),
        (None, Some(found)) => Ok(Some(found.text.clone())),
        _ if listed.is_empty() => {
            reload_if_outdated().await;
            Err(files::note_failure(tr!("Couldn't load the experiments. Try again.").to_string()))
        }
        _ if name.is_empty() => Ok(None),
        _ => Err(tr!("There is no experiment named \"{name}\".", name = quotable(&name))),
    };
    (listed, text)
}

impl Playable for Experiments {
    fn class(&self) -> String {
        "experiments".to_string()
    }

    fn view(&self) -> Html {
        match &self.text {
            Some(text) => self.one(text),
            None if self.is_loading || self.listed.is_empty() => {
                html! { <h1 class="sr">{ tr!("Experiments") }</h1> }
            }
            None => self.overview(),
        }
    }

    fn figure(&self) -> Html {
        self.main_figure(Room::Fitted)
            .filter(|_| self.text.is_some() || !self.is_loading)
            .unwrap_or_default()
    }

    fn toolbar(&self) -> Option<Toolbar> {
        let title = crumb("#/speed".to_string(), tr!("Experiments"), Html::default());
        Some(Toolbar { title, ..Toolbar::default() })
    }

    fn caption(&self) -> Option<Caption> {
        self.main_text()?;
        let (title, why) = self.claim();
        Some(Caption {
            protocol: "speed",
            headline: title.clone(),
            title,
            why,
            cite: String::new(),
        })
    }

    fn snapshot(&self) -> Option<Snapshot> {
        let (text, original) =
            (self.text.as_ref().filter(|text| !text.is_empty())?, self.original());
        let name =
            original.map(|(index, _)| format!("/{}", self.listed[index].name)).unwrap_or_default();
        let text = original.is_none_or(|(_, is_changed)| is_changed).then(|| text.to_string());
        Some(Snapshot { path: format!("#/speed{name}"), text, ..Snapshot::default() })
    }

    fn script(&self) -> Option<String> {
        self.main_text().map(|text| text.to_string())
    }

    fn stills(&self) -> Option<Stills> {
        let (Outcome { experiment, results, .. }, (title, _)) =
            (self.outcome.as_deref()?, self.claim());
        let picture = still::picture(experiment, results, &title, WIDTH, &stylesheet(Theme::Auto));
        Some(Stills { picture, diagram: None, caption: still::caption(experiment, &title) })
    }

    fn apply(&mut self, action: UiAction) -> Result<(), String> {
        match action {
            UiAction::Text(text) => self.run(text),
            _ if let Some(command) = Command::of(&action) => self.run(match command {
                Command::Set(line, value) => {
                    settings::with_value(&self.main_text().unwrap_or_default(), line, &value)
                }
                Command::Restore => self
                    .original()
                    .map(|(index, _)| self.listed[index].text.clone())
                    .unwrap_or_default(),
            }),
            action => return unhandled(&action),
        }
        Ok(())
    }

    /// Each built-in experiment is a slide.
    fn turn(&mut self, is_forward: bool, _: bool) -> Result<(), String> {
        let index = self
            .original()
            .and_then(|(index, _)| index.checked_add_signed(if is_forward { 1 } else { -1 }));
        if let Some(next) = index.and_then(|index| self.listed.get(index)) {
            visit_presenting(&format!("#/speed/{}", next.name));
        }
        Ok(())
    }

    /// A reader can use the page while its runs are computed, but a picture for the studio has to wait for them.
    fn is_busy(&self) -> bool {
        let is_running =
            self.main_text().is_some() && self.outcome.as_ref().is_none_or(|it| it.is_running);
        self.is_loading || (self.handle.is_for_still() && is_running)
    }
}
