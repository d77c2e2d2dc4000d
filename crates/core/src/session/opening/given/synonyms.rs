//! Other names for the variables of a disk, and other spellings of their values. They are tried only if the disk rejects what
//! was typed, so they never hide a meaning that it has.

use super::give;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::phrase::GivenValue;
use crate::scenario::spelling::given::{folded, is_nothing};
use crate::scenario::word::Word;
use quorarium_engine::protocol::Given;
use quorarium_engine::protocol::cluster::Cluster;
use quorarium_engine::protocol::erased::AnyStable;

/// Each variable, followed by the names that papers and courses use for it, as [`folded`] writes them.
const NAMES: [&[&str]; 11] = [
    &["currentTerm", "term"],
    &["votedFor", "vote", "voted"],
    &["commitIndex", "commit"],
    &["log"],
    &["promised", "promise", "np", "nh", "minproposal", "maxbal"],
    &["accepted"],
    &["history", "log"],
    &["lastZxid", "zxid", "lastloggedzxid"],
    &["currentEpoch", "epoch"],
    &["acceptedEpoch"],
    &["records", "record", "log", "dtlog"],
];

/// The variables that a typed name may stand for, depending on the protocol.
pub fn meant_variables(typed: &str) -> impl Iterator<Item = &'static str> + use<> {
    let typed = folded(typed);
    let rows = NAMES.into_iter().filter(move |names| names.iter().any(|it| folded(it) == typed));
    rows.map(|names| names[0])
}

/// Like [`give`], but also accepts the other names and spellings. Returns the variable and the value that it set.
pub(super) fn give_as_meant(
    disk: &mut AnyStable,
    cluster: &Cluster,
    variable: &Word,
    value: &GivenValue,
) -> Result<(Word, GivenValue), Diagnostic> {
    let (mut variable, mut value) = (variable.clone(), value.clone());
    if give(disk, cluster, &variable, &value).is_ok() {
        return Ok((variable, value));
    }
    let takes = |name: &str, value| disk.clone().set_variable(cluster, name, value).is_ok();
    let samples = [Given::Word("0"), Given::Word("none"), Given::List(&[])];
    let exists = |name: &&str| samples.into_iter().any(|sample| takes(name, sample));
    if let Some(name) = meant_variables(&variable.text).find(exists) {
        variable.text = name.to_string();
    }
    if let GivenValue::Word(word) = &value
        && !takes(&variable.text, Given::Word(&word.text))
    {
        let (name, text) = (&*variable.text, &*word.text);
        // `log=112` could be one entry or three.
        let is_run_together = text.len() > 1 && text.parse::<u64>().is_ok();
        if takes(name, Given::Word("none")) && (is_nothing(text) || text == "0") {
            value = GivenValue::Word("none".into());
        } else if matches!(name, "log" | "history") && !is_run_together {
            let entries = text.split(',').filter(|_| !is_nothing(text));
            value = GivenValue::List(entries.map(Word::new).collect());
        }
    }
    give(disk, cluster, &variable, &value).map(|()| (variable, value))
}
