//! The link to a presentation, as text and as a QR code, for the audience's phones.

use crate::web::widgets::memo::{Memo, memo};
use qrcodegen::{QrCode, QrCodeEcc};
use quorarium_engine::translation::tr;
use std::fmt::Write;
use yew::prelude::*;

/// The longest address that people would type, and whose code can be scanned at the size of a corner.
const SHORT: usize = 160;

/// The most bytes that a QR code holds.
const CAPACITY: usize = 2_953;

/// The code in a corner of the slide.
pub fn small(address: &str) -> Html {
    html! {
        if address.len() <= SHORT && address.starts_with("http") { { letters(address) }{ memo(Code(address.to_string())) } }
    }
}

/// The code at full size, at which even one that contains a whole scenario can be scanned.
pub fn large(address: &str) -> Html {
    html! {
        <div class="address" role="group" aria-label={tr!("Link to this presentation")}>
            if !address.starts_with("http") {
                <p>{ tr!("This page was opened from a local file, so you cannot share a link to it.") }</p>
            } else if address.len() <= SHORT {
                { letters(address) }{ memo(Code(address.to_string())) }
            } else if address.len() <= CAPACITY {
                { memo(Code(address.to_string())) }
            } else {
                <p>{ tr!("This run is too long for a QR code.") }</p>
                <p>{ tr!("For a shorter link, put the scenario file next to this page and open it with ?file=NAME, where NAME is the file's name.") }</p>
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
        let label = tr!("QR code of {address}", address = self.0);
        html! {
            <svg class="qr" viewBox={format!("-3 -3 {0} {0}", size + 6)} role="img" aria-label={label}>
                <path d={data} />
            </svg>
        }
    }
}
