//! What a scenario's `picture`, `name` and `group` lines say at the present step.

use crate::language::{NameScope, lookup};
use crate::protocol::cluster::NodeSet;
use crate::protocol::profile::Workload;
use crate::scenario::drawing::{PictureChoice, PictureKind};
use crate::scenario::picture_parts::{Part, Parts};
use crate::scenario::statement::AnnotationKind;
use crate::session::Session;
use crate::session::resolving::resolve::client_of;

/// The parts of a plain picture that a viewer has asked for. No author has chosen any, so it has all that a lesson teaches.
const FOR_EXPLORING: Parts =
    Parts::PLAIN.and(Parts::of(&[Part::Terms, Part::Timers, Part::Heartbeats, Part::Count]));

impl Session {
    /// True if the scenario says anything about its picture, or the viewer wants the plain one.
    #[doc(hidden)]
    pub fn chooses_picture(&self) -> bool {
        self.naming.viewers_choice == Some(PictureKind::Plain)
            || self.annotations().iter().any(|(_, kind, _)| kind.is_drawing())
    }

    /// Ignores what the scenario says about its picture.
    #[doc(hidden)]
    pub fn use_full_picture(&mut self) {
        self.override_picture(Some(PictureKind::Full));
    }

    /// Draws the cluster with the full or the plain picture, whatever the scenario says, or lets the scenario decide again.
    #[doc(hidden)]
    pub fn override_picture(&mut self, kind: Option<PictureKind>) {
        self.naming.viewers_choice = kind;
    }

    /// Adds display names for those of these words that are nodes or clients, unless the scenario has named them.
    pub(crate) fn add_display_names(&mut self, names: &[(String, String)]) {
        for (own, name) in names {
            let exists = self.world().cluster().node(own).is_some() || client_of(own).is_some();
            if exists && self.naming.name_of(own).is_none() {
                self.naming.names.push((own.clone(), name.clone()));
            }
        }
    }

    /// The picture of the present step. If several captions share that step, `caption` is the one that is shown.
    #[doc(hidden)]
    pub fn picture(&self, caption: Option<&str>) -> PictureChoice {
        let chosen = self.authors_picture(caption);
        match self.naming.viewers_choice {
            Some(PictureKind::Full) => PictureChoice::default(),
            Some(kind) if chosen.kind == PictureKind::Full => {
                PictureChoice { kind, parts: FOR_EXPLORING }
            }
            _ => chosen,
        }
    }

    fn authors_picture(&self, caption: Option<&str>) -> PictureChoice {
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
    pub(crate) fn pictures(&self) -> Vec<PictureChoice> {
        let lines =
            self.annotations().into_iter().filter(|(_, kind, _)| *kind == AnnotationKind::Picture);
        lines.flat_map(|(.., text)| PictureChoice::parse(text)).collect()
    }

    /// True if the author shows the clients' history at stops of its own, so that it need not stand below the cluster.
    #[doc(hidden)]
    pub fn has_history_stops(&self) -> bool {
        self.naming.viewers_choice != Some(PictureKind::Full)
            && self.pictures().iter().any(|picture| picture.kind == PictureKind::History)
    }

    /// Makes generated sentences use the author's display names, until the result is dropped.
    #[doc(hidden)]
    pub fn use_display_names(&self) -> NameScope {
        // The full picture has room only for the short names, and the sentences must agree with it.
        if self.naming.names.is_empty() || self.picture(None).kind == PictureKind::Full {
            return NameScope::enter(None);
        }

        // A list of nodes is recognized only if all of its names are known.
        let unchanged =
            self.world().cluster().names().iter().map(|name| (name.clone(), name.clone()));
        NameScope::enter(Some(self.naming.names.iter().cloned().chain(unchanged).collect()))
    }

    pub(crate) fn display_name(&self, name: &str) -> String {
        self.naming.name_of(name).unwrap_or(name).to_string()
    }

    /// The label and the nodes of each of the author's groups.
    #[doc(hidden)]
    pub fn groups(&self) -> Vec<(String, NodeSet)> {
        let nodes = |names: &[String]| {
            names.iter().filter_map(|name| self.world().cluster().node(name)).collect()
        };
        self.naming.groups.iter().map(|(label, names)| (label.clone(), nodes(names))).collect()
    }
}
