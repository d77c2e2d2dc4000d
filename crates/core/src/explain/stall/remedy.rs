//! Searches for the fewest actions that end a wait.
//!
//! The first plans undo what the run shows to be in the way: held messages, or a pattern of retries.
//! Then every single action is tried. If none is enough, all are applied together, and then left
//! out one by one for as long as the wait still ends. No action of a remedy is therefore spare.

use super::dials;
use super::fix::{self, Fix};
use super::retries::Retries;
use super::trial::{self, Trial};
use super::wait::{Wait, lacks_leader};
use crate::scenario::statement::Statement;
use crate::session::exporting::export;
use quorarium_engine::protocol::headline::capitalised;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::world::World;
use quorarium_engine::wording::and_list;

/// The maximum number of remedies that are offered.
const OFFERED: usize = 3;

/// The time that a repaired cluster gets to settle, if a request that is sent at once fails.
const SETTLING: Micros = Micros::from_millis(2_000);

/// Actions that have ended a wait in a trial.
#[derive(Clone, Debug, PartialEq)]
pub struct Remedy {
    /// The actions in the middle of a sentence: "restart B".
    pub words: String,
    /// What happens once the run plays on.
    pub outcome: String,
    /// The actions, with a `run` before a request that needs a new leader. They work at the step
    /// for which they were found.
    pub statements: Vec<Statement>,
    pub(crate) actions: Vec<Action>,
}

impl Remedy {
    /// The label of its button: "Restart B".
    pub fn label(&self) -> String {
        capitalised(&self.words)
    }
}

/// The remedies for a wait that does not end by itself. One that ends it by losing the write is
/// offered only if none commits the write.
pub(crate) fn find(world: &World, wait: &Wait, retries: &Retries) -> Vec<Remedy> {
    let search = Search { world, wait, retries, settling: Micros::ZERO, accepts_loss: false };
    let found = search.remedies();
    if !found.is_empty() || !wait.can_fail(world) {
        return found;
    }
    Search { accepts_loss: true, ..search }.remedies()
}

#[derive(Clone, Copy)]
struct Search<'a> {
    world: &'a World,
    wait: &'a Wait,
    retries: &'a Retries,
    /// The time that passes before the first request.
    settling: Micros,
    /// True if it is enough that the wait ends, even without what was waited for.
    accepts_loss: bool,
}

/// An attempt that has ended the wait.
struct Success {
    fixes: Vec<Fix>,
    actions: Vec<Action>,
    outcome: String,
}

impl Search<'_> {
    fn remedies(self) -> Vec<Remedy> {
        let Search { world, wait, retries, .. } = self;
        let repairs = fix::repairs(world);
        let requests = fix::requests(world, wait);
        let alone = |fix: &Fix| self.attempt(vec![fix.clone()]);

        let plans = retries.plans(world);
        let direct = [fix::releases(world)].into_iter().chain(plans.iter().cloned());
        let mut found =
            Vec::from_iter(direct.filter_map(|plan| Some(self.shrunk(self.attempt(plan)?))));

        // If a rule is in the way, the request that satisfies it teaches more than a repair.
        let is_ruled = wait.round(world).is_some_and(|it| it.obstacle.is_some());
        let order = if is_ruled { [&requests, &repairs] } else { [&repairs, &requests] };
        for fix in order.into_iter().flatten() {
            let is_known = found.iter().any(|known| known.fixes == std::slice::from_ref(fix));
            if found.len() < OFFERED && !is_known {
                found.extend(alone(fix));
            }
        }

        // If all timers run, the wrong one may fire first.
        if found.is_empty() && world.timers_manual() {
            found.extend(fix::timeouts(world).iter().find_map(alone));
        }
        if found.is_empty() {
            found.extend(self.combination(&repairs, &requests));
        }

        // Each further attempt adds a more drastic kind of action.
        let longer = fix::longer_timeout(world, wait, retries);
        let mut drastic = Vec::new();
        for more in
            [fix::resets(world), longer.clone(), plans.into_iter().next().unwrap_or_default()]
        {
            if found.is_empty() && !more.is_empty() {
                drastic.extend(more);
                found.extend(self.combination(&[&drastic[..], &repairs].concat(), &requests));
            }
        }

        // A reader who wants to keep a slow disk or network can allow more time instead.
        let fired = retries.timeout.as_ref().map(|timeout| timeout.option.name);
        let sets_timeout = |action: &Action| matches!(action, Action::Set { option, .. } if Some(option.as_str()) == fired);
        if found.len() < OFFERED && !found.iter().flat_map(|known| &known.actions).any(sets_timeout)
        {
            found.extend(longer.iter().find_map(alone));
        }
        found.into_iter().map(|it| self.remedy(self.with_one_timeout(it))).collect()
    }

    fn combination(self, repairs: &[Fix], requests: &[Fix]) -> Option<Success> {
        let with = |requests: &[Fix]| [repairs, requests].concat();
        let mut plans = vec![with(&[])];
        plans.extend(requests.chunks(1).map(with));
        plans.push(with(requests));
        plans.dedup();

        // If all timers run, a follower may time out and discard the write before the leader's heartbeat saves it.
        let automatic = Fix::Do(Action::TimersManual(false));
        if repairs.contains(&automatic) && self.wait.can_fail(self.world) {
            let others = Vec::from_iter(repairs.iter().filter(|fix| **fix != automatic).cloned());

            // A leader may resend only what has stayed unacknowledged since its previous heartbeat.
            let twice = |timeout: Fix| [&others[..], &[timeout.clone(), timeout]].concat();
            plans.extend(fix::timeouts(self.world).into_iter().map(twice));
        }

        [Micros::ZERO, SETTLING].into_iter().find_map(|settling| {
            let search = Search { settling, ..self };
            let success = plans.iter().find_map(|plan| search.attempt(plan.clone()))?;
            Some(search.shrunk(success))
        })
    }

    /// Leaves out actions until the wait no longer ends without any one of them.
    fn shrunk(self, mut success: Success) -> Success {
        loop {
            let before = success.fixes.len();
            for spare in (0..before).rev() {
                success = self.without(&success, spare).unwrap_or(success);
            }
            if success.fixes.len() == before {
                return success;
            }
        }
    }

    fn without(self, success: &Success, spare: usize) -> Option<Success> {
        let mut fixes = success.fixes.clone();
        fixes.remove(spare);
        let planned = self.plan(&fixes);

        // The other actions may also work at their old times and nodes.
        let mut kept = success.actions.clone();
        let mut places = (0..kept.len()).filter(|at| !matches!(kept[*at], Action::Wait(_)));
        let place = places.nth(spare)?;
        kept.remove(place);

        let mut variants = Vec::from_iter(planned.into_iter().chain([kept]));
        variants.dedup();
        variants.into_iter().find_map(|actions| self.verify(fixes.clone(), actions))
    }

    /// Keeps the timers manual if triggering one of them is enough.
    fn with_one_timeout(self, success: Success) -> Success {
        let automatic = Fix::Do(Action::TimersManual(false));
        if !success.fixes.contains(&automatic) {
            return success;
        }

        let others = Vec::from_iter(success.fixes.iter().filter(|it| **it != automatic).cloned());
        let (repairs, requests) =
            others.split_at(others.partition_point(|it| matches!(it, Fix::Do(_))));
        let with = |timeout| self.attempt([repairs, &[timeout], requests].concat());
        fix::timeouts(self.world).into_iter().find_map(with).map_or(success, |it| self.shrunk(it))
    }

    fn attempt(self, fixes: Vec<Fix>) -> Option<Success> {
        let actions = self.plan(&fixes)?;
        self.verify(fixes, actions)
    }

    fn verify(self, fixes: Vec<Fix>, actions: Vec<Action>) -> Option<Success> {
        fixes.first()?;
        let Trial::Ends(end) = trial::run(self.world, &actions, self.wait) else { return None };
        if !self.accepts_loss && !self.wait.has_succeeded(&end) {
            return None;
        }
        Some(Success { fixes, actions, outcome: self.wait.outcome(&end) })
    }

    /// Turns fixes into actions. Time passes before a request if there is no leader to send it to.
    fn plan(self, fixes: &[Fix]) -> Option<Vec<Action>> {
        let mut world = self.world.unwatched();
        let mut actions = Vec::new();
        let mut perform = |world: &mut World, action: Action| {
            trial::perform(world, &action).then(|| actions.push(action))
        };

        let settled = world.now() + self.settling;
        for fix in fixes {
            if !matches!(fix, Fix::Do(_)) && world.now() < settled {
                perform(&mut world, Action::Wait(settled))?;
            }
            if fix.needs_leader(&world) && lacks_leader(&world) {
                let Trial::Ends(led) = trial::run(&world, &[], &Wait::Leader) else { return None };
                let millis = led.now().saturating_sub(world.now()).0 / 1_000 + 1;
                let until = world.now() + Micros::from_millis(millis);
                perform(&mut world, Action::Wait(until))?;
            }
            let action = fix.action(&world)?;
            perform(&mut world, action)?;
        }
        Some(actions)
    }

    fn remedy(self, mut success: Success) -> Remedy {
        let world = self.world;
        let whole = dials::with_whole_dials(world, &success.actions);
        if whole.len() != success.actions.len() {
            success = self.verify(success.fixes.clone(), whole).unwrap_or(success);
        }

        let Success { actions, outcome, .. } = success;
        let mut now = world.now();
        let statement = |action: &Action| match *action {
            Action::Wait(until) => Some(Statement::Run(until - std::mem::replace(&mut now, until))),
            Action::Heal(_) => Some(Statement::Heal(Vec::new())),
            _ => export::statement(world.protocol(), world.cluster(), action),
        };

        let statements = actions.iter().filter_map(statement).collect();
        let mut labels =
            Vec::from_iter(actions.iter().filter_map(|action| fix::label(world, action)));
        labels.dedup();
        Remedy { words: and_list(labels), outcome, statements, actions }
    }
}
