//! The start page: a live cluster that the reader can break right away, and links to the rest of the site.

use super::action::UiAction;
use super::browser::lazy::lazy;
use super::browser::location;
use super::lab::live::LiveLab;
use super::lab::state::LabState;
use super::learn::{continue_link, syllabus};
use super::pages::Draw;
use super::player::header::header;
use super::player::page::Page;
use super::player::{Playable, Remote, Snapshot, bare, built_around, player};
use super::widgets::icon::{self, icon};
use super::widgets::root::Root;
use super::widgets::shell::lost;
use super::{browser, site, start_cluster};
use quorarium_core::language::tr;
use quorarium_core::lesson::course::lessons;
use quorarium_core::live::style_sheets;
use quorarium_core::render::layout::Beside;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The start page's styles, in addition to those in index.html.
const STYLE: &str = style_sheets!("start.css", "paths.css");

lazy!(CODE: Draw, home, STYLE, |it, _, _| page(it));

/// The page's cluster, which plays by itself.
struct StartCluster(LiveLab);

impl StartCluster {
    fn open(remote: &Remote) -> Result<StartCluster, String> {
        let mut state = start_cluster::open()?;
        state.view_options.can_present = false;
        state.playback.reduced_motion = browser::prefers_reduced_motion();
        let should_play = !state.playback.reduced_motion;

        let mut cluster = StartCluster(LiveLab::new(remote, state));
        cluster.0.appearance.beside = Beside::Writes;
        if should_play {
            cluster.apply(UiAction::TogglePlay)?;
        }
        Ok(cluster)
    }
}

impl Playable for StartCluster {
    built_around!(0);

    fn class(&self) -> String {
        "lab hero-lab".to_string()
    }

    /// Lays out the header, the introduction and the cluster.
    fn view(&self) -> Html {
        let (state, parts) = (&self.0.state, self.0.parts());
        let is_disturbed = start_cluster::is_disturbed(state);
        html! {
            <>
                { header(None, state.view_options.sheet) }
                <div class="words">
                    <h1>{ tr!("An interactive guide to distributed consensus") }</h1>
                    { introduction() }
                    <p class="ways">{ button(state) }</p>
                    <p class={classes!("narration", is_disturbed.then_some("live"))}>{ start_cluster::narration(state.on_stage().0, is_disturbed) }</p>
                </div>
                { parts.picture() }
                { parts.panel() }
                <p class="refusal" aria-hidden="true">{ &state.refusal }</p>
            </>
        }
    }

    fn root(&self) -> Root {
        Root { is_nested: true, ..self.0.root() }
    }

    fn snapshot(&self) -> Option<Snapshot> {
        Some(Snapshot::fixed(""))
    }

    /// Resumes playback after a statement, so that the reader sees its effect immediately.
    fn apply(&mut self, action: UiAction) -> Result<(), String> {
        let is_statement = matches!(action, UiAction::Statement(_));
        self.0.apply(action)?;
        if is_statement && !self.0.state.playback.is_playing {
            self.0.apply(UiAction::TogglePlay)?;
        }
        Ok(())
    }

    fn refresh(&mut self) {
        start_cluster::send_request(&mut self.0.state);
        self.0.refresh();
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
    let cluster = player(page, "", |remote, _| match StartCluster::open(remote) {
        Ok(cluster) => Box::new(cluster),
        Err(problem) => bare(lost(&problem)),
    });
    html! {
        <main class="home">
            { cluster }
            { entrances() }
            <section class="syllabus" aria-labelledby="lessons">
                { syllabus() }
                if location::has_folder() { <a class="aside" href={site::manual("index.html")}>{ tr!("Manual") }</a> }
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
        link("aside", "#/learn?path=raft-in-45-minutes", tr!("Skip to Raft")),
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
            "Give a ready-made lecture, print a worksheet, or put a live cluster in your own page."
        ),
        link("btn lg", "#/teach", tr!("See the teaching tools")),
        link("aside", "#/studio", tr!("Embed a lab")),
    );
    html! { <div class="entrances">{ learn }{ experiment }{ teach }</div> }
}
