//! What is opened over the panel: scenarios and the run as text, the invariants, and help.

use super::frame::{button, tool};
use super::*;
use crate::fleet::Fleet;
use crate::render::fleet::still;
use crate::render::still::WIDTH;
use crate::render::stylesheet::{Theme, stylesheet};
use crate::web::widgets::icon;
use crate::web::widgets::still_buttons::StillButtons;

const HELP: [(&str, &str); 5] = [
    (
        "Glossary",
        "A range (a region in TiKV) is a span of keys with its own Raft group. A store is one process with one disk. A replica is a member of a range's Raft group and lives on one store. An idle range quiesces: it stops its timers and sends no heartbeats. The allocator decides which stores hold the replicas and the leaders. In TiKV the allocator is called the Placement Driver, and in scenario statements it is called \"placer\".",
    ),
    (
        "Keyboard shortcuts",
        "Press Space to play or pause the run. The arrow keys move a quarter of a second forward or back, PageUp and PageDown jump between your actions, and Home and End jump to the start and end of the run. The + and - keys change the speed, and V switches the view. Enter opens the selected range, P starts presenter mode, and S copies a link to the run.",
    ),
    (
        "Statements",
        "crash s4 · pause s4 · partition s1 s2 | s3 · heal · add s7 · request pear=1 · request get pear · split r7 at m · merge r7 · transfer r7 to s3 · move r7 s1->s4 · placer on · set dead-after 20s · rule off fleet.wake-on-loss · run 60s",
    ),
    (
        "The Heartbeats panel",
        "Packet and step rates are calculated from the number of ranges and stores. The page measures how many steps it can simulate per second if it spends 6 ms of each frame simulating. To estimate the top simulation speed, it divides that rate by the step rate of each heartbeat strategy.",
    ),
    (
        "Simplifications",
        "The simulation does not model cross-range transactions, leases, clock skew, admission control, witnesses or a store's promise not to vote against a leader on another store. Reads go through the Raft log, as writes do. The simulation tracks the size of the data, but does not store the bytes themselves. Client requests arrive instantly, and so do reports to the allocator. Ranges quiesce as they did in CockroachDB before version 25.2.",
    ),
];

impl FleetPage {
    pub(super) fn drawer(&self) -> Option<Html> {
        let (title, body) = match (self.sheet?, &self.session) {
            (Sheet::Presets, _) => ("Scenarios", self.scenarios()),
            (Sheet::Invariants, Some(session)) => {
                ("Invariants across all ranges", invariants(session.fleet()))
            }
            _ => (
                "Multi-Raft",
                HELP.iter()
                    .map(|(head, says)| html! { <p><b>{ *head }</b>{ *says }</p> })
                    .collect(),
            ),
        };
        Some(html! {
            <section class="sheet drawer" aria-label={title} tabindex="0">
                <div class="name"><h2>{ title }</h2>{ tool(icon::CROSS, "Close", "close".to_string()) }</div>
                { body }
            </section>
        })
    }

    /// The still of the moment shown. There is none while the clock runs, because it would be redrawn in every frame.
    fn picture(&self) -> Option<String> {
        let moment = self.moment().filter(|_| !self.clock.is_running() && !self.is_busy())?;
        Some(still::picture(&moment, WIDTH, &stylesheet(Theme::Auto)))
    }

    fn scenarios(&self) -> Html {
        html! {
            <>
                <div class="orders">{ for PRESETS.iter().map(|it| button("btn", &it.title(), format!("task preset {}", it.name))) }</div>
                <p>{ "Lessons: " }<a href="#/learn/multi-raft-cockroach">{ "CockroachDB" }</a>{ ", " }<a href="#/learn/multi-raft-tikv">{ "TiKV" }</a></p>
                <form data-do="task run {text}" key={&*self.draft}>
                    <label for="text"><b>{ "This run as text" }</b></label>
                    <textarea id="text" name="text" class="mono" rows="12" spellcheck="false" defaultvalue={self.draft.clone()} />
                    <div class="orders">
                        <button class="btn pri">{ "Run" }</button>
                        { button("btn", "Save run", "task save".to_string()) }
                    </div>
                </form>
                <StillButtons stem="multi-raft" picture={self.picture()} />
                <label><b>{ "Open a file" }</b><input type="file" accept=".scenario,.txt" data-do="task file" /></label>
            </>
        }
    }
}

fn invariants(fleet: &Fleet) -> Html {
    let line = |it: crate::protocol::invariant::Invariant| {
        let breach = fleet.breaches().iter().find(|breach| breach.invariant == it.name);
        html! { <p><b>{ it.name }</b>{ it.description }if let Some(breach) = breach { <b class="broken">{ &breach.because }</b> }</p> }
    };
    fleet.invariants().into_iter().map(line).collect()
}
