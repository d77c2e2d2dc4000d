//! Keeps an exercise's run and its hints across a reload. The code is saved by `draft`.

use super::address::Shared;
use super::desk::Desk;
use crate::web::lab::state::LabState;
use crate::web::widgets::editor::Annotated;
use quorarium_core::catalog::own_node::NodeCode;
use quorarium_core::link::Query;
use quorarium_core::scenario::section;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::session::opening::trust;

impl Desk {
    pub fn record(&self, state: &LabState) -> Query {
        let mut record = Query::default();
        if self.screen.hints > 0 {
            record.push("hints", &self.screen.hints.to_string());
        }

        let session = state.run.session();
        match (&self.runs.opened, &self.runs.linked, &self.runs.earlier) {
            (Some(opened), ..) => {
                let is_usual =
                    [&self.exercise.run, &self.exercise.failing].contains(&&opened.schedule);
                if !is_usual
                    || session.branches().len() > 1
                    || session.last_step() != opened.last_step
                {
                    record.push("schedule", &opened.schedule);
                    record.push("run", section::split(&session.to_whole_scenario()).0);
                    record.push("starter", &(*opened.code == *self.exercise.starter).to_string());
                }
            }
            (None, Some((schedule, _)), Some(run)) => {
                record.push("schedule", schedule);
                record.push("run", run);
            }
            _ => {}
        }

        record
    }

    /// Only a starter runs at once. Any other code waits for a click, as it does in a link.
    pub fn resume(&mut self, state: &mut LabState, record: &Query) {
        self.screen.hints = self.exercise.hints.len().min(record.parsed("hints").unwrap_or(0));
        let Some(schedule) = record.parsed("schedule") else { return };

        self.runs.opened = None;
        self.runs.first_failure = None;
        self.runs.marks = Annotated::default();
        self.runs.linked = Some((schedule, None));
        self.runs.earlier = record.parsed("run");
        self.screen.is_task_expanded = false;

        if record.parsed("starter") == Some(true) {
            self.open_unasked(state);
        }
    }

    /// Adds what the learner did before a reload to the schedule that has just run on this code.
    /// That cannot be part of the schedule, because a schedule ends at its first violation.
    pub(crate) fn reopen_earlier(&mut self, state: &mut LabState, code: &NodeCode) {
        let Some(schedule) = self.runs.earlier.take() else { return };
        let text = Shared { schedule, code: code.source().map(String::from) }.text();

        trust::grant_scenario(&text);
        if let Ok(opened) = open_scenario(&text) {
            state.open_run(opened.session);
        }
    }
}
