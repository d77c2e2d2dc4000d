//! What a scenario's `picture`, `name` and `group` lines say at the present step.

use crate::language::{NameScope, lookup};
use crate::protocol::cluster::NodeSet;
use crate::protocol::profile::Workload;
use crate::scenario::drawing::{PictureChoice, PictureKind};
use crate::scenario::statement::AnnotationKind;
use crate::session::Session;

impl Session {
    /// True if the scenario says anything about its picture.
    #[doc(hidden)]
    pub fn chooses_picture(&self) -> bool {
        self.annotations().iter().any(|(_, kind, _)| kind.is_drawing())
    }

    /// Ignores what the scenario says about its picture.
    #[doc(hidden)]
    pub fn use_full_picture(&mut self) {
        self.naming.is_overridden = true;
    }

    /// The picture of the present step. If several captions share that step, `caption` is the one that is shown.
    #[doc(hidden)]
    pub fn picture(&self, caption: Option<&str>) -> PictureChoice {
        if self.naming.is_overridden {
            return PictureChoice::default();
        }

        let mut choice = self.naming.implied_picture();

        let mut is_past_caption = false;
        let mut is_history = false;
        for (at, kind, text) in self.annotations() {
            if kind.is_caption() {
                if is_past_caption || at.step > self.position() {
                    break;
                }
                is_past_caption = at.step == self.position() && caption == Some(lookup(text));
                is_history = false;
            } else if kind == AnnotationKind::Picture {
                match PictureChoice::parse(text).unwrap_or(choice) {
                    PictureChoice { kind: PictureKind::History, .. } => {
                        is_history = at.step == self.position()
                    }
                    other => choice = other,
                }
            } else if kind == AnnotationKind::Detour && at.step < self.position() {
                choice = choice.with_default_parts();
            }
        }

        if is_history && self.world().protocol().profile().workload == Workload::Requests {
            choice.kind = PictureKind::History;
        }
        choice
    }

    /// What the `picture` lines of the current branch say.
    pub(super) fn pictures(&self) -> Vec<PictureChoice> {
        let lines = self.annotations().into_iter().filter(|it| it.1 == AnnotationKind::Picture);
        lines.flat_map(|it| PictureChoice::parse(it.2)).collect()
    }

    /// True if the author shows the clients' history at stops of its own, so that it need not stand below the cluster.
    #[doc(hidden)]
    pub fn has_history_stops(&self) -> bool {
        !self.naming.is_overridden
            && self.pictures().iter().any(|it| it.kind == PictureKind::History)
    }

    /// Makes generated sentences use the author's display names, until the result is dropped.
    #[doc(hidden)]
    pub fn use_display_names(&self) -> NameScope {
        // The full picture has room only for the short names, and the sentences must agree with it.
        if self.naming.names.is_empty() || self.picture(None).kind == PictureKind::Full {
            return NameScope::enter(None);
        }

        // A list of nodes is recognized only if all of its names are known.
        let unchanged = self.world().cluster().names().iter().map(|it| (it.clone(), it.clone()));
        NameScope::enter(Some(self.naming.names.iter().cloned().chain(unchanged).collect()))
    }

    pub(crate) fn display_name(&self, name: &str) -> String {
        self.naming.name_of(name).unwrap_or(name).to_string()
    }

    /// The label and the nodes of each of the author's groups.
    #[doc(hidden)]
    pub fn groups(&self) -> Vec<(String, NodeSet)> {
        let nodes = |names: &[String]| {
            names.iter().filter_map(|it| self.world().cluster().node(it)).collect()
        };
        self.naming.groups.iter().map(|(label, names)| (label.clone(), nodes(names))).collect()
    }
}
