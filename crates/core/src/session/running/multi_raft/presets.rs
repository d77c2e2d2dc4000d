//! The named scenarios of the Multi-Raft cluster. They come with its code, and weigh on no lab.

use crate::scenario::presets::Preset;

/// The scenarios of Multi-Raft, in the recommended order.
pub static PRESETS: &[Preset] = include!(concat!(env!("OUT_DIR"), "/lists/fleet_presets.rs"));
