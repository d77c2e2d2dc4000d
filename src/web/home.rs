//! The start page: a live cluster that the reader can break right away, and links to the rest of the site.

use super::action::UiAction;
use super::browser;
use super::browser::lazy::lazy;
use super::browser::location;
use super::hero::{self, HERO};
use super::lab::host::{Handled, HostProp, LabHost};
use super::lab::state::LabState;
use super::lab::{Lab, LabParts};
use super::learn::{continue_link, course_overview};
use super::pages::Draw;
use super::player::header::header;
use super::player::page::Page;
use super::player::site::{self, Entry};
use super::widgets::icon::{self, icon};
use crate::language::tr;
use crate::lesson::course::lessons;
use crate::render::layout::Beside;
use std::rc::Rc;
use yew::prelude::*;

/// The start page's styles, in addition to those in index.html.
const STYLE: &str = concat!(
    include_str!("../../static/start.css"),
    include_str!("../../static/cards.css"),
    include_str!("../../static/course.css")
);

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
        html! {
            <>
                { header(None, state.view_options.sheet) }
                <div class="words">
                    { told(state, parts) }
                    <p class="ways">{ acts(state) }{ continue_link() }</p>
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

/// Shows the introduction, or the current headline once the reader has intervened.
fn told(state: &LabState, parts: &LabParts) -> Html {
    if !hero::is_disturbed(state) {
        return html! {
            <>
                <h1>{ tr!("An interactive guide to distributed consensus") }</h1>
                <p class="brief">{ tr!("Learn how Paxos, Raft and ZAB keep servers in agreement when nodes crash and networks fail. Try it on this live Raft cluster.") }</p>
            </>
        };
    }
    html! { <><h1 class="state">{ state.on_stage().0.headline.clone() }</h1>{ parts.brief() }</> }
}

/// Draws a button that restarts a crashed node, or else crashes the leader.
fn acts(state: &LabState) -> Html {
    let scene = &state.run.shown.scene;
    let (nodes, leader) = (&scene.nodes, scene.leader());
    let down = nodes.iter().find(|node| !node.up);
    let (verb, node) = match (down, leader) {
        (Some(node), _) => ("restart", node),
        (None, leader) => ("crash", &nodes[leader.unwrap_or_default()]),
    };
    let name = &node.name;
    let says = if node.up { tr!("Crash {name}", name) } else { tr!("Restart {name}", name) };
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
            <ul class="quarter" aria-label={tr!("Questions")}>
                { way("#/lab/raft?scenario=half-done-write", tr!("What happens to my write when the leader dies?"), tr!("Watch it happen")) }
                { way("#/learn/quorums/4", tr!("Why run 3 or 5 nodes, but not 4?"), tr!("Lesson 2, part 4")) }
                { way("#/compare/lost-leader", tr!("How long does failover take?"), tr!("Compare")) }
                { way("#/lab/raft?scenario=isolated-leader", tr!("Can there be two leaders?"), tr!("Watch it happen")) }
            </ul>
            { course_overview() }
            <section aria-labelledby="labs">
                <h2 id="labs">{ tr!("Experiment in a lab") }</h2>
                <p class="mid">{ tr!("Crash nodes, partition the network and drop messages. You can rewind to any step and try something else.") }</p>
                <ul class="cards">
                    { for site::labs().into_iter().chain(site::tools()).map(card) }
                </ul>
            </section>
            <ul class="quarter" aria-label={tr!("Featured scenarios")}>
                { way("#/lab/zookeeper?scenario=paused-holder", tr!("Two clients believe they hold the same lock."), "ZooKeeper") }
                { way("#/lab/raft?scenario=figure-8", tr!("An entry stored on a majority can still be overwritten."), tr!("Raft, Figure 8")) }
                { way("#/lab/etcd?scenario=kubectl-apply", tr!("Follow a kubectl apply command into the Raft log."), tr!("Kubernetes and etcd")) }
                { way("#/compare/half-finished-write", tr!("Three protocols recover from the same crash."), tr!("Raft, Multi-Paxos and ZAB side by side")) }
            </ul>
            <ul class="quarter tools" aria-label={tr!("Tools")}>
                { way("#/studio", tr!("Embed a cluster in your docs"), tr!("One line of HTML")) }
                { way("#/learn", tr!("Teach a class"), &tr!("Open any of the {count} lessons and press P to present it", count = lessons().count())) }
                if location::has_folder() { { way("./reference.html", tr!("Write your own scenario"), tr!("Scenario language reference")) } }
            </ul>
        </main>
    }
}

/// Draws a link whose text is a question or a claim.
fn way(address: &'static str, says: &'static str, place: &str) -> Html {
    html! { <li><a href={address}><b>{ says }</b><span>{ place }{ icon(icon::ONWARD) }</span></a></li> }
}

fn card(Entry { address, picture, title, description, .. }: Entry) -> Html {
    html! {
        <li>
            <a class="card" href={address}>
                <svg class="icon" width="54" height="54" viewBox="0 0 54 54" aria-hidden="true"><path d={picture} /></svg>
                <b>{ title }</b>
                <span class="dim">{ description }</span>
            </a>
        </li>
    }
}
