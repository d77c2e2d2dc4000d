//! Shows one node's variables, with the names and headings that the paper uses.

use crate::language::{lookup, tr};
use crate::render::target::Target;
use crate::session::scene::{NodeScene, TimerScene};
use crate::sim::world::queries::NodeVariable;
use crate::web::widgets::memo::Memo;
use yew::prelude::*;

#[derive(Clone, PartialEq)]
pub struct Variables {
    /// The node's index.
    pub place: usize,
    pub node: NodeScene,
    /// The same node one step before, if that is known.
    pub before: Option<NodeScene>,
    /// The current step. The variables that it changed are highlighted.
    pub step: u64,
}

impl Memo for Variables {
    fn draw(&self) -> Html {
        let label = tr!("Variables of {node}", node = self.node.name);
        html! {
            <div class="vars" role="region" aria-label={label}>
                { self.variables() }
                { timers(&self.node.timers) }
            </div>
        }
    }
}

impl Variables {
    fn variables(&self) -> Html {
        let mut number = 0;
        let mut row = |variable: &NodeVariable| {
            let target = Target::Variable(self.place, number);
            number += 1;
            self.row(variable, target)
        };
        let group = |group: &[NodeVariable]| {
            let title = group.first().map_or("", |first| lookup(first.group));
            html! {
                <>
                    <h3>{ title }</h3>
                    <dl>{ for group.iter().map(&mut row) }</dl>
                </>
            }
        };
        self.node.variables.chunk_by(|one, other| one.group == other.group).map(group).collect()
    }

    /// Draws a variable, which the reader can click for an explanation. If the current step changed the value, the old
    /// value is shown next to it.
    fn row(&self, variable: &NodeVariable, target: Target) -> Html {
        let value = variable.value.abridged();
        let mut before = self.before.iter().flat_map(|node| &node.variables);
        let was = before.find(|it| it.name == variable.name);
        // A crash or a restart writes every variable, but leaves most values unchanged.
        let is_written = self.step > 0 && variable.written_in == self.step;
        let is_new = is_written && was.is_none_or(|was| was.value != variable.value);
        html! {
            <div data-do={format!("press {target}")}>
                <dt><button type="button" title={tr!("Why?")}>{ variable.name }</button></dt>
                <dd>
                    if is_new {
                        if let Some(was) = was { <s class="was">{ was.value.abridged() }</s>{ " " } }
                        <mark class="chg">{ value }</mark>
                    } else {
                        { value }
                    }
                </dd>
            </div>
        }
    }
}

fn timers(timers: &[TimerScene]) -> Html {
    if timers.is_empty() {
        return Html::default();
    }
    let row = |timer: &TimerScene| {
        html! {
            <div>
                <dt>{ lookup(timer.name) }</dt>
                <dd>{ tr!("fires at {time} (total duration: {duration})", time = timer.due, duration = timer.length) }</dd>
            </div>
        }
    };
    html! {
        <>
            <h3>{ tr!("Timers") }</h3>
            <dl>{ for timers.iter().map(row) }</dl>
        </>
    }
}
