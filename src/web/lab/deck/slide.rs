//! The slide of a lab.

use crate::language::{lookup, tr};
use crate::link::{Link, Query};
use crate::session::consequences::LostWrite;
use crate::web::browser::location;
use crate::web::lab::live::LiveLab;
use crate::web::lab::state::LabState;
use crate::web::lab::toolbar::{back_link, origin};
use crate::web::lab::words::rules_off_badge;
use crate::web::player::presenter::Slide;
use crate::web::present::command::Command;
use crate::web::present::notes_channel::NotesUpdate;
use crate::web::present::presenting;
use crate::web::present::slide::{Layout, words};
use crate::web::widgets::icon::{self, icon};
use crate::web::widgets::transport::button;
use yew::prelude::*;

/// What a deck puts on a lab's slide.
#[derive(Default)]
pub struct Extras {
    pub words: Html,
    /// The first of the short facts at the top right.
    pub status: Html,
    /// A diagram below the picture.
    pub figure: Html,
    /// The buttons below that.
    pub offers: Html,
    /// True if the slide also says what else happens during the current step.
    pub is_stepping: bool,
}

pub fn slide(lab: &LiveLab, extras: Extras, notes: NotesUpdate) -> Slide {
    let (state, parts) = (&lab.state, lab.parts());
    let (step, last) = (state.run.step(), state.run.shown.last_step);
    let meanwhile = state.run.explanation_at(step).and_then(|told| told.meanwhile.as_ref());
    let layout = Layout {
        words: extras.words,
        status: html! {
            <>
                { extras.status }
                if let Some(mark) = &state.run.bookmark {
                    <p class="exploring">
                        <b>{ tr!("Exploring") }</b>{ tr!("Backspace returns to step {step}", step = mark.step) }
                    </p>
                }
                <p>{ tr!("Step {step} of {last}", step, last) }</p>
                { invariants(state) }
                { rules_off_badge(state) }
                if let Some((name, address)) = origin(state) { { back_link(name, presenting(&address), None) } }
            </>
        },
        address: address(lab),
        picture: html! {
            <>
                { lab.on_slide.clone() }
                <section class="stagebox" aria-label={tr!("Cluster")}>{ parts.picture() }{ extras.figure }</section>
                { extras.offers }
                if let Some(meanwhile) = meanwhile.filter(|_| extras.is_stepping) { <p class="meanwhile">{ meanwhile }</p> }
                { parts.notices() }
                { parts.panel() }
                <p class="refusal" aria-hidden="true">{ &state.refusal }</p>
            </>
        },
        progress: Some((step, last)),
    };
    let buttons = html! {
            <>
                if state.run.bookmark.is_some() {
                    { button("ib", tr!("Return to the presentation (Backspace)"), icon::RESET, &String::from(Command::Return)) }
                }
                { button("ib", lookup(state.run.shown.scene.request_label()), icon::CLIENT, "sheet request") }
            </>
    };
    Slide { layout, notes, buttons }
}

/// A step's caption: the lecturer's note, or else the headline, followed by the step's description. At step 0, the caption is the
/// scenario's title if it has one.
pub fn step_words(state: &LabState, note: &str) -> Html {
    let (step, scene) = (state.run.step(), &state.run.shown.scene);
    if let Some(heading) = state.run.session().heading().filter(|_| step == 0) {
        return words(lookup(heading), note, "");
    }
    let headline = if note.is_empty() { &scene.headline } else { note };
    let Some(told) = state.run.explanation_at(step) else {
        return words(headline, &state.run.advice(), "");
    };
    let lost = scene.consequences.lost.first().filter(|_| scene.consequences.holds_headline);
    let why = lost.map_or_else(|| told.why.clone(), LostWrite::sentence);
    words(headline, &format!("{} {why}", told.says), told.source())
}

/// The link to the start of the run rather than to its current step, so that it stays the same while people copy it.
fn address(LiveLab { state, has_story, .. }: &LiveLab) -> String {
    let fragment = location::fragment();
    let (path, mut query) = Query::split(&fragment);
    query.take(&|parameter| parameter.name() == "present");
    let query = match state.sharing.origin.as_ref().and_then(|origin| origin.source.clone()) {
        None if !has_story => query,
        None => {
            let source = Link::parse(&query.to_string()).0.source;
            Link { step: source.is_some().then_some(0), source, ..Link::default() }.query()
        }
        source => Link { source, ..Link::default() }.query(),
    };
    location::page() + &query.address(path)
}

/// Shows how many invariants hold, or names the violated ones.
fn invariants(state: &LabState) -> Html {
    let lines = &state.run.shown.invariants;
    let is_broken = |step: &u64| *step <= state.run.step();
    let broken: Vec<&str> = lines
        .iter()
        .filter(|line| line.broken.as_ref().is_some_and(|(step, _)| is_broken(step)))
        .map(|line| line.name)
        .collect();
    match broken.is_empty() {
        true => html! {
            <p class="hold">{ icon(icon::TICK) }{ match lines.len() {
                1 => tr!("1 invariant holds").to_string(),
                count => tr!("{count} invariants hold", count),
            } }</p>
        },
        false => html! {
            <p class="hold bad">{ icon(icon::CROSS) }{ tr!("{invariants} violated", invariants = broken.join(", ")) }</p>
        },
    }
}
