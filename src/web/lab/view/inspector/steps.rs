//! The Steps panel, which lists each step's description, reason and section of the paper.

use crate::web::action::EventFilter;
use crate::web::lab::state::view_model::StepLine;
use crate::web::widgets::memo::{Memo, memo_keyed};
use quorarium_core::explain::sources::sources;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::sim::network::Endpoint;
use quorarium_engine::sim::trace::{Sentence, TraceLine};
use quorarium_engine::translation::tr;
use std::cmp::Ordering;
use std::rc::Rc;
use yew::prelude::*;

/// How many earlier and later steps are listed initially. This is only slightly more than fits in the panel, because every
/// listed line adds rendering time when the step changes.
const BEFORE: usize = 12;
const AFTER: usize = 6;

/// The steps around the current one.
#[derive(Clone, PartialEq)]
pub struct Steps {
    /// Consecutive steps of the branch with their descriptions, in order.
    pub lines: Rc<Vec<StepLine>>,
    /// Whether to hide heartbeats that change nothing.
    pub hides_quiet: bool,
    pub only: Option<EventFilter>,
    /// The names of the nodes, to filter by.
    pub names: Vec<String>,
    /// How many extra earlier steps the reader has asked to see.
    pub earlier: u64,
    /// The last commands of the clients, to filter by.
    pub commands: Vec<String>,
    pub step: u64,
    pub last_step: u64,
    /// The list element, which the lab scrolls to the current step.
    pub list: NodeRef,
}

impl Memo for Steps {
    fn draw(&self) -> Html {
        let step_of = |line: &StepLine| line.trace.event.step;
        let shown: Vec<&StepLine> = self.lines.iter().filter(|line| self.shows(line)).collect();
        let present = shown.partition_point(|line| step_of(line) < self.step);
        let from = present.saturating_sub(BEFORE + self.earlier as usize);
        let to = (present + 1 + AFTER).min(shown.len());
        // Only the steps before and after the list are reported as hidden. Gaps within the list come from the filters.
        let first = if from > 0 { shown.get(from) } else { None };
        let first = first.copied().or(self.lines.first()).map_or(1, step_of);
        let last = if to < shown.len() { to.checked_sub(1) } else { None };
        let last = last.map(|last| shown[last]).or(self.lines.last()).map_or(0, step_of);
        html! {
            <section class="events" aria-label={tr!("Steps")}>
                <div class="ph">
                    { self.filter_menu() }
                    <span class="grow" />
                    <label class="row">
                        <input type="checkbox" checked={self.hides_quiet} data-do="heartbeats {}" />
                        <span>{ tr!("Hide heartbeats") }</span>
                    </label>
                </div>
                <div class="evs" ref={self.list.clone()}>
                    if self.last_step == 0 {
                        <p class="empty">
                            { tr!("Nothing has happened yet.") }
                        </p>
                    }
                    if first > 1 {
                        <p class="empty row">
                            { tr!("Earlier steps (1 to {last}) are hidden.", last = first - 1) }
                            <button type="button" class="btn" data-do="earlier">{ tr!("Show more") }</button>
                        </p>
                    }
                    <ol>
                        { for shown[from..to].iter().map(|line| {
                            let step = step_of(line);
                            let time = step.cmp(&self.step);
                            // Reusing the elements would make a seek faster, but the focused line would turn into another step.
                            memo_keyed(step, Line { line: line.trace.clone(), time })
                        }) }
                    </ol>
                    if last < self.last_step {
                        <p class="empty">
                            { tr!("Later steps ({first} to {last}) are hidden.", first = last + 1, last = self.last_step) }
                        </p>
                    }
                </div>
                <button type="button" class="btn" disabled={self.step == 0} data-do="why step">{ tr!("Explain this step") }</button>
            </section>
        }
    }
}

impl Steps {
    /// True if a line passes the filters. The current step always passes.
    fn shows(&self, line: &StepLine) -> bool {
        let event = &line.trace.event;
        let is_about = match &self.only {
            None => true,
            Some(EventFilter::Node(place)) => {
                let is_it = |node: NodeId| node.index() == *place;
                let ends = event.message.as_ref().map(|message| [message.from, message.to]);
                let mut ends = ends.into_iter().flatten().filter_map(Endpoint::node);
                event.node.is_some_and(is_it) || ends.any(is_it)
            }
            Some(EventFilter::Command(command)) => {
                line.trace.says.contains(command) || line.trace.why.contains(command)
            }
        };
        event.step == self.step || (is_about && !(self.hides_quiet && line.is_idle_heartbeat))
    }

    fn filter_menu(&self) -> Html {
        let nodes =
            (0..).zip(&self.names).map(|(place, name)| (EventFilter::Node(place), name.as_str()));
        let commands = self.commands.iter();
        let commands =
            commands.map(|command| (EventFilter::Command(command.clone()), command.as_str()));
        let present = self.only.as_ref().map_or("all".to_string(), EventFilter::to_string);
        html! {
            <label>
                <span class="sr">{ tr!("Filter steps") }</span>
                // The value is set explicitly because other buttons also change the filter, and Firefox then ignores
                // `selected` on the options.
                <select class="field" data-do="only {}" ~value={present}>
                    <option value="all" selected={self.only.is_none()}>{ tr!("All steps") }</option>
                    { for nodes.chain(commands).map(|(only, name)| html! {
                        <option value={only.to_string()} selected={self.only.as_ref() == Some(&only)}>{ name }</option>
                    }) }
                </select>
            </label>
        }
    }
}

#[derive(Clone, PartialEq)]
struct Line {
    line: Rc<TraceLine>,
    /// How the step compares with the current one.
    time: Ordering,
}

impl Memo for Line {
    fn draw(&self) -> Html {
        let line = &self.line;
        let step = line.event.step;
        let (class, current) = match self.time {
            Ordering::Less => ("ev", None),
            Ordering::Equal => ("ev now", Some("step")),
            Ordering::Greater => ("ev fut", None),
        };
        html! {
            <li>
                <button type="button" {class} aria-current={current} data-do={format!("seek {step}")}>
                    <span class="no">{ step }</span>
                    <span class="what">
                        if self.time == Ordering::Greater {
                            { &line.says }
                        } else {
                            { for (1..).zip(&line.sentences).map(|(number, it)| {
                                let is_last = number == line.sentences.len();
                                sentence(it, is_last.then(|| sources(line)))
                            }) }
                        }
                    </span>
                </button>
            </li>
        }
    }
}

/// Draws what happened and why. A step's last sentence also cites the section of the paper.
fn sentence(sentence: &Sentence, section: Option<String>) -> Html {
    html! {
        <>
            { &sentence.what }{ " " }
            if !sentence.why.is_empty() || section.is_some() {
                <span class="why">
                    { &sentence.why }{ " " }
                    if let Some(section) = section { <span class="cite">{ section }</span> }
                </span>
            }
        </>
    }
}
