//! The tests of a learner's code as a worker's job.

use crate::web::browser::lazy::{lazy, load_protocol};
use crate::web::browser::worker::{Job, run_slices};
use quorarium_core::catalog::custom::include_runtime;
use quorarium_core::catalog::find_protocol;
use quorarium_core::catalog::own_node::{NodeCode, quickjs};
use quorarium_core::site::chunks::include_parser;
use quorarium_core::tools::exercise::plan::Plan;
use quorarium_core::tools::exercise::report::Report;
use quorarium_core::tools::exercise::tester::Tester;
use quorarium_engine::protocols::Missing;
use quorarium_engine::translation::tr;
use serde::{Deserialize, Serialize};
use std::pin::Pin;

#[derive(Clone, Serialize, Deserialize)]
pub struct Tests {
    pub source: String,
    pub plan: Plan,
    /// The schedules in which earlier code failed.
    pub earlier: Vec<String>,
    pub first_seed: u32,
}

#[derive(Serialize, Deserialize)]
pub enum Progress {
    /// Everything has been downloaded, and the learner's code is about to run.
    Started,
    Running(Report),
    Finished(Report),
    /// The tests could not start, for this reason.
    Broken(String),
}

/// Downloads the interpreter and the protocol that runs a learner's code. The error says what is missing.
pub async fn load_runtime(protocol: &str) -> Result<(), String> {
    include_parser();
    include_runtime();
    quickjs::load().await?;
    let unknown = || tr!("Unknown protocol \"{name}\".", name = protocol);
    load_protocol(find_protocol(protocol).ok_or_else(unknown)?).await
}

type Tell<'a> = &'a dyn Fn(Progress) -> bool;
type RunLayers = for<'a> fn(Tests, Tell<'a>, bool) -> Pin<Box<dyn Future<Output = ()> + 'a>>;

lazy!(
    /// The search and the shrinker are large, and are not needed until the learner presses Test.
    TESTER: RunLayers, tester in tools_after_write, "", |tests, tell, pauses| Box::pin(tests.run_layers(tell, pauses))
);

impl Job for Tests {
    const WORKER: &str = "write";
    const SECONDS_BETWEEN_REPORTS: u32 = 5;
    type Report = Progress;

    async fn run(self, tell: Tell<'_>, pauses: bool) {
        match (TESTER.load)().await {
            Ok(tester) => (tester.code)(self, tell, pauses).await,
            Err(Missing) => {
                _ = tell(Progress::Broken(
                    tr!("the tests could not be downloaded. Try again, or reload the page.").into(),
                ))
            }
        }
    }
}

impl Tests {
    async fn prepare(&self, tell: Tell<'_>) -> Result<Tester, String> {
        load_runtime(&self.plan.search.protocol).await?;
        self.plan.search.load().await?;
        tell(Progress::Started);
        let code = NodeCode::compile(&self.source);
        let tester =
            code.and_then(|it| Tester::new(&self.plan, &it, &self.earlier, self.first_seed));
        tester.map_err(|fault| fault.to_string())
    }

    async fn run_layers(self, tell: Tell<'_>, pauses: bool) {
        let mut tester = match self.prepare(tell).await {
            Ok(tester) => tester,
            Err(reason) => {
                tell(Progress::Broken(reason));
                return;
            }
        };
        let slice = |is_due: bool| match tester.step() {
            true => !is_due || tell(Progress::Running(tester.report().clone())),
            false => {
                tell(Progress::Finished(tester.report().clone()));
                false
            }
        };
        run_slices(slice, pauses).await;
    }
}
