//! The value that a learner's node last saved.

use super::figure_2::{self, PERSISTENT};
use super::json::{Object, Shown};
use super::known_log::KnownLog;
use quorarium_engine::protocol::cluster::Cluster;
use quorarium_engine::protocol::inspect::{DisplayList, Inspect};
use quorarium_engine::protocol::{Given, Stable};
use quorarium_engine::protocols::raft::node::Persistent;
use quorarium_engine::translation::msg;
use std::rc::Rc;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Saved {
    /// The value as JSON, or `None` on an empty disk.
    text: Option<Rc<str>>,
    /// The persistent variables of Figure 2, if the node is a Raft.
    pub raft: Option<Persistent>,
}

impl Saved {
    pub fn empty(is_raft: bool) -> Saved {
        Saved { text: None, raft: is_raft.then(Persistent::default) }
    }

    /// A Raft node's disk as a scenario gives it.
    pub fn given(disk: Persistent, cluster: &Cluster) -> Saved {
        let text = figure_2::persistent_to_json(&disk, cluster).to_string();
        Saved { text: Some(text.into()), raft: Some(disk) }
    }

    /// The value that a node saves, from a shortened answer. `state` is its state with its variables if it is a Raft, which usually has the same log.
    pub fn read(
        text: &str,
        known: KnownLog,
        state: Option<(&Object, &Persistent)>,
        cluster: &Cluster,
    ) -> Result<Saved, String> {
        let whole = known.checked(text, "saved")?;
        let read = |state| {
            let object = known.object(text, &whole, "The value that a Raft node saves")?;
            figure_2::persistent(&object, "saved", Some(state), cluster)
        };
        let raft = state.map(read).transpose()?;
        Ok(Saved { text: Some(whole.into()), raft })
    }

    pub fn text(&self) -> &str {
        self.text.as_deref().unwrap_or("null")
    }

    pub(crate) fn inspect_value(&self, see: &mut dyn Inspect) {
        see.group("Passed to node.save");
        see.variable("saved", &Shown(self.text()));
    }
}

pub fn inspect_persistent(stable: &Persistent, see: &mut dyn Inspect) {
    see.group(msg!("Persistent state on all servers"));
    see.variable("currentTerm", &stable.current_term);
    see.variable("votedFor", &stable.voted_for);
    see.variable("log", &DisplayList { items: &stable.log });
}

impl Stable for Saved {
    fn inspect(&self, see: &mut dyn Inspect) {
        if let Some(stable) = &self.raft {
            inspect_persistent(stable, see);
        }
        self.inspect_value(see);
    }

    fn set_variable(&mut self, cluster: &Cluster, name: &str, value: Given) -> Result<(), String> {
        let Some(mut disk) = self.raft.clone() else {
            return Err("`given` needs `cluster custom-raft`, because only your code knows the form of what it saves".into());
        };
        if !PERSISTENT.contains(&name) {
            return Err(format!(
                "cannot set \"{name}\" on your own node, which starts from its disk: use currentTerm, votedFor or log"
            ));
        }
        match value {
            Given::List(words) if name == "log" => figure_2::set_log(&mut disk, words, 1, cluster)?,
            _ => disk.set_variable(cluster, name, value)?,
        }
        if disk.config.is_some() {
            return Err(
                "your own node has no membership changes, so its log cannot hold a configuration"
                    .into(),
            );
        }
        *self = Saved::given(disk, cluster);
        Ok(())
    }
}
