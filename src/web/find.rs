//! The pages of "Find a bug": the rules of a protocol, one of them off, all of them on, and the adversary.

mod adversary;
mod census;
mod job;
mod one_rule;
mod road;

use super::action::UiAction;
use super::browser::{files, location, worker};
use super::widgets::icon::{self, brand, icon};
use super::widgets::transport::playback_buttons;
use super::{browser, dom_events, keys};
use crate::catalog::{entries, find_protocol};
use crate::find::{ADVERSARY, Case, undecided};
use crate::link::route::no_protocol;
use crate::link::{Link, Source, quotable};
use crate::protocol::erased::AnyProtocol;
use crate::protocols::theory;
use crate::render::stage;
use crate::web::browser::lazy::lazy;
use crate::web::language::translated;
use yew::prelude::*;

/// The styles.
pub const STYLE: &str = concat!(
    include_str!("../../static/cards.css"),
    include_str!("../../static/find-pictures.css"),
    include_str!("../../static/find.css")
);

/// What the chunk brings.
#[derive(Clone, Copy)]
pub struct Find {
    /// Draws the page, from the name and the query of its address.
    pub page: fn(&str, &str) -> Html,
    /// Does a worker's job.
    pub work: fn(),
}

lazy!(CODE: Find, find, STYLE, FIND);

const FIND: Find = Find {
    page: |name, query| {
        let name = if name.is_empty() { entries().next().map_or("", |it| it.name) } else { name };
        html! { <Place key={format!("{name}?{query}")} name={name.to_string()} query={query.to_string()} /> }
    },
    work: worker::work::<job::Search>,
};

/// The value of `rule` with which all rules are on.
const NO_RULE: &str = "none";

#[derive(Clone, PartialEq, Properties)]
struct Props {
    name: AttrValue,
    query: AttrValue,
}

/// Shows the page of an address, once the code of its protocol is here.
struct Place(Option<Result<&'static dyn AnyProtocol, String>>);

async fn fetch(name: &str) -> Result<&'static dyn AnyProtocol, String> {
    let entry = find_protocol(name).ok_or_else(|| no_protocol(name).unwrap_or_default())?;
    let protocol = stage::fetch(entry).await.ok().and_then(|_| entry.protocol());
    protocol.ok_or_else(|| format!("Couldn't load {}. Reload the page to try again.", entry.title))
}

impl Component for Place {
    type Message = Result<&'static dyn AnyProtocol, String>;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let name = ctx.props().name.clone();
        ctx.link().send_future(async move {
            fetch(if name == ADVERSARY { undecided::PROTOCOL } else { &name }).await
        });
        Place(None)
    }

    fn update(&mut self, _: &Context<Self>, came: Self::Message) -> bool {
        self.0 = Some(came);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { name, query } = ctx.props();
        let given = |key: &str| query.split('&').find_map(|pair| pair.strip_prefix(key));
        let (rule, guess) = (given("rule="), given("guess=").and_then(|it| it.parse().ok()));
        translated(match (&self.0, rule) {
            (None, _) => {
                html! { <main class="shell" aria-busy="true"><p>{ "Loading the search…" }</p></main> }
            }
            (Some(Err(problem)), _) => super::widgets::shell::lost(problem),
            (Some(Ok(_)), _) if name == ADVERSARY => html! { <adversary::Adversary /> },
            (Some(Ok(protocol)), None) => list(*protocol, None),
            (Some(Ok(protocol)), Some(NO_RULE)) if theory(name).is_some() => {
                html! { <census::AllRules name={protocol.profile().name} /> }
            }
            (Some(Ok(protocol)), Some(rule)) => match Case::named(*protocol, rule) {
                Some(case) => html! { <one_rule::OneRule {case} {guess} /> },
                None => list(*protocol, Some(rule)),
            },
        })
    }
}

/// The rules of a protocol, after a word on one that it does not have.
fn list(protocol: &'static dyn AnyProtocol, unknown: Option<&str>) -> Html {
    let (name, title) = (protocol.profile().name, protocol.profile().title);
    let card = |address: String, title: &str, about: &str| {
        html! {
            <li><a class="card" href={address}><b>{ title }</b><span class="dim">{ about }</span></a></li>
        }
    };
    html! {
        <main class="find">
            { top(None) }
            <div class="rules">
                <h1>{ "Turn off one rule." }</h1>
                <p class="about">{ "Guess what will go wrong. The simulator then runs the protocol without that rule and searches for a minimal counterexample." }</p>
                if let Some(rule) = unknown {
                    <p class="wrong" role="alert">{ format!("{title} has no safety rule \"{}\". Choose one of the rules below.", quotable(rule)) }</p>
                }
                <nav class="seg" aria-label="Protocols">
                    { for entries().map(|it| html! {
                        <a href={format!("#/find/{}", it.name)} class={classes!((it.name == name).then_some("on"))} aria-current={(it.name == name).then_some("page")}>{ it.title }</a>
                    }) }
                </nav>
                <ul class="cards">
                    { for Case::all(protocol).iter().map(|case| card(format!("#/find/{name}?rule={}", case.rule.id), case.title, case.rule.section)) }
                </ul>
                <h2>{ "With all rules on" }</h2>
                <ul class="cards">
                    if theory(name).is_some() {
                        { card(format!("#/find/{name}?rule={NO_RULE}"), "Explore every schedule", "Check every reachable state of a small cluster.") }
                    }
                    { card(format!("#/find/{ADVERSARY}"), "The adversary", "The adversary delivers every message, yet Paxos never chooses a value.") }
                </ul>
            </div>
        </main>
    }
}

/// The header, with the place within "Find a bug".
fn top(place: Option<(&str, &str)>) -> Html {
    html! {
        <header class="top">
            <a class="brand" href="#/" aria-label="Quorarium, home">{ brand() }<span>{ "Quorarium" }</span></a>
            <nav class="crumb" aria-label="Breadcrumb">
                <a href={format!("#/find/{}", place.map_or("", |(name, _)| name))}>{ "Find a bug" }</a>
                if let Some((_, title)) = place {
                    <b>{ title }</b>
                }
            </nav>
            <span class="grow" />
            <button type="button" class="btn icon quiet" aria-label="Toggle dark mode" title="Toggle dark mode" onclick={|_| browser::toggle_theme()}>
                { icon(icon::THEME) }
            </button>
        </header>
    }
}

/// The transport with its slider, and whatever stands at its end.
fn dock(is_playing: bool, step: u64, steps: std::ops::RangeInclusive<u64>, end: Html) -> Html {
    html! {
        <div class="dock">
            <div class="transport">
                { playback_buttons(is_playing) }
                <p class="clock"><b>{ format!("Step {step}") }</b></p>
                <input type="range" min={steps.start().to_string()} max={steps.end().to_string()} value={step.to_string()} aria-label="Step" data-do="seek {}" />
                { end }
            </div>
        </div>
    }
}

/// The action of a key of the transport.
fn transport_key(event: &Event) -> Option<UiAction> {
    let action = match keys::action(dom_events::key(event)?.as_key())? {
        UiAction::Headline(is_forward) => UiAction::StepBy(if is_forward { 1 } else { -1 }),
        action @ (UiAction::StepBy(_)
        | UiAction::Seek(_)
        | UiAction::End
        | UiAction::TogglePlay) => action,
        _ => return None,
    };
    event.prevent_default();
    Some(action)
}

/// Opens a scenario at a step in its lab, where it is an ordinary history. One that is too long for a link is saved as a file.
fn open_in_lab(protocol: &'static str, text: String, step: u64) {
    yew::platform::spawn_local(async move {
        let source = files::pack(&text).await.map(Source::Packed);
        let query = Link { source: source.clone(), step: Some(step), ..Link::default() }.print();
        match source.is_some() && query.len() <= crate::link::LINK_MAX {
            true => location::visit(&format!("#/lab/{protocol}?{query}")),
            false => files::save(&format!("{protocol}.scenario"), &text),
        }
    });
}

/// The width of the window, in pixels.
fn window_width() -> i32 {
    gloo_utils::body().client_width()
}
