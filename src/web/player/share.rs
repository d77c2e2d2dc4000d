//! The Share sheet: a link, the way to the embed studio, a picture and a file.

use super::menus::Teaching;
use crate::language::{lookup, tr};
use crate::link::route::Route;
use crate::link::{QUESTION_PARAMETERS, Query};
use crate::web::action::CommonTask;
use crate::web::browser::location;
use crate::web::widgets::buttons::button;
use crate::web::widgets::still_buttons::{StillButtons, Stills};
use yew::prelude::*;

/// What a page adds to the sheet.
#[derive(Default)]
pub struct Offer {
    /// What the link opens.
    pub about: Html,
    /// The name of the picture's files without an extension, or `None` if there is no run to draw.
    pub stem: Option<String>,
    /// The page's own ways to share.
    pub own: Html,
}

/// The sheet's content. `url` is `None` while the link is being made. `has_file` adds the buttons that save and open files.
pub fn share(
    url: Option<Result<String, &'static str>>,
    offer: Offer,
    teaching: Teaching,
    stills: Option<Stills>,
    has_file: bool,
) -> Html {
    let address = url.as_ref().map(|url| url.as_deref().map_err(|problem| *problem));
    let (about, stem, own) = (offer.about, offer.stem.unwrap_or_default(), offer.own);
    html! {
        <>
            { link(address) }
            { about }
            <div class="ways">
                if let Some(studio) = teaching.studio {
                    <a class="btn" href={studio}>{ tr!("Embed in your own page") }</a>
                }
                if teaching.has_story { { button("btn", tr!("Story"), "story stops") } }
                if teaching.can_present { { button("btn", tr!("Present"), "present") } }
            </div>
            if let Some(Stills { picture, diagram, .. }) = stills {
                <h3>{ tr!("As an image") }</h3>
                <StillButtons {stem} {picture} {diagram} />
            }
            { own }
            if has_file { { file() } }
        </>
    }
}

fn link(address: Option<Result<&str, &'static str>>) -> Html {
    match address.transpose() {
        Err(problem) => html! { <p class="none">{ lookup(problem) }</p> },
        Ok(address) => html! {
            <div class="linkrow">
                <label>
                    <span>{ tr!("Link") }</span>
                    <input class="field mono" readonly=true value={address.unwrap_or_default().to_string()} />
                </label>
                <button type="button" class="btn pri" disabled={address.is_none()} data-do={CommonTask::CopyLink}>
                    { tr!("Copy") }
                </button>
            </div>
        },
    }
}

/// The address that opens the same content in the embed studio, if it can be embedded.
pub(super) fn studio_address(address: &str) -> Option<String> {
    let fragment = address.split_once("#/")?.1;
    let route = Route::parse(fragment);
    let (path, mut query) = Query::split(fragment);
    query.take(&|parameter| ["from", "present"].contains(&parameter.name()));
    let name = match &route {
        Route::Lab { protocol, .. } => {
            query.take(&|parameter| QUESTION_PARAMETERS.contains(&parameter.name()));
            protocol
        }
        _ if route.opens_labs() => path,
        _ => return None,
    };
    Some(query.address(&format!("#/studio/{name}")))
}

fn file() -> Html {
    html! {
        <>
            <h3>{ tr!("As a file") }</h3>
            <div class="ways">
                { save() }
                <label class="btn file">
                    <span>{ tr!("Open a file…") }</span>
                    <input class="sr" type="file" accept=".scenario,.txt,text/plain" data-do={CommonTask::OpenFile} />
                </label>
            </div>
            <p class="dim">{ tr!("You can also open a file by dropping it anywhere on the page.") }</p>
            // The single-file page has no other files next to it.
            if location::has_folder() {
                <div class="ways">
                    <a class="btn" href="./quorarium.html" download="quorarium.html">{ tr!("Download for offline use") }</a>
                    <a class="btn" href="./reference.html" target="_blank">{ tr!("Scenario language reference") }</a>
                </div>
            }
        </>
    }
}

/// The button that saves the run to a file.
pub fn save() -> Html {
    html! { <button type="button" class="btn" data-do={CommonTask::Save}>{ tr!("Save to a file") }</button> }
}
