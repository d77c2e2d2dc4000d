//! The studio page: a form on the left, and next to it a preview at actual size and the code to copy.

mod clicks;
mod code;
mod figure;
mod reports;

use super::content::section_of;
use super::form::form;
use super::picture;
use super::stills::{Preview, preview};
use crate::web::browser::lazy::lazy;
use crate::web::browser::{files, is_dark, location, on, png};
use crate::web::embed::host::public_page;
use crate::web::embed::snippets::Tool;
use crate::web::embed::spec::{HEIGHTS, Spec, language};
use crate::web::language::present;
use crate::web::player::page::Page;
use crate::web::player::{Handle, Playable, Remote, player};
use crate::web::widgets::still_buttons::{StillButtons, Stills};
use gloo_events::EventListener;
use gloo_utils::window;
use quorarium_core::assets::live::style_sheets;
use quorarium_core::catalog::find_protocol;
use quorarium_core::link::Kind;
use quorarium_core::link::figure::RestingStop;
use quorarium_core::picture::markup::stylesheet::with_fixed_theme;
use quorarium_core::story::figure_form::PictureForm;
use quorarium_core::story::figure_form::examples::{EXAMPLES, Example};
use quorarium_core::text::language::ENGLISH;
use quorarium_engine::translation::{lookup, tr};
use web_sys::HtmlElement;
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

/// The start of an example's name in the studio's address.
const EXAMPLE: &str = "example/";

struct Studio {
    handle: Handle<Studio>,
    spec: Spec,
    /// The address that the preview was sent to last.
    loaded: String,
    /// True while an example is being put into the address.
    is_waiting: bool,
    /// True from a change to the run until the preview shows it.
    is_preview_behind: bool,
    /// The scenario of the lab that was opened last.
    text: Option<String>,
    problems: Vec<String>,
    tool: Tool,
    /// Where the author will publish Quorarium. If this is empty, the code points to the present copy.
    folder: String,
    /// The URL that stills were last requested for, and the stills once they are ready.
    stills: (String, Option<Preview>),
    /// The URL that was opened last, whether or not that worked.
    opened: String,
    /// True if the content that was opened last is a story.
    is_story: bool,
    /// The fields of a lab's figure.
    picture: Option<PictureForm>,
    /// True if the author has just chosen a new cluster, which becomes a figure once its protocol has been downloaded.
    is_new_figure: bool,
    /// The title that the embed has reported.
    title: String,
    /// The step that the embed shows, and the last one.
    seen: Option<(u64, u64)>,
    height: u32,
    /// The outcome of the last attempt to copy.
    outcome: &'static str,
    /// True while the figure is a new cluster that the author has not changed, which is not worth keeping.
    is_untouched: bool,
    /// The address of the figure before it was replaced or lost a stop.
    earlier: Option<String>,
    /// The number of changes to the figure that are not in the address yet.
    packing: usize,
    held_clicks: Vec<HtmlElement>,
    /// The action that the author took last in the preview.
    last_action: String,
    frame: NodeRef,
    _listeners: [EventListener; 2],
}

impl Playable for Studio {
    fn class(&self) -> String {
        String::new()
    }

    fn view(&self) -> Html {
        let edited = self.handle.callback(Studio::edit_figure);
        let picture =
            self.picture.as_ref().map(|form| picture::fields(form, self.editor(), &edited));
        let problems = self.figure_problem().unwrap_or_else(|| self.problems.join(" "));
        html! {
            <div class="studio">
                <header>
                    <h1>{ tr!("Embed a cluster in your page") }</h1>
                    { examples() }
                </header>
                { form(&self.spec, self.seen, self.is_story, picture.unwrap_or_default(), &self.handle.callback(Studio::choose)) }
                { self.code() }
                <section class="preview" aria-label={tr!("Preview")}>
                    if let Some(earlier) = self.earlier.clone() {
                        <p class="earlier-figure" role="status">
                            { tr!("Your earlier figure is kept.") }{ " " }<a class="btn" href={earlier}>{ tr!("Undo") }</a>
                        </p>
                    }
                    if !problems.is_empty() { <p class="problem" role="alert">{ problems }</p> }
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
        if self.is_waiting {
            return;
        }
        if self.stills.0 != self.spec.outside() {
            self.stills = (self.spec.outside(), None);
            let spec = self.spec.clone();
            let drawn = async move { (spec.outside(), preview(&spec).await) };
            self.handle.spawn(drawn, |studio, drawn| {
                if drawn.0 == studio.stills.0 {
                    studio.stills = drawn;
                    studio.take_opened();
                }
            });
        }
        self.repeat_clicks();
        self.load_preview();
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
            if let Some(report) = reports::read(event, &preview) {
                if matches!(report, reports::Report::Action { .. }) {
                    clicks::leave_field();
                }
                handle.update_if(|studio| studio.follow(report));
            }
        });
        let mut studio = Studio {
            handle: remote.handle(),
            spec: Spec { language: spec.language.or_else(|| language(&present())), ..spec },
            loaded: String::new(),
            text: None,
            is_waiting: false,
            is_preview_behind: false,
            problems,
            tool: Tool::Html,
            folder: files::stored(FOLDER),
            stills: Default::default(),
            opened: String::new(),
            is_story: false,
            picture: None,
            is_new_figure: query.is_empty() && find_protocol(name).is_some(),
            title: String::new(),
            seen: None,
            height: HEIGHTS.0,
            outcome: "",
            is_untouched: false,
            earlier: None,
            packing: 0,
            held_clicks: Vec::new(),
            last_action: String::new(),
            frame,
            _listeners: [listener, clicks::hold(remote.handle())],
        };

        // A released address may have options, and no name, for Figure 8.
        let is_bare = name.is_empty() && query.is_empty();
        let is_named = |example: &&Example| name.strip_prefix(EXAMPLE) == Some(example.name);
        if let Some(example) = EXAMPLES.iter().find(|example| is_bare || is_named(example)) {
            studio.open_example(example);
        }
        studio
    }

    /// Takes what was learned by opening the current choice.
    fn take_opened(&mut self) {
        self.opened.clone_from(&self.stills.0);
        let opened = self.stills.1.as_ref();
        self.is_story = opened.is_some_and(|preview| preview.is_story);
        self.text = opened.and_then(|preview| preview.text.clone());
        if self.picture.is_none() {
            self.picture = opened.and_then(|preview| preview.picture.clone());
        }
        if std::mem::take(&mut self.is_new_figure)
            && self.picture.is_some()
            && let Ok(form) = PictureForm::new(&self.spec.name)
        {
            self.is_untouched = true;
            self.publish(form, None);
        }

        // A reader who only skims or prints sees one frame, and a story usually makes its point in the last.
        let has_position =
            ["k", RestingStop::PARAMETER].iter().any(|key| self.spec.parameter(key).is_some());
        if self.is_story && !has_position {
            self.spec.rest_at("last");
            self.show();
        }
    }

    /// Puts the current choice into the address bar.
    fn show(&self) {
        location::set_address(&self.spec.address(), false);
    }

    /// Leaves the author's own figure in the browser's history, so that both Undo and Back return to it.
    fn keep_earlier(&mut self) {
        if self.spec.parameter("s").is_some() && !self.is_untouched {
            self.earlier = Some(self.spec.address());
            location::set_address(&self.spec.address(), true);
        }
    }

    /// The address of the current run in the story editor.
    fn editor(&self) -> String {
        let mut spec = self.spec.clone();
        spec.set_parameter("story", Some("1".to_string()));
        spec.outside()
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
            self.keep_earlier();
            self.picture.take().iter().for_each(picture::forget_drafts);
            self.is_new_figure = spec.name == section_of(&spec)
                && sources.iter().all(|it| spec.parameter(it).is_none());
        }
        (self.spec, self.outcome) = (spec, "");
        self.problems.clear();
        self.show();
    }

    /// Sends the preview to its address. Setting `src` would add an entry to the history, and Back would then undo only the preview.
    fn load_preview(&mut self) {
        // A change of the mode loads the whole page again, so the preview waits until that is known.
        let is_opened = self.picture.is_some() || self.opened == self.spec.outside();
        if self.spec.kind() == Kind::Lab && (!is_opened || self.is_new_figure) {
            return;
        }

        // The URL must differ from the studio's, because browsers refuse to load a page inside itself.
        let mode = if self.is_recording() { location::RECORDED } else { "?studio" };
        let language = self.spec.language.unwrap_or(ENGLISH);
        let address = format!("{}{mode}&lang={language}{}", public_page(), self.spec.frame());

        if let Some(window) = reports::window_of(&self.frame).filter(|_| address != self.loaded) {
            let _ = window.location().replace(&address);
            self.loaded = address;
        }
    }

    fn preview(&self) -> Html {
        if !location::has_folder() {
            return self.still_preview();
        }
        html! {
            <iframe ref={self.frame.clone()} title={tr!("The embed as your readers will see it")}></iframe>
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
}

/// The links to the examples. Back leads from one to the author's own work.
fn examples() -> Html {
    let link = |example: &Example| {
        html! { <a class="btn" href={format!("#/studio/{EXAMPLE}{}", example.name)}>{ lookup(example.title) }</a> }
    };
    html! { <nav class="examples" aria-label={tr!("Examples")}><span class="mid">{ tr!("Examples") }</span>{ for EXAMPLES.iter().map(link) }</nav> }
}
