//! The column of a lesson. Its text scrolls, and the guide stays below it: the question or the goals, and the one button that
//! leads through the lesson.

use crate::web::browser::{self, SizeWatch};
use crate::web::widgets::icon::icon;
use gloo_events::EventListener;
use quorarium_core::language::tr;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The number of pixels that may be hidden at either end of the text, because they hold only its margin.
const MARGIN: i32 = 22;
/// The number of pixels that stay in view when the text scrolls by a page.
const OVERLAP: i32 = 64;
/// With fewer pixels than this for the text, the card waits until the text has been read.
const READABLE: i32 = 220;

const DOWN: &str = "M12 5v14M6 13l6 6 6-6";
const UP: &str = "M12 19V5M6 11l6-6 6 6";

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
    /// True if the action moves on from the text, so that the button first scrolls through what has not been in view.
    pub leaves_text: bool,
}

#[derive(PartialEq, Properties)]
pub struct Props {
    pub words: Html,
    /// A number that changes whenever text appears. The new text follows the element of the class `fresh`, if there is one.
    pub revision: usize,
    pub card: Option<Html>,
    /// True if the card may wait until the text has been read.
    pub can_wait: bool,
    /// The controls to the left of the button.
    pub others: Html,
    pub onward: Onward,
}

pub enum Message {
    /// The text has been scrolled or resized.
    Measure,
    /// The window has been resized or turned.
    Resized,
    /// New text has been drawn and scrolled to.
    Shown,
    /// Scrolls by this many pages.
    Scroll(i32),
    /// Goes to the next page of the text, or shows the card after the last one.
    ReadOn,
}

#[derive(Clone, Copy, Default, PartialEq)]
struct Sight {
    has_more_above: bool,
    has_more_below: bool,
    /// True if the end of the present text has been in view.
    is_read: bool,
    is_card_waiting: bool,
}

pub struct Column {
    words: NodeRef,
    sight: Sight,
    /// The revision that the text has been scrolled to.
    revision: Option<usize>,
    /// True if the card is about to take room from the text, whose end must stay in view.
    returns_to_end: bool,
    watch: Option<SizeWatch>,
    _resize: EventListener,
}

impl Column {
    /// The number of pixels of the text that are hidden below its box when it is scrolled to `top`.
    fn hidden_below(words: &HtmlElement, top: i32) -> i32 {
        words.scroll_height() - words.client_height() - top
    }

    /// Scrolls to the first line that is new.
    fn show_news(&mut self, words: &HtmlElement, can_wait: bool) {
        let fresh = words.query_selector(".fresh").ok().flatten();
        let offset = |it: web_sys::Element| {
            it.get_bounding_client_rect().top() - words.get_bounding_client_rect().top()
        };
        let top = fresh.map_or(0, |it| words.scroll_top() + offset(it) as i32 - MARGIN);
        words.set_scroll_top(top);
        self.sight.is_read = Column::hidden_below(words, top) <= MARGIN;
        self.let_card_wait(words, can_wait);
    }

    /// Hides the card if it leaves too little room for text that has not been read.
    fn let_card_wait(&mut self, words: &HtmlElement, can_wait: bool) {
        let is_cramped = !self.sight.is_read && words.client_height() < READABLE;
        self.sight.is_card_waiting |= can_wait && is_cramped;
    }
}

impl Component for Column {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        Column {
            words: NodeRef::default(),
            sight: Sight::default(),
            revision: None,
            returns_to_end: false,
            watch: None,
            _resize: browser::listen(ctx, "resize", |_| Some(Message::Resized)),
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        // A key may answer the question while its card is waiting.
        let props = ctx.props();
        self.sight.is_card_waiting &= props.can_wait && props.revision == old.revision;
        true
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        let Some(words) = self.words.cast::<HtmlElement>() else { return false };
        let (before, top) = (self.sight, words.scroll_top());
        let page = (words.client_height() - OVERLAP).max(OVERLAP);
        let has_more_below = Column::hidden_below(&words, top) > MARGIN;
        match message {
            Message::Measure | Message::Shown => {}
            Message::Resized => {
                self.sight.is_read &= !has_more_below || top > 0;
                self.let_card_wait(&words, ctx.props().can_wait);
            }
            Message::ReadOn if !has_more_below => {
                (self.sight.is_card_waiting, self.returns_to_end) = (false, true);
            }
            Message::ReadOn => words.set_scroll_top(top + page),
            Message::Scroll(pages) => words.set_scroll_top(top + pages * page),
        }
        let is_read = self.sight.is_read || !has_more_below;
        self.sight = Sight { has_more_above: top > MARGIN, has_more_below, is_read, ..self.sight };
        self.sight != before || matches!(message, Message::Shown)
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (props, link, sight) = (ctx.props(), ctx.link(), self.sight);
        let more = |is_shown: bool, class, data, label, pages| {
            // The keyboard scrolls the text itself.
            html! {
                <button type="button" {class} hidden={!is_shown} tabindex="-1" onclick={link.callback(move |_| Message::Scroll(pages))}>
                    { icon(data) }<span>{ label }</span>
                </button>
            }
        };
        let Onward { label, icon: data, detail, action, is_primary, leaves_text } = &props.onward;
        let scrolls = sight.is_card_waiting || (*leaves_text && !sight.is_read);
        let (label, data) = if scrolls { (tr!("Continue"), DOWN) } else { (*label, *data) };
        let is_card_hidden = props.card.is_none() || sight.is_card_waiting;
        html! {
            <article class="story" aria-labelledby="part" tabindex="-1">
                <div class="text">
                    <div class="words" ref={&self.words} tabindex="0" onscroll={link.callback(|_| Message::Measure)}>{ props.words.clone() }</div>
                    { more(sight.has_more_above, "more-text above", UP, tr!("More text above"), -1) }
                    { more(sight.has_more_below, "more-text below", DOWN, tr!("More text below"), 1) }
                </div>
                <div class="guide">
                    <div class="guide-card" hidden={is_card_hidden} tabindex="0">{ props.card.clone().unwrap_or_default() }</div>
                    <nav class="turn" aria-label={tr!("Lesson navigation")}>
                        { props.others.clone() }
                        <button type="button" class={classes!("btn", "lg", "lead-on", (*is_primary || scrolls).then_some("pri"))}
                            data-do={(!scrolls).then(|| action.clone())} onclick={link.batch_callback(move |_| scrolls.then_some(Message::ReadOn))}>
                            { icon(data) }<span><b>{ label }</b>if !scrolls { { detail.clone() } }</span>
                        </button>
                    </nav>
                </div>
            </article>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        let Some(words) = self.words.cast::<HtmlElement>() else { return };
        let (props, link) = (ctx.props(), ctx.link().clone());
        if self.revision.replace(props.revision) != Some(props.revision) {
            self.show_news(&words, props.can_wait);
            link.send_message(Message::Shown);
        }
        if std::mem::take(&mut self.returns_to_end) {
            words.set_scroll_top(words.scroll_height());
        }
        if is_first {
            self.watch = SizeWatch::new(words.into(), move || link.send_message(Message::Measure));
        }
    }
}
