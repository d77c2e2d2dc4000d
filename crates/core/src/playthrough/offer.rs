//! What a script lets the page offer at the reader's place.

use crate::explain::stall::Wording;
use crate::lesson::Control;
use crate::session::resolving::moves::InvitedMove;

/// The default offers everything, and asks for nothing.
#[derive(Default)]
pub struct Offer {
    /// The move that the stop hands to the reader. Next makes it too.
    pub invited: Option<InvitedMove>,
    /// The kinds of action that a goal leaves out.
    pub withheld: Vec<Control>,
    /// At a goal, the lines of its solution. The kinds of action that they need are offered anyway.
    pub solution: Option<Vec<String>>,
    /// True at a goal that is played in turns, where the reader decides who starts an election.
    pub is_in_turns: bool,
    /// The command or the value that the next request should have.
    pub asked_for: Option<String>,
    /// True if that is only the lesson's next example, which no goal needs. The Write button then omits the command.
    pub is_example: bool,
    /// The client that should send it, if that matters.
    pub writer: Option<String>,
    /// The words that a what-if may use.
    pub wording: Wording,
}

impl Offer {
    /// False for a line that is no move at the present goal, because neither its controls nor its solution have that kind.
    pub fn permits(&self, line: &str) -> bool {
        let Some(solution) = &self.solution else { return true };
        let control = match kind(line) {
            "timeout" if self.is_in_turns => return true,
            "timeout" | "deliver" | "drop" | "retry" | "recipe" => Some(Control::Suggested),
            "request" | "propose" => Some(Control::Request),
            "crash" => Some(Control::Crash),
            "isolate" => Some(Control::Partition),
            "restart" | "resume" | "heal" => Some(Control::Heal),
            _ => None,
        };

        control.is_some_and(|control| !self.withheld.contains(&control))
            || solution.iter().any(|known| kind(known) == kind(line))
    }
}

/// The word that an action has in common with the lines of a solution that it can stand for.
pub fn kind(line: &str) -> &str {
    match line.split(' ').next().unwrap_or_default() {
        "restart" if line.contains("force-new-cluster") => "force-new-cluster",
        "partition" | "cut" => "isolate",
        "heartbeat" => "timeout",
        "ask" | "kubectl" => "request",
        word => word,
    }
}
