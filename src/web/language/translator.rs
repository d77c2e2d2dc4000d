//! Translates a view before Yew puts it into the document, and marks what stays English.

use crate::language::{self, ENGLISH, Piece, Table};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use yew::prelude::*;
use yew::virtual_dom::{VNode, VTag};

/// Takes the bytes of a table; false if they are none.
pub type Install = fn(&[u8]) -> bool;

/// The attributes that people read or hear.
const SPOKEN: [&str; 5] = ["aria-label", "aria-valuetext", "title", "placeholder", "label"];

/// The elements whose text is no prose.
const VERBATIM: [&str; 4] = ["code", "pre", "kbd", "textarea"];

/// The elements that can hold nothing but text.
const PLAIN: [&str; 3] = ["text", "option", "title"];

/// The most texts that are remembered: the same ones are drawn in every frame.
const REMEMBERED: usize = 4_000;

thread_local! {
    static TABLE: RefCell<Table> = RefCell::default();
    static KNOWN: RefCell<BTreeMap<String, Rc<[Piece]>>> = RefCell::default();
}

pub fn install(bytes: &[u8]) -> bool {
    let Ok(rows) = postcard::from_bytes(bytes) else { return false };
    TABLE.set(Table::new(rows));
    KNOWN.take();
    super::TRANSLATE.set(translate);
    language::TRANSLATE.set(|text| {
        let pieces = pieces(text);
        pieces.iter().all(|it| !it.is_english).then(|| joined(&pieces))
    });
    true
}

fn pieces(text: &str) -> Rc<[Piece]> {
    KNOWN.with_borrow_mut(|known| {
        if known.len() > REMEMBERED {
            known.clear();
        }
        known
            .entry(text.to_string())
            .or_insert_with(|| TABLE.with_borrow(|it| it.translate(text).into()))
            .clone()
    })
}

fn joined(pieces: &[Piece]) -> String {
    pieces.iter().map(|it| &*it.text).collect()
}

fn translate(node: &mut VNode) {
    match node {
        VNode::VTag(tag) => element(Rc::make_mut(tag)),
        VNode::VList(list) => Rc::make_mut(list).iter_mut().for_each(translate),
        VNode::VText(text) => {
            let pieces = pieces(&text.text);
            let marked = |piece: &Piece| html! { <bdi lang={piece.is_english.then_some(ENGLISH)}>{ &piece.text }</bdi> };
            // One text stays one child, and no style is about this element.
            *node = match pieces.iter().any(|it| it.is_english) {
                true => html! { <bdi>{ for pieces.iter().map(marked) }</bdi> },
                false => joined(&pieces).into(),
            };
        }
        _ => {}
    }
}

fn element(tag: &mut VTag) {
    let is_done = |(name, value): (&str, &str)| {
        name == "lang" || (name == "class" && value.contains("translated"))
    };
    if VERBATIM.contains(&tag.tag()) || tag.attributes.iter().any(is_done) {
        return;
    }
    let said =
        |name| Some(joined(&pieces(tag.attributes.iter().find(|(known, _)| *known == name)?.1)));
    for (name, said) in SPOKEN.into_iter().zip(SPOKEN.map(said)) {
        said.into_iter().for_each(|said| tag.add_attribute(name, said));
    }
    let is_plain = PLAIN.contains(&tag.tag());
    let Some(inside) = tag.children_mut() else { return };
    if !is_plain {
        translate(inside);
    } else if !translate_plain(inside) {
        tag.add_attribute("lang", ENGLISH);
    }
}

/// Translates a text that cannot be marked in parts; false if it stays English.
fn translate_plain(node: &mut VNode) -> bool {
    match node {
        VNode::VList(list) => Rc::make_mut(list).iter_mut().all(translate_plain),
        VNode::VText(text) => {
            language::TRANSLATE.get()(&text.text).map(|it| text.text = it.into()).is_some()
        }
        _ => true,
    }
}
