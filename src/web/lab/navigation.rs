//! Handles URL changes and starts the lab's tasks.

use super::component::{Lab, Message};
use super::presenting::own_host;
use super::state::{SEED, fresh_text};
use super::tasks::{self, Task};
use crate::link::Query;
use crate::web::browser::location;
use yew::prelude::*;

impl Lab {
    /// Handles the URL of a new lab. If the URL names a run or a step, the lab waits for it to load. The URL can also open
    /// a lesson's part directly in presenter mode.
    pub(super) fn arrive(&mut self, ctx: &Context<Self>) {
        let Ok(state) = &mut self.state else { return };
        let address = location::fragment();
        // A run that another page handed over has no address yet, and gets one at once.
        if state.sharing.from.is_some() && own_host(ctx).is_none() {
            state.sharing.address.forget_moment();
            return;
        }
        let moment = match own_host(ctx) {
            None => Some(address).filter(|address| address.contains('?')),
            Some(host) => {
                state.view_options.is_presenting |= state.view_options.can_present
                    && Query::split(&address).1.get("present").is_some();
                host.moment()
            }
        };
        state.update_moment();
        if let Some(moment) = moment {
            state.sharing.is_opening = true;
            self.visit(ctx, moment);
        }
    }

    /// Starts a task. A hosted lab ignores dropped files, and also ignores URL tasks unless it is an embed.
    pub(super) fn run(&mut self, ctx: &Context<Self>, task: Task) {
        let Ok(state) = &mut self.state else { return };
        let is_hosted = ctx.props().host.is_some();
        let is_allowed = match task {
            Task::Visit(..) | Task::MomentChanged | Task::MakeAddress(_) => {
                !is_hosted || state.sharing.is_embedded
            }
            Task::Dropped(_) => !is_hosted,
            _ => true,
        };
        if is_allowed && let Some(next) = tasks::run(state, task) {
            ctx.link().send_future(async move { Message::Task(next.await) });
        }
    }

    /// Navigates to a URL fragment, given with its `#`.
    pub(super) fn visit(&mut self, ctx: &Context<Self>, fragment: String) {
        let set_up = fresh_text(&ctx.props().protocol, SEED, &[]);
        self.run(ctx, Task::Visit(fragment, set_up));
    }

    /// Builds the share link immediately if an open sheet displays it.
    pub(super) fn address_now(&mut self, ctx: &Context<Self>) {
        if let Ok(state) = &self.state
            && state.wants_address()
            && !state.sharing.is_opening
        {
            let revision = state.sharing.address.revision;
            self.run(ctx, Task::MakeAddress(revision));
        }
    }
}

/// Reads the new fragment from a `hashchange` event, because the lab may already have overwritten the address bar with the
/// previous step's URL.
pub fn visited(event: &web_sys::Event) -> String {
    let address = js_sys::Reflect::get(event, &"newURL".into()).ok();
    let address = address.and_then(|address| address.as_string()).unwrap_or_default();
    address.split_once('#').map(|(_, rest)| format!("#{rest}")).unwrap_or_default()
}
