//! The column of a lesson: its text, the card that asks something of the reader, and the one button that leads through the
//! lesson. The column keeps what is new in view, and the focus on a control.

use super::news::News;
use super::sight::Sight;
use crate::web::browser::{self, SizeWatch};
use crate::web::widgets::icon::icon;
use gloo_events::EventListener;
use quorarium_core::language::tr;
use web_sys::Element;
use yew::prelude::*;

const DOWN: &str = "M12 5v14M6 13l6 6 6-6";

const BUTTON: &str = ".story .lead-on";

/// What the one button does next.
#[derive(Clone, PartialEq)]
pub struct Onward {
    pub label: &'static str,
    pub icon: &'static str,
    /// The line below the label. It may be empty.
    pub detail: Html,
    /// The `data-do` text.
    pub action: String,
    /// False if the reader should rather act on the cluster.
    pub is_primary: bool,
}

/// What the reader should be looking at.
#[derive(Clone, Copy, PartialEq)]
pub enum Attention {
    Text,
    /// The script is playing.
    Picture,
    /// A question has just been answered.
    Verdict,
}

/// How the reader has come to the part.
#[derive(Clone, Copy, PartialEq)]
pub enum Arrival {
    /// The page has just been loaded, so a screen reader reads it by itself.
    Loaded,
    /// The page has just been loaded in a frame, and must leave the focus to its parent.
    Framed,
    /// The reader has followed a link or pressed Next, and that control is gone.
    Led,
}

#[derive(PartialEq, Properties)]
pub struct Props {
    pub words: Html,
    /// A number that changes whenever text appears. The new text follows the element of the class `fresh`, if there is one.
    pub revision: usize,
    pub attention: Attention,
    pub arrival: Arrival,
    /// The part's figure, for windows that have no space for it below the stage. It may be empty.
    pub figure: Html,
    pub card: Option<Html>,
    /// Everything that the part says at this point, for screen readers.
    pub lines: Vec<String>,
    /// The language of those lines.
    pub lang: String,
    /// The controls next to the button.
    pub others: Html,
    pub onward: Onward,
}

pub enum Message {
    /// Something has been scrolled or resized.
    Measure,
    /// Scrolls to the next page of the text.
    ReadOn,
}

pub struct Column {
    sight: Sight,
    has_more_below: bool,
    /// The revision and the attention that the column has scrolled for.
    shown: Option<(usize, Attention)>,
    /// True if the focus was in the column before the latest change.
    had_focus: bool,
    watches: Vec<SizeWatch>,
    _listeners: [EventListener; 2],
}

impl Column {
    /// Scrolls to whatever has changed since the last call.
    fn follow(&mut self, props: &Props) {
        let now = (props.revision, props.attention);
        match self.shown.replace(now) {
            Some(before) if before == now => {}
            None if props.arrival != Arrival::Led && props.revision == 0 => {}
            _ if props.attention == Attention::Picture => self.sight.show_picture(),
            Some((revision, _)) if revision == props.revision => self.sight.show_card(),
            _ if props.attention == Attention::Verdict => self.sight.show_card(),
            _ => self.sight.show_new_text(),
        }
    }
}

impl Component for Column {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let measure = |kind| browser::listen(ctx, kind, |_| Some(Message::Measure));
        Column {
            sight: Sight::default(),
            has_more_below: false,
            shown: None,
            had_focus: false,
            watches: Vec::new(),
            _listeners: [measure("resize"), measure("scroll")],
        }
    }

    fn changed(&mut self, _: &Context<Self>, _: &Props) -> bool {
        self.had_focus |= has_focus(".story *");
        true
    }

    fn update(&mut self, _: &Context<Self>, message: Message) -> bool {
        if let Message::ReadOn = message {
            self.sight.turn_page();
        }
        let has_more_below = self.sight.has_more_below();
        std::mem::replace(&mut self.has_more_below, has_more_below) != has_more_below
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (props, link, sight) = (ctx.props(), ctx.link(), &self.sight);
        let Onward { label, icon: data, detail, action, is_primary } = &props.onward;
        // While some of the text is out of view, the sign that says so stands out instead.
        let is_primary = *is_primary && !self.has_more_below;
        // The button directly follows the card, so that one Tab leads from a choice to the button. The keyboard scrolls the text
        // itself, and so skips the sign.
        html! {
            <article class="story" aria-labelledby="part">
                <div class="pane" ref={&sight.pane} onscroll={link.callback(|_| Message::Measure)}>
                    <div class="words" ref={&sight.words} tabindex="0">{ props.words.clone() }</div>
                    { props.figure.clone() }
                    <div class="guide" ref={&sight.card} hidden={props.card.is_none()}>{ props.card.clone().unwrap_or_default() }</div>
                </div>
                <nav class="turn" ref={&sight.bar} aria-label={tr!("Lesson navigation")}>
                    <button type="button" class={classes!("btn", "lg", "lead-on", is_primary.then_some("pri"))} data-do={action.clone()}>
                        { icon(data) }<span><b>{ *label }</b>{ detail.clone() }</span>
                    </button>
                    { props.others.clone() }
                    <button type="button" class="more-text" hidden={!self.has_more_below} tabindex="-1" onclick={link.callback(|_| Message::ReadOn)}>
                        { icon(DOWN) }<span>{ tr!("More text below") }</span>
                    </button>
                </nav>
                <News lines={props.lines.clone()} lang={props.lang.clone()} reads_first={props.arrival == Arrival::Led} />
            </article>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        let (props, link) = (ctx.props(), ctx.link());
        if is_first {
            take_focus(props.arrival);
            let watch = |node: &NodeRef| {
                let link = link.clone();
                SizeWatch::new(node.cast::<Element>()?, move || link.send_message(Message::Measure))
            };
            self.watches.extend([&self.sight.words, &self.sight.card].into_iter().flat_map(watch));
        }

        // A choice is disabled once the run begins, and links such as Skip and Show me disappear when they have done their job.
        let had_focus = std::mem::take(&mut self.had_focus);
        if had_focus && (browser::has_lost_focus() || has_focus(":disabled")) {
            browser::focus(BUTTON);
        }
        self.follow(props);
    }
}

fn has_focus(selector: &str) -> bool {
    let focused = gloo_utils::document().active_element();
    focused.is_some_and(|it| it.matches(selector).unwrap_or_default())
}

/// Gives the focus to a part that has just opened, so that the reader need not cross the header again.
fn take_focus(arrival: Arrival) {
    match arrival {
        _ if !browser::has_lost_focus() => {}
        Arrival::Loaded => browser::focus("#part"),
        Arrival::Framed => {}
        Arrival::Led => {
            gloo_utils::window().scroll_to_with_x_and_y(0.0, 0.0);
            browser::focus(BUTTON);
        }
    }
}
