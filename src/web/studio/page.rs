//! The studio page: a form on the left, a preview at actual size next to it, and the code to copy below.

use super::form::form;
use super::snippets::{Tool, snippet};
use super::spec::{HEIGHTS, Spec, language};
use super::stills::stills;
use crate::language::{ENGLISH, tr};
use crate::live::style_sheets;
use crate::render::stylesheet::with_fixed_theme;
use crate::web::browser::lazy::lazy;
use crate::web::browser::{files, is_dark, is_from, location, on, png};
use crate::web::language::present;
use crate::web::player::document;
use crate::web::player::page::Page;
use crate::web::widgets::icon::{self, icon};
use crate::web::widgets::still_buttons::{StillButtons, Stills};
use gloo_events::EventListener;
use gloo_utils::window;
use serde::Deserialize;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlIFrameElement, MessageEvent};
use yew::prelude::*;

pub const STYLE: &str = style_sheets!("studio.css");

lazy!(CODE: fn(&Page, &str, &str) -> Html, studio_after_scenarios, STYLE, page);

/// Draws the studio for a URL's name and query.
pub fn page(page: &Page, name: &str, query: &str) -> Html {
    document(page, "", html! { <Studio name={name.to_string()} query={query.to_string()} /> })
}

/// The name and the query of an address.
#[derive(Clone, PartialEq, Properties)]
pub struct StudioProps {
    name: AttrValue,
    query: AttrValue,
}

impl StudioProps {
    /// Parses the choice from the URL, along with any problems.
    fn read(&self) -> (Spec, Vec<String>) {
        let (spec, problems) = Spec::parse(&self.name, &self.query);
        (Spec { language: spec.language.or_else(|| language(&present())), ..spec }, problems)
    }
}

/// An event that the component handles.
pub enum Message {
    /// The reader changed the form.
    Chosen(Box<Spec>),
    /// Rendering the stills for this URL succeeded or failed.
    Drawn(String, Option<Stills>),
    /// The reader chose another tool.
    Tool(Tool),
    /// The reader asked to copy this text.
    Copy(String),
    /// Copying succeeded or failed.
    Copied(bool),
    /// The embed reported its current and last steps.
    Step(u64, u64),
    /// The embed's content has this height.
    Height(u32),
}

pub struct Studio {
    spec: Spec,
    problems: Vec<String>,
    tool: Tool,
    /// The URL that stills were last requested for, and the stills once they are ready.
    stills: (String, Option<Stills>),
    /// The step that the embed shows, and the last one.
    seen: Option<(u64, u64)>,
    height: u32,
    done: &'static str,
    frame: NodeRef,
    _listener: EventListener,
}

impl Component for Studio {
    type Message = Message;
    type Properties = StudioProps;

    fn create(ctx: &Context<Self>) -> Self {
        let frame = NodeRef::default();
        let (link, of) = (ctx.link().clone(), frame.clone());
        let listener = on(&window(), "message", move |event| {
            if let Some(message) = heard(event, &of) {
                link.send_message(message);
            }
        });
        let (spec, problems) = ctx.props().read();
        Studio {
            spec,
            problems,
            tool: Tool::Html,
            stills: Default::default(),
            seen: None,
            height: HEIGHTS.0,
            done: "",
            frame,
            _listener: listener,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Chosen(spec) => {
                if spec.name != self.spec.name {
                    self.seen = None;
                }
                self.spec = *spec;
                self.done = "";
                self.problems.clear();
                location::set_address(&self.spec.address(), false);
            }
            Message::Drawn(moment, stills) if moment == self.stills.0 => self.stills.1 = stills,
            Message::Drawn(..) => return false,
            Message::Tool(tool) => (self.tool, self.done) = (tool, ""),
            Message::Copy(text) => {
                let copied = files::copy(&text);
                ctx.link().send_future(async { Message::Copied(copied.await) });
                return false;
            }
            Message::Copied(true) => self.done = tr!("Copied."),
            Message::Copied(false) => {
                self.done = tr!(
                    "The browser blocked access to the clipboard. Select the code and copy it yourself."
                );
            }
            Message::Step(step, last) => {
                return self.seen.replace((step, last)) != Some((step, last));
            }
            Message::Height(height) => {
                return std::mem::replace(&mut self.height, height) != height;
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let chosen = link.callback(|spec: Spec| Message::Chosen(Box::new(spec)));
        html! {
            <div class="studio">
                <h1>{ tr!("Embed a cluster in your page") }</h1>
                { form(&self.spec, self.seen, &chosen) }
                <section class="preview" aria-label={tr!("Preview")}>
                    if !self.problems.is_empty() {
                        <p class="problem" role="alert">{ self.problems.join(" ") }</p>
                    }
                    <div class="scroll" tabindex="0" role="group" aria-label={tr!("The embed at actual size")}>
                        { self.preview() }
                    </div>
                </section>
                { self.lines(link) }
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        if self.stills.0 != self.spec.outside() {
            self.stills = (self.spec.outside(), None);
            let spec = self.spec.clone();
            ctx.link()
                .send_future(async move { Message::Drawn(spec.outside(), stills(&spec).await) });
        }
        let Some(frame) = self.frame.cast::<HtmlElement>() else { return };
        let height = self.spec.size.height.unwrap_or(self.height);
        for (name, length) in [("width", self.spec.size.width), ("height", height)] {
            let _ = frame.style().set_property(name, &format!("{length}px"));
        }
    }
}

impl Studio {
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
        self.stills.1.as_ref().filter(|_| self.stills.0 == self.spec.outside())
    }

    fn lines(&self, link: &yew::html::Scope<Self>) -> Html {
        let stills = self.stills();
        let caption = stills.map_or(&self.spec.name, |it| &it.caption);
        let made = snippet(self.tool, &self.spec, &public_page(), caption);
        let file = self.spec.still();
        let tab = |(tool, name): &(Tool, &'static str)| {
            let (tool, is_on) = (*tool, *tool == self.tool);
            html! {
                <button
                    type="button"
                    class={if is_on { "on" } else { "" }}
                    aria-pressed={is_on.to_string()}
                    onclick={link.callback(move |_| Message::Tool(tool))}
                >
                    { *name }
                </button>
            }
        };
        let block = |says: &str, lines: &str, name: &'static str| {
            let text = lines.to_string();
            html! {
                <div class="lines">
                    <p class="mid">{ says.to_string() }</p>
                    <pre class="mono" tabindex="0">{ lines.to_string() }</pre>
                    <button type="button" class="btn" aria-label={name} onclick={link.callback(move |_| Message::Copy(text.clone()))}>
                        { icon(icon::COPY) }<span>{ tr!("Copy") }</span>
                    </button>
                </div>
            }
        };
        html! {
            <section class="snippets" aria-label={tr!("Embed code")}>
                <h2>{ tr!("Copy the code") }</h2>
                <div class="seg" role="group" aria-label={tr!("Tool")}>{ for Tool::ALL.iter().map(tab) }</div>
                { block(made.place, &made.lines, tr!("Copy the embed code")) }
                <StillButtons
                    stem={file.trim_end_matches(".svg").to_string()}
                    picture={stills.map(|it| it.picture.clone())}
                    diagram={stills.and_then(|it| it.diagram.clone())}
                    is_dark={self.spec.options.theme.is_dark()}
                />
                if made.lines.contains(&file) {
                    <p class="mid">{ tr!("Save {file} next to your page. This image is shown while the embed loads, when scripts are disabled, and in print.", file) }</p>
                }
                if let Some((says, lines)) = &made.once { { block(says, lines, tr!("Copy the one-time setup code")) } }
                <p class="done" role="status">{ self.done }</p>
            </section>
        }
    }
}

/// The page's public URL. The single-file page uses the URL configured at build time instead of its own.
fn public_page() -> String {
    let own = location::page();
    match location::has_folder() {
        true => own.split('?').next().unwrap_or_default().to_string(),
        false => crate::PUBLIC_URL.unwrap_or("/quorarium/").to_string(),
    }
}

/// The messages of an embed that the studio reads.
#[derive(Deserialize)]
#[serde(tag = "type", rename_all = "lowercase")]
enum Heard {
    Ready { step: u64, last: u64 },
    Step { step: u64, last: u64 },
    Resize { height: u32 },
}

/// Parses a message from the preview frame, ignoring other windows.
fn heard(event: &web_sys::Event, frame: &NodeRef) -> Option<Message> {
    let event = event.dyn_ref::<MessageEvent>()?;
    let frame = frame.cast::<HtmlIFrameElement>()?.content_window()?;
    if !is_from(event, &frame) {
        return None;
    }
    Some(match serde_wasm_bindgen::from_value(event.data()).ok()? {
        Heard::Ready { step, last } | Heard::Step { step, last } => Message::Step(step, last),
        Heard::Resize { height } => Message::Height(height.clamp(100, 1_600)),
    })
}
