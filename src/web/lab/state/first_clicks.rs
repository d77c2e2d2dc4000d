//! The statements of the buttons that a new lab shows. They work before the parser has been downloaded.

use super::LabState;
use quorarium_core::scenario::command::CommandText;
use quorarium_core::scenario::phrase::NodeVerb;
use quorarium_core::scenario::statement::Statement;
use quorarium_core::scenario::word::Word;

/// The statement of a Crash, Restart, Heal or Write button, if the line is exactly what such a button sends.
pub fn statement(state: &LabState, line: &str) -> Option<Statement> {
    let scene = &state.run.shown.scene;
    let node = |name: &str| scene.nodes.iter().any(|it| it.name == name).then(|| Word::new(name));
    let is_next_write =
        |command: &str| state.offer.asked_for.is_none() && command == state.next_command();
    Some(match Vec::from_iter(line.split(' '))[..] {
        ["crash", name] => Statement::Node(NodeVerb::Crash, node(name)?),
        ["restart", name] => Statement::Node(NodeVerb::Restart, node(name)?),
        ["heal"] => Statement::Heal(Vec::new()),
        ["request", command, "to", name, "as", client @ ("c1" | "c2" | "c3")]
            if is_next_write(command) =>
        {
            let command = CommandText::Operation(command.parse().ok()?);
            Statement::Request { command, client: Some(Word::new(client)), to: Some(node(name)?) }
        }
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::statement;
    use crate::web::action::UiAction;
    use crate::web::lab::state::suggestions::suggestions;
    use crate::web::lab::state::{LabState, open_session};
    use quorarium_core::scenario::parse::parse_statement;

    #[test]
    fn the_buttons_of_a_new_lab_mean_the_same_without_the_parser() {
        let mut lab = LabState::new(open_session("cluster raft 5\n").unwrap());
        let mut verbs = Vec::new();
        for action in ["run until leader != none", "crash A", "restart A", "isolate B"] {
            lab.apply(UiAction::Statement(action.to_string()));
            for button in suggestions(&lab, false).into_iter().filter_map(|it| it.action.ok()) {
                let Some(line) = button.strip_prefix("do ") else { continue };
                assert_eq!(statement(&lab, line), parse_statement(line).ok(), "{line}");
                verbs.extend(line.split(' ').next().map(str::to_string));
            }
        }
        verbs.sort();
        verbs.dedup();
        assert_eq!(verbs, ["crash", "heal", "request", "restart"]);
        assert_eq!(statement(&lab, "crash leader"), None);
    }
}
