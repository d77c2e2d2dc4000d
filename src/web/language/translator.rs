//! Translates the text of a view that does not go through `tr!` yet, before Yew puts it into the document.

use crate::language::table::Table;
use crate::language::{self, is_translating};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use yew::virtual_dom::{VNode, VTag};

/// Loads a compiled language file, and returns false if the bytes are not one.
pub type Install = fn(&[u8]) -> bool;

/// The attributes that people read or hear.
const SPOKEN: [&str; 5] = ["aria-label", "aria-valuetext", "title", "placeholder", "label"];

/// The elements whose text is not prose. Pictures are translated already.
const VERBATIM: [&str; 5] = ["code", "pre", "kbd", "textarea", "text"];

/// The size of the cache. The same texts are drawn in every frame.
const REMEMBERED: usize = 4_000;

thread_local! {
    static TABLE: RefCell<Table> = RefCell::default();
    static KNOWN: RefCell<BTreeMap<String, String>> = RefCell::default();
}

pub fn install(bytes: &[u8]) -> bool {
    let Ok(rows) = postcard::from_bytes(bytes) else { return false };
    TABLE.set(Table::new(rows));
    KNOWN.take();
    super::TRANSLATE.set(translate);
    language::install(bytes)
}

fn translation(text: &str) -> String {
    KNOWN.with_borrow_mut(|known| {
        if known.len() > REMEMBERED {
            known.clear();
        }
        let pieces = || TABLE.with_borrow(|it| it.translate(text)).into_iter();
        known
            .entry(text.to_string())
            .or_insert_with(|| pieces().map(|it| it.text).collect())
            .clone()
    })
}

fn translate(node: &mut VNode) {
    match node {
        _ if !is_translating() => {}
        VNode::VTag(tag) => element(Rc::make_mut(tag)),
        VNode::VList(list) => Rc::make_mut(list).iter_mut().for_each(translate),
        VNode::VText(text) => text.text = translation(&text.text).into(),
        _ => {}
    }
}

fn element(tag: &mut VTag) {
    if VERBATIM.contains(&tag.tag()) || tag.attributes.iter().any(|(name, _)| name == "lang") {
        return;
    }
    let said = |name| Some(translation(tag.attributes.iter().find(|(known, _)| *known == name)?.1));
    for (name, said) in SPOKEN.into_iter().zip(SPOKEN.map(said)) {
        said.into_iter().for_each(|said| tag.add_attribute(name, said));
    }
    tag.children_mut().into_iter().for_each(translate);
}
