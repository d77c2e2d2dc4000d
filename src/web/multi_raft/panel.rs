//! The side panel: the cost of heartbeats or the allocator's controls, and the selected range.

use super::clock::times;
use super::command::Command;
use super::gauge::bar;
use super::page::MultiRaftPage;
use super::views::View;
use crate::web::icons;
use crate::web::player::header::tool;
use crate::web::widgets::buttons::button;
use crate::web::widgets::svg::image;
use quorarium_core::picture::charts::multi_raft::{Moment, range};
use quorarium_engine::multi_raft::history::{Health, RangeStatus};
use quorarium_engine::multi_raft::options::{KEYS, Keepalive};
use quorarium_engine::multi_raft::{MultiRaft, STORES_MAX, StoreSet, store_name};
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::grouped;
use quorarium_engine::sim::load::RATE;
use quorarium_engine::translation::{lookup, msg, tr};
use yew::prelude::*;

/// The heartbeat strategies, each with its option's value and the milliseconds between heartbeats.
const WAYS: [(&str, Keepalive, &str, u64); 5] = [
    (msg!("Per range, every 50 ms"), Keepalive::Range, "range", 50),
    (msg!("Per range, every second"), Keepalive::Range, "range", 1_000),
    (msg!("Coalesced per pair of stores"), Keepalive::Packed, "packed", 1_000),
    (msg!("Quiesced"), Keepalive::Sleep, "sleep", 1_000),
    (msg!("Quiesced, with store liveness"), Keepalive::Store, "store", 1_000),
];

/// The position of a speed on a logarithmic scale, in percent.
fn on_scale(speed: f64) -> u32 {
    (((speed * 32.0) as u32).max(1).ilog2() * 6).clamp(2, 100)
}

impl MultiRaftPage {
    pub(super) fn panel(&self, moment: &Moment) -> Html {
        let settings = match self.view {
            _ if self.is_in_lesson => None,
            View::Stores => self.shows_heartbeats.then(|| self.speedometer(moment)),
            _ => Some(controls(moment.session.multi_raft())),
        };
        html! {
            if settings.is_some() || self.selected.is_some() {
                <aside class="panel" aria-label={tr!("Controls")}>
                    { settings }
                    { self.range(moment) }
                </aside>
            }
        }
    }

    fn speedometer(&self, moment: &Moment) -> Html {
        let multi_raft = moment.session.multi_raft();
        let way = |(says, keepalive, word, millis): (&'static str, Keepalive, &str, u64)| {
            let heartbeat = Micros::from_millis(millis);
            let (packets, steps) = moment.upkeep(keepalive, heartbeat);
            let speed = self.clock.capacity().map(|room| room / steps as f64);
            html! {
                <label class="way">
                    <input type="radio" name="keepalive" checked={multi_raft.options().keepalive() == keepalive && multi_raft.options().heartbeat() == heartbeat}
                        data-do={format!("do set keepalive {word}\nset heartbeat {heartbeat}")} />
                    <span>{ lookup(says) }</span>
                    <b>{ if steps == 0 { Some(tr!("no cost").to_string()) } else { speed.map(times) } }</b>
                    <small>{ tr!("{packets} packets, {steps} steps per second", packets = grouped(packets), steps = grouped(steps)) }</small>
                    { bar(speed.map_or(0, on_scale), on_scale(1.0)) }
                </label>
            }
        };
        let [packets, steps] =
            [multi_raft.last_second(|it| it.packets), multi_raft.last_second(|it| it.steps)]
                .map(grouped);
        html! {
            <section class="speedometer">
                <h2>{ tr!("Heartbeats") }<small>{ tr!("and top simulation speed when idle") }</small></h2>
                <div role="radiogroup" aria-label={tr!("Heartbeat strategy")}>{ for WAYS.map(way) }</div>
                <small class="real">{ tr!("real time") }</small>
                <p><b>{ tr!("Coalescing heartbeats saves packets. Quiescing idle ranges saves CPU time.") }</b></p>
                <small class="counted">if self.past.is_none() { { tr!("Last second: {packets} packets, {steps} steps.", packets, steps) } }</small>
            </section>
        }
    }

    pub(super) fn range(&self, moment: &Moment) -> Html {
        let Some(id) = self.selected else {
            return html! { <section><h2>{ tr!("Range details") }</h2><p class="mid">{ tr!("To select a range, click one of its squares or its row in the Ranges view. You can open any range in the Raft lab.") }</p></section> };
        };
        html! {
            <section class="range">
                <div class="name">
                    <h2>{ tr!("Range {id}", id) }</h2>
                    if moment.range(id).is_some() { { button("btn pri", tr!("Open"), Command::OpenRange) } }
                    { tool(icons::CROSS, tr!("Close"), "close") }
                </div>
                if let Some(status) = moment.range(id) {
                    { image(range::shapes(moment, status), range::FRAME, tr!("The replicas of {id}", id)) }
                    <p>{ range::sentence(status) }</p>
                    <div class="orders" key={id.0}>{ orders(moment, status) }</div>
                } else {
                    <p>{ tr!("This range does not exist at this point in the run.") }</p>
                }
            </section>
        }
    }
}

/// The actions on a range.
fn orders(moment: &Moment, status: &RangeStatus) -> Option<Html> {
    let descriptor = status.descriptor.as_ref()?;
    let (id, voters, middle) =
        (descriptor.range, descriptor.voters, descriptor.middle().unwrap_or_default());
    let up: StoreSet =
        moment.stores().filter(|(_, it)| it.health == Health::Up).map(|(store, _)| store).collect();
    let transfer = |to: String| {
        button("btn", &tr!("Make {to} leader", to), format!("do transfer {id} to {to}"))
    };
    let choice = |name: &'static str, label: &'static str, stores: StoreSet| {
        html! {
            <select class="field" {name} aria-label={label}>
                { for stores.iter().map(store_name).enumerate().map(|(place, store)| html! { <option selected={place == 0}>{ store }</option> }) }
            </select>
        }
    };
    Some(html! {
        <>
            { button("btn", tr!("Write"), format!("do request {middle}={}", moment.session.multi_raft().calls().len() + 1)) }
            { button("btn", &tr!("Split at {middle}", middle), format!("do split {id} at {middle}")) }
            { button("btn", tr!("Merge with next"), format!("do merge {id}")) }
            { for status.leader.iter().flat_map(|leader| ((voters & up) - (*leader).into()).iter()).map(store_name).map(transfer) }
            if !(up - voters).is_empty() {
                <form data-do={format!("do move {id} {{from}}->{{to}}")}>
                    <button class="btn">{ tr!("Move") }</button>{ tr!("from") }{ choice("from", tr!("Move from"), voters) }{ tr!("to") }{ choice("to", tr!("Move to"), up - voters) }
                </form>
            }
        </>
    })
}

/// The controls of the allocator and the load.
fn controls(multi_raft: &MultiRaft) -> Html {
    let (settings, stores) = (&multi_raft.options().settings, multi_raft.all_stores().len());
    let present = (settings.count(&RATE) > 0).then(|| settings.word(&KEYS));
    let load = |(keys, says): (Option<&str>, &'static str)| {
        let lines = keys.map_or("set rate 0/s".to_string(), |keys| {
            let load = if keys == "hot" { "reads" } else { "writes" };
            format!("set keys {keys}\nset load {load}\nset split-rate 300/s\nset rate 600/s")
        });
        html! { <label><input type="radio" name="load" checked={keys == present} data-do={format!("do {lines}")} />{ says }</label> }
    };
    let loads = [
        (None, tr!("No load")),
        (Some("even"), tr!("Writes spread evenly over all keys")),
        (Some("hot"), tr!("Reads, with 80% going to keys that start with p")),
        (Some("ascending"), tr!("Writes to ascending keys")),
    ];
    html! {
        <section class="placer">
            <h2>{ tr!("Allocator and load") }</h2>
            <label><input type="checkbox" checked={multi_raft.is_allocator_on()} data-do="do placer {}" />{ tr!("Rebalance, split and repair automatically") }</label>
            <div role="radiogroup" aria-label={tr!("Load")}>{ for loads.map(load) }</div>
            <small>{ tr!("The load is 600 requests per second. A range splits if it receives more than 300 requests per second (a tenth of TiKV's threshold). TiKV counts only reads toward its threshold, but this simulation also counts writes.") }</small>
            if stores < STORES_MAX { <p>{ button("btn", tr!("Add a store"), format!("do add s{}", stores + 1)) }</p> }
        </section>
    }
}
