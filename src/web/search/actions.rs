//! The things that a reader can do, as search results. Each says how to do it, and what choosing the result does.

mod table;

pub use table::ACTIONS;

use quorarium_core::picture::parts::target::Target;
use quorarium_core::scene::Scene;

/// What a page must have for an action to be possible on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Needs {
    Nothing,
    Playback,
    Share,
    Presenter,
    /// A cluster that the reader can act on, in a lab, a lesson or an exercise.
    Cluster,
    /// Such a cluster whose clients read and write.
    Clients,
    /// Such a cluster whose membership, leadership and snapshots an operator controls.
    Operator,
    /// Such a cluster with a console.
    Service,
    /// A lab on its own page.
    Lab,
    /// A lab on its own page, with a protocol that the model checker can explore.
    Checker,
    /// The action's own control.
    Control,
}

#[derive(Debug)]
pub struct Action {
    pub title: &'static str,
    /// The gesture and the key.
    pub how: &'static str,
    /// Other ways to ask for it, separated by commas. Each starts with its verb, if it has one.
    pub phrases: &'static str,
    pub needs: Needs,
    /// The text of the action that choosing the result performs, or nothing. See [`Action::text`] for its placeholders.
    pub does: &'static str,
    /// The selector of the control that is then pointed out, or nothing.
    pub control: &'static str,
    /// The page that the result leads to if the current page lacks what it needs.
    pub address: &'static str,
}

impl Action {
    /// True if the action is still to be done once its page has opened. An address with parameters does it by itself.
    pub(crate) fn follows_link(&self) -> bool {
        !self.address.contains('?')
    }

    /// The action's text with its targets, or `None` if the scene does not have them yet. `{name}` and `{node}` stand for the
    /// leader, or else for the first running node. `{leader}`, `{follower}` and `{message}` have no such fallback.
    pub fn text(&self, scene: &Scene) -> Option<String> {
        let leader = scene.leader();
        let running = || (0..scene.nodes.len()).filter(|it| scene.nodes[*it].up);
        let node = leader.or(running().next()).unwrap_or_default();
        let follower = leader.and_then(|leader| running().find(|it| *it != leader));
        let key = |index: usize| Target::Node(index).to_string();
        let targets = [
            ("{name}", scene.nodes.get(node).map(|it| it.name.clone())),
            ("{node}", Some(key(node))),
            ("{leader}", leader.map(key)),
            ("{follower}", follower.map(key)),
            ("{message}", scene.messages.first().map(|it| Target::Message(it.number).to_string())),
        ];
        match targets.into_iter().find(|(name, _)| self.does.contains(name)) {
            Some((name, target)) => Some(self.does.replace(name, &target?)),
            None => Some(self.does.to_string()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::web::action::UiAction;
    use quorarium_core::session::opening::open::open_scenario;

    fn scene(moves: &str) -> Scene {
        open_scenario(&format!("cluster raft 3\n{moves}")).unwrap().session.scene()
    }

    #[test]
    fn every_action_does_something_or_points_at_a_control() {
        let scene = scene("timeout B\nrun until leader != none\nheartbeat B");
        for action in ACTIONS {
            let is_valid = match action.needs {
                Needs::Control => !action.control.is_empty() && action.follows_link(),
                _ => UiAction::parse(&action.text(&scene).unwrap()).is_some(),
            };
            assert!(is_valid, "{action:?}");
        }
    }

    #[test]
    fn an_action_prefers_the_leader_and_waits_for_a_target_that_is_missing() {
        let text = |title: &str, moves: &str| {
            ACTIONS.iter().find(|it| it.title == title).unwrap().text(&scene(moves))
        };
        let elected = "timeout B\nrun until leader != none";
        assert_eq!(text("Crash a node", elected).unwrap(), "do crash B");
        assert_eq!(text("Crash a node", "crash A").unwrap(), "do crash B");
        assert_eq!(text("Remove a node", elected).unwrap(), "open node-0");
        assert_eq!(text("Remove a node", ""), None);
        assert_eq!(text("Drop a message", ""), None);
    }
}
