//! The start page: a live cluster that the reader can break right away, and links to the rest of the site.

use super::action::UiAction;
use super::browser;
use super::browser::lazy::lazy;
use super::browser::location;
use super::hero::{self, HERO};
use super::lab::host::{Handled, HostProp, LabHost};
use super::lab::state::LabState;
use super::lab::{Lab, LabParts};
use super::learn::{continue_link, syllabus};
use super::pages::Draw;
use super::player::header::header;
use super::player::page::Page;
use super::site;
use super::widgets::icon::{self, icon};
use crate::language::tr;
use crate::lesson::course::lessons;
use crate::live::style_sheets;
use crate::render::layout::Beside;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The start page's styles, in addition to those in index.html.
const STYLE: &str = style_sheets!("start.css", "paths.css");

lazy!(CODE: Draw, home, STYLE, |it, _, _| page(it));

/// The attribute in which first_screen.js records a click on "Crash", as the fingerprint of the picture that was shown.
const EARLY_CRASH: &str = "data-crash";

/// The host of the page's cluster, which plays by itself.
struct Hero;

impl LabHost for Hero {
    fn open(&self) -> Result<LabState, String> {
        let mut state = hero::open()?;
        state.view_options.can_present = false;
        state.sharing.host_address = Some(location::page());
        state.playback.reduced_motion = browser::prefers_reduced_motion();
        let root = gloo_utils::document_element();
        let pictured = root.get_attribute(EARLY_CRASH).unwrap_or_default();
        let _ = root.remove_attribute(EARLY_CRASH);
        if let Some(statement) = hero::early_crash(&state, &pictured) {
            self.apply(&mut state, UiAction::Statement(statement));
        } else if !state.playback.reduced_motion {
            state.apply(UiAction::TogglePlay);
        }
        Ok(state)
    }

    fn tag(&self) -> &'static str {
        "div"
    }

    fn class(&self) -> String {
        "lab hero-lab".to_string()
    }

    fn beside(&self) -> Beside {
        Beside::Writes
    }

    /// Lays out the header, the introduction and the cluster.
    fn view(&self, state: &LabState, parts: &LabParts) -> Html {
        let is_disturbed = hero::is_disturbed(state);
        html! {
            <>
                { header(None, state.view_options.sheet) }
                <div class="words">
                    <h1>{ tr!("An interactive guide to distributed consensus") }</h1>
                    { introduction() }
                    <p class="ways">{ button(state) }</p>
                    <p class={classes!("narration", is_disturbed.then_some("live"))}>{ hero::narration(state.on_stage().0, is_disturbed) }</p>
                </div>
                { parts.picture() }
                { parts.panel() }
                <p class="refusal" aria-hidden="true">{ &state.refusal }</p>
            </>
        }
    }

    /// Resumes playback after a statement, so that the reader sees its effect immediately.
    fn apply(&self, state: &mut LabState, action: UiAction) -> Handled {
        if !matches!(action, UiAction::Statement(_)) {
            return Handled::Pass(action);
        }
        state.apply(action);
        if !state.playback.is_playing {
            state.apply(UiAction::TogglePlay);
        }
        Handled::Done
    }

    fn after_update(&self, state: &mut LabState) {
        hero::send_request(state);
    }
}

/// Says what the site is, with the protocols' names in bold.
fn introduction() -> Html {
    let names = tr!("Paxos, Raft and ZAB");
    let sentence = tr!(
        "Learn how {names} keep servers in agreement when nodes crash and networks fail.",
        names
    );
    let (before, after) = sentence.split_once(names).unwrap_or_default();
    html! { <p class="brief">{ before }<b>{ names }</b>{ after }</p> }
}

/// Draws a button that restarts a crashed node, or else crashes the leader.
fn button(state: &LabState) -> Html {
    let scene = &state.run.shown.scene;
    let (nodes, leader) = (&scene.nodes, scene.leader());
    let down = nodes.iter().find(|node| !node.up);
    let (verb, node) = match (down, leader) {
        (Some(node), _) => ("restart", node),
        (None, leader) => ("crash", &nodes[leader.unwrap_or_default()]),
    };
    let name = &node.name;
    let says = match (node.up, leader) {
        (false, _) => tr!("Restart {name}", name),
        (true, Some(_)) => tr!("Crash the leader").to_string(),
        (true, None) => tr!("Crash {name}", name),
    };
    html! {
        <button type="button" class="btn pri lg" data-do={format!("do {verb} {}", node.name)}>
            { icon(icon::POWER) }{ says }
        </button>
    }
}

fn page(page: &Page) -> Html {
    html! {
        <main class="home">
            <Lab protocol={HERO} page={page.clone()} host={HostProp(Rc::new(Hero))} />
            { entrances() }
            <section class="syllabus" aria-labelledby="lessons">
                { syllabus() }
                if location::has_folder() { <a class="aside" href="./reference.html">{ tr!("Scenario language reference") }</a> }
            </section>
        </main>
    }
}

/// Draws the three ways in: for students, for people who want to experiment, and for teachers.
fn entrances() -> Html {
    let entrance = |picture: &'static str, title: &str, text: &str, first: Html, second: Html| {
        html! { <section><h2>{ icon(picture) }{ title }</h2><p>{ text }</p><div>{ first }{ second }</div></section> }
    };
    let link = |class: &'static str, address: &'static str, label: &str| {
        html! { <a {class} href={address}>{ label }</a> }
    };
    // The menu belongs to the header, which is inside the lab and does not receive this page's actions.
    let open_labs = |_| {
        if let Some(Ok(menu)) =
            browser::find("[data-do='sheet labs']").map(JsCast::dyn_into::<HtmlElement>)
        {
            menu.click();
        }
    };
    let learn = entrance(
        icon::BOOK,
        tr!("Learn"),
        &tr!(
            "{count} short lessons, from quorums to etcd. Predict what the cluster will do, then see it run.",
            count = lessons().count()
        ),
        continue_link(),
        link("aside", "#/learn/raft-roles", tr!("Skip to Raft")),
    );
    let experiment = entrance(
        icon::BOLT,
        tr!("Experiment in a lab"),
        tr!(
            "Crash nodes, partition the network and drop messages. You can rewind to any step and try something else."
        ),
        link("btn lg", "#/lab/raft", tr!("Open the Raft lab")),
        html! { <button type="button" class="aside" aria-haspopup="dialog" onclick={open_labs}>{ tr!("See all labs") }</button> },
    );
    let teach = entrance(
        icon::SCREEN,
        tr!("Teach or embed"),
        tr!(
            "Present a run in class, or put a live cluster in your own page with one line of HTML."
        ),
        link("btn lg", site::STORY, tr!("Build a story")),
        link("aside", "#/studio", tr!("Embed a lab")),
    );
    html! { <div class="entrances">{ learn }{ experiment }{ teach }</div> }
}
