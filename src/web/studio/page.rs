//! The studio page: a form on the left, and next to it a preview at actual size and the code to copy.

mod code;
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
use crate::web::player::address::packed;
use crate::web::player::page::Page;
use crate::web::player::{Handle, Playable, Remote, player};
use crate::web::widgets::still_buttons::{StillButtons, Stills};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use gloo_utils::window;
use quorarium_core::language::{ENGLISH, lookup, tr};
use quorarium_core::link::Link;
use quorarium_core::link::figure::RestingStop;
use quorarium_core::live::style_sheets;
use quorarium_core::render::stylesheet::with_fixed_theme;
use quorarium_core::scenario::drawing::PictureKind;
use quorarium_core::session::picture_form::PictureForm;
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

/// Where the author has changed the figure.
#[derive(Clone, Copy, PartialEq)]
enum Origin {
    Form,
    /// The preview already shows the change, and reloading it would interrupt the author.
    Preview,
}

struct Studio {
    handle: Handle<Studio>,
    spec: Spec,
    /// The part after the `#` of the address that the preview is to show, and the whole address that it was sent to last.
    framed: String,
    loaded: String,
    /// The scenario of the lab that was opened last.
    text: Option<String>,
    runs: Option<reports::Runs>,
    /// The timer after which the preview is asked for its run again.
    next_request: Option<Timeout>,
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
        let edited = self.handle.callback(|studio, edit| studio.edit_figure(edit, Origin::Form));
        let picture = (self.picture.as_ref())
            .map(|(form, problem)| picture::fields(form, problem, self.editor(), &edited));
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
                    studio.stills = drawn;
                    studio.take_opened();
                }
            });
        }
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
                handle.update_if(|studio| studio.follow(report));
            }
        });
        Studio {
            handle: remote.handle(),
            framed: spec.frame(),
            spec: Spec { language: spec.language.or_else(|| language(&present())), ..spec },
            loaded: String::new(),
            text: None,
            runs: None,
            next_request: None,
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

    /// Takes what was learned by opening the current choice.
    fn take_opened(&mut self) {
        let opened = self.stills.1.as_ref();
        self.is_story = opened.is_some_and(|preview| preview.is_story);
        self.text = opened.and_then(|preview| preview.text.clone());
        if self.picture.is_none() {
            let form = opened.and_then(|preview| preview.picture.clone());
            self.picture = form.map(|form| (form, String::new()));
        }

        if std::mem::take(&mut self.is_new_figure) {
            let make_plain = |form: &mut PictureForm| {
                form.choice.kind = PictureKind::Plain;
                Ok(())
            };
            self.edit_figure(Box::new(make_plain), Origin::Form);
        }

        // A reader who only skims or prints sees one frame, and a story usually makes its point in the last.
        let has_position =
            ["k", RestingStop::PARAMETER].iter().any(|key| self.spec.parameter(key).is_some());
        if self.is_story && !has_position {
            self.spec.rest_at("last");
            self.show(Origin::Form);
        }
    }

    /// Puts the current choice into the address bar, and into the preview unless it came from there.
    fn show(&mut self, origin: Origin) {
        location::set_address(&self.spec.address(), false);
        if origin == Origin::Form && self.framed != self.spec.frame() {
            self.framed = self.spec.frame();
            (self.runs, self.next_request) = (None, None);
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
            self.picture = None;
            self.is_new_figure = spec.name == section_of(&spec)
                && sources.iter().all(|it| spec.parameter(it).is_none());
        }
        (self.spec, self.outcome) = (spec, "");
        self.problems.clear();
        self.show(Origin::Form);
    }

    /// Takes a change to the figure, after which the embed's address carries the scenario's text.
    fn edit_figure(&mut self, edit: picture::Edit, origin: Origin) {
        let Some((mut form, _)) = self.picture.take() else { return };
        let before = form.clone();

        let written = edit(&mut form).and_then(|()| form.write());
        self.picture = Some((form.clone(), written.clone().err().unwrap_or_default()));
        let Ok(text) = written else { return };

        // The chosen step belonged to the earlier run.
        if !form.has_run_of(&before) {
            self.spec.moment.retain(|(key, _)| !matches!(key.as_str(), "k" | "f" | "b"));
        }

        let packing = async move { (packed(&text, Link::default()).await, text, form, origin) };
        self.handle.spawn(packing, |studio, (link, text, form, origin)| {
            // The author may have changed another field or the content meanwhile.
            if studio.picture.as_ref().is_none_or(|(latest, _)| *latest != form) {
                return;
            }
            match link {
                Ok(link) => studio.choose_text(&link, text, &form, origin),
                Err(problem) => studio.picture = Some((form, lookup(problem).to_string())),
            }
        });
    }

    fn choose_text(&mut self, link: &Link, text: String, form: &PictureForm, origin: Origin) {
        self.text = Some(text);
        let spec = &mut self.spec;
        spec.name = section_of(spec).to_string();
        spec.moment.retain(|(key, _)| !matches!(key.as_str(), "file" | "scenario" | "saved"));
        spec.set_parameter("s", link.query().get("s").map(|packed| packed.raw().to_string()));

        match form.caption.as_deref().map(str::trim) {
            Some("") => spec.set_parameter(RestingStop::PARAMETER, None),
            Some(_) if spec.step().is_none() => spec.rest_at("last"),
            _ => {}
        }
        self.outcome = "";
        self.problems.clear();
        self.show(origin);
    }

    /// Sends the preview to its address. Setting `src` would add an entry to the history, and Back would then undo only the preview.
    fn load_preview(&mut self) {
        // The URL must differ from the studio's, because browsers refuse to load a page inside itself.
        let language = self.spec.language.unwrap_or(ENGLISH);
        let address = format!("{}?studio&lang={language}{}", public_page(), self.framed);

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
