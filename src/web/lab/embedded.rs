//! A lab or a lesson in a frame on another site.

mod host;
mod layout;
mod messages;

use super::Lab;
use super::host::HostProp;
use super::state::{LabState, SEED};
use crate::catalog::find_protocol;
use crate::link::route::no_protocol;
use crate::protocols::ProtocolEntry;
use crate::web::browser::lazy::lazy;
use crate::web::embed::mailbox;
use crate::web::player::page::{Embedding, Page};
use crate::web::widgets::memo::{Memo, memo_keyed};
use crate::web::widgets::shell::lost;
use host::EmbedHost;
use std::rc::Rc;
use yew::prelude::*;

lazy!(CODE: fn(&Page, &str, &str) -> Html, embed, "", |it, protocol, _| page(it, protocol));

/// The embedded lab of a protocol.
pub fn page(page: &Page, protocol: &str) -> Html {
    memo_keyed(page.visit, Embed { page: page.clone(), protocol: protocol.to_string() })
}

/// Wraps a lesson's host in the embed's, if the page is an embed.
pub fn around(page: &Page, host: HostProp) -> HostProp {
    match page.embedding() {
        Some(Embedding { options, problems, .. }) => {
            HostProp(Rc::new(EmbedHost::around(options.clone(), problems.clone(), host)))
        }
        None => host,
    }
}

/// An embedded lab. It is drawn only once for each visit, because drawing it creates its run.
#[derive(PartialEq)]
struct Embed {
    page: Page,
    protocol: String,
}

impl Memo for Embed {
    fn draw(&self) -> Html {
        let Some(Embedding { options, problems, .. }) = self.page.embedding() else {
            return Html::default();
        };
        let fresh = match find_protocol(&self.protocol).and_then(ProtocolEntry::protocol) {
            Some(protocol) => LabState::fresh(protocol, SEED, &[]),
            None => Err(no_protocol(&self.protocol).unwrap_or_default()),
        };
        match fresh {
            Ok(state) => {
                let host =
                    HostProp(Rc::new(EmbedHost::new(options.clone(), problems.clone(), state)));
                html! { <Lab protocol={self.protocol.clone()} page={self.page.clone()} {host} /> }
            }
            Err(problem) => {
                mailbox::give_up(&problem);
                lost(&problem)
            }
        }
    }
}
