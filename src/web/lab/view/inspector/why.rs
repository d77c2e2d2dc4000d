//! The Why panel, which explains the current step or the selected target and quotes the rules that were applied.

use crate::web::lab::state::LabState;
use crate::web::lab::view::rule_source::{Excerpt, Sources};
use crate::web::lab::view::run_views::ViewCache;
use crate::web::widgets::memo::Memo;
use quorarium_core::catalog::is_custom;
use quorarium_core::language::{lookup, tr};
use quorarium_core::protocol::fact::Citation;
use quorarium_core::protocol::rule::Rule;
use quorarium_core::render::target::Target;
use quorarium_core::session::sources::{source_name, sources};
use quorarium_core::session::why::{Reason, Why};
use quorarium_core::sim::trace::SIMULATION;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq)]
pub struct WhyPanel {
    /// The explanation, or `None` if nothing has happened yet.
    pub why: Option<Rc<Why>>,
    /// True if the explanation is about an entry or a variable rather than the current step.
    pub is_of_thing: bool,
    /// The panel's element, which the lab scrolls to the top.
    pub panel: NodeRef,
    /// The names of all nodes.
    pub names: Vec<String>,
    /// Whether the stage shows quorums, or `None` if there are no quorums to show.
    pub quorum: Option<bool>,
    /// The id of the rule whose source code is shown, and the excerpt, which is `None` while it loads.
    pub source: Option<(String, Option<Result<Excerpt, String>>)>,
}

impl WhyPanel {
    /// Builds the panel for the selected target or the current step.
    pub fn of(state: &LabState, views: &ViewCache, sources: &Sources) -> WhyPanel {
        let explained = &state.run.explained;
        let thing = state.view_options.selected;

        let step = explained.why.as_ref().and_then(|why| why.line.as_ref());
        let source = state.view_options.source_rule.as_ref().map(|rule| {
            let mut citations = step.iter().flat_map(|step| &step.event.citations);
            let site = citations.find(|it| it.rule.id == rule).map(|it| it.site);
            (rule.clone(), sources.at(rule, site.unwrap_or_default()))
        });

        WhyPanel {
            why: explained.why.clone(),
            panel: views.reasons.clone(),
            is_of_thing: matches!(thing, Some(Target::Cell(..) | Target::Variable(..))),
            names: state.run.shown.scene.names(),
            quorum: (!explained.quorums.is_empty()).then_some(state.view_options.shows_quorums),
            source,
        }
    }
}

impl Memo for WhyPanel {
    fn draw(&self) -> Html {
        let answer = match &self.why {
            Some(why) => self.answer(why),
            None => {
                html! { <p class="mid">{ tr!("Nothing has happened yet, so there is nothing to explain.") }</p> }
            }
        };
        html! {
            <section class="reasons" aria-label={tr!("Why")} tabindex="0" ref={self.panel.clone()}>
                if self.is_of_thing || self.quorum.is_some() {
                    <div class="ways">
                        if self.is_of_thing {
                            <button type="button" class="btn" data-do="panel why">{ tr!("Explain this step") }</button>
                        }
                        if let Some(is_on) = self.quorum {
                            <button type="button" class="btn" aria-pressed={is_on.to_string()} data-do="quorum">
                                { if is_on { tr!("Hide quorums") } else { tr!("Show quorums") } }
                            </button>
                        }
                    </div>
                }
                { answer }
            </section>
        }
    }
}

impl WhyPanel {
    fn answer(&self, why: &Why) -> Html {
        let citations = why.line.as_ref().map_or(&[][..], |line| &line.event.citations);
        // The steps of the reader's own code follow no paper.
        let is_own = |it: &Citation| it.rule.id.split('.').next().is_some_and(is_custom);
        let citations = if citations.iter().any(is_own) { &[] } else { citations };
        let section = why.line.as_ref().map_or(lookup(SIMULATION).to_string(), sources);
        let is_by_you = why.line.as_ref().is_some_and(|line| line.event.by_hand);
        html! {
            <>
                { for why.sentences.iter().map(|sentence| html! {
                    <>
                        if !sentence.what.is_empty() { <p class="says">{ &sentence.what }</p> }
                        if !sentence.why.is_empty() { <p class="because">{ &sentence.why }</p> }
                    </>
                }) }
                if !self.is_of_thing { <p class="because"><span class="cite">{ section }</span></p> }
                if !citations.is_empty() { <h2>{ tr!("What the paper says") }</h2> }
                { for citations.iter().map(|citation| self.rule(citation)) }
                <h2>{ tr!("What led to this") }</h2>
                if why.reasons.is_empty() {
                    <p class="mid">{ if is_by_you { tr!("An action or a line of the scenario triggered this step.") } else { tr!("No cause was recorded for this step.") } }</p>
                }
                <ol>{ for why.reasons.iter().map(|reason| self.reason(reason)) }</ol>
                if why.earlier > 0 {
                    <p class="dim">{ tr!("Earlier steps not shown: {count}", count = why.earlier) }</p>
                }
            </>
        }
    }

    fn reason(&self, reason: &Reason) -> Html {
        let name = reason.node.and_then(|node| self.names.get(node));
        let above = if reason.is_above { tr!("; see above") } else { "" };
        html! {
            <li class={format!("d{}", reason.depth)}>
                <button type="button" class="ev" data-do={format!("seek {}", reason.step)}>
                    <span class="no">{ reason.step }</span>
                    <span class="what">
                        { &reason.says }
                        <span class="why">
                            { name.map_or(String::new(), |name| format!("{name} ")) }
                            { &reason.how }{ above }
                            if reason.by_hand { <span class="you">{ tr!("you") }</span> }
                        </span>
                    </span>
                </button>
            </li>
        }
    }

    fn rule(&self, citation: &Citation) -> Html {
        let rule: &Rule = citation.rule;
        let shown = self.source.as_ref().filter(|(id, _)| id == rule.id);
        html! {
            <div class="rule">
                <p>{ lookup(rule.says) }{ " " }<span class="cite">{ source_name(rule.section) }</span></p>
                <pre>{ lines(rule.pseudocode.iter().copied(), rule.line.filter(|_| !citation.facts.is_empty())) }</pre>
                <button type="button" class="btn" aria-expanded={shown.is_some().to_string()} data-do={format!("source {}", rule.id)}>
                    { match shown {
                        None => tr!("Show source code"),
                        Some((_, Some(Err(_)))) => tr!("Retry"),
                        Some(_) => tr!("Hide source code"),
                    } }
                </button>
                if let Some((_, source)) = shown { { excerpt(source.as_ref()) } }
            </div>
        }
    }
}

/// Draws lines of code and highlights the marked line.
fn lines<'a>(all: impl Iterator<Item = &'a str>, marked: Option<usize>) -> Html {
    let line = |(number, words): (usize, &str)| {
        let class = if marked == Some(number) { "line fired" } else { "line" };
        html! { <span {class}>{ words }{ "\n" }</span> }
    };
    all.enumerate().map(line).collect()
}

fn excerpt(source: Option<&Result<Excerpt, String>>) -> Html {
    match source {
        None => html! { <p class="mid" role="status">{ tr!("Loading the source code…") }</p> },
        Some(Err(words)) => {
            html! { <p class="mid" role="status">{ tr!("Couldn't load the source code: {words}.", words) }</p> }
        }
        Some(Ok(source)) => html! {
            <>
                <p class="dim mono">{ &source.place }</p>
                <pre class="source" tabindex="0">{ lines(source.text.lines(), Some(source.cites)) }</pre>
            </>
        },
    }
}
