//! Labels for the buttons that fire a timer. Each says what will happen, because a timer's name alone often does not.

use quorarium_core::language::{lookup, msg, tr};

/// The label of the button that fires this timer, in a node's panel.
pub(in crate::web) fn label(timer: &str) -> String {
    let label = match timer {
        "heartbeat" => msg!("Send heartbeat"),
        "ping" => msg!("Send ping"),
        "check-quorum" => msg!("Run CheckQuorum"),
        "lease" => msg!("Expire lease"),
        "expiry" => msg!("Check for expiry"),
        "renew" => msg!("Renew lease"),
        "connection" | "silence" => msg!("Time out connection"),
        "connect" => msg!("Try next server"),
        "finalize" => msg!("Finalize election"),
        "recipe" => msg!("Restart recipe"),
        "resume" => msg!("Resume watch"),
        "work" => msg!("Finish work"),
        "retire" => msg!("Step down"),
        "resend" => msg!("Resend now"),
        "status" => msg!("Send status"),
        "stop" => msg!("Shut down"),
        _ => return tr!("Trigger {timer} timeout", timer = lookup(timer)),
    };
    lookup(label).to_string()
}
