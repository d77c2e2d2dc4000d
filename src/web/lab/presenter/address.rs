//! The address of what is presented, for the phones of the audience: in letters and as a QR code.

use crate::link::Link;
use crate::web::browser::location;
use crate::web::lab::state::LabState;
use crate::web::widgets::memo::{Memo, memo};
use qrcodegen::{QrCode, QrCodeEcc};
use std::fmt::Write;
use yew::prelude::*;

/// The longest address whose code can be read in a corner, and that somebody would type.
const SHORT: usize = 160;

/// The address of the story, not of its present step, so that it stays while a hall copies it.
fn address(state: &LabState) -> String {
    let fragment = location::fragment();
    let (path, query) = fragment.split_once('?').unwrap_or((&fragment, ""));
    let query = match state.sharing.origin.as_ref().and_then(|origin| origin.source.clone()) {
        None if path.starts_with("#/lab/") => {
            let source = Link::parse(query).0.source;
            Link { step: source.is_some().then_some(0), source, ..Link::default() }.print()
        }
        None => query.split('&').filter(|it| *it != "present=1").collect::<Vec<_>>().join("&"),
        source => Link { source, ..Link::default() }.print(),
    };
    format!("{}{path}{}{query}", location::page(), if query.is_empty() { "" } else { "?" })
}

/// The code in a corner.
pub fn small(state: &LabState) -> Html {
    let address = address(state);
    if address.len() > SHORT || !address.starts_with("http") {
        return Html::default();
    }
    html! { <>{ letters(&address) }{ memo(Code(address)) }</> }
}

/// The code over the whole screen, where one that holds a whole story can be read too.
pub fn large(state: &LabState) -> Html {
    let address = address(state);
    html! {
        <div class="address" role="group" aria-label="Link to this presentation">
            if !address.starts_with("http") {
                <p>{ "This page was opened from a local file, so you cannot share a link to it." }</p>
            } else if address.len() <= SHORT {
                { letters(&address) }{ memo(Code(address)) }
            } else {
                <p>{ "For a shorter link, put the scenario file next to this page and open it with ?file=NAME, where NAME is the file's name." }</p>
                { memo(Code(address)) }
            }
        </div>
    }
}

fn letters(address: &str) -> Html {
    let typed = address.split_once("://").map_or(address, |(_, rest)| rest);
    html! { <code class="typed">{ typed.replace("/index.html", "/") }</code> }
}

#[derive(PartialEq)]
struct Code(String);

impl Memo for Code {
    fn draw(&self) -> Html {
        let Ok(code) = QrCode::encode_text(&self.0, QrCodeEcc::Low) else { return Html::default() };
        let size = code.size();
        let mut data = String::new();
        for (y, x) in (0..size).flat_map(|y| (0..size).map(move |x| (y, x))) {
            if code.get_module(x, y) {
                let _ = write!(data, "M{x} {y}h1v1h-1z");
            }
        }
        let label = format!("QR code of {}", self.0);
        html! {
            <svg class="qr" viewBox={format!("-3 -3 {0} {0}", size + 6)} role="img" aria-label={label}>
                <path d={data} />
            </svg>
        }
    }
}
