//! The steps: the sentence of each, its reason, and the section of the paper.

use crate::language::tr;
use crate::protocol::cluster::NodeId;
use crate::sim::network::Endpoint;
use crate::sim::trace::{Sentence, TraceLine};
use crate::web::lab::view_model::StepLine as Told;
use crate::web::lab::view_options::EventFilter;
use crate::web::widgets::memo::{Memo, memo_keyed};
use std::rc::Rc;
use yew::prelude::*;

/// The numbers of earlier and later steps that are listed at first: a little more than a panel has room for. Each line
/// that is listed costs time whenever the step changes.
const BEFORE: usize = 12;
const AFTER: usize = 6;

/// The steps around the present one.
#[derive(Clone, PartialEq)]
pub struct Steps {
    /// The steps with their sentences, in order; consecutive steps of the branch.
    pub lines: Rc<Vec<Told>>,
    /// Heartbeats that change nothing are left out.
    pub hides_quiet: bool,
    /// The filter.
    pub only: Option<EventFilter>,
    /// The names of the nodes, to filter by.
    pub names: Vec<String>,
    /// The number of earlier steps that are listed, beyond those listed at first.
    pub earlier: u64,
    /// The last commands of the clients, to filter by.
    pub commands: Vec<String>,
    /// The present step.
    pub step: u64,
    /// The last recorded step.
    pub last_step: u64,
    /// The list, which the lab scrolls to the present step.
    pub list: NodeRef,
}

impl Memo for Steps {
    fn draw(&self) -> Html {
        let step_of = |line: &Told| line.trace.event.step;
        let shown: Vec<&Told> = self.lines.iter().filter(|line| self.shows(line)).collect();
        let present = shown.partition_point(|line| step_of(line) < self.step);
        let from = present.saturating_sub(BEFORE + self.earlier as usize);
        let to = (present + 1 + AFTER).min(shown.len());
        // Steps that are not listed lie before the list or after it; gaps within it are left on purpose.
        let first = if from > 0 { shown.get(from) } else { None };
        let first = first.copied().or(self.lines.first()).map_or(1, step_of);
        let last = if to < shown.len() { to.checked_sub(1) } else { None };
        let last = last.map(|last| shown[last]).or(self.lines.last()).map_or(0, step_of);
        html! {
            <section class="events" aria-label={tr!("Steps")}>
                <div class="ph">
                    { self.narrowing() }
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
                            let time = Time::of(step, self.step);
                            memo_keyed(step, Line { line: line.trace.clone(), time })
                        }) }
                    </ol>
                    if last < self.last_step {
                        <p class="empty">
                            { tr!("Later steps ({first} to {last}) are hidden.", first = last + 1, last = self.last_step) }
                        </p>
                    }
                </div>
            </section>
        }
    }
}

impl Steps {
    /// The present step is always shown.
    fn shows(&self, line: &Told) -> bool {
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

    fn narrowing(&self) -> Html {
        let nodes =
            (0..).zip(&self.names).map(|(place, name)| (EventFilter::Node(place), name.as_str()));
        let commands = self.commands.iter();
        let commands =
            commands.map(|command| (EventFilter::Command(command.clone()), command.as_str()));
        let present = self.only.as_ref().map_or("all".to_string(), EventFilter::to_string);
        html! {
            <label>
                <span class="sr">{ tr!("Filter steps") }</span>
                // Other buttons change it too, and Firefox does not follow the options then.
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

/// The position of a step, seen from the present one.
#[derive(Clone, Copy, PartialEq)]
enum Time {
    Past,
    Now,
    Future,
}

impl Time {
    fn of(step: u64, present: u64) -> Time {
        match step.cmp(&present) {
            std::cmp::Ordering::Less => Time::Past,
            std::cmp::Ordering::Equal => Time::Now,
            std::cmp::Ordering::Greater => Time::Future,
        }
    }
}

#[derive(Clone, PartialEq)]
struct Line {
    line: Rc<TraceLine>,
    time: Time,
}

impl Memo for Line {
    fn draw(&self) -> Html {
        let line = &self.line;
        let step = line.event.step;
        let (class, current) = match self.time {
            Time::Past => ("ev", None),
            Time::Now => ("ev now", Some("step")),
            Time::Future => ("ev fut", None),
        };
        html! {
            <li>
                <button type="button" {class} aria-current={current} data-do={format!("seek {step}")}>
                    <span class="no">{ step }</span>
                    <span class="what">
                        if self.time == Time::Future {
                            { &line.says }
                        } else {
                            { for (1..).zip(&line.sentences).map(|(number, it)| {
                                let is_last = number == line.sentences.len();
                                sentence(it, is_last.then_some(&*line.section))
                            }) }
                        }
                    </span>
                </button>
            </li>
        }
    }
}

/// What was done and why; the last sentence of a step ends with the section of the paper.
fn sentence(sentence: &Sentence, section: Option<&str>) -> Html {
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
