//! The buttons that save or copy a still. Share, the studio and Multi-Raft all show them.

use crate::web::browser;
use crate::web::browser::{files, png};
use quorarium_core::picture::layouts::space_time::Arrangement;
use quorarium_core::picture::markup::stylesheet::{Theme, stylesheet, with_fixed_theme};
use quorarium_core::picture::stills::{mermaid, still};
use quorarium_core::session::Session;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// A static picture of a run, for slides and for pages without scripts.
#[derive(Clone, PartialEq)]
pub struct Stills {
    /// The picture, as SVG.
    pub picture: String,
    /// The last steps as a Mermaid block. Only labs have one.
    pub diagram: Option<String>,
    /// A sentence that describes the picture.
    pub caption: String,
}

impl Stills {
    /// The stills of a session at its current step.
    pub fn of(session: &Session) -> Stills {
        Stills {
            picture: still::figure(session),
            diagram: Some(mermaid::block(session)),
            caption: format!("{}: {}", still::heading(session), session.scene().headline),
        }
    }

    /// The same, with the space-time diagram as the picture if there is a layout for it.
    pub fn in_view(session: &Session, diagram: Option<Arrangement>) -> Stills {
        let mut stills = Stills::of(session);
        if let Some(arrangement) = diagram {
            let style = stylesheet(Theme::Auto);
            stills.picture = still::space_time(session, arrangement, still::WIDTH, &style);
        }
        stills
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    /// The name of the files, without an extension.
    pub stem: AttrValue,
    /// The still as an SVG that follows the color scheme. The buttons are disabled until it is there.
    pub picture: Option<AttrValue>,
    /// The last steps as a Mermaid block, if the run has steps.
    #[prop_or_default]
    pub diagram: Option<AttrValue>,
    /// Whether a PNG is dark. By default it looks like the page.
    #[prop_or_default]
    pub is_dark: Option<bool>,
}

#[derive(Clone, Copy)]
pub enum Message {
    SavePng,
    SaveSvg,
    SaveDiagram,
    Copy,
    /// The browser has finished, with this outcome.
    Done(&'static str),
}

pub struct StillButtons {
    outcome: &'static str,
}

impl Component for StillButtons {
    type Message = Message;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        StillButtons { outcome: "" }
    }

    fn changed(&mut self, _: &Context<Self>, _: &Props) -> bool {
        self.outcome = "";
        true
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        let Props { stem, picture, diagram, is_dark } = ctx.props();
        let picture = picture.as_deref().unwrap_or_default();
        let fixed = || with_fixed_theme(picture, is_dark.unwrap_or_else(browser::is_dark));
        self.outcome = "";
        match message {
            Message::SavePng => {
                let saved = png::save(format!("{stem}.png"), fixed());
                ctx.link().send_future(async {
                    let failed = tr!("The browser could not render the PNG. Save the SVG instead.");
                    Message::Done(if saved.await { "" } else { failed })
                });
            }
            Message::SaveSvg => files::save(&format!("{stem}.svg"), picture),
            Message::SaveDiagram => {
                files::save(&format!("{stem}.md"), diagram.as_deref().unwrap_or_default());
            }
            Message::Copy => {
                let copied = png::copy(fixed());
                ctx.link().send_future(async {
                    let failed = tr!(
                        "The browser did not allow the image to be copied. Save the PNG instead."
                    );
                    Message::Done(if copied.await { tr!("Image copied.") } else { failed })
                });
            }
            Message::Done(outcome) => self.outcome = outcome,
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let button = |label: &'static str, message: Message| {
            html! {
                <button type="button" class="btn" disabled={ctx.props().picture.is_none()}
                    onclick={ctx.link().callback(move |_| message)}>{ label }</button>
            }
        };
        html! {
            <div class="still-buttons">
                { button(tr!("Copy as image"), Message::Copy) }
                { button(tr!("Save as PNG"), Message::SavePng) }
                { button(tr!("Save as SVG"), Message::SaveSvg) }
                if ctx.props().diagram.is_some() { { button(tr!("Save as Mermaid"), Message::SaveDiagram) } }
                <span role="status">{ self.outcome }</span>
            </div>
        }
    }
}
