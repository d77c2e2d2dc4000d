//! The names that earlier releases had for items that have since moved, kept as deprecated aliases.
//!
//! Each module here holds the aliases of one public module, which re-exports it with a glob.

use crate::protocol::erased::AnyProtocol;
use crate::protocols::{PROTOCOLS, ProtocolEntry};
use crate::sim::explore::Search;

pub mod protocol {
    /// The old name of [`crate::protocol::design_choice`].
    #[deprecated(note = "use `protocol::design_choice::DesignChoice`")]
    pub mod stance {
        pub type Stance = crate::protocol::design_choice::DesignChoice;
    }

    /// The old name of [`crate::protocol::invariant`].
    #[deprecated(note = "use `protocol::invariant`")]
    pub mod safety {
        use crate::protocol::invariant;

        pub use invariant::Witness;

        /// The old path of [`invariant::Invariant`], whose field `says` is now `description`.
        pub type Invariant = invariant::Invariant;

        /// The old path of [`invariant::Check`].
        pub type Check<P> = invariant::Check<P>;
    }
}

pub mod headline {
    use crate::protocol::headline::{HeadlineFacts, Present};

    #[deprecated(note = "use `Present`, because this is not a key moment")]
    pub type Moment<'a, P> = Present<'a, P>;

    #[deprecated(note = "use `HeadlineFacts`")]
    pub type Claim = HeadlineFacts;
}

pub mod erased {
    /// Deprecated: use [`AnyProtocol`](crate::protocol::erased::AnyProtocol). The compiler cannot warn about a trait's alias.
    pub use crate::protocol::erased::AnyProtocol as Kind;
}

pub mod protocols {
    use crate::protocols::PROTOCOLS;

    #[deprecated(note = "use `protocols::ProtocolEntry`, where `says` is `description`")]
    pub type House = super::House;

    #[deprecated(note = "use `protocols::PROTOCOLS`, or `quorarium::catalog::entries`")]
    pub static HOUSES: [super::House; PROTOCOLS.len()] = super::houses();

    #[deprecated(note = "use `quorarium::catalog::find_protocol`")]
    pub fn house(name: &str) -> Option<&'static super::House> {
        static HOUSES: [super::House; PROTOCOLS.len()] = super::houses();
        HOUSES.iter().find(|house| house.name == name)
    }
}

pub mod world {
    use crate::protocol::theory::Theory;
    use crate::sim::world::World;

    /// The old name of [`crate::sim::world::state`].
    #[deprecated(note = "use `sim::world::state`")]
    pub mod situation {
        pub use crate::sim::world::state::content;
    }

    impl World {
        #[deprecated(note = "use `World::state_digest`")]
        pub fn situation(&self, theory: &Theory) -> u64 {
            self.state_digest(theory)
        }
    }
}

impl Search {
    #[deprecated(note = "use `Search::states`")]
    pub fn situations(&self) -> usize {
        self.states()
    }
}

macro_rules! stances {
    ($($protocol:ident)*) => {$(
        pub mod $protocol {
            #[deprecated(note = "use `design_choices::DESIGN_CHOICES`")]
            pub mod stances {
                pub use crate::protocols::$protocol::design_choices::DESIGN_CHOICES as STANCES;
            }
        }
    )*};
}

stances!(multi_paxos paxos raft register zab);

macro_rules! portraits {
    ($($protocol:ident $node:ident;)*) => {$(
        pub mod $protocol {
            use crate::protocol::cluster::Cluster;
            use crate::protocol::inspect::NodeView;
            use crate::protocols::$protocol::{$node, inspect};

            #[deprecated(note = "use `node_view`")]
            pub fn portrait(node: &$node, cluster: &Cluster) -> NodeView {
                inspect::node_view(node, cluster)
            }
        }
    )*};
}

pub mod inspect {
    portraits! {
        multi_paxos MultiPaxos;
        raft Raft;
        register Register;
        zab Zab;
    }
}

pub mod fleet_history {
    use crate::fleet::history::{RangeStatus, StoreStatus};

    #[deprecated(note = "use `RangeStatus`")]
    pub type Standing = RangeStatus;

    #[deprecated(note = "use `StoreStatus`")]
    pub type StoreStanding = StoreStatus;
}

/// A [`ProtocolEntry`] with its old field names.
#[derive(Clone, Copy)]
pub struct House {
    pub name: &'static str,
    pub title: &'static str,
    pub says: &'static str,
    pub leads: bool,
    entry: &'static ProtocolEntry,
}

impl House {
    const fn new(entry: &'static ProtocolEntry) -> House {
        let ProtocolEntry { name, title, description: says, leads, .. } = *entry;
        House { name, title, says, leads, entry }
    }

    /// The protocol, if its code is loaded.
    pub fn kind(&self) -> Option<&'static dyn AnyProtocol> {
        self.entry.protocol()
    }
}

const fn houses() -> [House; PROTOCOLS.len()] {
    let mut houses = [House::new(&PROTOCOLS[0]); PROTOCOLS.len()];
    let mut index = 1;
    while index < houses.len() {
        houses[index] = House::new(&PROTOCOLS[index]);
        index += 1;
    }
    houses
}
