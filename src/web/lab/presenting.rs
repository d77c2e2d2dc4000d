//! Chooses a lab's current host: the presenter while presenting, and otherwise the host that opened the lab.

use super::component::{Lab, Message, load};
use super::host::LabHost;
use super::presenter;
use std::rc::Rc;
use yew::prelude::*;

impl Lab {
    pub(super) fn host(&self, ctx: &Context<Lab>) -> Option<Rc<dyn LabHost>> {
        self.presenter.clone().or_else(|| own_host(ctx))
    }

    /// The factor by which the stage is shown larger than it is laid out.
    pub(super) fn zoom(&self) -> f64 {
        self.presenter.as_ref().map_or(1.0, |host| host.zoom())
    }

    /// Starts or stops presenter mode to match the view options. The presenter's code is fetched on first use.
    pub(super) fn present(&mut self, ctx: &Context<Lab>) {
        let host = own_host(ctx);
        let is_wanted = self.state.as_ref().is_ok_and(|state| state.view_options.is_presenting);
        if !is_wanted {
            self.presenter = None;
        } else if self.presenter.is_none() {
            load(ctx, self.chunks.request(presenter::CODE));
            if let Some(new_presenter) = self.chunks.code(presenter::CODE) {
                self.presenter = Some(new_presenter(host, ctx.link().callback(Message::Do)));
            }
        }
    }
}

/// The host that the lab was opened with.
pub fn own_host(ctx: &Context<Lab>) -> Option<Rc<dyn LabHost>> {
    ctx.props().host.as_ref().map(|host| host.0.clone())
}
