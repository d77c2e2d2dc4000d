//! The three layouts of a player: a page of its own, an embed, and a presentation.

use super::component::{Message, Player};
use super::header::header;
use super::page::Mode;
use super::{Caption, Playhead, sheets};
use crate::language::tr;
use crate::web::action::CommonTask;
use crate::web::embed::bar::{Progress, bar};
use crate::web::embed::options::{Options, Panel};
use crate::web::widgets::root::Root;
use crate::web::widgets::sheet::notice;
use crate::web::widgets::transport::transport;
use yew::prelude::*;

impl Player {
    pub fn lay_out(&self, ctx: &Context<Self>) -> Html {
        let embedding = ctx.props().page.embedding().filter(|_| !self.page.is_embedded_whole());
        let (class, content) = match (&self.slides, embedding) {
            _ if matches!(ctx.props().page.mode, Mode::Still(_)) => {
                return html! { <div hidden=true>{ self.page.figure() }</div> };
            }
            (Some(slides), _) => ("app lab presenting".to_string(), slides.view()),
            (None, Some(embedding)) => {
                let options = &embedding.options;
                (format!("app lab {}", options.class()), self.embed(options))
            }
            (None, None) => {
                let is_tame = ctx.props().page.embedding().is_some_and(|it| !it.options.has_faults);
                (self.page.class() + if is_tame { " tame" } else { "" }, self.whole())
            }
        };
        let root = Root {
            class: format!("player {class}"),
            is_busy: self.page.is_busy() || self.chunks.is_loading(),
            fingerprint: self.page.fingerprint(),
            ..Root::default()
        };
        let content = html! {
            <>
                { content }
                { notice(&self.notice, Html::default(), CommonTask::Dismiss.into()) }
                { self.chunks.code(sheets::CODE).map(|draw| draw(self)) }
                { self.chunks.apology() }
            </>
        };
        root.draw("main", &ctx.link().callback(Message::Do), content)
    }

    fn whole(&self) -> Html {
        let dock = |playhead: Playhead| {
            let timeline = self.page.timeline();
            let own = html! { <>if timeline.is_none() { { slider(&playhead) } }{ self.page.controls() }</> };
            html! {
                <footer class="dock">
                    { transport(playhead.is_playing, playhead.clock, &playhead.speeds, own) }
                    { timeline }
                </footer>
            }
        };
        html! {
            <>
                { header(self.page.toolbar(), self.sheet) }
                { self.page.view() }
                { self.page.playhead().map(dock) }
            </>
        }
    }

    fn embed(&self, options: &Options) -> Html {
        let caption = |Caption { title, headline, why, cite, .. }: Caption| {
            html! {
                <>
                    <h1 class="sr">{ title }</h1>
                    if options.has(Panel::Caption) {
                        <div class="caption">
                            <p class="headline">{ headline }</p>
                            <p class="brief">{ why }{ " " }if !cite.is_empty() { <span class="cite">{ cite }</span> }</p>
                        </div>
                    }
                </>
            }
        };
        let progress = self.page.playhead().map(|playhead| Progress {
            is_playing: playhead.is_playing,
            timeline: slider(&playhead),
            position: (playhead.clock.clone(), playhead.clock),
        });
        let address = self.address.text().map_or_else(|| options.subject.address(), str::to_string);
        html! {
            <>
                { self.page.caption().map(caption) }
                <div class="fitted" tabindex="0" role="group" aria-label={tr!("Figure")}>{ self.page.figure() }</div>
                { bar(options, progress, address) }
            </>
        }
    }
}

/// The plain timeline.
fn slider(playhead: &Playhead) -> Html {
    // An arrow key moves by one step, or by about a hundredth of the time.
    let step =
        if playhead.time.is_some() { ((playhead.end - playhead.start) / 100).max(1) } else { 1 };
    html! {
        <input class="slider" type="range" min={playhead.start.to_string()} max={playhead.end.to_string()} step={step.to_string()}
            ~value={playhead.at.to_string()} aria-label={tr!("Timeline")} aria-valuetext={playhead.clock.clone()} data-do="seek {}" />
    }
}
