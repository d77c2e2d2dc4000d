//! The Share sheet, which offers a page as a link, an embed, an image or a text.

use super::address::at_first_stop;
use super::menus::Teaching;
use crate::web::action::CommonTask;
use crate::web::browser::{self, files, location, png};
use crate::web::embed::options::content_of;
use crate::web::embed::spec::{self, Spec};
use crate::web::embed::{host, snippets};
use crate::web::language;
use crate::web::widgets::buttons::button;
use crate::web::widgets::still_buttons::{StillButtons, Stills};
use quorarium_core::picture::markup::stylesheet::with_fixed_theme;
use quorarium_engine::translation::{lookup, msg, tr};
use web_sys::HtmlInputElement;
use yew::prelude::*;

const COPY_BY_HAND: &str =
    msg!("The browser blocked access to the clipboard. Select the link and copy it yourself.");

/// What a page adds to the sheet.
#[derive(Clone, Default, PartialEq)]
pub struct Offer {
    /// What the link opens.
    pub about: Html,
    /// The branch that the link opens, if the run has several.
    pub branch: Option<String>,
    /// The fingerprint that the link has if it names a step.
    pub fingerprint: Option<u64>,
    /// The name of the picture's files without an extension, or `None` if there is no run to draw.
    pub stem: Option<String>,
    /// The page's own buttons for its text.
    pub text: Html,
    /// The forms of that text that few readers need.
    pub more_text: Html,
}

/// What there is to share.
#[derive(Clone, Default, PartialEq, Properties)]
pub struct Shared {
    /// The URL of the current position or why there is none. It is `None` while the URL is being made.
    pub url: Option<Result<String, &'static str>>,
    /// The same with the speaker notes, if the run has any.
    pub url_with_notes: Option<String>,
    pub is_story: bool,
    pub title: String,
    pub offer: Offer,
    pub stills: Option<Stills>,
    /// Adds the images of a story's stops to that of the present step.
    pub with_story: Option<Callback<Html, Html>>,
    /// The text to show and copy, if the page has no buttons for that.
    pub text: Option<String>,
    /// True if the page can be saved to a file, and opens files.
    pub has_file: bool,
    /// Shows the outcome of an action. An empty text removes it.
    pub report: Callback<&'static str>,
}

/// The sheet's content.
pub fn share(shared: Shared, teaching: Teaching) -> Html {
    html! {
        <>
            <ShareSheet ..shared />
            if teaching.has_story || teaching.can_present {
                <div class="ways teaching">
                    if teaching.has_story { { button("btn", tr!("Story"), "story stops") } }
                    if teaching.can_present { { button("btn", tr!("Present"), "present") } }
                </div>
            }
        </>
    }
}

/// The address that opens the same content in the embed studio, if it can be embedded.
pub(super) fn studio_address(address: &str) -> Option<String> {
    content_of(address).map(|(name, query)| query.address(&format!("#/studio/{name}")))
}

/// The button that saves the run to a file.
pub fn save() -> Html {
    button("btn", tr!("Save to a file"), CommonTask::Save)
}

#[derive(Clone, Copy, Default, PartialEq)]
enum Tab {
    #[default]
    Link,
    Embed,
    Image,
    Text,
}

enum Message {
    Show(Tab),
    ToggleStep,
    ToggleNotes,
}

#[derive(Default)]
struct ShareSheet {
    tab: Tab,
    /// True if the link to a story names the current step.
    starts_here: bool,
    has_notes: bool,
    link_field: NodeRef,
}

impl Component for ShareSheet {
    type Message = Message;
    type Properties = Shared;

    fn create(_: &Context<Self>) -> Self {
        ShareSheet::default()
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Show(tab) => self.tab = tab,
            Message::ToggleStep => self.starts_here ^= true,
            Message::ToggleNotes => self.has_notes ^= true,
        }
        ctx.props().report.emit("");
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let tab = |tab: Tab, label: &'static str| {
            let (is_on, onclick) =
                (tab == self.tab, ctx.link().callback(move |_| Message::Show(tab)));
            html! { <button type="button" class={is_on.then_some("on")} aria-pressed={is_on.to_string()} {onclick}>{ label }</button> }
        };
        let shared = ctx.props();
        let content = match (self.tab, self.url(shared)) {
            (Tab::Image, _) => match &shared.with_story {
                Some(add) => add.emit(image(shared)),
                None => image(shared),
            },
            (Tab::Text, _) => text(shared),
            (_, Err(problem)) => html! {
                <>
                    <p class="none">{ lookup(problem) }</p>
                    if shared.has_file { <p>{ save() }</p> } else { { shared.offer.about.clone() } }
                </>
            },
            (Tab::Link, Ok(url)) => self.link(ctx, &url),
            (Tab::Embed, Ok(url)) => self.embed(ctx, &url),
        };
        html! {
            <>
                <div class="seg" role="group" aria-label={tr!("Share as")}>
                    { tab(Tab::Link, tr!("Link")) }
                    { tab(Tab::Embed, tr!("Embed")) }
                    { tab(Tab::Image, tr!("Image")) }
                    { tab(Tab::Text, tr!("Text")) }
                </div>
                <><key={self.tab as u8}>{ content }</></>
            </>
        }
    }

    /// Selects the link, which arrives after its field has taken the focus, so that the keyboard can copy it at once.
    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        let field = self.link_field.cast::<HtmlInputElement>();
        field
            .filter(|it| it.matches(":focus").unwrap_or_default())
            .iter()
            .for_each(|it| it.select());
    }
}

impl ShareSheet {
    /// The URL to share, which is empty while it is being made.
    fn url(&self, shared: &Shared) -> Result<String, &'static str> {
        let Some(url) = shared.url.clone().transpose()? else { return Ok(String::new()) };
        let url = shared.url_with_notes.clone().filter(|_| self.has_notes).unwrap_or(url);
        Ok(if self.starts_at_first_stop(shared) { at_first_stop(&url) } else { url })
    }

    fn starts_at_first_stop(&self, shared: &Shared) -> bool {
        shared.is_story && !self.starts_here
    }

    /// Lets the author of a story choose where the link or the embed starts, and whether it has the speaker notes.
    fn start(&self, ctx: &Context<Self>) -> Html {
        html! {
            <>
                if ctx.props().is_story {
                    <label class="row">
                        <input type="checkbox" checked={self.starts_here} onchange={ctx.link().callback(|_| Message::ToggleStep)} />
                        <span>{ tr!("Start at this step") }</span>
                    </label>
                }
                if ctx.props().url_with_notes.is_some() {
                    <label class="row">
                        <input type="checkbox" checked={self.has_notes} onchange={ctx.link().callback(|_| Message::ToggleNotes)} />
                        <span>{ tr!("Include the speaker notes") }</span>
                    </label>
                }
            </>
        }
    }

    fn link(&self, ctx: &Context<Self>, url: &str) -> Html {
        let (shared, is_story) = (ctx.props(), self.starts_at_first_stop(ctx.props()));
        let Offer { about, branch, fingerprint, .. } = &shared.offer;
        let fingerprint = fingerprint.filter(|_| !is_story);
        let select = |event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select();
        html! {
            <>
                <div class="linkrow">
                    <input class="field mono" readonly=true aria-label={tr!("Link")} value={url.to_string()}
                        ref={self.link_field.clone()} onfocus={select} />
                    { copy_button(shared, url, COPY_BY_HAND) }
                </div>
                if is_story {
                    <p class="dim">{ tr!("The link opens this story at its first stop.") }</p>
                } else {
                    { about.clone() }
                }
                { self.start(ctx) }
                { warning(&location::page()) }
                if branch.is_some() || fingerprint.is_some() {
                    <details>
                        <summary>{ tr!("Details") }</summary>
                        if let Some(name) = branch {
                            <p class="dim">{ tr!("The link contains every branch, and opens \"{name}\".", name) }</p>
                        }
                        if let Some(fingerprint) = fingerprint {
                            <p class="dim">
                                { tr!("When someone opens the link, the page checks that the cluster's state matches this fingerprint:") }
                                { " " }<code>{ format!("{fingerprint:016x}") }</code>
                            </p>
                        }
                    </details>
                }
            </>
        }
    }

    fn embed(&self, ctx: &Context<Self>, url: &str) -> Html {
        let (shared, page, content) = (ctx.props(), host::public_page(), content_of(url));
        if content.is_none() && !url.is_empty() {
            return html! { <p class="none">{ tr!("This page cannot be embedded. Share its link instead.") }</p> };
        }
        let code = content.map(|(name, query)| {
            let language = spec::language(&language::present());
            let spec = Spec { language, ..Spec::parse(&name, &query.to_string()).0 };
            snippets::html(&spec, &page, &shared.title)
        });
        html! {
            <>
                { copyable(shared, tr!("Embed code"), &code.unwrap_or_default()) }
                <p class="dim">{ tr!("Paste this into any HTML page. It needs no other file or setup.") }</p>
                { self.start(ctx) }
                { warning(&page) }
                <p><a class="btn" href={studio_address(url)}>{ tr!("Preview and more options") }</a></p>
            </>
        }
    }
}

fn warning(url: &str) -> Html {
    html! { if let Some(warning) = host::warning(url) { <p class="none local">{ warning }</p> } }
}

/// The button that copies a text. `advice` is the message if the browser does not allow that.
fn copy_button(shared: &Shared, text: &str, advice: &'static str) -> Html {
    let (disabled, text, report) = (text.is_empty(), text.to_string(), shared.report.clone());
    let onclick = move |_| {
        let (copied, report) = (files::copy(&text), report.clone());
        yew::platform::spawn_local(async move {
            report.emit(if copied.await { tr!("Copied.") } else { lookup(advice) });
        });
    };
    html! { <button type="button" class="btn pri" {disabled} {onclick}>{ tr!("Copy") }</button> }
}

/// A text of several lines, with its Copy button.
pub(super) fn copyable(shared: &Shared, label: &'static str, text: &str) -> Html {
    let advice =
        msg!("The browser blocked access to the clipboard. Select the code and copy it yourself.");
    html! {
        <div class="linkrow">
            <textarea class="field mono" readonly=true rows="5" aria-label={label} value={text.to_string()} />
            { copy_button(shared, text, advice) }
        </div>
    }
}

fn image(shared: &Shared) -> Html {
    let Some(Stills { picture, diagram, caption }) = shared.stills.clone() else {
        return html! { <p class="none">{ tr!("There is no picture to save yet.") }</p> };
    };
    let src = png::data_url(&with_fixed_theme(&picture, browser::is_dark()));
    html! {
        <>
            <img class="thumbnail" {src} alt={caption} />
            <StillButtons stem={shared.offer.stem.clone().unwrap_or_default()} {picture} {diagram} />
        </>
    }
}

fn text(shared: &Shared) -> Html {
    let Shared { offer, has_file, .. } = shared;
    // The single-file page has no other files next to it.
    let has_downloads = *has_file && location::has_folder();
    html! {
        <>
            if let Some(text) = &shared.text { { copyable(shared, tr!("Text"), text) } }
            { offer.text.clone() }
            if *has_file {
                <div class="ways">
                    { save() }
                    <label class="btn file">
                        <span>{ tr!("Open a file…") }</span>
                        <input class="sr" type="file" accept=".scenario,.txt,.jsonl,.gz,text/plain" data-do={CommonTask::OpenFile} />
                    </label>
                </div>
                <p class="dim">{ tr!("You can also open a file by dropping it anywhere on the page.") }</p>
            }
            if has_downloads || offer.more_text != Html::default() {
                <details>
                    <summary>{ tr!("More") }</summary>
                    { offer.more_text.clone() }
                    if has_downloads {
                        <div class="ways">
                            if location::has_offline_copy() {
                                <a class="btn" href="./quorarium.html" download="quorarium.html">{ tr!("Download for offline use") }</a>
                            }
                            <a class="btn" href="./reference.html" target="_blank">{ tr!("Scenario language reference") }</a>
                        </div>
                    }
                </details>
            }
        </>
    }
}
