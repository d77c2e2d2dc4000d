//! The comparison as a component of its own. The player now draws it.

use crate::web::action::{Sheet, UiAction};
use crate::web::compare::page::{Command, ComparePage};
use crate::web::player::page::Page;
use crate::web::player::{Handle, Playable, player};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

#[deprecated(note = "`quorarium::web::start` shows the comparison that the address names")]
pub type Compare = Wrapper;

#[derive(Clone, PartialEq, Properties)]
pub struct CompareProps {
    script: AttrValue,
    query: AttrValue,
}

/// The payload of the messages that only the component itself could create.
pub enum Internal {}

pub enum Message {
    Do(UiAction),
    Came(Internal),
    Packed(Internal),
    Frame(f64),
    Resized,
    Seed(String),
    Edit(Internal),
    Share,
    Done(&'static str),
    Again,
    Rested(u32),
}

/// Draws a player, and forwards messages to it.
#[derive(Default)]
pub struct Wrapper {
    page: Page,
    handle: Rc<RefCell<Option<Handle<ComparePage>>>>,
}

impl Component for Wrapper {
    type Message = Message;
    type Properties = CompareProps;

    fn create(_: &Context<Self>) -> Self {
        Wrapper::default()
    }

    fn changed(&mut self, _: &Context<Self>, _: &CompareProps) -> bool {
        self.page = self.page.next(self.page.mode.clone());
        true
    }

    fn update(&mut self, _: &Context<Self>, message: Message) -> bool {
        let Some(handle) = self.handle.borrow().clone() else { return false };
        match message {
            Message::Do(action) => handle.dispatch().emit(action),
            Message::Seed(seed) => handle.dispatch().emit(Command::Seed(seed).into()),
            Message::Again => handle.dispatch().emit(Command::Retry.into()),
            Message::Share => handle.show(Some(Sheet::Share)),
            Message::Done(notice) => handle.notify(notice),
            Message::Frame(at) => handle.update(move |page| page.tick(at)),
            Message::Resized => handle.update(|_| ()),
            Message::Rested(_) => handle.changed(),
        }
        false
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (CompareProps { script, query }, handle) = (ctx.props().clone(), self.handle.clone());
        player(&self.page, &query, move |remote, query| {
            handle.replace(Some(remote.handle()));
            Box::new(ComparePage::open(remote, &script, query))
        })
    }
}
