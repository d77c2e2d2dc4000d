//! The panels below the adversary's chart: the messages in flight, and what happens when they arrive in random order.

use super::{Adversary, Command, Tries};
use crate::web::find::diagram::figure;
use quorarium_core::scene::{MessageEnd, MessageScene, NodeScene};
use quorarium_core::tools::find_bug::counterexample::Figure;
use quorarium_core::tools::find_bug::undecided::Hand;
use quorarium_engine::protocol::value::grouped;
use quorarium_engine::sim::adversary;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// The number of bars in the histogram, and the steps that each covers. The last bar also counts all longer runs.
const BARS: usize = 16;
const BAR: usize = 4;

impl Adversary {
    /// Each node, with the messages in flight to it in the order of their arrival.
    pub(super) fn messages(&self) -> Html {
        let (now, scene) = (self.run.at(self.step), self.run.at(self.step).scene());
        let waiting: Vec<&MessageScene> = self
            .order
            .iter()
            .filter_map(|number| scene.messages.iter().find(|it| it.number == *number))
            .collect();
        let row = |(index, node): (usize, &NodeScene)| {
            let Some(view) = &node.view else { return Html::default() };
            let (mut highest, is_acceptor) = (view.epoch, !scene.proposers().contains(&index));
            let message = |it: &&MessageScene| {
                let (number, is_late) = (it.number, is_acceptor && it.epoch < highest);
                highest = highest.max(it.epoch);
                html! {
                    <button type="button" class={classes!("message", scene.hue(it.epoch), it.is_reply.then_some("reply"))} disabled={now.chosen().is_some()} data-do={Command::Deliver(number)}>
                        <b>{ it.kind }</b><span>{ it.epoch.to_string() }</span>
                        if is_late { <small>{ tr!("too late") }</small> }
                    </button>
                }
            };
            let own: Html =
                waiting.iter().filter(|it| it.to == MessageEnd::Node(index)).map(message).collect();
            let drawn = Figure {
                name: node.name.clone(),
                glyph: Some(view.glyph),
                epoch: view.epoch,
                badge: None,
                hue: scene.hue(view.epoch),
            };
            // Keys have to reach a row that scrolls, also when its buttons are disabled.
            let tabindex = now.chosen().map(|_| "0");
            html! { <li class={classes!((!is_acceptor).then_some("proposer"))}>{ figure(Some(&drawn)) }<p><span class="sr">{ &node.name }</span>{ for view.card.iter().map(|it| html! { <span>{ it }</span> }) }</p><div {tabindex}>{ own }</div></li> }
        };
        html! {
            <>
                <h2>{ now.hand.description() }</h2>
                <p class="dim">{ tr!("In each row, the message closest to the node arrives first. Click a message to deliver it now.") }</p>
                <ul>{ for scene.nodes.iter().enumerate().map(row) }</ul>
            </>
        }
    }

    pub(super) fn chance(&self) -> Html {
        let now = self.run.at(self.step);
        let steps = |steps: u64| {
            if steps == 1 { tr!("1 step").to_string() } else { tr!("{steps} steps", steps) }
        };
        html! {
            <>
                <dl>
                    <div><dt>{ tr!("age of oldest message") }</dt><dd>{ steps(adversary::longest_wait(&now.world)) }</dd></div>
                    <div><dt>{ tr!("longest delay so far") }</dt><dd>{ steps(now.longest_wait) }</dd></div>
                </dl>
                if self.run.hand == Hand::Adversary {
                    <button type="button" class="btn pri" data-do={Command::Randomize}>{ tr!("Randomize order") }</button>
                } else {
                    <button type="button" class="btn pri" data-do={Command::Rewind}>{ tr!("Rewind to the adversary") }</button>
                }
                { self.tries.as_ref().map_or_else(|| html! { <p class="about">{ tr!("Basic Paxos is always safe, but it cannot guarantee termination, because messages might keep arriving in the order shown here. If you randomize the order, the simulator picks each step at random.") }</p> }, histogram) }
            </>
        }
    }
}

fn histogram(tries: &Tries) -> Html {
    let mut steps: Vec<usize> = tries.steps.iter().flatten().copied().collect();
    steps.sort_unstable();
    let counts: Vec<usize> = (0..BARS)
        .map(|bar| steps.iter().filter(|it| (*it / BAR).min(BARS - 1) == bar).count())
        .collect();
    let most = counts.iter().copied().max().unwrap_or(0).max(1);
    let (chosen, all, median) = (
        grouped(steps.len() as u64),
        grouped(tries.steps.len() as u64),
        steps.get(steps.len() / 2).unwrap_or(&0),
    );
    let bar = |(bar, count): (usize, &usize)| {
        let (x, height) = ((bar * 25).to_string(), (count * 70).div_ceil(most));
        html! {
            <>
                <rect x={x.clone()} y={(70 - height).to_string()} width="23" height={height.to_string()} />
                if bar % 5 == 0 {
                    <text {x} y="86">{ if bar == 0 { tr!("0 steps").to_string() } else { (bar * BAR).to_string() } }</text>
                }
            </>
        }
    };
    html! {
        <figure>
            <svg class="bars" viewBox="0 0 400 90" aria-hidden="true">
                { for counts.iter().enumerate().map(bar) }
            </svg>
            <figcaption class="about">{ tr!("A value was chosen in {chosen} of {all} random runs. In half of those runs, it was chosen within {median} steps.", chosen, all, median) }</figcaption>
        </figure>
    }
}
