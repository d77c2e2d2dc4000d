//! A text field of the list of stops. It saves its text after a pause in typing, when it loses the focus, and when the reader leaves.

use crate::web::{browser, dom_events};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

const PAUSE_MS: u32 = 400;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub class: &'static str,
    /// The accessible name.
    pub label: AttrValue,
    pub placeholder: &'static str,
    pub value: AttrValue,
    pub on_save: Callback<String>,
    /// If this is false, Enter finishes the edit.
    #[prop_or_default]
    pub is_multiline: bool,
    /// Focuses the field and selects its text.
    #[prop_or_default]
    pub takes_focus: bool,
}

pub enum Message {
    Focused,
    Edited(String),
    Paused,
    Blurred,
}

pub struct Field {
    element: NodeRef,
    text: AttrValue,
    /// The text that has been typed but not saved. The event handlers use it directly, because a message to this component
    /// could be overtaken by the click that ends the edit.
    unsaved: Rc<Cell<Option<String>>>,
    /// The wait for a pause in typing.
    pause: Option<Timeout>,
    /// The listeners for clicks elsewhere and for leaving the page. They are set while the field has the focus.
    outside: Option<[EventListener; 4]>,
    takes_focus: bool,
}

impl Field {
    /// Saves the text. Returns false if it has not been edited since the last pause.
    fn save(&mut self, props: &Props) -> bool {
        self.unsaved.take().into_iter().for_each(|text| props.on_save.emit(text));
        self.pause.take().is_some()
    }

    /// The page's buttons do not take the focus when they are clicked. Without this listener, the next shortcut would be
    /// typed into the field.
    fn blur_on_click(&self) -> EventListener {
        let element = self.element.clone();
        browser::on(&gloo_utils::window(), "mousedown", move |event| {
            if let Some(field) = element.cast::<HtmlElement>()
                && dom_events::element(event.target()).as_ref() != Some(&field)
            {
                let _ = field.blur();
            }
        })
    }
}

impl Component for Field {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let (text, takes_focus) = (ctx.props().value.clone(), ctx.props().takes_focus);
        let (element, unsaved) = (NodeRef::default(), Rc::default());
        Field { element, text, unsaved, pause: None, outside: None, takes_focus }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        self.takes_focus |= ctx.props().takes_focus;
        if self.outside.is_none() && self.pause.is_none() {
            self.text = ctx.props().value.clone();
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Focused => {
                let [reload, hide, back] = ["beforeunload", "pagehide", "popstate"]
                    .map(|kind| browser::listen(ctx, kind, |_| Some(Message::Paused)));
                self.outside = Some([self.blur_on_click(), reload, hide, back]);
            }
            Message::Edited(text) => {
                let link = ctx.link().clone();
                self.text = text.into();
                self.pause =
                    Some(Timeout::new(PAUSE_MS, move || link.send_message(Message::Paused)));
            }
            Message::Paused => drop(self.save(ctx.props())),
            Message::Blurred => {
                self.outside = None;
                if !self.save(ctx.props()) {
                    self.text = ctx.props().value.clone();
                }
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (props, link) = (ctx.props(), ctx.link());
        let unsaved = self.unsaved.clone();
        let oninput = link.batch_callback(move |event: InputEvent| {
            let text = dom_events::value(&dom_events::element(event.target())?);
            unsaved.set(Some(text.clone()));
            Some(Message::Edited(text))
        });
        let (unsaved, on_save) = (self.unsaved.clone(), props.on_save.clone());
        let onblur = link.callback(move |_| {
            unsaved.take().into_iter().for_each(|text| on_save.emit(text));
            Message::Blurred
        });
        let is_multiline = props.is_multiline;
        let onkeydown = move |event: KeyboardEvent| {
            let is_done = event.key() == "Escape" || (event.key() == "Enter" && !is_multiline);
            if is_done && !event.is_composing() {
                event.prevent_default();
                // The lab's shortcuts work from the enclosing item, and Tab continues from there.
                let item = dom_events::element(event.target()).and_then(|it| it.parent_element());
                item.and_then(|it| it.dyn_into::<HtmlElement>().ok()).map(|it| it.focus());
            }
        };
        html! {
            <textarea ref={self.element.clone()} class={props.class} rows="1" maxlength={(!is_multiline).then_some("2000")} aria-label={&props.label}
                placeholder={props.placeholder} value={self.text.clone()} {oninput} {onkeydown}
                onfocus={link.callback(|_| Message::Focused)} {onblur} />
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        // A text area has the same `focus` and `select` methods as an input.
        if std::mem::take(&mut self.takes_focus)
            && let Some(field) = self.element.get()
        {
            let field = field.unchecked_into::<HtmlInputElement>();
            let _ = field.focus();
            field.select();
        }
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        self.save(ctx.props());
    }
}
