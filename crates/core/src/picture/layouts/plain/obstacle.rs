//! What keeps a picture from having a ring or columns, so that it falls back to rows.

use super::plan::NARROW;

/// The most nodes of one role, and the most clients, that a ring has room for.
pub(super) const RING_NODES_MAX: usize = 5;
pub(super) const RING_CLIENTS_MAX: usize = 3;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Obstacle {
    TooManyNodes,
    TooManyClients,
    /// Nodes with this role have no place in a ring.
    Role(&'static str),
    /// The longest name of a node or a client.
    Name(String),
    /// The longest label of a group.
    Label(String),
    /// Even the shortest names and labels would not fit.
    TooNarrow,
    GroupsOnPhone,
}

impl Obstacle {
    /// The cause, and what to do about it.
    pub fn advice(&self) -> String {
        match self {
            Obstacle::TooManyNodes => {
                format!(
                    "a ring holds at most {RING_NODES_MAX} nodes: put them in groups with `group`"
                )
            }
            Obstacle::TooManyClients => {
                "its clients need too much room: use fewer, or add `without clients`".to_string()
            }
            Obstacle::Role(role) => {
                format!("a ring has no place for a {role}: put the nodes in groups with `group`")
            }
            Obstacle::Name(name) => format!("the name \"{name}\" is too long: shorten it"),
            Obstacle::Label(label) => {
                format!("the group's label \"{label}\" is too long: shorten it")
            }
            Obstacle::GroupsOnPhone => {
                format!("groups stand side by side only from {NARROW} px: make it wider")
            }
            Obstacle::TooNarrow => {
                "its nodes do not fit side by side: make it wider, or use fewer nodes".to_string()
            }
        }
    }
}
