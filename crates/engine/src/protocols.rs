//! The only file that names all protocols.
//!
//! The page has only each protocol's name and description, and fetches its code in a file of its own when somebody
//! opens its lab (feature `split`). Everywhere else all code is here from the start.

pub mod ballot;
mod given_proposals;
pub mod quorum;

// Each line below registers a protocol: `build.rs` passes every module that has an `about.rs` to
// `registry!`. Menus list the protocols in this order, and the blank lines keep rustfmt from
// sorting them.

pub mod raft;

pub mod paxos;

pub mod multi_paxos;

pub mod zab;

pub mod register;

pub mod quorum_register;

pub mod two_phase_commit;

pub mod two_phase_commit_raft;

pub mod pbft;

use crate::protocol::about::About;
use crate::protocol::erased::{AnyProtocol, Erased};
use crate::protocol::lies::Field;
use crate::protocol::profile::{LabPicture, Profile, Workload};
use crate::protocol::questions::Questions;
use crate::protocol::theorems::Theorems;
use crate::protocol::theory::Theory;
use crate::protocol::{Message, Protocol};
use std::pin::Pin;
use std::sync::OnceLock;

/// A protocol: its name and description, and its code when that is here.
pub struct ProtocolEntry {
    /// Its name in scenarios and links.
    pub name: &'static str,
    /// Its name in prose.
    pub title: &'static str,
    /// The protocol in a sentence, for people who do not know it.
    pub description: &'static str,
    /// True if one of its nodes may lead the others.
    pub leads: bool,
    /// The protocol that it runs on, if it is a service.
    pub on: Option<&'static str>,
    lab_size: u8,
    picture: LabPicture,
    /// Its code, if that is part of the program.
    built_in: Option<&'static dyn AnyProtocol>,
    /// Its code, once it is fetched.
    fetched: OnceLock<&'static dyn AnyProtocol>,
    fetch: fn() -> Pin<Box<dyn Future<Output = Fetched>>>,
}

/// The code of a protocol, unless it could not be fetched.
pub type Fetched = Result<&'static dyn AnyProtocol, Missing>;

/// The code could not be fetched.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Missing;

#[cfg(feature = "split")]
impl From<wasm_split_helpers::SplitLoaderError> for Missing {
    fn from(_: wasm_split_helpers::SplitLoaderError) -> Missing {
        Missing
    }
}

impl ProtocolEntry {
    /// A service with this name and description, on the protocol of that name.
    pub const fn service(
        name: &'static str,
        title: &'static str,
        description: &'static str,
        on: &'static str,
        built_in: Option<&'static dyn AnyProtocol>,
        fetch: fn() -> Pin<Box<dyn Future<Output = Fetched>>>,
    ) -> Self {
        let on = Some(on);
        ProtocolEntry {
            name,
            title,
            description,
            leads: true,
            on,
            lab_size: 5,
            picture: LabPicture::Ring,
            built_in,
            fetched: OnceLock::new(),
            fetch,
        }
    }

    /// A protocol whose nodes run a learner's own code. It is not here until it has been fetched.
    pub const fn custom(
        name: &'static str,
        title: &'static str,
        description: &'static str,
        fetch: fn() -> Pin<Box<dyn Future<Output = Fetched>>>,
    ) -> Self {
        let fetched = OnceLock::new();
        ProtocolEntry {
            name,
            title,
            description,
            leads: true,
            on: None,
            lab_size: 5,
            picture: LabPicture::Ring,
            built_in: None,
            fetched,
            fetch,
        }
    }

    /// The same entry with those facts of a profile that are needed before its code is here.
    pub const fn with_facts(mut self, profile: &Profile) -> Self {
        self.picture = profile.picture;
        self
    }

    /// The picture in its lab.
    pub fn picture(&self) -> LabPicture {
        self.picture
    }

    /// The size of a new lab's cluster.
    pub fn lab_size(&self) -> u8 {
        self.lab_size
    }

    /// The protocol, if its code is here.
    pub fn protocol(&self) -> Option<&'static dyn AnyProtocol> {
        self.built_in.or_else(|| self.fetched.get().copied())
    }

    /// Fetches its code, unless it is here. A fetch that failed can be tried again.
    pub async fn fetch(&self) -> Result<(), Missing> {
        if self.protocol().is_none() {
            // Two fetches at once bring the same code.
            let _ = self.fetched.set((self.fetch)().await?);
        }
        Ok(())
    }
}

/// A transaction starts smaller than other labs, because it has nodes of two roles.
const fn lab_size<P: Protocol>() -> u8 {
    match (P::REFUSALS.sizes, P::PROFILE.workload) {
        (Some((sizes, _)), _) => sizes[0],
        (None, Workload::Transaction(_)) => 3,
        (None, _) => 5,
    }
}

macro_rules! registry {
    ($($module:ident $protocol:ident;)*) => {
        /// Every protocol that a `cluster` line can name.
        pub static PROTOCOLS: [ProtocolEntry; [$(stringify!($module)),*].len()] = [$({
            use $module::$protocol;
            #[cfg(feature = "split")]
            #[wasm_split_helpers::wasm_split($module, fallible)]
            fn $module() -> Fetched {
                Ok(Erased::<$protocol>::PROTOCOL)
            }
            #[cfg(not(feature = "split"))]
            async fn $module() -> Fetched {
                Ok(Erased::<$protocol>::PROTOCOL)
            }
            ProtocolEntry {
                name: $protocol::PROFILE.name,
                title: $protocol::PROFILE.title,
                description: $protocol::PROFILE.description,
                leads: $protocol::PROFILE.is_led(),
                picture: $protocol::PROFILE.picture,
                on: None,
                lab_size: lab_size::<$protocol>(),
                built_in: if cfg!(feature = "split") { None } else { Some(Erased::<$protocol>::PROTOCOL) },
                fetched: OnceLock::new(),
                fetch: || Box::pin($module()),
            }
        }),*];

        /// What can be asked about the protocol with this name.
        pub fn questions(name: &str) -> Option<&'static Questions> {
            $(if name == $module::$protocol::PROFILE.name {
                return Some(&$module::$protocol::QUESTIONS);
            })*
            None
        }

        /// What can be proved about the protocol with this name.
        pub fn theorems(name: &str) -> Option<Theorems> {
            $(if name == $module::$protocol::PROFILE.name {
                return Some($module::$protocol::PROOFS);
            })*
            None
        }

        /// Each protocol's name and description. Read them with `about_column!`, because code that
        /// refers to this list downloads all of it.
        pub const ABOUTS: &[(&str, About)] =
            &[$(($module::$protocol::PROFILE.name, $module::$protocol::ABOUT)),*];

        /// The kinds of each protocol's messages.
        pub const MESSAGE_KINDS: &[&[&str]] =
            &[$(<<$module::$protocol as Protocol>::Message as Message>::KINDS),*];

        /// The fields that a Byzantine node can change, in all protocols.
        pub const CHANGEABLE_FIELDS: &[&[Field]] = &[$($module::$protocol::CHANGEABLE_FIELDS),*];

        /// What a search needs of the protocol with this name.
        pub fn theory(name: &str) -> Option<Theory> {
            $(if name == $module::$protocol::PROFILE.name {
                return Some(Theory::of::<$module::$protocol>());
            })*
            None
        }
    };
}

include!(concat!(env!("OUT_DIR"), "/registry.rs"));

/// Provides the code that the protocols defer until a scenario is read.
pub fn provide_deferred() {
    raft::node::provide_given();
}

/// Every protocol whose code is here.
pub fn all_protocols() -> impl Iterator<Item = &'static dyn AnyProtocol> {
    PROTOCOLS.iter().filter_map(ProtocolEntry::protocol)
}
