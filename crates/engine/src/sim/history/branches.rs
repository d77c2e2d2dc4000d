//! The branches of a history: the steps and actions on each, and the replay of a recorded step.

use super::Record;
use crate::protocol::membership::Configuration;
use crate::sim::action::Action;
use crate::sim::event::Event;
use crate::sim::world::World;

/// A point on a branch: the numbers of steps and actions before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct HistoryPoint {
    /// Steps before it.
    pub step: u64,
    /// Actions before it, settings included.
    pub actions: u64,
}

impl HistoryPoint {
    /// The present point of a world.
    pub fn of(world: &World) -> HistoryPoint {
        HistoryPoint { step: world.steps(), actions: world.actions() }
    }
}

/// What an annotation is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AnnotationKind {
    /// It names the story from here on.
    Title,
    /// It is a caption, and a stop while presenting.
    Note,
    /// Only the lecturer sees it.
    Aside,
    /// It names the part of a lesson that the moves after it solve.
    Lesson,
}

impl AnnotationKind {
    /// All of them.
    pub const ALL: [Self; 4] = [Self::Title, Self::Note, Self::Aside, Self::Lesson];

    /// Its word in a scenario.
    pub fn word(self) -> &'static str {
        ["title", "note", "aside", "lesson"][self as usize]
    }
}

/// Words between actions. They change nothing, so they are no action and may be put into the past.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Annotation {
    /// Its point.
    pub at: HistoryPoint,
    /// What it is for.
    pub kind: AnnotationKind,
    /// The text.
    pub text: String,
}

/// A branch of a history. It shares the past of the branch that it left.
#[derive(Clone, Debug)]
pub struct Branch {
    /// Its name.
    pub name: String,
    /// The position of the branch that it left; none for the first.
    pub parent: Option<usize>,
    /// The world at which it left its parent, and every few hundred steps from there.
    pub(super) checkpoints: Vec<World>,
    /// Actions on this branch after it left its parent, each with the number of steps before it.
    pub(super) actions: Vec<(u64, Action)>,
    pub(super) records: Vec<Record>,
    /// The members from each step on at which they changed.
    members: Vec<(u64, Configuration)>,
    /// Its own annotations, in the order of their points.
    remarks: Vec<Annotation>,
}

impl Branch {
    pub(super) fn new(name: String, parent: Option<usize>, world: World) -> Self {
        let (actions, records, remarks) = (Vec::new(), Vec::new(), Vec::new());
        let members = Vec::new();
        Branch { name, parent, checkpoints: vec![world], actions, records, members, remarks }
    }

    /// The step at which it left its parent; its own records begin after it.
    pub fn start(&self) -> u64 {
        self.first_world().steps()
    }

    /// The number of its last step.
    pub fn last_step(&self) -> u64 {
        self.start() + self.records.len() as u64
    }

    /// The world at which it left its parent.
    pub fn first_world(&self) -> &World {
        &self.checkpoints[0]
    }

    /// The point at which it left its parent.
    pub fn begins(&self) -> HistoryPoint {
        HistoryPoint::of(self.first_world())
    }

    /// The point after all that was done on it.
    pub fn ends(&self) -> HistoryPoint {
        let actions = self.begins().actions + self.actions.len() as u64;
        HistoryPoint { step: self.last_step(), actions }
    }

    /// Its own actions, each with the number of steps before it.
    pub fn actions(&self) -> &[(u64, Action)] {
        &self.actions
    }

    /// Its own annotations, in the order of their points.
    pub fn remarks(&self) -> &[Annotation] {
        &self.remarks
    }

    /// The timeline's record of one of its own steps.
    pub fn record(&self, step: u64) -> Option<&Record> {
        let position = step.checked_sub(self.start())?.checked_sub(1)?;
        self.records.get(usize::try_from(position).ok()?)
    }

    /// Notes the members after a step, if they are others than before it.
    pub(super) fn note_members(&mut self, world: &World) {
        let before = match self.members.last() {
            Some((_, members)) => Some(members),
            None => self.first_world().members(),
        };
        if let Some(members) = world.members().filter(|members| Some(*members) != before) {
            self.members.push((world.steps(), members.clone()));
        }
    }

    pub(super) fn remark(&mut self, remark: Annotation) {
        let position = self.remarks.partition_point(|known| known.at <= remark.at);
        self.remarks.insert(position, remark);
    }
}

/// All branches, in the order in which they were opened. None is the current one here: each method is given its branch.
#[derive(Clone, Debug)]
pub(super) struct Branches(pub Vec<Branch>);

impl Branches {
    /// A branch and those that it came from, the first branch last; each with the point up to which it is shared.
    pub fn ancestry(&self, index: usize) -> Vec<(usize, HistoryPoint)> {
        let (mut branch, mut shared) = (&self.0[index], self.0[index].ends());
        let mut all = vec![(index, shared)];
        while let Some(parent) = branch.parent {
            // A branch may have left its parent among the settings with which the parent itself began.
            shared = shared.min(branch.begins());
            all.push((parent, shared));
            branch = &self.0[parent];
        }
        all
    }

    /// The branch on which something lies, seen from this one: the nearest that had not begun after it.
    fn owner(&self, mut index: usize, began_after: impl Fn(&Branch) -> bool) -> usize {
        while let Some(parent) = self.0[index].parent
            && began_after(&self.0[index])
        {
            index = parent;
        }
        index
    }

    /// The branch on which a point lies.
    pub fn owner_of(&self, index: usize, position: HistoryPoint) -> usize {
        self.owner(index, |branch| position < branch.begins())
    }

    /// The branch that is left by one opened at this step: one that had begun by then.
    pub fn left_at(&self, index: usize, step: u64) -> usize {
        self.owner(index, |branch| step < branch.start())
    }

    /// The timeline's record of a step.
    pub fn record(&self, index: usize, step: u64) -> Option<&Record> {
        self.0[self.owner(index, |branch| step <= branch.start())].record(step)
    }

    /// The records of a branch, from its first step to its last, in the pieces in which they are stored.
    pub fn records(&self, index: usize) -> Vec<&[Record]> {
        let mut branch = &self.0[index];
        let mut until = branch.last_step();
        let mut pieces = Vec::new();
        loop {
            let count = usize::try_from(until.saturating_sub(branch.start())).unwrap_or_default();
            pieces.push(&branch.records[..count]);
            until = until.min(branch.start());
            let Some(parent) = branch.parent else { break };
            branch = &self.0[parent];
        }
        pieces.reverse();
        pieces
    }

    /// The members from each step on at which they changed, on a branch and on what it shares with its parents.
    pub fn members(&self, index: usize) -> Vec<&(u64, Configuration)> {
        let (mut branch, mut until) = (&self.0[index], u64::MAX);
        let mut all = Vec::new();
        loop {
            all.extend(branch.members.iter().rev().filter(|(step, _)| *step <= until));
            until = until.min(branch.start());
            let Some(parent) = branch.parent else { break };
            branch = &self.0[parent];
        }
        all.reverse();
        all
    }

    /// The action with this number, counted from 0 at the set-up.
    fn act(&self, index: usize, number: u64) -> Option<&(u64, Action)> {
        let branch = &self.0[self.owner(index, |branch| number < branch.begins().actions)];
        branch.actions.get(usize::try_from(number - branch.begins().actions).ok()?)
    }

    /// The nearest stored world at or before a step.
    ///
    /// At a step where a branch begins, settings may have been made between the step and the branch. The first world of
    /// the branch has them and the step does not, so that step is looked for on the branch on which it happened.
    pub fn checkpoint_before(&self, index: usize, step: u64) -> &World {
        let branch = &self.0[self.owner(index, |branch| step <= branch.start())];
        let checkpoints = &branch.checkpoints;
        &checkpoints[checkpoints.partition_point(|world| world.steps() <= step).max(1) - 1]
    }

    /// The world after a step, without the settings that were made between that step and the next.
    pub fn world_at(&self, index: usize, step: u64) -> World {
        let mut world = self.checkpoint_before(index, step).clone();
        while world.steps() < step && self.replay_step(index, &mut world, false).is_some() {}
        world
    }

    /// The world at a point of a branch. It differs from that at its step by settings alone.
    pub fn world_at_point(&self, index: usize, at: HistoryPoint) -> World {
        let mut world = self.world_at(index, at.step);
        while world.actions() < at.actions
            && let Some((_, setting)) = self.act(index, world.actions())
            && world.perform(setting, false).is_ok()
        {}
        world
    }

    /// Replays the next recorded step.
    pub fn replay_step(&self, index: usize, world: &mut World, explain: bool) -> Option<Event> {
        self.replay_moves(index, world, explain).or_else(|| world.advance(explain))
    }

    /// Replays the actions that were performed at this point, up to the first that is an event.
    pub fn replay_moves(&self, index: usize, world: &mut World, explain: bool) -> Option<Event> {
        while let Some((at, action)) = self.act(index, world.actions())
            && *at == world.steps()
        {
            match world.perform(action, explain) {
                Ok(None) => {}
                Ok(event) => return event,
                Err(error) => unreachable!("a recorded action can no longer be replayed: {error}"),
            }
        }
        None
    }

    /// Removes a branch and all that left it, and returns each with its position. A branch always comes after its parent.
    pub fn take_out(&mut self, index: usize) -> Vec<(usize, Branch)> {
        let mut new_positions: Vec<Option<usize>> = Vec::new();
        let (mut kept, mut taken) = (Vec::new(), Vec::new());
        for (position, mut branch) in std::mem::take(&mut self.0).into_iter().enumerate() {
            let parent = branch.parent.map(|parent| new_positions[parent]);
            if position == index || parent == Some(None) {
                new_positions.push(None);
                taken.push((position, branch));
            } else {
                new_positions.push(Some(kept.len()));
                branch.parent = parent.flatten();
                kept.push(branch);
            }
        }
        self.0 = kept;
        taken
    }

    /// Restores the branches removed last, while none was added since. Returns the new positions of the others.
    pub fn put_back(&mut self, taken: Vec<(usize, Branch)>) -> Vec<usize> {
        let all = 0..self.0.len() + taken.len();
        let positions: Vec<usize> =
            all.filter(|position| taken.iter().all(|(gap, _)| gap != position)).collect();
        for branch in &mut self.0 {
            branch.parent = branch.parent.map(|parent| positions[parent]);
        }
        for (position, branch) in taken {
            self.0.insert(position, branch);
        }
        positions
    }
}
