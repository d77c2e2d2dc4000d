//! The dialogs of the Multi-Raft page: scenarios, the editor, branches, invariants and help.

use super::command::Command;
use super::page::MultiRaftPage;
use super::runs::Branch;
use crate::web::action::{Sheet, UiAction};
use crate::web::player::Playable;
use crate::web::widgets::buttons::button;
use crate::web::widgets::editor::Editor;
use quorarium_core::scenario::diagnostic::Diagnostic;
use quorarium_core::session::running::multi_raft::MultiRaftSession;
use quorarium_core::session::running::multi_raft::presets::PRESETS;
use quorarium_core::tools::editor_help::check::{Check, all_errors, with_warnings};
use quorarium_core::tools::editor_help::values::Values;
use quorarium_engine::multi_raft::MultiRaft;
use quorarium_engine::protocol::invariant;
use quorarium_engine::protocol::invariant::Invariant;
use quorarium_engine::translation::{lookup, msg, tr};
use yew::prelude::*;

const HELP: [(&str, &str); 4] = [
    (
        msg!("Glossary"),
        msg!(
            "A range (a region in TiKV) is a span of keys with its own Raft group. A store is one process with one disk. A replica is a member of a range's Raft group and lives on one store. An idle range quiesces: it stops its timers and sends no heartbeats. The allocator decides which stores hold the replicas and the leaders. In TiKV the allocator is called the Placement Driver, and in scenario statements it is called \"placer\"."
        ),
    ),
    (
        msg!("Statements"),
        "crash s4 · pause s4 · partition s1 s2 | s3 · heal · add s7 · request pear=1 · request get pear · split r7 at m · merge r7 · transfer r7 to s3 · move r7 s1->s4 · placer on · set dead-after 20s · rule off fleet.wake-on-loss · run 60s",
    ),
    (
        msg!("The Heartbeats panel"),
        msg!(
            "Packet and step rates are calculated from the number of ranges and stores. The page measures how many steps it can simulate per second if it spends 6 ms of each frame simulating. To estimate the top simulation speed, it divides that rate by the step rate of each heartbeat strategy."
        ),
    ),
    (
        msg!("Simplifications"),
        msg!(
            "The simulation does not model cross-range transactions, leases, clock skew, admission control, witnesses or a store's promise not to vote against a leader on another store. Reads go through the Raft log, as writes do. The simulation tracks the size of the data, but does not store the bytes themselves. Client requests arrive instantly, and so do reports to the allocator. Ranges quiesce as they did in CockroachDB before version 25.2."
        ),
    ),
];

fn errors(text: &str) -> Vec<Diagnostic> {
    let errors =
        all_errors(text, |text| MultiRaftSession::load(text, None).err().into_iter().collect());
    with_warnings(errors, || {
        MultiRaftSession::load(text, None).map(|it| it.warnings(text)).unwrap_or_default()
    })
}

impl MultiRaftPage {
    pub(super) fn own_sheet(&self, sheet: Sheet) -> Option<(&'static str, Html)> {
        Some(match sheet {
            Sheet::Presets => (tr!("Scenarios"), scenarios()),
            Sheet::Branches => (tr!("Branches"), self.branches()),
            Sheet::Invariants => (
                tr!("Invariants across all ranges"),
                invariants(self.session.as_ref()?.multi_raft()),
            ),
            Sheet::Editor => {
                let (label, text) = (tr!("This run as text"), self.script().unwrap_or_default());
                let values = self.session.as_ref().map(|session| {
                    let values = Values::of(session.multi_raft());
                    Callback::from(move |()| values.clone())
                });
                (
                    tr!("Script"),
                    html! {
                        <Editor {label} {text} {values} rejected={self.rejected.clone()} place="multi-raft"
                            check={errors as Check} on_run={self.handle.dispatch().reform(UiAction::Text)} />
                    },
                )
            }
            Sheet::Keys => {
                let topic = |(heading, text): &(&'static str, &'static str)| html! { <><h3>{ lookup(heading) }</h3><p class="mid">{ lookup(text) }</p></> };
                (tr!("Help"), HELP.iter().map(topic).collect())
            }
            _ => return None,
        })
    }

    fn branches(&self) -> Html {
        let branch = |(index, branch): (usize, &Branch)| {
            let is_current = index == self.branch;
            html! {
                <li class={is_current.then_some("on")}>
                    <button type="button" class="go" aria-current={is_current.then_some("true")} data-do={Command::Switch(index)}><b>{ &branch.name }</b></button>
                </li>
            }
        };
        html! {
            <>
                <ul class="lines">{ for self.branches.iter().enumerate().map(branch) }</ul>
                <p class="dim">{ tr!("Switching simulates the branch again from its start. A link contains only the current branch.") }</p>
            </>
        }
    }
}

fn scenarios() -> Html {
    html! {
        <>
            <div class="ways">{ for PRESETS.iter().map(|it| button("btn", lookup(&it.title()), Command::Preset(it.name.to_string()))) }</div>
            <h3>{ tr!("Lessons") }</h3>
            <div class="ways">
                <a class="btn" href="#/learn/multi-raft-cockroach">{ "CockroachDB" }</a>
                <a class="btn" href="#/learn/multi-raft-tikv">{ "TiKV" }</a>
            </div>
        </>
    }
}

fn invariants(multi_raft: &MultiRaft) -> Html {
    let line = |it: Invariant| {
        let breach = multi_raft.breaches().iter().find(|breach| breach.invariant == it.name);
        html! {
            <div>
                <dt>{ invariant::title(it.name) }</dt>
                <dd>{ lookup(it.description) }</dd>
                if let Some(breach) = breach { <dd class="bad">{ &breach.because }</dd> }
            </div>
        }
    };
    html! { <dl class="checks">{ for multi_raft.invariants().into_iter().map(line) }</dl> }
}
