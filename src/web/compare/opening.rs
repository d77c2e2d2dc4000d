//! From an address to a comparison: its text, the code of the protocols that it names, and the packed texts of its links.

use super::script_editor::Draft;
use super::{Compare, Message};
use crate::compare::{COMPARISONS, Comparison, find_comparison};
use crate::link::route::Route;
use crate::link::{Link, Source, TEXT_MAX, View, few, quotable};
use crate::protocol::time::Micros;
use crate::protocols::Missing;
use crate::render::stage;
use crate::scenario::diagnostic::Diagnostic;
use crate::web::browser;
use crate::web::browser::lazy::missing_protocols;
use crate::web::browser::{files, location};
use yew::prelude::*;

/// News that opening waits for.
pub enum Came {
    /// The text of a link; none if it is damaged or too long.
    Text(Option<String>),
    /// The code of the protocols that a text names came, or did not.
    Code(String, Result<(), Missing>),
}

/// Texts, packed for links.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Packed {
    /// The whole comparison.
    pub whole: Option<Vec<u8>>,
    /// Each column as an ordinary scenario.
    pub columns: Vec<Option<Vec<u8>>>,
}

impl Compare {
    /// Opens the comparison that the address names.
    pub(super) fn arrive(&mut self, ctx: &Context<Self>) {
        let script = &*ctx.props().script;
        let (link, problems) = Link::of_comparison(&ctx.props().query);
        (self.problem, self.unread) = (String::new(), problems);
        self.view = link.view.unwrap_or(View::SpaceTime);
        (self.comparison, self.draft, self.tween) = (None, None, None);
        (self.is_playing, self.next_frame) = (false, None);
        self.columns.clear();
        let source = link.source.clone();
        self.link = link;
        match (source, find_comparison(script)) {
            (Some(Source::Packed(bytes)), _) => {
                self.is_waiting = true;
                ctx.link().send_future(async move {
                    Message::Came(Came::Text(files::unpack(&bytes, TEXT_MAX).await.ok()))
                });
            }
            (_, Some(named)) => self.run(ctx, named.text.to_string()),
            (_, None) if script.is_empty() => self.problem = self.unread.join(" "),
            (_, None) => {
                let names: Vec<&str> = COMPARISONS.iter().map(|known| known.name).collect();
                self.problem = format!(
                    "There is no comparison named \"{}\". Choose one of these: {}.",
                    quotable(script),
                    names.join(", ")
                );
            }
        }
    }

    pub(super) fn came(&mut self, ctx: &Context<Self>, came: Came) {
        self.is_waiting = false;
        match came {
            Came::Text(Some(text)) => self.run(ctx, text),
            Came::Text(None) => {
                self.problem =
                    "Couldn't read the scenario in this link. The link is damaged, incomplete or too long.".to_string();
            }
            Came::Code(text, Ok(())) => self.open(ctx, text),
            Came::Code(_, Err(Missing)) => {
                self.problem = "Couldn't load one of the protocols. Try again, or reload the page."
                    .to_string();
            }
        }
    }

    /// Runs a text, once the code of its protocols is here.
    pub(super) fn run(&mut self, ctx: &Context<Self>, text: String) {
        let lacking = missing_protocols(&text);
        if lacking.is_empty() {
            return self.open(ctx, text);
        }
        self.is_waiting = true;
        ctx.link().send_future(async move {
            for entry in lacking {
                if let Err(missing) = stage::fetch(entry).await {
                    return Message::Came(Came::Code(text, Err(missing)));
                }
            }
            Message::Came(Came::Code(text, Ok(())))
        });
    }

    fn open(&mut self, ctx: &Context<Self>, text: String) {
        match Comparison::open(&text) {
            Ok(comparison) => {
                // A comparison opens at its answer; a changed one stays at the same instant.
                let asked = self.link.step.take().map(Micros);
                let end = comparison.end;
                if asked.is_some_and(|asked| asked > end) {
                    self.unread.push(format!("This comparison ends at {end}."));
                }
                let present = self.comparison.is_some().then_some(self.at);
                self.at = asked.or(present).unwrap_or(comparison.end).min(comparison.end);
                let texts: Vec<String> =
                    comparison.runs.iter().map(|run| run.text.clone()).collect();
                self.pack(ctx, text.clone(), texts);
                (self.text, self.comparison) = (text, Some(comparison));
                self.problem = std::mem::take(&mut self.unread).join(" ");
                self.draft = None;
                self.rest(ctx);
                self.draw();
            }
            Err(errors) if self.draft.is_none() && self.comparison.is_some() => {
                let seed = sentences(&errors).join(" ");
                self.problem = format!("The script fails with this seed. {seed}");
            }
            Err(errors) => {
                self.draft = Some(Draft::of(text, sentences(&errors)));
            }
        }
    }

    /// Packs the texts for the links to this comparison.
    fn pack(&self, ctx: &Context<Self>, whole: String, columns: Vec<String>) {
        ctx.link().send_future(async move {
            let mut packed = Packed { whole: files::pack(&whole).await, columns: Vec::new() };
            for column in columns {
                packed.columns.push(files::pack(&column).await);
            }
            Message::Packed(packed)
        });
    }

    /// Lets the address follow, unless the reader is on the way to another place.
    pub(super) fn follow(&self, ctx: &Context<Self>) {
        let here = Route::parse(&location::fragment());
        if !matches!(here, Route::Compare { script, .. } if *script == *ctx.props().script) {
            return;
        }
        location::set_address(&self.fragment(ctx), false);
    }

    /// Moves the focus when the sheet has opened or closed.
    pub(super) fn lead_focus(&mut self) {
        let is_open = self.draft.is_some();
        if std::mem::replace(&mut self.was_open, is_open) != is_open {
            browser::focus(if is_open { ".script-text textarea" } else { ".edits" });
        }
    }
}

/// Errors as sentences, each with its line; only the first few, for every line of a text can be wrong.
pub fn sentences(errors: &[Diagnostic]) -> Vec<String> {
    few(errors.iter().map(Diagnostic::sentence).collect())
}
