//! One run of an experiment: its scenario, and the actions that measure it.

use super::{Experiment, Measure, Parameter, Setting, formula, millis, rounded};
use crate::scenario::diagnostic::{Diagnostic, ErrorKind};
use crate::scenario::parse::parse_statement;
use crate::scenario::phrase::Members;
use crate::scenario::statement::{Line, Scenario, Statement};
use crate::session::Session;
use crate::session::lint::before_running;
use crate::session::lint::inputs::Inputs;
use crate::session::opening::setup::after_setup;
use quorarium_engine::sim::history::AnnotationKind;
use quorarium_engine::sim::load;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::in_english;

/// The minimum number of writes that are measured under load. Half as many come first as a warm-up, to fill the queues.
const WRITES: u64 = 2_048;

/// The maximum number of steps in a run, as a session's budget counts them.
const STEPS_MAX: u64 = 2_000_000;

/// A finished run.
pub struct Run {
    pub session: Session,
    /// The step at which the measurement began.
    pub from: u64,
    /// The result, or the reason why there is none.
    pub value: Result<f64, String>,
    /// The value that the formula predicts.
    pub formula: Option<f64>,
}

impl Experiment {
    /// Performs a run. It fails only if a line is invalid regardless of what happens in the run.
    pub fn run(&self, number: usize) -> Result<Run, Diagnostic> {
        let point = self.point_of(number);
        let scenario = self.scenario_at(point, self.seed_of(number)).unwrap_or_default();
        let mut run =
            Run { session: Session::open(&scenario)?, from: 0, value: Ok(0.0), formula: None };
        // The title becomes part of the scenario text and of its link.
        let title = in_english(|| self.name_of(number));
        run.session.perform(&Statement::Annotation(AnnotationKind::Title, title))?;
        run.session.limit(Some(STEPS_MAX));
        run.value = match self.carry_out(&mut run, point, &scenario) {
            Ok(value) => Ok(rounded(value)),
            Err(error) if error.kind == ErrorKind::Invalid => return Err(error),
            Err(_) if run.session.is_spent() => {
                Err("the run is too long: use fewer clients or a shorter duration".to_string())
            }
            Err(error) if error.line == 0 => Err(error.message),
            Err(error) => Err(format!("line {}: {}", error.line, error.message)),
        };
        if let Some(curve) =
            self.series[point.0].curves.iter().find(|it| it.covers(&self.values[point.1]))
        {
            run.formula = formula::value(&curve.formula, run.session.world(), self.measure)
                .map_err(|error| error.on_line(curve.line))?;
        }
        Ok(run)
    }

    /// The invalid actions of the first run, as far as it gets within this many steps.
    pub(crate) fn invalid_actions(&self, steps: u64) -> Vec<Diagnostic> {
        let scenario = self.scenario_at(self.point_of(0), None).unwrap_or_default();
        let Ok(mut session) = Session::open(&scenario) else { return Vec::new() };
        session.limit(Some(steps));
        let errors = after_setup(&scenario)
            .filter_map(|(line, it)| Some(session.perform(it).err()?.on_line(line)));
        errors.filter(|error| error.kind == ErrorKind::Invalid).collect()
    }

    fn settings_at(&self, (series, value): (usize, usize)) -> impl Iterator<Item = &Setting> {
        self.series[series].settings.iter().chain([&self.values[value]])
    }

    fn setting_at(&self, point: (usize, usize), parameter: Parameter) -> Option<&Setting> {
        self.settings_at(point).filter(|it| it.parameter == parameter).last()
    }

    /// The scenario with the settings of a point, or `None` if the point's leader is not in the resized cluster.
    pub(super) fn scenario_at(&self, point: (usize, usize), seed: Option<u32>) -> Option<Scenario> {
        let mut scenario = self.scenario.clone();
        let options = self.settings_at(point).filter_map(|it| Some((it.line, it.statement()?)));
        for (line, statement) in options.chain(seed.map(|it| (1, Statement::Seed(it)))) {
            put(&mut scenario, line, statement);
        }
        let size = self.setting_at(point, Parameter::Nodes).and_then(Setting::number);
        let gone = size.map(|size| resize(&mut scenario, size as u8)).unwrap_or_default();
        let leader = self.setting_at(point, Parameter::Leader);
        leader.is_none_or(|it| !gone.contains(&it.value.text)).then_some(scenario)
    }

    /// The warnings about the text that the experiment was read from.
    pub fn warnings(&self, text: &str) -> Vec<Diagnostic> {
        let scenario = self.points.first().and_then(|point| self.scenario_at(*point, None));
        let Some(Ok(session)) = scenario.as_ref().map(Session::open) else { return Vec::new() };
        let found =
            before_running(text, session.facts(), session.protocol(), Inputs::with_anything);
        session.with_start_warning(found)
    }

    fn carry_out(
        &self,
        run: &mut Run,
        point: (usize, usize),
        scenario: &Scenario,
    ) -> Result<f64, Diagnostic> {
        let leader = self.setting_at(point, Parameter::Leader);
        let mut moves = after_setup(scenario).peekable();
        if let Some(Setting { value, line, .. }) = leader {
            // This timeout replaces the one with which the scenario picks its first candidate.
            moves.next_if(|(_, it)| matches!(it, Statement::Timeout { .. }));
            let timeout = Statement::Timeout { node: value.clone(), timer: None };
            run.session.perform(&timeout).map_err(|error| error.on_line(*line))?;
            run.perform("settle")?;
        }
        for (line, statement) in moves {
            run.session.perform(statement).map_err(|error| error.on_line(line))?;
        }
        if let Some(Setting { value, .. }) = leader
            && self.measure != Measure::TimeToLeader
            && run.world().leader() != run.world().cluster().node(&value.text)
        {
            return Err(Diagnostic::impossible(format!(
                "{value} is not the leader, although it timed out first"
            )));
        }
        if let Some(down) = self.setting_at(point, Parameter::Down).and_then(Setting::number) {
            run.crash_nearest(down as usize)?;
        }
        let value = match self.measure {
            Measure::TimeToLeader => run.time_to_leader()?,
            Measure::Latency if !run.world().load().is_on() => run.single_writes()?,
            measure => run.under_load(measure)?,
        };
        if run.world().is_sound() {
            run.perform("expect violated = none")?;
        }
        Ok(value)
    }
}

impl Measure {
    /// Checks that this measure applies to the scenario.
    pub(super) fn check(self, scenario: &Scenario, world: &World) -> Result<(), Diagnostic> {
        let profile = world.protocol().profile();
        let sets_load = |it: &Statement| match it {
            Statement::Set { option, .. } => {
                [load::CLIENTS.name, load::RATE.name].contains(&&*option.text)
            }
            _ => false,
        };
        if !load::suits(profile) && profile.programs.is_empty() {
            return Err(Diagnostic::invalid(format!(
                "{} cannot be measured because it has no leader: use raft, multi-paxos or zab",
                profile.title
            )));
        }
        if self == Measure::Throughput && !scenario.statements().any(|(_, it)| sets_load(it)) {
            return Err(Diagnostic::invalid(
                "measuring throughput needs a workload: add `set clients 64` or `set rate 4000/s`",
            ));
        }
        Ok(())
    }
}

impl Run {
    pub(super) fn world(&self) -> &World {
        self.session.world()
    }

    fn perform(&mut self, statement: &str) -> Result<(), Diagnostic> {
        self.session.perform(&parse_statement(statement)?)
    }

    /// Waits for a condition. `what` names the awaited event in the error message.
    fn until(&mut self, condition: &str, what: &str) -> Result<(), Diagnostic> {
        self.perform(&format!("run until {condition} within 60s")).map_err(|error| {
            match error.kind {
                ErrorKind::Impossible => {
                    Diagnostic::impossible(format!("there was no {what} within 60 s"))
                }
                _ => error,
            }
        })
    }

    fn crash_nearest(&mut self, count: usize) -> Result<(), Diagnostic> {
        self.until("leader != none", "leader")?;
        let followers = formula::followers(self.world(), self.world().leader().unwrap_or_default());
        followers.iter().take(count).try_for_each(|(node, _)| {
            self.perform(&format!("crash {}", self.world().cluster().name(*node)))
        })
    }

    fn time_to_leader(&mut self) -> Result<f64, Diagnostic> {
        let began = self.session.now();
        self.from = self.session.position();
        // A partitioned or paused leader still believes that it is the leader.
        let old = self.world().leader().map_or("none", |it| self.world().cluster().name(it));
        self.until(&format!("leader != none and leader != {old}"), "new leader")?;
        Ok(millis(self.session.now() - began))
    }

    /// The mean latency of the scenario's requests or, if it has none, the latency of one write to an idle cluster.
    fn single_writes(&mut self) -> Result<f64, Diagnostic> {
        if self.session.calls().is_empty() {
            self.until("leader != none", "leader")?;
            self.perform("settle")?;
            self.perform("request x=1")?;
        }
        self.from = self.session.calls()[0].invoked;
        self.until("waiting = []", "reply")?;
        let mut waits = Vec::new();
        for call in self.session.calls() {
            let Some((step, _)) = call.answered else { continue };
            let Some((asked, heard)) =
                self.session.record(call.invoked).zip(self.session.record(step))
            else {
                continue;
            };
            if heard.by_hand && step > call.invoked {
                return Err(Diagnostic::impossible(
                    "`settle` and `deliver` take no simulated time, so latency cannot be measured: write `run until waiting = []` after a request",
                ));
            }
            waits.push(millis(heard.time - asked.time));
        }
        Ok(waits.iter().sum::<f64>() / waits.len() as f64)
    }

    /// The mean latency or the throughput, measured between two instants at which replies arrive.
    fn under_load(&mut self, measure: Measure) -> Result<f64, Diagnostic> {
        // Measure whole rounds of a closed loop.
        let quarter = (WRITES / 4).next_multiple_of(self.world().load().clients.max(1));
        self.await_answers(2 * quarter)?;
        self.from = self.session.position();
        let (before, began) = (self.world().meter(), self.session.now());
        let under_way = self.world().load().under_way();
        self.await_answers(4 * quarter)?;
        let (after, ended) = (self.world().meter(), self.session.now());
        let answers = (after.answered - before.answered) as f64;
        match measure {
            Measure::Throughput => Ok(answers * 1e3 / millis(ended - began)),
            _ if self.world().load().under_way() > under_way + quarter / 2 => {
                Err(Diagnostic::impossible(
                    "writes arrive faster than the cluster can complete them, so latency keeps growing",
                ))
            }
            _ => Ok(millis(after.waited - before.waited) / answers),
        }
    }

    /// Waits for `count` more replies and any others at the same instant, as long as replies keep arriving.
    fn await_answers(&mut self, count: u64) -> Result<(), Diagnostic> {
        let enough = self.world().meter().answered + count;
        while let answered = self.world().meter().answered
            && answered < enough
        {
            self.until(&format!("answered >= {}", enough.min(answered + 32)), "reply")?;
        }
        self.perform("run 0ms")
    }
}

/// Replaces the last line that sets the same thing, or else adds the setting at the end of the setup.
fn put(scenario: &mut Scenario, number: u32, new: Statement) {
    let sets_the_same = |line: &Line| match (&line.statement, &new) {
        (Some(Statement::Set { option: a, .. }), Statement::Set { option: b, .. }) => a == b,
        (Some(Statement::SetLocal(a, _)), Statement::SetLocal(b, _)) => a == b,
        _ => false,
    };
    let old = scenario.lines.iter().rposition(sets_the_same);
    let end_of_set_up = scenario.lines.len() - after_setup(scenario).count();
    let line = Line { number, statement: Some(new), comment: None };
    match old {
        Some(place) => scenario.lines[place] = line,
        None => scenario.lines.insert(end_of_set_up, line),
    }
}

/// Resizes the cluster, and returns the removed nodes. Their local settings are removed too.
fn resize(scenario: &mut Scenario, size: u8) -> Vec<String> {
    let mut gone = Vec::new();
    for line in &mut scenario.lines {
        if let Some(Statement::Cluster(cluster)) = &mut line.statement {
            gone.extend(cluster.members.names().into_iter().skip(size.into()));
            match &mut cluster.members {
                Members::Names(names) if names.len() >= size.into() => names.truncate(size.into()),
                members => *members = Members::Size(size),
            }
        }
    }
    scenario.lines.retain_mut(|line| match &mut line.statement {
        Some(Statement::SetLocal(option, _)) => {
            option.nodes_mut().iter().all(|node| !gone.contains(&node.text))
        }
        _ => true,
    });
    gone
}
