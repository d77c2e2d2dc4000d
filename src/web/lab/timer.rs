//! Labels for the buttons that fire a timer. Each says what will happen, because a timer's name alone often does not.

/// The label of the button that fires this timer, in a node's panel.
pub(in crate::web) fn label(timer: &str) -> String {
    let label = match timer {
        "heartbeat" => "Send heartbeat",
        "ping" => "Send ping",
        "check-quorum" => "Run CheckQuorum",
        "lease" => "Expire lease",
        "expiry" => "Check for expiry",
        "renew" => "Renew lease",
        "connection" | "silence" => "Time out connection",
        "connect" => "Try next server",
        "finalize" => "Finalize election",
        "recipe" => "Restart recipe",
        "resume" => "Resume watch",
        "work" => "Finish work",
        "retire" => "Step down",
        "stop" => "Shut down",
        _ => return format!("Trigger {timer} timeout"),
    };
    label.to_string()
}

/// The label of such a button outside the panel, where it must name the node.
pub(in crate::web) fn label_with_node(name: &str, timer: &str) -> String {
    match timer {
        "heartbeat" => format!("Send {name}’s heartbeat"),
        _ => format!("Trigger {name}’s {timer} timeout"),
    }
}
