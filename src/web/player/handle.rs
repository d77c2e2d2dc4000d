//! How a page reaches its player, and how the results of its asynchronous work get back to it.

use super::address::in_lab;
use super::component::Message;
use super::page::{Mode, Page};
use super::{Playable, Snapshot};
use crate::scenario::diagnostic::Diagnostic;
use crate::web::action::{Sheet, UiAction};
use crate::web::browser::lazy::Loading;
use crate::web::browser::{self, files, location};
use crate::web::widgets::editor::Rejected;
use std::any::Any;
use std::marker::PhantomData;
use std::ops::Deref;
use yew::prelude::*;

/// A connection to a player. Messages to a player that is gone are dropped.
#[derive(Clone)]
pub struct Remote {
    pub(super) send: Callback<Message>,
    pub page: Page,
    pub(super) opens_presenting: bool,
}

impl Remote {
    /// The same connection, for a page of type `P`.
    pub fn handle<P>(&self) -> Handle<P> {
        Handle(self.clone(), PhantomData)
    }

    /// True if the page may start to play without being asked. An embed or a presentation never does.
    pub fn may_autoplay(&self) -> bool {
        self.page.mode == Mode::Alone
            && !self.opens_presenting
            && !browser::prefers_reduced_motion()
    }

    /// True if the page is opened only to make its picture.
    pub fn is_for_still(&self) -> bool {
        matches!(self.page.mode, Mode::Still(_))
    }

    /// A callback that performs actions as if a button had been pressed.
    pub fn dispatch(&self) -> Callback<UiAction> {
        self.send.reform(Message::Do)
    }

    /// Shows a notice, and reports it to the parent of an embed. An empty message is ignored.
    pub fn notify(&self, message: impl Into<String>) {
        self.send.emit(Message::Notice(message.into()));
    }

    /// Opens a sheet, or closes the open one.
    pub fn show(&self, sheet: Option<Sheet>) {
        self.send.emit(Message::Show(sheet));
    }

    /// Updates the address soon. The player does this by itself after every action.
    pub fn changed(&self) {
        self.send.emit(Message::Changed);
    }

    /// Keeps a run that has just been replaced in the browser's history, so that Back returns to it.
    pub fn keep(&self, replaced: Snapshot) {
        self.send.emit(Message::Keep(replaced));
    }

    /// Tells the reader why a text could not be run: in the editor, or in a notice where there is no editor.
    pub fn reject(&self, text: String, errors: &[Diagnostic]) -> Rejected {
        let rejected = Rejected::new(text, errors);
        match self.page.mode {
            Mode::Alone => self.show(Some(Sheet::Editor)),
            _ => self.notify(rejected.summary()),
        }
        rejected
    }

    /// Opens a scenario at a step in its lab, which links back to this page. One that is too long for a link is saved as a file.
    pub fn open_in_lab(&self, protocol: &'static str, text: String, step: u64) {
        self.with_address(move |from| async move {
            match in_lab(protocol, &text, step, from).await {
                Some(address) => location::visit(&address),
                None => files::save(&format!("{protocol}.scenario"), &text),
            }
        });
    }

    /// Updates the address at once, and then calls `then` with it. The address is `None` if it would be too long.
    pub fn with_address<F: Future<Output = ()> + 'static>(
        &self,
        then: impl FnOnce(Option<String>) -> F + 'static,
    ) {
        self.send
            .emit(Message::WithAddress(Box::new(|address| Box::pin(then(address)) as Loading<()>)));
    }
}

/// A [`Remote`] that can also call back into its page, which has the type `P`.
pub struct Handle<P>(Remote, PhantomData<P>);

impl<P> Clone for Handle<P> {
    fn clone(&self) -> Self {
        self.0.handle()
    }
}

impl<P> Deref for Handle<P> {
    type Target = Remote;

    fn deref(&self) -> &Remote {
        &self.0
    }
}

impl<P: Playable> Handle<P> {
    /// Changes the page and draws it again.
    pub fn update(&self, change: impl FnOnce(&mut P) + 'static) {
        let typed = |page: &mut dyn Any| {
            if let Some(page) = page.downcast_mut() {
                change(page);
            }
        };
        self.send.emit(Message::Update(Box::new(typed)));
    }

    /// A callback that changes the page.
    pub fn callback<T: 'static>(&self, change: fn(&mut P, T)) -> Callback<T> {
        let handle = self.clone();
        Callback::from(move |value| handle.update(move |page| change(page, value)))
    }

    /// Passes the result of asynchronous work to the page.
    pub fn spawn<T: 'static>(
        &self,
        work: impl Future<Output = T> + 'static,
        change: fn(&mut P, T),
    ) {
        let done = self.callback(change);
        yew::platform::spawn_local(async move { done.emit(work.await) });
    }
}
