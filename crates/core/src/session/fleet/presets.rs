//! The named scenarios of the fleet. They come with its code, and weigh on no lab.

use crate::presets::{Preset, presets};

presets! {
    "multi-raft": "calm" "losing-a-store" "losing-two" "new-store" "hot-range" "ten-thousand";
}
