//! Reads the setup lines of a Multi-Raft scenario.

use super::perform::{configured, unsupported};
use crate::catalog::find_protocol;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::drawing::{PictureChoice, PictureKind};
use crate::scenario::number::count;
use crate::scenario::phrase::{ClusterSpec, Members};
use crate::scenario::picture_parts::Parts;
use crate::scenario::statement::{Scenario, Statement};
use crate::scenario::token::split_again;
use crate::scenario::word::{Word, unknown};
use crate::session::opening::setup::set_up;
use quorarium_engine::multi_raft::descriptor::RangeId;
use quorarium_engine::multi_raft::options::Options;
use quorarium_engine::multi_raft::{MultiRaft, REPLICAS_MAX, STORES_MAX, Setup};
use quorarium_engine::sim::history::AnnotationKind;

/// The cluster before anything has happened, and the setup lines that describe it.
pub fn read(
    scenario: &Scenario,
    watched: Option<RangeId>,
) -> Result<(MultiRaft, String), Diagnostic> {
    let Some((line, ClusterSpec { members: Members::MultiRaft(numbers), .. })) = scenario.cluster()
    else {
        return Err(Diagnostic::of_line(
            1,
            "a Multi-Raft scenario must start with a line such as `cluster multi-raft stores=6 ranges=2400`",
        ));
    };
    let mut setup = Setup { watched, ..size(numbers).map_err(|error| error.on_line(line))? };
    let raft = find_protocol("raft").and_then(|it| it.protocol());
    let mut options = Options::new(
        raft.ok_or_else(|| Diagnostic::of_line(line, "Raft has not been loaded yet"))?,
    );
    let mut text = String::new();
    for (line, statement) in set_up(scenario) {
        match statement {
            Statement::Seed(seed) => setup.seed = *seed,
            Statement::Cluster(_) | Statement::Annotation(..) => {}
            Statement::Set { .. } | Statement::Rule(..) => {
                options = configured(options, statement).map_err(|error| error.on_line(line))?
            }
            _ => return Err(unsupported(statement).on_line(line)),
        }
        text += &format!("{statement}\n");
    }
    Ok((MultiRaft::new(setup, options), text))
}

/// True if the last `picture` line of the setup chooses the plain picture.
pub fn is_plain(scenario: &Scenario) -> Result<bool, Diagnostic> {
    let mut is_plain = false;
    for (line, statement) in set_up(scenario) {
        let Some(text) = statement.annotation(AnnotationKind::Picture) else { continue };
        let choice = PictureChoice::parse(text).ok().filter(|choice| choice.parts == Parts::PLAIN);
        is_plain = match choice.map(|choice| choice.kind) {
            Some(PictureKind::Plain) => true,
            Some(PictureKind::Full) => false,
            _ => {
                let message = "Multi-Raft has only two pictures, and they have no parts: write `picture plain` or `picture full`";
                return Err(Diagnostic::of_line(line, message));
            }
        };
    }
    Ok(is_plain)
}

/// Reads `stores=6 ranges=2400 replicas=3 zones=1`; these are also the defaults.
fn size(numbers: &Word) -> Result<Setup, Diagnostic> {
    const NAMES: [&str; 4] = ["stores", "ranges", "replicas", "zones"];
    let mut said = [6, 2_400, 3, 1].map(|usual| (usual, numbers.column));
    for token in split_again("", numbers)? {
        let word = token.word;
        let (name, value) = word.halves().ok_or_else(|| {
            word.error(format!(
                "\"{word}\" should be a name and a number, such as stores=6 or ranges=2400"
            ))
        })?;
        let index = NAMES
            .iter()
            .position(|it| *it == name.text)
            .ok_or_else(|| name.error(unknown("parameter", &name.text, &NAMES)))?;
        said[index] = (count(&value, 0..=u64::MAX)?, value.column);
    }
    let within = |index: usize, most: u32, why: &str| match said[index] {
        (number, _) if (1..=u64::from(most)).contains(&number) => Ok(number as u32),
        (number, column) => Err(Diagnostic::at(
            column,
            format!("{why}: write {}={}", NAMES[index], number.clamp(1, most.into())),
        )),
    };
    let stores = within(
        0,
        STORES_MAX as u32,
        &format!("a Multi-Raft cluster must have 1 to {STORES_MAX} stores"),
    )?;
    let replicas = within(
        2,
        stores,
        "a range needs at least one replica, and each replica needs its own store",
    )?;
    let most = REPLICAS_MAX / replicas.max(3);
    let ranges = within(
        1,
        most,
        &format!("the simulator supports 1 to {most} ranges with this many replicas"),
    )?;
    let zones =
        within(3, stores, "a cluster needs at least one zone, and each zone needs a store")?;
    Ok(Setup { stores, ranges, replicas, zones, seed: 1, watched: None })
}
