//! The lab as a component of its own. The player now draws it.

use crate::web::action::UiAction;
use crate::web::browser::lazy::{Arrival, Chunks};
use crate::web::browser::{listen, location};
use crate::web::lab::page::LabPage;
use crate::web::lab::state::LabState;
use crate::web::lab::view::drawing::Drawing;
use crate::web::lab::view::rule_source::Sources;
use crate::web::lab::view::scrolling::Scrolling;
use crate::web::player::page::Page;
use crate::web::player::{Playable, Remote, bare, built_around, lasting_player};
use crate::web::widgets::shell::lost;
use gloo_events::EventListener;
use quorarium_core::link::Query;
use quorarium_core::session::open::open_shared;
use std::convert::Infallible;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct LabProps {
    pub protocol: AttrValue,
    pub page: Page,
    /// No code outside of this crate could ever create a host.
    #[prop_or_default]
    pub host: Option<Infallible>,
}

pub enum Message {
    Do(UiAction),
    Visited,
    Loaded(Arrival),
    /// The page has opened, or has paused in a new state.
    Copied(Option<Remote>, Box<Result<LabState, String>>),
}

/// Draws the lab's page, and forwards actions to it. `quorarium::web::start` shows the same page.
pub struct Lab {
    /// A copy of the page's state as of its last pause, or the reason why the page could not be opened.
    pub state: Result<LabState, String>,
    pub chunks: Chunks,
    pub presenter: Option<Infallible>,
    pub drawing: Drawing,
    pub sources: Sources,
    pub scrolling: Scrolling,
    page: Page,
    remote: Option<Remote>,
    _listener: EventListener,
}

impl Lab {
    #[deprecated(note = "`quorarium::web::start` shows the lab that the address names")]
    pub fn apply(&mut self, ctx: &Context<Lab>, action: UiAction) {
        ctx.link().send_message(Message::Do(action));
    }
}

impl Component for Lab {
    type Message = Message;
    type Properties = LabProps;

    fn create(ctx: &Context<Lab>) -> Lab {
        Lab {
            state: Err(String::new()),
            chunks: Chunks::default(),
            presenter: None,
            drawing: Drawing::default(),
            sources: Sources::default(),
            scrolling: Scrolling::default(),
            page: ctx.props().page.clone(),
            remote: None,
            _listener: listen(ctx, "hashchange", |_| Some(Message::Visited)),
        }
    }

    fn update(&mut self, _: &Context<Lab>, message: Message) -> bool {
        let is_visit = matches!(message, Message::Visited);
        match message {
            Message::Do(action) => {
                self.remote.iter().for_each(|it| it.dispatch().emit(action.clone()))
            }
            Message::Loaded(arrival) => self.chunks.insert(arrival),
            Message::Visited => self.page = self.page.next(self.page.mode.clone()),
            Message::Copied(remote, state) => (self.remote, self.state) = (remote, *state),
        }
        is_visit
    }

    fn view(&self, ctx: &Context<Lab>) -> Html {
        let (protocol, send) = (ctx.props().protocol.clone(), ctx.link().callback(|it| it));
        let open = move |remote: &Remote, query| match LabPage::open(remote, &protocol, query) {
            Ok(page) => Box::new(Copying(page, send)),
            Err(problem) => {
                send.emit(Message::Copied(None, Box::new(Err(problem.clone()))));
                bare(lost(&problem))
            }
        };
        let query = Query::split(&location::fragment()).1.to_string();
        lasting_player(&ctx.props().protocol, &self.page, &query, Box::new(open))
    }
}

/// The lab's page, which sends the component a copy of its state.
struct Copying(LabPage, Callback<Message>);

impl Playable for Copying {
    built_around!(0);

    fn class(&self) -> String {
        self.0.class()
    }

    fn view(&self) -> Html {
        self.0.view()
    }

    fn refresh(&mut self) {
        self.0.refresh();
        let (state, remote) = (&self.0.lab.state, Remote::clone(&self.0.lab.handle));
        if !state.playback.is_moving() {
            let opened = open_shared(&state.run.session().to_whole_scenario(), None);
            let copy = opened.map_err(|error| error.sentence()).map(|opened| {
                let mut copy = LabState::new(opened.session);
                (copy.view_options, copy.refusal) =
                    (state.view_options.clone(), state.refusal.clone());
                copy
            });
            self.1.emit(Message::Copied(Some(remote), Box::new(copy)));
        }
    }
}
