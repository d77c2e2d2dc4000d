//! The start page: a live cluster that can be broken at once, and the ways on.

use super::action::UiAction;
use super::browser::location;
use super::hero::{self, HERO};
use super::lab::host::{Handled, HostProp, LabHost};
use super::lab::page::Page;
use super::lab::state::LabState;
use super::lab::{Lab, LabParts};
use super::learn::{continue_link, course_overview};
use super::widgets::header::brand;
use super::widgets::icon::{self, icon};
use super::{browser, language};
use crate::lesson::course::lessons;
use crate::protocols::ProtocolEntry;
use crate::render::layout::Beside;
use crate::{catalog, presets};
use yew::prelude::*;

/// Its styles, beyond those in index.html.
pub const STYLE: &str = concat!(
    include_str!("../../static/start.css"),
    include_str!("../../static/cards.css"),
    include_str!("../../static/course.css")
);

/// The host of the page's cluster, which plays by itself.
pub struct Hero;

impl LabHost for Hero {
    fn open(&self) -> Result<LabState, String> {
        let mut state = hero::open()?;
        if !browser::prefers_reduced_motion() {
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

    /// The bar, what to do, and the cluster.
    fn view(&self, state: &LabState, parts: &LabParts) -> Html {
        html! {
            <>
                <header class="bar">
                    <a class="brand" href="#/" aria-label="Quorarium, home">{ brand() }<span>{ "Quorarium" }</span></a>
                    <nav aria-label="Main navigation">
                        <a href="#/learn">{ "Lessons" }</a>
                        <a href="#/lab/raft">{ "Labs" }</a>
                        <a href="#/compare">{ "Compare" }</a>
                        <a href="#/speed">{ "Performance" }</a>
                    </nav>
                    <span class="grow" />
                    <p class="languages">{ language::others() }</p>
                    <button type="button" class="btn ask" aria-label="What if the leader dies? Search (/)" data-do="sheet search">
                        { icon(icon::SEARCH) }{ "What if the leader dies?" }
                    </button>
                    <button type="button" class="btn icon quiet" aria-label="Toggle dark mode" title="Toggle dark mode" data-do="theme">
                        { icon(icon::THEME) }
                    </button>
                </header>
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

    /// What is done here is seen at once: the page plays on.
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

/// What to do; once somebody has done something, what is true now.
fn told(state: &LabState, parts: &LabParts) -> Html {
    if !hero::is_disturbed(state) {
        return html! {
            <>
                <h1>{ "An interactive guide to distributed consensus" }</h1>
                <p class="brief">{ "Learn how Paxos, Raft and ZAB keep servers in agreement when nodes crash and networks fail. Try it on this live Raft cluster." }</p>
            </>
        };
    }
    html! { <><h1 class="state">{ state.on_stage().0.headline.clone() }</h1>{ parts.brief() }</> }
}

/// The leader can be crashed, and a node that is down started again.
fn acts(state: &LabState) -> Html {
    let scene = &state.run.shown.scene;
    let (nodes, leader) = (&scene.nodes, scene.leader());
    let down = nodes.iter().find(|node| !node.up);
    let (verb, node) = match (down, leader) {
        (Some(node), _) => ("restart", node),
        (None, leader) => ("crash", &nodes[leader.unwrap_or_default()]),
    };
    let name = &node.name;
    let says = if node.up { format!("Crash {name}") } else { format!("Restart {name}") };
    html! {
        <button type="button" class="btn pri lg" data-do={format!("do {verb} {}", node.name)}>
            { icon(icon::POWER) }{ says }
        </button>
    }
}

/// The start page; `hero` hosts its cluster.
pub fn page(page: &Page, hero: &HostProp) -> Html {
    html! {
        <main class="home">
            <Lab protocol={HERO} page={page.clone()} host={hero.clone()} />
            <ul class="quarter" aria-label="Questions">
                { way("#/lab/raft?scenario=half-done-write", "What happens to my write when the leader dies?", "Watch it happen") }
                { way("#/learn/quorums/4", "Why run 3 or 5 nodes, but not 4?", "Lesson 2, part 4") }
                { way("#/compare/lost-leader", "How long does failover take?", "Compare") }
                { way("#/lab/raft?scenario=isolated-leader", "Can there be two leaders?", "Watch it happen") }
            </ul>
            { course_overview() }
            <section aria-labelledby="labs">
                <h2 id="labs">{ "Experiment in a lab" }</h2>
                <p class="mid">{ "Crash nodes, partition the network and drop messages. You can rewind to any step and try something else." }</p>
                <ul class="cards">
                    { for catalog::entries().map(lab) }
                    { card("#/multi-raft".to_string(), SQUARES, "Multi-Raft", "Run thousands of Raft groups, as CockroachDB and TiKV do.") }
                    { card("#/compare".to_string(), COLUMNS, "Compare", "Run the same scenario on several protocols, side by side.") }
                    { card("#/speed".to_string(), PLOT, "Performance", "Measure latency and throughput, and compare them with what theory predicts.") }
                    { card("#/find".to_string(), icon::SEARCH, "Find a bug", "Turn off one rule and find a minimal counterexample.") }
                </ul>
            </section>
            <ul class="quarter" aria-label="Featured scenarios">
                { way("#/lab/zookeeper?scenario=paused-holder", "Two clients believe they hold the same lock.", "ZooKeeper") }
                { way("#/lab/raft?scenario=figure-8", "An entry stored on a majority can still be overwritten.", "Raft, Figure 8") }
                { way("#/lab/etcd?scenario=kubectl-apply", "Follow a kubectl apply command into the Raft log.", "Kubernetes and etcd") }
                { way("#/compare/half-finished-write", "Three protocols recover from the same crash.", "Raft, Multi-Paxos and ZAB side by side") }
            </ul>
            <ul class="quarter tools" aria-label="Tools">
                { way("#/studio", "Embed a cluster in your docs", "One line of HTML") }
                { way("#/learn", "Teach a class", &format!("Open any of the {} lessons and press P to present it", lessons().count())) }
                if location::has_folder() { { way("./reference.html", "Write your own scenario", "Scenario language reference") } }
            </ul>
            <p class="languages">{ language::others() }</p>
        </main>
    }
}

/// A question or a claim that leads to a place.
fn way(address: &'static str, says: &'static str, place: &str) -> Html {
    html! { <li><a href={address}><b>{ says }</b><span>{ place }{ icon(icon::ONWARD) }</span></a></li> }
}

/// Two columns side by side.
const COLUMNS: &str = "M9 11h15v32H9zM30 11h15v32H30zM9 19h15M30 27h15";

/// Squares in rows.
const SQUARES: &str = "M11 11h33v33H11zM22 11v33M33 11v33M11 22h33M11 33h33";

/// Two axes and a line.
const PLOT: &str = "M10 11v32h35M16 36l9-12h7l11-11";

fn lab(entry: &ProtocolEntry) -> Html {
    let picture = match entry.leads {
        false => "M6 20h14M34 20h14M13 13v14M41 13v14M20 20h14",
        true => "M27 12 11 24M27 12l16 12M16 40l11-28 11 28M11 24l5 16M43 24l-5 16",
    };
    // A service has nothing to show before its clients have come.
    let preset = entry.on.and_then(|_| presets::names(entry.name).next());
    let query = preset.map_or_else(String::new, |name| format!("?scenario={name}"));
    card(format!("#/lab/{}{query}", entry.name), picture, entry.title, entry.description)
}

fn card(address: String, picture: &'static str, title: &'static str, says: &'static str) -> Html {
    html! {
        <li>
            <a class="card" href={address}>
                <svg class="icon" width="54" height="54" viewBox="0 0 54 54" aria-hidden="true"><path d={picture} /></svg>
                <b>{ title }</b>
                <span class="dim">{ says }</span>
            </a>
        </li>
    }
}
