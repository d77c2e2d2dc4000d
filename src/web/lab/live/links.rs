//! Opens links, files and texts in a lab, and describes the lab's run to the address bar.

use super::LiveLab;
use crate::web::browser::lazy::{Loading, lazy, load_protocols};
use crate::web::browser::{deployment, files, location, set_theme};
use crate::web::lab::state::reader::moves::{later_stop, prefer_stop, rest_at, resume_what_if};
use crate::web::lab::state::sharing::ScenarioText;
use crate::web::lab::state::story::StoryTab;
use crate::web::lab::state::{LabState, fresh_text};
use crate::web::lab::view::reader;
use crate::web::player::Remote;
use crate::web::player::address::{Addressed, Keep, Snapshot, saved_text, unpack};
use crate::web::storage::is_losing_texts;
use crate::web::widgets::loader::reload_if_outdated;
use quorarium_core::catalog::custom::is_custom;
use quorarium_core::link::figure::RestingStop;
use quorarium_core::link::ready::READY_LABS;
use quorarium_core::link::{Link, QUESTION_PARAMETERS, Query, Source, TEXT_MAX};
use quorarium_core::playthrough::Playthrough;
use quorarium_core::scenario::drawing::PictureChoice;
use quorarium_core::scenario::section;
use quorarium_core::session::typed_line::SEED;
use quorarium_core::tools::editor_help::check;
use quorarium_engine::translation::tr;

/// The entry points of this chunk.
#[derive(Clone, Copy)]
pub struct Code {
    pub open: fn(&mut LiveLab, Wanted),
    pub snapshot: fn(&LabState) -> Snapshot,
    pub addressed: fn(&mut LabState, Addressed),
    pub script: fn(&LabState) -> String,
    /// Every story comes from a link or a text, so its reader is part of this chunk.
    pub reader: reader::Code,
}

lazy!(CODE: Code, links in scenarios, reader::STYLE, Code { open, snapshot, addressed, script: LabState::saved_text, reader: reader::CODE });

lazy!(REVIEW: fn(&str) -> String, review in story_after_scenarios, "", |text| check::notice(&check::scenario(text)));

/// Something to open.
pub enum Wanted {
    /// The parameters of a link to the lab of this protocol.
    Link(&'static str, Query),
    /// A text, or the reason why its file could not be read.
    Text(Result<ScenarioText, String>),
}

/// A text whose protocols have been downloaded.
pub struct Ready {
    /// The link that named the text, if any.
    pub link: Option<Link>,
    /// What is wrong with that link.
    pub problems: Vec<String>,
    pub text: Result<ScenarioText, String>,
    pub stop: Option<RestingStop>,
    /// The record of a what-if, which a reload or the browser's Back restores.
    pub what_if: Option<String>,
    /// True if a story opens with the lab's controls.
    pub is_in_lab: bool,
}

fn open(lab: &mut LiveLab, wanted: Wanted) {
    let loading = match wanted {
        Wanted::Link(protocol, mut query) => {
            let mut ready_labs = READY_LABS.iter().filter(|it| it.service == protocol);
            let set_up = ready_labs
                .find_map(|it| query.take_value(it.name, |_| Some(it.scenario.to_string())))
                .unwrap_or_else(|| fresh_text(protocol, SEED, &[]));
            visit(&mut lab.state, protocol, query, &set_up)
        }
        Wanted::Text(text) => Some(Box::pin(ready(None, Vec::new(), text)) as Loading<_>),
    };
    loading.into_iter().for_each(|it| lab.handle.spawn(it, open_and_review));
}

/// Opens a text at once, and names its first misleading line once the editor's checks have arrived.
fn open_and_review(lab: &mut LiveLab, ready: Ready) {
    let text = ready.text.as_ref().ok().filter(|it| !matches!(it, ScenarioText::Preset(..)));
    let text = text.map(|it| it.words().to_string());
    ready.open(&mut lab.state);

    // The reader of an embed cannot correct its text, and would only wait for the download.
    if lab.state.sharing.is_embedded {
        return;
    }

    let Some(text) = text.filter(|it| section::kind(it).is_none()) else { return };
    let opened = lab.state.run.shown.fingerprint;
    let notice = async move { (opened, (REVIEW.load)().await.map(|review| (review.code)(&text))) };
    lab.handle.spawn(notice, |lab, (opened, notice)| {
        if lab.state.run.shown.fingerprint == opened && lab.state.sharing.notice.is_empty() {
            lab.state.notify(notice.unwrap_or_default());
        }
    });
}

/// Follows a link. `set_up` is the text of a new lab. If the link names a text, this returns its download.
pub fn visit(
    state: &mut LabState,
    protocol: &str,
    mut query: Query,
    set_up: &str,
) -> Option<Loading<Ready>> {
    let is_alone = !state.sharing.is_embedded;
    if is_alone && let Some(tab) = query.take_value("story", StoryTab::parse) {
        state.show_story(tab);
    }
    state.choose_picture(query.take_value("picture", PictureChoice::of_viewer));
    let stop = query.take_value(RestingStop::PARAMETER, RestingStop::parse);
    let what_if = query.take_value(Playthrough::WHAT_IF, |text| Some(text.to_string()));
    let is_in_lab =
        query.take_value(LabState::IN_LAB, |text| (text == "1").then_some(())).is_some();
    let has_question = query.get("ask").is_some()
        && state.run.shown.scene.service.is_none()
        && !is_custom(protocol);
    let question = query.take(&|it| has_question && QUESTION_PARAMETERS.contains(&it.name()));
    if has_question && is_alone {
        let step = query.get("k").map_or("", |it| it.text());
        state.ask.queue.push(format!("link {question}&{step}"));
    }
    let (link, mut problems) = Link::parse(&query.to_string());
    if is_alone
        && link.source.is_none()
        && let Some(from) = link.from.as_ref().filter(|it| rebuilds_run(it))
    {
        location::replace(from);
        return None;
    }
    if link.is_dark.is_some() {
        set_theme(link.is_dark);
    }
    state.follow_link(link.clone());
    if let Some(source) = link.source.clone() {
        let protocol = protocol.to_string();
        return Some(Box::pin(async move {
            Ready {
                stop,
                what_if,
                is_in_lab,
                ..ready(Some(link), problems, text_of(&protocol, source).await).await
            }
        }));
    }
    let is_lost = !problems.is_empty();
    let link = if is_lost { Link { view: link.view, ..Link::default() } } else { link };
    if is_lost {
        problems.push(tr!("The run shown is not the one in the link.").to_string());
    }
    state.open_text(&ScenarioText::fresh(set_up, &link), &link, problems);
    None
}

/// True if the page at this address can rebuild the run that it opened in the lab, which works for runs of any length.
fn rebuilds_run(address: &str) -> bool {
    Query::split(address).1.get("open").is_some()
}

/// Like [`read`], for a lab that keeps its present run if this fails.
pub async fn text_of(protocol: &str, source: Source) -> Result<ScenarioText, String> {
    if let Source::Named(name) = &source {
        LabState::preset_file(protocol, name)?;
    }
    let text = read(protocol, source).await;
    text.map_err(|problem| tr!("{problem} The run shown is not the one in the link.", problem))
}

/// Decompresses the scenario in a link, or fetches the file that the link names.
pub async fn read(protocol: &str, source: Source) -> Result<ScenarioText, String> {
    match source {
        Source::Packed(bytes) => unpack(&bytes).await.map(ScenarioText::Packed),
        Source::Saved(id) => saved_text(&id).map(ScenarioText::Saved),
        Source::Named(name) => {
            let file = deployment::content(&LabState::preset_file(protocol, &name)?);
            let text = files::fetch_text(&file).await;
            if text.is_err() {
                reload_if_outdated().await;
            }
            text.map(|text| ScenarioText::Preset(name, text)).map_err(|_| {
                tr!("Couldn't load this scenario. Reload the page to try again.").to_string()
            })
        }
        Source::File(file) => {
            files::fetch_text(&file).await.map(|text| ScenarioText::Hosted(file, text))
        }
    }
}

/// Downloads the protocols that a text uses.
pub async fn ready(
    link: Option<Link>,
    problems: Vec<String>,
    mut text: Result<ScenarioText, String>,
) -> Ready {
    if let Ok(found) = &text
        && let Err(problem) = load_protocols(found.words()).await
    {
        text = Err(problem);
    }
    Ready { link, problems, text, stop: None, what_if: None, is_in_lab: false }
}

impl Ready {
    /// Opens the text, unless the reader has followed another link in the meantime.
    pub fn open(self, state: &mut LabState) {
        match self.text {
            _ if self.link.is_some() && self.link != state.sharing.followed => {}
            Ok(text) => {
                let link = self.link.unwrap_or_default();
                state.open_text(&text, &link, self.problems);
                let go_to = if link.step.is_some() { prefer_stop } else { rest_at };
                self.stop.into_iter().for_each(|stop| go_to(state, stop));
                if self.is_in_lab {
                    state.open_in_lab();
                    state.enter_branch();
                }
                self.what_if.iter().for_each(|record| resume_what_if(state, record));
            }
            Err(problem) => state.not_opened(problem),
        }
    }
}

/// The address of the current step. If the reader's own wording is too long for a link, the link gets the bare run.
pub fn snapshot(state: &LabState) -> Snapshot {
    let ((link, text), sharing) = (state.link(), &state.sharing);
    let bare = state.run.session().to_whole_scenario();
    let mut parameters = state.parameters();
    if let Some(stop) = later_stop(state) {
        parameters.local.push(RestingStop::PARAMETER, &stop.to_string());
    }
    Snapshot {
        path: state.path(),
        abridged: text.as_ref().filter(|text| **text != bare).map(|_| bare.clone()),
        whole: Some(state.own_text().unwrap_or(bare)),
        text,
        link,
        own: parameters.shared,
        local: parameters.local,
        replaces: Some(sharing.saving.text.clone()),
        keep: match sharing.from.as_deref() {
            _ if sharing.saving.is_typed || state.console.has_commands() => Keep::AddressAndStorage,
            Some(from) if rebuilds_run(from) => Keep::Address,
            _ => Keep::AddressOrStorage,
        },
        is_new_entry: state.needs_new_entry(),
        too_long: None,
        // A question of "Can this happen?" is about the current step.
        is_story: !state.has_question() && !state.run.session().stops().is_empty(),
    }
}

fn addressed(state: &mut LabState, Addressed { address, is_abridged, saved, .. }: Addressed) {
    let shortcoming = match address {
        Err(_) => Some(tr!("This story is too long for a link. To share it, save it to a file.")),
        Ok(_) => is_abridged.then(|| {
            tr!("A link to this story leaves out your comments and checks. A file keeps them.")
        }),
    };
    if address.is_err()
        && saved.is_some()
        && is_losing_texts()
        && state.view_options.shown_story().is_none()
    {
        state.notify(tr!("This run will be lost when you leave, because it is too long for a link and the browser's storage is full or blocked. Save it to a file.").to_string());
    }
    if saved.as_ref().is_some_and(|text| text.len() > TEXT_MAX) && !is_losing_texts() {
        state.notify(tr!("This run is too large to reopen from a link or a file. Shorten it, or use the command line to run its file.").to_string());
    }
    state.set_address(address.map(|address| location::page() + &address), shortcoming);
    state.record_entry(saved);
}

/// Saves an edit at once, because a link is made only after a delay.
pub fn save_edit(state: &mut LabState, remote: &Remote) {
    if state.take_unsaved_edit() {
        state.record_entry(remote.save(snapshot(state)));
    }
}
