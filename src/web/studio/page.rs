//! The studio page: a form on the left, and next to it the code to copy above a preview at actual size.

use super::content::section_of;
use super::form::form;
use super::picture;
use super::stills::{Preview, preview};
use crate::web::browser::lazy::lazy;
use crate::web::browser::{files, is_dark, is_from, location, on, png};
use crate::web::embed::host::{self, public_page};
use crate::web::embed::snippets::{Content, Snippet, Tool};
use crate::web::embed::spec::{HEIGHTS, Spec, language};
use crate::web::language::present;
use crate::web::player::address::packed;
use crate::web::player::page::Page;
use crate::web::player::{Handle, Playable, Remote, player};
use crate::web::widgets::icon::{self, icon};
use crate::web::widgets::still_buttons::{StillButtons, Stills};
use gloo_events::EventListener;
use gloo_utils::window;
use quorarium_core::language::{ENGLISH, lookup, tr};
use quorarium_core::link::Link;
use quorarium_core::live::style_sheets;
use quorarium_core::render::stylesheet::with_fixed_theme;
use quorarium_core::scenario::drawing::PictureKind;
use quorarium_core::session::picture_form::PictureForm;
use serde::Deserialize;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlIFrameElement, HtmlInputElement, MessageEvent};
use yew::prelude::*;

pub const STYLE: &str = style_sheets!("studio.css");

/// The browser remembers the author's folder under this name, because all of a site's figures share it.
const FOLDER: &str = "quorarium-embed-folder";

lazy!(CODE: fn(&Page, &str, &str) -> Html, studio_after_scenarios, STYLE, page);

/// Draws the studio for a URL's name and query.
pub fn page(page: &Page, name: &str, query: &str) -> Html {
    let (name, query) = (name.to_string(), query.to_string());
    player(page, "", move |remote, _| Box::new(Studio::open(remote, &name, &query)))
}

struct Studio {
    handle: Handle<Studio>,
    spec: Spec,
    problems: Vec<String>,
    tool: Tool,
    /// Where the author will publish Quorarium. If this is empty, the code points to the present copy.
    folder: String,
    /// The URL that stills were last requested for, and the stills once they are ready.
    stills: (String, Option<Preview>),
    /// True if the content that was opened last is a story.
    is_story: bool,
    /// The fields of a lab's picture, and what is wrong with them.
    picture: Option<(PictureForm, String)>,
    /// True if the author has just chosen a new cluster, which gets the plain picture once its fields are known.
    is_new_figure: bool,
    /// The title that the embed has reported.
    title: String,
    /// The step that the embed shows, and the last one.
    seen: Option<(u64, u64)>,
    height: u32,
    /// The outcome of the last attempt to copy.
    outcome: &'static str,
    frame: NodeRef,
    _listener: EventListener,
}

impl Playable for Studio {
    fn class(&self) -> String {
        String::new()
    }

    fn view(&self) -> Html {
        let edited = self.handle.callback(Studio::edit_picture);
        let picture =
            self.picture.as_ref().map(|(form, problem)| picture::fields(form, problem, &edited));
        html! {
            <div class="studio">
                <h1>{ tr!("Embed a cluster in your page") }</h1>
                { form(&self.spec, self.seen, self.is_story, picture.unwrap_or_default(), &self.handle.callback(Studio::choose)) }
                { self.code() }
                <section class="preview" aria-label={tr!("Preview")}>
                    if !self.problems.is_empty() {
                        <p class="problem" role="alert">{ self.problems.join(" ") }</p>
                    }
                    <div class="scroll" tabindex="0" role="group" aria-label={tr!("The embed at actual size")}>
                        { self.preview() }
                    </div>
                    <StillButtons
                        stem={self.spec.still().trim_end_matches(".svg").to_string()}
                        picture={self.stills().map(|it| it.picture.clone())}
                        diagram={self.stills().and_then(|it| it.diagram.clone())}
                        is_dark={self.spec.options.theme.is_dark()}
                    />
                </section>
            </div>
        }
    }

    fn after_render(&mut self) {
        if self.stills.0 != self.spec.outside() {
            self.stills = (self.spec.outside(), None);
            let spec = self.spec.clone();
            let drawn = async move { (spec.outside(), preview(&spec).await) };
            self.handle.spawn(drawn, |studio, drawn| {
                if drawn.0 == studio.stills.0 {
                    studio.is_story = drawn.1.as_ref().is_some_and(|it| it.is_story);
                    if studio.picture.is_none() {
                        studio.picture = drawn
                            .1
                            .as_ref()
                            .and_then(|it| Some((it.picture.clone()?, String::new())));
                    }
                    studio.stills = drawn;
                    if std::mem::take(&mut studio.is_new_figure) {
                        studio.edit_picture(Box::new(|form| form.choice.kind = PictureKind::Plain));
                    }
                }
            });
        }
        let Some(frame) = self.frame.cast::<HtmlElement>() else { return };
        let height = self.spec.size.height.unwrap_or(self.height);
        for (name, length) in [("width", self.spec.size.width), ("height", height)] {
            let _ = frame.style().set_property(name, &format!("{length}px"));
        }
    }
}

impl Studio {
    fn open(remote: &Remote, name: &str, query: &str) -> Studio {
        let (spec, problems) = Spec::parse(name, query);
        let (handle, frame) = (remote.handle::<Studio>(), NodeRef::default());
        let preview = frame.clone();
        let listener = on(&window(), "message", move |event| {
            if let Some(report) = read_report(event, &preview) {
                handle.update_if(|studio| studio.follow(report));
            }
        });
        Studio {
            handle: remote.handle(),
            spec: Spec { language: spec.language.or_else(|| language(&present())), ..spec },
            problems,
            tool: Tool::Html,
            folder: files::stored(FOLDER),
            stills: Default::default(),
            is_story: false,
            picture: None,
            is_new_figure: false,
            title: String::new(),
            seen: None,
            height: HEIGHTS.0,
            outcome: "",
            frame,
            _listener: listener,
        }
    }

    /// Takes a change to the form.
    fn choose(&mut self, spec: Spec) {
        if spec.name != self.spec.name {
            (self.seen, self.title) = (None, String::new());
        }
        let sources = ["s", "file", "scenario"];
        if spec.name != self.spec.name
            || sources.iter().any(|it| spec.parameter(it) != self.spec.parameter(it))
        {
            self.picture = None;
            self.is_new_figure = spec.name == section_of(&spec)
                && sources.iter().all(|it| spec.parameter(it).is_none());
        }
        (self.spec, self.outcome) = (spec, "");
        self.problems.clear();
        location::set_address(&self.spec.address(), false);
    }

    /// Takes a change to the picture, after which the embed's address carries the scenario's text.
    fn edit_picture(&mut self, edit: picture::Edit) {
        let Some((mut form, _)) = self.picture.take() else { return };
        edit(&mut form);

        let written = form.write();
        self.picture = Some((form.clone(), written.clone().err().unwrap_or_default()));
        let Ok(text) = written else { return };

        let packing = async move { (form, packed(&text, Link::default()).await) };
        self.handle.spawn(packing, |studio, (form, link)| {
            // The author may have changed another field or the content meanwhile.
            if studio.picture.as_ref().is_none_or(|(latest, _)| *latest != form) {
                return;
            }
            let problem = link.map(|it| studio.choose_text(&it)).err().map_or("", lookup);
            studio.picture = Some((form, problem.to_string()));
        });
    }

    fn choose_text(&mut self, link: &Link) {
        let mut spec = Spec { name: section_of(&self.spec).to_string(), ..self.spec.clone() };
        spec.moment.retain(|(key, _)| !matches!(key.as_str(), "file" | "scenario" | "saved"));
        spec.set_parameter("s", link.query().get("s").map(|it| it.raw().to_string()));
        self.choose(spec);
    }

    /// Records a report of the embed. Returns true if it changes anything.
    fn follow(&mut self, report: Report) -> bool {
        let before = (self.seen, self.height);
        match report {
            Report::Ready { step, last, title } => {
                (self.seen, self.title) = (Some((step, last)), title);
                return true;
            }
            Report::Step { step, last } => self.seen = Some((step, last)),
            Report::Resize { height } => self.height = height.clamp(100, 1_600),
        }
        (self.seen, self.height) != before
    }

    fn copy(&mut self, text: String) {
        self.handle.spawn(files::copy(&text), |studio, is_copied| {
            studio.outcome = match is_copied {
                true => tr!("Copied."),
                false => tr!("The browser blocked access to the clipboard. Select the code and copy it yourself."),
            };
        });
    }

    /// Draws the embed. Its URL must differ from the studio's, because browsers refuse to load a page inside itself.
    fn preview(&self) -> Html {
        if !location::has_folder() {
            return self.still_preview();
        }
        let language = self.spec.language.unwrap_or(ENGLISH);
        let address = format!("{}?studio&lang={language}{}", public_page(), self.spec.frame());
        html! {
            <iframe ref={self.frame.clone()} src={address} title={tr!("The embed as your readers will see it")}></iframe>
        }
    }

    /// The single-file page may not load a frame, so it previews the still instead.
    fn still_preview(&self) -> Html {
        let is_dark = self.spec.options.theme.is_dark().unwrap_or_else(is_dark);
        html! {
            <figure>
                if let Some(Stills { picture, caption, .. }) = self.stills() {
                    <img src={png::data_url(&with_fixed_theme(picture, is_dark))} alt={caption.clone()}
                        width={self.spec.size.width.to_string()} />
                }
                <figcaption class="mid">{ tr!("In this offline copy, the preview is only a static image. On your page, the embed will be interactive.") }</figcaption>
            </figure>
        }
    }

    /// The stills of the current choice, once they are drawn.
    fn stills(&self) -> Option<&Stills> {
        self.stills.1.as_ref().filter(|_| self.stills.0 == self.spec.outside()).map(|it| &it.stills)
    }

    /// The code for the chosen tool, with every further step that it needs.
    fn code(&self) -> Html {
        let page = host::typed_folder(&self.folder).unwrap_or_else(public_page);
        let file = self.spec.still();
        let caption = self.stills().map_or(&self.spec.name, |it| &it.caption);
        let content = Content { title: &self.title, caption, is_story: self.is_story };
        let Snippet { once, place, lines } = Snippet::new(self.tool, &self.spec, &page, content);
        let choose_tool = self.handle.callback(|it, tool: Tool| (it.tool, it.outcome) = (tool, ""));
        let tab = |&(tool, name): &(Tool, &'static str)| {
            let (is_on, onclick) = (tool == self.tool, choose_tool.reform(move |_| tool));
            html! { <button type="button" class={is_on.then_some("on")} aria-pressed={is_on.to_string()} {onclick}>{ name }</button> }
        };
        let toggle_image = self.handle.callback(|it, _: Event| {
            it.choose(Spec { has_image: !it.spec.has_image, ..it.spec.clone() });
        });
        html! {
            <section class="snippets" aria-label={tr!("Embed code")}>
                <div class="seg" role="group" aria-label={tr!("Tool")}>{ for Tool::ALL.iter().map(tab) }</div>
                <ol class="embed-steps">
                    { self.paste_step(place, &lines, tr!("Copy the embed code")) }
                    if let Some((says, setup)) = &once { { self.paste_step(says, setup, tr!("Copy the one-time setup code")) } }
                    if lines.contains(&file) { { self.save_step(file) } }
                </ol>
                <div class="below">
                    <label class="tick">
                        <input type="checkbox" checked={self.spec.has_image} onchange={toggle_image} />
                        <span>{ tr!("Add a fallback image, for print and for readers without scripts") }</span>
                    </label>
                    <p class="done" role="status">{ self.outcome }</p>
                </div>
                { self.folder_field() }
            </section>
        }
    }

    /// Asks where Quorarium will be published, and says how to get it there.
    fn folder_field(&self) -> Html {
        let oninput = self.handle.callback(|it, event: InputEvent| {
            it.folder = event.target_unchecked_into::<HtmlInputElement>().value();
            files::store(FOLDER, &it.folder);
        });

        html! {
            <>
                <label class="host">
                    <span>{ tr!("Where will you publish Quorarium?") }</span>
                    <input class="field" name="folder" inputmode="url" value={self.folder.clone()} placeholder={public_page()} {oninput} />
                </label>
                if let Some(folder) = host::typed_folder(&self.folder) {
                    if let Some(warning) = host::folder_warning(&folder) { <p class="problem">{ warning }</p> }
                    <p>{ tr!("This command writes the folder to publish there:") }{ " " }<code>{ "quorarium embed-folder quorarium" }</code></p>
                } else if let Some(warning) = host::warning(&public_page()) {
                    <p class="problem">{ warning }</p>
                }
            </>
        }
    }

    /// A step with code to copy. `name` is the accessible name of its button.
    fn paste_step(&self, says: &'static str, code: &str, name: &'static str) -> Html {
        let text = code.to_string();
        let onclick = self.handle.callback(Studio::copy).reform(move |_| text.clone());
        html! {
            <li class="lines">
                <p>{ says }</p>
                <pre class="mono" tabindex="0">{ code }</pre>
                <button type="button" class="btn pri" aria-label={name} {onclick}>{ icon(icon::COPY) }<span>{ tr!("Copy") }</span></button>
            </li>
        }
    }

    /// The step that saves the fallback image under the name that the code uses.
    fn save_step(&self, file: String) -> Html {
        let says = match self.tool {
            Tool::Hugo => tr!("Save {file} in that page's bundle.", file),
            _ => tr!("Save {file} in the same folder as your page.", file),
        };
        let picture = self.stills().map(|it| it.picture.clone());
        let disabled = picture.is_none();
        let onclick = move |_| picture.iter().for_each(|it| files::save(&file, it));
        html! {
            <li class="lines image">
                <p>{ says }</p>
                <button type="button" class="btn pri" {disabled} {onclick}>{ tr!("Save image") }</button>
            </li>
        }
    }
}

/// The messages of an embed that the studio reads.
#[derive(Deserialize)]
#[serde(tag = "type", rename_all = "lowercase")]
enum Report {
    Ready { step: u64, last: u64, title: String },
    Step { step: u64, last: u64 },
    Resize { height: u32 },
}

/// Parses a message from the preview frame, ignoring other windows.
fn read_report(event: &web_sys::Event, frame: &NodeRef) -> Option<Report> {
    let event = event.dyn_ref::<MessageEvent>()?;
    let frame = frame.cast::<HtmlIFrameElement>()?.content_window()?;
    is_from(event, &frame).then(|| serde_wasm_bindgen::from_value(event.data()).ok())?
}
