//! Shows one node's variables, with the names that the paper uses. Those on its disk come first.

use crate::web::widgets::memo::Memo;
use quorarium_core::picture::layouts::plain::renamed;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::scene::{NodeScene, TimerScene};
use quorarium_engine::sim::world::queries::NodeVariable;
use quorarium_engine::translation::{lookup, tr};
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
    /// Each node's own name, and the one that is displayed. This component is drawn after the lab has put its names away.
    pub names: Vec<(String, String)>,
}

impl Memo for Variables {
    fn draw(&self) -> Html {
        let label = tr!("Variables of {node}", node = renamed(&self.node.name, &self.names));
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
        // The variables that every protocol has come first in the list, but matter least.
        let variables = &self.node.variables;
        let common = variables.iter().take_while(|it| it.group == variables[0].group).count();
        let group = |title: &'static str, is_persistent: bool| {
            let all = variables.iter().enumerate();
            let all = all.clone().skip(common).chain(all.take(common));
            // The panel's title already says whether the node is up and which role it has.
            let listed = all.filter(|(_, it)| {
                it.is_persistent == is_persistent && !["up", "role"].contains(&it.name)
            });
            let rows: Vec<Html> = listed
                .map(|(number, it)| self.row(it, Target::Variable(self.place, number)))
                .collect();
            html! { if !rows.is_empty() { <h3>{ title }</h3><dl>{ for rows }</dl> } }
        };
        html! { <>{ group(tr!("On disk"), true) }{ group(tr!("In memory"), false) }</> }
    }

    /// A value with the display names of the nodes in it. A log or a state machine may have a key that only looks like a node.
    fn text(&self, variable: &NodeVariable) -> String {
        let text = variable.value.abridged();
        if ["log", "state"].contains(&variable.name) { text } else { renamed(&text, &self.names) }
    }

    /// Draws a variable, which the reader can click for an explanation. If the current step changed the value, the old
    /// value is shown next to it.
    fn row(&self, variable: &NodeVariable, target: Target) -> Html {
        let value = self.text(variable);
        let mut before = self.before.iter().flat_map(|node| &node.variables);
        let was = before.find(|it| it.name == variable.name);
        // A crash or a restart writes every variable, but leaves most values unchanged.
        let is_written = self.step > 0 && variable.written_in == self.step;
        let is_new = is_written && was.is_none_or(|was| was.value != variable.value);
        html! {
            <div title={lookup(variable.group)} data-do={format!("press {target}")}>
                <dt><button type="button" title={tr!("Why?")}>{ variable.name }</button></dt>
                <dd>
                    if is_new {
                        if let Some(was) = was { <s class="was">{ self.text(was) }</s>{ " " } }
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
                <dd title={tr!("Total duration: {duration}", duration = timer.length)}>{ tr!("fires at {time}", time = timer.due) }</dd>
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
